//! The real fleet: Redis, Valkey and Sentinel processes, over the Redis protocol (RESP2).
//!
//! A node may be frozen or restarted, something else may have taken its address, and it may repeat
//! a password in an error message. So every call ends within a known time, nothing that a node says
//! is taken for granted, and an answer that did not come is told apart from a command that was
//! never sent.
//!
//! Each `Fleet` call has its file: `look.rs`, `send.rs`, `pipeline.rs`, `subscribe.rs` and
//! `fence.rs`. `node.rs` holds the connections to one node; the files below it parse replies.

mod allowed_ranges;
mod application;
mod authority_verifier;
mod client_list;
mod client_writes;
mod cluster_nodes;
mod connect_probe;
mod connection;
mod contact;
mod errors;
mod fence;
mod flush;
mod foreign_slots;
mod held_clients;
mod hidden_keys;
mod info;
mod known_tables;
mod known_users;
mod load_errors;
mod look;
mod movers;
mod name_check;
mod node;
mod nodes;
mod passed_on;
mod passwords;
mod pipeline;
mod pipeline_answers;
mod pipeline_commands;
mod pipeline_connections;
mod questions;
mod renamed;
mod replies;
mod send;
mod sentinel;
mod sentinel_rights;
mod signs;
mod slot_jobs;
mod slow_log;
mod stream;
mod subscribe;
#[cfg(test)]
mod tests;
mod timeouts;
mod tls;
mod turned_away;
mod unread_replies;
mod user_logins;
mod users;
mod value;
mod wire;

use std::net::IpAddr;

use chrono::{DateTime, Utc};
use futures::future::{BoxFuture, FutureExt};
use reeve_domain::gate::NodeCommand;
use tokio::time::timeout;

use self::errors::{NoAnswer, silent};
use self::node::Node;
use self::nodes::Nodes;
use self::passed_on::OtherNodes;
use super::{
    ClientConnection, Fleet, FleetError, LookOptions, MigrationReceiver, Published, Recipient,
    Target,
};
use reeve_domain::execution::node_requests::{NodeAnswer, NodeRequest};
use reeve_domain::model::node::Address;
#[cfg(feature = "bench")]
use reeve_domain::observed::cluster::view::ClusterView;
use reeve_domain::observed::report::Report;
use reeve_domain::steps::command::Verb;

pub use self::allowed_ranges::{AllowedRanges, ParseRangesError};
pub use self::timeouts::Timeouts;
pub use self::tls::{check_tls, check_tls_material};

/// Parses a `CLUSTER NODES` reply, for the microbenchmarks.
#[cfg(feature = "bench")]
#[must_use]
pub fn read_cluster_nodes(answer: &str) -> Option<ClusterView> {
    cluster_nodes::view(answer, "", [].into())
}

/// All nodes that Reeve talks to, with their connections.
pub struct RedisFleet {
    timeouts: Timeouts,
    nodes: Nodes,
}

impl RedisFleet {
    #[must_use]
    pub fn new(timeouts: Timeouts, allowed: AllowedRanges, clock: fn() -> DateTime<Utc>) -> Self {
        Self { timeouts, nodes: Nodes::new(allowed, clock) }
    }

    async fn look(
        &self,
        node: &Node,
        target: &Target,
        ask: &LookOptions,
    ) -> Result<Report, FleetError> {
        // Each step of a look has its own limit; this one also covers waiting for other callers.
        let mut within = self.timeouts.connect + self.timeouts.look;
        if let Some(asked) = &ask.users {
            // Reading users takes extra round trips.
            within += self.timeouts.look * users::round_trips(target, asked);
        }
        node.remember_look((self.nodes.clock)());
        match timeout(within, look::look(node, target, ask, &self.timeouts, self.nodes.clock)).await
        {
            Ok(seen) => {
                if let Ok(report) = &seen {
                    node.remember_process(&report.run_id);
                    if !ask.without_settings {
                        node.remember_contact(report.contact.clone());
                    }
                }
                seen
            }
            Err(_) => Err(silent(target, &NoAnswer::TimedOut(within))),
        }
    }
}

impl Fleet for RedisFleet {
    fn look<'a>(
        &'a self,
        target: &'a Target,
        ask: &'a LookOptions,
    ) -> BoxFuture<'a, Result<Report, FleetError>> {
        async move { self.look(&self.nodes.get(&target.address), target, ask).await }.boxed()
    }

    fn disconnected<'a>(&'a self, node: &'a Address) -> BoxFuture<'a, ()> {
        async move { self.nodes.get(node).disconnected().await }.boxed()
    }

    fn probe_port<'a>(
        &'a self,
        node: &'a Address,
        port: u16,
    ) -> BoxFuture<'a, Result<(), FleetError>> {
        async move {
            let within = self.timeouts.connect;
            let message = match timeout(within, self.nodes.allowed.connect(node, port, None)).await
            {
                Ok(Ok(_)) => return Ok(()),
                Ok(Err(FleetError::Unreachable { message, .. })) => message,
                Ok(Err(error)) => return Err(error),
                Err(_) => NoAnswer::TimedOut(within).to_string(),
            };
            let message = format!("port {port}: {message}");
            Err(FleetError::Unreachable { node: node.clone(), message, timed_out: false })
        }
        .boxed()
    }

    fn addresses<'a>(&'a self, node: &'a Address) -> BoxFuture<'a, Vec<IpAddr>> {
        async move {
            let found = self.nodes.allowed.addresses(node, node.port());
            let found = timeout(self.timeouts.connect, found).await;
            let found = found.ok().and_then(Result::ok).unwrap_or_default();
            found.into_iter().map(|socket| socket.ip()).collect()
        }
        .boxed()
    }

    fn fence<'a>(&'a self, target: &'a Target) -> BoxFuture<'a, Result<(), FleetError>> {
        async move {
            let within = self.timeouts.connect + self.timeouts.look;
            let node = self.nodes.get(&target.address);
            match timeout(within, node.fence(target, &self.timeouts)).await {
                Ok(fenced) => fenced,
                Err(_) => Err(silent(target, &NoAnswer::TimedOut(within))),
            }
        }
        .boxed()
    }

    fn send<'a>(
        &'a self,
        target: &'a Target,
        verbs: NodeCommand<'a, &'a [Verb]>,
    ) -> BoxFuture<'a, Result<(), FleetError>> {
        async move {
            let verbs = FleetError::unless_permitted(verbs, &target.address)?;
            let node = self.nodes.get(&target.address);
            let capabilities = match node.facts().await {
                Some(facts) => facts.capabilities,
                None => self.look(&node, target, &LookOptions::default()).await?.capabilities(),
            };
            send::send(&self.nodes, &node, target, verbs, capabilities, &self.timeouts).await
        }
        .boxed()
    }

    fn pipeline<'a>(
        &'a self,
        recipient: &'a Recipient<'a>,
        requests: NodeCommand<'a, &'a [NodeRequest]>,
    ) -> BoxFuture<'a, Result<Vec<NodeAnswer>, FleetError>> {
        async move {
            let requests = FleetError::unless_permitted(requests, &recipient.target.address)?;
            let node = self.nodes.get(&recipient.target.address);
            pipeline::pipeline(&self.nodes, &node, recipient, requests, &self.timeouts).await
        }
        .boxed()
    }

    fn subscribe<'a>(
        &'a self,
        target: &'a Target,
        channels: &'a [&'a str],
    ) -> BoxFuture<'a, Result<Published, FleetError>> {
        subscribe::subscribe(target, channels, &self.nodes.allowed, &self.timeouts).boxed()
    }

    fn open_client<'a>(
        &'a self,
        target: &'a Target,
    ) -> BoxFuture<'a, Result<Box<dyn ClientConnection>, FleetError>> {
        application::open(target, &self.nodes.allowed, &self.timeouts).boxed()
    }

    fn migration_receiver<'a>(
        &'a self,
        source: &'a Target,
        to: &'a Address,
    ) -> BoxFuture<'a, Result<MigrationReceiver, FleetError>> {
        let others = OtherNodes { nodes: &self.nodes, times: &self.timeouts };
        async move { others.receiver(to, source).await }.boxed()
    }

    fn open_stream<'a>(
        &'a self,
        target: &'a Target,
    ) -> BoxFuture<'a, Result<Box<dyn crate::Socket>, FleetError>> {
        async move {
            let socket = stream::open(target, &self.nodes.allowed, &self.timeouts).await?;
            // Now that it has its name, a later holder either has closed it, or is seen.
            if target.fence.is_some() {
                self.fence(target).await?;
            }
            Ok(socket)
        }
        .boxed()
    }
}
