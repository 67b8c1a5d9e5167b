use std::collections::{BTreeMap, BTreeSet};

use chrono::{DateTime, TimeDelta, Utc};
use proptest::prelude::*;
use uuid::Uuid;

use super::advance::{Act, Seen, SeenPlan, advance};
use super::events::events;
use super::rollout::{Member, MemberState, NotNow, Rollout, RolloutState, Rules, StopOn, Trouble};
use super::waves::waves;
use crate::model::hazard::Accepted;
use crate::model::id::{PlanId, RolloutId, TopologyId};
use crate::model::plan::{PlanState, Requested, WaitingFor};
use crate::model::plan_kind::RestartMethod;
use crate::operations::{Intent, RepairIntent, RollingRestartIntent};

fn noon() -> DateTime<Utc> {
    "2026-12-19T12:00:00Z".parse().unwrap()
}

fn rules(at_once: u32, sizes: &str) -> Rules {
    Rules {
        waves: sizes.split(',').map(|size| size.parse().unwrap()).collect(),
        at_once,
        per_host: 1,
        per_zone: None,
        pause_seconds: 0,
        windows: vec![],
        stop_on: StopOn::default(),
    }
}

/// A rollout over topologies on these hosts.
fn rollout(rules: Rules, hosts: &[&str]) -> Rollout {
    let waves = waves(&rules.waves, hosts.len());
    let member = |(number, host): (usize, &&str)| {
        let id = TopologyId(Uuid::from_u128(number as u128 + 1));
        let (hosts, zones) = ([(*host).to_owned()].into(), ["a".to_owned()].into());
        Member::waiting(id, format!("t{number}"), waves[number], hosts, zones)
    };
    Rollout {
        id: RolloutId(Uuid::from_u128(1)),
        state: RolloutState::Proposed,
        is_cancelled: false,
        intent: Intent::Repair(RepairIntent {}),
        members: hosts.iter().enumerate().map(member).collect(),
        rules,
        accepted: Accepted::default(),
        why: None,
        reverts: None,
        reason: None,
        requested_by: "ops".into(),
        proposed_by: None,
        started_at: None,
        finished_at: None,
    }
}

/// Carries out what a rollout asks for, in a world in which plans are only states.
struct World {
    rollout: Rollout,
    seen: Seen,
    ids: u128,
}

impl World {
    fn new(mut rollout: Rollout) -> Self {
        rollout.start(noon()).unwrap();
        Self { rollout, seen: Seen { now: noon(), ..Seen::default() }, ids: 1000 }
    }

    fn tick(&mut self) -> Vec<Act> {
        let ids = &mut self.ids;
        let (next, acts) = advance(&self.rollout, &self.seen, || {
            *ids += 1;
            PlanId(Uuid::from_u128(*ids))
        });
        self.rollout = next;
        for act in &acts {
            match act {
                Act::Submit { plan, .. } => self.set(*plan, PlanState::Running, None),
                Act::Pause(plan) => self.set(*plan, PlanState::Paused, Some(WaitingFor::Operator)),
                Act::Resume(plan) => self.set(*plan, PlanState::Running, None),
                Act::Cancel(plan) => self.set(*plan, PlanState::Cancelled, None),
            }
        }
        acts
    }

    fn set(&mut self, plan: PlanId, state: PlanState, waiting_for: Option<WaitingFor>) {
        let why = waiting_for.map(|w| w.as_str().to_owned());
        self.seen
            .plans
            .insert(plan, SeenPlan { state, requested: None, waiting_for, why, left_out: vec![] });
    }

    fn end(&mut self, number: usize, state: PlanState) {
        let plan = self.rollout.members[number].plan.unwrap();
        self.set(plan, state, None);
    }

    fn states(&self) -> Vec<&'static str> {
        self.rollout.members.iter().map(|m| m.state.as_str()).collect()
    }

    fn begun(&mut self) -> usize {
        self.tick().iter().filter(|act| matches!(act, Act::Submit { .. })).count()
    }
}

#[test]
fn a_wave_begins_when_the_one_before_is_done() {
    let mut world = World::new(rollout(rules(5, "1,rest"), &["a", "b", "c"]));
    assert_eq!(world.begun(), 1);
    assert_eq!(world.begun(), 0);
    world.end(0, PlanState::Succeeded);
    assert_eq!(world.begun(), 2);
    world.end(1, PlanState::Succeeded);
    world.end(2, PlanState::Succeeded);
    let before = world.rollout.clone();
    world.tick();
    assert_eq!(world.rollout.state, RolloutState::Succeeded);
    let told: Vec<_> =
        events(&before, &world.rollout, "reeve").iter().map(|e| e.kind.as_str()).collect();
    assert_eq!(told, ["rollout.wave_done", "rollout.succeeded"]);
}

#[test]
fn it_rests_between_waves() {
    let slow = Rules { pause_seconds: 60, ..rules(5, "1,rest") };
    let mut world = World::new(rollout(slow, &["a", "b"]));
    world.tick();
    world.end(0, PlanState::Succeeded);
    assert_eq!(world.begun(), 0);
    assert_eq!(world.rollout.why.as_deref(), Some("wave 2 begins at 2026-12-19T12:01:00Z"));
    world.seen.now += TimeDelta::seconds(60);
    assert_eq!(world.begun(), 1);
}

#[test]
fn a_rest_in_which_nobody_looked_is_prolonged() {
    let slow = Rules { pause_seconds: 3600, ..rules(5, "1,rest") };
    let mut world = World::new(rollout(slow, &["a", "b"]));
    world.tick();
    world.end(0, PlanState::Succeeded);
    world.tick();
    world.seen.now += TimeDelta::hours(2);
    world.seen.attended_since = world.seen.now;
    assert_eq!(world.begun(), 0);
    world.seen.now += TimeDelta::seconds(30);
    assert_eq!(world.begun(), 1);
}

#[test]
fn to_skip_one_of_a_wave_does_not_end_the_rest_before_it() {
    let slow = Rules { pause_seconds: 60, ..rules(5, "1,rest") };
    let mut world = World::new(rollout(slow, &["a", "b", "c"]));
    world.tick();
    world.end(0, PlanState::Succeeded);
    world.tick();
    world.rollout.members[1].state = MemberState::Skipped;
    assert_eq!(world.begun(), 0);
    world.seen.now += TimeDelta::seconds(60);
    assert_eq!(world.begun(), 1);
}

#[test]
fn topologies_on_one_machine_take_turns() {
    let mut world = World::new(rollout(rules(5, "rest"), &["a", "a", "b"]));
    assert_eq!(world.begun(), 2);
    assert_eq!(world.states(), ["running", "waiting", "running"]);
    let zone = Rules { per_zone: Some(1), ..rules(5, "rest") };
    assert_eq!(World::new(rollout(zone, &["a", "b", "c"])).begun(), 1);
}

#[test]
fn rollouts_on_one_machine_take_turns() {
    let mut first = World::new(rollout(rules(5, "rest"), &["a"]));
    first.tick();
    let mut second = World::new(rollout(rules(5, "rest"), &["a"]));
    second.seen.in_other_rollouts = first.rollout.at_work().cloned().collect();
    assert_eq!(second.begun(), 0);
    assert!(second.rollout.why.as_ref().unwrap().contains("another rollout"));
    second.seen.in_other_rollouts.clear();
    assert_eq!((second.begun(), &second.rollout.why), (1, &None));
}

#[test]
fn a_failure_stops_all_and_a_person_lets_it_go_on() {
    let mut world = World::new(rollout(rules(2, "rest"), &["a", "b", "c", "d"]));
    world.tick();
    let first = world.rollout.members[0].plan;
    world.end(0, PlanState::Failed);
    let acts = world.tick();
    assert_eq!(acts, [Act::Pause(world.rollout.members[1].plan.unwrap())]);
    assert_eq!(world.rollout.state, RolloutState::Paused);
    assert!(world.rollout.why.as_ref().unwrap().starts_with("t0 failed"));
    assert!(world.tick().is_empty(), "nothing begins");
    // One is left out, and the other tried again beside the one that was held.
    let skip = ["t2".to_owned()];
    world.rollout.resume(&BTreeSet::new(), &skip, noon()).unwrap();
    let acts = world.tick();
    assert!(acts.contains(&Act::Resume(world.rollout.members[1].plan.unwrap())), "{acts:?}");
    assert_eq!(world.states(), ["running", "running", "skipped", "waiting"]);
    assert_eq!(world.rollout.members[0].retries, first);
    assert_ne!(world.rollout.members[0].plan, first);
}

#[test]
fn a_plan_that_waits_for_somebody_stops_it() {
    let mut world = World::new(rollout(rules(1, "rest"), &["a", "b"]));
    world.tick();
    let plan = world.rollout.members[0].plan.unwrap();
    // An emergency passes by itself.
    world.set(plan, PlanState::Paused, Some(WaitingFor::Preempted));
    world.tick();
    assert_eq!(world.rollout.state, RolloutState::Running);
    world.set(plan, PlanState::Paused, Some(WaitingFor::Node));
    world.tick();
    assert_eq!(world.rollout.why.as_deref(), Some("the plan on t0 waits for somebody: node"));
    world.rollout.resume(&BTreeSet::new(), &[], noon()).unwrap();
    assert_eq!(world.tick(), [Act::Resume(plan)]);
}

/// A job that has died tells nobody.
#[test]
fn a_job_that_does_nothing_stops_it() {
    let hook = RollingRestartIntent { nodes: None, how: RestartMethod::Hook };
    let by_hook =
        Rollout { intent: Intent::RollingRestart(hook), ..rollout(rules(1, "rest"), &["a"]) };
    let mut world = World::new(by_hook);
    world.tick();
    let plan = world.rollout.members[0].plan.unwrap();
    world.set(plan, PlanState::Running, Some(WaitingFor::Operator));
    world.tick();
    world.seen.now += TimeDelta::minutes(14);
    world.tick();
    assert_eq!(world.rollout.state, RolloutState::Running);
    world.seen.now += TimeDelta::minutes(2);
    world.tick();
    assert!(world.rollout.why.as_ref().unwrap().contains("waits for your job"));
}

#[test]
fn trouble_after_a_change_stops_it() {
    let mut world = World::new(rollout(rules(1, "rest"), &["a", "b"]));
    world.tick();
    world.end(0, PlanState::Succeeded);
    let topology = world.rollout.members[0].topology;
    world.seen.now += TimeDelta::minutes(5);
    world.seen.trouble =
        BTreeMap::from([(topology, vec!["writes fail".into(), "it is slow".into()])]);
    assert_eq!(world.begun(), 0);
    assert_eq!(world.rollout.why.as_deref(), Some("t0: writes fail; t0: it is slow"));
    let minutes = |n| noon() + TimeDelta::minutes(n);
    world.rollout.resume(&BTreeSet::new(), &[], minutes(9)).unwrap();
    let noticed = |at| Trouble {
        topology,
        began_at: minutes(1),
        noticed_at: minutes(at),
        why: String::new(),
    };
    assert!(!world.rollout.members[0].is_stopped_by(&noticed(4)), "the pause has reported it");
    assert!(
        world.rollout.members[0].is_stopped_by(&noticed(6)),
        "its finding opened during the pause"
    );
}

#[test]
fn trouble_at_the_very_end_stops_it_too() {
    let mut world = World::new(rollout(rules(1, "rest"), &["a"]));
    world.tick();
    world.end(0, PlanState::Succeeded);
    let topology = world.rollout.members[0].topology;
    world.seen.trouble = BTreeMap::from([(topology, vec!["writes fail".into()])]);
    world.tick();
    world.seen.trouble.clear();
    world.tick();
    assert_eq!(world.rollout.state, RolloutState::Paused);
    assert_eq!(world.rollout.why.as_deref(), Some("t0: writes fail"));
    world.rollout.resume(&BTreeSet::new(), &[], noon()).unwrap();
    world.tick();
    assert_eq!(world.rollout.state, RolloutState::Succeeded);
}

#[test]
fn a_paused_one_does_not_succeed_in_trouble() {
    let mut world = World::new(rollout(rules(1, "rest"), &["a"]));
    world.tick();
    world.rollout.pause("ops").unwrap();
    world.end(0, PlanState::Succeeded);
    let topology = world.rollout.members[0].topology;
    world.seen.trouble = BTreeMap::from([(topology, vec!["writes fail".into()])]);
    world.tick();
    world.rollout.resume(&BTreeSet::new(), &[], noon()).unwrap();
    world.tick();
    assert_eq!(world.rollout.why.as_deref(), Some("t0: writes fail"));
}

#[test]
fn a_pause_holds_a_plan_that_would_resume_by_itself() {
    let mut world = World::new(rollout(rules(1, "rest"), &["a"]));
    world.tick();
    let plan = world.rollout.members[0].plan.unwrap();
    world.set(plan, PlanState::Paused, Some(WaitingFor::Preempted));
    assert_eq!(world.tick(), []);
    world.rollout.pause("ops").unwrap();
    assert_eq!(world.tick(), [Act::Pause(plan)]);
    world.rollout.resume(&BTreeSet::new(), &[], noon()).unwrap();
    assert_eq!(world.tick(), [Act::Resume(plan)]);
}

#[test]
fn a_skipped_topology_has_no_plan_if_none_was_stored() {
    let mut world = World::new(rollout(rules(2, "rest"), &["a", "b"]));
    world.tick();
    world.seen.plans.remove(&world.rollout.members[0].plan.unwrap());
    world.rollout.pause("ops").unwrap();
    world.rollout.resume(&BTreeSet::new(), &["t0".into(), "t1".into()], noon()).unwrap();
    world.tick();
    let have_plans: Vec<_> = world.rollout.members.iter().map(|m| m.plan.is_some()).collect();
    assert_eq!(have_plans, [false, true]);
}

#[test]
fn outside_of_its_window_everything_rests() {
    let night = vec!["Sat 11:00-13:00".parse().unwrap()];
    let mut world = World::new(rollout(Rules { windows: night, ..rules(1, "rest") }, &["a", "b"]));
    world.tick();
    let plan = world.rollout.members[0].plan.unwrap();
    world.seen.now += TimeDelta::hours(2);
    assert_eq!(world.tick(), [Act::Pause(plan)]);
    assert!(world.rollout.why.as_ref().unwrap().contains("2026-12-26T11:00:00Z"));
    assert!(world.tick().is_empty());
    world.seen.now += TimeDelta::days(7) - TimeDelta::hours(2);
    assert_eq!(world.tick(), [Act::Resume(plan)]);
    assert_eq!(world.rollout.state, RolloutState::Running);
}

#[test]
fn it_ends_when_its_plans_have() {
    let mut world = World::new(rollout(rules(1, "rest"), &["a", "b"]));
    world.tick();
    world.rollout.cancel(noon()).unwrap();
    assert!(matches!(world.tick()[..], [Act::Cancel(_)]));
    assert_eq!(world.rollout.state, RolloutState::Running);
    world.tick();
    assert_eq!(world.rollout.state, RolloutState::Cancelled);
    let again = world.rollout.start(noon());
    assert!(matches!(again, Err(NotNow::State { .. })), "{again:?}");
}

/// A plan that was asked to stop is not asked again.
#[test]
fn a_request_is_made_once() {
    let mut world = World::new(rollout(rules(1, "rest"), &["a"]));
    world.tick();
    let plan = world.rollout.members[0].plan.unwrap();
    world.rollout.pause("ops").unwrap();
    let stopping = SeenPlan {
        state: PlanState::Running,
        requested: Some(Requested::Pause),
        waiting_for: None,
        why: None,
        left_out: vec![],
    };
    world.seen.plans.insert(plan, stopping);
    assert!(world.tick().is_empty());
}

proptest! {
    /// Whatever becomes of plans: limits hold, nobody is changed twice without a failure before, and it ends.
    #[test]
    fn every_rollout_ends(
        outcomes in prop::collection::vec(0_u8..10, 1..60),
        hosts in prop::collection::vec(0_u8..6, 1..12),
        at_once in 1_u32..4,
    ) {
        let names: Vec<String> = hosts.iter().map(|host| format!("h{host}")).collect();
        let names: Vec<&str> = names.iter().map(String::as_str).collect();
        let mut world = World::new(rollout(rules(at_once, "1,30%,rest"), &names));
        let mut submitted: BTreeMap<TopologyId, usize> = BTreeMap::new();
        let mut failures = 0;
        let mut outcomes = outcomes.into_iter();
        for _ in 0..200 {
            for act in world.tick() {
                if let Act::Submit { topology, .. } = act {
                    *submitted.entry(topology).or_default() += 1;
                }
            }
            let running: Vec<_> = world.rollout.members.iter().filter(|m| m.state == MemberState::Running).collect();
            prop_assert!(running.len() <= at_once as usize);
            let busy: BTreeSet<_> = running.iter().flat_map(|m| &m.hosts).collect();
            prop_assert_eq!(busy.len(), running.len(), "one on each machine");
            if world.rollout.state == RolloutState::Paused {
                world.rollout.resume(&BTreeSet::new(), &[], noon()).unwrap();
                continue;
            }
            let Some(number) = world.rollout.members.iter().position(|m| m.state == MemberState::Running) else { break };
            let fails = outcomes.next().is_some_and(|outcome| outcome < 2);
            failures += usize::from(fails);
            world.end(number, if fails { PlanState::Failed } else { PlanState::Succeeded });
        }
        prop_assert_eq!(world.rollout.state, RolloutState::Succeeded);
        prop_assert_eq!(submitted.values().sum::<usize>(), hosts.len() + failures);
    }
}

#[test]
fn a_topology_that_is_done_names_the_nodes_that_were_left_out() {
    let mut world = World::new(rollout(rules(5, "1,rest"), &["a"]));
    world.tick();
    world.end(0, PlanState::Succeeded);
    world.seen.plans.values_mut().for_each(|plan| plan.left_out = vec!["a:1".to_owned()]);
    world.tick();
    let why = world.rollout.members[0].why.as_deref().unwrap();
    assert!(why.starts_with("not on a:1"), "{why}");
}
