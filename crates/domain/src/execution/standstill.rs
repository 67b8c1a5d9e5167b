//! How long the source of a migration may block on an unresponsive target.
//!
//! `MIGRATE` blocks the whole server until the target replies or it times out, and the timeouts of
//! pipelined commands add up. Beyond the cluster's node timeout, the source itself would be marked
//! as failed. So all commands in flight share a quarter of that timeout.

/// Commands in flight share the node timeout divided by this.
const PART: u64 = 4;
/// The minimum timeout per command: a busy machine replies no faster.
const LEAST_MS: u64 = 200;
/// The maximum timeout per command, ample for any reply.
pub const MOST_MS: u64 = 5000;

/// The total time that the commands of a batch may block on an unresponsive target.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Standstill {
    total_ms: u64,
}

impl Standstill {
    /// Derives the budget from the node timeout. With TLS between nodes, servers try each command
    /// twice.
    #[must_use]
    pub fn of(node_timeout_ms: i64, tls: bool) -> Self {
        let timeout = u64::try_from(node_timeout_ms).unwrap_or(0);
        let tries = if tls { 2 } else { 1 };
        Self { total_ms: timeout / PART / tries }
    }

    /// How many slots a batch may have. Each needs its own command.
    #[must_use]
    pub fn slots_at_once(self) -> usize {
        usize::try_from(self.total_ms / LEAST_MS).unwrap_or(usize::MAX).max(1)
    }

    /// The timeout per command in a batch of `commands`, in milliseconds.
    #[must_use]
    pub fn each_ms(self, commands: usize) -> u64 {
        (self.total_ms / commands.max(1) as u64).clamp(LEAST_MS, MOST_MS)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_frozen_target_never_fails_its_source() {
        for timeout in [2_000, 5_000, 15_000, 60_000] {
            for tls in [false, true] {
                let standstill = Standstill::of(timeout, tls);
                let tries = if tls { 2 } else { 1 };
                for slots in 1..=standstill.slots_at_once() {
                    let all = standstill.each_ms(slots) * slots as u64 * tries;
                    assert!(all * 2 < timeout.unsigned_abs(), "{timeout} {tls} {slots}: {all} ms");
                }
            }
        }
    }
}
