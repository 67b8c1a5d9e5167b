//! The best of the replicas that may take over.

use std::cmp::Reverse;

use strum::IntoEnumIterator;

use super::assessment::Successor;
use super::defect::{Defect, Drawback, Promotion};
use crate::model::node::{Address, ClusterNodeId};
use crate::model::spec::Spec;
use crate::model::terms::FailoverMethod;
use crate::observed::observation::Observation;
use crate::observed::replicas::candidates::LAG_AT_MOST;
use crate::observed::replicas::foreign_copies::is_foreign_copy;
use crate::observed::replicas::shortcomings::{Coming, ITS_PRIMARY, differences};
use crate::observed::report::Report;

/// Why a node cannot take over, if it cannot; continues a sentence that begins with its address.
#[must_use]
pub fn why_cannot_take_over(
    node: &Address,
    from: &Address,
    from_id: &ClusterNodeId,
    method: FailoverMethod,
    seen: &Observation,
) -> Option<String> {
    Successor::new(node, (from, from_id), method.into(), seen).why_barred()
}

/// The member that should take over from a primary, or why each one cannot. A drained member is
/// chosen only if no other fit member has the shard's data.
pub fn best(
    members: &[Address],
    spec: &Spec,
    from: &Address,
    from_id: &ClusterNodeId,
    method: FailoverMethod,
    seen: &Observation,
) -> Result<Address, Vec<String>> {
    let is_preferred = |m: &&Address| !spec.drained().contains(m) && !is_foreign_copy(m, seen);
    let standing: Vec<Address> = members.iter().filter(is_preferred).cloned().collect();
    fittest(&standing, Some(spec), from, from_id, method, seen)
        .or_else(|_| fittest(members, Some(spec), from, from_id, method, seen))
}

/// The best of these nodes to take over from a primary, or why each one cannot. Among equals, the preference of `spec`
/// decides.
pub fn fittest(
    members: &[Address],
    spec: Option<&Spec>,
    from: &Address,
    from_id: &ClusterNodeId,
    method: FailoverMethod,
    seen: &Observation,
) -> Result<Address, Vec<String>> {
    let others = members.iter().filter(|node| *node != from);
    let all = others.map(|node| Successor::new(node, (from, from_id), method.into(), seen));
    let mut fit: Vec<Successor<'_>> = all.clone().filter(|it| it.bar().is_none()).collect();
    // Another server's data is the last resort, and its offset and keys are no measure for the others.
    if !fit.iter().all(|it| it.has(Defect::ForeignData)) {
        fit.retain(|it| !it.has(Defect::ForeignData));
    }
    if let [only] = fit[..] {
        return Ok(only.node.clone());
    }
    let rivals: Vec<&Report> = fit.iter().filter_map(|it| seen.report(it.node)).collect();
    let fit: Vec<_> = fit.into_iter().map(|it| Successor { rivals: &rivals, ..it }).collect();
    // A tie goes to the first in the layout.
    let found = fit.iter().rev().max_by_key(|it| rank(it, &fit, spec));
    found.map(|it| it.node.clone()).ok_or_else(|| {
        all.filter_map(|it| Some(format!("{} {}", it.node, it.why_barred()?))).collect()
    })
}

/// The higher, the better; the first field that differs decides.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Rank<Preference> {
    grave_drawbacks: Reverse<Vec<Drawback>>,
    /// `replica-priority`, outside of clusters.
    priority: Reverse<u32>,
    /// Only where the primary is not waited for.
    last_writes: Option<u64>,
    drawbacks: Reverse<Vec<Drawback>>,
    placement: Preference,
    offset: u64,
    differences: Reverse<usize>,
    has_config_file: bool,
}

fn rank(
    it: &Successor<'_>,
    fit: &[Successor<'_>],
    spec: Option<&Spec>,
) -> Option<impl Ord + use<>> {
    let own = it.seen.report(it.node)?;
    let is_close = |other: &&Successor<'_>| {
        it.seen.report(other.node).is_some_and(|theirs| theirs.bytes_behind(own) <= LAG_AT_MOST)
    };
    let counted = |defect: Defect| {
        let drawback = defect.drawback().filter(|_| it.has(defect))?;
        let is_avoidable = || fit.iter().filter(is_close).any(|other| !other.has(defect));
        (!drawback.yields_to_data() || is_avoidable()).then_some(drawback)
    };
    let mut all: Vec<Drawback> = Defect::iter().filter_map(counted).collect();
    all.sort_by_key(|drawback| Reverse(*drawback));
    all.dedup();
    let (grave, others) = all.into_iter().partition(|drawback| drawback.is_grave());
    // Under write load, the offsets of caught-up replicas differ only by when each was polled. A graceful failover waits for
    // the remaining bytes, so they rank equally, and the plan picks the same replica as its preview.
    let living = it.seen.report(it.from).filter(|_| it.promotion == Promotion::Graceful);
    let acknowledged = living.and_then(|r| r.replication.replicas.iter().map(|a| a.offset).max());
    let keeps_up = acknowledged.filter(|offset| *offset > 0).unwrap_or(u64::MAX);
    let offset = own.replication.offset.min(keeps_up);
    let unlike = |model| differences(own, model, ITS_PRIMARY, &Coming::default()).len();
    Some(Rank {
        grave_drawbacks: Reverse(grave),
        priority: Reverse(
            own.replication.priority.filter(|_| own.cluster.is_none()).unwrap_or(100),
        ),
        last_writes: (it.promotion != Promotion::Graceful).then_some(offset),
        drawbacks: Reverse(others),
        placement: spec.map(|spec| spec.preference_for(it.node)),
        offset,
        differences: Reverse(it.models().map(unlike).sum()),
        has_config_file: !own.forgets_its_role(),
    })
}
