//! States of the nodes in which a plan of any kind must not be made.

use crate::losses::emptied_primary::is_to_be_rescued;
use crate::model::node::Address;
use crate::model::refusal::{FieldError, Refusal};
use crate::model::spec::CredentialNames;
use crate::model::terms::Terms;
use crate::model::topology::{Layout, Topology};
use crate::model::warning::Warning;
use crate::observed::ledger::key_counts::{are_any_missing, are_most_missing};
use crate::observed::nodes::condition::Condition;
use crate::observed::observation::Observation;
use crate::observed::primary::Why;
use crate::observed::shard_state::ShardState;
use crate::observed::single_shard::last_primary::restarted_as_replica;
use crate::observed::single_shard::new_addresses::holder_of_more;
use crate::observed::single_shard::{outside_replica, still_leads};
use crate::operations::node_fitness::too_old;
use crate::operations::operation::{about, nodes_unfit, refuse};
use std::collections::BTreeMap;

/// Refuses to replace a primary that came back between the decision and this look. A primary that
/// restarted empty is still replaced, before its replicas sync from it.
pub fn refuse_if_back(
    suspect: &Address,
    layout: &Layout,
    seen: &Observation,
) -> Result<(), Refusal> {
    let is_back = match Condition::of(suspect, seen) {
        Condition::Gone(_) | Condition::Hangs(_) | Condition::Unknown => false,
        Condition::Well(report) => {
            report.keys > 0
                && restarted_as_replica(layout, seen) != Some(suspect)
                && !is_to_be_rescued(suspect, seen)
        }
        Condition::Loads(_) | Condition::Refuses(_) | Condition::HeardByOthers(_) => true,
    };
    let back = || vec![FieldError::new("/intent", format!("{suspect} answers again"))];
    if is_back { Err(nodes_unfit(back())) } else { Ok(()) }
}

/// Refuses to remove a node that has replicas outside the topology.
pub fn refuse_emptying_strangers(terms: &Terms, seen: &Observation) -> Result<(), Refusal> {
    let why = |node: &Address| {
        let stranger = outside_replica(node, seen)?;
        // Sentinels repoint the replicas that they know to the new primary.
        let watches = seen.watches();
        let mut known =
            watches.filter(|w| w.primary_in(seen) == Some(node)).flat_map(|w| &w.replicas);
        if known.any(|replica| replica.address == *stranger && !replica.is_down()) {
            return None;
        }
        let why = format!(
            "{stranger} is a replica of {node} and no node of this topology, and would be emptied with it: detach it (REPLICAOF NO ONE), or have it follow a node that stays"
        );
        Some(FieldError::new("/intent", why))
    };
    refuse(terms.leavers.keys().filter_map(why).collect(), nodes_unfit)
}

/// Checks a node that a new spec names in place of a dead primary. It may lack half of the keys, or provably be another
/// server with other data. Either is warned of, since clients delete keys and people restore backups; both together are
/// refused. `before` is the look at the present members, `seen` that at the nodes of the new spec.
pub fn check_moved_primary(
    now: &Topology,
    renamed: &BTreeMap<Address, Address>,
    before: &Observation,
    seen: &Observation,
) -> Result<Option<Warning>, Refusal> {
    let pair = || {
        let old = renamed.keys().find(|old| still_leads(old, before))?;
        let mut reports = renamed.values().filter_map(|new| Some((new, seen.report(new)?)));
        let (new, report) = reports.find(|(_, report)| report.serves())?;
        let silence = before.sighting(old).silence()?;
        let held = silence.led_with.as_ref().filter(|held| !held.transient)?;
        Some((old, silence, held.keys, new, report))
    };
    let Some((old, silence, had, new, report)) = pair() else { return Ok(None) };
    let why = format!("{new} has {} keys, and the dead primary {old} had {had}", report.keys);
    let is_related = silence.led_as.as_ref().is_some_and(|replid| report.shares(replid));
    let (is_another, lacks_keys) =
        (silence.ran_beside(report) && !is_related, are_most_missing(had, report.keys));
    let is_abandoned = now
        .layout
        .single_shard()
        .and_then(|shard| holder_of_more(shard, are_most_missing, before))
        .is_some();
    if is_another && lacks_keys && is_abandoned {
        let why = format!(
            "{why}. It is another server, since both ran at the same time: start {old} again. To go on without its keys, delete the topology, which changes no node, and adopt it anew"
        );
        return Err(nodes_unfit(vec![FieldError::new("/spec/nodes", why)]));
    }
    let doubt = match is_another {
        true => {
            "it is another server, since both ran at the same time. Unless its data is what you want"
        }
        false => "unless clients have deleted the others",
    };
    let why = format!("{why}: {doubt}, keep the files of {old}, and start that node instead");
    Ok((is_another || lacks_keys).then(|| Warning::new("successor_differs", why)))
}

/// Refuses logins that a primary rejects although it accepts the present ones. Reeve, and Sentinels that get the login,
/// would lose sight of it and turn to a node with old data. `shards` are from the look `before` the change.
pub fn refuse_losing_primaries(
    shards: &[ShardState],
    before: &Observation,
    seen: &Observation,
    field: &str,
) -> Result<(), Refusal> {
    let why = |shard: &ShardState| {
        let primary = shard.primary.settled()?;
        let own = before.report(primary)?;
        // The new login may uncover the true primary, beside a node that was restarted from an old file.
        let is_true_primary = |other: &Address| {
            let has_led = before.sighting(other).silence().is_some_and(|s| s.led_with.is_some());
            let has_more =
                seen.report(other).is_some_and(|r| r.serves() && are_any_missing(r.keys, own.keys));
            has_led && has_more && !before.has_deposed_mark(other)
        };
        if shard.why != Why::NamedBySentinels && shard.shard.members.iter().any(is_true_primary) {
            return None;
        }
        let silence = seen.sighting(primary).silence().filter(|silence| silence.is_answer())?;
        if silence.is_about_tls() {
            let why = format!(
                "the `tls` of that spec does not fit the primary {primary}: send that spec with the present `tls` (PUT)"
            );
            return Some(FieldError::new(field, why));
        }
        let why = format!(
            "the primary {primary} refuses the login of that spec ({}): give it that login first, or keep `credentials.admin` and name the nodes with another password in `credentials.nodes`. If it only came back as a primary from an old file, and another node has the data, stop it first",
            silence.code
        );
        Some(FieldError::new(field, why))
    };
    refuse(shards.iter().filter_map(why).collect(), nodes_unfit)
}

/// The credentials with which Reeve would log in to the present members after a revert to `older`. Nodes that have joined
/// since keep their own.
#[must_use]
pub fn logins_after_revert(now: &Topology, older: &Topology) -> CredentialNames {
    let (mut logins, then) = (now.spec.credentials().clone(), older.spec.credentials());
    logins.admin.clone_from(&then.admin);
    for node in now.layout.members().into_iter().filter(|node| older.places().contains_key(node)) {
        logins.nodes.remove(node);
        logins.nodes.extend(then.nodes.get(node).map(|name| (node.clone(), name.clone())));
    }
    logins
}

/// Refuses to change servers that are older than Reeve supports, since their commands may differ.
pub fn refuse_old_versions(now: &Topology, seen: &Observation) -> Result<(), Refusal> {
    let members = now.layout.members();
    let old = members.into_iter().filter_map(|a| Some(about(a, &now.spec, too_old(a, seen)?)));
    refuse(old.collect(), nodes_unfit)
}
