//! Operations: the changes that users ask for. Each amends the wanted topology and adds terms; the
//! planner decides what to do on nodes.
//!
//! To add one, say `scale_out`:
//! 1. Write `scale_out.rs` with the request, `ScaleOutIntent`, and how it changes a topology
//!    ([`Operation::amend`]). The other methods of [`Operation`] have defaults; check which ones
//!    yours must override. Shared code is in the files that are not operations.
//! 2. Add a `mod` line below, and a line in `operations!`. The HTTP API, the OpenAPI document,
//!    previews, plans and events pick it up from there.
//! 3. Run `make openapi`, test it with the planner (`domain/planner/tests`), and give it a
//!    paragraph in `docs/plans.md`.

mod accept_drift;
mod add_replica;
mod add_sentinel;
mod add_shard;
pub mod adopt;
mod apply_settings;
pub mod command_rights;
mod create;
mod cut_over;
mod dissolve;
mod drain;
mod drill;
pub mod failover;
pub mod failover_warnings;
mod layouts;
mod login_correction;
pub mod members;
mod move_primaries;
pub mod moves;
pub mod node_fitness;
pub mod operation;
pub mod rebalance;
mod remove_replica;
mod remove_sentinel;
mod remove_shard;
pub mod repair;
mod replace_node;
mod replace_shard;
mod replace_spec;
pub mod reshard;
pub mod restore;
pub mod revert;
pub mod rolling_restart;
mod rotate_certificates;
mod rotate_credential;
pub mod sentinels;
pub mod successor;
mod undrain;
mod upgrade;
pub mod user_fitness;

use std::ops::Deref;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use self::operation::Operation;
use super::model::spec::Spec;

/// Generates `Intent` from the list of operations. Each entry starts with the operation's module
/// name, which is also its `kind` in requests and stored plans.
macro_rules! operations {
    ($($kind:ident: $variant:ident($request:ident),)*) => {
        $(pub use self::$kind::$request;)*

        /// What a plan is for. A new kind is additive; a kind never changes its meaning.
        #[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
        #[serde(tag = "kind", rename_all = "snake_case")]
        pub enum Intent {
            $($variant($request),)*
        }

        impl Intent {
            pub const KINDS: &[&str] = &[$(stringify!($kind)),*];

            #[must_use]
            pub fn kind(&self) -> &'static str {
                match self {
                    $(Self::$variant(_) => stringify!($kind),)*
                }
            }

            /// Deserializes a request of this kind from its fields; `None` for an unknown kind.
            pub fn read<F: RequestFields>(kind: &str, fields: F) -> Option<Result<Self, F::Error>> {
                match kind {
                    $(stringify!($kind) => Some(fields.read().map(Self::$variant)),)*
                    _ => None,
                }
            }
        }

        /// Makes the methods of `Operation` callable on an intent.
        impl Deref for Intent {
            type Target = dyn Operation;

            fn deref(&self) -> &Self::Target {
                match self {
                    $(Self::$variant(request) => request,)*
                }
            }
        }
    };
}

operations! {
    create: Create(CreateIntent),
    repair: Repair(RepairIntent),
    revert: Revert(RevertIntent),
    accept_drift: AcceptDrift(AcceptDriftIntent),
    dissolve: Dissolve(DissolveIntent),
    failover: Failover(FailoverIntent),
    add_replica: AddReplica(AddReplicaIntent),
    remove_replica: RemoveReplica(RemoveReplicaIntent),
    replace_node: ReplaceNode(ReplaceNodeIntent),
    drain: Drain(DrainIntent),
    undrain: Undrain(UndrainIntent),
    replace_spec: ReplaceSpec(ReplaceSpecIntent),
    reshard: Reshard(ReshardIntent),
    rebalance: Rebalance(RebalanceIntent),
    add_shard: AddShard(AddShardIntent),
    remove_shard: RemoveShard(RemoveShardIntent),
    add_sentinel: AddSentinel(AddSentinelIntent),
    remove_sentinel: RemoveSentinel(RemoveSentinelIntent),
    apply_settings: ApplySettings(ApplySettingsIntent),
    replace_shard: ReplaceShard(ReplaceShardIntent),
    move_primaries: MovePrimaries(MovePrimariesIntent),
    rolling_restart: RollingRestart(RollingRestartIntent),
    rotate_credential: RotateCredential(RotateCredentialIntent),
    upgrade: Upgrade(UpgradeIntent),
    drill: Drill(DrillIntent),
    rotate_certificates: RotateCertificates(RotateCertificatesIntent),
    restore: Restore(RestoreIntent),
    cut_over: CutOver(CutOverIntent),
}

impl Intent {
    /// Whether its plan changes only the wanted state, apart from cleaning up what earlier plans
    /// left on nodes.
    #[must_use]
    pub fn leaves_nodes_alone(&self) -> bool {
        matches!(self, Self::AcceptDrift(_))
    }

    /// The intent for display, with the secrets in its spec redacted.
    #[must_use]
    pub fn shown(self) -> Self {
        match self {
            Self::ReplaceSpec(new) => Self::ReplaceSpec(new.with_spec(Spec::shown)),
            other => other,
        }
    }

    /// The intent with its spec [completed](Spec::completed_from) from the current one.
    #[must_use]
    pub fn completed_from(self, now: &Spec) -> Self {
        match self {
            Self::ReplaceSpec(new) => {
                Self::ReplaceSpec(new.with_spec(|spec| spec.completed_from(now)))
            }
            other => other,
        }
    }
}

/// The fields of a request, to be deserialized into the type for its kind.
pub trait RequestFields {
    type Error;

    fn read<T: DeserializeOwned>(self) -> Result<T, Self::Error>;
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Stored plans have the kind as serde writes it.
    #[test]
    fn kinds_are_written_as_they_are_listed() {
        let unknown = serde_json::from_value::<Intent>(serde_json::json!({ "kind": "no" }));
        let told = unknown.unwrap_err().to_string();
        for kind in Intent::KINDS {
            assert!(told.contains(&format!("`{kind}`")), "{kind}: {told}");
        }
    }
}
