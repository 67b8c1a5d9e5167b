//! Takes a primary down for a drill, and waits until another node has taken over from it.
//!
//! This happens only once. A frozen process resumes by itself, even if Reeve dies. Killing is left
//! to the operator's job, which can mimic a real failure.

use serde::{Deserialize, Serialize};
use serde_json::json;

use super::action::{Action, Check, Obstacle, Readiness, Wait, blocked};
use super::command::{Command, Verb, confirmed};
use super::primary_changes::hazards;
use crate::model::{
    Address, ClusterNodeId, EventType, FailoverMethod, Hazard, NOBODY_TOOK_OVER, NewEvent,
    TAKE_OVER_NEXT_TIME, WaitingFor,
};
use crate::observed::replicas::takeover::Voters;
use crate::observed::{Mark, MarkKind, Observation, Report, RestartDueMark, Role};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TakeDown {
    pub node: Address,
    /// The primary's run id.
    pub run_id: String,
    /// The shard's index, for display.
    pub index: u16,
    /// How long to freeze the node; `None` if it is killed.
    pub seconds: Option<u32>,
    /// The other members of the shard.
    pub others: Vec<Address>,
    #[serde(default)]
    pub voters: Voters,
    /// The lasting harm that a takeover would do now. The step waits until that is mended.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub harm: Option<String>,
    /// Whether the node is demoted without Reeve's help when it resumes.
    pub follows_by_itself: bool,
    /// The node's location, for the job that kills it.
    pub host: String,
    pub zone: String,
}

impl TakeDown {
    /// Verifies the run id on the same connection: the node may have restarted since the look.
    #[must_use]
    pub fn confirm(&self) -> Verb {
        Verb::Confirm(ClusterNodeId(self.run_id.clone()))
    }

    /// The mark that records that the kill was requested.
    #[must_use]
    pub fn due_mark(&self) -> Mark {
        let due = RestartDueMark { run_id: self.run_id.clone() };
        Mark { node: self.node.clone(), what: MarkKind::RestartDue(due) }
    }

    /// The event that asks the operator's job to kill the node.
    #[must_use]
    pub fn due_event(&self, report: &Report) -> NewEvent {
        let data = json!({
            "node": self.node, "host": self.host, "zone": self.zone,
            "flavor": report.flavor, "version": report.version, "run_id": self.run_id,
        });
        NewEvent::new(EventType::NodeKillDue, data)
    }

    /// The message for a drill in which no failover happened.
    #[must_use]
    pub fn in_vain(&self) -> String {
        format!("{} leads shard {} on: nobody took over from it", self.node, self.index)
    }

    /// Why nobody could take over now. A drill may start long after it was admitted.
    fn lacks_successor(&self, seen: &Observation) -> Option<String> {
        self.voters.why_elect_nobody(&self.others, seen)
    }

    fn is_taken_over(&self, seen: &Observation) -> bool {
        self.others.iter().any(|node| seen.report(node).is_some_and(Report::serves))
    }

    /// Whether to keep waiting for the old primary after the failover. A frozen node returns by
    /// itself.
    fn is_awaited(&self, seen: &Observation) -> bool {
        let follows = seen.report(&self.node).is_some_and(|report| report.role == Role::Replica);
        self.seconds.is_some() && self.follows_by_itself && !follows
    }
}

impl Action for TakeDown {
    fn title(&self) -> String {
        let Self { node, index, .. } = self;
        match self.seconds {
            Some(seconds) => {
                format!("Freeze {node} for {seconds} s, and see who takes over shard {index}")
            }
            None => {
                format!("Have your job kill {node}, and see who takes over shard {index}")
            }
        }
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn hazards(&self) -> Vec<Hazard> {
        let why = format!(
            "shard {} takes no writes until another node has taken over, and those are lost that {} took and the other does not have",
            self.index, self.node
        );
        hazards(self, &self.node, FailoverMethod::Force, why, None)
    }

    fn rewritten_by_sentinels(&self, seen: &Observation) -> Vec<Address> {
        let members = self.others.iter().chain([&self.node]);
        members.filter(|_| seen.hears_sentinel()).cloned().collect()
    }

    fn check(&self, seen: &Observation) -> Check {
        let wait = |reason, why| Err(Obstacle::Waiting(Wait::for_node(&self.node, reason, why)));
        let node = &self.node;
        if self.is_taken_over(seen) {
            return match self.is_awaited(seen) {
                true => {
                    wait(WaitingFor::Node, format!("{node} is replaced, and not a replica yet"))
                }
                false => Ok(Readiness::Done),
            };
        }
        match seen.report(node) {
            Some(report) if report.role == Role::Primary && !report.loading => {
                if report.run_id != self.run_id {
                    blocked(node, NOBODY_TOOK_OVER, self.in_vain(), TAKE_OVER_NEXT_TIME)
                } else if let Some(why) = self.lacks_successor(seen) {
                    wait(WaitingFor::Node, format!("nobody would take over from {node}: {why}"))
                } else if let Some(harm) = &self.harm {
                    wait(WaitingFor::Node, harm.clone())
                } else if seen.marks.contains(&self.due_mark()) {
                    let why = format!("your job was told to kill the process of {node}");
                    wait(WaitingFor::Operator, why)
                } else {
                    Ok(Readiness::Ready)
                }
            }
            Some(_) | None => {
                wait(WaitingFor::Node, format!("nobody has taken over from {node} yet"))
            }
        }
    }

    fn commands(&self, _seen: &Observation) -> Vec<Command> {
        let freeze = self.seconds.map(Verb::Freeze);
        let identity = ClusterNodeId(self.run_id.clone());
        freeze.map_or(vec![], |freeze| confirmed(&self.node, Some(&identity), [freeze]))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::observed::sentinels::SentinelGroup;
    use crate::planner::made;

    #[test]
    fn it_waits_while_too_few_sentinels_answer() {
        let (_, seen) = made(1, 2);
        let (node, report) = seen.reports().find(|(_, r)| r.role == Role::Primary).unwrap();
        let mut step = TakeDown {
            node: node.clone(),
            run_id: report.run_id.clone(),
            index: 0,
            seconds: Some(5),
            others: seen.nodes.keys().filter(|other| *other != node).cloned().collect(),
            voters: Voters::Nobody,
            harm: None,
            follows_by_itself: true,
            host: String::new(),
            zone: String::new(),
        };
        assert!(matches!(step.check(&seen), Ok(Readiness::Ready)));
        let sentinels = vec!["10.9.9.9:26379".parse().unwrap()];
        let group = SentinelGroup { sentinels, ..SentinelGroup::default() };
        step.voters = Voters::Sentinels { group, needed: 1 };
        assert!(matches!(step.check(&seen), Err(Obstacle::Waiting(_))));
    }
}
