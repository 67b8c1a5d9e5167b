//! A loss as the hazard that a person reads and accepts.

use super::discard::Discard;
use super::loss::Loss;
use crate::model::spec::settings::READ_ONLY;
use crate::model::text::count;
use crate::model::{Hazard, HazardKind, hazard};

pub(super) const SAVE_FIRST: &str = "unless you save them first (redis-cli --rdb)";

/// A hazard that can be accepted only by its id.
pub(super) fn data_loss(id: String, step: String, why: String) -> Hazard {
    Hazard { id, kind: HazardKind::DataLoss, step, why, expected_ms: None }
}

impl Loss {
    /// The hazard of this loss. `step` is the key of the step that causes it.
    #[must_use]
    pub fn hazard(&self, cause: Discard<'_>, step: String) -> Hazard {
        let node = cause.node();
        let id = match self {
            Self::OwnKeys { .. }
            | Self::OnlyCopy { .. }
            | Self::Tail { .. }
            | Self::ForeignCopy { .. }
            | Self::WrittenToReplica { .. } => hazard::discard(node),
            Self::FullerReplica { replica, .. } => hazard::discard(replica),
            Self::WrittenAfterDemotion => hazard::lost_writes(node),
            Self::SharedSnapshot { .. } => hazard::snapshot(node),
            Self::Eviction { .. } => hazard::evict(node),
        };
        data_loss(id, step, format!("{node} {}", self.words(cause)))
    }

    /// Continues a sentence that begins with the node's address.
    #[must_use]
    pub fn words(&self, cause: Discard<'_>) -> String {
        let primary = match cause {
            Discard::Overwrite { primary, .. }
            | Discard::Depose { successor: primary, .. }
            | Discard::Empty { primary: Some(primary), .. } => primary.to_string(),
            Discard::Empty { .. } | Discard::Promote { .. } | Discard::Demote { .. } => {
                "its primary".to_owned()
            }
        };
        match self {
            Self::OwnKeys { keys } => format!(
                "holds {} that {primary} does not take over from it; they are lost, and so is what is written to it until then",
                count(*keys, "key")
            ),
            Self::OnlyCopy { keys } => format!(
                "holds {}, and may have the only copy of data that {primary} lacks; they are lost {SAVE_FIRST}",
                count(*keys, "key")
            ),
            Self::FullerReplica { replica, keys } => format!(
                "lacks more than the last writes: {replica} holds {}, and drops what {node} lacks when it follows it. Have {replica} take over instead",
                count(*keys, "key"),
                node = cause.node()
            ),
            Self::Tail { bytes } => format!(
                "has {bytes} bytes of writes that {primary} has never got; they are lost {SAVE_FIRST}"
            ),
            Self::ForeignCopy { keys, source } => format!(
                "holds {} of {source}, which is no node of this topology; they are lost {SAVE_FIRST}. If it belongs to that deployment now, stop it or see that this address no longer leads to it, and ask again",
                count(*keys, "key")
            ),
            Self::WrittenToReplica { surplus: 0 } => format!(
                "has `{READ_ONLY}` no, so clients may have written keys there that no other node has; they are lost {SAVE_FIRST}"
            ),
            Self::WrittenToReplica { surplus } => format!(
                "holds {} more than {primary}, as if clients had written there; they are lost {SAVE_FIRST}",
                count(*surplus, "key")
            ),
            Self::WrittenAfterDemotion => format!(
                "has `{READ_ONLY}` no: as a replica it goes on accepting writes from clients that keep its address, and those are lost. Set that to yes first"
            ),
            Self::SharedSnapshot { owner, path } => format!(
                "and {owner} run on one host and name the same snapshot, {path}: unless they have separate disks, emptying the first overwrites that of the second. Give it a `dir` of its own first"
            ),
            Self::Eviction { held_bytes, limit } => format!(
                "holds {held_bytes} bytes, and evicts keys as primary until it is within its `maxmemory` of {limit}: raise that first"
            ),
        }
    }
}
