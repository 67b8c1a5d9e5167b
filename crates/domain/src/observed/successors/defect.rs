//! What can be wrong with a successor, and the table of what follows from it.

use strum::EnumIter;

use crate::model::terms::FailoverMethod;

/// Who promotes a replica, and whether its primary is asked.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Promotion {
    /// The primary hands over. Nothing may be lost, and clients must notice nothing.
    Graceful,
    /// A person goes on without the primary, and accepts what the preview shows.
    Forced,
    /// Reeve does. A topology's policy accepts the loss of the last writes, and of no more.
    Automatic,
}

impl From<FailoverMethod> for Promotion {
    fn from(method: FailoverMethod) -> Self {
        if method.is_forced() { Self::Forced } else { Self::Graceful }
    }
}

/// A refusal names the first defect in this order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, EnumIter)]
pub enum Defect {
    Unseen,
    Loading,
    FollowsAtOtherAddress,
    NoReplica,
    TakesFullCopy,
    NeverPromoted,
    PrimaryUnseen,
    NoLink,
    CopiesFormerServer,
    Lags,
    AnnouncesBorrowedAddress,
    MistakenForAnother,
    CouldNotServe,
    RefusesReplicas,
    WouldLoseKeys,
    CutOffFromVoters,
    Forgotten,
    BarredFromElections,
    Empty,
    HasNotKeptKeys,
    NeverSynced,
    ForeignData,
    CutOffLongBefore,
    MinuteBehind,
    Chained,
    WouldEvictLastingKeys,
    LacksStoredKeys,
    LacksAppendedKeys,
    LacksOldWrites,
    LacksKeysOfOthers,
    CutOffBeforeOthers,
    Unelectable,
    WouldEvict,
    Unfaithful,
    LocksClientsOut,
    PersistsLess,
}

/// Which promotions a defect rules out.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Bars {
    All,
    Graceful,
    Automatic,
    None,
}

/// What a defect costs among the replicas that are not ruled out, the worst last.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Drawback {
    Persistence,
    Logins,
    Service,
    Writes,
    /// This and the next count only while a replica without them is close behind; otherwise they are the smaller loss.
    Barred,
    Eviction,
    Votes,
    Data,
}

impl Drawback {
    /// Whether it counts for more than `replica-priority` and the last writes.
    #[must_use]
    pub fn is_grave(self) -> bool {
        self >= Self::Barred
    }

    #[must_use]
    pub fn yields_to_data(self) -> bool {
        matches!(self, Self::Barred | Self::Eviction)
    }
}

impl Defect {
    fn row(self) -> (Bars, Option<Drawback>) {
        match self {
            Self::Unseen
            | Self::Loading
            | Self::FollowsAtOtherAddress
            | Self::NoReplica
            | Self::TakesFullCopy
            | Self::NeverPromoted
            | Self::Forgotten => (Bars::All, None),
            Self::PrimaryUnseen
            | Self::NoLink
            | Self::CopiesFormerServer
            | Self::Lags
            | Self::MistakenForAnother
            | Self::RefusesReplicas
            | Self::WouldLoseKeys
            | Self::CutOffFromVoters => (Bars::Graceful, None),
            Self::AnnouncesBorrowedAddress | Self::CouldNotServe => {
                (Bars::Graceful, Some(Drawback::Service))
            }
            Self::BarredFromElections => (Bars::Automatic, Some(Drawback::Barred)),
            Self::Empty
            | Self::HasNotKeptKeys
            | Self::NeverSynced
            | Self::ForeignData
            | Self::CutOffLongBefore
            | Self::MinuteBehind
            | Self::Chained
            | Self::WouldEvictLastingKeys
            | Self::LacksStoredKeys
            | Self::LacksAppendedKeys
            | Self::LacksOldWrites => (Bars::Automatic, None),
            Self::LacksKeysOfOthers | Self::CutOffBeforeOthers => {
                (Bars::None, Some(Drawback::Data))
            }
            Self::Unelectable => (Bars::None, Some(Drawback::Votes)),
            Self::WouldEvict => (Bars::None, Some(Drawback::Eviction)),
            Self::Unfaithful => (Bars::None, Some(Drawback::Writes)),
            Self::LocksClientsOut => (Bars::None, Some(Drawback::Logins)),
            Self::PersistsLess => (Bars::None, Some(Drawback::Persistence)),
        }
    }

    #[must_use]
    pub fn bars(self, promotion: Promotion) -> bool {
        match self.row().0 {
            Bars::All => true,
            Bars::Graceful => promotion == Promotion::Graceful,
            Bars::Automatic => promotion == Promotion::Automatic,
            Bars::None => false,
        }
    }

    #[must_use]
    pub fn drawback(self) -> Option<Drawback> {
        self.row().1
    }
}
