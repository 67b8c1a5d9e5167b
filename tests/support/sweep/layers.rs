//! What lies between the engine and the simulated nodes.

use std::sync::Arc;

use reeve::domain::model::policy::Policy;
use reeve::engine::Engine;
use reeve::fleet::Fleet;
use reeve::store::Store;
use reeve_sim::SimFleet;

use super::application::{Application, Busy};
use super::mistaken::{Mistake, Mistaken};
use crate::support::instance::simulated_engine;
use crate::support::record::{Record, Recorder};
use crate::support::shim::Shimmed;

pub struct Layers {
    pub application: Application,
    /// What was really said, mistakes and all.
    pub record: Record,
    pub mistake: Option<Mistake>,
}

impl Layers {
    /// An instance that reaches the nodes through these layers and `fleet`.
    pub fn engine(&self, store: &Store, fleet: Arc<dyn Fleet>, sim: &Arc<SimFleet>) -> Arc<Engine> {
        let mut policy = Policy::default();
        if self.mistake == Some(Mistake::StaleLooks) {
            // Whoever pauses before it tries again has had a fresh look by then.
            policy.backoff_base_ms = 1;
        }
        simulated_engine(store, self.over(fleet), sim, policy)
    }

    fn over(&self, fleet: Arc<dyn Fleet>) -> Arc<dyn Fleet> {
        let application = self.application.clone();
        let fleet = Arc::new(Shimmed(Busy { fleet, application }));
        let fleet = Arc::new(Shimmed(Recorder { fleet, record: self.record.clone() }));
        match self.mistake {
            Some(mistake) => Arc::new(Shimmed(Mistaken::new(fleet, mistake))),
            None => fleet,
        }
    }
}
