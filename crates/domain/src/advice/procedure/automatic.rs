//! What happens by itself when a primary dies, and how long each step of it takes.

use serde::Serialize;
use utoipa::ToSchema;

use super::example::{Example, node_name};
use crate::advice::timing::{self, MillisecondBounds};
use crate::model::FailoverMode;
use crate::model::Mode;

/// What happens by itself when a primary dies.
#[derive(Debug, Clone, PartialEq, Serialize, ToSchema)]
pub struct Automatic {
    /// Who sees to it.
    pub by: String,
    pub steps: Vec<AutomaticStep>,
    /// For how long writes fail; null where they fail until somebody acts.
    pub unavailable: Option<MillisecondBounds>,
}

#[derive(Debug, Clone, PartialEq, Serialize, ToSchema)]
pub struct AutomaticStep {
    /// After the primary has died.
    pub after: MillisecondBounds,
    pub text: String,
}

fn step(after: MillisecondBounds, text: String) -> AutomaticStep {
    AutomaticStep { after, text }
}

impl Example<'_> {
    pub(super) fn automatic(&self) -> Automatic {
        match self.mode {
            Mode::Cluster => self.by_cluster(),
            Mode::Sentinel => self.by_sentinels(),
            Mode::Replication
                if self.topology.spec.failover().mode == FailoverMode::Auto
                    && self.replica.is_some() =>
            {
                self.by_reeve()
            }
            Mode::Replication => self.by_nobody(),
        }
    }

    fn by_cluster(&self) -> Automatic {
        let primary = node_name(self.primary);
        let timeout = self.needs.assume.node_timeout_ms;
        let (found, until) = (timing::cluster_detects(timeout), timing::cluster(timeout));
        let mut steps = vec![step(
            found,
            format!(
                "the other nodes find {primary} dead (cluster-node-timeout is {timeout} ms) and a majority of the primaries agrees"
            ),
        )];
        match self.replica {
            Some(replica) => steps.extend([
                step(
                    until,
                    format!("the replica with most of the data ({replica} if none is better) is elected by that majority and serves the shard's slots; clients that know clusters follow"),
                ),
                step(
                    until,
                    "Reeve reports it: primary.changed and slots.covered in the journal".to_owned(),
                ),
            ]),
            None => steps.push(step(
                found,
                "nobody can take over, since no shard has a replica: the whole cluster refuses clients (CLUSTERDOWN) until it is back; Reeve reports it (slots.uncovered in the journal)".to_owned(),
            )),
        }
        Automatic {
            by: "the cluster's own nodes".to_owned(),
            steps,
            unavailable: self.replica.map(|_| until),
        }
    }

    fn by_sentinels(&self) -> Automatic {
        let primary = node_name(self.primary);
        let down_after = self.needs.assume.down_after_ms;
        let until = timing::sentinel(down_after);
        Automatic {
            by: "the Sentinels".to_owned(),
            steps: vec![
                step(
                    timing::sentinel_detects(down_after),
                    format!(
                        "Sentinels find {primary} down (down-after-milliseconds is {down_after}) and a quorum of them agrees"
                    ),
                ),
                step(
                    until,
                    format!(
                        "a leader that a majority of all Sentinels elected promotes the best replica ({} if none is better) and has the others follow it",
                        node_name(self.replica)
                    ),
                ),
                step(
                    MillisecondBounds { at_most_ms: until.at_most_ms + 1_000, ..until },
                    "clients that ask Sentinels find the new primary".to_owned(),
                ),
            ],
            unavailable: Some(MillisecondBounds { at_most_ms: until.at_most_ms + 1_000, ..until }),
        }
    }

    /// A crash shows at once, a silent machine only after `silence_seconds`. A look and the plan take up to three seconds more.
    fn by_reeve(&self) -> Automatic {
        let failover = self.topology.spec.failover();
        let ms = |seconds| u64::from(seconds) * 1000;
        let found = MillisecondBounds {
            at_least_ms: ms(failover.grace_seconds),
            at_most_ms: ms(failover.silence_seconds()),
        };
        let until = MillisecondBounds { at_most_ms: found.at_most_ms + 3000, ..found };
        let (primary, replica) = (node_name(self.primary), node_name(self.replica));
        Automatic {
            by: "Reeve (failover.mode auto)".to_owned(),
            steps: vec![
                step(found, format!("Reeve finds {primary} gone, and its replicas agree")),
                step(
                    until,
                    format!(
                        "Reeve promotes the best replica ({replica} if none is better); clients that ask Reeve find it"
                    ),
                ),
            ],
            unavailable: Some(until),
        }
    }

    fn by_nobody(&self) -> Automatic {
        let primary = node_name(self.primary);
        Automatic {
            by: "nobody: Reeve reports it (failover.detected and the finding no_primary; node.down where it stays away), and a person asks for a failover".to_owned(),
            steps: vec![step(
                MillisecondBounds { at_least_ms: 1_000, at_most_ms: 5_000 },
                format!("Reeve finds {primary} down; the replicas go on answering reads"),
            )],
            unavailable: None,
        }
    }
}
