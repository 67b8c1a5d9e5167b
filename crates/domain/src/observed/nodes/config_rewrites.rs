//! Whether `CONFIG REWRITE` may keep a node from starting again.
//!
//! It writes a line for each module and ACL user into the main config file. If an included file or the command line has
//! that line too, the next start fails. No server says where a line came from, so a person has to look, once.

use std::collections::BTreeSet;

use crate::model::credential::Credential;
use crate::model::text::list;
use crate::model::{Accepted, Address, NodeKind, hazard};
use crate::observed::replicas::shortcomings::BUILT_IN_MODULES;
use crate::observed::{Observation, Report, RewriteClearance};

/// The setting that names a node's own file for its users.
pub const ACL_FILE: &str = "aclfile";

/// The clearance for a node as it is now; `None` if it has that already, or Reeve cannot rewrite its file.
#[must_use]
pub fn new_clearance(node: &Address, seen: &Observation) -> Option<(Address, RewriteClearance)> {
    let report = seen.report(node).filter(|report| can_rewrite(report) && !report.loading)?;
    let now = RewriteClearance { run_id: report.run_id.clone(), lines: Some(added_lines(report)) };
    (seen.rewrite_clearances.get(node) != Some(&now)).then(|| (node.clone(), now))
}

/// What a plan remembers whether or not it rewrites: the nodes whose risk was accepted by id, and those without one,
/// so that a user which they get later by a command raises no question.
pub fn clearances_of_plan<'a>(
    accepted: &'a Accepted,
    seen: &'a Observation,
) -> impl Iterator<Item = (Address, RewriteClearance)> + 'a {
    let is_cleared = |node: &&Address| {
        rewrite_risk(node, seen).is_none() || accepted.ids.contains(&hazard::rewrite(node))
    };
    seen.nodes.keys().filter(is_cleared).filter_map(|node| new_clearance(node, seen))
}

fn can_rewrite(report: &Report) -> bool {
    report.kind == NodeKind::Data && report.has_config_file == Some(true) && !report.lacks_config()
}

/// How the lines begin that a rewrite adds, and that must not be there twice.
fn added_lines(report: &Report) -> BTreeSet<String> {
    let modules = report.modules.iter().filter(|name| !BUILT_IN_MODULES.contains(&name.as_str()));
    let has_no_acl_file = report.settings.get(ACL_FILE).is_some_and(String::is_empty);
    let users = report.user_names.iter().flatten();
    let users = users.filter(|name| has_no_acl_file && *name != Credential::DEFAULT_USER);
    modules
        .map(|name| format!("loadmodule {name}"))
        .chain(users.map(|name| user_line(name)))
        .collect()
}

fn user_line(name: &str) -> String {
    format!("user {name}")
}

/// Why the node may not start after a rewrite; `None` if it will, or that risk was accepted.
#[must_use]
pub fn rewrite_risk(node: &Address, seen: &Observation) -> Option<String> {
    let report = seen.report(node).filter(|report| can_rewrite(report))?;
    let mut lines = added_lines(report);
    if let Some(cleared) = seen.rewrite_clearances.get(node) {
        let known = cleared.lines.as_ref().filter(|_| cleared.run_id != report.run_id)?;
        lines.retain(|line| !known.contains(line));
    }
    for given in seen.marks_on(node).filter_map(|mark| mark.what.user()) {
        lines.remove(&user_line(given));
    }
    let lines: Vec<String> = lines.iter().map(|line| format!("`{line}`")).collect();
    (!lines.is_empty()).then(|| {
        format!(
            "CONFIG REWRITE adds {} to the config file of {node}, which then fails to start if an included file or its command line has the same",
            list(&lines)
        )
    })
}
