//! Decides the next action of a non-cluster hand-over from both nodes' replication state.
//!
//! With writes paused, the old primary reports its offset. Once the successor reaches it, the old
//! primary is demoted, and only then is the successor promoted. So there are never two primaries,
//! and no write is lost. Each action is safe wherever the previous one stopped, so the hand-over
//! can be interrupted and restarted at any point.

use super::node_requests::ReplicationInfo;
use crate::model::Address;
use crate::observed::aliases::names;
use crate::observed::{Observation, Role};

/// The two nodes, and what was seen of them: they may know each other by other addresses.
#[derive(Debug, Clone, Copy)]
pub struct Pair<'a> {
    pub from: &'a Address,
    pub to: &'a Address,
    pub seen: &'a Observation,
}

/// A write pause on the old primary, with the replication offset at its start.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct WritePause {
    pub offset: u64,
    /// Time since the pause started.
    pub waited_ms: u64,
    /// The maximum length of the pause.
    pub length_ms: u64,
}

impl WritePause {
    /// How long the successor may take to catch up.
    fn catch_up_ms(self) -> u64 {
        self.length_ms * 3 / 10
    }

    /// Whether enough of the pause remains to demote the old primary.
    fn is_long_enough(self) -> bool {
        self.length_ms.saturating_sub(self.waited_ms) >= self.length_ms / 5
    }
}

/// What is to be done next.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum HandOverAction {
    /// Pause writes on the old primary.
    PauseWrites,
    /// Poll the successor's offset again.
    AskAgain,
    /// Make the old primary a replica: of the new one, or under Sentinels of itself.
    Demote,
    Promote,
    /// The old primary was demoted but has writes that the successor lacks: promote it again.
    GiveBack,
    Done,
    /// Abort for this reason. The old primary keeps its role.
    GiveUp(String),
}

/// The next action of a hand-over in which the old primary takes part.
#[must_use]
pub fn graceful(
    pair: Pair,
    from: &ReplicationInfo,
    to: &ReplicationInfo,
    pause: Option<WritePause>,
) -> HandOverAction {
    // If both are primaries, the successor was not promoted: it has restarted.
    if to.role == Role::Primary && from.role != Role::Primary {
        return HandOverAction::Done;
    }
    let follows = |info: &ReplicationInfo, other: &Address| {
        info.replication.primary.as_ref().is_some_and(|primary| names(primary, other, pair.seen))
    };
    if !follows(to, pair.from) {
        return HandOverAction::GiveUp(format!(
            "{} does not follow {} any more",
            pair.to, pair.from
        ));
    }
    // Offsets of two histories say nothing, and a link shows as up for a moment after its primary has restarted.
    let is_continued = from.replication.before.as_ref().is_some_and(|fork| {
        fork.replid == to.replication.replid && to.replication.offset < fork.offset
    });
    if from.role == Role::Primary
        && from.replication.replid != to.replication.replid
        && !is_continued
    {
        return HandOverAction::GiveUp(format!(
            "{} has not replicated the present data of {}",
            pair.to, pair.from
        ));
    }
    let behind = from.replication.offset.saturating_sub(to.replication.offset);
    match (from.role, pause) {
        (Role::Primary, None) => HandOverAction::PauseWrites,
        (Role::Primary, Some(pause)) if !pause.is_long_enough() => {
            HandOverAction::GiveUp(format!("writes could not wait long enough for {}", pair.to))
        }
        (Role::Primary, Some(pause)) if to.replication.offset >= pause.offset => {
            HandOverAction::Demote
        }
        (Role::Primary, Some(pause)) if pause.waited_ms > pause.catch_up_ms() => {
            HandOverAction::GiveUp(format!(
                "{} did not catch up within {} ms while writes waited",
                pair.to,
                pause.catch_up_ms()
            ))
        }
        (Role::Primary, Some(_)) => HandOverAction::AskAgain,
        (Role::Replica, _)
            if !follows(from, pair.to)
                && !follows(from, pair.from)
                && !from.replication.follows_itself =>
        {
            HandOverAction::GiveUp(format!("{} was made a replica of another node", pair.from))
        }
        (Role::Replica, _) if behind == 0 => HandOverAction::Promote,
        (Role::Replica, Some(pause)) if pause.waited_ms <= pause.catch_up_ms() => {
            HandOverAction::AskAgain
        }
        (Role::Replica, _) => HandOverAction::GiveBack,
        (Role::Sentinel, _) => HandOverAction::GiveUp(format!("{} is a Sentinel", pair.from)),
    }
}

/// How long a new primary may be without any replica. Replicas try to connect once a second.
pub const REPLICA_WITHIN_MS: u64 = 3_000;

/// What becomes of a new primary that refuses writes until replicas follow it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Trial {
    Passed,
    Undecided,
    /// No replica has connected, so the old primary is to take over again.
    Failed,
}

/// Judges a new primary by its replicas. One that is still syncing counts: it has connected.
#[must_use]
pub fn trial(new: &ReplicationInfo, waited_ms: u64) -> Trial {
    if !new.replication.replicas.is_empty() {
        Trial::Passed
    } else if waited_ms < REPLICA_WITHIN_MS {
        Trial::Undecided
    } else {
        Trial::Failed
    }
}

/// The next action of a forced hand-over. The old primary is demoted if it is reachable.
#[must_use]
pub fn forced(pair: Pair, from: Option<&ReplicationInfo>, to: &ReplicationInfo) -> HandOverAction {
    let leads = |info: &&ReplicationInfo| info.role == Role::Primary;
    match (from.filter(leads), to.role) {
        (Some(_), _) => HandOverAction::Demote,
        (None, Role::Primary) => HandOverAction::Done,
        (None, Role::Replica) => HandOverAction::Promote,
        (None, Role::Sentinel) => HandOverAction::GiveUp(format!("{} is a Sentinel", pair.to)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::observed::report::Replication;

    fn info(role: Role, follows: Option<&str>, offset: u64) -> ReplicationInfo {
        let primary = follows.map(|a| a.parse().unwrap());
        ReplicationInfo {
            role,
            replication: Replication { primary, offset, ..Replication::default() },
        }
    }

    fn next(
        from: &ReplicationInfo,
        to: &ReplicationInfo,
        pause: Option<(u64, u64)>,
    ) -> HandOverAction {
        let (a, b): (Address, Address) = ("a:1".parse().unwrap(), "b:1".parse().unwrap());
        let pause =
            pause.map(|(offset, waited_ms)| WritePause { offset, waited_ms, length_ms: 5_000 });
        let seen = Observation::default();
        graceful(Pair { from: &a, to: &b, seen: &seen }, from, to, pause)
    }

    #[test]
    fn no_two_are_primary_on_the_way() {
        let (lead, behind) = (info(Role::Primary, None, 90), info(Role::Replica, Some("a:1"), 80));
        let level = info(Role::Replica, Some("a:1"), 90);
        let let_go = info(Role::Replica, Some("b:1"), 90);
        assert_eq!(next(&lead, &behind, None), HandOverAction::PauseWrites);
        assert_eq!(next(&lead, &behind, Some((90, 10))), HandOverAction::AskAgain);
        assert_eq!(next(&lead, &level, Some((90, 10))), HandOverAction::Demote);
        assert_eq!(next(&let_go, &level, None), HandOverAction::Promote);
        assert_eq!(next(&let_go, &info(Role::Primary, None, 90), None), HandOverAction::Done);
        let restarted = info(Role::Primary, None, 0);
        assert!(matches!(next(&lead, &restarted, None), HandOverAction::GiveUp(_)));
    }

    #[test]
    fn what_one_has_alone_is_not_given_up() {
        let let_go = info(Role::Replica, Some("b:1"), 104);
        let short = info(Role::Replica, Some("a:1"), 90);
        assert_eq!(next(&let_go, &short, Some((90, 10))), HandOverAction::AskAgain);
        assert_eq!(next(&let_go, &short, Some((90, 1_600))), HandOverAction::GiveBack);
        assert_eq!(next(&let_go, &short, None), HandOverAction::GiveBack);
    }

    #[test]
    fn offsets_of_two_histories_are_not_compared() {
        let (restarted, mut ahead) =
            (info(Role::Primary, None, 10), info(Role::Replica, Some("a:1"), 90));
        ahead.replication.replid = "before the restart".to_owned();
        assert!(matches!(next(&restarted, &ahead, Some((10, 1))), HandOverAction::GiveUp(_)));
    }

    #[test]
    fn writes_do_not_wait_for_ever() {
        let (lead, behind) = (info(Role::Primary, None, 90), info(Role::Replica, Some("a:1"), 80));
        for waited in [1_600, 4_500] {
            assert!(matches!(next(&lead, &behind, Some((90, waited))), HandOverAction::GiveUp(_)));
        }
        let level = info(Role::Replica, Some("a:1"), 90);
        assert!(matches!(next(&lead, &level, Some((90, 4_500))), HandOverAction::GiveUp(_)));
    }
}
