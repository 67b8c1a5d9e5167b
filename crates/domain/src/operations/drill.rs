//! A drill: a failover that is rehearsed while a client of Reeve's own writes and measures.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::failover::FailoverIntent;
use super::operation::{Amendment, Context, Operation, StartsFrom, invalid, unfit};
use crate::execution::takeover_time::{self, MillisecondBounds};
use crate::model::PlanKind;
use crate::model::{
    Address, Downtime, DrillKind, DrillTerm, EventType, Layout, PrimaryChange, Refusal, Spec,
    Terms, Topology,
};
use crate::observed::nodes::condition::{DEFAULT_PING_GAP, wait_for_ping};
use crate::observed::replicas::takeover::{Voters, harm_of_takeover};
use crate::observed::{Observation, Report};
use crate::steps::switch_over;

/// In seconds. The plan waits for the frozen node, and its waits are limited.
const LONGEST_FREEZE: u32 = 50;
/// The most seconds that Reeve needs on top of its required wait. A hung node slows every look.
const REEVE_TAKES: u32 = 5;
const REEVE_TAKES_WHILE_ONE_HANGS: u32 = 10;
const HOW: &str = "/intent/how";

/// Rehearse a failover: another node takes over, and a client of Reeve's own measures meanwhile for how long writes fail,
/// and whether any are lost.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({ "how": "hand_over" }))]
pub struct DrillIntent {
    /// What happens to the primary. `hand_over`: it hands over to a replica, as in a planned failover. `kill`: your own
    /// job kills its process, which gets `node.kill_due` by a webhook. `freeze`: it does not answer for a while.
    #[schema(value_type = String, example = "hand_over")]
    pub how: DrillKind,
    /// The shard's id, or its index; the first one when left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 36)]
    pub shard: Option<String>,
    /// How long the primary is frozen; as long as it takes to be replaced when left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 50)]
    pub seconds: Option<u32>,
}

impl Operation for DrillIntent {
    fn starts_from(&self) -> StartsFrom {
        StartsFrom::AnyState
    }

    fn refuse_impossible(&self, now: &Topology) -> Result<(), Refusal> {
        if now.layout == Layout::Gone {
            let why = "the topology is dissolved and has no primary";
            return Err(Refusal::Unsupported(why.to_owned()));
        }
        match self.seconds {
            Some(_) if self.how != DrillKind::Freeze => {
                Err(invalid("/intent/seconds", "only a freeze lasts for so many seconds"))
            }
            Some(seconds) if !(1..=LONGEST_FREEZE).contains(&seconds) => {
                let why = format!("a number from 1 to {LONGEST_FREEZE}");
                Err(invalid("/intent/seconds", why))
            }
            Some(_) | None => Ok(()),
        }
    }

    fn required_webhook_event(&self) -> Option<EventType> {
        (self.how == DrillKind::Kill).then_some(EventType::NodeKillDue)
    }

    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let Context { now, seen, .. } = *context;
        self.refuse_impossible(now)?;
        // If no replica could take over from a live primary, none could from a dead one.
        let planned = self.failover(now).amend(context)?;
        let change = planned.terms.primary_changes.iter().next();
        let Some((shard, change)) = change else { return Ok(planned) };
        let Some(report) = seen.report(&change.from) else {
            return Err(unfit("/intent", format!("{} does not answer", change.from)));
        };
        let foretold = self.foretold(&now.spec, change, report, seen);
        let mut drill = DrillTerm {
            kind: self.how,
            shard: *shard,
            primary: change.from.clone(),
            run_id: report.run_id.clone(),
            seconds: None,
            foretold,
        };
        if self.how == DrillKind::HandOver {
            let terms = Terms { kind: PlanKind::Drill(drill), ..planned.terms };
            return Ok(Amendment { terms, ..planned });
        }
        let state = context.shards.iter().find(|state| state.shard.id == *shard);
        let members = state.map_or(&[][..], |state| &state.shard.members);
        if let Some(why) = Voters::of(now).why_elect_nobody(members, seen) {
            return Err(unfit(HOW, format!("nobody would take over from {}: {why}", change.from)));
        }
        if let Some(harm) =
            state.and_then(|it| harm_of_takeover(now, &it.shard, &change.from, seen))
        {
            return Err(unfit(HOW, harm));
        }
        if self.how == DrillKind::Freeze {
            if let Some(why) = refuses_freeze(&change.from, report) {
                return Err(unfit(HOW, why));
            }
            drill.seconds = Some(self.lasts(foretold)?);
        }
        let terms = Terms::of(PlanKind::Drill(drill));
        Ok(Amendment { terms, ..planned })
    }
}

impl DrillIntent {
    /// A graceful failover of the same shard.
    #[must_use]
    pub fn failover(&self, now: &Topology) -> FailoverIntent {
        let first = || now.layout.shards().first().map(|(shard, _)| shard.id.0.to_string());
        FailoverIntent { shard: self.shard.clone().or_else(first), ..FailoverIntent::default() }
    }

    /// The expected write downtime.
    fn foretold(
        &self,
        spec: &Spec,
        change: &PrimaryChange,
        report: &Report,
        seen: &Observation,
    ) -> Downtime {
        let within = |MillisecondBounds { at_least_ms, at_most_ms }| Downtime {
            at_least: at_least_ms,
            at_most: at_most_ms,
        };
        let by_reeve = |waits: u32, takes: u32| Downtime {
            at_least: u64::from(waits) * 1000,
            at_most: u64::from(waits.saturating_add(takes)) * 1000,
        };
        match (self.how, spec) {
            (DrillKind::HandOver, _) => {
                let expected = match spec {
                    Spec::Sentinel(_) => switch_over::EXPECTED_MS,
                    Spec::Cluster(_) | Spec::Replication(_) => {
                        change.expected_ms.unwrap_or_default()
                    }
                };
                Downtime { at_least: expected / 2, at_most: expected * 2 }
            }
            (_, Spec::Cluster(_)) => {
                within(takeover_time::cluster(report.node_timeout_ms() as f64))
            }
            (_, Spec::Sentinel(spec)) => {
                let all = spec.sentinels.iter();
                let watches = all.filter_map(|node| seen.watch(&node.address, &spec.master_name));
                let down_after = watches.map(|watch| watch.down_after_ms).max().unwrap_or(30_000);
                within(takeover_time::sentinel(down_after as f64))
            }
            (DrillKind::Kill, Spec::Replication(spec)) => {
                by_reeve(spec.failover.grace_seconds, REEVE_TAKES)
            }
            (DrillKind::Freeze, Spec::Replication(spec)) => {
                // Replicas confirm that a primary is silent only once its ping is overdue.
                let confirmed_after = wait_for_ping(&report.settings).max(DEFAULT_PING_GAP + 1);
                let waits = spec.failover.silence_seconds().max(confirmed_after);
                by_reeve(waits, REEVE_TAKES_WHILE_ONE_HANGS)
            }
        }
    }

    /// The length of the freeze in seconds, which must suffice for a failover.
    fn lasts(&self, foretold: Downtime) -> Result<u32, Refusal> {
        /// A primary that wakes up just before a slow election ends would keep its place, and the drill would show nothing.
        const MARGIN: u32 = 2;
        let seconds = |ms: u64| u32::try_from(ms.div_ceil(1000)).unwrap_or(u32::MAX);
        let (least, most) = (seconds(foretold.at_least), seconds(foretold.at_most));
        let with_margin = most.saturating_add(MARGIN).min(LONGEST_FREEZE).max(most);
        let lasts = self.seconds.unwrap_or(with_margin);
        if lasts > LONGEST_FREEZE {
            let why = format!(
                "it takes up to {most} s until another node takes over here, and a freeze lasts for {LONGEST_FREEZE} s at most: give `seconds` (more than {least}), or have the primary killed (`kill`)"
            );
            return Err(unfit("/intent/seconds", why));
        }
        if lasts <= least {
            let why = format!(
                "nobody takes over from a primary that is silent for {lasts} s: that takes {least} to {most} s here"
            );
            return Err(unfit("/intent/seconds", why));
        }
        Ok(lasts)
    }
}

/// What keeps a primary from being frozen, if anything does.
fn refuses_freeze(node: &Address, report: &Report) -> Option<String> {
    let is_local =
        node.host() == "localhost" || node.host().starts_with("127.") || node.host() == "::1";
    let allows = report.settings.get("enable-debug-command").map(String::as_str);
    match allows {
        // Servers before 7.0 allow it always.
        None | Some("yes") => None,
        Some("local") if is_local => None,
        Some(_) => Some(format!(
            "{node} does not let itself be frozen, which DEBUG SLEEP does: set `enable-debug-command yes` in its config file and restart it, or have your own job kill it (`kill`)"
        )),
    }
}
