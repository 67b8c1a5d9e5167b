//! Answers the checks of HAProxy: `HAPROXY <topology> write|read <node> <token>` is an agent check, and
//! `HAPROXY <topology> file <fingerprint> <token>` asks whether this instance can answer those.
//!
//! HAProxy reads one line, so the token comes with the question, and the answer is no RESP. It acts on each word that it
//! knows before a `#`.

use super::directory::{Deployment, View};
use super::requests::Words;
use crate::domain::model::id::TopologyId;
use crate::domain::model::node::Address;

/// The weight says the same as the word. Only it survives a reload, in HAProxy's state file.
const UP: &str = "up 100%\n";
const DOWN: &str = "down 0%\n";
const GONE: &str = "down 0% #no such topology for this token\n";
const READY: &str = "ready\n";
/// These leave a server as it is.
const NO_TOPOLOGY: &str = "#no such topology for this token\n";
const UNSURE: &str = "#no node confirms that it is primary\n";
pub const NO_TOKEN: &str = "#the token is not accepted\n";

#[derive(Debug, PartialEq, Eq)]
pub struct Check {
    topology: String,
    question: Question,
    /// Empty for a topology that is open to clients without a token.
    pub token: String,
}

#[derive(Debug, PartialEq, Eq)]
enum Question {
    Write(Address),
    Read(Address),
    File(String),
}

impl Check {
    /// `None` if the request is no such check.
    #[must_use]
    pub fn of(words: &Words) -> Option<Self> {
        let [command, topology, question, about, token] = &words[..] else { return None };
        if !command.eq_ignore_ascii_case(b"haproxy") {
            return None;
        }
        let text = |word: &[u8]| String::from_utf8_lossy(word).into_owned();
        let question = match &question[..] {
            b"write" => Question::Write(text(about).parse().ok()?),
            b"read" => Question::Read(text(about).parse().ok()?),
            b"file" => Question::File(text(about)),
            _ => return None,
        };
        Some(Self { topology: text(topology), question, token: text(token) })
    }

    #[must_use]
    pub fn answer(&self, view: View<'_>) -> &'static str {
        let Some(deployment) = view.topology(&self.topology) else {
            // Its nodes may be somebody else's soon. HAProxy takes answers only from an instance that is ready.
            return match self.question {
                _ if !view.is_sure_of_absence(&self.topology) => NO_TOPOLOGY,
                Question::File(_) => READY,
                Question::Write(_) | Question::Read(_) => GONE,
            };
        };
        if !view.is_sure_of(deployment) {
            return UNSURE;
        }
        let is_up = match &self.question {
            Question::File(_) => return READY,
            Question::Write(node) => deployment.primary.as_ref().is_some_and(|p| p.node == *node),
            Question::Read(node) => serves_reads(deployment, node),
        };
        if is_up { UP } else { DOWN }
    }

    /// The topology, if the check comes from a file that no longer fits it.
    #[must_use]
    pub fn outdated(&self, view: View<'_>) -> Option<TopologyId> {
        let Question::File(fingerprint) = &self.question else { return None };
        let deployment = view.topology(&self.topology)?;
        (deployment.haproxy_fingerprint != *fingerprint).then_some(deployment.topology)
    }
}

fn serves_reads(deployment: &Deployment, node: &Address) -> bool {
    let mut servers = deployment.replicas.iter().map(|replica| &replica.server);
    servers.any(|server| server.node == *node && !server.is_down)
}
