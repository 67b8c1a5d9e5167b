//! Replicas that keep up with their primary and yet lack many of its keys, as after evictions or deletions of their own.
//!
//! Once the primary is dead, that cannot be told from deletions in its last moment. So it is noted in the primary's
//! report, which is stored and outlasts a restart of Reeve.

use super::divergence::lacks_keys;
use crate::model::{Address, Shard};
use crate::observed::ledger::key_counts::are_many_missing;
use crate::observed::observation::Observation;
use crate::observed::report::Report;
use crate::observed::sighting::Sighting;

/// Sets `damaged_replicas` for each primary of this shard that has answered since the look `before`.
pub fn note(shard: &Shard, before: &Observation, seen: &mut Observation) {
    for node in &shard.members {
        let is_new = |report: &&Report| {
            before.report(node).is_none_or(|earlier| earlier.observed_at != report.observed_at)
        };
        let Some(primary) = seen.report(node).filter(|r| r.serves()).filter(is_new) else {
            continue;
        };
        let is_damaged = |replica: &&Address| is_damaged(replica, (node, primary), before, seen);
        let damaged = shard.members.iter().filter(is_damaged).cloned().collect();
        if let Some(report) = seen.report_mut(node) {
            report.replication.damaged_replicas = damaged;
        }
    }
}

fn is_damaged(
    replica: &Address,
    (node, primary): (&Address, &Report),
    before: &Observation,
    seen: &Observation,
) -> bool {
    let known: &[Address] = match before.sighting(node) {
        Sighting::Seen(report) => &report.replication.damaged_replicas,
        Sighting::Silent(silence) => silence.led_with.as_ref().map_or(&[], |h| &h.damaged_replicas),
        Sighting::Unknown => &[],
    };
    let was_damaged = known.contains(replica);
    let Some(report) = seen.report(replica) else { return was_damaged };
    let lacks_at = |look: &Observation| {
        let both = look.report(replica).zip(look.report(node));
        both.is_some_and(|(replica, primary)| lacks_keys(replica, primary).is_some())
    };
    // It takes two looks, since a flush may fall between the readings of the two nodes.
    are_many_missing(primary.keys, report.keys)
        && (was_damaged || (lacks_at(seen) && lacks_at(before)))
}

#[cfg(test)]
mod tests {
    use chrono::TimeDelta;

    use super::*;
    use crate::planner::made;

    /// The damaged replicas after a series of looks. Each has the primary's keys, if it answered, and the replica's.
    fn damaged_after(looks: &[(Option<u64>, u64)]) -> usize {
        let (wanted, mut seen) = made(1, 2);
        let named = |serves| seen.reports().find(|(_, r)| r.serves() == serves).unwrap().0.clone();
        let (primary, replica) = (named(true), named(false));
        for (own, theirs) in looks {
            let before = seen.clone();
            seen.report_mut(&replica).unwrap().keys = *theirs;
            if let Some(own) = own {
                let report = seen.report_mut(&primary).unwrap();
                report.keys = *own;
                report.observed_at += TimeDelta::seconds(1);
            }
            note(wanted.layout.single_shard().unwrap(), &before, &mut seen);
        }
        seen.report(&primary).unwrap().replication.damaged_replicas.len()
    }

    #[test]
    fn only_a_lasting_lack_of_keys_is_damage() {
        let (whole, lacking) = ((Some(2000), 2000), (Some(2000), 200));
        assert_eq!(damaged_after(&[whole, lacking, lacking]), 1);
        assert_eq!(damaged_after(&[whole, lacking, lacking, whole]), 0, "it took a full sync");
        assert_eq!(damaged_after(&[whole, lacking]), 0, "it was read just after a flush");
        assert_eq!(damaged_after(&[whole, (None, 200), (None, 200)]), 0, "the primary hangs since");
    }
}
