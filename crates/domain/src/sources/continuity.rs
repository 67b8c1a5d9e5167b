//! Whether a standby may be synced anew from its source, or has data that the source has lost.

use crate::model::backup::Position;
use crate::model::text::grouped;
use crate::observed::ledger::key_counts::looks_emptied;

/// The replication history of one shard of a source.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Lineage {
    pub history: String,
    /// The last position of the history that it has left in a failover or restart, if it knows that.
    pub fork: Option<Position>,
}

/// What a standby holds of one shard of its source.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct StandbyShard {
    pub keys: u64,
    /// Where its newest writes stood in the source's streams. There are several if slots have moved at the source.
    pub last_writes: Vec<Position>,
    /// The positions up to which a safety copy has its data.
    pub saved: Vec<Position>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Continuity {
    /// The source has had every write that the standby has, or a safety copy has them.
    Continued,
    /// Nothing shows whether the source has had the writes at these positions, so they are to be saved first.
    Unproven(Vec<Position>),
    Diverged(Divergence),
}

/// How a source shows that it has lost data.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Divergence {
    /// It went on from an earlier point of its history, as after a start from an old snapshot.
    LostWrites,
    LostKeys {
        held: u64,
        left: u64,
    },
}

impl Divergence {
    #[must_use]
    pub fn words(self) -> String {
        match self {
            Self::LostWrites => {
                "the source has lost writes that the copy has, in a restart or a failover"
                    .to_owned()
            }
            Self::LostKeys { held, left } => format!(
                "the source may have lost its data: it has {} keys where the copy has {}",
                grouped(left),
                grouped(held)
            ),
        }
    }
}

fn includes(later: &Position, earlier: &Position) -> bool {
    later.history == earlier.history && later.offset >= earlier.offset
}

/// `source` has the histories of all shards of the source, and `source_keys` counts those of this one.
#[must_use]
pub fn judge(standby: &StandbyShard, source: &[Lineage], source_keys: u64) -> Continuity {
    if standby.keys == 0 {
        return Continuity::Continued;
    }
    if looks_emptied(standby.keys, source_keys) {
        return Continuity::Diverged(Divergence::LostKeys {
            held: standby.keys,
            left: source_keys,
        });
    }
    let nowhere = [Position { history: String::new(), offset: 0 }];
    let writes = if standby.last_writes.is_empty() { &nowhere } else { &standby.last_writes[..] };
    let forks = || source.iter().filter_map(|lineage| lineage.fork.as_ref());
    let mut unproven = Vec::new();
    for write in writes {
        if source.iter().any(|lineage| lineage.history == write.history)
            || forks().any(|fork| includes(fork, write))
        {
            continue;
        }
        if forks().any(|fork| fork.history == write.history) {
            return Continuity::Diverged(Divergence::LostWrites);
        }
        if !standby.saved.iter().any(|saved| includes(saved, write)) {
            unproven.push(write.clone());
        }
    }
    if unproven.is_empty() { Continuity::Continued } else { Continuity::Unproven(unproven) }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn position() -> impl Strategy<Value = Position> {
        ("[ab]", 0..4_u64).prop_map(|(history, offset)| Position { history, offset })
    }

    proptest! {
        #[test]
        fn keys_are_replaced_only_if_the_source_or_a_safety_copy_has_each_write(
            last_writes in prop::collection::vec(position(), 0..3),
            saved in prop::collection::vec(position(), 0..2),
            history in "[abc]",
            fork in prop::option::of(position()),
        ) {
            let source = [Lineage { history: history.clone(), fork: fork.clone() }];
            let mut standby = StandbyShard { keys: 1000, last_writes: last_writes.clone(), saved };
            match judge(&standby, &source, 1000) {
                Continuity::Continued => {
                    let mut holders = standby.saved.clone();
                    holders.extend(fork);
                    holders.push(Position { history, offset: u64::MAX });
                    let is_held = |write| holders.iter().any(|holder| includes(holder, write));
                    prop_assert!(!last_writes.is_empty() && last_writes.iter().all(is_held));
                }
                Continuity::Unproven(positions) => {
                    standby.saved.extend(positions);
                    prop_assert_eq!(judge(&standby, &source, 1000), Continuity::Continued);
                }
                Continuity::Diverged(_) => {
                    let is_lost = |write: &Position| {
                        fork.iter().any(|it| it.history == write.history && it.offset < write.offset)
                    };
                    prop_assert!(last_writes.iter().any(is_lost));
                }
            }
        }
    }

    #[test]
    fn an_emptied_source_is_not_followed_whatever_its_history() {
        let write = Position { history: "a".to_owned(), offset: 7 };
        let standby = StandbyShard { keys: 500, last_writes: vec![write], saved: vec![] };
        let source = [Lineage { history: "a".to_owned(), fork: None }];
        let lost = Divergence::LostKeys { held: 500, left: 3 };
        assert_eq!(judge(&standby, &source, 3), Continuity::Diverged(lost));
    }
}
