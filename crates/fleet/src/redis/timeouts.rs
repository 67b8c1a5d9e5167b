//! How long Reeve waits for a node.

use std::time::Duration;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Timeouts {
    /// To connect and log in.
    pub connect: Duration,
    /// For the answers to a look.
    pub look: Duration,
    /// For the replies to commands. A command that takes longer may still run, so its node is
    /// barred until it answers again. Pipelines set their own time-out.
    pub send: Duration,
}

impl Default for Timeouts {
    fn default() -> Self {
        Self {
            connect: Duration::from_secs(1),
            look: Duration::from_millis(800),
            send: Duration::from_secs(10),
        }
    }
}
