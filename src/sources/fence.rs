//! Fences the source of a cut-over, and lifts that fence again if the cut-over does not come about.

use std::time::Duration;

use futures::future::join_all;
use reeve_data::connection::Nodes as _;
use reeve_data::fence;

use super::access::Surveyed;
use super::copier::Copier;
use super::error::{Result, impossible};
use crate::domain::gate::{self, Permit};
use crate::domain::model::source::{CopyStatus, ScriptFence, SourceFence, SourceShard};
use crate::domain::model::text::with_commas;
use crate::domain::model::{Address, TopologyId};
use crate::domain::observed::cut_over_fence::fence_mark;
use crate::domain::observed::{CutOverFence, Mark};

/// The nodes at which a command failed, with the reasons.
pub type Failures = Vec<(Address, String)>;

fn members(source: &Surveyed) -> impl Iterator<Item = &Address> {
    source.shards.iter().flat_map(SourceShard::members)
}

async fn set_on_all(
    source: &Surveyed,
    permit: &Permit,
    fence: &SourceFence,
    is_up: bool,
) -> Failures {
    let set = |node: Address| async move {
        let scripts = fence.script_rights.get(&node).cloned().unwrap_or_default();
        let (own, permit) = (node.clone(), permit.clone());
        let change = if is_up { fence::raise } else { fence::lift };
        let done = source
            .nodes
            .ask(move |nodes| change(&mut nodes.connect_with(&permit, &own)?, &scripts));
        done.await.err().map(|error| (node, error.words()))
    };
    let settings: Vec<_> = members(source).cloned().map(set).collect();
    join_all(settings).await.into_iter().flatten().collect()
}

impl Copier {
    /// Records the fence, and then raises it on every member of the source.
    pub(super) async fn raise_fence(
        &self,
        source: &Surveyed,
        permit: &Permit,
        scripts: ScriptFence,
    ) -> Result<Failures> {
        // The lock keeps a pass from writing a status without the fence.
        let work = self.work.lock().await;
        let status = self.known().status.clone();
        let mut status = status.ok_or_else(|| impossible("the copy does not follow its source"))?;
        // An earlier attempt may have taken the rights already.
        let mut fence = status.source_fence.take().unwrap_or_default();
        for shard in source.shards.iter().filter(|_| scripts == ScriptFence::ByAcl) {
            for node in shard.members().filter(|_| !shard.server.functions) {
                let own = node.clone();
                let asking =
                    source.nodes.ask(move |nodes| fence::script_rights(&mut nodes.connect(&own)?));
                match asking.await {
                    Ok(rights) => {
                        fence.script_rights.entry(node.clone()).or_default().extend(rights)
                    }
                    Err(error) if *node == shard.primary => return Err(error),
                    // The fence fails at this replica too, and the plan warns of that.
                    Err(_) => {}
                }
            }
        }
        status.source_fence = Some(fence.clone());
        self.engine.store.write_copy(self.lease.token, &status).await?;
        self.known().status = Some(status);
        drop(work);
        Ok(set_on_all(source, permit, &fence, true).await)
    }

    /// Lifts a fence that no cut-over needs any more: it has failed, or its instance has died. The caller holds the work,
    /// and has read in the database that the topology is still a copy.
    pub(super) async fn lift_abandoned_fence(&self, status: &mut CopyStatus) -> Result<()> {
        let (Some(fence), Ok(_idle)) = (status.source_fence.clone(), self.cutting_over.try_lock())
        else {
            return Ok(());
        };
        let source = self.survey().await?;
        // Another instance may have taken over while the source was asked, and have finished the cut-over.
        let permit = gate::for_abandoned_fence(status, &source.shards)
            .filter(|_| self.lease.lasts(Duration::ZERO))
            .ok_or_else(|| impossible("this instance no longer keeps the copy"))?;
        let failures = set_on_all(&source, &permit, &fence, false).await;
        let nodes = with_commas(failures.iter().map(|(node, _)| node));
        if failures.iter().any(|(node, _)| source.shards.iter().any(|it| it.primary == *node)) {
            return Err(impossible(format!("{nodes} may still refuse writes")));
        }
        // A replica that Reeve cannot reach was most likely never fenced, and must not hold the copy up.
        if !failures.is_empty() {
            tracing::warn!(
                nodes,
                "replicas of a source may keep the fence of a cut-over that broke off"
            );
        }
        status.source_fence = None;
        Ok(())
    }

    /// The marks by which a source that Reeve manages stays fenced, with its id.
    pub(super) async fn marks_for_source(
        &self,
        successor: &str,
    ) -> Result<Option<(TopologyId, Vec<Mark>)>> {
        let fence = self.known().status.as_ref().and_then(|status| status.source_fence.clone());
        let Some((name, fence)) = self.copy.source.topology.as_ref().zip(fence) else {
            return Ok(None);
        };
        let source = self.engine.store.topology(name).await?.wanted;
        let seen = self.engine.last_seen_of(source.id).await?;
        let mark = |node: &Address| {
            // A member that is down has the same users as the others.
            let rights = fence.script_rights.get(node).or(fence.script_rights.values().next());
            let script_rights = rights.cloned().unwrap_or_default();
            fence_mark(node, CutOverFence { to: successor.to_owned(), script_rights }, &seen)
        };
        Ok(Some((source.id, source.layout.members().into_iter().map(mark).collect())))
    }
}
