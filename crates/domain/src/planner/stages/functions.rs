//! Function libraries. They are replicated to replicas, but not to other primaries, so Reeve copies
//! them to a node before it gets its first slots and clients call them there.

use std::collections::{BTreeMap, BTreeSet};

use super::slot_claims::claims;
use super::slots::moves;
use crate::model::Address;
use crate::observed::cluster::functions::{Compared, Libraries, compare};
use crate::observed::{Report, Role};
use crate::planner::situation::{Situation, Steps};
use crate::steps::Step;
use crate::steps::copy_functions::CopyFunctions;

/// Copies libraries to nodes about to claim unowned slots, which they do before joining.
pub fn before_claims(q: &Situation) -> Steps {
    Ok(copies(q, &claimants(q)))
}

pub fn before_moves(q: &Situation) -> Steps {
    Ok(copies(q, &receivers(q)))
}

/// Whether a look has to read the libraries, which is its slowest part: only if a node is about to
/// get its first slots and the other primaries have functions.
pub fn needs_libraries(q: &Situation) -> bool {
    let begins = |q| !claimants(q).is_empty() || !receivers(q).is_empty();
    donors(q).values().any(|report| report.functions) && begins(q)
}

/// The libraries that differ between primaries, if a node is about to get its first slots.
pub fn disputed(q: &Situation) -> BTreeMap<String, BTreeMap<Address, String>> {
    match needs_libraries(q).then(|| read(&donors(q))) {
        Some(Ok(libraries)) => compare(&libraries).disputed,
        Some(Err(_)) | None => BTreeMap::new(),
    }
}

fn claimants(q: &Situation) -> BTreeSet<Address> {
    let gets = |claim: &Step| claim.action().slots().is_some_and(|slots| !slots.is_empty());
    let gets = claims(q).into_iter().filter(gets).flat_map(|claim| claim.action().nodes());
    without_slots(q, gets)
}

fn receivers(q: &Situation) -> BTreeSet<Address> {
    without_slots(q, moves(q).iter().map(|step| step.to.address.clone()))
}

/// The given nodes that have no slots yet and whose version knows functions.
fn without_slots(q: &Situation, nodes: impl Iterator<Item = Address>) -> BTreeSet<Address> {
    let begins = |node: &Address| {
        let can = q.seen.report(node).is_some_and(|r| r.capabilities().functions);
        can && q.seen.view(node).is_some_and(|v| v.my_slots().is_empty())
    };
    nodes.filter(begins).collect()
}

/// The primaries that serve slots, including leavers.
fn donors<'a>(q: &Situation<'a>) -> BTreeMap<Address, &'a Report> {
    let members = q.want.layout.members();
    let nodes: BTreeSet<&Address> = members.into_iter().chain(q.terms.leavers.keys()).collect();
    let serves = |report: &&Report| {
        let slots = report.cluster.as_ref().is_some_and(|v| !v.my_slots().is_empty());
        report.role == Role::Primary && slots && report.capabilities().functions
    };
    let report = |node: &Address| Some((node.clone(), q.seen.report(node).filter(serves)?));
    nodes.into_iter().filter_map(report).collect()
}

/// Each donor's libraries, or `Err` with a donor whose libraries were not read.
fn read(donors: &BTreeMap<Address, &Report>) -> Result<BTreeMap<Address, Libraries>, Address> {
    let libraries = |(node, report): (&Address, &&Report)| {
        Ok((node.clone(), report.libraries().ok_or_else(|| node.clone())?))
    };
    donors.iter().map(libraries).collect()
}

fn copies(q: &Situation, nodes: &BTreeSet<Address>) -> Vec<Step> {
    if nodes.is_empty() {
        return vec![];
    }
    let donors = donors(q);
    if !donors.values().any(|report| report.functions) {
        return vec![];
    }
    let (from, Compared { common, disputed }) = match read(&donors) {
        // The step waits for this donor; what to copy is not known yet.
        Err(unread) => (unread, Compared::default()),
        Ok(libraries) => {
            let compared = compare(&libraries);
            let least = libraries.iter().min_by_key(|(_, all)| all.len()).map(|(node, _)| node);
            match least.filter(|_| !compared.common.is_empty()) {
                Some(least) => (least.clone(), compared),
                None => return vec![],
            }
        }
    };
    let step = |node: &Address| {
        Step::CopyFunctions(CopyFunctions {
            node: node.clone(),
            from: from.clone(),
            libraries: common.clone(),
            disputed: disputed.clone(),
        })
    };
    nodes.iter().map(step).collect()
}
