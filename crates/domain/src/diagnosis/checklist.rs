//! A checklist of what a deployment needs to work and to survive failures, with evidence for each
//! item. Unlike findings, it also shows what is fine and what is unknown.

use std::collections::BTreeSet;

use serde::Serialize;
use utoipa::ToSchema;

use crate::model::Shard;
use crate::model::fault::{NO_REPLY, UNREACHABLE};
use crate::model::node::Address;
use crate::model::spec::Spec;
use crate::model::topology::Topology;
use crate::observed::observation::Observation;
use crate::observed::replicas::clocks;
use crate::observed::report::Report;
use crate::observed::role::Role;
use crate::observed::sighting::Sighting;

/// The node settings that the checklist needs.
pub const SETTINGS: [&str; 3] = ["bind", "protected-mode", "save"];

/// The evidence text for an unreachable node.
pub const NOT_ASKED: &str = "cannot be asked";

/// The tolerated clock skew between a node and Reeve. Skew changes how long expiring keys live when
/// they move, and makes Sentinels mistrust their own timing.
const CLOCK_OFF_MS: i64 = 500;
/// The part of its memory limit, in percent, that a node may use.
const MEMORY_USED: u64 = 90;

/// One point.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
pub struct CheckItem {
    /// Stays the same, such as `reachable`. New ones may be added.
    pub id: &'static str,
    pub title: &'static str,
    pub verdict: Verdict,
    pub evidence: Vec<CheckEvidence>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    Pass,
    Unknown,
    Fail,
}

/// What was seen of a node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
pub struct CheckEvidence {
    pub node: Address,
    pub verdict: Verdict,
    pub saw: String,
}

type Judgement = (Verdict, String);

/// The items that apply to the topology's mode.
#[must_use]
pub fn checklist(wanted: &Topology, seen: &Observation) -> Vec<CheckItem> {
    let data: BTreeSet<&Address> = wanted.spec.nodes().iter().map(|n| &n.address).collect();
    let all = data.iter().copied().chain(wanted.layout.sentinels()).collect();
    let nodes = CheckedNodes { seen, data, all };
    let rivals = rival_primaries(wanted, seen);
    let mut items = vec![
        nodes.at_all("reachable", "Every node can be reached", reachable),
        nodes.at_all("login", "Every node lets Reeve in", login),
        nodes.at_data("bind", "No node is open to everybody", bind),
        nodes.at_data("replication_login", "Every node can log in to every other", |_, report| {
            replication_login(report, seen)
        }),
        nodes.at_data(
            "replication",
            "Every replica is connected to its primary",
            |node, report| match rivals.contains(node) {
                true => (Verdict::Fail, "is one of several primaries of its shard".to_owned()),
                false => replication(report),
            },
        ),
        nodes.at_data("clock", "The clocks agree", |_, report| clock(report)),
        nodes.at_data("memory", "Memory is limited, and there is room", |_, report| memory(report)),
        nodes.at_data("persistence", "The data is kept on disk", |_, report| persistence(report)),
        nodes.at_data("version", "All nodes run the same version", |_, report| {
            version(report, seen, &nodes.data)
        }),
    ];
    match &wanted.spec {
        Spec::Cluster(_) => {
            items.push(nodes.at_data("bus_port", "The port of the cluster bus is open", bus_port))
        }
        Spec::Sentinel(spec) => {
            let quorum = |node: &Address, _: &Report| quorum(node, &spec.master_name, seen);
            let sentinels = wanted.layout.sentinels().iter();
            let title = "The Sentinels could agree on a failover";
            items.push(nodes.at(sentinels, "sentinels", title, quorum));
        }
        Spec::Replication(_) => {}
    }
    items
}

struct CheckedNodes<'a> {
    seen: &'a Observation,
    data: BTreeSet<&'a Address>,
    all: BTreeSet<&'a Address>,
}

impl CheckedNodes<'_> {
    /// Checks all data nodes and Sentinels, including unreachable ones.
    fn at_all(
        &self,
        id: &'static str,
        title: &'static str,
        judge: impl Fn(&Sighting) -> Judgement,
    ) -> CheckItem {
        let evidence = |node: &&Address| {
            let (verdict, saw) = judge(self.seen.sighting(node));
            CheckEvidence { node: (*node).clone(), verdict, saw }
        };
        item(id, title, self.all.iter().map(evidence).collect())
    }

    /// Checks the reachable data nodes; the others get `Unknown`.
    fn at_data(
        &self,
        id: &'static str,
        title: &'static str,
        judge: impl Fn(&Address, &Report) -> Judgement,
    ) -> CheckItem {
        self.at(self.data.iter().copied(), id, title, judge)
    }

    fn at<'n>(
        &self,
        nodes: impl Iterator<Item = &'n Address>,
        id: &'static str,
        title: &'static str,
        judge: impl Fn(&Address, &Report) -> Judgement,
    ) -> CheckItem {
        let evidence = |node: &Address| {
            let report = self.seen.report(node);
            let silent = || (Verdict::Unknown, NOT_ASKED.to_owned());
            let (verdict, saw) = report.map_or_else(silent, |report| judge(node, report));
            CheckEvidence { node: node.clone(), verdict, saw }
        };
        item(id, title, nodes.map(evidence).collect())
    }
}

/// An item gets the worst verdict of its nodes.
fn item(id: &'static str, title: &'static str, evidence: Vec<CheckEvidence>) -> CheckItem {
    let worst = evidence.iter().map(|seen| seen.verdict).max();
    CheckItem { id, title, verdict: worst.unwrap_or(Verdict::Unknown), evidence }
}

fn passes(holds: bool) -> Verdict {
    if holds { Verdict::Pass } else { Verdict::Fail }
}

fn reachable(sighting: &Sighting) -> Judgement {
    match sighting {
        Sighting::Silent(s) if s.code == UNREACHABLE || s.code == NO_REPLY => {
            (Verdict::Fail, s.message.clone())
        }
        Sighting::Seen(_) | Sighting::Silent(_) => (Verdict::Pass, "answers".to_owned()),
        Sighting::Unknown => (Verdict::Unknown, "was not looked at".to_owned()),
    }
}

fn login(sighting: &Sighting) -> Judgement {
    match sighting {
        Sighting::Silent(s) if s.refuses_login() => {
            (Verdict::Fail, format!("{} {}", s.code, s.message))
        }
        Sighting::Seen(report) if report.lacks_config() => {
            (Verdict::Fail, "does not know the command CONFIG".to_owned())
        }
        Sighting::Seen(_) => (Verdict::Pass, "shows itself".to_owned()),
        Sighting::Silent(_) | Sighting::Unknown => (Verdict::Unknown, NOT_ASKED.to_owned()),
    }
}

fn bind(node: &Address, report: &Report) -> Judgement {
    let setting = |name: &str| report.settings.get(name).map(String::as_str);
    let (Some(bind), Some(protected)) = (setting("bind"), setting("protected-mode")) else {
        return (Verdict::Unknown, format!("{node} does not show its settings"));
    };
    let everywhere = bind.is_empty()
        || bind
            .split_whitespace()
            .any(|on| matches!(on.trim_start_matches('-'), "*" | "0.0.0.0" | "::" | "::*"));
    // Before Redis 7, any `bind` in the configuration disables protected mode.
    let is_protected = protected != "no" && (report.version.major >= 7 || bind.is_empty());
    let open = everywhere && !is_protected && !report.requires_login;
    let login = if report.requires_login { "demands a login" } else { "demands no login" };
    (passes(!open), format!("listens on `{bind}`, {login}, protected-mode is {protected}"))
}

fn replication_login(report: &Report, seen: &Observation) -> Judgement {
    if report.settings_error.is_some() {
        return (Verdict::Unknown, "does not show its settings".to_owned());
    }
    let has_replicas = || seen.reports().any(|(_, other)| other.role == Role::Replica);
    if let Some(refusal) = &report.refuses_replication_login
        && has_replicas()
    {
        return (Verdict::Fail, refusal.to_string());
    }
    if report.has_replication_login && report.replication_login_as_wanted == Some(false) {
        return (Verdict::Fail, "has another login for others than the spec names".to_owned());
    }
    let closed = seen.nodes.keys().filter_map(|node| seen.report(node));
    let closed = closed.filter(|r| r.role != Role::Sentinel).any(|r| r.requires_login);
    let saw = match (closed, report.has_replication_login) {
        (_, true) => "has a login for others (masterauth)",
        (true, false) => "has no login for others (masterauth), and some demand one",
        (false, false) => "has no login for others, and none demands one",
    };
    (passes(!closed || report.has_replication_login), saw.to_owned())
}

/// The members that serve as primary beside another one of their shard.
fn rival_primaries<'a>(wanted: &'a Topology, seen: &Observation) -> BTreeSet<&'a Address> {
    let rivals = |(shard, _): (&'a Shard, _)| {
        let serves = |node: &&Address| seen.report(node).is_some_and(Report::serves);
        Some(shard.members.iter().filter(serves).collect::<Vec<_>>()).filter(|all| all.len() > 1)
    };
    wanted.layout.shards().into_iter().filter_map(rivals).flatten().collect()
}

fn replication(report: &Report) -> Judgement {
    match (report.role, &report.replication.primary) {
        (Role::Replica, Some(primary)) if report.replication.link_up => {
            (Verdict::Pass, format!("follows {primary}"))
        }
        (Role::Replica, Some(primary)) => {
            (Verdict::Fail, format!("is to follow {primary}, and has no connection"))
        }
        (Role::Replica, None) => (Verdict::Fail, "is a replica of nobody".to_owned()),
        (Role::Primary | Role::Sentinel, _) => (Verdict::Pass, "is a primary".to_owned()),
    }
}

fn clock(report: &Report) -> Judgement {
    let Some(off) = clocks::lead_ms(report) else {
        return (Verdict::Unknown, "does not report its time".to_owned());
    };
    let side = if off < 0 { "behind" } else { "ahead of" };
    (
        passes(off.saturating_abs() <= CLOCK_OFF_MS),
        format!("is {} ms {side} Reeve", off.unsigned_abs()),
    )
}

fn memory(report: &Report) -> Judgement {
    let memory = &report.memory;
    let (used, limit) = (memory.used_bytes >> 20, memory.max_bytes >> 20);
    if memory.max_bytes == 0 {
        return (Verdict::Fail, format!("uses {used} MiB and has no limit (maxmemory)"));
    }
    let room =
        report.can_make_room() || memory.counted_bytes() < memory.max_bytes / 100 * MEMORY_USED;
    (passes(room), format!("uses {used} of {limit} MiB"))
}

fn persistence(report: &Report) -> Judgement {
    let snapshots = report.saves_snapshots() != Some(false);
    let written = !report.fails_to_persist();
    match (report.persistence.aof_enabled || snapshots, written) {
        (_, false) => (Verdict::Fail, "could not write to its disk".to_owned()),
        (true, true) if !report.persistence.aof_enabled && report.settings_error.is_some() => {
            (Verdict::Unknown, "does not show its settings".to_owned())
        }
        (true, true) => (Verdict::Pass, "writes to its disk".to_owned()),
        (false, true) => (Verdict::Fail, "keeps nothing on disk".to_owned()),
    }
}

fn version(report: &Report, seen: &Observation, data: &BTreeSet<&Address>) -> Judgement {
    let own = (report.flavor, report.version);
    let mut others = data.iter().filter_map(|node| seen.report(node));
    let same = others.all(|other| (other.flavor, other.version) == own);
    (passes(same), format!("{:?} {}", report.flavor, report.version))
}

fn bus_port(node: &Address, report: &Report) -> Judgement {
    let port = report.cluster.as_ref().and_then(|view| view.me()?.bus_port);
    let port = port.or(node.default_bus_port()).map_or("unknown".to_owned(), |p| p.to_string());
    match report.bus_reachable {
        Some(true) => (Verdict::Pass, format!("port {port} takes connections")),
        Some(false) => (Verdict::Fail, format!("port {port} takes no connection")),
        None => (Verdict::Unknown, "was not tried".to_owned()),
    }
}

fn quorum(sentinel: &Address, name: &str, seen: &Observation) -> Judgement {
    match seen.watch(sentinel, name) {
        None => (Verdict::Fail, format!("does not watch `{name}`")),
        Some(watch) => match watch.why_cut_off(seen).or_else(|| watch.no_quorum.clone()) {
            Some(why) => (Verdict::Fail, why),
            None => (Verdict::Pass, format!("knows {} others", watch.sentinels.len())),
        },
    }
}
