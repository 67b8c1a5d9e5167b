//! `reeve status`: a topology's state, shard by shard, and what to do next.

use std::collections::{BTreeMap, BTreeSet};

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use clap_complete::engine::ArgValueCandidates;
use serde_json::Value;

use super::answers::{all, list, number, path, text, with_query};
use super::failure::Failure;
use super::follow::needs_somebody;
use super::ls::LsArgs;
use super::output::{Format, OutputArgs};
use super::server::ServerArgs;
use super::table::table;
use super::terminal::{bold, coloured, print, tell};
use super::words::{phase_word, short_address, time};
use super::{completion, remedies};
use crate::domain::model::fault::{NO_REPLY, UNREACHABLE};
use crate::domain::model::size::size_of;
use crate::domain::model::spec::UNKNOWN_ZONE;
use crate::domain::model::text::{count, grouped};

/// Show the shards of a topology, what is wrong, and what to do next
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  reeve status orders
  reeve status orders -o wide                         # a line for each node
  reeve status orders -o jsonpath='$.status.phase'")]
pub struct StatusArgs {
    /// The name of a topology; without it, all are shown as by `reeve ls`
    #[arg(value_parser = NonEmptyStringValueParser::new(), add = ArgValueCandidates::new(completion::topologies))]
    topology: Option<String>,
    #[command(flatten)]
    output: OutputArgs,
    #[command(flatten)]
    server: ServerArgs,
}

impl StatusArgs {
    pub async fn run(self) -> Result<(), Failure> {
        let Some(name) = &self.topology else {
            return LsArgs::all(self.output, self.server).run().await;
        };
        let client = self.server.connect()?;
        let topology = client.get(&path(&["topologies", name])).await?;
        if let Some(data) = self.output.output.data(&topology)? {
            return print(&data);
        }
        let nodes = all(&client, "/v1/nodes", &[("topology", Some(name))]).await?;
        let open = [("topology", Some(name.as_str())), ("open", Some("true"))];
        let findings = client.get(&with_query("/v1/findings", &open)).await?;
        let mut findings = list(&findings["items"]).to_vec();
        findings.retain(|finding| !is_over(finding, &topology["status"], &nodes));
        let plan = match topology["status"]["active_plan"].as_str() {
            Some(id) => Some(client.get(&path(&["plans", id])).await?),
            None => None,
        };
        let is_unguarded = topology["spec"]["failover"]["mode"] == "auto"
            && client.get("/v1/automation").await?["enabled"] == false;
        let unguarded =
            "automatic failover is switched off for all topologies: `reeve automation` shows why";
        let is_down = topology["status"]["phase"] == "down";
        let slots = match topology["spec"]["mode"] == "cluster" {
            true => client.get(&path(&["topologies", name, "slots"])).await?,
            false => Value::Null,
        };
        let topology = Seen { topology: &topology, nodes: by_address(&nodes) };
        let nodes = match self.output.output {
            Format::Wide => vec![topology.node_table()],
            _ => [vec![topology.shard_table()], topology.others()].concat(),
        };
        let parts = [
            vec![topology.heading()],
            nodes,
            topology.leaving_shards(&slots),
            topology.backup_line(),
            super::sources::standing(&topology.topology["status"]["source"]).into_iter().collect(),
            super::sources::successor(topology.topology).into_iter().collect(),
            is_unguarded.then(|| coloured(unguarded, "warning")).into_iter().collect(),
            plan.iter().map(|plan| plan_line(plan, is_down)).collect(),
            topology.next(&findings, client.base()),
        ];
        tell(&parts.concat().join("\n"))
    }
}

/// A topology with the latest reports of its nodes.
struct Seen<'a> {
    topology: &'a Value,
    nodes: BTreeMap<&'a str, &'a Value>,
}

fn by_address(nodes: &[Value]) -> BTreeMap<&str, &Value> {
    nodes.iter().map(|node| (text(&node["address"]), node)).collect()
}

impl Seen<'_> {
    /// `orders  DEGRADED since 04:26:31: 10.20.3.6 is down`.
    fn heading(&self) -> String {
        let status = &self.topology["status"];
        let phase = text(&status["phase"]);
        let mut line = format!("{}  {}", bold(text(&self.topology["name"])), phase_word(phase));
        if phase != "steady" {
            let since = time(&status["since"]);
            if !since.is_empty() {
                line.push_str(&format!(" since {since}"));
            }
            if let Some(reason) = status["reason"].as_str() {
                line.push_str(&format!(": {reason}"));
            }
        }
        line
    }

    fn backup_line(&self) -> Vec<String> {
        let until = time(&self.topology["status"]["backup"]["restorable_until"]);
        (!until.is_empty()).then(|| format!("backed up until {until}")).into_iter().collect()
    }

    /// Each shard with the number by which commands name it. Numbers have gaps where shards were removed.
    fn numbered_shards(&self) -> impl Iterator<Item = (u64, &Value)> {
        let wanted = list(&self.topology["layout"]["shards"]);
        self.shards().zip(0..).map(move |(shard, position)| {
            let same = wanted.iter().find(|wanted| wanted["id"] == shard["id"]);
            (same.map_or(position, |same| number(&same["index"])), shard)
        })
    }

    fn shard_table(&self) -> String {
        let rows: Vec<Vec<String>> =
            self.numbered_shards().map(|(index, shard)| self.shard_row(index, shard)).collect();
        table(&["shard", "slots", "primary", "replicas", "keys", "memory"], &rows)
    }

    fn shard_row(&self, index: u64, shard: &Value) -> Vec<String> {
        let primary = shard["primary"].as_str();
        let report =
            primary.and_then(|address| self.nodes.get(address)).map(|node| &node["report"]);
        let report = report.filter(|report| report.is_object());
        let (keys, memory) = report.map_or_else(Default::default, |report| {
            (grouped(number(&report["keys"])), memory(report))
        });
        // A shard without a primary serves nothing: show the slots that clients are missing.
        let wanted =
            list(&self.topology["layout"]["shards"]).iter().find(|one| one["id"] == shard["id"]);
        let slots = wanted.filter(|_| report.is_none()).unwrap_or(shard);
        let replicas = list(&shard["replicas"]).iter();
        let replicas = replicas.map(|replica| {
            let address = text(&replica["address"]);
            let word = match text(&replica["state"]) {
                "online" => String::new(),
                "silent" => self.silence_word(address),
                state => format!(" {}", coloured(&state.replace('_', " "), "warning")),
            };
            format!("{}{word}", short_address(address))
        });
        vec![
            index.to_string(),
            slot_ranges(text(&slots["slots"])),
            primary.map_or_else(|| coloured("NONE", "critical"), |address| self.placed(address)),
            replicas.collect::<Vec<_>>().join("\n"),
            keys,
            memory,
        ]
    }

    /// `10.20.1.1 (a)`, and whether it is down.
    fn placed(&self, address: &str) -> String {
        let node = self.nodes.get(address);
        let mut sentinels = list(&self.topology["spec"]["sentinels"]).iter();
        let named = sentinels.find(|sentinel| sentinel["address"] == address).or(node.copied());
        let zone = named.map_or("", |node| text(&node["zone"]));
        let is_down = node.is_some_and(|node| node["health"] == "down");
        let down = if is_down { self.silence_word(address) } else { String::new() };
        let zone = if zone == UNKNOWN_ZONE { String::new() } else { format!(" ({zone})") };
        format!("{}{zone}{down}", short_address(address))
    }

    /// A suffix for a node that Reeve cannot read. One that answers with an error is running, and needs no restart.
    fn silence_word(&self, address: &str) -> String {
        let code = self.nodes.get(address).and_then(|node| node["silence_code"].as_str());
        let error = code.filter(|code| ![UNREACHABLE, NO_REPLY].contains(code));
        format!(" {}", coloured(error.unwrap_or("DOWN"), "critical"))
    }

    /// A row for each node, those of a shard together.
    fn node_table(&self) -> String {
        let mut rows = Vec::new();
        for (index, shard) in self.numbered_shards() {
            let index = index.to_string();
            if let Some(primary) = shard["primary"].as_str() {
                rows.push(self.node_row(&index, "primary", primary, ""));
            }
            for replica in list(&shard["replicas"]) {
                let lag = replica["lag_bytes"].as_u64().map(|bytes| size_of(bytes, 0));
                let role = match text(&replica["state"]) {
                    "online" => "replica".to_owned(),
                    state => format!("replica, {}", state.replace('_', " ")),
                };
                let address = text(&replica["address"]);
                rows.push(self.node_row(&index, &role, address, &lag.unwrap_or_default()));
            }
        }
        for (role, address) in self.outside() {
            rows.push(self.node_row("", role, address, ""));
        }
        let header =
            ["shard", "role", "node", "zone", "host", "health", "lag", "keys", "memory", "version"];
        table(&header, &rows)
    }

    fn node_row(&self, shard: &str, role: &str, address: &str, lag: &str) -> Vec<String> {
        let nothing = Value::Null;
        let node = self.nodes.get(address).copied().unwrap_or(&nothing);
        let report = &node["report"];
        let is_data = report.is_object() && node["kind"] != "sentinel";
        let health = text(&node["health"]);
        let severity = if health == "up" { "good" } else { "critical" };
        vec![
            shard.to_owned(),
            role.to_owned(),
            short_address(address).to_owned(),
            text(&node["zone"]).to_owned(),
            text(&node["host"]).to_owned(),
            coloured(health, severity),
            lag.to_owned(),
            if is_data { grouped(number(&report["keys"])) } else { String::new() },
            if is_data { memory(report) } else { String::new() },
            text(&report["version"]).to_owned(),
        ]
    }

    /// A line for each shard that is being removed and still has slots. The topology no longer lists it.
    fn leaving_shards(&self, slots: &Value) -> Vec<String> {
        let is_leaving = |shard: &&Value| self.shards().all(|listed| listed["id"] != shard["id"]);
        let line = |shard: &Value| match shard["primary"].as_str().zip(shard["keys"].as_u64()) {
            Some((primary, keys)) => format!(
                "leaving:  {} still serves {} with {}",
                short_address(primary),
                count(number(&shard["count"]), "slot"),
                count(keys, "key")
            ),
            None => format!(
                "leaving:  shard {} has {}",
                text(&shard["id"]),
                coloured("NO PRIMARY", "critical")
            ),
        };
        list(&slots["shards"]).iter().filter(is_leaving).map(line).collect()
    }

    /// Sentinels and spare nodes, which are in no shard.
    fn others(&self) -> Vec<String> {
        let line = |wanted: &str, title: &str| {
            let nodes = self.outside().into_iter().filter(|(role, _)| *role == wanted);
            let nodes: Vec<String> = nodes.map(|(_, address)| self.placed(address)).collect();
            (!nodes.is_empty()).then(|| format!("{title}  {}", nodes.join(", ")))
        };
        let drained = list(&self.topology["spec"]["overrides"]["drained"]).iter();
        let drained: Vec<String> = drained.map(|node| self.placed(text(node))).collect();
        let drained = (!drained.is_empty()).then(|| format!("drained:  {}", drained.join(", ")));
        let held = self.nodes.iter().filter(|(_, node)| node["maintenance"] == true);
        let held: Vec<&str> = held.map(|(address, _)| *address).collect();
        let held = (!held.is_empty()).then(|| format!("in maintenance:  {}", held.join(", ")));
        [line("sentinel", "sentinels:"), line("spare", "spare:"), drained, held]
            .into_iter()
            .flatten()
            .collect()
    }

    fn outside(&self) -> Vec<(&'static str, &str)> {
        let spec = &self.topology["spec"];
        let members: BTreeSet<&str> = self.shards().flat_map(members).collect();
        let spares = list(&spec["nodes"]).iter().map(|node| ("spare", text(&node["address"])));
        // While a topology is dissolved, its nodes are in no shard, but may still serve.
        let spares =
            spares.filter(|(_, address)| !members.is_empty() && !members.contains(address));
        let sentinels = list(&spec["sentinels"]).iter();
        sentinels.map(|node| ("sentinel", text(&node["address"]))).chain(spares).collect()
    }

    fn shards(&self) -> impl Iterator<Item = &Value> {
        list(&self.topology["status"]["shards"]).iter()
    }

    /// The suggested next action. A fault becomes a finding only after some seconds; until then,
    /// the advice is based on which nodes are down.
    fn next(&self, findings: &[Value], server: &str) -> Vec<String> {
        let name = text(&self.topology["name"]);
        let status = &self.topology["status"];
        if status["active_plan"].is_string() {
            return next(name, findings, server);
        }
        let tells = |finding: &Value, severity: &str| {
            finding["severity"] == severity && !FORESEEN.contains(&text(&finding["rule"]))
        };
        let any = |severity: &str| findings.iter().any(|finding| tells(finding, severity));
        let is_about_silence = |finding: &Value| {
            matches!(text(&finding["rule"]), "no_primary" | "unreachable_node" | "missing_login")
        };
        let undiagnosed = match text(&status["phase"]) {
            "down" if !any("critical") => Some(self.without_primary()),
            "unknown" if !any("critical") && !findings.iter().any(is_about_silence) => {
                Some("ask again in ten seconds: a finding then says what to do".to_owned())
            }
            "degraded" if !any("critical") && !any("warning") => self.with_silent_node(),
            _ => None,
        };
        undiagnosed
            .map_or_else(|| next(name, findings, server), |line| vec![format!("next:  {line}")])
    }

    /// Advises waiting: a finding is about to say what is safe, or a failover may be imminent.
    fn without_primary(&self) -> String {
        let spec = &self.topology["spec"];
        let soon = match (text(&spec["mode"]), text(&spec["failover"]["mode"])) {
            ("replication", "auto") => "Reeve has another node take over if it can",
            ("replication", _) => {
                "Reeve then says whether the primary can be started without losing data"
            }
            _ if self.shards().all(|shard| shard["primary"].is_string()) => {
                "a finding then names the cause"
            }
            _ => "the nodes elect another primary if they can",
        };
        format!("ask again in ten seconds: {soon}")
    }

    /// Suggests replacing an unreachable replica. `None` if there is none; the heading then gives
    /// the cause, such as a full sync in progress.
    fn with_silent_node(&self) -> Option<String> {
        let mut replicas = self.shards().flat_map(|shard| list(&shard["replicas"]));
        let silent = replicas.find(|replica| replica["state"] == "silent")?;
        let command = remedies::replacing(text(&self.topology["name"]), text(&silent["address"]));
        Some(format!("{command}   # unless it comes back"))
    }
}

/// Whether a finding is outdated; they close some seconds late. The remedy of `no_primary` would demote the new
/// primary, and that of `unreachable_node` start a node that was replaced. Health is checked too, since the status also
/// lists a primary that rejects Reeve.
#[must_use]
pub fn is_over(finding: &Value, status: &Value, nodes: &[Value]) -> bool {
    let is_led = |shard: &Value| {
        nodes.iter().any(|node| node["address"] == shard["primary"] && node["health"] == "up")
    };
    let has_left = || nodes.iter().all(|node| node["address"] != finding["subject"]["node"]);
    match (text(&finding["rule"]), text(&status["phase"])) {
        ("no_primary", "steady" | "changing" | "degraded") => {
            list(&status["shards"]).iter().all(is_led)
        }
        ("unreachable_node", "steady") => finding["subject"]["node"].is_string() && has_left(),
        _ => false,
    }
}

/// The active plan, and the command that somebody is likely to want for it.
fn plan_line(plan: &Value, is_down: bool) -> String {
    let id = text(&plan["id"]);
    if needs_somebody(plan) && is_down {
        format!(
            "plan:  reeve watch {id}   # it is paused; read why before you resume it in an outage"
        )
    } else if needs_somebody(plan) {
        format!("plan:  reeve resume {id}   # it is paused; `reeve watch` shows why")
    } else if plan["waiting"]["for"] == "operator" {
        format!("plan:  reeve watch {id}   # {}", text(&plan["waiting"]["why"]))
    } else {
        format!("plan:  reeve watch {id}")
    }
}

fn members(shard: &Value) -> Vec<&str> {
    let replicas = list(&shard["replicas"]).iter().map(|replica| text(&replica["address"]));
    shard["primary"].as_str().into_iter().chain(replicas).collect()
}

fn memory(report: &Value) -> String {
    let memory = &report["memory"];
    size_of(number(&memory["used_bytes"]), number(&memory["max_bytes"]))
}

/// Rules that predict a problem, and so rank below problems that have already occurred.
const FORESEEN: [&str; 7] = [
    "unfit_replica",
    "ending_certificate",
    "clients_near_limit",
    "crowded_primaries",
    "no_persistence",
    "no_eligible_replica",
    "unwise_sentinels",
];

/// Rules that name the cause of other findings, and so rank above those.
const CAUSES: [&str; 2] = ["refused_replication_login", "missing_replication_login"];

/// The worst finding, and its remedy.
fn next(topology: &str, findings: &[Value], server: &str) -> Vec<String> {
    let rank = |finding: &&Value| match text(&finding["severity"]) {
        "critical" => 0,
        "warning" => 1,
        _ => 2,
    };
    let told = findings.iter().filter(|f| rank(f) < 2 && f["muted_until"].is_null());
    let count = told.clone().count();
    // Rank `no_primary` first, to match the heading.
    let urgency = |finding: &&Value| {
        let rule = text(&finding["rule"]);
        (
            rank(finding),
            rule != "no_primary",
            FORESEEN.contains(&rule),
            !CAUSES.contains(&rule),
            text(&finding["title"]).to_owned(),
        )
    };
    let Some(worst) = told.min_by_key(urgency) else { return Vec::new() };
    // The title of a drift does not say what differs.
    let what = match text(&worst["rule"]) {
        "drift" => format!("{} ({})", text(&worst["title"]), text(&worst["detail"])),
        _ => text(&worst["title"]).to_owned(),
    };
    let mut lines = vec![format!("next:  {what}")];
    lines.extend(
        remedies::lines(topology, worst, server).iter().map(|line| format!("       {line}")),
    );
    if count > 1 {
        lines.push(format!("       reeve fix {topology}   # all {count} findings"));
    }
    lines
}

/// A shard's slots. During a move they can be hundreds of ranges, which would widen every row.
fn slot_ranges(slots: &str) -> String {
    const SHOWN: usize = 4;
    let ranges: Vec<&str> = slots.split(',').collect();
    match ranges.split_at_checked(SHOWN) {
        Some((first, rest)) if rest.len() > 1 => {
            format!("{} and {} more ranges", first.join(", "), rest.len())
        }
        _ => ranges.join(", "),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn shards_keep_their_numbers_when_another_is_removed() {
        let topology = json!({
            "layout": { "shards": [{ "id": "a", "index": 0 }, { "id": "c", "index": 2 }] },
            "status": { "shards": [{ "id": "a" }, { "id": "c" }] },
        });
        let seen = Seen { topology: &topology, nodes: by_address(&[]) };
        assert_eq!(seen.numbered_shards().map(|(number, _)| number).collect::<Vec<_>>(), [0, 2]);
    }

    #[test]
    fn a_silent_replica_is_seen_at_once() {
        let topology = json!({
            "name": "orders",
            "spec": { "nodes": [{ "address": "10.0.0.1:6379" }, { "address": "10.0.0.2:6379" }, { "address": "10.0.0.3:6379" }] },
            "status": { "phase": "degraded", "reason": "10.0.0.2 is down", "shards": [
                { "slots": "0-16383", "primary": "10.0.0.1:6379",
                  "replicas": [{ "address": "10.0.0.2:6379", "state": "silent" }] },
                { "slots": "", "primary": null, "replicas": [] },
            ] },
        });
        let report = json!({ "keys": 498_113, "memory": { "used_bytes": 1900u64 << 20, "max_bytes": 2u64 << 30 } });
        let nodes = [
            json!({ "address": "10.0.0.1:6379", "zone": "a", "health": "up", "report": report }),
            json!({ "address": "10.0.0.3:6379", "zone": "c", "health": "up" }),
        ];
        let seen = Seen { topology: &topology, nodes: by_address(&nodes) };
        assert_eq!(seen.heading(), "orders  DEGRADED: 10.0.0.2 is down");
        let rows = seen.shard_table();
        assert!(rows.contains("10.0.0.1 (a)  10.0.0.2 DOWN  498,113  1.9 of 2.0 GB"), "{rows}");
        assert!(rows.contains("NONE"), "{rows}");
        assert_eq!(seen.others(), ["spare:  10.0.0.3 (c)"]);
        assert!(seen.node_table().contains("spare"));
    }

    #[test]
    fn the_worst_finding_comes_first() {
        let finding = |severity: &str, kind: &str| {
            json!({ "severity": severity, "muted_until": null, "title": "It broke",
                    "remedy": { "actions": [{ "text": "Back it up first.", "intent": { "kind": kind } }] } })
        };
        let findings = [
            finding("info", "dissolve"),
            finding("warning", "accept_drift"),
            finding("critical", "repair"),
        ];
        assert_eq!(
            next("orders", &findings, "")[..3],
            ["next:  It broke", "       Back it up first.", "            reeve repair orders"]
        );
        assert_eq!(next("orders", &findings, "").len(), 4);
        assert!(next("orders", &findings[..1], "").is_empty());
        let mut later = finding("warning", "drain");
        later["rule"] = json!("ending_certificate");
        assert_eq!(
            next("orders", &[later, findings[1].clone()], "")[2],
            "            reeve accept-drift orders"
        );
    }

    #[test]
    fn a_primary_that_answers_is_not_missed() {
        let finding = json!({ "rule": "no_primary" });
        let status = |phase: &str| json!({ "phase": phase, "shards": [{ "primary": "h:2" }] });
        let nodes = |health: &str| [json!({ "address": "h:2", "health": health })];
        assert!(is_over(&finding, &status("degraded"), &nodes("up")));
        assert!(!is_over(&finding, &status("degraded"), &nodes("suspect")));
        assert!(!is_over(&finding, &status("down"), &nodes("up")));
        assert!(!is_over(&json!({ "rule": "drift" }), &status("steady"), &nodes("up")));
    }

    #[test]
    fn a_paused_plan_is_told_with_how_it_goes_on() {
        let plan = |state: &str| plan_line(&json!({ "id": "7", "state": state }), false);
        assert_eq!(plan("running"), "plan:  reeve watch 7");
        let waiting = json!({ "for": "operator", "why": "restart h:1" });
        let turn = plan_line(&json!({ "id": "7", "state": "running", "waiting": waiting }), false);
        assert_eq!(turn, "plan:  reeve watch 7   # restart h:1");
        assert!(plan("paused").starts_with("plan:  reeve resume 7   # it is paused"));
        let in_outage = plan_line(&json!({ "id": "7", "state": "paused" }), true);
        assert!(in_outage.starts_with("plan:  reeve watch 7   # it is paused"));
    }

    #[test]
    fn scattered_slots_do_not_widen_the_table() {
        assert_eq!(slot_ranges("0-9,20"), "0-9, 20");
        assert_eq!(slot_ranges("0-9,20,22,24,26,28-99"), "0-9, 20, 22, 24 and 2 more ranges");
    }
}
