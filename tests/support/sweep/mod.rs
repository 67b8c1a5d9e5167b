//! The crash sweep: an operation is carried out once to count its calls to nodes, commands and looks;
//! then once more for each call and each way in which it can go wrong, and each time the world must
//! come out the same.
//!
//! The engine and the database are the real ones; the nodes are simulated, so that a fault can be
//! put exactly where it is wanted and a minute passes in no time. A process that dies is a keeper
//! that is dropped in the middle of its turn; its successor is another instance that takes the lease
//! over, knows nothing, and looks.

mod application;
mod case;
mod check;
mod extent;
mod gate;
mod layers;
mod logins;
mod lone;
mod mistaken;
mod saved_rows;
mod scenario;

use std::sync::Arc;
use std::time::Instant;

use reeve::domain::execution::node_requests::NodeRequest;
use reeve::domain::model::node::{Flavor, Version};
use reeve::domain::model::spec::Spec;
use reeve::engine::keeper::plan_execution::PlanExecution;
use reeve::engine::leases::Lease;
use reeve::servers::{Folder, Postgres};
use reeve::store::Store;

use self::case::Case;
use crate::support::database;
use crate::support::instance::TTL;
use reeve_sim::{CallFault, CallRecord, LookFault, Sent};

pub use self::extent::Extent;
pub use self::logins::LoginChange;
pub use self::mistaken::Mistake;
pub use self::scenario::Scenario;

/// Ways in which a command can go wrong.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Way {
    DieBefore,
    DieAfter,
    LoseReply,
    /// It runs while its sender still waits for the answer.
    Late,
    /// It runs a minute later, unless somebody prevents it, and its sender dies meanwhile.
    LateAndDie,
    /// The node freezes with it, and thaws some seconds later.
    Freeze,
    /// The sender freezes before its batch, another takes over and finishes, then it thaws with the
    /// batch on its lips.
    FrozenSender,
    /// Just before it, in the shard that gives slots a replica takes over.
    LoseSource,
    /// The same in the shard that gets them.
    LoseTarget,
}

impl Way {
    const ALL: [Self; 7] = [
        Self::DieBefore,
        Self::DieAfter,
        Self::LoseReply,
        Self::Late,
        Self::LateAndDie,
        Self::Freeze,
        Self::FrozenSender,
    ];
    /// What can also happen while slots move.
    const MOVING: [Self; 2] = [Self::LoseSource, Self::LoseTarget];

    fn fault(self) -> Option<CallFault> {
        Some(match self {
            Self::DieBefore => CallFault::DieBefore,
            Self::DieAfter => CallFault::DieAfter,
            Self::LoseReply => CallFault::LoseReply,
            Self::Late => CallFault::Late { after_ms: 400 },
            Self::LateAndDie => CallFault::Late { after_ms: 60_000 },
            Self::Freeze => CallFault::Freeze,
            Self::FrozenSender | Self::LoseSource | Self::LoseTarget => return None,
        })
    }
}

/// What goes wrong where: commands and looks are counted apart, from the operation's first.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Fault {
    Command(u64, Way),
    Look(u64, LookFault),
}

/// What a sweep found.
#[derive(Debug, Default)]
pub struct Findings {
    pub commands: u64,
    pub looks: u64,
    pub cases: usize,
    pub divergences: Vec<String>,
    /// What each command of the undisturbed run was, but for its slot.
    kinds: Vec<String>,
}

pub struct Sweep {
    _folder: Folder,
    _postgres: Postgres,
    store: Store,
    mistake: Option<Mistake>,
    /// Whether it is one primary with two replicas outside of clusters.
    lone: bool,
    /// What the nodes are.
    servers: (Flavor, Version),
    /// How many Sentinels watch it.
    watchers: usize,
}

impl Sweep {
    /// Of a cluster.
    pub async fn cluster() -> Self {
        let folder = Folder::fresh("reeve-sweep").unwrap();
        let postgres = database::start_migrated(&folder.join("postgres")).await;
        let store = Store::new(&postgres.url(), TTL).unwrap();
        Self {
            _folder: folder,
            _postgres: postgres,
            store,
            mistake: None,
            lone: false,
            servers: (Flavor::Redis, Version::new(7, 0, 15)),
            watchers: 0,
        }
    }

    /// The same of Redis 8.4, where the target takes the slots: whoever follows finds the job again.
    pub async fn importing() -> Self {
        Self { servers: (Flavor::Redis, Version::new(8, 4, 0)), ..Self::cluster().await }
    }

    /// The same of a topology of mode replication.
    pub async fn lone() -> Self {
        Self { lone: true, ..Self::cluster().await }
    }

    /// The same with Sentinels that watch it.
    pub async fn watched() -> Self {
        Self { watchers: 3, ..Self::lone().await }
    }

    pub async fn with_mistake(mistake: Mistake) -> Self {
        let sweep = Self { mistake: Some(mistake), ..Self::cluster().await };
        if mistake == Mistake::NoToken {
            sqlx::raw_sql(
                "CREATE FUNCTION same() RETURNS trigger LANGUAGE plpgsql AS
                 'BEGIN NEW.token := 1; NEW.expires_at := ''infinity''; RETURN NEW; END';
                 CREATE TRIGGER same BEFORE UPDATE ON leases FOR EACH ROW
                 WHEN (NEW.expires_at <> '-infinity') EXECUTE FUNCTION same()",
            )
            .execute(sweep.store.pool())
            .await
            .unwrap();
        }
        sweep
    }

    /// Sweeps an operation, and fails if any case diverges: with `REEVE_SWEEP=whole` every one of them, else a
    /// sample.
    pub async fn through(self, scenario: Scenario) {
        let is_whole = std::env::var("REEVE_SWEEP").is_ok_and(|extent| extent == "whole");
        let extent = if is_whole { Extent::Whole } else { Extent::Sample };
        let moving = if scenario.moves_slots() { Way::MOVING.as_slice() } else { &[] };
        let found = self.run(scenario, &[moving, &Way::ALL].concat(), extent).await;
        println!(
            "sweep of {scenario:?} with {} Sentinels: {} commands, {} looks, {} cases, {} divergences",
            self.watchers,
            found.commands,
            found.looks,
            found.cases,
            found.divergences.len()
        );
        assert!(found.cases > 0 && found.commands > 0, "{found:?}");
        assert!(found.divergences.is_empty(), "{}", found.divergences.join("\n"));
    }

    /// Has commands go wrong in each of these ways.
    pub async fn run(&self, scenario: Scenario, ways: &[Way], extent: Extent) -> Findings {
        let mut prepared = Case::new(self.store.clone(), self.mistake, self.lone, self.servers);
        prepared.add_watchers(self.watchers);
        Box::pin(prepared.prepare(scenario)).await.unwrap();
        assert_eq!(prepared.broken_rules(), None);
        prepared.expire().await;
        saved_rows::save(&self.store).await;

        let mut findings = Findings::default();
        let wrong = Box::pin(self.case(prepared.fork(0), scenario, None, &mut findings)).await;
        if let Some(wrong) = wrong {
            findings.divergences.push(format!("{scenario:?} undisturbed: {wrong}"));
            return findings;
        }
        let faults = extent.faults(&findings, ways);
        let chosen = Chosen::of_environment();
        for (n, fault) in faults.iter().copied().enumerate() {
            if n > 0 && n.is_multiple_of(200) {
                println!("{scenario:?}: {n} of {} cases", faults.len());
            }
            if !chosen.has(n, fault) {
                continue;
            }
            findings.cases += 1;
            saved_rows::put_back(&self.store).await;
            let (case, mut counted) = (prepared.fork(n as u64 % 7), Findings::default());
            let wrong = Box::pin(self.case(case, scenario, Some(fault), &mut counted)).await;
            if let Some(wrong) = wrong {
                findings.divergences.push(format!("{scenario:?} {fault:?}: {wrong}"));
                // Of a mistake nothing more is asked than that it shows.
                if self.mistake.is_some() {
                    break;
                }
            }
        }
        findings
    }

    /// A plan is stored after its keeper has read the topology. Returns the spec by which the keeper works then, and
    /// the one that is wanted.
    pub async fn taken_up_late(&self, scenario: Scenario) -> [Spec; 2] {
        let mut case = Case::new(self.store.clone(), None, self.lone, self.servers);
        Box::pin(case.prepare(scenario)).await.unwrap();
        let before = Box::new(self.store.topology(&case.name).await.unwrap());
        Box::pin(case.submit(scenario)).await.unwrap();
        case.expire().await;
        let held = self.store.take_leases(case.engine.me.id, 1, TTL, &[]).await.unwrap()[0];
        let lease = Arc::new(Lease::new(held, Instant::now(), TTL));
        let wanted = self.store.topology(&case.name).await.unwrap().wanted.spec;
        let plan = case.plan().await.unwrap();
        let taken = Box::pin(PlanExecution::take_up(&case.engine, lease, *before, &plan)).await;
        [taken.unwrap().topology().wanted.spec.clone(), wanted]
    }

    /// One case: what is wrong in the end; counts the operation's calls.
    async fn case(
        &self,
        mut case: Case,
        scenario: Scenario,
        fault: Option<Fault>,
        counted: &mut Findings,
    ) -> Option<String> {
        let commands = case.sim.commands();
        let fault = fault.map(|fault| match fault {
            Fault::Command(index, way) => Fault::Command(commands + index, way),
            look @ Fault::Look(..) => look,
        });
        let done = Box::pin(case.operate(scenario, fault)).await;
        counted.commands = case.sim.commands() - commands;
        counted.looks = case.sim.looks() - case.looks_before;
        if fault.is_none() {
            counted.kinds = case.sim.calls().iter().skip(commands as usize).map(kind).collect();
        }
        let wrong = match done {
            Ok(()) => case.check(scenario).await.err(),
            Err(wrong) => Some(wrong),
        };
        let all = [wrong, case.broken_rules()].into_iter().flatten().reduce(|a, b| a + "\n" + &b);
        all.map(|w| format!("{w}\n{}", case.story(commands)))
    }
}

/// Which cases are meant, where not all are.
struct Chosen {
    /// To look at one again, as it was told: `REEVE_SWEEP_CASE='Command(9, LoseTarget)'`.
    case: Option<String>,
    /// Whole sweeps may be shared among several runs: `REEVE_SWEEP_PART=1/4`.
    part: Option<(usize, usize)>,
}

impl Chosen {
    fn of_environment() -> Self {
        let part = std::env::var("REEVE_SWEEP_PART").ok().map(|said| {
            let (part, of) = said.split_once('/').expect("a part, and of how many: 1/4");
            (part.parse().unwrap(), of.parse().unwrap())
        });
        Self { case: std::env::var("REEVE_SWEEP_CASE").ok(), part }
    }

    fn has(&self, n: usize, fault: Fault) -> bool {
        self.part.is_none_or(|(part, of)| n % of == part - 1)
            && self.case.as_ref().is_none_or(|case| format!("{fault:?}") == *case)
    }
}

/// A command, but for the slot that it is about.
fn kind(call: &CallRecord) -> String {
    match &call.sent {
        Sent::NodeRequest(NodeRequest::SetSlot { state, .. }) => format!("{} {state:?}", call.node),
        Sent::NodeRequest(NodeRequest::TakeSlots { .. }) => format!("{} takes slots", call.node),
        sent => format!("{} {sent:?}", call.node),
    }
}
