//! `reeve fix`: what is wrong, numbered, each with its remedy, to be applied one by one or all.

use clap::Args;
use serde_json::{Value, json};

use super::answers::{all, list, path, text};
use super::change::{Change, ChangeArgs};
use super::failure::Failure;
use super::status::is_over;
use super::terminal::{self, bold, coloured, print, tell};
use super::topology::{TopologyArg, exists};
use super::{prompts, remedies};
use crate::domain::diagnosis::Rule;
use crate::domain::model::text::count;

/// List what is wrong, and apply the remedies that you choose
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  reeve fix orders                           # lists, and asks which to apply
  reeve fix orders --apply 1,2
  reeve fix orders --apply drift --yes       # by the name of its rule")]
pub struct FixArgs {
    #[command(flatten)]
    name: TopologyArg,
    /// Which remedies: numbers, names of rules, or all
    #[arg(long, value_name = "WHICH", value_delimiter = ',')]
    apply: Vec<String>,
    /// Show risks of the configuration, too
    #[arg(long)]
    risks: bool,
    #[command(flatten)]
    change: ChangeArgs,
}

impl FixArgs {
    #[must_use]
    pub fn only_reads(&self) -> bool {
        self.apply.is_empty() && !terminal::is_attended()
    }

    pub async fn run(self) -> Result<(), Failure> {
        if self.change.yes && self.apply.iter().any(|word| word.parse::<usize>().is_ok()) {
            let why = "a number may mean another finding by now: with --yes, name the rule, as in --apply drift";
            return Err(Failure::Usage(why.to_owned()));
        }
        let client = self.change.server.connect()?;
        let name = &self.name.topology;
        let parameters = [("topology", Some(name.as_str())), ("open", Some("true"))];
        let mut findings = all(&client, "/v1/findings", &parameters).await?;
        if findings.is_empty() {
            exists(&client, Some(name)).await?;
        } else {
            let topology = client.get(&path(&["topologies", name])).await?;
            let nodes = all(&client, "/v1/nodes", &[("topology", Some(name.as_str()))]).await?;
            findings.retain(|finding| !is_over(finding, &topology["status"], &nodes));
        }
        // Risks come last, so that a fault has the same number whether or not they are shown.
        findings.sort_by_key(|f| (f["severity"] == "info", f["severity"] != "critical"));
        let risks = findings.iter().filter(|finding| finding["severity"] == "info").count();
        let is_named = |finding: &Value| self.apply.iter().any(|word| finding["rule"] == **word);
        findings.retain(|finding| self.risks || finding["severity"] != "info" || is_named(finding));
        if self.apply.is_empty() {
            if let Some(data) = self.change.output.output.data(&json!(findings))? {
                return print(&data);
            }
            if findings.is_empty() {
                let status = client.get(&path(&["topologies", name])).await?["status"].take();
                // A recent problem has no finding yet, and may resolve itself.
                return tell(&match status["reason"].as_str() {
                    Some(reason) => {
                        format!("{name}: {reason} If that lasts, a remedy is shown here.")
                    }
                    None if risks == 0 => format!("{name}: nothing is wrong"),
                    None => {
                        format!("{name}: nothing is broken; --risks shows {}", count(risks, "risk"))
                    }
                });
            }
            tell(&listed(name, &findings, client.base()))?;
        }
        let chosen = match self.apply.as_slice() {
            [] if !terminal::is_attended() || !findings.iter().any(can_be_applied) => return Ok(()),
            [] => {
                let answer =
                    prompts::line("Apply which?", "numbers such as 1,2; all; or nothing to stop")?;
                answer
                    .split([',', ' '])
                    .filter(|word| !word.is_empty())
                    .map(str::to_owned)
                    .collect()
            }
            given => given.to_vec(),
        };
        let intents = intents(name, &findings, &chosen).map_err(Failure::Usage)?;
        findings.retain(|finding| !intents.contains(&finding["remedy"]["intent"]));
        let mut done = Vec::new();
        for intent in intents {
            let kind = text(&intent["kind"]).to_owned();
            let outcome = Change::intent(name, intent).carry_out(&client, &self.change).await;
            outcome.map_err(|failure| failure.after(&done))?;
            done.push(kind);
        }
        if chosen.iter().any(|word| word == "all") {
            for finding in
                findings.iter().filter(|f| can_be_applied(f) && f["mute_reason"].is_string())
            {
                terminal::note(&format!("Muted, and left out: {}", text(&finding["detail"])));
            }
            for finding in
                findings.iter().filter(|f| is_last_resort(f) && f["mute_reason"].is_null())
            {
                terminal::note(&format!(
                    "Left out, since the node may come back: {}. If it is gone for good: {}",
                    text(&finding["title"]),
                    remedies::of_intent(name, &finding["remedy"]["intent"]).unwrap_or_default()
                ));
            }
            for finding in findings.iter().filter(|finding| !can_be_applied(finding)) {
                let title = text(&finding["title"]);
                terminal::note(&format!(
                    "This had no plan of its own; `reeve fix {name}` shows whether it remains: {title}"
                ));
            }
        }
        Ok(())
    }
}

fn can_be_applied(finding: &Value) -> bool {
    finding["remedy"]["intent"].is_object()
}

/// Whether the plan gives a silent node up: takes it out, or replaces it by force. Only a person knows that it is gone for good.
fn is_last_resort(finding: &Value) -> bool {
    let intent = &finding["remedy"]["intent"];
    intent["kind"] == "remove_replica" || intent["method"] == "force"
}

fn listed(topology: &str, findings: &[Value], server: &str) -> String {
    let mut lines = Vec::new();
    for (index, finding) in findings.iter().enumerate() {
        let (severity, rule) = (text(&finding["severity"]), text(&finding["rule"]));
        lines.push(format!(
            "{}. {}: {} ({rule})",
            index + 1,
            coloured(severity, severity),
            bold(text(&finding["title"]))
        ));
        lines.push(format!("   {}", text(&finding["detail"])));
        lines.extend(further_differences(finding));
        if let Some(reason) = finding["mute_reason"].as_str() {
            lines.push(format!("   muted, and left out of `all`: {reason}"));
        }
        lines.push("   remedy:".to_owned());
        lines.extend(
            remedies::lines(topology, finding, server).iter().map(|line| format!("     {line}")),
        );
        // People may choose to live with a risk.
        if severity == "info" && finding["muted_until"].is_null() {
            let mute = path(&["topologies", topology, "findings", text(&finding["id"]), "mute"]);
            lines.push(format!(
                "   to mute: reeve api POST {mute} -d '{{until: YYYY-MM-DDT00:00:00Z, reason: WHY}}'"
            ));
        }
    }
    lines.join("\n")
}

/// The differences of a `drift` that its detail only counts.
fn further_differences(finding: &Value) -> impl Iterator<Item = String> {
    const SHOWN: usize = 10;
    let further = list(&finding["evidence"]["differences"]).iter().skip(1).take(SHOWN);
    further.map(|difference| format!("   - {}", text(&difference["detail"])))
}

/// The intents of the findings that are chosen, each once.
fn intents(topology: &str, findings: &[Value], chosen: &[String]) -> Result<Vec<Value>, String> {
    let mut intents: Vec<Value> = Vec::new();
    for word in chosen {
        let is_meant = |(index, finding): &(usize, &Value)| match word.parse::<usize>() {
            Ok(number) => *index + 1 == number,
            Err(_) if word == "all" => finding["muted_until"].is_null() && !is_last_resort(finding),
            Err(_) => finding["rule"] == *word.as_str(),
        };
        let meant: Vec<&Value> =
            findings.iter().enumerate().filter(is_meant).map(|(_, finding)| finding).collect();
        if meant.is_empty() && Rule::parse(word).is_some() {
            terminal::note(&format!("{topology} has no finding {word}: nothing to do"));
            continue;
        }
        let by_plan = meant.iter().filter(|finding| can_be_applied(finding));
        if by_plan.clone().count() == 0 && word != "all" {
            return Err(match meant.first() {
                Some(finding) => {
                    let first = text(&finding["remedy"]["text"]);
                    format!(
                        "{word} has no plan that could be applied as it is; `reeve fix {topology}` shows all that is to be done. {first}"
                    )
                }
                None => format!("there is no finding {word}"),
            });
        }
        for finding in by_plan {
            let intent = finding["remedy"]["intent"].clone();
            if !intents.contains(&intent) {
                intents.push(intent);
            }
        }
    }
    Ok(intents)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn remedies_are_chosen_by_number_or_rule() {
        let finding = |rule: &str, intent: Value| json!({ "rule": rule, "severity": "warning", "title": rule, "remedy": { "text": "Do it.", "intent": intent, "actions": [{ "text": "Do it.", "intent": intent }] } });
        let repair = json!({ "kind": "repair" });
        let findings = [
            finding("drift", repair.clone()),
            finding("full_memory", Value::Null),
            finding("returned_node", repair.clone()),
        ];
        let chosen = |words: &[&str]| {
            intents("orders", &findings, &words.iter().map(|w| (*w).to_owned()).collect::<Vec<_>>())
        };
        assert_eq!(chosen(&["1"]), Ok(vec![repair.clone()]));
        assert_eq!(chosen(&["all"]), Ok(vec![repair.clone()]));
        assert_eq!(chosen(&["drift", "3"]), Ok(vec![repair]));
        assert_eq!(chosen(&["split_brain"]), Ok(vec![]));
        assert!(chosen(&["2"]).unwrap_err().ends_with("Do it."));
        assert!(chosen(&["4"]).unwrap_err().contains("no finding 4"));
        let list = listed("orders", &findings, "");
        assert!(list.contains("reeve repair orders") && list.contains("(full_memory)"), "{list}");
        let mut muted = findings[0].clone();
        muted["muted_until"] = json!("2030-01-01T00:00:00Z");
        assert_eq!(intents("orders", &[muted], &["all".to_owned()]), Ok(vec![]));

        let removal = json!({ "kind": "remove_replica", "node": "10.0.0.2:6379" });
        let silent = [finding("unreachable_node", removal.clone())];
        assert_eq!(intents("orders", &silent, &["all".to_owned()]), Ok(vec![]));
        assert_eq!(intents("orders", &silent, &["1".to_owned()]), Ok(vec![removal]));
    }
}
