//! Full copies that are begun again and again, in each mode.

use std::collections::BTreeMap;
use std::time::Duration;

use super::all_modes::one_of_each;
use crate::diagnosis::Rule;
use crate::diagnosis::rule::Evidence;
use crate::model::policy::Policy;
use crate::observed::shard_state::{ReplicaState, ShardState};

/// After how many seconds it is told in each mode, where one of two replicas has no link all the time.
fn told_after(is_copying: bool, begun: fn(u64) -> u64) -> [Option<u64>; 3] {
    one_of_each().map(|(wanted, mut seen)| {
        let mut shards = ShardState::all(&wanted.layout, &seen);
        shards[0].replicas[0].state =
            if is_copying { ReplicaState::Syncing } else { ReplicaState::LinkDown };
        let mut rule = Rule::EndlessFullCopies.diagnosis();
        (0..3600).step_by(10).find(|seconds| {
            let primary = seen.report_mut(shards[0].primary.settled().unwrap()).unwrap();
            primary.statistics.full_syncs = begun(*seconds);
            let found = rule.findings(&Evidence {
                now: chrono::DateTime::UNIX_EPOCH,
                at: Duration::from_secs(*seconds),
                wanted: &wanted,
                seen: &seen,
                shards: &shards,
                leavers: &BTreeMap::new(),
                plan_active: false,
                plan_running: false,
                policy: &Policy::default(),
                key_report: None,
                name_is_ambiguous: false,
                haproxy_is_outdated: false,
                free_in_low_pool: None,
                backups: None,
                copy: None,
            });
            !found.unwrap().is_empty()
        })
    })
}

#[test]
fn copies_that_fail_only_after_minutes_are_told() {
    assert_eq!(told_after(true, |seconds| seconds.div_ceil(300)), [Some(910); 3]);
}

#[test]
fn copies_that_others_took_are_no_loop() {
    assert_eq!(told_after(true, |seconds| seconds.min(3)), [None; 3]);
    assert_eq!(told_after(false, |seconds| seconds.div_ceil(300)), [None; 3]);
}
