//! Sentinels watch the same nodes under a second name, for example after an unfinished rename. Each
//! name has its own primary, so after a failover they keep demoting each other's.

use serde_json::json;

use crate::diagnosis::finding::{Finding, Remedy, Severity, Subject, command};
use crate::diagnosis::rule::{Diagnosis, Evidence};
use crate::model::text::{list, shell_word};
use crate::observed::sentinels::SentinelGroup;

#[derive(Debug, Default)]
pub struct WatchedTwice;

impl Diagnosis for WatchedTwice {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        Some(finding(evidence).into_iter().collect())
    }
}

fn finding(evidence: &Evidence<'_>) -> Option<Finding> {
    let group = SentinelGroup::of(evidence.wanted)?;
    let others = group.other_names(evidence.seen);
    let &(sentinel, name) = others.first()?;
    let told: Vec<String> = others.iter().map(|(by, name)| format!("{by} as `{name}`")).collect();
    Some(Finding {
        severity: Severity::Warning,
        title: format!("Sentinels watch `{}` under another name, too", group.name),
        detail: format!(
            "It is watched by {}: after a failover the two names depose each other's primary again and again, and writes are lost",
            list(&told)
        ),
        evidence: json!({ "watches": others }),
        subject: Subject::default(),
        remedy: Remedy::by_hand(format!(
            "Have all clients ask for `{}`. Then remove the other name at each of these Sentinels: {}",
            group.name,
            command(sentinel, &format!("SENTINEL REMOVE {}", shell_word(name)))
        )),
    })
}
