//! The part of a spec that says what Reeve does when a primary is gone.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Whether Reeve itself has another node take over from a dead primary, where neither the nodes nor Sentinels do.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct FailoverSpec {
    #[serde(default)]
    pub mode: FailoverMode,
    #[serde(default = "FailoverSpec::grace")]
    #[schema(maximum = 3600)]
    pub grace_seconds: u32,
    #[serde(default = "FailoverSpec::cooldown")]
    #[schema(maximum = 604_800)]
    pub cooldown_seconds: u32,
    /// How long a primary may be silent that may only be busy, frozen or cut off; 15 when left out. One that refuses
    /// connections is replaced after `grace_seconds`.
    #[serde(default)]
    #[schema(minimum = 1, maximum = 3600)]
    pub silence_seconds: Option<u32>,
    /// Whether a cluster is helped as soon as a primary is dead, before its nodes have noticed. Without it, only a
    /// cluster that does not elect anybody by itself is helped.
    #[serde(default)]
    pub assist: Option<bool>,
}

impl FailoverSpec {
    /// Longer than the 10 s interval at which a primary pings its replicas by default.
    const SILENCE_SECONDS: u32 = 15;

    #[must_use]
    pub fn silence_seconds(&self) -> u32 {
        self.silence_seconds.unwrap_or(Self::SILENCE_SECONDS)
    }

    fn grace() -> u32 {
        1
    }

    fn cooldown() -> u32 {
        600
    }
}

impl Default for FailoverSpec {
    fn default() -> Self {
        Self {
            mode: FailoverMode::default(),
            grace_seconds: Self::grace(),
            cooldown_seconds: Self::cooldown(),
            silence_seconds: None,
            assist: None,
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum FailoverMode {
    Off,
    /// Decide and record. A replica is promoted only for failures that clusters and Sentinels miss: a primary that has
    /// restarted empty, or whose address another server has.
    #[default]
    Shadow,
    /// Decide, record, and act.
    Auto,
}
