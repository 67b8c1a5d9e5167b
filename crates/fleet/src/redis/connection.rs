//! One connection to a node, including its login.

use std::io;
use std::net::IpAddr;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::{Duration, Instant};

use redis::{Cmd, Pipeline, ServerError, Value};
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::time::timeout;

use super::allowed_ranges::AllowedRanges;
use super::client_list::client_field;
use super::connect_probe::ConnectProbe;
use super::errors::{NoAnswer, describe_io, rejected, unreachable};
use super::foreign_slots::ForeignSlots;
use super::hidden_keys::HiddenKeys;
use super::info::Info;
use super::known_users::KnownUsers;
use super::name_check::NameCheck;
use super::renamed;
use super::signs::Signs;
use super::tls::{self, Certificate, Opened};
use super::unread_replies::{BoundedReplies, NO_REDIS, Unread};
use super::value::text;
use super::wire::Wire;
use crate::Socket;
use crate::{FleetError, Target};
use reeve_domain::model::capabilities::Capabilities;
use reeve_domain::model::credential::Credential;
use reeve_domain::model::fault::ANOTHER_NODE;
use reeve_domain::model::lease::LeaseToken;
use reeve_domain::model::node::{Address, NodeKind};
use reeve_domain::model::tls::NodeTls;

/// If the node's certificate expires soon, reconnect this often to see whether it was renewed.
const LOOK_AGAIN: Duration = Duration::from_secs(30);

type NodeWire = Wire<BoundedReplies<Box<dyn Socket>>>;

/// An open connection and the login it was opened with. A different login needs a new connection,
/// so none outlives a password change.
pub(super) struct Connection {
    /// The address that the node was reached at.
    pub ip: IpAddr,
    /// The node's local address (`laddr`); `None` if `CLIENT INFO` is denied.
    pub node_end: Option<Address>,
    wire: NodeWire,
    unread: Arc<Unread>,
    login: Option<Arc<Credential>>,
    tls: Option<Arc<NodeTls>>,
    /// The lease under which it sends commands.
    fence: Option<LeaseToken>,
    /// The server's id for this connection; `None` if `CLIENT INFO` is denied.
    pub client: Option<ClientId>,
    /// The node's certificate; `None` without TLS.
    pub certificate: Option<Certificate>,
    opened: Instant,
    /// How many commands it has sent.
    pub commands: AtomicU64,
    /// How many connections to the node had been lost when this one was opened. This one has killed
    /// them all.
    pub known_losses: u64,
    /// What the first look learned. It cannot change while the connection lasts.
    pub facts: OnceLock<Facts>,
    pub users: KnownUsers,
    pub signs: Signs,
    pub foreign_slots: ForeignSlots,
    pub hidden_keys: HiddenKeys,
    pub connect_probe: ConnectProbe,
    pub name_check: NameCheck,
}

/// The server properties that determine which questions a look asks.
#[derive(Debug, Clone, Copy)]
pub(super) struct Facts {
    pub capabilities: Capabilities,
    pub clustered: bool,
    pub kind: NodeKind,
    /// Whether the login may read the slow log. If not, looks stop asking, to avoid filling the ACL
    /// log.
    pub slow_log: bool,
    /// Whether the login may run `ACL USERS`.
    pub user_names: bool,
    /// Whether the login may run `ACL GETUSER`.
    pub shows_users: bool,
    /// See [`super::questions::Answers::unknown_commands`].
    pub unknown_commands: [Option<&'static str>; 3],
}

/// Identifies a client on a server. It includes the address because ids are reused after a restart.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct ClientId {
    id: String,
    address: String,
}

impl Connection {
    /// Connects, logs in, and fetches this connection's client id.
    ///
    /// Commands are sent one by one: a server that rejects a client (`DENIED`, too many clients)
    /// sends the reason and disconnects, and an interrupted batch would lose that reply.
    pub async fn open(target: &Target, allowed: &AllowedRanges) -> Result<Self, FleetError> {
        let unread = Arc::new(Unread::default());
        let failed = |error: io::Error| match unread.tls_fault() {
            Some(why) => tls::failed(target, why.to_owned()),
            None => unreachable(target, broken(&unread, error)),
        };
        let login = target.login.as_deref();
        let (stream, socket) =
            allowed.connect(&target.address, target.address.port(), login).await?;
        let Opened { stream, certificate } = tls::start(target, socket, stream).await?;
        let wire = Wire::new(BoundedReplies::new(stream, unread.clone()));
        log_in(&wire, target, socket.ip(), failed).await?;
        let who = redis::cmd("CLIENT").arg("INFO").to_owned();
        let who = renamed::command(&who, login).into_owned();
        let who = ask_one(&wire, &who).await.map_err(failed)?;
        if let Value::ServerError(error) = &who
            && turns_away(error)
        {
            return Err(rejected(target, error));
        }
        let who = text(&who).unwrap_or_default();
        let (client, node_end) = (ClientId::parse(&who), client_field(&who, "laddr="));
        unread.taken();
        Ok(Self {
            ip: socket.ip(),
            node_end: node_end.and_then(|address| address.parse().ok()),
            wire,
            unread,
            login: target.login.clone(),
            tls: target.tls.clone(),
            fence: target.fence,
            client,
            certificate,
            opened: Instant::now(),
            commands: AtomicU64::new(0),
            known_losses: 0,
            facts: OnceLock::new(),
            users: KnownUsers::default(),
            signs: Signs::default(),
            foreign_slots: ForeignSlots::default(),
            hidden_keys: HiddenKeys::default(),
            connect_probe: ConnectProbe::new(),
            name_check: NameCheck::new(),
        })
    }

    /// Kills another connection. The reply is ignored: if the login lacks the permission, a retry
    /// would not help.
    pub async fn kill(&self, client: &ClientId) -> Result<(), NoAnswer> {
        let mut kill = redis::cmd("CLIENT");
        kill.arg("KILL").arg("ID").arg(&client.id).arg("ADDR").arg(&client.address);
        let kill = renamed::command(&kill, self.login.as_deref());
        let killed = ask_one(&self.wire, &kill).await;
        killed.map(drop).map_err(|error| broken(&self.unread, error))
    }

    /// Sends a pipeline and returns one reply per command, including error replies.
    pub async fn ask(&self, commands: &Pipeline, within: Duration) -> Result<Vec<Value>, NoAnswer> {
        let packed = renamed::pipeline(commands, self.login.as_deref()).get_packed_pipeline();
        self.commands.fetch_add(commands.len() as u64, Ordering::Relaxed);
        let asked = timeout(within, self.wire.ask(packed, commands.len())).await;
        self.unread.taken();
        asked.map_err(|_| NoAnswer::TimedOut(within))?.map_err(|error| broken(&self.unread, error))
    }

    /// See [`Wire::closed`].
    pub async fn closed(&self) {
        self.wire.closed().await;
    }

    pub fn has_login_of(&self, target: &Target) -> bool {
        self.login == target.login && self.tls == target.tls
    }

    /// Whether it is time to check if the node has renewed a certificate that expires soon.
    pub fn may_be_outdated(&self) -> bool {
        let age = self.opened.elapsed();
        age > LOOK_AGAIN && self.certificate.is_some_and(|certificate| certificate.is_ending(age))
    }

    /// Whether it was opened with the target's login, on behalf of the target's lease.
    pub fn is_of(&self, target: &Target) -> bool {
        self.has_login_of(target) && self.fence == target.fence
    }

    /// Verifies that the node's cluster node id or run id equals `identity`.
    pub async fn confirm(
        &self,
        target: &Target,
        identity: &str,
        within: Duration,
    ) -> Result<(), FleetError> {
        let mut who = redis::pipe();
        who.cmd("CLUSTER").arg("MYID").cmd("INFO").arg("server");
        let said = self.ask(&who, within).await.map_err(|lost| unreachable(target, lost))?;
        let (id, info) = (said.first(), said.get(1).and_then(text).unwrap_or_default());
        let run_id = Info::parse(&info).text("run_id");
        let id = match id {
            Some(Value::ServerError(error)) if run_id.is_empty() => {
                return Err(rejected(target, error));
            }
            id => id.and_then(text).unwrap_or_default(),
        };
        if id == identity || run_id == identity {
            return Ok(());
        }
        let said = if id.is_empty() { run_id.as_str() } else { &*id };
        let message = format!("it is {said} and not {identity}");
        let (node, code) = (target.address.clone(), ANOTHER_NODE.to_owned());
        Err(FleetError::Rejected { node, code, message })
    }

    pub async fn ping(&self, within: Duration) -> Result<(), NoAnswer> {
        let mut ping = redis::pipe();
        ping.cmd("PING");
        self.ask(&ping, within).await.map(|_| ())
    }
}

impl ClientId {
    /// Reads the answer to `CLIENT INFO`: `id=14 addr=127.0.0.1:52992 laddr=…`.
    fn parse(line: &str) -> Option<Self> {
        Some(Self {
            id: client_field(line, "id=")?.to_owned(),
            address: client_field(line, "addr=")?.to_owned(),
        })
    }
}

fn auth(login: &Credential) -> redis::Cmd {
    let mut auth = redis::cmd("AUTH");
    auth.arg(login.username.as_deref()).arg(login.reveal());
    auth
}

fn refuses_password(reply: &Value) -> bool {
    matches!(reply, Value::ServerError(error) if error.code() == "WRONGPASS")
}

pub(super) async fn log_in<S: AsyncRead + AsyncWrite>(
    wire: &Wire<S>,
    target: &Target,
    ip: IpAddr,
    failed: impl Fn(io::Error) -> FleetError + Copy,
) -> Result<(), FleetError> {
    if let Some(login) = target.login.as_deref() {
        let mut reply = ask_one(wire, &auth(login)).await.map_err(failed)?;
        let may = |former: &&Credential| former.refusal(ip).is_none();
        // During a password rotation, some nodes know only the old password.
        if refuses_password(&reply)
            && let Some(former) = login.former().filter(may)
        {
            reply = ask_one(wire, &auth(former)).await.map_err(failed)?;
        }
        if let Value::ServerError(error) = reply {
            return Err(rejected(target, &error));
        }
    }
    Ok(())
}

pub(super) async fn ask_one<S: AsyncRead + AsyncWrite>(
    wire: &Wire<S>,
    command: &Cmd,
) -> io::Result<Value> {
    Ok(wire.ask(command.get_packed_command(), 1).await?.pop().unwrap_or(Value::Nil))
}

/// Why a connection ended, in words for people.
fn broken(unread: &Unread, error: io::Error) -> NoAnswer {
    NoAnswer::Broken(match unread.refused() {
        Some(why) => why.to_owned(),
        // TLS errors are `InvalidData` too, but carry an inner error.
        None if error.kind() == io::ErrorKind::InvalidData && error.get_ref().is_none() => {
            NO_REDIS.to_owned()
        }
        None => describe_io(error),
    })
}

/// Whether this first reply means that the server will serve no commands on the connection.
fn turns_away(error: &ServerError) -> bool {
    matches!(error.code(), "NOAUTH" | "DENIED" | "BUSY")
        || error.details().is_some_and(|words| words.contains("max number of clients"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_client_is_named_by_id_and_address() {
        let name = ClientId::parse("id=14 addr=[::1]:52992 laddr=[::1]:17100 fd=14 name= age=0");
        let expected = ClientId { id: "14".to_owned(), address: "[::1]:52992".to_owned() };
        assert_eq!(name, Some(expected));
        assert_eq!(ClientId::parse("PONG"), None);
    }
}
