//! Which findings become events. All are listed, but only actionable ones are sent.

use std::collections::BTreeSet;

use serde::Deserialize;
use strum::IntoStaticStr;

use super::finding::{Finding, Severity, Subject};

/// The notification state stored with an open finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum Told {
    /// An event announced it, so another will announce its end.
    Told,
    /// An event will announce it when its mute ends.
    Muted,
    /// It was announced, then got worse while muted. An event will say so when the mute ends.
    Worse,
    /// Only listed; there is no event unless it gets worse.
    Listed,
}

impl Told {
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Whether the finding was announced, so that its end needs an event too.
    #[must_use]
    pub fn is_known_outside(self) -> bool {
        matches!(self, Self::Told | Self::Worse)
    }
}

/// Decides which findings of one rule in one topology produce events.
#[derive(Debug)]
pub struct Telling {
    /// Whether an upgrade of Reeve has just added the rule to an existing topology.
    pub is_in_grace_period: bool,
    pub muted: BTreeSet<Subject>,
}

impl Telling {
    #[must_use]
    pub fn of_new(&self, finding: &Finding) -> Told {
        if finding.severity == Severity::Info || self.is_in_grace_period {
            Told::Listed
        } else if self.muted.contains(&finding.subject) {
            Told::Muted
        } else {
            Told::Told
        }
    }

    /// The new state of a finding that was open with `severity`, and whether to emit an event now.
    /// Users who page only on critical findings must hear when a warning becomes critical.
    #[must_use]
    pub fn of_open(&self, finding: &Finding, severity: Severity, before: Told) -> (Told, bool) {
        // More severe compares as less.
        let is_due = finding.severity < severity || matches!(before, Told::Muted | Told::Worse);
        match (is_due, self.muted.contains(&finding.subject)) {
            (true, false) => (Told::Told, true),
            (true, true) if before.is_known_outside() => (Told::Worse, false),
            (true, true) => (Told::Muted, false),
            (false, _) => (before, false),
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use super::super::remedy::Remedy;
    use super::Severity::{Critical, Info, Warning};
    use super::*;

    #[test]
    fn a_finding_is_told_again_when_it_gets_worse_and_is_not_muted() {
        let finding = |severity| Finding {
            severity,
            title: String::new(),
            detail: String::new(),
            evidence: Value::Null,
            subject: Subject::default(),
            remedy: Remedy::default(),
        };
        let mut telling = Telling { is_in_grace_period: false, muted: [].into() };
        assert_eq!(telling.of_new(&finding(Info)), Told::Listed);
        assert_eq!(telling.of_open(&finding(Info), Info, Told::Listed), (Told::Listed, false));
        assert_eq!(telling.of_open(&finding(Warning), Info, Told::Listed), (Told::Told, true));
        assert_eq!(telling.of_open(&finding(Critical), Warning, Told::Told), (Told::Told, true));
        assert_eq!(telling.of_open(&finding(Warning), Critical, Told::Told), (Told::Told, false));
        assert_eq!(telling.of_open(&finding(Warning), Warning, Told::Muted), (Told::Told, true));
        telling.muted.insert(Subject::default());
        assert_eq!(telling.of_open(&finding(Warning), Info, Told::Listed), (Told::Muted, false));
        assert_eq!(telling.of_open(&finding(Critical), Warning, Told::Told), (Told::Worse, false));
        assert_eq!(
            telling.of_open(&finding(Critical), Critical, Told::Worse),
            (Told::Worse, false)
        );
        telling.muted.clear();
        assert_eq!(telling.of_open(&finding(Critical), Critical, Told::Worse), (Told::Told, true));
    }
}
