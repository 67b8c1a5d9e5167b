//! Cut over: a copy stops following its source, and applications may use it.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::members::left_apart;
use super::operation::{Amendment, Context, Operation, StartsFrom, invalid, unfit};
use crate::model::source::{CopyState, CopyStatus, CutOverMethod, EndTerm, Ending, ShardFacts};
use crate::model::{PlanKind, Refusal, SourceSpec, Terms, Topology};
use crate::observed::marks::copy_of;
use crate::observed::topology_state::dead_members;

/// End the copying from `spec.source`, and let applications use this topology.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CutOverIntent {
    /// `graceful` when left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub method: Option<CutOverMethod>,
    /// Whether the source becomes a copy of this topology in turn. It has to be a topology.
    #[serde(default)]
    pub reverse: bool,
    /// Whether a graceful cut-over goes without comparing all keys first.
    #[serde(default)]
    pub skip_comparison: bool,
}

impl CutOverIntent {
    #[must_use]
    pub fn is_forced(&self) -> bool {
        self.method == Some(CutOverMethod::Force)
    }

    /// `facts` are those of each shard of the source. A forced cut-over needs none.
    pub fn term(
        &self,
        source: &SourceSpec,
        status: &CopyStatus,
        facts: &[ShardFacts],
    ) -> Result<EndTerm, Refusal> {
        if self.reverse
            && (source.topology.is_none() || !source.keys.is_empty() || source.databases.is_some())
        {
            return Err(invalid(
                "/intent/reverse",
                "only a topology of which all keys are copied can follow in turn",
            ));
        }
        let ending = match status.state {
            _ if self.is_forced() => {
                Ending::Forced { is_whole: status.is_whole, current_at: status.current_at }
            }
            CopyState::Following => Ending::Graceful {
                compares: !self.skip_comparison,
                fences: facts.iter().all(|shard| shard.may_fence),
                scripts: facts.iter().map(|shard| shard.scripts).max().unwrap_or_default(),
                is_foreign: source.topology.is_none(),
                is_by_scan: status.is_by_scan,
            },
            CopyState::Copying => {
                return Err(unfit(
                    "/intent",
                    "the full sync is still running: wait until the copy follows",
                ));
            }
            CopyState::Interrupted | CopyState::Diverged => {
                let why = status.error.as_deref().unwrap_or("it is interrupted");
                return Err(unfit(
                    "/intent",
                    format!(
                        "the copy does not follow its source: {why}. If that is gone, cut over by `force`"
                    ),
                ));
            }
        };
        Ok(EndTerm {
            ending,
            source: source.described(),
            reversed: source.topology.clone().filter(|_| self.reverse),
            cross_slot: status.cross_slot.clone(),
        })
    }
}

impl Operation for CutOverIntent {
    /// A standby is needed when much else is wrong.
    fn starts_from(&self) -> StartsFrom {
        StartsFrom::AnyState
    }

    fn refuse_impossible(&self, _now: &Topology) -> Result<(), Refusal> {
        if self.reverse && self.is_forced() {
            return Err(invalid(
                "/intent/reverse",
                "a source that is gone cannot follow: give it this topology as its `source` when it is back",
            ));
        }
        Ok(())
    }

    /// The term of the copy is added by whoever knows how that stands.
    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let Context { now, seen, .. } = *context;
        self.refuse_impossible(now)?;
        if copy_of(&seen.marks).is_none() {
            return Err(Refusal::Unsupported(
                "this topology is no copy: only one with a `source` is cut over".to_owned(),
            ));
        }
        if let Some(state) = context
            .shards
            .iter()
            .find(|state| state.primary.settled().is_none_or(|node| seen.report(node).is_none()))
        {
            return Err(unfit(
                "/intent",
                format!(
                    "shard {} has no primary: follow the topology's findings first",
                    state.shard.index
                ),
            ));
        }
        let apart: BTreeSet<_> = dead_members(&now.layout, seen).into_iter().collect();
        let warnings = apart.iter().map(|node| left_apart(node, &now.layout)).collect();
        let terms = Terms { kind: PlanKind::CutOver, apart, ..Terms::default() };
        Ok(Amendment {
            spec: Some(now.spec.clone().with_source(None)),
            layout: now.layout.clone(),
            terms,
            warnings,
        })
    }
}
