//! The segments of a timeline in a repository.

use std::collections::BTreeMap;

use futures::StreamExt;
use reeve_domain::model::TimelineId;

use super::folder_of_timeline;
use super::repository::Repository;
use crate::{DataError, Result};

/// A day has up to 100,000 segments, and a bucket takes many milliseconds to answer.
const READ_AHEAD: usize = 8;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SegmentName {
    pub from: u64,
    pub to: u64,
    /// Rises whenever an archiver takes the timeline over. What an earlier one wrote from the same offset is void.
    pub session: u32,
}

impl SegmentName {
    #[must_use]
    pub fn within(self, timeline: TimelineId) -> String {
        format!(
            "{}/segments/{:020}-{:020}-{}.resp.zst.age",
            folder_of_timeline(timeline),
            self.from,
            self.to,
            self.session
        )
    }

    fn parse(name: &str) -> Option<Self> {
        let mut numbers = name.rsplit('/').next()?.strip_suffix(".resp.zst.age")?.split('-');
        Some(Self {
            from: numbers.next()?.parse().ok()?,
            to: numbers.next()?.parse().ok()?,
            session: numbers.next()?.parse().ok()?,
        })
    }
}

/// The segments that cover the offsets from `from` to `to`, or the offset at which one is missing.
fn chain(mut all: Vec<SegmentName>, from: u64, to: u64) -> Result<Vec<SegmentName>, u64> {
    all.retain(|segment| segment.from < segment.to);
    all.sort_by_key(|segment| segment.session);
    let mut next = all.iter().rfind(|segment| (segment.from..segment.to).contains(&from)).copied();
    let by_start: BTreeMap<u64, SegmentName> =
        all.into_iter().map(|segment| (segment.from, segment)).collect();
    let (mut chain, mut reached) = (Vec::new(), from);
    while reached < to {
        let segment = next.ok_or(reached)?;
        chain.push(segment);
        (reached, next) = (segment.to, by_start.get(&segment.to).copied());
    }
    Ok(chain)
}

impl Repository {
    /// All segments with their sizes.
    pub async fn segments(&self, timeline: TimelineId) -> Result<Vec<(SegmentName, u64)>> {
        let all = self.place.list(&format!("{}/segments", folder_of_timeline(timeline))).await?;
        Ok(all.iter().filter_map(|(name, size)| Some((SegmentName::parse(name)?, *size))).collect())
    }

    /// The segments that cover these offsets, in order. Fails if there is a hole.
    pub async fn chain(
        &self,
        timeline: TimelineId,
        from: u64,
        to: u64,
    ) -> Result<Vec<SegmentName>> {
        let all = self.segments(timeline).await?.into_iter().map(|(name, _)| name).collect();
        chain(all, from, to).map_err(|at| {
            DataError::Missing(format!(
                "segment of {} at offset {at}",
                folder_of_timeline(timeline)
            ))
        })
    }

    /// Calls `each` with the contents and names of segments, as long as that returns `true`. This blocks.
    pub fn read_segments(
        &self,
        timeline: TimelineId,
        chain: &[SegmentName],
        mut each: impl FnMut(&[u8], &str) -> Result<bool>,
    ) -> Result<()> {
        let fetch = |segment: &SegmentName| {
            let (place, name) = (self.place.clone(), segment.within(timeline));
            tokio_util::task::AbortOnDropHandle::new(
                self.runtime
                    .spawn(async move { place.get(&name).await.map(|bytes| (bytes, name)) }),
            )
        };
        let mut fetched = futures::stream::iter(chain).map(fetch).buffered(READ_AHEAD);
        while let Some(segment) = self.runtime.block_on(fetched.next()) {
            let (stored, name) = segment.map_err(std::io::Error::other)??;
            if !each(&self.unsealed(&stored, &name)?, &name)? {
                break;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_later_session_replaces_what_an_earlier_one_left_unrecorded() {
        let all = [(0, 10, 1), (10, 20, 1), (20, 30, 1), (10, 25, 2), (25, 40, 2)]
            .map(|(from, to, session)| SegmentName { from, to, session });
        assert_eq!(chain(all.to_vec(), 5, 40), Ok(vec![all[0], all[3], all[4]]));
        assert_eq!(chain(all.to_vec(), 22, 30), Ok(vec![all[3], all[4]]));
        assert_eq!(chain(all.to_vec(), 5, 41), Err(40));
        assert_eq!(chain(vec![], 7, 7), Ok(vec![]));
        assert_eq!(
            SegmentName::parse(&all[3].within(TimelineId(Default::default()))),
            Some(all[3])
        );
    }
}
