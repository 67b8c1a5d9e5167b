//! One node that requests are sent to, and what its answers mean.

use std::time::Duration;

use crate::clock::Clock;
use crate::domain::execution::node_requests::{
    ConnectionPurpose, Key, NodeAnswer, NodeRequest, ReplicationInfo,
};
use crate::domain::gate::Permit;
use crate::domain::model::fault::Fault;
use crate::domain::model::node::{Address, ClusterNodeId};
use crate::fleet::{Fleet, Recipient, Target};

pub struct NodeClient<'a> {
    pub fleet: &'a dyn Fleet,
    pub clock: &'a dyn Clock,
    pub permit: &'a Permit,
    pub target: Target,
    /// The expected node. A different node at the same address gets no requests.
    pub identity: ClusterNodeId,
}

impl NodeClient<'_> {
    #[must_use]
    pub fn address(&self) -> &Address {
        &self.target.address
    }

    /// Returns one answer per request, including error replies.
    pub async fn ask(
        &self,
        purpose: ConnectionPurpose,
        within: Duration,
        requests: &[NodeRequest],
    ) -> Result<Vec<NodeAnswer>, Fault> {
        let recipient =
            Recipient { target: &self.target, purpose, identity: &self.identity, within };
        Ok(self.fleet.pipeline(&recipient, self.permit.command(requests)).await?)
    }

    pub fn done(&self, answer: NodeAnswer) -> Result<(), Fault> {
        match answer {
            NodeAnswer::Done | NodeAnswer::Nothing => Ok(()),
            other => Err(self.unexpected(other)),
        }
    }

    /// An integer reply; nil counts as 0.
    pub fn number(&self, answer: NodeAnswer) -> Result<u64, Fault> {
        match answer {
            NodeAnswer::Number(number) => Ok(number),
            NodeAnswer::Nothing => Ok(0),
            other => Err(self.unexpected(other)),
        }
    }

    pub fn keys(&self, answer: NodeAnswer) -> Result<Vec<Key>, Fault> {
        match answer {
            NodeAnswer::Keys(keys) => Ok(keys),
            other => Err(self.unexpected(other)),
        }
    }

    pub fn text(&self, answer: NodeAnswer) -> Result<String, Fault> {
        match answer {
            NodeAnswer::Text(text) => Ok(text),
            NodeAnswer::Nothing => Ok(String::new()),
            other => Err(self.unexpected(other)),
        }
    }

    pub fn replication(&self, answer: NodeAnswer) -> Result<ReplicationInfo, Fault> {
        match answer {
            NodeAnswer::ReplicationInfo(info) => Ok(*info),
            other => Err(self.unexpected(other)),
        }
    }

    /// Asks for the node's role and offsets.
    pub async fn ask_replication(
        &self,
        purpose: ConnectionPurpose,
        within: Duration,
    ) -> Result<ReplicationInfo, Fault> {
        let answer = self.ask(purpose, within, &[NodeRequest::ReplicationInfo]).await?.pop();
        self.replication(answer.unwrap_or(NodeAnswer::Nothing))
    }

    /// The fault that an answer amounts to.
    #[must_use]
    pub fn unexpected(&self, answer: NodeAnswer) -> Fault {
        let NodeAnswer::Refused { code, message } = answer else {
            return Fault::new("unexpected_reply", format!("{answer:?}"), self.address());
        };
        Fault::of_refusal(&code, message, self.address())
    }
}
