//! Whether a node's host name still leads to the server that a connection was opened to. Clients look the name up again
//! when they reconnect, while Reeve's connections stay open for months.

use std::io;
use std::net::{IpAddr, SocketAddr};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use tokio::net::lookup_host;
use tokio::sync::Semaphore;

use reeve_domain::model::node::Address;

const EVERY: Duration = Duration::from_secs(10);
/// Each lookup blocks a thread, for many seconds while DNS is down. Other work needs those threads too.
static LOOKUPS: Semaphore = Semaphore::const_new(16);
/// Consecutive lookups without an address after which a name counts as gone.
const FAILURES: u32 = 3;

/// The lookups that accompany one open connection. They run in the background, so no look waits for them.
pub(super) struct NameCheck(Arc<Mutex<State>>);

struct State {
    /// When the last lookup ended; `None` while one runs.
    ended: Option<Instant>,
    has_moved: bool,
    failures: u32,
}

impl NameCheck {
    /// For a connection that was opened just now.
    pub fn new() -> Self {
        let state = State { ended: Some(Instant::now()), has_moved: false, failures: 0 };
        Self(Arc::new(Mutex::new(state)))
    }

    /// Whether the name has led to other addresses than `ip`. Starts the next lookup when it is due.
    pub fn has_moved(&self, node: &Address, ip: IpAddr) -> bool {
        let mut state = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if node.has_name() && state.ended.take_if(|ended| ended.elapsed() >= EVERY).is_some() {
            let (shared, node) = (self.0.clone(), node.clone());
            tokio::spawn(async move {
                let _turn = LOOKUPS.acquire().await;
                let found = lookup_host((node.host(), node.port())).await.map(Iterator::collect);
                shared.lock().unwrap_or_else(PoisonError::into_inner).note(found, ip);
            });
        }
        state.has_moved
    }

    /// Whether the name is known to lead nowhere. The connection is kept then, since the server still runs.
    pub fn is_gone(&self) -> bool {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).failures >= FAILURES
    }
}

impl State {
    fn note(&mut self, found: io::Result<Vec<SocketAddr>>, ip: IpAddr) {
        self.ended = Some(Instant::now());
        // A DNS server that does not answer Reeve says nothing about the name.
        if found.as_ref().is_err_and(|error| !is_unknown_name(error)) {
            return;
        }
        let found = found.unwrap_or_default();
        self.failures = if found.is_empty() { self.failures.saturating_add(1) } else { 0 };
        self.has_moved = !found.is_empty() && found.iter().all(|socket| socket.ip() != ip);
    }
}

/// The standard library passes on only the C library's words for `EAI_NONAME` and `EAI_NODATA`.
fn is_unknown_name(error: &io::Error) -> bool {
    let message = error.to_string();
    ["not known", "No address associated", "does not resolve"]
        .iter()
        .any(|words| message.contains(words))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_definite_answer_makes_a_name_gone() {
        let answers =
            [("Name or service not known", true), ("Temporary failure in name resolution", false)];
        for (answer, is_gone) in answers {
            let check = NameCheck::new();
            for _ in 0..FAILURES {
                check.0.lock().unwrap().note(Err(io::Error::other(answer)), [127, 0, 0, 1].into());
            }
            assert_eq!(check.is_gone(), is_gone, "{answer}");
        }
    }
}
