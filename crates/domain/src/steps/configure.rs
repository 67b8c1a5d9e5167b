//! Applies the topology's settings and replication login to one node.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, new_mark, seen_or_wait};
use super::command::{Command, Verb};
use super::rewrite_config::await_first_aof;
use crate::losses::PlannedLoss;
use crate::model::hazard::outage;
use crate::model::size::bytes;
use crate::model::spec::settings::{
    AUTH_CLIENTS, DEFAULT_MAX_LAG_SECONDS, ENDPOINT_TYPE, HOSTNAME, LEAST_NODE_TIMEOUT_MS,
    LINK_TIMEOUT, MAX_LAG, NODE_TIMEOUT, OUTPUT_LIMITS, PING_PERIOD, enables_aof, least_replicas,
    shown_value, takes_words,
};
use crate::model::{Address, Hazard, HazardKind, Warning};
use crate::observed::ledger::key_counts::are_most_missing;
use crate::observed::nodes::refused_writes::begins_to_stop;
use crate::observed::nodes::shared_files;
use crate::observed::report::PROTECTED_MODE;
use crate::observed::single_shard::is_emptied;
use crate::observed::{Mark, MarkKind, Observation, Report, Role};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Configure {
    pub node: Address,
    pub settings: BTreeMap<String, String>,
    /// Whether the node is to log in to its primary with the topology's credential.
    pub login: bool,
    /// The harm done by the changes that this plan explicitly requests.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub harms: Vec<Harm>,
    /// Whether it is a second step on this node, with what had to wait until new replicas have the data.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub after_sync: bool,
    /// The replica that has to have written its first append-only file before this node begins its own.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after_aof_of: Option<Address>,
}

/// How a setting would harm a node in its current state.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Harm {
    Evicts,
    Full,
    /// It is full, and takes writes only because it evicts keys.
    StopsEvicting,
    /// The replication backlog will grow until keys are evicted.
    BacklogEvicts,
    /// The replication backlog will grow until writes are refused.
    BacklogFills,
    LacksReplicas,
    /// Its last snapshot failed, which it has been told to ignore so far.
    CannotSave,
    TurnsAway,
    /// With the replication login, a replica connects to a primary that lacks its keys.
    DropsOnlyCopy,
    RedirectsNowhere,
    SuspectsEverybody,
    DropsIdleLinks,
    /// With `appendonly yes`, it writes to the append-only file of another node.
    SharesAof,
    /// With `appendonly yes`, a primary that came back without its keys replaces the file that has them.
    ReplacesAof,
    /// With `protected-mode yes` and no password, it refuses clients of other machines.
    RefusesRemoteClients,
    /// With `tls-auth-clients yes`, it refuses clients without a certificate.
    DemandsCertificates,
    /// With another `tls-replication` or `tls-cluster`, it speaks the wrong protocol at the ports that it knows.
    SwitchesProtocol,
    /// A limit on buffers is so low that it closes ordinary connections.
    ClosesConnections,
}

/// A limit on buffers below this has probably lost its unit. Even the answers to Reeve's looks may be longer.
const LEAST_BUFFER_BYTES: u64 = 64 * 1024;

impl Harm {
    /// The harms of applying `new`. Relaxing a limit has none.
    #[must_use]
    pub fn of(new: &BTreeMap<String, String>, report: &Report, seen: &Observation) -> Vec<Self> {
        let switches = switches_protocol(new, report, seen).then_some(Self::SwitchesProtocol);
        let closes = sets_tiny_buffers(new, report).then_some(Self::ClosesConnections);
        let stops = begins_to_stop(report, new).then_some(Self::CannotSave);
        let in_any_role = switches.into_iter().chain(closes).chain(stops);
        if !report.serves() {
            return in_any_role.collect();
        }
        let mut after = report.settings.clone();
        after.extend(new.clone());
        let before = Self::of_connections(&report.settings, report);
        let mut harms = Self::of_connections(&after, report);
        harms.retain(|harm| !before.contains(harm));
        harms.extend(in_any_role);
        [Self::as_primary(new, report), harms].concat()
    }

    /// Whether `new` switches on an append-only file that another node names too.
    #[must_use]
    pub fn of_files(
        new: &BTreeMap<String, String>,
        node: &Address,
        seen: &Observation,
    ) -> Option<Self> {
        let was_off = seen.report(node).is_some_and(|report| !report.persistence.aof_enabled);
        let is_shared =
            enables_aof(new) && was_off && shared_files::append_only_file(node, seen).is_some();
        is_shared.then_some(Self::SharesAof)
    }

    /// Whether `all` switches on the append-only file of a primary that has lost its keys.
    #[must_use]
    pub fn of_emptied(
        all: &BTreeMap<String, String>,
        node: &Address,
        seen: &Observation,
    ) -> Option<Self> {
        let was_off = seen.report(node).is_some_and(|r| r.serves() && !r.persistence.aof_enabled);
        let had_one = seen.marks_on(node).any(|m| m.what.emptied().is_some_and(|e| e.appended));
        (enables_aof(all) && was_off && had_one && is_emptied(node, seen))
            .then_some(Self::ReplacesAof)
    }

    /// How a node's complete settings harm its connections to clients and other nodes.
    fn of_connections(all: &BTreeMap<String, String>, report: &Report) -> Vec<Self> {
        let is =
            |name: &str, word: &str| all.get(name).is_some_and(|v| v.eq_ignore_ascii_case(word));
        let number = |name: &str| all.get(name)?.parse::<u64>().ok();
        let is_nameless = is(ENDPOINT_TYPE, "hostname") && is(HOSTNAME, "");
        let is_hasty = number(NODE_TIMEOUT).is_some_and(|ms| ms < LEAST_NODE_TIMEOUT_MS);
        let periods = number(LINK_TIMEOUT).zip(number(PING_PERIOD));
        let drops_links = periods.is_some_and(|(timeout, ping)| timeout < ping);
        let has_tls = report.contact.as_ref().is_some_and(|contact| contact.tls_port.is_some());
        let harms = [
            (!report.requires_login && is(PROTECTED_MODE, "yes"), Self::RefusesRemoteClients),
            (has_tls && is(AUTH_CLIENTS, "yes"), Self::DemandsCertificates),
            (report.cluster_enabled && is_nameless, Self::RedirectsNowhere),
            (report.cluster_enabled && is_hasty, Self::SuspectsEverybody),
            (report.replication.connected_replicas > 0 && drops_links, Self::DropsIdleLinks),
        ];
        harms.into_iter().filter_map(|(is_so, harm)| is_so.then_some(harm)).collect()
    }

    /// The harms of new limits, for a node that is a primary or may become one.
    #[must_use]
    pub fn as_primary(new: &BTreeMap<String, String>, report: &Report) -> Vec<Self> {
        let memory = &report.memory;
        let used = memory.counted_bytes();
        let is_lower = |limit: u64| memory.max_bytes == 0 || limit < memory.max_bytes;
        let limit = new.get("maxmemory").and_then(|limit| bytes(limit));
        let is_over = limit.is_some_and(|limit| (1..used).contains(&limit) && is_lower(limit));
        let policy = new.get("maxmemory-policy");
        let evicts = policy.map_or(memory.evicts, |word| !word.eq_ignore_ascii_case("noeviction"));
        // A node over its limit evicts keys as soon as the policy allows it.
        let stays_over = (1..used).contains(&limit.unwrap_or(memory.max_bytes));
        let evicts_all =
            policy.is_some_and(|word| word.to_ascii_lowercase().starts_with("allkeys"));
        let may_drop_more = (evicts && !memory.evicts) || (evicts_all && !memory.evicts_all);
        let is_over = is_over || (may_drop_more && stays_over && report.keys > 0);
        let full = if evicts && report.keys > 0 { Self::Evicts } else { Self::Full };
        let is_displaced = !is_over && backlog_displaces_keys(new, limit, report);
        let displaced = if full == Self::Evicts { Self::BacklogEvicts } else { Self::BacklogFills };
        let demanded = least_replicas(&[new, &report.settings]).unwrap_or(0);
        let lacks = begins_to_lack(demanded, good_replicas(new, report), report);
        let clients = report.connections();
        let most = new.get("maxclients").and_then(|most| most.parse::<u64>().ok());
        let is_crowded =
            most.is_some_and(|most| most <= clients && most < report.statistics.max_clients);
        let all = [
            (is_over, full),
            (!is_over && stops_evicting(new, limit, report), Self::StopsEvicting),
            (is_displaced, displaced),
            (lacks, Self::LacksReplicas),
            (is_crowded, Self::TurnsAway),
        ];
        all.into_iter().filter_map(|(is_so, harm)| is_so.then_some(harm)).collect()
    }

    /// Whether it destroys data, and so needs consent whichever intent changes the setting.
    #[must_use]
    pub fn loses_data(self) -> bool {
        match self {
            Self::Evicts
            | Self::BacklogEvicts
            | Self::DropsOnlyCopy
            | Self::SharesAof
            | Self::ReplacesAof => true,
            Self::Full
            | Self::StopsEvicting
            | Self::BacklogFills
            | Self::LacksReplicas
            | Self::CannotSave
            | Self::TurnsAway
            | Self::RefusesRemoteClients
            | Self::DemandsCertificates
            | Self::SwitchesProtocol
            | Self::ClosesConnections
            | Self::RedirectsNowhere
            | Self::SuspectsEverybody
            | Self::DropsIdleLinks => false,
        }
    }

    /// Continues a sentence that begins with the node's address.
    #[must_use]
    pub fn words(self) -> &'static str {
        match self {
            Self::Evicts => "uses more than that maxmemory, and drops keys until it does not",
            Self::Full => "uses more than that maxmemory, and takes no writes then",
            Self::StopsEvicting => {
                "is full, may drop few keys or none with that maxmemory-policy, and takes no writes then"
            }
            Self::BacklogEvicts => {
                "has no room for its keys and that repl-backlog-size within maxmemory, and drops keys as the backlog fills"
            }
            Self::BacklogFills => {
                "has no room for its keys and that repl-backlog-size within maxmemory, and takes no writes once the backlog has filled"
            }
            Self::LacksReplicas => {
                "has fewer replicas in sync than that min-replicas-to-write, and takes no writes then"
            }
            Self::CannotSave => {
                "failed to write its last snapshot, so it would refuse writes, or crash as a replica, until a BGSAVE succeeds"
            }
            Self::TurnsAway => {
                "has that many clients (maxclients) already, and turns all new ones away then"
            }
            Self::RedirectsNowhere => {
                "has no cluster-announce-hostname, so clients would be redirected to the host `?`"
            }
            Self::SuspectsEverybody => {
                "would take living nodes for dead with that cluster-node-timeout, which is in milliseconds"
            }
            Self::DropsIdleLinks => {
                "would lose its replicas whenever nobody writes, since repl-timeout is below repl-ping-replica-period"
            }
            Self::SharesAof => {
                "has the same `dir` and append-only file as another node on its host: unless they have separate disks, both lose keys at their next start. Give each a `dir` of its own first"
            }
            Self::ReplacesAof => {
                "has come back without its keys, and replaces any append-only file in its `dir`, which may still have them: see the finding emptied_primary"
            }
            Self::RefusesRemoteClients => {
                "has no password, so in protected mode it refuses all new clients of other machines, also replicas and Reeve"
            }
            Self::DemandsCertificates => {
                "then refuses all new clients without a certificate, also Reeve unless the spec names one in `tls.credential`"
            }
            Self::SwitchesProtocol => {
                "keeps the ports at which it knows other nodes, and speaks the wrong protocol there from its next connection on, which can stop replication and failovers. In a cluster, change this in the config files and restart all nodes; elsewhere send replicas REPLICAOF with the other port, and have Sentinels watch that"
            }
            Self::ClosesConnections => {
                "would close ordinary connections, perhaps Reeve's too, with a buffer limit of under 64 kB: a number without a unit means bytes"
            }
            Self::DropsOnlyCopy => {
                "has no link to its primary, and may have the only copy of data, which it drops as soon as this login connects it: see the finding emptied_primary or cut_off_replica"
            }
        }
    }
}

/// Whether `good` replicas are too few for this demand. That is no news if the primary refuses writes already, unless
/// the demand rises.
#[must_use]
pub fn begins_to_lack(demanded: u32, good: u32, primary: &Report) -> bool {
    let present = primary.least_replicas().unwrap_or(0);
    let refuses_already = present > good_replicas(&primary.settings, primary);
    demanded > good && (demanded > present || !refuses_already)
}

/// The replicas that count for `min-replicas-to-write` with the `new` settings: those in a full sync or silent do not.
#[must_use]
pub fn good_replicas(new: &BTreeMap<String, String>, report: &Report) -> u32 {
    let max_lag = new.get(MAX_LAG).or(report.settings.get(MAX_LAG));
    let max_lag =
        max_lag.and_then(|lag| lag.parse().ok()).unwrap_or(DEFAULT_MAX_LAG_SECONDS.into());
    let replicas = report.replication.replicas.iter();
    let bad = replicas.filter(|replica| replica.state != "online" || replica.lag_seconds > max_lag);
    report.replication.connected_replicas.saturating_sub(bad.count().try_into().unwrap_or(u32::MAX))
}

/// Whether a new eviction policy leaves a full node without keys to evict. `limit` is its new `maxmemory`, if any.
fn stops_evicting(new: &BTreeMap<String, String>, limit: Option<u64>, report: &Report) -> bool {
    let Some(policy) = new.get("maxmemory-policy").map(|word| word.to_ascii_lowercase()) else {
        return false;
    };
    let memory = &report.memory;
    let spares_most =
        policy.starts_with("volatile") && memory.evicts_all && !report.has_expiring_share();
    report.can_evict()
        && (policy == "noeviction" || spares_most)
        && memory.fills(limit.unwrap_or(memory.max_bytes))
}

/// Whether new settings limit the buffers of clients, replicas or the cluster bus to a few bytes.
fn sets_tiny_buffers(new: &BTreeMap<String, String>, report: &Report) -> bool {
    let limits = |(name, value): (&String, &String)| match name.as_str() {
        _ if has_value(report, name, value) => vec![],
        OUTPUT_LIMITS => {
            class_limits(value).into_iter().flat_map(|(_, [hard, soft, _])| [hard, soft]).collect()
        }
        "cluster-link-sendbuf-limit" | "maxmemory-clients" => vec![bytes(value)],
        _ => vec![],
    };
    new.iter().flat_map(limits).flatten().any(|limit| (1..LEAST_BUFFER_BYTES).contains(&limit))
}

/// Whether new settings switch TLS on or off for the connections that a node has to other nodes.
fn switches_protocol(new: &BTreeMap<String, String>, report: &Report, seen: &Observation) -> bool {
    let changes = |name, is_on| {
        new.get(name).is_some_and(|v: &String| v.eq_ignore_ascii_case("yes") != is_on)
    };
    let has_peers = report.cluster.as_ref().is_some_and(|view| view.peers.len() > 1);
    report.contact.as_ref().is_some_and(|now| {
        (has_peers && changes("tls-cluster", now.tls_cluster))
            || (report.role == Role::Replica
                && changes("tls-replication", now.tls_replication)
                && can_connect(report, now.tls_replication, seen))
    })
}

/// Whether a replica speaks the protocol of the port at which it knows its primary, even if it has no link right now.
fn can_connect(replica: &Report, by_tls: bool, seen: &Observation) -> bool {
    let fits = |primary: &Address| {
        let ports = seen.contact(primary).map(|its| if by_tls { its.tls_port } else { its.port });
        ports == Some(Some(primary.port()))
    };
    let link = &replica.replication;
    link.link_up || link.sync_in_progress || link.primary.as_ref().is_some_and(fits)
}

/// Whether new settings leave too little room for the keys: the replication backlog counts towards
/// `maxmemory`. A cache is meant to be full, so there only a backlog of half the memory matters.
fn backlog_displaces_keys(
    new: &BTreeMap<String, String>,
    new_limit: Option<u64>,
    report: &Report,
) -> bool {
    let (memory, present) = (&report.memory, report.statistics.backlog_bytes);
    let rest = memory.counted_bytes().saturating_sub(report.statistics.backlog_used_bytes);
    let is_mostly_cache = memory.evicts_at_limit()
        && (memory.evicts_all || are_most_missing(report.keys, report.lasting_keys()));
    let excess = |backlog: u64, limit: u64| {
        let matters = limit > 0 && (!is_mostly_cache || backlog >= limit / 2);
        if matters { rest.saturating_add(backlog).saturating_sub(limit) } else { 0 }
    };
    let backlog = new.get("repl-backlog-size").and_then(|size| bytes(size)).unwrap_or(present);
    excess(backlog, new_limit.unwrap_or(memory.max_bytes)) > excess(present, memory.max_bytes)
}

/// The code of [`Configure::warnings`].
pub const HARMFUL_SETTING: &str = "harmful_setting";

impl Configure {
    /// A step that changes nothing on this node.
    #[must_use]
    pub fn of(node: &Address) -> Self {
        Self {
            node: node.clone(),
            settings: BTreeMap::new(),
            login: false,
            harms: vec![],
            after_sync: false,
            after_aof_of: None,
        }
    }

    /// Moves `appendonly` to a second step, which waits for the append-only file of another node.
    #[must_use]
    pub fn split_off_aof(&mut self, after: &Address) -> Self {
        let settings = self.settings.remove_entry("appendonly").into_iter().collect();
        let mut harms = self.harms.clone();
        harms.retain(|harm| matches!(harm, Harm::CannotSave | Harm::SharesAof | Harm::ReplacesAof));
        self.harms.retain(|harm| !matches!(harm, Harm::SharesAof | Harm::ReplacesAof));
        Self { settings, harms, after_aof_of: Some(after.clone()), ..Self::of(&self.node) }
    }

    /// Warns of spec settings that hinder clients. Submitting a spec is consent to that, but not to a loss of data.
    #[must_use]
    pub fn warnings(&self, seen: &Observation) -> Vec<Warning> {
        let report = seen.report(&self.node).filter(|report| report.keys > 0);
        let mut harms =
            report.map(|report| Harm::of(&self.settings, report, seen)).unwrap_or_default();

        harms.retain(|harm| !self.harms.contains(harm));
        let told = |harm: Harm| {
            let message = format!("the spec has a harmful setting: {} {}", self.node, harm.words());
            Warning::new(HARMFUL_SETTING, message)
        };
        harms.into_iter().map(told).collect()
    }

    fn differing<'a>(&'a self, report: &'a Report) -> Vec<(&'a String, &'a String)> {
        self.settings.iter().filter(|(name, value)| !has_value(report, name, value)).collect()
    }

    fn needs_login(&self, report: &Report) -> bool {
        self.login && report.replication_login_as_wanted == Some(false)
    }
}

impl Action for Configure {
    fn title(&self) -> String {
        let assignment = |(name, value): (&String, &String)| match shown_value(name, value) {
            "" => format!("{name} to \"\""),
            shown => format!("{name} to {shown}"),
        };
        let mut what: Vec<_> = self.settings.iter().map(assignment).collect();
        if self.login {
            what.push("the replication login".to_owned());
        }
        format!("Set {} on {}", what.join(", "), self.node)
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn key(&self) -> String {
        let when = match self.after_aof_of {
            Some(_) => "_after_aof",
            None if self.after_sync => "_after_sync",
            None => "",
        };
        format!("configure{when}:{}", self.node)
    }

    fn hazards(&self) -> Vec<Hazard> {
        let node = &self.node;
        let hazard = |harm: &Harm| match harm.loses_data() {
            true => {
                let evicts = matches!(harm, Harm::Evicts | Harm::BacklogEvicts);
                PlannedLoss::Setting { node, evicts, effect: harm.words() }.hazard(self.key())
            }
            false => {
                self.hazard(outage(node), HazardKind::Outage, format!("{node} {}", harm.words()))
            }
        };
        self.harms.iter().map(hazard).collect()
    }

    fn check(&self, seen: &Observation) -> Check {
        let report = seen_or_wait(&self.node, seen)?;
        if self.differing(report).is_empty() && !self.needs_login(report) {
            return Ok(Readiness::Done);
        }
        match self.after_aof_of.as_ref().filter(|_| enables_aof(&self.settings)) {
            Some(first) => await_first_aof(first, seen_or_wait(first, seen)?, true),
            None => Ok(Readiness::Ready),
        }
    }

    fn needs_our_command(&self) -> bool {
        true
    }

    fn change(&self, world: &mut Observation) {
        if let Some(report) = world.report_mut(&self.node) {
            report.settings.extend(self.settings.clone());
            if self.settings.contains_key("appendonly") && !enables_aof(&self.settings) {
                report.statistics.first_aof = None;
            }
            if self.login {
                report.replication_login_as_wanted = Some(true);
                report.has_replication_login = true;
            }
        }
    }

    fn commands(&self, seen: &Observation) -> Vec<Command> {
        let Some(report) = seen.report(&self.node) else { return vec![] };
        let set = |(name, value): (&String, &String)| {
            Command::new(&self.node, Verb::ConfigSet { name: name.clone(), value: value.clone() })
        };
        // A lower limit would evict keys at once under the policy that is about to be replaced.
        let ends_eviction = |(name, value): &(&String, &String)| {
            *name == "maxmemory-policy" && value.eq_ignore_ascii_case("noeviction")
        };
        let (first, rest): (Vec<_>, Vec<_>) =
            self.differing(report).into_iter().partition(ends_eviction);
        let mut commands: Vec<_> = first.into_iter().chain(rest).map(set).collect();
        if self.needs_login(report) {
            commands.push(Command::new(&self.node, Verb::SetReplicationLogin));
        }
        commands
    }

    fn marks(&self, seen: &Observation) -> Vec<Mark> {
        new_mark(&self.node, MarkKind::Unwritten, seen).into_iter().collect()
    }
}

/// Whether a node shows a setting with this value.
#[must_use]
pub fn has_value(report: &Report, name: &str, value: &str) -> bool {
    report.settings.get(name).is_some_and(|now| same_value(name, now, value))
}

/// Whether a node shows all of these settings.
#[must_use]
pub fn has_all(report: &Report, settings: &BTreeMap<String, String>) -> bool {
    settings.iter().all(|(name, value)| has_value(report, name, value))
}

/// Whether a reported value equals the wanted one: `2147483648` is `2gb`, `xE` is `Ex`, and output
/// buffer limits are compared only for the client classes in `wanted`.
pub(crate) fn same_value(name: &str, now: &str, wanted: &str) -> bool {
    if name == "notify-keyspace-events" {
        return event_classes(now) == event_classes(wanted);
    }
    if takes_words(name) {
        return now.eq_ignore_ascii_case(wanted);
    }
    let same_size = matches!((bytes(now), bytes(wanted)), (Some(a), Some(b)) if a == b);
    let same_words = now.split_whitespace().eq(wanted.split_whitespace());
    let (limits, named) = (class_limits(now), class_limits(wanted));
    same_words || same_size || (!named.is_empty() && named.is_subset(&limits))
}

/// The letters of `notify-keyspace-events`, of which `A` stands for several, and hides `n`.
fn event_classes(value: &str) -> BTreeSet<char> {
    const ALL: &str = "g$lshzxetd";
    let mut classes: BTreeSet<char> = value.replace('A', ALL).chars().collect();
    if ALL.chars().all(|class| classes.contains(&class)) {
        classes.insert('n');
    }
    classes
}

/// Parses `client-output-buffer-limit`: two sizes and seconds per client class. Empty for any other
/// value.
fn class_limits(value: &str) -> BTreeSet<(&str, [Option<u64>; 3])> {
    let words: Vec<&str> = value.split_whitespace().collect();
    let limits = words.chunks(4).map(|class| match class {
        [name @ ("normal" | "pubsub" | "replica" | "slave"), limits @ ..] if limits.len() == 3 => {
            let name = if *name == "slave" { "replica" } else { *name };
            Some((name, [0, 1, 2].map(|i| bytes(limits[i]))))
        }
        _ => None,
    });
    limits.collect::<Option<_>>().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::same_value;

    #[test]
    fn sizes_are_compared_by_what_they_mean() {
        let same = |now, wanted| same_value("maxmemory", now, wanted);
        assert!(same("2147483648", "2gb"));
        assert!(same("1000", "1k"));
        assert!(!same("1024", "1k"));
        assert!(!same("", "0"));
        assert!(!same("99999999999999999999gb", "1gb"));
    }

    #[test]
    fn words_and_letters_may_be_written_otherwise() {
        assert!(same_value("maxmemory-policy", "allkeys-lru", "AllKeys-LRU"));
        assert!(same_value("appendonly", "yes", "YES"));
        assert!(same_value("save", "900 1 300 10", " 900 1  300 10"));
        let same = |now, wanted| same_value("notify-keyspace-events", now, wanted);
        assert!(same("xE", "Ex") && same("AKE", "KEA") && same("AKE", "KEg$lshztxed"));
        assert!(!same("xE", "x") && !same("", "A"));
    }

    #[test]
    fn limits_of_classes_are_compared_where_they_are_named() {
        let now = "normal 0 0 0 slave 268435456 67108864 60 pubsub 33554432 8388608 60";
        let same = |now, wanted| same_value("client-output-buffer-limit", now, wanted);
        assert!(same(now, "replica 256mb 64mb 60"));
        assert!(same(now, "pubsub 32mb 8mb 60 slave 256mb 64mb 60"));
        assert!(!same(now, "replica 512mb 64mb 60") && !same(now, "replica 256mb"));
        assert!(!same("900 1 300 10", "900 1") && !same("", "a b c d"));
    }
}
