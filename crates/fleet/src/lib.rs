//! The interface to the nodes: everything that Reeve asks of Redis, Valkey and Sentinel processes
//! goes through the trait [`Fleet`].
//!
//! Nothing here decides anything: commands arrive as a [`NodeCommand`], which has passed the gate.
//! The real nodes are in [`redis`]; tests have a simulated
//! fleet behind the same trait.

pub mod metered;
pub mod redis;

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;
use futures::stream::BoxStream;
use reeve_domain::gate::{NodeCommand, RawCommand};
use tokio::io::{AsyncRead, AsyncWrite};

use reeve_domain::execution::node_requests::{ConnectionPurpose, NodeAnswer, NodeRequest};
use reeve_domain::model::acl::user::AclUser;
use reeve_domain::model::credential::{Credential, CredentialRole};
use reeve_domain::model::fault::{Fault, NO_REPLY, UNREACHABLE};
use reeve_domain::model::lease::LeaseToken;
use reeve_domain::model::node::{Address, ClusterNodeId, NodeKind};
use reeve_domain::model::tls::NodeTls;
use reeve_domain::observed::report::Report;
use reeve_domain::steps::command::Verb;

/// The nodes, real or simulated. Every call returns within a bounded time, whatever the node does.
pub trait Fleet: Send + Sync + 'static {
    /// Asks a node everything that a report holds, in as few round trips as its version allows.
    fn look<'a>(
        &'a self,
        target: &'a Target,
        options: &'a LookOptions,
    ) -> BoxFuture<'a, Result<Report, FleetError>>;

    /// Returns when the node closes the idle connection of looks, as it does when it is killed. This
    /// is only a hint: it may never return, and is the one call without a time limit.
    fn disconnected<'a>(&'a self, _node: &'a Address) -> BoxFuture<'a, ()> {
        Box::pin(std::future::pending())
    }

    /// Opens a TCP connection to one of the node's ports and closes it again, to see whether the
    /// port can be reached.
    fn probe_port<'a>(
        &'a self,
        node: &'a Address,
        port: u16,
    ) -> BoxFuture<'a, Result<(), FleetError>>;

    /// The node's permitted IP addresses; empty if its name does not resolve. Each new connection
    /// resolves the name again and checks the address it actually uses.
    fn addresses<'a>(&'a self, node: &'a Address) -> BoxFuture<'a, Vec<IpAddr>>;

    /// Ensures that no earlier command can still run on the node: neither one whose reply this
    /// process lost, nor one from an earlier holder of the topology's lease. `Ok` means the node
    /// closed the earlier holders' connections and then answered on one of the current holder.
    fn fence<'a>(&'a self, target: &'a Target) -> BoxFuture<'a, Result<(), FleetError>>;

    /// Sends commands in order over one connection. `Ok` says that the node answered every one of
    /// them with success.
    fn send<'a>(
        &'a self,
        target: &'a Target,
        verbs: NodeCommand<'a, &'a [Verb]>,
    ) -> BoxFuture<'a, Result<(), FleetError>>;

    /// Sends several requests as one pipeline and returns each reply, including error replies.
    ///
    /// There is one connection per node and purpose, owned by the holder of the target's lease. A
    /// new connection first verifies the node's identity.
    fn pipeline<'a>(
        &'a self,
        recipient: &'a Recipient<'a>,
        requests: NodeCommand<'a, &'a [NodeRequest]>,
    ) -> BoxFuture<'a, Result<Vec<NodeAnswer>, FleetError>>;

    /// Streams what the node publishes on these channels until the connection ends. Messages may be
    /// lost.
    fn subscribe<'a>(
        &'a self,
        target: &'a Target,
        channels: &'a [&'a str],
    ) -> BoxFuture<'a, Result<Published, FleetError>>;

    /// Opens an ordinary client connection, separate from those used for looks and commands.
    fn open_client<'a>(
        &'a self,
        target: &'a Target,
    ) -> BoxFuture<'a, Result<Box<dyn ClientConnection>, FleetError>>;

    /// Where `source` is to send keys by `MIGRATE` so that they reach `to`, and with which login. Refuses if that login must
    /// not be shown to either.
    fn migration_receiver<'a>(
        &'a self,
        source: &'a Target,
        to: &'a Address,
    ) -> BoxFuture<'a, Result<MigrationReceiver, FleetError>> {
        let receiver = MigrationReceiver { address: to.clone(), login: source.login.clone() };
        Box::pin(std::future::ready(Ok(receiver)))
    }

    /// Logs in, and hands the socket over. Only real servers have bytes to give.
    fn open_stream<'a>(
        &'a self,
        target: &'a Target,
    ) -> BoxFuture<'a, Result<Box<dyn Socket>, FleetError>> {
        let (node, code, message) =
            (target.address.clone(), "ERR".to_owned(), "this node has no socket".to_owned());
        Box::pin(std::future::ready(Err(FleetError::Rejected { node, code, message })))
    }
}

/// The destination of `MIGRATE`, and the credential that the source node uses there.
pub struct MigrationReceiver {
    pub address: Address,
    pub login: Option<Arc<Credential>>,
}

/// A connection to a node, whether it is encrypted or not.
pub trait Socket: AsyncRead + AsyncWrite + Send + Unpin {}
impl<S: AsyncRead + AsyncWrite + Send + Unpin> Socket for S {}

/// An ordinary client connection, like an application's.
pub trait ClientConnection: Send + Sync {
    /// Sends one command. Returns the elements of an array reply, or any other reply as one
    /// element.
    fn ask<'a>(
        &'a self,
        words: RawCommand<'a, String>,
        within: Duration,
    ) -> BoxFuture<'a, Result<Vec<Option<String>>, FleetError>>;
}

/// The messages of a subscription.
pub type Published = BoxStream<'static, Message>;

/// One message that a node published.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Message {
    pub channel: String,
    pub text: String,
}

/// Who gets a batch of requests, over which connection, and how long the answers may take.
#[derive(Debug, Clone, Copy)]
pub struct Recipient<'a> {
    pub target: &'a Target,
    pub purpose: ConnectionPurpose,
    /// The expected cluster node id. Nothing is sent if another node has taken over the address.
    pub identity: &'a ClusterNodeId,
    pub within: Duration,
}

/// Where a node is and how to log in there.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Target {
    pub address: Address,
    pub login: Option<Arc<Credential>>,
    /// The credential the node itself uses, if the topology names one: a data node to log in to its
    /// primary, a Sentinel to log in to the nodes it monitors.
    pub replication: Option<Arc<Credential>>,
    /// The ACL users that the node is to have, each with its credential.
    pub users: Arc<BTreeMap<AclUser, Arc<Credential>>>,
    /// `None` for a plaintext port.
    pub tls: Option<Arc<NodeTls>>,
    /// The lease under which commands are sent; `None` for read-only callers.
    pub fence: Option<LeaseToken>,
}

impl Target {
    /// The credentials that a node of this kind should accept, each with its role.
    #[must_use]
    pub fn accepted(&self, kind: NodeKind) -> Vec<(CredentialRole, &Credential)> {
        let all = match kind {
            NodeKind::Data => vec![
                (CredentialRole::Admin, &self.login),
                (CredentialRole::Replication, &self.replication),
            ],
            NodeKind::Sentinel => vec![(CredentialRole::Sentinel, &self.login)],
        };
        all.into_iter().filter_map(|(role, one)| Some((role, one.as_deref()?))).collect()
    }
}

/// The optional parts of a look.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct LookOptions {
    /// Names of settings to read.
    pub settings: BTreeSet<String>,
    /// Whether to read the sign that shows when settings, users or functions have changed.
    pub change_sign: bool,
    /// With `change_sign`: whether none of those is read. The report is complete only after [`Report::keep_settings_of`].
    pub without_settings: bool,
    /// The one master name to ask Sentinels about; `None` asks about all they monitor.
    pub master: Option<String>,
    /// A cluster node's previous report. Its node table is reused instead of fetched as long as the
    /// node's own state still matches that report.
    pub tables_from: Option<Box<Report>>,
    /// Whether libraries of functions are read, with all their code.
    pub libraries: bool,
    /// Whether to open a new connection, in order to see the node's current certificate. If that
    /// fails, the old connection is kept.
    pub reconnect: bool,
    /// Whether to find out which of the commands that plans need cannot be sent.
    pub rights: bool,
    /// Whether to find out which ACL users the clients of a primary are logged in as.
    pub users_in_use: bool,
    /// Whether to check for other clients that migrate slots. This is always checked while slots
    /// are half-way, but a client that migrates many has none half-way between one and the next.
    pub movers: bool,
    /// Whether to check that each credential's user accepts its password.
    pub passwords: bool,
    /// With `passwords`: a credential being retired, to find out who still uses it. It is never
    /// sent.
    pub old_login: Option<Arc<Credential>>,
    /// Set to compare the node's ACL users with the target's.
    pub users: Option<AskedUsers>,
    /// Whether to count the writes and flushes that a node outside of clusters has taken since its start.
    pub client_writes: bool,
    /// Whether to find out what only findings need: keys in foreign slots, and the rights of Sentinels.
    pub for_diagnosis: bool,
    /// With `for_diagnosis`: whether to count hidden keys now, even if the last count is recent.
    pub recounts_hidden_keys: bool,
}

/// Which ACL users a look reads.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct AskedUsers {
    /// Additional users to read: those that Reeve previously set on the node.
    pub given: BTreeSet<String>,
    /// Whether to read all users now, and count their connections. Otherwise they are read one per
    /// look, so a change may take as many looks to show as there are users.
    pub anew: bool,
}

/// Why a call to a node failed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum FleetError {
    /// There was no connection, so nothing was sent. If `timed_out`, the node may only be hung and
    /// resume later.
    #[error("{node} cannot be reached: {message}")]
    Unreachable { node: Address, message: String, timed_out: bool },
    /// Something was sent and no answer came: it may have run, or may still run.
    #[error("{node} did not answer: {message}")]
    Ambiguous { node: Address, message: String },
    /// The node answered with an error. `code` is its first word.
    #[error("{node} answered {code}: {message}")]
    Rejected { node: Address, code: String, message: String },
}

impl FleetError {
    /// The contents of a command, unless its permit is for other nodes.
    pub fn unless_permitted<Body: Copy>(
        command: NodeCommand<'_, Body>,
        node: &Address,
    ) -> Result<Body, Self> {
        command.may_go_to(node).then(|| command.body()).ok_or_else(|| Self::Rejected {
            node: node.clone(),
            code: "no_permit".to_owned(),
            message: "the command was permitted for other nodes, and was not sent".to_owned(),
        })
    }
}

impl From<FleetError> for Fault {
    fn from(error: FleetError) -> Self {
        match error {
            FleetError::Unreachable { node, message, .. } => Self::new(UNREACHABLE, message, &node),
            FleetError::Ambiguous { node, message } => Self::new(NO_REPLY, message, &node),
            FleetError::Rejected { node, code, message } => Self::new(&code, message, &node),
        }
    }
}
