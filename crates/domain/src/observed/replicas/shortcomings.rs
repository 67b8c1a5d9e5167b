//! How the settings, users and resources of a node differ from those of the primary whose clients it would get, by a
//! failover or by a move of slots. [`super::divergence`] compares their data.

use std::collections::BTreeMap;
use std::net::IpAddr;

use super::clocks::expires_keys_early;
use crate::model::spec::settings::{AUTH_CLIENTS, HOSTNAME, MIN_REPLICAS};
use crate::model::{Address, UsersTerm};
use crate::observed::access::users::SeenUsers;
use crate::observed::announcements::{is_nameless, redirects_by_name};
use crate::observed::nodes::refused_writes::cannot_save;
use crate::observed::observation::Observation;
use crate::observed::report::{PROTECTED_MODE, Report};
use crate::observed::role::Role;

/// The setting that selects keyspace notifications.
pub const NOTIFICATIONS: &str = "notify-keyspace-events";
/// Parts of newer servers that are listed as modules, though nobody loads them.
pub const BUILT_IN_MODULES: [&str; 2] = ["lua", "vectorset"];

/// Why a replica would drop keys or refuse writes as soon as it is promoted; continues a sentence that begins with its
/// address.
#[must_use]
pub fn could_not_serve(replica: &Report, primary: &Report) -> Option<String> {
    // The old primary becomes its replica, so the number of replicas stays the same.
    let gets = primary.replication.connected_replicas.max(1);
    let lacks = lacks_memory(replica, primary).or_else(|| demands_replicas(replica, primary, gets));
    let lacks = lacks.or_else(|| expires_keys_early(replica, primary));
    let lacks = lacks.or_else(|| shuts_out_primary(replica, primary));
    lacks.or_else(|| lacks_hostname(replica, primary)).or_else(|| {
        let refused = cannot_save(replica).filter(|_| cannot_save(primary).is_none())?;
        Some(format!("would refuse writes as primary, {}: mend its disk first", refused.why))
    })
}

/// Why clients could not be redirected to a node once it has slots of `primary`; continues a
/// sentence that begins with its address.
#[must_use]
pub fn lacks_hostname(node: &Report, primary: &Report) -> Option<String> {
    (redirects_by_name(primary) && is_nameless(node) && !is_nameless(primary)).then(|| {
        format!(
            "has no `{HOSTNAME}`, and the cluster redirects clients by host names, so that they could not reach it: give it one (CONFIG SET, then CONFIG REWRITE)"
        )
    })
}

/// Why this replica would refuse the replication login once promoted; continues a sentence that
/// begins with its address.
#[must_use]
pub fn refuses_replicas(replica: &Report, primary: &Report) -> Option<String> {
    let logs_in_so = primary.replication_login_as_wanted == Some(true);
    let why = replica.refuses_replication_login.as_ref().filter(|_| logs_in_so)?;
    Some(format!(
        "would refuse the login of replicas as primary, since it {why}: give it the user of `credentials.replication` as its primary has it (ACL SETUSER)"
    ))
}

/// Why a replica in protected mode would turn away its old primary, and any Sentinels, once promoted. Continues a sentence
/// that begins with its address.
fn shuts_out_primary(replica: &Report, primary: &Report) -> Option<String> {
    let ip = replica.contact.as_ref()?.ip.parse::<IpAddr>().ok()?;
    is_protected(replica, primary, ITS_PRIMARY).filter(|_| !ip.to_canonical().is_loopback())
}

/// Why a node could not follow another, since only one of them speaks TLS; continues a sentence that begins with the
/// follower's address.
#[must_use]
pub fn tls_mismatch(follower: &Address, other: &Address, seen: &Observation) -> Option<String> {
    let contact = |node| seen.report(node)?.contact.as_ref();
    let (own, theirs) = (contact(follower)?, contact(other)?);
    match own.tls_replication {
        true => theirs.tls_port.is_none().then(|| format!(
            "follows others by TLS, which {other} does not speak: give that one a `tls-port`, or set `tls-replication no` here"
        )),
        false => theirs.port.is_none().then(|| format!(
            "follows others without TLS, and {other} listens with TLS alone: set `tls-replication yes` here"
        )),
    }
}

/// Why a replica could not serve what its primary does; continues a sentence that begins with its address.
#[must_use]
pub fn falls_short(replica: &Report, primary: &Report) -> Option<String> {
    let databases = replica.databases().zip(primary.databases());
    if let Some((has, needs)) = databases.filter(|(has, needs)| has < needs) {
        return Some(format!(
            "has {has} databases where its primary has {needs}, and puts the keys of the others into a wrong one: it needs `{} {needs}` in its configuration, and a full sync",
            replica.databases_setting()
        ));
    }
    let is_eligible = !replica.has_priority_zero();
    let differs = || {
        let first =
            || differences(replica, primary, ITS_PRIMARY, &Coming::default()).into_iter().next();
        // After a crash, the dead primary does not count as a replica of its successor.
        let gets = primary.replication.connected_replicas.saturating_sub(1);
        demands_replicas(replica, primary, gets).or_else(first)
    };
    lacks_memory(replica, primary).or_else(|| differs().filter(|_| is_eligible))
}

/// How messages refer to the node that a replica is compared with.
pub const ITS_PRIMARY: &str = "its primary";

/// What a plan gives a node before it gets clients. The default is nothing.
#[derive(Debug, Default)]
pub struct Coming {
    pub settings: BTreeMap<String, String>,
    pub users: Option<UsersTerm>,
}

/// What clients would lose if `replica` became their primary, since neither settings nor users are
/// replicated. `name` is how messages refer to the current primary. Each text continues
/// a sentence that begins with its address.
#[must_use]
pub fn differences(replica: &Report, primary: &Report, name: &str, coming: &Coming) -> Vec<String> {
    let stays = |name: &str| !coming.settings.contains_key(name);
    let forgets = persists_less(replica, primary, name, &coming.settings);
    let evicts = evicts_otherwise(replica, primary, name).filter(|_| stays("maxmemory-policy"));
    let grows = lacks_limit(replica, primary, name).filter(|_| stays("maxmemory"));
    let unnotified = lacks_notifications(replica, primary, name).filter(|_| stays(NOTIFICATIONS));
    let turns_away = lacks_room_for_clients(replica, primary, name).filter(|_| stays("maxclients"));
    let [users, logins, drifted] = unlike_users(replica, primary, name, coming.users, |_| true);
    let misleads = announces_otherwise(replica, primary, name);
    let locks_out = is_protected(replica, primary, name).filter(|_| stays(PROTECTED_MODE));
    let demands = || demands_certificates(replica, primary, name).filter(|_| stays(AUTH_CLIENTS));
    let locks_out = locks_out.or_else(|| lacks_port(replica, primary, name)).or_else(demands);
    let modules = lacks_modules(replica, primary, name);
    [modules, locks_out, forgets, evicts, misleads, users, logins, drifted, unnotified, turns_away]
        .into_iter()
        .chain([grows])
        .flatten()
        .collect()
}

/// Why clients of the primary could not connect or log in to the replica, or would miss commands there; continues a
/// sentence that begins with its address.
#[must_use]
pub fn fails_clients(replica: &Report, primary: &Report) -> Option<String> {
    refuses_clients(replica, primary).or_else(|| lacks_modules(replica, primary, ITS_PRIMARY))
}

/// Whether some clients of the primary could not connect or log in to the replica.
#[must_use]
pub fn locks_clients_out(replica: &Report, primary: &Report) -> bool {
    refuses_clients(replica, primary).is_some()
}

fn refuses_clients(replica: &Report, primary: &Report) -> Option<String> {
    let users = || unlike_users(replica, primary, ITS_PRIMARY, None, |_| true);
    [is_protected, lacks_port, demands_certificates]
        .iter()
        .find_map(|check| check(replica, primary, ITS_PRIMARY))
        .or_else(|| users().into_iter().flatten().next())
}

/// Why clients that are logged in to `primary` right now could not log in to `node`, or work there; continues a sentence
/// that begins with its address. Only the look for a request shows who is logged in.
#[must_use]
pub fn locks_out_present_clients(
    node: &Report,
    primary: &Report,
    name: &str,
    coming: Option<UsersTerm>,
) -> Option<String> {
    let is_in_use = |user: &str| primary.statistics.users_in_use.contains(user);
    unlike_users(node, primary, name, coming, is_in_use).into_iter().flatten().next()
}

/// The ways in which the ACL users for which `counts` holds allow less on `replica` than on `primary`.
fn unlike_users(
    replica: &Report,
    primary: &Report,
    name: &str,
    coming: Option<UsersTerm>,
    counts: impl Fn(&str) -> bool + Copy,
) -> [Option<String>; 3] {
    [
        lacks_users(replica, primary, name, counts),
        lacks_logins(replica, primary, name, counts),
        lacks_users_of_spec(replica, primary, name, coming, counts),
    ]
}

/// Detects a replica with a lower `min-replicas-to-write` than its primary. That may be intended,
/// so that it can serve after a crash. Continues a sentence that begins with its address.
#[must_use]
pub fn demands_fewer_replicas(replica: &Report, primary: &Report) -> Option<String> {
    let (own, theirs) = (replica.least_replicas()?, primary.least_replicas()?);
    (own < theirs).then(|| {
        format!("has `{MIN_REPLICAS}` {own} where its primary has {theirs}: it would go on taking writes while it is cut off")
    })
}

/// Why a replica keeps less on disk than its primary; continues a sentence that begins with its address.
#[must_use]
pub fn persists_less(
    replica: &Report,
    primary: &Report,
    name: &str,
    coming: &BTreeMap<String, String>,
) -> Option<String> {
    let had_aof = primary.persistence.aof_enabled;
    // A server disables AOF while it loads a full sync, and leaves it off if that fails.
    let may_be_copying = had_aof && replica.role == Role::Replica && !replica.replication.link_up;
    if may_be_copying || replica.persistence.aof_enabled || coming.contains_key("appendonly") {
        return None;
    }
    let keeps_nothing = replica.saves_snapshots() == Some(false) && !coming.contains_key("save");
    if keeps_nothing && (had_aof || primary.saves_snapshots() == Some(true)) {
        return Some(format!(
            "keeps nothing on disk, unlike {name}: as primary it would come back empty from a crash, and its replicas would replicate that. Give it the same `appendonly` and `save`"
        ));
    }
    had_aof.then(|| {
        format!("has no append-only file, unlike {name}: as primary it would come back from a crash with its last snapshot, and its replicas would replicate that. Set `appendonly yes` while it runs")
    })
}

/// A cluster replica's announced address is unused until it is promoted. If the primary also
/// announces an address other than its own, that is taken as intended.
#[must_use]
pub fn announces_otherwise(replica: &Report, primary: &Report, name: &str) -> Option<String> {
    let (own, theirs) = (replica.contact.as_ref()?, primary.contact.as_ref()?);
    let is_alone = replica.cluster_enabled && theirs.foreign_announcement().is_none();
    let announced = own.foreign_announcement().filter(|_| is_alone && !own.forwarded)?;
    Some(format!(
        "announces {announced}, which is not its own, unlike {name}: clients and replicas would be sent there. If that does not lead to it, correct `cluster-announce-ip` and `cluster-announce-port`"
    ))
}

fn lacks_modules(replica: &Report, primary: &Report, name: &str) -> Option<String> {
    let missing = primary.modules.difference(&replica.modules);
    let missing = missing.filter(|module| !BUILT_IN_MODULES.contains(&module.as_str()));
    let missing: Vec<String> = missing.map(|module| format!("`{module}`")).collect();
    (!missing.is_empty()).then(|| {
        format!(
            "lacks modules of {name} ({}), and so their commands and data types: give it the same `loadmodule` lines, and restart it",
            missing.join(", ")
        )
    })
}

fn is_protected(replica: &Report, primary: &Report, name: &str) -> Option<String> {
    (replica.is_in_protected_mode() && primary.settings.get(PROTECTED_MODE)? == "no").then(|| {
        format!(
            "refuses clients of other machines, unlike {name}: give it the same `{PROTECTED_MODE}`"
        )
    })
}

/// Reeve uses one of a node's ports, and applications may use the other.
fn lacks_port(replica: &Report, primary: &Report, name: &str) -> Option<String> {
    let (own, theirs) = (replica.contact.as_ref()?, primary.contact.as_ref()?);
    let ports = [
        ("with", "tls-port", own.tls_port, theirs.tls_port),
        ("without", "port", own.port, theirs.port),
    ];
    let (with, setting, ..) =
        ports.into_iter().find(|(.., own, theirs)| own.is_none() && theirs.is_some())?;
    Some(format!("takes no clients {with} TLS, unlike {name}: give it a `{setting}` too"))
}

fn demands_certificates(replica: &Report, primary: &Report, name: &str) -> Option<String> {
    let demands = |node: &Report| {
        node.contact.as_ref()?.tls_port?;
        Some(node.settings.get(AUTH_CLIENTS)? == "yes")
    };
    (demands(replica)? && !demands(primary)?).then(|| {
        format!("refuses TLS clients that have no certificate, unlike {name}: give it the same `{AUTH_CLIENTS}`")
    })
}

fn evicts_otherwise(replica: &Report, primary: &Report, name: &str) -> Option<String> {
    let (own, theirs) = (&replica.memory, &primary.memory);
    let does = match (own.evicts, theirs.evicts) {
        (true, false) => "drops keys",
        (false, true) if theirs.max_bytes > 0 => "refuses writes",
        _ => return None,
    };
    (own.max_bytes > 0).then(|| {
        format!("{does} when it is full, unlike {name}: give it the same `maxmemory-policy`")
    })
}

fn lacks_limit(replica: &Report, primary: &Report, name: &str) -> Option<String> {
    (replica.memory.max_bytes == 0 && primary.memory.evicts_at_limit()).then(|| {
        format!(
            "has no `maxmemory`, while {name} evicts keys to stay within its own, and would grow until its machine has no memory left: give it the same `maxmemory` and `maxmemory-policy`"
        )
    })
}

/// `gets` is how many replicas it would have as primary.
fn demands_replicas(replica: &Report, primary: &Report, gets: u32) -> Option<String> {
    let own = replica.least_replicas()?;
    (own > primary.least_replicas()?.max(gets)).then(|| {
        format!("would refuse writes as primary, since its `{MIN_REPLICAS}` is {own} and it would have {gets}: lower that")
    })
}

/// Applications often enable notifications themselves, on the node that is primary when they start.
fn lacks_notifications(replica: &Report, primary: &Report, name: &str) -> Option<String> {
    let (own, wanted) =
        (replica.settings.get(NOTIFICATIONS)?, primary.settings.get(NOTIFICATIONS)?);
    (own.is_empty() && !wanted.is_empty()).then(|| {
        format!(
            "sends no keyspace notifications, unlike {name}: as primary it would tell subscribers of nothing. Give it `{NOTIFICATIONS} {wanted}`"
        )
    })
}

fn lacks_room_for_clients(replica: &Report, primary: &Report, name: &str) -> Option<String> {
    let (limit, clients) = (replica.statistics.max_clients, primary.connected_clients);
    (limit > 0 && limit < clients.min(primary.statistics.max_clients)).then(|| {
        format!(
            "takes {limit} clients, and {name} has more: as primary it would turn the others away. Raise its `maxclients`"
        )
    })
}

fn lacks_users(
    replica: &Report,
    primary: &Report,
    name: &str,
    counts: impl Fn(&str) -> bool,
) -> Option<String> {
    const NAMED: usize = 5;
    let is_to_be_given = |name: &String| match &replica.users {
        Some(SeenUsers::Shown(users)) => users.wanted.values().any(|user| user.name == *name),
        Some(SeenUsers::Hidden(_)) | None => false,
    };
    let missing = primary.user_names.as_ref()?.difference(replica.user_names.as_ref()?);
    let missing = missing.filter(|name| counts(name) && !is_to_be_given(name));
    let mut names: Vec<String> = missing.map(|name| format!("`{name}`")).collect();
    let others = names.split_off(names.len().min(NAMED));
    let more =
        if others.is_empty() { String::new() } else { format!(" and {} more", others.len()) };
    (!names.is_empty()).then(|| {
        format!(
            "lacks ACL users of {name} ({}{more}), whose clients are locked out once it serves them: create the users there first, or name them in `spec.users`",
            names.join(", ")
        )
    })
}

/// Why clients of a user in `spec.users` that work with the primary might not work with the replica. `coming` says how a
/// plan applies the users beforehand, if it does. Continues a sentence that begins with the replica's address.
fn lacks_users_of_spec(
    replica: &Report,
    primary: &Report,
    name: &str,
    coming: Option<UsersTerm>,
    counts: impl Fn(&str) -> bool,
) -> Option<String> {
    let (Some(SeenUsers::Shown(own)), Some(SeenUsers::Shown(theirs)), None | Some(UsersTerm::Add)) =
        (&replica.users, &primary.users, coming)
    else {
        return None;
    };
    theirs.wanted.iter().find_map(|(user, judged)| {
        let (own, theirs, user) = (&own.wanted.get(user)?.change, &judged.change, &judged.name);
        let is_to_be_given = coming.is_some() && own.loses.is_empty();
        if theirs.new.is_some() || theirs.switches_on() || !counts(user) {
            None
        } else if theirs.loses_more_than(own) {
            Some(format!(
                "could refuse clients of {name}, where the ACL user `{user}` has passwords or rights beyond `spec.users`: if they are needed, put them into the spec first"
            ))
        } else {
            (own.gains_more_than(theirs) && !is_to_be_given).then(|| {
                format!("could refuse clients of {name}, since it does not have the ACL user `{user}` as `spec.users` says: ask for repair first")
            })
        }
    })
}

fn lacks_logins(
    replica: &Report,
    primary: &Report,
    name: &str,
    counts: impl Fn(&str) -> bool,
) -> Option<String> {
    primary.user_logins.iter().filter(|(user, _)| counts(user)).find_map(|(user, theirs)| {
        let differs = replica.user_logins.get(user)?.lacks(theirs)?;
        Some(format!(
            "could refuse clients of {name}, since its ACL user `{user}` {differs}: make that the same on all nodes, or name it in `spec.users`"
        ))
    })
}

/// What a replica does once promoted, if it holds clearly more than its own `maxmemory`; continues a
/// sentence that begins with its address. Needs no primary to compare with.
#[must_use]
pub fn exceeds_own_limit(replica: &Report) -> Option<String> {
    let limit = replica.memory.max_bytes;
    // The replica of a full cache is a little above the limit that it shares with its primary.
    let exceeds = limit > 0 && replica.memory.counted_bytes() > limit.saturating_add(limit / 10);
    (exceeds && replica.role == Role::Replica).then(|| over_limit(replica))
}

/// Whether a replica would refuse writes as soon as it is promoted: it is over its limit and may drop no keys, or it cannot
/// write its files.
#[must_use]
pub fn would_refuse_writes(replica: &Report, primary: Option<&Report>) -> bool {
    let is_full = exceeds_own_limit(replica).is_some()
        || primary.is_some_and(|primary| lacks_memory(replica, primary).is_some());
    replica.role == Role::Replica
        && ((is_full && !replica.can_make_room()) || cannot_save(replica).is_some())
}

/// Why a node could not serve as primary the data that it is to copy from `primary`; continues a
/// sentence that begins with its address.
#[must_use]
pub fn could_not_hold(node: &Report, primary: &Report) -> Option<String> {
    let needs = primary.memory.counted_bytes();
    has_smaller_limit(node, primary, needs)
        .then(|| format!("will hold about {needs} bytes, and {}", at_limit(node)))
}

/// Whether a node's `maxmemory` is below both `bytes` and that of `primary`.
fn has_smaller_limit(node: &Report, primary: &Report, bytes: u64) -> bool {
    let (limit, theirs) = (node.memory.max_bytes, primary.memory.max_bytes);
    limit > 0 && bytes > limit && (theirs == 0 || limit < theirs)
}

fn over_limit(replica: &Report) -> String {
    format!("holds {} bytes, and {}", replica.memory.counted_bytes(), at_limit(replica))
}

fn at_limit(node: &Report) -> String {
    let then = if node.memory.evicts { "drop keys" } else { "refuse writes" };
    format!(
        "would {then} as primary, since its `maxmemory` is {}: raise that",
        node.memory.max_bytes
    )
}

/// A replica ignores `maxmemory` until it is promoted.
fn lacks_memory(replica: &Report, primary: &Report) -> Option<String> {
    let (limit, theirs) = (replica.memory.max_bytes, primary.memory.max_bytes);
    let holds = replica.memory.counted_bytes();
    // A cache is always about full.
    let is_full = |limit: u64| replica.memory.fills(limit);
    if primary.memory.evicts && !replica.memory.evicts && is_full(theirs) && is_full(limit) {
        return Some(
            "is full, and would refuse writes as primary, since it may drop no keys: give it the `maxmemory-policy` of its primary".to_owned(),
        );
    }
    has_smaller_limit(replica, primary, holds).then(|| over_limit(replica))
}

/// A complete sentence if `node` has fewer databases than `source`, whose data it will receive.
#[must_use]
pub fn too_few_databases(node: &Address, source: &Address, seen: &Observation) -> Option<String> {
    let (report, theirs) = (seen.report(node)?, seen.report(source)?);
    let (has, needs) = (report.databases()?, theirs.databases()?);
    // A mismatch in cluster mode is refused separately.
    (has < needs && report.cluster_enabled == theirs.cluster_enabled).then(|| {
        format!("{node} has {has} databases, and {source} has {needs}: set `{} {needs}` in its configuration and restart it", report.databases_setting())
    })
}
