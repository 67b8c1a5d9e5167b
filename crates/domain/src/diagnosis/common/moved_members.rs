//! The remedy for a cluster member that has left its address.

use serde_json::json;

use crate::diagnosis::finding::Remedy;
use crate::model::{Address, Layout};
use crate::observed::Observation;
use crate::observed::cluster::moved_nodes::{ADOPT_ANEW, moved_for_good, runs_elsewhere};

/// `None` unless the member at `node` runs elsewhere, and no host name may still come to lead there.
pub fn record_move(node: &Address, layout: &Layout, seen: &Observation) -> Option<Remedy> {
    let now = runs_elsewhere(node, seen)?;
    let first = format!("Empty no node. The member at {node} runs at {now} now");
    if moved_for_good(layout, seen).contains_key(node) {
        let text = format!(
            "{first}. See that Reeve is allowed and able to connect there. Unless it then records that by itself, this plan does, and moves no keys."
        );
        return Some(Remedy::by_plan(text, json!({ "kind": "repair" })));
    }
    layout.members().contains(now).then(|| Remedy::by_hand(format!("{first}: {ADOPT_ANEW}.")))
}
