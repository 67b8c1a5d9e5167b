//! A fleet that holds its caller up at a certain command.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use futures::future::BoxFuture;
use reeve::domain::execution::node_requests::{NodeAnswer, NodeRequest};
use reeve::domain::gate::NodeCommand;
use reeve::domain::steps::command::Verb;
use reeve::fleet::{Fleet, FleetError, Recipient, Target};
use tokio::sync::Notify;

use crate::support::shim::Shim;
use reeve_sim::{Sent, SimFleet};

/// Once, when that command is about to be sent.
#[derive(Clone)]
pub struct Gate {
    sim: Arc<SimFleet>,
    index: u64,
    pub reached: Arc<Notify>,
    pub open: Arc<Notify>,
    used: Arc<AtomicBool>,
}

impl Gate {
    pub fn new(sim: Arc<SimFleet>, index: u64) -> Self {
        let (reached, open, used) = Default::default();
        Self { sim, index, reached, open, used }
    }

    /// Whoever is to send so many commands waits if that one is among them.
    async fn pass(&self, commands: usize) {
        let next = self.sim.commands();
        let due = commands > 0 && next + commands as u64 > self.index;
        if due && !self.used.swap(true, Ordering::Relaxed) {
            self.reached.notify_one();
            self.open.notified().await;
        }
    }
}

impl Shim for Gate {
    fn behind(&self) -> &dyn Fleet {
        &*self.sim
    }

    fn send<'a>(
        &'a self,
        target: &'a Target,
        verbs: NodeCommand<'a, &'a [Verb]>,
    ) -> BoxFuture<'a, Result<(), FleetError>> {
        Box::pin(async move {
            self.pass(verbs.body().len()).await;
            self.sim.send(target, verbs).await
        })
    }

    fn pipeline<'a>(
        &'a self,
        recipient: &'a Recipient<'a>,
        requests: NodeCommand<'a, &'a [NodeRequest]>,
    ) -> BoxFuture<'a, Result<Vec<NodeAnswer>, FleetError>> {
        Box::pin(async move {
            let commands =
                requests.body().iter().filter(|s| Sent::NodeRequest((*s).clone()).changes());
            self.pass(commands.count()).await;
            self.sim.pipeline(recipient, requests).await
        })
    }
}
