//! Who leads a shard, as far as it can be seen, and by what that was told.

use std::fmt;

use crate::domain::model::node::Address;

/// Who is primary of a shard, as far as it can be seen.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Primary {
    Settled(Address),
    /// Several claim it, and nothing decides between them.
    Contested(Vec<Address>),
    None,
}

/// What a [`Primary`] was told by.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Why {
    /// It says so, and no other member does.
    OnlyClaimant,
    /// Several say so, and a majority shows the one with the greatest configuration epoch.
    GreatestEpoch,
    /// The Sentinels name it, and it says so itself.
    NamedBySentinels,
    /// Several say so, and the others have no data, no replica, or were replaced by it.
    OnlyOneWithData,
    /// All members say so, and none has data or a replica.
    FirstOfEmpty,
    /// Several say so, each with something that speaks for it.
    SeveralClaimants,
    /// No member says so.
    NoClaimant,
    /// Whoever says so has neither data nor a replica, and may be a node that came back empty.
    NothingSpeaksForIt,
    /// Whoever says so has data, but the replicas have that of a member which does not answer.
    ReplicasHaveOtherData,
}

impl Primary {
    #[must_use]
    pub fn settled(&self) -> Option<&Address> {
        match self {
            Self::Settled(address) => Some(address),
            Self::Contested(_) | Self::None => None,
        }
    }
}

impl fmt::Display for Why {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::OnlyClaimant => "it says that it is primary, and no other member does",
            Self::GreatestEpoch => "a majority shows it with the greatest configuration epoch",
            Self::NamedBySentinels => "the Sentinels name it, and it says so itself",
            Self::OnlyOneWithData => {
                "of those that say that they are primary it alone has data or replicas"
            }
            Self::FirstOfEmpty => "all members are empty primaries, and it is listed first",
            Self::SeveralClaimants => {
                "several members say that they are primary, and nothing decides between them"
            }
            Self::NoClaimant => "no member that answers says that it is primary",
            Self::NothingSpeaksForIt => {
                "the members that say that they are primary have neither data nor replicas"
            }
            Self::ReplicasHaveOtherData => {
                "the member that says that it is primary has other data than the replicas"
            }
        })
    }
}
