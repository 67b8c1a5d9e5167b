//! Wraps a fleet to count the commands that go to it, and to measure how long its nodes take.

use std::net::IpAddr;
use std::time::Instant;

use futures::future::BoxFuture;
use reeve_domain::gate::NodeCommand;

use super::{
    ClientConnection, Fleet, FleetError, LookOptions, MigrationReceiver, Published, Recipient,
    Target,
};
use reeve_domain::execution::node_requests::{NodeAnswer, NodeRequest};
use reeve_domain::model::capabilities::Capabilities;
use reeve_domain::model::node::{Address, Flavor, Version};
use reeve_domain::observed::report::Report;
use reeve_domain::steps::command::Verb;

pub struct Metered<F> {
    inner: F,
}

impl<F> Metered<F> {
    #[must_use]
    pub fn new(inner: F) -> Self {
        Self { inner }
    }
}

impl<F: Fleet> Fleet for Metered<F> {
    fn look<'a>(
        &'a self,
        target: &'a Target,
        ask: &'a LookOptions,
    ) -> BoxFuture<'a, Result<Report, FleetError>> {
        Box::pin(timed("look", self.inner.look(target, ask)))
    }

    fn disconnected<'a>(&'a self, node: &'a Address) -> BoxFuture<'a, ()> {
        self.inner.disconnected(node)
    }

    fn probe_port<'a>(
        &'a self,
        node: &'a Address,
        port: u16,
    ) -> BoxFuture<'a, Result<(), FleetError>> {
        Box::pin(timed("knock", self.inner.probe_port(node, port)))
    }

    fn addresses<'a>(&'a self, node: &'a Address) -> BoxFuture<'a, Vec<IpAddr>> {
        self.inner.addresses(node)
    }

    fn fence<'a>(&'a self, target: &'a Target) -> BoxFuture<'a, Result<(), FleetError>> {
        Box::pin(timed("fence", self.inner.fence(target)))
    }

    fn send<'a>(
        &'a self,
        target: &'a Target,
        verbs: NodeCommand<'a, &'a [Verb]>,
    ) -> BoxFuture<'a, Result<(), FleetError>> {
        Box::pin(async move {
            let sent = timed("send", self.inner.send(target, verbs)).await;
            for verb in verbs.body() {
                metrics::counter!("reeve_node_commands_total", "command" => name(verb), "outcome" => outcome(&sent))
                    .increment(1);
            }
            sent
        })
    }

    fn pipeline<'a>(
        &'a self,
        recipient: &'a Recipient<'a>,
        requests: NodeCommand<'a, &'a [NodeRequest]>,
    ) -> BoxFuture<'a, Result<Vec<NodeAnswer>, FleetError>> {
        Box::pin(timed("converse", self.inner.pipeline(recipient, requests)))
    }

    fn subscribe<'a>(
        &'a self,
        target: &'a Target,
        channels: &'a [&'a str],
    ) -> BoxFuture<'a, Result<Published, FleetError>> {
        Box::pin(timed("listen", self.inner.subscribe(target, channels)))
    }

    /// Not metered: this client's traffic stands for an application's, not for Reeve's own.
    fn open_client<'a>(
        &'a self,
        target: &'a Target,
    ) -> BoxFuture<'a, Result<Box<dyn ClientConnection>, FleetError>> {
        self.inner.open_client(target)
    }

    fn migration_receiver<'a>(
        &'a self,
        source: &'a Target,
        to: &'a Address,
    ) -> BoxFuture<'a, Result<MigrationReceiver, FleetError>> {
        self.inner.migration_receiver(source, to)
    }

    fn open_stream<'a>(
        &'a self,
        target: &'a Target,
    ) -> BoxFuture<'a, Result<Box<dyn crate::Socket>, FleetError>> {
        self.inner.open_stream(target)
    }
}

async fn timed<T>(
    call: &'static str,
    doing: impl Future<Output = Result<T, FleetError>>,
) -> Result<T, FleetError> {
    let began = Instant::now();
    let done = doing.await;
    metrics::histogram!("reeve_node_command_seconds", "call" => call, "outcome" => outcome(&done))
        .record(began.elapsed().as_secs_f64());
    done
}

fn outcome<T>(done: &Result<T, FleetError>) -> &'static str {
    match done {
        Ok(_) => "ok",
        Err(FleetError::Unreachable { .. }) => "unreachable",
        Err(FleetError::Ambiguous { .. }) => "no_reply",
        Err(FleetError::Rejected { .. }) => "rejected",
    }
}

/// The name of a command without its arguments, such as `CLUSTER MEET`.
fn name(verb: &Verb) -> String {
    let any = Capabilities::of(Flavor::Redis, Version::new(7, 0, 0));
    let upper = |w: &&str| w.chars().all(|c| c.is_ascii_uppercase() || c == '-');
    verb.shown(any).split(' ').take_while(upper).take(2).collect::<Vec<_>>().join(" ")
}
