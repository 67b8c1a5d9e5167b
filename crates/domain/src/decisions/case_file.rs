//! The stored record of one failover decision.

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::model::{Address, ShardId};
use crate::observed::failovers::events::LostWrites;

/// The evidence, the candidates, and what followed from them.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct CaseFile {
    pub shard: ShardId,
    /// The primary that does not answer.
    pub suspect: Address,
    /// Since when it did not.
    pub since: DateTime<Utc>,
    pub evidence: Vec<Statement>,
    pub candidates: Vec<Candidate>,
    /// `acted`: a plan made another node primary. `would_act`: the same would have been done, if the topology's
    /// `failover.mode` were `auto`. `refused`: nobody was promoted, for the reason in `why`. There may be more.
    #[schema(value_type = String, example = "would_act")]
    pub verdict: Verdict,
    /// The reason, in a sentence.
    pub why: String,
    /// What the old primary had taken and the candidate had not, when each was last seen; left out where nobody
    /// was to take over, or nothing is known of it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub possibly_lost: Option<LostWrites>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    Acted,
    WouldAct,
    Refused,
}

impl Verdict {
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Acted => "acted",
            Self::WouldAct => "would_act",
            Self::Refused => "refused",
        }
    }
}

/// What one witness says of the suspect.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Statement {
    /// An instance of Reeve, or a node.
    #[schema(example = "10.0.0.2:6379")]
    pub by: String,
    /// What it saw, in words that follow its name.
    #[schema(example = "has lost its connection to it")]
    pub saw: String,
    /// What that says: `alive`, `dead`, or `nothing` where it says neither.
    #[schema(value_type = String, example = "dead")]
    pub says: Says,
    pub at: DateTime<Utc>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Says {
    Alive,
    Dead,
    Nothing,
}

/// A node that might take over.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Candidate {
    pub node: Address,
    pub zone: Option<String>,
    /// How far it has copied the primary; null where it does not answer.
    pub offset: Option<u64>,
    /// Its `replica-priority`.
    pub priority: Option<u32>,
    pub eligible: bool,
    /// Why it may not take over, or why it is the one that does; null for an eligible one that others go before.
    pub why: Option<String>,
}
