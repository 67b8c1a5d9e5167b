//! A server counts the commands that failed while it loaded its append-only file together with those from its primary.
//! Only the latter set a replica apart: after loading that file, it takes a full copy.
//!
//! They can be told apart because loading does not count in the statistics per command.

use std::collections::BTreeMap;

use super::info::Info;
use reeve_domain::observed::report::Report;

/// Errors that only a command which has run can give.
const DATA_ERRORS: [&str; 4] = ["BUSYKEY", "WRONGTYPE", "BUSYGROUP", "NOGROUP"];
/// Commands that touch no key, and so give none of those errors.
const KEYLESS: [&str; 7] = ["acl", "auth", "client", "cluster", "config", "hello", "psync"];

pub(super) fn may_have_some(report: &Report) -> bool {
    let statistics = &report.statistics;
    statistics.rejected_writes > 0 && data_errors(&statistics.errors) > 0
}

/// How many of the `errors` came from loading, at least.
pub(super) fn count(errors: &BTreeMap<String, u64>, command_stats: &str) -> u64 {
    let info = Info::parse(command_stats);
    let mut failures = info.failed_calls().peekable();
    if failures.peek().is_none() {
        return 0;
    }
    failures
        .filter(|(command, _)| !KEYLESS.contains(&command.split('|').next().unwrap_or_default()))
        .fold(data_errors(errors), |left, (_, failed)| left.saturating_sub(failed))
}

fn data_errors(errors: &BTreeMap<String, u64>) -> u64 {
    DATA_ERRORS.iter().filter_map(|code| errors.get(*code).copied()).fold(0, u64::saturating_add)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn errors_that_no_command_accounts_for_came_from_loading() {
        let errors = [("BUSYKEY".to_owned(), 5), ("ERR".to_owned(), 9)].into();
        let stats = "cmdstat_restore-asking:calls=7,usec=1,rejected_calls=0,failed_calls=2\r\n\
                     cmdstat_cluster|forget:calls=9,usec=1,rejected_calls=0,failed_calls=9\r\n";
        assert_eq!(count(&errors, stats), 3);
        assert_eq!(count(&errors, ""), 0);
    }
}
