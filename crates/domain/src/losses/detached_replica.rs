//! A replica of nobody keeps its data as it was. Sentinels may promote it all the same, and lose what was written since.

use super::discard::Discard;
use crate::model::Address;
use crate::observed::Observation;
use crate::observed::ledger::retired_members::is_retired;

/// Whether a node follows itself, as after it has stepped down or started with its `guard.conf`, and can follow the primary
/// without a loss.
#[must_use]
pub fn awaits_attaching(node: &Address, primary: &Address, seen: &Observation) -> bool {
    seen.report(node).is_some_and(|own| own.replication.follows_itself && !own.loading)
        && !is_retired(node, seen)
        && seen.report(primary).is_some()
        && Discard::Overwrite { node, primary }.losses(seen).is_empty()
}
