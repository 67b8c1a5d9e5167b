//! The observed primary of a shard, and how it was determined.

use std::fmt;

use crate::model::node::Address;

/// Who is primary of a shard, as far as it can be seen.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Primary {
    Settled(Address),
    /// Several claim it, and nothing decides between them.
    Contested(Vec<Address>),
    None,
}

/// How a [`Primary`] was determined. A claimant is a member that reports the primary role.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Why {
    /// There is only one claimant.
    OnlyClaimant,
    /// Of several claimants it has the highest config epoch, and a majority confirms it.
    GreatestEpoch,
    /// The claimants serve different slots, and it has more of the shard's than any other.
    MostSlots,
    /// The Sentinels name it, and it is a claimant.
    NamedBySentinels,
    /// The other claimants have neither data nor a replica, or were replaced by it.
    OnlyOneWithData,
    /// All members are claimants, and none has data or a replica.
    FirstOfEmpty,
    /// Several claimants are credible.
    SeveralClaimants,
    /// No member reports the primary role.
    NoClaimant,
    /// The claimants have neither data nor a replica, and may have restarted empty.
    NothingSpeaksForIt,
    /// The claimant has data, but not that of the unreachable member that led last.
    ClaimantHasOtherData,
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
            Self::MostSlots => "a majority shows it with most of the shard's slots",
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
            Self::ClaimantHasOtherData => {
                "the member that says that it is primary has other data than the last primary"
            }
        })
    }
}
