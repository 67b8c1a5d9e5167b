//! Stands in for PostgreSQL, which would make a run some twenty times as slow. It has the queries that one instance asks
//! about one topology, each under the name that it has in `src/store/`. There are no transactions, leases or journal:
//! the tests with a database try those.

#![expect(clippy::unused_async, reason = "the engine awaits every query")]

mod observation_queries;
mod plan_queries;
mod step_queries;
mod topology_queries;

#[path = "../../../../src/store/observation_format.rs"]
mod observation_format;

use std::collections::BTreeMap;
use std::ops::Deref;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use reeve::domain::Timestamp;
use reeve::domain::diagnosis::Rule;
use reeve::domain::diagnosis::finding::Finding;
use reeve::domain::model::Address;
use reeve::domain::observed::marks::{Mark, RewriteClearance};
use reeve::domain::observed::nodes::health::Health;
use reeve::domain::observed::observation::Observation;
pub use reeve::store::*;
use reeve_sim::SimFleet;

use self::decisions::StoredDecision;
use self::plan_queries::PlanRow;
use self::topologies::StoredVersion;

#[derive(Debug, Clone)]
pub struct Store {
    tables: Arc<Mutex<Tables>>,
    /// For its clock.
    sim: Arc<SimFleet>,
}

#[derive(Debug, Clone, Default)]
struct Tables {
    /// The oldest first, as in the other lists.
    versions: Vec<StoredVersion>,
    created: bool,
    plans: Vec<PlanRow>,
    marks: BTreeMap<(String, String), Mark>,
    rewrite_clearances: BTreeMap<Address, RewriteClearance>,
    observation: Option<(Timestamp, Observation)>,
    /// Whether `observation` has lost what the database does not keep. That is put off until it is read.
    is_as_stored: bool,
    health: BTreeMap<Address, Health>,
    open_findings: BTreeMap<Rule, Vec<Finding>>,
    decisions: Vec<StoredDecision>,
}

impl Store {
    pub fn empty(sim: Arc<SimFleet>) -> Self {
        Self { tables: Arc::default(), sim }
    }

    /// The same contents for a fork of the servers.
    pub fn fork(&self, sim: Arc<SimFleet>) -> Self {
        Self { tables: Arc::new(Mutex::new(self.tables().clone())), sim }
    }

    fn tables(&self) -> MutexGuard<'_, Tables> {
        self.tables.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Lets the engine compile with all the queries that no run reaches.
impl Deref for Store {
    type Target = reeve::store::Store;

    #[track_caller]
    fn deref(&self) -> &Self::Target {
        panic!("this query is missing in crates/mishaps/src/store/")
    }
}
