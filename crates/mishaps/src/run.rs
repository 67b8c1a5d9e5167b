//! One run: mishaps and requests at random moments, while clients write and the keeper takes its turns.

use std::collections::BTreeMap;
use std::panic::AssertUnwindSafe;
use std::sync::Arc;

use futures::FutureExt;
use reeve::domain::model::{Address, Labels, Mode, PlanId, PlanState};
use reeve::domain::steps::command::Verb;
use reeve_sim::{Dropping, Happening, JournalEntry, SimFleet};
use serde_json::json;

use crate::clock;
use crate::coverage::Coverage;
use crate::dice::Dice;
use crate::engine::requests::create::CreateRequest;
use crate::instance::{self, Instance};
use crate::oracle::Oracle;
use crate::person::{Consents, options};
use crate::setup::{NAME, Setup};
use crate::store::Store;

const ACTS: u64 = 8;
/// Rounds of remedies after the last act, when all nodes run again.
const LAST_ROUNDS: usize = 3;

/// Makes runs, and counts what happens in them.
#[derive(Default)]
pub struct Runner {
    /// Each deployment is created once, and forked for its runs.
    created: Vec<(Setup, Arc<SimFleet>, Store)>,
    pub coverage: Coverage,
}

#[derive(Debug, PartialEq, Eq)]
pub struct Outcome {
    /// What Reeve discarded without consent. A run ends at the first.
    pub violations: Vec<String>,
    pub story: Vec<String>,
}

pub struct Run<'a> {
    pub dice: Dice,
    pub setup: Setup,
    pub sim: Arc<SimFleet>,
    pub store: Store,
    pub reeve: Instance,
    pub oracle: Oracle,
    pub consents: Consents,
    pub coverage: &'a mut Coverage,
    story: Vec<String>,
    told_states: BTreeMap<PlanId, PlanState>,
    keys_written: u64,
}

impl Runner {
    pub async fn run(&mut self, seed: u64, consents: Consents) -> Outcome {
        let mut dice = Dice::new(seed);
        let setup = Setup::random(&mut dice);
        let (sim, store) = Box::pin(self.fork(&setup, seed)).await;
        clock::count_ids_from(1000);
        sim.keep_journal();
        self.coverage.count("runs", json!(setup.mode).as_str().unwrap_or_default());
        let mut run = Run {
            reeve: Instance::start(&store, &sim),
            story: vec![format!("{setup:?}")],
            told_states: store.plan_states().into_iter().collect(),
            oracle: Oracle::default(),
            coverage: &mut self.coverage,
            keys_written: 0,
            dice,
            setup,
            sim,
            store,
            consents,
        };
        run.oracle.has_sentinels = run.setup.mode == Mode::Sentinel;
        if AssertUnwindSafe(Box::pin(run.play())).catch_unwind().await.is_err() {
            run.oracle.violations.push("it panicked".to_owned());
        }
        (0..run.oracle.accepted_discards).for_each(|_| run.coverage.count("discards", "accepted"));
        Outcome { violations: run.oracle.violations, story: run.story }
    }

    async fn fork(&mut self, setup: &Setup, seed: u64) -> (Arc<SimFleet>, Store) {
        if self.created.iter().all(|(known, ..)| known != setup) {
            let (sim, store) = create(setup).await;
            self.created.push((setup.clone(), sim, store));
        }
        let (_, sim, store) = self.created.iter().find(|(known, ..)| known == setup).expect("made");
        let sim = sim.fork(seed);
        (sim.clone(), store.fork(sim))
    }
}

async fn create(setup: &Setup) -> (Arc<SimFleet>, Store) {
    clock::count_ids_from(0);
    let sim = SimFleet::new(1);
    sim.set_timing(1, 400);
    setup.install(&sim);
    let store = Store::empty(sim.clone());
    let request = CreateRequest {
        name: NAME.to_owned(),
        labels: Labels::new(),
        spec: setup.spec(),
        reset_nodes: false,
        options: options(&[]),
    };
    let plan = instance::engine(&store, &sim).create(&request, "person").await.expect("a plan").id;
    let mut reeve = Instance::start(&store, &sim);
    while !store.the_plan(plan).state.is_final() {
        let pause = reeve.pass().await.unwrap_or_default();
        reeve.engine.clock.sleep(pause).await;
    }
    assert_eq!(store.the_plan(plan).error, None, "{setup:?}");
    for number in 0..setup.keys {
        let key = format!("first:{number}");
        assert!(setup.data_nodes().iter().any(|node| sim.put_on(node, &key).is_ok()), "{setup:?}");
    }
    sim.advance(3000);
    (sim, store)
}

impl Run<'_> {
    async fn play(&mut self) {
        self.pass_ms(1).await;
        for _ in 0..ACTS {
            if self.dice.percent(35) {
                self.ask_for_an_operation().await;
            } else {
                self.cause_a_fault();
            }
            // Reeve misses what follows at once, and what follows a few passes later meets a plan half-way.
            let quiet_ms = self.dice.one_of([0, 5, 20, 500, 2000, 2000, 6000, 6000, 17_000]);
            self.pass_ms(quiet_ms).await;
            if !self.oracle.violations.is_empty() {
                return;
            }
            if quiet_ms >= 500 {
                self.attend().await;
            }
        }
        self.bring_all_back();
        for _ in 0..LAST_ROUNDS {
            self.pass_ms(7000).await;
            if !self.oracle.violations.is_empty() || !self.attend().await {
                return;
            }
        }
        self.pass_ms(7000).await;
    }

    pub async fn pass_ms(&mut self, ms: u64) {
        let until = self.sim.now_ms() + ms;
        while self.sim.now_ms() < until && self.oracle.violations.is_empty() {
            if self.dice.percent(25) {
                self.write_to(&self.members());
            }
            let pause = self.reeve.pass().await;
            self.catch_up();
            match pause {
                Some(pause) => self.reeve.engine.clock.sleep(pause).await,
                None => self.restart_reeve(),
            }
            self.catch_up();
        }
    }

    pub fn restart_reeve(&mut self) {
        let down_ms = self.dice.one_of([100, 100, 8000]);
        self.tell(format!("Reeve dies for {down_ms} ms"));
        self.sim.advance(down_ms);
        self.reeve = Instance::start(&self.store, &self.sim);
    }

    /// The members, and the nodes that an unfinished plan was to remove.
    pub fn members(&self) -> Vec<Address> {
        let stored = self.store.the_topology().expect("a topology");
        stored.wanted.layout.members().into_iter().chain(stored.leavers.keys()).cloned().collect()
    }

    /// Writes that no look may ever show. A replaced primary gets none: if it restarted again, nothing would tell them
    /// from its last writes (`docs/losses.md`).
    pub fn write_unseen(&mut self) {
        self.catch_up();
        let mut members = self.members();
        members.retain(|node| !self.oracle.is_replaced(node));
        self.write_to(&members);
    }

    /// Clients write to whichever node takes writes, but know no newcomer before it has had data.
    fn write_to(&mut self, nodes: &[Address]) {
        self.catch_up();
        let copies = self.sim.copies();
        for node in nodes {
            self.keys_written += 1;
            if !copies[node].ever.is_empty()
                && !self.sim.is_paused(node)
                && let Ok(key) = self.sim.put_on(node, &format!("key:{}", self.keys_written))
            {
                self.oracle.note_write(node, copies[node].start, key);
            }
        }
    }

    pub fn tell(&mut self, what: String) {
        self.catch_up();
        self.story.push(format!("{:>6} {what}", self.sim.now_ms()));
    }

    /// Has the oracle and the story learn what has happened since the last call.
    pub fn catch_up(&mut self) {
        let mut states = self.store.plan_states();
        states.retain(|(id, state)| self.told_states.get(id) != Some(state));
        for entry in self.sim.take_journal() {
            self.story.push(worded(&entry));
            self.oracle.read(&entry);
        }
        for (id, state) in states {
            self.note_plan(id, state);
        }
    }

    fn note_plan(&mut self, id: PlanId, state: PlanState) {
        let (plan, now_ms) = (self.store.the_plan(id), self.sim.now_ms());
        let kind = plan.intent.kind();
        if self.told_states.insert(id, state).is_none() && plan.requested_by == "reeve" {
            self.coverage.count("automatic", kind);
            let reason = plan.reason.as_deref().unwrap_or_default();
            self.story.push(format!("{now_ms:>6} Reeve asks for {}: {reason}", json!(plan.intent)));
            let is_allowed = match self.setup.failover {
                "auto" => true,
                "shadow" => self.setup.mode != Mode::Replication,
                _ => false,
            };
            for hazard in plan.accepted.ids.iter().filter(|_| is_allowed) {
                self.oracle.note_automatic_failover(id, hazard, &self.sim.copies());
            }
        }
        if state == PlanState::Succeeded {
            self.oracle.note_plan_success(id);
        }
        if state.is_final() {
            self.oracle.note_plan_end(id, now_ms);
            self.coverage.count(state.as_str(), kind);
        }
        if state.is_final() || state == PlanState::Paused {
            let why = plan.error.map(|error| error.message).unwrap_or_default();
            self.story.push(format!("{now_ms:>6} {kind} {state} {why}"));
        }
    }
}

fn worded(JournalEntry { at_ms, node, what, copies }: &JournalEntry) -> String {
    let what = match what {
        Happening::Command(Verb::ReplicaOf(_) | Verb::Replicate(_)) => {
            "is told to follow".to_owned()
        }
        Happening::Command(verb) => format!("is told {verb:?}"),
        Happening::Promoted { from } => format!("takes over from {from}"),
        Happening::Demoted => "steps down".to_owned(),
        Happening::FullSyncBegun => "begins a full sync".to_owned(),
        Happening::Started => "starts".to_owned(),
        Happening::Dropped { keys, by: Dropping::Sync { from } } => {
            format!("syncs from {from} and drops {}", keys.len())
        }
        Happening::Dropped { keys, by } => format!("drops {} by {by:?}", keys.len()),
    };
    let has = copies.get(node).map(|own| {
        let follows = own.follows.as_ref().map(|source| format!(", follows {source}"));
        format!(" (has {}{})", own.memory.len(), follows.unwrap_or_default())
    });
    format!("{at_ms:>6}     {node} {what}{}", has.unwrap_or_default())
}
