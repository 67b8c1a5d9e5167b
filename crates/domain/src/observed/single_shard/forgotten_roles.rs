//! Members that restart as a second primary, as a replica does if it has no config file or could
//! not rewrite it. One look cannot decide between the two primaries, but the previous look shows
//! which was the real one.
//!
//! An operator still decides whose data to keep. Until then clients stay with the previous primary,
//! so that restarting a replica causes no outage.

use chrono::TimeDelta;

use crate::model::node::Address;
use crate::model::topology::Shard;
use crate::observed::observation::Observation;
use crate::observed::primary::Primary;
use crate::observed::report::Report;
use crate::observed::role::Role;
use crate::observed::sighting::Sighting;
use crate::observed::single_shard::leader;

/// A node may have restarted up to this long before Reeve noticed that it was silent.
const NOTICED_WITHIN: TimeDelta = TimeDelta::seconds(5);

/// Sets `started_beside` in the report of each member that restarted as a second primary.
pub fn note(shard: &Shard, before: &Observation, seen: &mut Observation) {
    for node in &shard.members {
        let beside = started_beside(node, shard, before, seen);
        if let Some(report) = seen.report_mut(node) {
            report.forgot_replica_role =
                beside.is_some() && was_replica(before.sighting(node), report);
            report.started_beside = beside;
        }
    }
}

/// Whether a node was no primary with keys before its present process started.
fn was_replica(before: &Sighting, now: &Report) -> bool {
    match before {
        Sighting::Seen(was) if was.run_id == now.run_id => was.forgot_replica_role,
        Sighting::Seen(was) => was.role == Role::Replica,
        Sighting::Silent(silence) => silence.led_with.is_none(),
        Sighting::Unknown => false,
    }
}

/// The claimant that was already primary when all the others restarted.
#[must_use]
pub fn led_before<'a>(claimants: &'a [Address], seen: &Observation) -> Option<&'a Address> {
    claimants.iter().find(|node| {
        let Some(process) = seen.report(node).map(|report| &report.run_id) else { return false };
        let came_later = |other: &Address| {
            seen.report(other).is_some_and(|r| r.started_beside.as_ref() == Some(process))
        };
        claimants.iter().filter(|other| other != node).all(came_later)
    })
}

fn started_beside(
    node: &Address,
    shard: &Shard,
    before: &Observation,
    seen: &Observation,
) -> Option<String> {
    let own = seen.report(node).filter(|report| report.role == Role::Primary)?;
    // If replicas were pointed at this node, it may be meant to be the primary.
    if shard.members.iter().any(|member| seen.follows(member, node)) {
        return None;
    }
    let silent_since = match before.sighting(node) {
        Sighting::Seen(was) if was.run_id == own.run_id => {
            // If this node served clients from old data while the other was down, neither is
            // preferred any more.
            let has_led = || leader(shard, before).0.settled() == Some(node);
            let beside = was.started_beside.as_ref()?;
            return Some(if has_led() { &own.run_id } else { beside }.clone());
        }
        Sighting::Seen(was) => was.observed_at,
        Sighting::Silent(silence) => silence.since,
        Sighting::Unknown => return None,
    };
    let (led, _) = leader(shard, before);
    let led = match &led {
        Primary::Contested(several) => led_before(several, before),
        led => led.settled(),
    };
    let led = led.filter(|led| *led != node)?;
    let (then, now) = (before.report(led)?, seen.report(led)?);
    let goes_on = |report: &Report| report.role == Role::Primary && report.run_id == then.run_id;
    // After a power cut, the first node back is not necessarily the former primary.
    let ran_meanwhile = now.started_at()? < silent_since;
    // A node that was only partitioned may have been promoted on the other side.
    let is_restarted = own.started_at()? + NOTICED_WITHIN > silent_since;
    let is_plain = goes_on(now) && then.started_beside.is_none() && ran_meanwhile && is_restarted;
    is_plain.then(|| now.run_id.clone())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::observed::Silence;
    use crate::planner::made;

    /// Whether clients stay with the primary when its replica, silent for a minute, is back as a primary. Both have
    /// run for so many seconds.
    fn stays(primary_uptime: u64, replica_uptime: u64) -> bool {
        let (wanted, mut seen) = made(1, 2);
        let shard = wanted.layout.single_shard().unwrap();
        let primary = leader(shard, &seen).0.settled().unwrap().clone();
        let replica = shard.members.iter().find(|node| **node != primary).unwrap();
        for (node, uptime) in [(&primary, primary_uptime), (replica, replica_uptime)] {
            let report = seen.report_mut(node).unwrap();
            (report.keys, report.uptime_seconds) = (10, uptime);
        }
        let mut before = seen.clone();
        let back = seen.report_mut(replica).unwrap();
        (back.role, back.replication.primary) = (Role::Primary, None);
        let first_look = back.observed_at;
        let silence = Silence::refused(first_look - TimeDelta::minutes(1));
        before.nodes.insert(replica.clone(), Sighting::Silent(silence));

        note(shard, &before, &mut seen);
        let first = seen.clone();
        note(shard, &first, &mut seen);
        assert_eq!(seen, first, "it lasts from look to look");
        let Primary::Contested(both) = leader(shard, &seen).0 else { panic!("both have keys") };
        let led = led_before(&both, &seen);
        assert_ne!(led, Some(replica));

        let mut alone = seen.clone();
        alone.nodes.insert(primary, Sighting::Silent(Silence::refused(first_look)));
        let mut later = seen.clone();
        note(shard, &alone, &mut later);
        assert_eq!(led_before(&both, &later), None, "both have led by now");
        led.is_some()
    }

    #[test]
    fn clients_stay_only_with_a_primary_that_ran_while_the_other_was_started_again() {
        assert!(stays(3600, 2));
        assert!(!stays(3600, 3600), "it was only cut off");
        assert!(!stays(30, 2), "both were down");
    }
}
