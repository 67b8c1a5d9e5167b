//! The part of an archive that a token may restore by its labels.

use super::recovery::Archive;
use crate::model::access::Scope;
use crate::model::backup::Backup;
use crate::model::node::Labels;
use crate::model::ownership::{ForeignPeriods, LabelChange};

impl Archive {
    /// Keeps the backups that have the scope's labels, and the times at which the topology had them. The stream goes
    /// on through a change of labels, so a backup of the former owner would otherwise lead to the next one's writes.
    /// `present` are the topology's labels, if it exists.
    #[must_use]
    pub fn owned_by(
        mut self,
        scope: &Scope,
        changes: &[LabelChange],
        present: Option<&Labels>,
    ) -> Self {
        let is_owned = |backup: &Backup| {
            backup.origin.as_ref().is_some_and(|origin| scope.covers_labels(&origin.labels))
        };
        let mut foreign = ForeignPeriods::of(scope, changes);

        // A change may be unrecorded, as in an archive that a scan has found. Its time is then known only to lie
        // between two backups, and neither owner gets that interval.
        let records = self.backups.iter().map(|it| (it.taken_at.timestamp_millis(), is_owned(it)));
        let mut records: Vec<(i64, bool)> = records.collect();
        records.sort_unstable();
        let is_owned_last = present.map(|labels| scope.covers_labels(labels));
        records.push((i64::MAX, is_owned_last.or(records.last().map(|it| it.1)).unwrap_or(false)));
        for (&(from, is_owned_before), &(to, is_owned_after)) in
            records.iter().zip(records.iter().skip(1))
        {
            let is_recorded =
                changes.iter().any(|it| (from..to).contains(&it.at.timestamp_millis()));
            if !(is_recorded || (is_owned_before && is_owned_after)) {
                foreign.add(from..to);
            }
        }

        self.backups.retain(is_owned);
        for timeline in &mut self.timelines {
            timeline.spans = foreign.remove_from(&timeline.spans);
            timeline.landmarks.retain(|landmark| !foreign.contains(landmark.at));
        }
        self
    }
}
