//! Signs that a node's settings, users or functions have changed. A server counts every command
//! that it runs, so one `INFO` shows whether the forty other questions are worth asking again.

use std::hash::{BuildHasher, RandomState};
use std::sync::{Mutex, MutexGuard, PoisonError};

use super::info::Info;
use reeve_domain::observed::statistics::{SlowCommand, Statistics};

/// The fields of `INFO` that change with something that only a whole look reads. Servers before
/// 7.0 count no subcommands.
const OF_CHANGES: [&str; 26] = [
    "cmdstat_acl",
    "cmdstat_acl|deluser",
    "cmdstat_acl|load",
    "cmdstat_acl|setuser",
    "cmdstat_cluster|migrateslots",
    "cmdstat_config",
    "cmdstat_config|resetstat",
    "cmdstat_config|rewrite",
    "cmdstat_config|set",
    "cmdstat_debug",
    "cmdstat_function|delete",
    "cmdstat_function|flush",
    "cmdstat_function|load",
    "cmdstat_function|restore",
    "cmdstat_module",
    "cmdstat_module|load",
    "cmdstat_module|loadex",
    "cmdstat_module|unload",
    "cmdstat_slowlog",
    "cmdstat_slowlog|reset",
    "master_host",
    "master_port",
    "master_replid",
    "number_of_functions",
    "role",
    "run_id",
];

/// The commands that may leave keys in a slot of another node.
const OF_ARRIVALS: [&str; 3] = ["asking", "restore-asking", "cluster|setslot"];

/// The time that the fastest command of interest in the slow log takes.
const SLOW_MICROSECONDS: u64 = super::slow_log::LONG_MS * 1000;

/// What one connection remembers of the signs.
#[derive(Default)]
pub(super) struct Signs {
    /// Keyed for this connection, so that a new one counts as a change.
    hasher: RandomState,
    noted: Mutex<Noted>,
}

#[derive(Default)]
struct Noted {
    /// The sign at the end of the last whole look.
    sign: Option<u64>,
    busy_microseconds: u64,
    slow_commands: Vec<SlowCommand>,
    slow_log_goes_on: bool,
}

impl Signs {
    /// `None` if the node does not show its counts.
    pub fn sign(&self, info: &Info) -> Option<u64> {
        info.get("cmdstat_info")?;
        Some(self.hasher.hash_one(OF_CHANGES.map(|name| info.get(name))))
    }

    /// Whether anything may have changed since the last whole look.
    pub fn is_new(&self, sign: Option<u64>) -> bool {
        sign.is_some() && self.noted().sign != sign
    }

    pub fn note_whole_look(&self, sign: Option<u64>) {
        self.noted().sign = sign;
    }

    /// Whether all commands since the last look have together taken as long as a slow one.
    pub fn may_have_stalled(&self, info: &Info) -> bool {
        let now = info.busy_microseconds();
        let before = std::mem::replace(&mut self.noted().busy_microseconds, now);
        now.abs_diff(before) >= SLOW_MICROSECONDS
    }

    pub fn note_slow_log(&self, commands: Vec<SlowCommand>, goes_on: bool) {
        let mut noted = self.noted();
        (noted.slow_commands, noted.slow_log_goes_on) = (commands, goes_on);
    }

    /// Fills in the slow log as it was read last.
    pub fn recall_slow_log(&self, statistics: &mut Statistics) {
        let noted = self.noted();
        statistics.slow_commands.clone_from(&noted.slow_commands);
        statistics.slow_log_goes_on = noted.slow_log_goes_on;
    }

    fn noted(&self) -> MutexGuard<'_, Noted> {
        self.noted.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Whether the questions of a whole look change the sign themselves.
pub(super) fn counts_own_questions(info: &Info) -> bool {
    !info.commands().any(|name| name.contains('|'))
}

/// How many commands may have brought keys of other nodes' slots; `None` if the node does not say.
pub(super) fn arrivals(info: &Info) -> Option<u64> {
    info.get("cmdstat_info")?;
    Some(OF_ARRIVALS.iter().map(|name| info.calls(name)).fold(0, u64::wrapping_add))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_commands_that_change_something_change_the_sign() {
        let signs = Signs::default();
        let sign = |more: &str| signs.sign(&Info::parse(&format!("cmdstat_info:calls=1\n{more}")));
        assert_eq!(sign(""), sign("cmdstat_config|get:calls=9\ncmdstat_set:calls=2"));
        assert_ne!(sign(""), sign("cmdstat_config|set:calls=1"));
        assert_eq!(signs.sign(&Info::parse("role:master")), None);
    }
}
