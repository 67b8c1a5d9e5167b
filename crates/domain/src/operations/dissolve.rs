//! Dissolve: every member becomes a blank, independent node. Spares are left as they are.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::node_fitness::{resets, unjudged};
use super::operation::{Amendment, Context, Operation, StartsFrom, about, nodes_unfit, refuse};
use crate::model::{Address, Layout, Mode, Refusal, Terms, Topology};

/// Empty every member and leave it alone again. Each node with keys is a hazard of its own.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DissolveIntent {}

impl Operation for DissolveIntent {
    fn starts_from(&self) -> StartsFrom {
        StartsFrom::SettledIfPossible
    }

    fn counts_leavers(&self, _now: &Topology) -> bool {
        true
    }

    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let Context { now, seen, .. } = *context;
        // `Layout::Gone` here means that an earlier dissolve did not finish.
        let members: BTreeSet<&Address> = match &now.layout {
            Layout::Cluster { .. } | Layout::Replication { .. } | Layout::Sentinel { .. } => {
                now.layout.members()
            }
            Layout::Gone => context.former.iter().collect(),
        };
        let unjudged = |node: &&Address| {
            let why = unjudged(node, now.spec.mode(), seen)?;
            let detail = format!(
                "{why}, so nobody can say what would be lost with it: bring it back and ask again, or forget the topology without touching its nodes (DELETE)"
            );
            Some(about(node, &now.spec, detail))
        };
        refuse(members.iter().filter_map(unjudged).collect(), nodes_unfit)?;
        // A node that a cancelled plan was to take out still has the data, and may even be the primary.
        let mut emptied: BTreeSet<&Address> =
            members.into_iter().chain(context.leavers.keys()).collect();
        // A member that was removed while dead may be back as a replica. It loses its keys with its primary, which is not
        // blank until it is detached.
        let is_back_as_replica = |node: &&Address| {
            now.spec.mode() != Mode::Cluster
                && emptied.iter().any(|primary| seen.follows(node, primary))
        };
        let removed = seen.marks.iter().filter(|mark| mark.what.identity().is_some());
        let returned: Vec<_> = removed.map(|mark| &mark.node).filter(is_back_as_replica).collect();
        emptied.extend(returned);
        let resets = resets(emptied, seen);
        let unwatch = now.spec.sentinels().iter().map(|n| n.address.clone()).collect();
        let terms = Terms { resets, unwatch, ..Terms::default() };
        Ok(Amendment { spec: None, layout: Layout::Gone, terms, warnings: vec![] })
    }
}
