//! Whether a node can read the data of one that runs another version.

use crate::model::Address;
use crate::model::capabilities::Capabilities;
use crate::observed::observation::Observation;

/// Why `node` cannot load the data that `writer` writes, if so. The caller appends the advice.
#[must_use]
pub fn cannot_load(node: &Address, writer: &Address, seen: &Observation) -> Option<String> {
    unreadable(node, writer, seen, Capabilities::can_replicate_from)
}

/// Why `node` cannot accept keys migrated from `giver`, if so.
#[must_use]
pub fn cannot_take_keys(node: &Address, giver: &Address, seen: &Observation) -> Option<String> {
    unreadable(node, giver, seen, Capabilities::can_take_keys_from)
}

fn unreadable(
    node: &Address,
    writer: &Address,
    seen: &Observation,
    reads: fn(Capabilities, Capabilities) -> bool,
) -> Option<String> {
    let (report, theirs) = (seen.report(node)?, seen.report(writer)?);
    (!reads(report.capabilities(), theirs.capabilities())).then(|| {
        let is_by_version =
            !reads(report.capabilities(), Capabilities::of(theirs.flavor, theirs.version));
        let cause = if is_by_version { "" } else { " while fields of its hashes have an expiry" };
        format!(
            "{node} runs {:?} {}, which cannot load what {writer} ({:?} {}) writes{cause}",
            report.flavor, report.version, theirs.flavor, theirs.version
        )
    })
}
