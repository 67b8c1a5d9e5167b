//! Nodes that seem to write to the same data file. The same IP and path do not prove a shared disk,
//! since the nodes may run in containers, so this leads to warnings and hazards but no refusals.

use crate::model::Address;
use crate::observed::observation::Observation;
use crate::observed::report::Report;

const FOLDER: &str = "dir";
const SNAPSHOT: &str = "dbfilename";
/// Before Redis 7 there is no `appenddirname`.
const AOF: [&str; 2] = ["appenddirname", "appendfilename"];
const NODE_TABLE: &str = "cluster-config-file";

/// The settings that say where a node keeps its files.
pub const SETTINGS: [&str; 5] = [FOLDER, SNAPSHOT, AOF[0], AOF[1], NODE_TABLE];

/// Another node that names the same snapshot as this one, and the path of that file.
#[must_use]
pub fn snapshot<'a>(node: &Address, seen: &'a Observation) -> Option<(&'a Address, String)> {
    same_path(node, &[SNAPSHOT], seen)
}

/// Like [`snapshot`] for the append-only file, whether or not that is switched on.
#[must_use]
pub fn append_only_file<'a>(
    node: &Address,
    seen: &'a Observation,
) -> Option<(&'a Address, String)> {
    same_path(node, &AOF, seen)
}

fn same_path<'a>(
    node: &Address,
    names: &[&str],
    seen: &'a Observation,
) -> Option<(&'a Address, String)> {
    let path = |report: &Report| {
        let parts = [FOLDER].iter().chain(names).filter_map(|name| report.settings.get(*name));
        parts.map(String::as_str).collect::<Vec<_>>().join("/")
    };
    let is_read = |own: &&Report| names.iter().any(|name| own.settings.contains_key(*name));
    let own = seen.report(node).filter(is_read)?;
    let mut neighbours = seen.reports().filter(|(_, other)| may_share_folder(own, other));
    neighbours.find(|(_, other)| path(other) == path(own)).map(|(other, _)| (other, path(own)))
}

fn may_share_folder(one: &Report, other: &Report) -> bool {
    let is_same = |name: &str| {
        one.settings.get(name).is_some_and(|value| other.settings.get(name) == Some(value))
    };
    let contacts = one.contact.as_ref().zip(other.contact.as_ref());
    let on_one_host = contacts.is_some_and(|(a, b)| a.ip == b.ip && !a.forwarded && !b.forwarded);
    // A cluster node locks its node table, so two that run with the same path have separate disks.
    let has_own_disk = || one.cluster_enabled && other.cluster_enabled && is_same(NODE_TABLE);
    on_one_host && one.run_id != other.run_id && is_same(FOLDER) && !has_own_disk()
}
