//! What would follow if a primary went down now: whether a replica would be elected, and whether that would do harm.

use serde::{Deserialize, Serialize};

use super::blank_replicas::blank_successor;
use super::shortcomings::would_refuse_writes;
use crate::model::spec::settings::MIN_REPLICAS;
use crate::model::{Address, Mode, Shard, Spec, Topology};
use crate::observed::cluster::elections::votes;
use crate::observed::observation::Observation;
use crate::observed::report::{NO_FAILOVER, Report};
use crate::observed::role::Role;
use crate::observed::sentinels::{SentinelGroup, is_first_choice_locked, known_voters};

/// The nodes that elect a new primary.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Voters {
    /// Nobody votes: Reeve decides, see `decisions/drills.rs`.
    #[default]
    Nobody,
    Primaries,
    Sentinels {
        #[serde(default)]
        group: SentinelGroup,
        needed: usize,
    },
}

impl Voters {
    #[must_use]
    pub fn of(topology: &Topology) -> Self {
        match &topology.spec {
            Spec::Replication(_) => Self::Nobody,
            Spec::Cluster(_) => Self::Primaries,
            Spec::Sentinel(spec) => {
                let group = SentinelGroup::of(topology).unwrap_or_default();
                Self::Sentinels { needed: spec.votes_needed(group.sentinels.len()), group }
            }
        }
    }

    /// Why none of these members would be elected once their primary is down, if so.
    #[must_use]
    pub fn why_elect_nobody(&self, members: &[Address], seen: &Observation) -> Option<String> {
        let reports = members.iter().filter_map(|node| Some((node, seen.report(node)?)));
        let mut linked = reports.filter(|(_, report)| report.replication.link_up).peekable();
        if linked.peek().is_none() {
            return Some("no replica is connected to it".to_owned());
        }
        if matches!(self, Self::Sentinels { .. }) && is_first_choice_locked(members, seen) {
            return Some("the Sentinels lack the rights to promote its replica".to_owned());
        }
        match linked.find(|(_, report)| !report.is_barred_from_elections()) {
            Some((replica, _)) => self.too_few(replica, seen),
            None => Some(format!(
                "its replicas are barred from elections (`replica-priority 0` or `{NO_FAILOVER} yes`)"
            )),
        }
    }

    /// An explanation, if too few voters would remain to elect this replica once its primary is
    /// down.
    fn too_few(&self, replica: &Address, seen: &Observation) -> Option<String> {
        match self {
            Self::Nobody => None,
            Self::Primaries => {
                let (reached, needed) = votes(seen.view(replica)?, seen);
                let left = reached.saturating_sub(1);
                (left < needed).then(|| {
                    format!(
                        "{needed} primaries have to vote for another one, and {left} would be left"
                    )
                })
            }
            Self::Sentinels { group, needed } => {
                let voters = group.voters(seen).into_iter();
                let able = voters.filter(|sentinel| seen.report(sentinel).is_some()).count();
                let known = known_voters(&group.sentinels, seen);
                let needed = (known / 2 + 1).max(*needed);
                (able < needed).then(|| {
                    format!(
                        "{needed} Sentinels have to agree on that, and {able} of {known} answer and could vote"
                    )
                })
            }
        }
    }
}

/// The lasting harm, if this primary went down now and another node took over.
#[must_use]
pub fn harm_of_takeover(
    wanted: &Topology,
    shard: &Shard,
    primary: &Address,
    seen: &Observation,
) -> Option<String> {
    if let Some(blank) = blank_successor(wanted, shard, primary, seen) {
        return Some(format!(
            "{blank} would take over from {primary} without its data, and the other members would replicate it: follow the finding `unfit_replica` first"
        ));
    }
    let others = shard.members.iter().filter(|node| *node != primary);
    let replicas = others.filter_map(|node| Some((node, seen.report(node)?)));
    let replicas: Vec<_> = replicas.filter(|(_, report)| report.replication.link_up).collect();
    let left = replicas.len().saturating_sub(1);
    let candidates = || replicas.iter().filter(|(_, report)| !report.is_barred_from_elections());
    let electable = candidates().map(|(node, _)| *node);
    let (unfit, prefers_fit) =
        unwritable(wanted.spec.mode(), electable, seen.report(primary), seen);
    let may_be_chosen = !prefers_fit || unfit.len() == candidates().count();
    if let Some(node) = unfit.first().filter(|_| may_be_chosen) {
        return Some(format!(
            "{node} may take over from {primary}, and would refuse writes then: follow its findings first"
        ));
    }
    candidates().find_map(|(node, report)| {
        let least = report.least_replicas().filter(|least| *least as usize > left)?;
        Some(format!(
            "{node} would refuse writes until {primary} is back, since its `{MIN_REPLICAS}` is {least} and it would have {left}: add a replica, or lower that with an apply_settings"
        ))
    })
}

/// The replicas among `electable` that would refuse writes as primary, and whether all others come before them.
pub fn unwritable<'a>(
    mode: Mode,
    electable: impl Iterator<Item = &'a Address>,
    primary: Option<&Report>,
    seen: &Observation,
) -> (Vec<Address>, bool) {
    let reports = electable.filter_map(|node| Some((node, seen.report(node)?)));
    let (unwritable, writable): (Vec<_>, Vec<_>) = reports
        .filter(|(_, report)| report.role == Role::Replica)
        .partition(|(_, report)| would_refuse_writes(report, primary));
    let priority = |(_, report): &(&Address, &Report)| report.replication.priority;
    let (last, first) =
        (writable.iter().map(priority).max(), unwritable.iter().map(priority).min());
    let prefers_writable = match mode {
        Mode::Cluster => false,
        Mode::Sentinel => last < first,
        // Among equals, Reeve chooses one that can serve.
        Mode::Replication => last <= first,
    };
    (unwritable.into_iter().map(|(node, _)| node.clone()).collect(), prefers_writable)
}
