//! How long a plan is expected to take.
//!
//! The estimate has two parts, corrected separately: the time for the steps, by how long plans with
//! the same steps took, and the time for moving keys, by how fast slots moved before. Past plans on
//! the same nodes take precedence.

use std::collections::BTreeSet;

use super::forecast::ForecastStep;
use super::server_times;
use crate::model::slot_moves::PlanDuration;
use crate::observed::Observation;

/// The overhead of a round: sending commands, a look at all nodes, and storing the result.
const ROUND_SECONDS: f64 = 0.018;
/// Half of all plans should end within a quarter of what is expected, and nearly all within these factors.
const AT_LEAST: f64 = 0.5;
const AT_MOST: f64 = 2.0;
/// How many of the newest plans count.
const PLANS: usize = 9;
/// A shorter move says nothing about the speed of its nodes.
const SHORTEST_SAMPLE_SECONDS: f64 = 0.1;

/// A past plan's actual duration and its uncorrected estimate.
#[derive(Debug, Clone, PartialEq)]
pub struct PastPlan {
    pub of_same_nodes: bool,
    /// Whether its intent was of the same kind.
    pub of_same_kind: bool,
    pub step_kinds: BTreeSet<String>,
    pub whole: Seconds,
    /// The part in which slots moved.
    pub moving: Seconds,
}

#[derive(Debug, Clone, Copy, Default, PartialEq)]
pub struct Seconds {
    pub expected: f64,
    pub took: f64,
}

/// Estimates the duration of a plan whose slot moves take `moving` seconds. `past` is sorted newest
/// first.
#[must_use]
pub fn predict(
    steps: &[ForecastStep],
    moving: Option<f64>,
    seen: &Observation,
    past: &[PastPlan],
) -> PlanDuration {
    let waits = server_times::of_rounds(steps, seen);
    let others = waits.values().map(|wait| wait + ROUND_SECONDS).sum::<f64>() + ROUND_SECONDS;
    let kinds = steps.iter().map(|step| step.step.kind().to_owned()).collect();
    corrected(others, moving.unwrap_or(0.0), &kinds, past)
}

fn corrected(
    others: f64,
    moving: f64,
    kinds: &BTreeSet<String>,
    past: &[PastPlan],
) -> PlanDuration {
    let of_others = factor(past, |plan| {
        // Allow for steps that were not forecast, such as an extra wait.
        let is_alike =
            kinds.is_subset(&plan.step_kinds) && plan.step_kinds.len() <= kinds.len() + 2;
        (plan.of_same_kind && is_alike).then_some(Seconds {
            expected: plan.whole.expected - plan.moving.expected,
            took: plan.whole.took - plan.moving.took,
        })
    });
    let of_moving = factor(past, |plan| {
        Some(plan.moving).filter(|time| time.expected >= SHORTEST_SAMPLE_SECONDS)
    });
    let expected = others * of_others + moving * of_moving;
    let (at_least, at_most) = (expected * AT_LEAST, expected * AT_MOST);
    PlanDuration { expected, at_least, at_most, uncorrected: others + moving }
}

/// The median ratio of actual to expected time for one part of past plans; 1 without data.
fn factor(past: &[PastPlan], part: impl Fn(&PastPlan) -> Option<Seconds>) -> f64 {
    let median = |of_same_nodes: bool| {
        let times =
            past.iter().filter(|plan| plan.of_same_nodes == of_same_nodes).filter_map(&part);
        let times = times.filter(|time| time.expected > 0.0 && time.took > 0.0).take(PLANS);
        let mut factors: Vec<f64> = times.map(|time| time.took / time.expected).collect();
        factors.sort_by(f64::total_cmp);
        let lower = factors.get(factors.len().checked_sub(1)? / 2)?;
        Some((lower * factors.get(factors.len() / 2)?).sqrt())
    };
    median(true).or_else(|| median(false)).unwrap_or(1.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A plan of which one second was expected for moving slots, and one for all else.
    fn past(of_same_nodes: bool, kind: &str, others: f64, moving: f64) -> PastPlan {
        PastPlan {
            of_same_nodes,
            of_same_kind: true,
            step_kinds: [kind.to_owned()].into(),
            whole: Seconds { expected: 2.0, took: others + moving },
            moving: Seconds { expected: 1.0, took: moving },
        }
    }

    fn expected(past: &[PastPlan]) -> f64 {
        corrected(1.0, 100.0, &["meet".to_owned()].into(), past).expected
    }

    #[test]
    fn lengthy_waits_do_not_make_a_large_move_longer() {
        assert_eq!(expected(&[]), 101.0);
        assert_eq!(expected(&[past(false, "meet", 9.0, 1.0)]), 109.0);
    }

    #[test]
    fn the_same_nodes_tell_the_speed_and_the_same_steps_the_waits() {
        let past = [past(false, "meet", 4.0, 1.0), past(true, "forget", 9.0, 2.0)];
        assert_eq!(expected(&past), 204.0);
    }

    #[test]
    fn one_plan_that_stood_still_is_no_measure() {
        assert_eq!(expected(&[60.0, 1.0, 1.0].map(|time| past(true, "meet", time, time))), 101.0);
    }
}
