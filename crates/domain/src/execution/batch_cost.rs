//! What a batch of keys costs a server, learned from how long batches take.
//!
//! A batch's time is the cost of its keys plus a fixed overhead, such as the round trip or waiting
//! for a CPU. Whether smaller batches would help clients depends on that split, so a line is fitted
//! to the measurements (least squares). Old measurements decay, and the usual key cost is assumed
//! until measurements differ from it by more than their noise.

/// The factor by which a measurement's weight decays with each new one.
const FADING: f64 = 0.95;
/// How far key costs commonly exceed the usual cost, as a multiple of it.
const SPREAD: f64 = 3.0;
/// Measurements are capped at this multiple of the expected time.
const OUTLIER: f64 = 4.0;

/// The weighted sums that give the line.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct BatchCost {
    weight: f64,
    usual: f64,
    wall: f64,
    usual_squared: f64,
    usual_by_wall: f64,
    /// The mean squared prediction error.
    scatter: f64,
    /// What a batch takes besides its keys, in microseconds.
    pub fixed_us: f64,
    /// The cost of keys here, as a multiple of the usual cost.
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
        // Keys cannot cost more than their batches' total time, even if the batches are too similar
        // for a good fit.
        self.scale = self.scale.min(mean_wall / mean_usual).max(0.1);
        self.fixed_us = (mean_wall - self.scale * mean_usual).max(0.0);
    }
}
