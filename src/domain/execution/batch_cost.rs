//! What a batch of keys costs a server, learned from how long batches take.
//!
//! The time of a batch has two parts: what its keys cost, and what does not depend on them, such as the way there and
//! back or, on a busy machine, the wait for a processor. Only who tells the two apart knows whether smaller batches
//! would help clients. So a straight line is fitted to the measurements (least squares). Old measurements fade, and
//! the usual cost of keys is taken until measurements show another one more clearly than they scatter.

/// What is left of a measurement's weight with each one that follows.
const FADING: f64 = 0.95;
/// How far keys may commonly cost more than usual: three times as much again.
const SPREAD: f64 = 3.0;
/// A batch that stood still for longer than so many times what was expected says no more than that.
const OUTLIER: f64 = 4.0;

/// The weighted sums that give the line.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct BatchCost {
    weight: f64,
    usual: f64,
    wall: f64,
    usual_squared: f64,
    usual_by_wall: f64,
    /// The mean square of what the line did not foretell.
    scatter: f64,
    /// What a batch takes besides its keys, in microseconds.
    pub fixed_us: f64,
    /// How many times the usual cost keys have here.
    pub scale: f64,
}

impl Default for BatchCost {
    fn default() -> Self {
        Self {
            weight: 0.0,
            usual: 0.0,
            wall: 0.0,
            usual_squared: 0.0,
            usual_by_wall: 0.0,
            scatter: 0.0,
            fixed_us: 60.0,
            scale: 1.0,
        }
    }
}

impl BatchCost {
    /// A batch whose keys usually cost `usual_us` took `wall_us`.
    pub fn learn(&mut self, usual_us: f64, wall_us: f64) {
        let expected = self.fixed_us + self.scale * usual_us;
        let wall_us = wall_us.min(OUTLIER * expected);
        let missed = (wall_us - expected).powi(2);
        self.scatter = if self.weight == 0.0 { missed } else { 0.9 * self.scatter + 0.1 * missed };

        let fade = |sum: f64, newest: f64| sum * FADING + newest;
        self.weight = fade(self.weight, 1.0);
        self.usual = fade(self.usual, usual_us);
        self.wall = fade(self.wall, wall_us);
        self.usual_squared = fade(self.usual_squared, usual_us * usual_us);
        self.usual_by_wall = fade(self.usual_by_wall, usual_us * wall_us);

        let (mean_usual, mean_wall) = (self.usual / self.weight, self.wall / self.weight);
        let variance = self.usual_squared - self.usual * mean_usual;
        let covariance = self.usual_by_wall - self.usual * mean_wall;
        let doubt = self.scatter / (SPREAD * SPREAD);
        if variance + doubt > f64::EPSILON {
            self.scale = ((covariance + doubt) / (variance + doubt)).clamp(0.1, 20.0);
        }
        // Keys never cost more than all the time that their batches took, however alike those were.
        self.scale = self.scale.min(mean_wall / mean_usual).max(0.1);
        self.fixed_us = (mean_wall - self.scale * mean_usual).max(0.0);
    }
}
