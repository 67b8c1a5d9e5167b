//! Who owned a topology's data at which time. Limited tokens cover topologies by name or by labels, and neither a
//! reused name nor a changed label may open what somebody else wrote.

use std::ops::Range;

use chrono::{DateTime, Utc};

use super::access::{KnownTopology, Scope};
use super::node::Labels;
use super::timeline::Span;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LabelChange {
    pub at: DateTime<Utc>,
    pub before: Labels,
    pub after: Labels,
}

/// A topology with all changes of its labels, the earliest first.
#[derive(Debug, Clone)]
pub struct LabelHistory {
    pub topology: KnownTopology,
    pub changes: Vec<LabelChange>,
}

impl LabelHistory {
    fn was_covered(&self, scope: &Scope, at: DateTime<Utc>) -> bool {
        let next_change = self.changes.iter().find(|change| change.at > at);
        let labels = next_change.map_or(&self.topology.labels, |change| &change.before);
        scope.covers(&self.topology.name, labels)
    }

    fn is_covered(&self, scope: &Scope) -> bool {
        scope.covers(&self.topology.name, &self.topology.labels)
    }
}

/// Whether a change of labels since `named_at` lets this scope read a source that it does not cover, through a standby
/// that it does cover. Where that was so when the source was named, whoever named it has decided so.
#[must_use]
pub fn is_exposed_through_standby(
    scope: &Scope,
    standby: &LabelHistory,
    source: &LabelHistory,
    named_at: DateTime<Utc>,
) -> bool {
    let was_granted = standby.was_covered(scope, named_at) && !source.was_covered(scope, named_at);
    standby.is_covered(scope) && !source.is_covered(scope) && !was_granted
}

/// The times at which a topology did not have the labels of a scope, in milliseconds since 1970.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ForeignPeriods(Vec<Range<i64>>);

impl ForeignPeriods {
    /// `changes` are ordered by time.
    #[must_use]
    pub fn of(scope: &Scope, changes: &[LabelChange]) -> Self {
        let (mut periods, mut since) = (Vec::new(), i64::MIN);
        for change in changes {
            let at = change.at.timestamp_millis();
            if !scope.covers_labels(&change.before) {
                periods.push(since..at);
            }
            since = at;
        }
        if changes.last().is_some_and(|last| !scope.covers_labels(&last.after)) {
            periods.push(since..i64::MAX);
        }
        Self(periods)
    }

    pub fn add(&mut self, period: Range<i64>) {
        self.0.push(period);
    }

    #[must_use]
    pub fn contains(&self, milliseconds: i64) -> bool {
        self.0.iter().any(|period| period.contains(&milliseconds))
    }

    /// The parts of these spans that lie outside all periods, in the same order.
    #[must_use]
    pub fn remove_from(&self, spans: &[Span]) -> Vec<Span> {
        let periods = self.0.iter().filter(|period| !period.is_empty());
        periods.fold(spans.to_vec(), |spans, period| {
            let parts = spans.into_iter().flat_map(|Span { from, to }| {
                let earlier = Span { from, to: to.min(period.start.saturating_sub(1)) };
                [earlier, Span { from: from.max(period.end), to }]
            });
            parts.filter(|span| span.from <= span.to).collect()
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::TopologyId;

    fn team(name: &str) -> Labels {
        [("team".to_owned(), name.to_owned())].into()
    }

    fn scope(name: &str) -> Scope {
        Scope { labels: team(name), ..Scope::default() }
    }

    fn time(milliseconds: i64) -> DateTime<Utc> {
        DateTime::from_timestamp_millis(milliseconds).unwrap()
    }

    /// A topology that passes from team to team at the times 100, 200, ….
    fn history(teams: &[&str]) -> LabelHistory {
        let changes = teams.windows(2).zip(1..).map(|(pair, number)| LabelChange {
            at: time(number * 100),
            before: team(pair[0]),
            after: team(pair[1]),
        });
        let (id, labels) = (TopologyId(uuid::Uuid::nil()), team(teams.last().unwrap()));
        let topology = KnownTopology { id, name: "orders".to_owned(), labels };
        LabelHistory { topology, changes: changes.collect() }
    }

    #[test]
    fn each_team_keeps_only_its_own_times() {
        let changes = history(&["pay", "shop", "pay"]).changes;
        let owned = |name| {
            let all = [Span { from: 0, to: 500 }];
            let spans = ForeignPeriods::of(&scope(name), &changes).remove_from(&all);
            spans.into_iter().map(|span| (span.from, span.to)).collect::<Vec<_>>()
        };
        assert_eq!(owned("pay"), [(0, 99), (200, 500)]);
        assert_eq!(owned("shop"), [(100, 199)]);
        assert_eq!(owned("other"), []);
    }

    #[test]
    fn a_standby_exposes_its_source_only_after_a_change_of_labels() {
        let is_exposed = |standby: &[&str], source: &[&str]| {
            is_exposed_through_standby(&scope("shop"), &history(standby), &history(source), time(0))
        };
        assert!(is_exposed(&["shop"], &["shop", "pay"]), "the source was handed over");
        assert!(is_exposed(&["pay", "shop"], &["pay"]), "the standby was handed over");
        assert!(!is_exposed(&["shop", "pay"], &["shop", "pay"]), "both were");
        assert!(!is_exposed(&["shop"], &["pay"]), "it was set up like that");
    }
}
