//! Measures how long it takes to work out plans for a large cluster, and for one of a tenth of its size.

use std::time::{Duration, Instant};

use super::bench::{Error, median, tell};
use super::large_plans::{self, LargePlan};
use super::report;

const WITHIN: Duration = Duration::from_secs(1);

pub fn measure(nodes: u16, rounds: usize) -> Result<bool, Error> {
    let title = format!("Planning for a cluster of {nodes} nodes");
    report::shown_section(&title, &["plan", "steps", "takes", "with a tenth of the nodes"]);
    let mut longest = Duration::ZERO;
    for (large, small) in large_plans::all(nodes)?.iter().zip(&large_plans::all(nodes / 10)?) {
        let ((steps, took), (_, small_took)) = (timed(large, rounds)?, timed(small, rounds)?);
        longest = longest.max(took);
        let [took, small_took] = [took, small_took].map(|time| format!("{} ms", time.as_millis()));
        report::shown_row(&[format!("`{}`", large.0), steps.to_string(), took, small_took]);
    }
    let what = format!("the longest takes {} ms, at most 1000 wanted", longest.as_millis());
    Ok(tell(longest <= WITHIN, &what))
}

/// The number of steps, and the median time.
fn timed((kind, plan): &LargePlan, rounds: usize) -> Result<(usize, Duration), Error> {
    let (mut times, mut steps) = (vec![], 0);
    for _ in 0..rounds {
        let begun = Instant::now();
        steps = plan().map_err(|refusal| format!("{kind} is refused: {refusal}"))?.len();
        times.push(begun.elapsed());
    }
    Ok((steps, median(times)))
}
