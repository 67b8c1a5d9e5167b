//! The remedy for a cluster member that has left its address.

use crate::diagnosis::prelude::*;
use crate::model::Layout;
use crate::observed::cluster::moved_nodes::{ADOPT_ANEW, moved_for_good, runs_elsewhere};

/// `None` unless the member at `node` runs elsewhere, and no host name may still come to lead there.
pub fn record_move(node: &Address, layout: &Layout, seen: &Observation) -> Option<Remedy> {
    let now = runs_elsewhere(node, seen)?;
    let first = format!("Empty no node. The member at {node} runs at {now} now");
    if moved_for_good(layout, seen).contains_key(node) {
        return Some(remedy![
            "{first}: see that Reeve is allowed and able to connect there.",
            "Unless Reeve then records that by itself, this plan does, and moves no keys." => plan("repair"),
        ]);
    }
    layout.members().contains(now).then(|| remedy!["{first}: {ADOPT_ANEW}."])
}
