//! A topology as the copy of a source: what that consists of, how the copy stands, and the terms of its beginning and end.

use std::collections::{BTreeMap, BTreeSet};

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::backup::Position;
use super::capabilities::Capabilities;
use super::node::Address;
use super::slot::SlotSet;
use super::text::{grouped, shortened};

/// The keys in which a copy has its positions.
pub const POSITION_PREFIX: &str = "reeve-source:";
/// What is added to `min-replicas-to-write` of a source, so that it refuses writes.
pub const FENCE: u64 = 1_000_000;
const MOST_EXAMPLES: usize = 20;

/// One shard of a source, as its primary tells.
#[derive(Debug, Clone)]
pub struct SourceShard {
    pub primary: Address,
    /// Those that are online.
    pub replicas: Vec<Address>,
    /// `None` outside of clusters.
    pub slots: Option<SlotSet>,
    pub is_moving: bool,
    /// How far its stream is.
    pub end: Position,
    /// The last position of the history that it has left, if any.
    pub fork: Option<Position>,
    pub keys: u64,
    /// Those that have keys.
    pub databases: Vec<u32>,
    pub bytes: u64,
    pub server: Capabilities,
}

impl SourceShard {
    #[must_use]
    pub fn served(&self) -> SlotSet {
        self.slots.clone().unwrap_or_else(SlotSet::all)
    }

    /// The primary comes last.
    pub fn members(&self) -> impl Iterator<Item = &Address> {
        self.replicas.iter().chain([&self.primary])
    }
}

/// What a preview knows of a shard.
#[derive(Debug, Clone)]
pub struct ShardFacts {
    pub shard: SourceShard,
    pub modules: BTreeSet<String>,
    pub has_functions: bool,
    /// The commands that it has run, and that can have keys of several slots.
    pub with_several_keys: BTreeSet<String>,
    /// Whether Reeve can have it refuse writes.
    pub may_fence: bool,
    pub scripts: ScriptFence,
    pub may_tap: bool,
}

/// What a fence has to do about the scripts of a source, from the least to the worst.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ScriptFence {
    /// Its scripts obey `min-replicas-to-write`, or it has run none.
    #[default]
    NotNeeded,
    /// Its ACL users lose the commands that run scripts.
    ByAcl,
    /// Its scripts would write on, and Reeve may not change its ACL users.
    Impossible,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CopyState {
    Copying,
    Following,
    Interrupted,
    /// The source has lost data that the copy has, so the copy stays as it is.
    Diverged,
}

/// How a copy stands.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct CopyStatus {
    /// When the copy was asked for, which tells it from earlier ones.
    pub asked_at: DateTime<Utc>,
    pub state: CopyState,
    pub since: DateTime<Utc>,
    pub is_by_scan: bool,
    /// Whether every key is as the source had it at some time.
    pub is_whole: bool,
    pub keys: u64,
    pub source_keys: u64,
    pub lag_bytes: u64,
    pub lag_seconds: Option<f64>,
    /// It has every write that the source had by then.
    pub current_at: Option<DateTime<Utc>>,
    pub error: Option<String>,
    /// The commands that were seen with keys in several slots of the copy.
    pub cross_slot: BTreeSet<String>,
    /// Whether it was whole at any time. From then on its keys may be the last copy of the source's.
    #[serde(default)]
    pub was_whole: bool,
    /// For the slots of each shard of the source: where the newest write that the copy has stood in its stream.
    #[serde(default)]
    pub last_writes: Vec<(SlotSet, Position)>,
    /// The positions up to which a safety copy has its data, until it follows again.
    #[serde(default)]
    pub saved: Vec<Position>,
    /// How the source has shown that it has lost data. It stays until a person ends this copy or begins another.
    #[serde(default)]
    pub divergence: Option<String>,
    /// Whether it needs a safety copy to go on, and none could be made.
    #[serde(default)]
    pub lacks_safety_copy: bool,
    /// Set before a cut-over fences the source, so that the fence is lifted again if that cut-over breaks off.
    #[serde(default)]
    pub source_fence: Option<SourceFence>,
}

/// For each ACL user that may run scripts, the commands for that. Before Redis 7, scripts ignore `min-replicas-to-write`, so a
/// fence takes these commands away.
pub type ScriptRights = BTreeMap<String, Vec<String>>;

/// What a cut-over changes on its source, besides `min-replicas-to-write`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SourceFence {
    pub script_rights: BTreeMap<Address, ScriptRights>,
}

impl CopyStatus {
    /// Whether the copy has stopped to keep its keys, so that a person may have it begin anew.
    #[must_use]
    pub fn awaits_decision(&self) -> bool {
        self.divergence.is_some() || self.lacks_safety_copy
    }

    #[must_use]
    pub fn new(asked_at: DateTime<Utc>) -> Self {
        Self {
            asked_at,
            state: CopyState::Copying,
            since: asked_at,
            is_by_scan: false,
            is_whole: false,
            keys: 0,
            source_keys: 0,
            lag_bytes: 0,
            lag_seconds: None,
            current_at: None,
            error: None,
            cross_slot: BTreeSet::new(),
            was_whole: false,
            last_writes: Vec::new(),
            saved: Vec::new(),
            divergence: None,
            lacks_safety_copy: false,
            source_fence: None,
        }
    }
}

/// What a plan does about the source.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CopyTerm {
    Begin(BeginTerm),
    End(EndTerm),
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BeginTerm {
    pub asked_at: DateTime<Utc>,
    /// Whether a source that Reeve does not manage has functions.
    pub has_foreign_functions: bool,
}

/// How a copy ends.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum CutOverMethod {
    /// The source stops taking writes, and the copy catches up.
    #[default]
    Graceful,
    /// The source is not asked, and the copy stays as it is.
    Force,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EndTerm {
    pub ending: Ending,
    /// The source, as a sentence names it.
    pub source: String,
    /// The topology that becomes a copy in turn.
    pub reversed: Option<String>,
    pub cross_slot: BTreeSet<String>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Ending {
    Graceful {
        compares: bool,
        fences: bool,
        is_by_scan: bool,
        #[serde(default)]
        scripts: ScriptFence,
        /// Whether Reeve does not manage the source, and so cannot fence it again after a restart.
        #[serde(default)]
        is_foreign: bool,
    },
    Forced {
        is_whole: bool,
        current_at: Option<DateTime<Utc>>,
    },
    /// The topology is dissolved, and its keys go anyway.
    Dissolved,
}

/// How a copy differs from its source.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Differences {
    /// How many keys of the source were compared.
    pub keys: u64,
    pub equal: u64,
    /// The copy lacks them.
    pub missing: u64,
    /// Only the copy has them.
    pub surplus: u64,
    /// They differ in value or expiry.
    pub different: u64,
    /// Up to 20 of the keys that are not equal.
    pub examples: Vec<DifferingKey>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DifferingKey {
    pub key: String,
    /// In the copy.
    pub database: u32,
    /// `missing`, `surplus` or `different`.
    pub what: String,
}

impl Differences {
    pub fn note_equal(&mut self) {
        (self.keys, self.equal) = (self.keys + 1, self.equal + 1);
    }

    pub fn note_missing(&mut self, database: u32, key: &[u8]) {
        (self.keys, self.missing) = (self.keys + 1, self.missing + 1);
        self.note_example("missing", database, key);
    }

    pub fn note_different(&mut self, database: u32, key: &[u8]) {
        (self.keys, self.different) = (self.keys + 1, self.different + 1);
        self.note_example("different", database, key);
    }

    pub fn note_surplus(&mut self, database: u32, key: &[u8]) {
        self.surplus += 1;
        self.note_example("surplus", database, key);
    }

    fn note_example(&mut self, what: &str, database: u32, key: &[u8]) {
        if self.examples.len() < MOST_EXAMPLES {
            let key = shortened(&key[..key.len().min(1000)].escape_ascii().to_string(), 300);
            self.examples.push(DifferingKey { key, database, what: what.to_owned() });
        }
    }

    pub fn add(&mut self, other: Self) {
        self.keys += other.keys;
        self.equal += other.equal;
        self.missing += other.missing;
        self.surplus += other.surplus;
        self.different += other.different;
        self.examples.extend(other.examples);
        self.examples.truncate(MOST_EXAMPLES);
    }

    /// In words, without the name of any key; `None` if all are equal.
    #[must_use]
    pub fn told(&self) -> Option<String> {
        let [missing, surplus, different] =
            [self.missing, self.surplus, self.different].map(grouped);
        (!self.examples.is_empty())
            .then(|| format!("{missing} missing, {surplus} surplus and {different} different keys"))
    }
}
