//! Measures how long it takes to work out plans for a cluster of 500 nodes.

use std::time::{Duration, Instant};

use super::bench::{Error, median, tell};
use super::{large_plans, report};

const WITHIN: Duration = Duration::from_millis(100);

pub fn measure(rounds: usize) -> Result<bool, Error> {
    report::shown_section("Planning for a cluster of 500 nodes", &["plan", "steps", "takes"]);
    let mut longest = Duration::ZERO;
    for (kind, plan) in large_plans::all()? {
        let (mut times, mut steps) = (vec![], 0);
        for _ in 0..rounds {
            let begun = Instant::now();
            let forecast = plan().ok_or_else(|| format!("{kind} is refused"))?;
            times.push(begun.elapsed());
            steps = forecast.steps.len();
        }
        let took = median(times);
        longest = longest.max(took);
        let took = format!("{} ms", took.as_millis());
        report::shown_row(&[format!("`{kind}`"), steps.to_string(), took]);
    }
    let what = format!("the longest takes {} ms, at most 100 wanted", longest.as_millis());
    Ok(tell(longest <= WITHIN, &what))
}
