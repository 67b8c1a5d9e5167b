//! A fleet in front of another one, which does most things as that one does.

use std::net::IpAddr;

use futures::future::BoxFuture;
use reeve::domain::execution::node_requests::{NodeAnswer, NodeRequest};
use reeve::domain::gate::NodeCommand;
use reeve::domain::model::node::Address;
use reeve::domain::observed::report::Report;
use reeve::domain::steps::command::Verb;
use reeve::fleet::{
    ClientConnection, Fleet, FleetError, LookOptions, Published, Recipient, Target,
};

pub trait Shim: Send + Sync + 'static {
    /// The fleet behind it.
    fn behind(&self) -> &dyn Fleet;

    fn look<'a>(
        &'a self,
        target: &'a Target,
        ask: &'a LookOptions,
    ) -> BoxFuture<'a, Result<Report, FleetError>> {
        self.behind().look(target, ask)
    }

    fn fence<'a>(&'a self, target: &'a Target) -> BoxFuture<'a, Result<(), FleetError>> {
        self.behind().fence(target)
    }

    fn send<'a>(
        &'a self,
        target: &'a Target,
        verbs: NodeCommand<'a, &'a [Verb]>,
    ) -> BoxFuture<'a, Result<(), FleetError>> {
        self.behind().send(target, verbs)
    }

    fn pipeline<'a>(
        &'a self,
        recipient: &'a Recipient<'a>,
        requests: NodeCommand<'a, &'a [NodeRequest]>,
    ) -> BoxFuture<'a, Result<Vec<NodeAnswer>, FleetError>> {
        self.behind().pipeline(recipient, requests)
    }
}

/// A shim as a fleet.
pub struct Shimmed<T>(pub T);

impl<T: Shim> Fleet for Shimmed<T> {
    fn look<'a>(
        &'a self,
        target: &'a Target,
        ask: &'a LookOptions,
    ) -> BoxFuture<'a, Result<Report, FleetError>> {
        self.0.look(target, ask)
    }

    fn probe_port<'a>(
        &'a self,
        node: &'a Address,
        port: u16,
    ) -> BoxFuture<'a, Result<(), FleetError>> {
        self.0.behind().probe_port(node, port)
    }

    fn addresses<'a>(&'a self, node: &'a Address) -> BoxFuture<'a, Vec<IpAddr>> {
        self.0.behind().addresses(node)
    }

    fn fence<'a>(&'a self, target: &'a Target) -> BoxFuture<'a, Result<(), FleetError>> {
        self.0.fence(target)
    }

    fn send<'a>(
        &'a self,
        target: &'a Target,
        verbs: NodeCommand<'a, &'a [Verb]>,
    ) -> BoxFuture<'a, Result<(), FleetError>> {
        self.0.send(target, verbs)
    }

    fn pipeline<'a>(
        &'a self,
        recipient: &'a Recipient<'a>,
        requests: NodeCommand<'a, &'a [NodeRequest]>,
    ) -> BoxFuture<'a, Result<Vec<NodeAnswer>, FleetError>> {
        self.0.pipeline(recipient, requests)
    }

    fn subscribe<'a>(
        &'a self,
        target: &'a Target,
        channels: &'a [&'a str],
    ) -> BoxFuture<'a, Result<Published, FleetError>> {
        self.0.behind().subscribe(target, channels)
    }

    fn open_client<'a>(
        &'a self,
        target: &'a Target,
    ) -> BoxFuture<'a, Result<Box<dyn ClientConnection>, FleetError>> {
        self.0.behind().open_client(target)
    }
}
