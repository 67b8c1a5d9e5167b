//! Random runs on real servers, for what the simulator does not have: restores, standbys, cut-overs and pools. An oracle
//! checks that Reeve discards no key that nobody gave up. A failed run prints its seed and its story.

mod oracle;
mod pools;
mod run;
mod standbys;

use std::ops::Range;
use std::time::Duration;

use crate::support::repeats;

const SOON: Duration = Duration::from_secs(90);

/// Each repeat of a soak adds as many runs.
fn seeds(runs: u64) -> Range<u64> {
    0..runs * repeats()
}
