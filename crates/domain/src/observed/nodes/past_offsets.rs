//! How far each primary's replication stream had come a minute ago.
//!
//! A replica's own report does not show how old its data is: its link looks fresh after a long full
//! sync, or after its process was frozen. Its offset, compared with these samples, does. They are
//! part of the stored observation, so they outlast a restart of Reeve.

use crate::observed::observation::Observation;
use crate::observed::report::{PastOffset, Report};
use crate::observed::role::Role;
use crate::observed::sighting::Sighting;

const SAMPLE_EVERY_SECONDS: u64 = 5;

/// Continues the samples of the previous look in the report of each primary.
pub fn note(before: &Observation, seen: &mut Observation) {
    for (node, sighting) in &mut seen.nodes {
        if let Sighting::Seen(report) = sighting
            && report.role == Role::Primary
        {
            report.replication.past_offsets = samples(before.sighting(node), report);
        }
    }
}

/// The samples so far, if they are of this process and replication id. They outlast a silence,
/// since a primary often stalls shortly before it dies.
fn earlier_samples<'a>(before: &'a Sighting, now: &Report) -> Option<&'a [PastOffset]> {
    let (run_id, replid, samples) = match before {
        Sighting::Seen(report) => {
            (&report.run_id, &report.replication.replid, &report.replication.past_offsets)
        }
        Sighting::Silent(silence) => {
            let held = silence.led_with.as_deref()?;
            (&held.run_id, held.replid.as_ref()?, &held.past_offsets)
        }
        Sighting::Unknown => return None,
    };
    // A node's uptime goes back with its clock.
    let is_in_order = samples.last().is_none_or(|last| last.uptime_seconds <= now.uptime_seconds);
    (*run_id == now.run_id && *replid == now.replication.replid && is_in_order).then_some(samples)
}

fn samples(before: &Sighting, now: &Report) -> Vec<PastOffset> {
    let mut samples = earlier_samples(before, now).unwrap_or_default().to_vec();
    let (uptime_seconds, offset) = (now.uptime_seconds, now.replication.offset);
    let is_due =
        |last: &PastOffset| offset > last.offset && last.age_seconds(now) >= SAMPLE_EVERY_SECONDS;
    if samples.last().is_none_or(is_due) {
        samples.push(PastOffset { uptime_seconds, offset });
    }
    let newest_old = samples.iter().rposition(|sample| sample.is_old(now));
    samples.split_off(newest_old.unwrap_or(0))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::fault::{Fault, NO_REPLY};
    use crate::observed::sighting::Silence;
    use crate::planner::made;

    /// A primary that was looked at every second, and wrote 100 bytes in each.
    fn watched_for(seconds: u64) -> Report {
        let (_, seen) = made(2, 3);
        let mut report = seen.reports().find(|(_, report)| report.serves()).unwrap().1.clone();
        for second in 0..=seconds {
            let before = report.clone();
            (report.uptime_seconds, report.replication.offset) = (1000 + second, second * 100);
            report.replication.past_offsets = samples(&Sighting::Seen(Box::new(before)), &report);
        }
        report
    }

    #[test]
    fn a_few_samples_cover_the_last_minute() {
        assert_eq!(watched_for(59).offset_a_minute_ago(), None);
        let report = watched_for(602);
        assert_eq!(report.offset_a_minute_ago(), Some(540 * 100));
        assert_eq!(report.replication.past_offsets.len(), 13);
    }

    #[test]
    fn samples_outlast_a_missed_look_but_not_a_restart() {
        let mut now = watched_for(90);
        now.keys = 1;
        let fault = Fault::new(NO_REPLY, "it stalls", &"a:1".parse().unwrap());
        let before = Sighting::Seen(Box::new(now.clone()));
        let stalled = Sighting::Silent(Silence::after(&before, fault, true, now.observed_at));
        now.uptime_seconds += 5;
        now.replication.past_offsets = samples(&stalled, &now);
        assert_eq!(now.offset_a_minute_ago(), Some(35 * 100));
        now.run_id = "another".to_owned();
        now.replication.past_offsets = samples(&stalled, &now);
        assert_eq!(now.offset_a_minute_ago(), None);
    }

    #[test]
    fn offsets_of_another_replication_id_do_not_count() {
        let before = watched_for(90);
        let mut now = before.clone();
        now.replication.replid = "another".to_owned();
        now.replication.past_offsets = samples(&Sighting::Seen(Box::new(before)), &now);
        assert_eq!(now.offset_a_minute_ago(), None);
    }
}
