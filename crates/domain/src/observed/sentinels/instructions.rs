//! What an operator has to do by hand where Sentinels would not fail over. Findings and refusals share these words.

use super::{SentinelGroup, TOLERATED_PERIODS};
use crate::model::Address;
use crate::model::text::list;
use crate::observed::nodes::condition::Condition;
use crate::observed::observation::Observation;
use crate::observed::report::Report;

/// What to do about [foreign](SentinelGroup::foreign) Sentinels.
pub const SEND_FOREIGN_AWAY: &str = "Ask them for their primary (SENTINEL GET-MASTER-ADDR-BY-NAME). If it is another one, send them SENTINEL REMOVE with that name, and have them watch it under another (if it is a topology here: DELETE that first, which changes no node, and adopt it anew afterwards); only otherwise ask for accept_drift.";

/// How a topology gets another master name.
pub const HOW_TO_RENAME: &str = "DELETE the topology, which changes no node, and adopt it anew once its Sentinels watch it under the new name alone";

impl SentinelGroup {
    /// What to do if the Sentinels [name an outsider](Self::named_outsider) that is the primary at a new address.
    #[must_use]
    pub fn how_to_follow_moved_primary(&self, seen: &Observation) -> Option<String> {
        let node = self.named_outsider(seen)?;
        Some(format!(
            "The Sentinels send clients to {node}, which answers them and is no member. If that is your primary at a new address, do not fail over, which would leave its writes behind: check that it has the keys, send REPLICAOF {} {} to the other members, and then ask for accept_drift",
            node.host(),
            node.port()
        ))
    }

    /// What to do before a forced failover that the Sentinels would abort. Such an attempt would also keep its leader from
    /// promoting the replica in a later election.
    #[must_use]
    pub fn how_to_prepare_late_failover(&self, to: &Address, seen: &Observation) -> Option<String> {
        /// How long a plan takes until it sends the command.
        const PREPARATION_SECONDS: u64 = 3;
        let seconds = seen.report(to)?.replication.link_down_seconds?;
        let down_after_ms = self.down_after_ms(seen)?;
        let mut reports = self.sentinels.iter().filter_map(|sentinel| seen.report(sentinel));
        let is_late = seconds.saturating_add(PREPARATION_SECONDS).saturating_mul(1000)
            > down_after_ms.saturating_mul(TOLERATED_PERIODS);
        // Whole minutes, and enough for an outage that is twice as long.
        let enough_ms = (seconds / 300).saturating_add(1).saturating_mul(60_000);
        (is_late && reports.any(|report| report.capabilities().restarts_downtime)).then(|| {
            format!(
                "Sentinels of Valkey 9 abort a forced failover once the primary has been down for ten times `down-after-milliseconds`. So first send SENTINEL SET {} down-after-milliseconds {enough_ms} to each Sentinel that runs, which delays their own failovers too. Set it back to {down_after_ms} afterwards: Reeve does so only if the spec names it",
                self.name
            )
        })
    }

    /// The part of any advice that overrules the Sentinels, to follow the word "send". Those that get the command forget
    /// their epoch, so one that misses it wins over them when it is back.
    #[must_use]
    pub fn how_to_unwatch(&self, seen: &Observation) -> String {
        let name = &self.name;
        let silent = self.sentinels.iter().filter(|sentinel| seen.report(sentinel).is_none());
        let silent: Vec<String> = silent.map(Address::to_string).collect();
        let scripts = match self.watches(seen).any(|watch| watch.has_scripts) {
            true => {
                " (that deletes their `…-script` lines, and no script hears of this change: copy the lines from `sentinel.conf` first, do by hand what the scripts would do, and put the lines back at the end, stopping one Sentinel at a time)"
            }
            false => "",
        };
        let command = format!("SENTINEL REMOVE {name} to each Sentinel{scripts}");
        if silent.is_empty() {
            return command;
        }
        format!(
            "{command} (keep {} stopped, also across a reboot, until you have deleted all lines about `{name}` from `sentinel.conf` there: a Sentinel that misses this can bring the old primary back, and all writes since are lost)",
            list(&silent)
        )
    }

    /// Instructions for promoting a node by hand if the Sentinels will not.
    #[must_use]
    pub fn how_to_promote(&self, to: &Address, seen: &Observation) -> String {
        let first = self.unreached_announcement(to, seen).map(|address| {
            format!("see that the Sentinels reach {to} at {address}, which it announces, or correct `replica-announce-ip` or `replica-announce-port` there; then ")
        });
        let is_locked = seen.report(to).is_some_and(Report::is_in_protected_mode)
            && self.why_none_can_promote(to, seen).is_some();
        let first = first.or_else(|| is_locked.then(|| {
            format!("send CONFIG SET protected-mode no to {to} if its network is safe, since it refuses Sentinels and clients of other machines; unless they promote it then, ")
        }));
        format!(
            "{}cancel any active plan, send {}, REPLICAOF NO ONE to {to}, and REPLICAOF {} {} to the other nodes; send CONFIG REWRITE to all data nodes, then ask for repair",
            first.unwrap_or_default(),
            self.how_to_unwatch(seen),
            to.host(),
            to.port()
        )
    }

    /// Instructions for promoting a node while all Sentinels are down; `None` if one may be
    /// running.
    #[must_use]
    pub fn how_to_promote_while_all_are_down(
        &self,
        to: &Address,
        seen: &Observation,
    ) -> Option<String> {
        let is_gone = |s: &Address| matches!(Condition::of(s, seen), Condition::Gone(_));
        self.sentinels.iter().all(is_gone).then(|| {
            let (name, host, port) = (&self.name, to.host(), to.port());
            format!(
                "No Sentinel runs, and every failover goes through one: start them. If you cannot, send REPLICAOF NO ONE to {to} and REPLICAOF {host} {port} to the other nodes, each followed by CONFIG REWRITE, and put `replicaof {host} {port}` into the files of nodes that are down; what {to} lacks is lost. Then delete all lines about `{name}` from the Sentinels' files before they start, or they may depose {to}, and ask for repair"
            )
        })
    }
}
