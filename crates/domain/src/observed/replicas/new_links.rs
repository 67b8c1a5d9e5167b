//! Whether the members of a shard could replicate from a node to which they have no link now, such as a successor.

use super::shortcomings::tls_mismatch;
use crate::model::spec::settings::{AUTH_CLIENTS, CLIENT_CERT_FILE};
use crate::model::text::list;
use crate::model::{Address, Shard, Spec};
use crate::observed::observation::Observation;
use crate::observed::report::Report;

/// Why the old primary `from`, or one of its replicas, could not connect or log in to the new one.
#[must_use]
pub fn could_not_follow(
    from: &Address,
    to: &Address,
    shard: &Shard,
    spec: &Spec,
    seen: &Observation,
) -> Option<String> {
    let (old, new) = (seen.report(from)?, seen.report(to)?);
    // If a proxy terminates TLS, the working link in the other direction shows the same mismatch.
    let mismatch = |one, other| tls_mismatch(one, other, seen);
    if let Some(why) = mismatch(from, to).filter(|_| mismatch(to, from).is_none()) {
        return Some(format!("{from} could not follow {to}. It {why}"));
    }
    if would_refuse_certificate(new, old) {
        return Some(format!(
            "{from} could not follow {to}. Its certificate does not allow `clientAuth`: use one that does, or set `{CLIENT_CERT_FILE}` and `tls-client-key-file`"
        ));
    }
    // A plan gives this login to every node that it points at another primary.
    if spec.credentials().replication.is_some() {
        return None;
    }
    outdated_logins(Some(from), to, shard, seen).or_else(|| {
        (new.requires_login && old.lacks_replication_login()).then(|| {
            format!(
                "{to} demands a login, and {from} has no masterauth to log in with, so that it could not follow: name a credential in spec.credentials.replication (PUT), or set masterauth there"
            )
        })
    })
}

/// Why replicas could not log in to the successor of a primary that leaves. `shard` is without the leavers.
#[must_use]
pub fn could_not_stay_linked(
    to: &Address,
    shard: &Shard,
    spec: &Spec,
    seen: &Observation,
) -> Option<String> {
    outdated_logins(None, to, shard, seen).filter(|_| spec.credentials().replication.is_none())
}

/// Those of `nodes` against which [`could_not_stay_linked`] has nothing.
#[must_use]
pub fn followable(
    nodes: &[Address],
    shard: &Shard,
    spec: &Spec,
    seen: &Observation,
) -> Vec<Address> {
    let fits = |node: &&Address| could_not_stay_linked(node, shard, spec, seen).is_none();
    nodes.iter().filter(fits).cloned().collect()
}

/// Why `primary` turns `replica` away at login. `None` while they have a link, which outlasts a change of password.
#[must_use]
pub fn locked_out(replica: &Address, primary: &Address, seen: &Observation) -> Option<String> {
    let (own, theirs) = (seen.report(replica)?, seen.report(primary)?);
    let awaits_copy =
        theirs.replication.replicas.iter().any(|r| r.address == *replica && r.state != "online");
    if awaits_copy || (own.replication.link_up && seen.is_followed(primary, own)) {
        return None;
    }
    // Where Reeve may not read the user `default`, `requires_login` is a guess.
    if theirs.requires_login && theirs.default_user.is_some() && own.lacks_replication_login() {
        return Some(format!("{primary} demands a login, and {replica} has no `masterauth`"));
    }
    let refusal = theirs.refusal_of_replica(own)?;
    Some(match own.sent_login {
        Some(_) => format!("the `masterauth` of {replica} does not fit {primary}, which {refusal}"),
        None => format!("{primary} {refusal}"),
    })
}

/// Why the primary that `replica` is set to follow turns it away at login.
#[must_use]
pub fn locked_out_of_own_primary(replica: &Address, seen: &Observation) -> Option<String> {
    locked_out(replica, seen.report(replica)?.replication.primary.as_ref()?, seen)
}

/// A node checks any certificate that it is shown, unless `tls-auth-clients` is `no`.
fn would_refuse_certificate(primary: &Report, follower: &Report) -> bool {
    follower.contact.as_ref().is_some_and(|own| own.tls_replication && own.server_only_certificate)
        && follower.settings.get(CLIENT_CERT_FILE).is_some_and(String::is_empty)
        && primary.settings.get(AUTH_CLIENTS).is_some_and(|value| value != "no")
}

/// Objects if `to` would refuse the `masterauth` of the old primary or of its connected replicas, which all reconnect.
fn outdated_logins(
    from: Option<&Address>,
    to: &Address,
    shard: &Shard,
    seen: &Observation,
) -> Option<String> {
    let refusal = |node: &Address| {
        let report = seen.report(node).filter(|r| Some(node) == from || r.replication.link_up)?;
        Some((node.to_string(), seen.report(to)?.refusal_of_replica(report)?))
    };
    let (nodes, whys): (Vec<_>, Vec<_>) =
        shard.members.iter().filter(|node| *node != to).filter_map(refusal).unzip();
    let why = whys.first()?;
    Some(format!(
        "{} could not follow {to}, which {why}: name a credential in spec.credentials.replication (PUT), or correct masterauth on each of those nodes, or that user on {to}",
        list(&nodes)
    ))
}
