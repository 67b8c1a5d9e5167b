//! Wave sizes, such as `1, 10 %, rest`.

use std::fmt;
use std::str::FromStr;

use serde_with::{DeserializeFromStr, SerializeDisplay};

#[derive(Debug, Clone, Copy, PartialEq, Eq, SerializeDisplay, DeserializeFromStr)]
pub enum WaveSize {
    Count(usize),
    /// A percentage of all topologies in the rollout.
    Percent(usize),
    /// All that are left.
    Rest,
}

impl FromStr for WaveSize {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let wrong = || format!("`{text}` is no size of a wave: write a number, `10%` or `rest`");
        let trimmed = text.trim();
        if ["rest", "all"].iter().any(|rest| trimmed.eq_ignore_ascii_case(rest)) {
            return Ok(Self::Rest);
        }
        let (number, is_percent) = match trimmed.strip_suffix('%') {
            Some(number) => (number.trim_end(), true),
            None => (trimmed, false),
        };
        match number.parse() {
            Ok(percent @ 1..=100) if is_percent => Ok(Self::Percent(percent)),
            Ok(count) if !is_percent && count > 0 => Ok(Self::Count(count)),
            Ok(_) | Err(_) => Err(wrong()),
        }
    }
}

impl fmt::Display for WaveSize {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Count(count) => write!(f, "{count}"),
            Self::Percent(percent) => write!(f, "{percent}%"),
            Self::Rest => f.write_str("rest"),
        }
    }
}

/// The wave number (from 1) of each topology. Any that `sizes` does not cover form a final wave.
#[must_use]
pub fn waves(sizes: &[WaveSize], topologies: usize) -> Vec<u32> {
    let mut waves = Vec::with_capacity(topologies);
    let mut number = 1;
    for size in sizes.iter().chain([&WaveSize::Rest]) {
        let left = topologies - waves.len();
        let size = match size {
            WaveSize::Count(count) => *count,
            WaveSize::Percent(percent) => (topologies * percent).div_ceil(100),
            WaveSize::Rest => left,
        };
        if size.min(left) > 0 {
            waves.extend(std::iter::repeat_n(number, size.min(left)));
            number += 1;
        }
    }
    waves
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn sizes(text: &str) -> Vec<WaveSize> {
        text.split(',').map(|size| size.parse().unwrap()).collect()
    }

    #[test]
    fn waves_grow_as_they_are_told_to() {
        let count = |text: &str, topologies| {
            let waves = waves(&sizes(text), topologies);
            let last = waves.last().copied().unwrap_or(0);
            (1..=last).map(|n| waves.iter().filter(|w| **w == n).count()).collect::<Vec<_>>()
        };
        assert_eq!(count("1, 10 %, rest", 20), [1, 2, 17]);
        assert_eq!(count("1,10%,rest", 3), [1, 1, 1]);
        assert_eq!(count("1,10%,rest", 1), [1]);
        assert_eq!(count("50%,50%", 5), [3, 2]);
        assert_eq!(count("2", 5), [2, 3]);
        assert_eq!(count("rest", 0), [0; 0]);
    }

    #[test]
    fn a_slip_is_told_with_the_right_form() {
        for wrong in ["0", "0%", "101%", "-1", "", "ten", "10%%"] {
            assert!(wrong.parse::<WaveSize>().unwrap_err().contains("`10%` or `rest`"), "{wrong}");
        }
    }

    proptest! {
        #[test]
        fn everybody_is_in_a_wave_and_none_is_empty(
            counts in prop::collection::vec(1_usize..30, 0..5), topologies in 0_usize..100
        ) {
            let sizes: Vec<_> = counts.into_iter().map(|n| if n % 2 == 0 { WaveSize::Count(n) } else { WaveSize::Percent(n) }).collect();
            let waves = waves(&sizes, topologies);
            prop_assert_eq!(waves.len(), topologies);
            let steps = waves.windows(2).all(|pair| pair[1] == pair[0] || pair[1] == pair[0] + 1);
            prop_assert!(steps && waves.first().is_none_or(|first| *first == 1));
        }
    }
}
