//! One client's session: which commands it may send, and their replies. All are read-only.

use std::collections::BTreeSet;

use strum::IntoStaticStr;

use super::answers;
use super::directory::{Found, View};
use super::news::News;
use super::replies::{Reply, Version};
use super::requests::Words;
use super::subscriptions::{Kind, Subscriptions};
use super::viewers::Viewer;
use crate::domain::model::id::TopologyId;

/// The Redis version whose Sentinel is emulated. Some clients check it.
const REDIS: &str = "7.2.0";
const NOAUTH: &str = "NOAUTH Authentication required.";
const WRONGPASS: &str = "WRONGPASS invalid username-password pair or user is disabled.";
const NO_SUCH_MASTER: &str = "ERR No such master with that name";

/// Every command with its arity; a negative arity is a minimum.
const COMMANDS: [(&str, i64); 15] = [
    ("auth", -2),
    ("client", -2),
    ("command", -1),
    ("hello", -1),
    ("info", -1),
    ("ping", -1),
    ("psubscribe", -2),
    ("punsubscribe", -1),
    ("quit", -1),
    ("reset", 1),
    ("role", 1),
    ("sentinel", -2),
    ("subscribe", -2),
    ("unsubscribe", -1),
    ("echo", 2),
];
/// The commands allowed to a subscribed RESP2 client.
const WHILE_SUBSCRIBED: [&str; 7] =
    ["ping", "psubscribe", "punsubscribe", "quit", "reset", "subscribe", "unsubscribe"];
/// The commands allowed before authentication.
const BEFORE_LOGIN: [&str; 4] = ["auth", "hello", "quit", "reset"];
/// `SENTINEL` subcommands that change state, which this port refuses.
const CHANGES: [&str; 9] = [
    "config",
    "debug",
    "failover",
    "flushconfig",
    "monitor",
    "remove",
    "reset",
    "set",
    "simulate-failure",
];

const SENTINEL_HELP: [&str; 4] = [
    "This port of Reeve only answers questions. Its subcommands are:",
    "GET-MASTER-ADDR-BY-NAME, MASTER, REPLICAS, SENTINELS, CKQUORUM <master-name>",
    "MASTERS",
    "MYID",
];

/// This instance's identity as a Sentinel.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Me {
    /// 40 hex digits, like a Sentinel id.
    pub id: String,
    pub port: u16,
}

#[derive(Debug)]
pub struct Session {
    /// The connection's `CLIENT ID`.
    id: i64,
    /// The unauthenticated viewer, which `RESET` returns to.
    anybody: Viewer,
    pub viewer: Viewer,
    version: Version,
    name: Vec<u8>,
    subscriptions: Subscriptions,
    /// Topologies that matched an ambiguous master name in a request.
    pub ambiguous: BTreeSet<TopologyId>,
    /// Whether the connection has been counted against the limit for authenticated clients.
    pub is_counted: bool,
    /// Whether it was asked for a primary that cannot be told now. Some clients ask the next instance only if the
    /// connection ends.
    pub is_unsure: bool,
}

/// What the connection does after a request.
#[derive(Debug, PartialEq, Eq)]
pub enum Next {
    Go,
    End,
    /// The client sent a token. Verify it and pass the result to [`Session::admit`].
    Prove(Login),
}

#[derive(Debug, PartialEq, Eq)]
pub struct Login {
    pub token: String,
    /// The `HELLO` options, if the token came with that command.
    greeting: Option<Greeting>,
}

#[derive(Debug, Default, PartialEq, Eq)]
struct Greeting {
    version: Option<Version>,
    name: Option<Vec<u8>>,
}

/// How a question was answered, for the metrics.
#[derive(Debug, Clone, Copy, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum Outcome {
    Named,
    Unknown,
    Ambiguous,
}

impl Session {
    #[must_use]
    pub fn new(id: i64, anybody: Viewer) -> Self {
        Self {
            id,
            viewer: anybody.clone(),
            anybody,
            version: Version::default(),
            name: vec![],
            subscriptions: Subscriptions::default(),
            ambiguous: BTreeSet::new(),
            is_counted: false,
            is_unsure: false,
        }
    }

    #[must_use]
    pub fn is_subscribed(&self) -> bool {
        self.subscriptions.count() > 0
    }

    /// Answers one request.
    pub fn answer(&mut self, words: &Words, me: &Me, view: View<'_>, out: &mut Vec<u8>) -> Next {
        let Some((first, rest)) = words.split_first() else { return Next::Go };
        let command = lower(first);
        let replies = match self.refused(&command, words) {
            Some(why) => vec![Reply::error(why)],
            None => match self.carry_out(&command, rest, me, view) {
                Ok(replies) => replies,
                Err(next) => {
                    if next == Next::End {
                        Reply::OK.write(self.version, out);
                    }
                    return next;
                }
            },
        };
        replies.iter().for_each(|reply| reply.write(self.version, out));
        Next::Go
    }

    /// Why a request is not carried out.
    fn refused(&self, command: &str, words: &Words) -> Option<String> {
        let Some((_, count)) = COMMANDS.iter().find(|(name, _)| *name == command) else {
            let (name, arguments) = (shown(&words[0]), words[1..].iter().take(8));
            let arguments: String = arguments.map(|word| format!("'{}' ", shown(word))).collect();
            return Some(format!(
                "ERR unknown command '{name}', with args beginning with: {arguments}"
            ));
        };
        if !fits(*count, words.len()) {
            return Some(wrong_number(command));
        }
        if !self.viewer.may_ask() && !BEFORE_LOGIN.contains(&command) {
            return Some(NOAUTH.to_owned());
        }
        let is_listening = self.version == Version::Two && self.is_subscribed();
        (is_listening && !WHILE_SUBSCRIBED.contains(&command)).then(|| {
            format!("ERR Can't execute '{command}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context")
        })
    }

    fn carry_out(
        &mut self,
        command: &str,
        words: &[Vec<u8>],
        me: &Me,
        view: View<'_>,
    ) -> Result<Vec<Reply>, Next> {
        let reply = match command {
            "sentinel" => self.sentinel(words, me, view),
            "ping" => self.ping(words),
            "echo" => Reply::Text(words[0].clone()),
            "subscribe" => return Ok(self.subscriptions.add(Kind::Channel, words)),
            "psubscribe" => return Ok(self.subscriptions.add(Kind::Pattern, words)),
            "unsubscribe" => return Ok(self.subscriptions.remove(Kind::Channel, words)),
            "punsubscribe" => return Ok(self.subscriptions.remove(Kind::Pattern, words)),
            "hello" => self.hello(words)?,
            "auth" => match words {
                [token] | [_, token] => {
                    return Err(Next::Prove(Login { token: shown(token), greeting: None }));
                }
                _ => Reply::error("ERR syntax error"),
            },
            "client" => self.client(words),
            "info" => info(words, me, view).into(),
            "role" => {
                let names = view.all().map(|(deployment, _)| deployment.master_name.as_str());
                Reply::List(vec!["sentinel".into(), Reply::List(names.map(Reply::from).collect())])
            }
            "command" => about_commands(words),
            "reset" => {
                let is_counted = self.is_counted;
                *self = Self { is_counted, ..Self::new(self.id, self.anybody.clone()) };
                Reply::word("RESET")
            }
            _ => return Err(Next::End),
        };
        Ok(vec![reply])
    }

    fn ping(&self, words: &[Vec<u8>]) -> Reply {
        let text = words.first().cloned();
        if words.len() > 1 {
            Reply::Error(wrong_number("ping"))
        } else if self.version == Version::Two && self.is_subscribed() {
            Reply::List(vec!["pong".into(), Reply::Text(text.unwrap_or_default())])
        } else {
            text.map_or(Reply::word("PONG"), Reply::Text)
        }
    }

    fn sentinel(&mut self, words: &[Vec<u8>], me: &Me, view: View<'_>) -> Reply {
        let subcommand = lower(&words[0]);
        let named = match subcommand.as_str() {
            "get-master-addr-by-name"
            | "master"
            | "replicas"
            | "slaves"
            | "sentinels"
            | "ckquorum" => true,
            "masters" | "myid" | "help" => false,
            changes if CHANGES.contains(&changes) => {
                return Reply::error(
                    "ERR this port tells who is primary, and changes nothing: ask the API of Reeve for that",
                );
            }
            _ => {
                let name = shown(&words[0]);
                return Reply::error(format!(
                    "ERR unknown subcommand '{name}'. Try SENTINEL HELP."
                ));
            }
        };
        if words.len() != 1 + usize::from(named) {
            return Reply::Error(wrong_number(&format!("sentinel|{subcommand}")));
        }
        if !named {
            return match subcommand.as_str() {
                "myid" => me.id.as_str().into(),
                "help" => Reply::List(SENTINEL_HELP.map(Reply::word).into()),
                _ => {
                    // Some clients find their primary through `SENTINEL MASTERS`.
                    self.ambiguous.extend(view.ambiguous());
                    let masters = view
                        .all()
                        .map(|(one, primary)| answers::master(one, primary, view.directory));
                    Reply::List(masters.collect())
                }
            };
        }
        let is_address = subcommand == "get-master-addr-by-name";
        let (found, outcome) = match view.find(&shown(&words[1])) {
            Found::One(deployment, primary) => (Some((deployment, primary)), Outcome::Named),
            Found::Nobody => (None, Outcome::Unknown),
            Found::Several(topologies) => {
                self.ambiguous.extend(topologies);
                (None, Outcome::Ambiguous)
            }
        };
        let outcome: &'static str = outcome.into();
        metrics::counter!("reeve_discovery_answers_total", "outcome" => outcome).increment(1);
        let Some((deployment, primary)) = found else {
            if !view.is_current {
                self.is_unsure = true;
                return Reply::error(
                    "IDONTKNOW this instance has no database, and no node confirms that it is primary",
                );
            }
            return if is_address { Reply::Nothing } else { Reply::error(NO_SUCH_MASTER) };
        };
        let siblings = &view.directory.siblings;
        match subcommand.as_str() {
            "get-master-addr-by-name" => answers::address(primary),
            "master" => answers::master(deployment, primary, view.directory),
            "sentinels" => Reply::List(siblings.iter().map(answers::sibling).collect()),
            "ckquorum" => answers::quorum(view, deployment),
            _ => {
                let replicas = deployment.replicas.iter();
                Reply::List(replicas.map(|replica| answers::replica(replica, primary)).collect())
            }
        }
    }

    fn hello(&mut self, words: &[Vec<u8>]) -> Result<Reply, Next> {
        let (mut greeting, mut token) = (Greeting::default(), None);
        if let Some((version, mut rest)) = words.split_first() {
            greeting.version = match version.as_slice() {
                b"2" => Some(Version::Two),
                b"3" => Some(Version::Three),
                other if shown(other).parse::<i64>().is_ok() => {
                    return Ok(Reply::error("NOPROTO unsupported protocol version"));
                }
                _ => {
                    return Ok(Reply::error(
                        "ERR Protocol version is not an integer or out of range",
                    ));
                }
            };
            while let Some((option, behind)) = rest.split_first() {
                rest = match (lower(option).as_str(), behind) {
                    ("auth", [_, secret, behind @ ..]) => {
                        token = Some(shown(secret));
                        behind
                    }
                    ("setname", [name, behind @ ..]) => {
                        greeting.name = Some(name.clone());
                        behind
                    }
                    _ => {
                        let option = shown(option);
                        let why = format!("ERR Syntax error in HELLO option '{option}'");
                        return Ok(Reply::Error(why));
                    }
                };
            }
        }
        if let Some(token) = token {
            return Err(Next::Prove(Login { token, greeting: Some(greeting) }));
        }
        if !self.viewer.may_ask() {
            return Ok(Reply::error(
                "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO <proto> AUTH <user> <pass> option can be used to authenticate the client and select the RESP protocol version at the same time",
            ));
        }
        Ok(self.greet(greeting))
    }

    fn greet(&mut self, greeting: Greeting) -> Reply {
        self.version = greeting.version.unwrap_or(self.version);
        self.name = greeting.name.unwrap_or(std::mem::take(&mut self.name));
        Reply::Map(vec![
            ("server", "redis".into()),
            ("version", REDIS.into()),
            ("proto", Reply::Number(if self.version == Version::Two { 2 } else { 3 })),
            ("id", Reply::Number(self.id)),
            ("mode", "sentinel".into()),
            ("modules", Reply::List(vec![])),
        ])
    }

    /// Completes `AUTH` or `HELLO` with the result of verifying the token.
    pub fn admit(&mut self, login: Login, viewer: Result<Viewer, String>, out: &mut Vec<u8>) {
        let reply = match (viewer, login.greeting) {
            (Ok(viewer), greeting) => {
                self.viewer = viewer;
                greeting.map_or(Reply::OK, |greeting| self.greet(greeting))
            }
            (Err(why), _) => Reply::Error(why),
        };
        reply.write(self.version, out);
    }

    fn client(&mut self, words: &[Vec<u8>]) -> Reply {
        match (lower(&words[0]).as_str(), &words[1..]) {
            ("setname", [name]) => {
                self.name.clone_from(name);
                Reply::OK
            }
            ("getname", []) if self.name.is_empty() => Reply::NoText,
            ("getname", []) => Reply::Text(self.name.clone()),
            // Clients report their library this way; it is ignored.
            ("setinfo", [_, _]) => Reply::OK,
            ("id", []) => Reply::Number(self.id),
            (known @ ("setname" | "getname" | "setinfo" | "id"), _) => {
                Reply::Error(wrong_number(&format!("client|{known}")))
            }
            _ => {
                let name = shown(&words[0]);
                Reply::error(format!("ERR unknown subcommand '{name}'. Try CLIENT HELP."))
            }
        }
    }

    /// Writes a message once for each matching subscription.
    pub fn hear(&self, news: &News, view: View<'_>, out: &mut Vec<u8>) {
        let copies = self.subscriptions.copies(news);
        // Clients get messages only about deployments they can resolve.
        if !copies.is_empty() && view.resolves_to(&news.master_name, news.topology) {
            copies.iter().for_each(|copy| copy.write(self.version, out));
        }
    }
}

/// The error for an invalid token.
#[must_use]
pub fn wrong_token() -> String {
    WRONGPASS.to_owned()
}

fn fits(count: i64, words: usize) -> bool {
    let words = i64::try_from(words).unwrap_or(i64::MAX);
    if count < 0 { words >= -count } else { words == count }
}

fn wrong_number(command: &str) -> String {
    format!("ERR wrong number of arguments for '{command}' command")
}

fn lower(word: &[u8]) -> String {
    shown(word).to_ascii_lowercase()
}

/// An argument as text, truncated. Valid names are short, and a prefix is enough for the rest.
fn shown(word: &[u8]) -> String {
    String::from_utf8_lossy(&word[..word.len().min(512)]).into_owned()
}

fn info(words: &[Vec<u8>], me: &Me, view: View<'_>) -> String {
    let wanted: Vec<String> = words.iter().map(|word| lower(word)).collect();
    let all = |name: &String| ["default", "all", "everything"].contains(&name.as_str());
    let has =
        |section: &str| wanted.is_empty() || wanted.iter().any(|name| all(name) || name == section);
    let mut text = String::new();
    if has("server") {
        let (id, port) = (&me.id, me.port);
        let reeve = env!("CARGO_PKG_VERSION");
        text += &format!(
            "# Server\r\nredis_version:{REDIS}\r\nredis_mode:sentinel\r\nreeve_version:{reeve}\r\nrun_id:{id}\r\ntcp_port:{port}\r\n\r\n"
        );
    }
    if has("sentinel") {
        let sentinels = view.directory.siblings.len() + 1;
        let masters = view.all().enumerate().map(|(number, (one, primary))| {
            let (name, at) = (&one.master_name, &primary.address);
            let status = if primary.is_down { "odown" } else { "ok" };
            let slaves = one.replicas.len();
            format!("master{number}:name={name},status={status},address={at},slaves={slaves},sentinels={sentinels}\r\n")
        });
        let masters: Vec<String> = masters.collect();
        text += &format!(
            "# Sentinel\r\nsentinel_masters:{}\r\nsentinel_tilt:0\r\nsentinel_tilt_since_seconds:-1\r\nsentinel_running_scripts:0\r\nsentinel_scripts_queue_length:0\r\nsentinel_simulate_failure_flags:0\r\n{}\r\n",
            masters.len(),
            masters.concat()
        );
    }
    text
}

/// The reply to `COMMAND`, which some clients use to discover the commands.
fn about_commands(words: &[Vec<u8>]) -> Reply {
    let described = |(name, count): &(&str, i64)| {
        let (flags, groups) = (vec![Reply::word("fast")], vec![Reply::word("@connection")]);
        Reply::List(vec![
            (*name).into(),
            Reply::Number(*count),
            Reply::Set(flags),
            Reply::Number(0),
            Reply::Number(0),
            Reply::Number(0),
            Reply::Set(groups),
            Reply::Set(vec![]),
            Reply::Set(vec![]),
            Reply::List(vec![]),
        ])
    };
    let Some((subcommand, names)) = words.split_first() else {
        return Reply::List(COMMANDS.iter().map(described).collect());
    };
    match lower(subcommand).as_str() {
        "count" => Reply::Number(COMMANDS.len() as i64),
        "list" => Reply::Set(COMMANDS.iter().map(|(name, _)| (*name).into()).collect()),
        "docs" => Reply::Map(vec![]),
        "info" => {
            let find = |name: &Vec<u8>| COMMANDS.iter().find(|(known, _)| *known == lower(name));
            let info = |name| find(name).map_or(Reply::NoText, described);
            Reply::List(names.iter().map(info).collect())
        }
        _ => {
            let name = shown(subcommand);
            Reply::error(format!("ERR unknown subcommand '{name}'. Try COMMAND HELP."))
        }
    }
}
