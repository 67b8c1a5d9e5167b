//! Commands that Sentinels need but that are renamed or disabled on data nodes (`rename-command`).

use std::collections::BTreeSet;
use std::fmt;

use crate::model::node::Address;
use crate::model::text::list;
use crate::observed::report::Report;

/// Beside `CONFIG`, what Sentinels promote a replica with. They send it as one transaction, so that
/// a single unknown command discards all.
pub const OF_PROMOTION: [&str; 3] = ["SLAVEOF", "CLIENT", "EXEC"];

/// Commands that Sentinels send to the replica they promote, and the data nodes that lack any.
#[derive(Debug)]
pub struct RenamedCommands {
    pub nodes: Vec<String>,
    pub commands: Vec<&'static str>,
}

impl RenamedCommands {
    /// `None` if every node knows all of these commands.
    pub fn on<'a>(reports: impl Iterator<Item = (&'a Address, &'a Report)>) -> Option<Self> {
        let (mut nodes, mut commands) = (Vec::new(), BTreeSet::new());
        for (node, report) in reports {
            let config = report.lacks_config().then_some("CONFIG");
            for name in config.into_iter().chain(report.unknown_commands.iter().copied()) {
                nodes.push(node.to_string());
                commands.insert(name);
            }
        }
        nodes.dedup();
        (!nodes.is_empty()).then(|| Self { nodes, commands: commands.into_iter().collect() })
    }
}

impl fmt::Display for RenamedCommands {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let does = if self.nodes.len() == 1 { "does" } else { "do" };
        let (nodes, commands) = (list(&self.nodes), list(&self.commands));
        write!(f, "{nodes} {does} not know {commands}, which Sentinels send to whoever takes over")
    }
}
