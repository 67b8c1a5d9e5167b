//! Differences between the clocks of a replica and its primary. Expiry times are replicated as
//! points in time, so after a failover keys expire by the clock of the new primary.

use crate::observed::report::Report;

/// A smaller difference may only reflect how long the two nodes took to answer.
const NOTABLE_SECONDS: i64 = 5;
/// From this lead on, ordinary sessions and locks expire at once.
const HARMFUL_SECONDS: i64 = 60;

/// How far a node's clock is ahead of Reeve's, if the node reports its time.
#[must_use]
pub fn lead_ms(node: &Report) -> Option<i64> {
    Some(node.statistics.clock_ms?.saturating_sub(node.observed_at.timestamp_millis()))
}

/// What a replica's clock would do to expiring keys if it were promoted; continues a sentence that
/// begins with its address.
#[must_use]
pub fn shifts_expiry(replica: &Report, primary: &Report) -> Option<String> {
    let lead = lead_seconds(replica, primary)?;
    (lead.abs() >= NOTABLE_SECONDS).then(|| describe(lead))
}

/// Like [`shifts_expiry`], but only for a clock that is so far ahead that keys would be lost.
#[must_use]
pub fn expires_keys_early(replica: &Report, primary: &Report) -> Option<String> {
    lead_seconds(replica, primary).filter(|lead| *lead >= HARMFUL_SECONDS).map(describe)
}

/// `None` if no key has a time to live, since the clock then changes no data.
fn lead_seconds(replica: &Report, primary: &Report) -> Option<i64> {
    let lead_ms = lead_ms(replica)?.saturating_sub(lead_ms(primary)?);
    (primary.statistics.expiring_keys > 0).then_some(lead_ms / 1000)
}

fn describe(lead: i64) -> String {
    let (side, effect) = if lead > 0 { ("ahead of", "early") } else { ("behind", "late") };
    format!(
        "has a clock that is {} seconds {side} that of its primary: as primary it would expire keys that much too {effect}. Synchronize the clocks of both machines (NTP)",
        lead.abs()
    )
}
