//! Sentinels watch the same nodes under a second name, for example after an unfinished rename. Each
//! name has its own primary, so after a failover they keep demoting each other's.

use crate::diagnosis::prelude::*;
use crate::model::text::shell_word;
use crate::observed::sentinels::SentinelGroup;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    Some(finding(evidence).into_iter().collect())
}

fn finding(evidence: &Evidence<'_>) -> Option<Finding> {
    let group = SentinelGroup::of(evidence.wanted)?;
    let others = group.other_names(evidence.seen);
    let (&(_, name), own) = (others.first()?, &group.name);
    let alike = others.iter().filter(|(_, other)| *other == name).map(|(sentinel, _)| *sentinel);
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
        remedy: remedy![
            "Have all clients ask for `{own}`.",
            "Then remove the other name." => send_each(alike, format!("SENTINEL REMOVE {}", shell_word(name))),
        ],
    })
}
