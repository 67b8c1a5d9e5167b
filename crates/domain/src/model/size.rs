//! Sizes as redis.conf writes them, and as people read them.

/// The number of bytes: `1k` is 1000, `1kb` is 1024.
#[must_use]
pub fn bytes(text: &str) -> Option<u64> {
    let text = text.to_ascii_lowercase();
    let digits = text.len() - text.trim_start_matches(|c: char| c.is_ascii_digit()).len();
    let (number, unit) = text.split_at(digits);
    let factor = match unit {
        "" | "b" => 1,
        "k" => 1000,
        "kb" => 1 << 10,
        "m" => 1_000_000,
        "mb" => 1 << 20,
        "g" => 1_000_000_000,
        "gb" => 1 << 30,
        _ => return None,
    };
    number.parse::<u64>().ok()?.checked_mul(factor)
}

const UNITS: [&str; 5] = ["B", "KB", "MB", "GB", "TB"];

/// `1.9 GB`, in steps of 1024 as Redis counts.
#[must_use]
pub fn size(bytes: u64) -> String {
    let unit = unit_of(bytes);
    format!("{} {}", in_unit(bytes, unit), UNITS[unit])
}

/// `1.9 of 2.0 GB`, or `3.0 MB of 2.0 GB`; only the size if `limit` is 0.
#[must_use]
pub fn size_of(bytes: u64, limit: u64) -> String {
    let (unit, unit_of_limit) = (unit_of(bytes), unit_of(limit));
    match limit {
        0 => size(bytes),
        limit if unit == unit_of_limit => format!("{} of {}", in_unit(bytes, unit), size(limit)),
        limit => format!("{} of {}", size(bytes), size(limit)),
    }
}

fn unit_of(bytes: u64) -> usize {
    let mut unit = 0;
    while unit + 1 < UNITS.len() && bytes >> (10 * (unit + 1)) > 0 {
        unit += 1;
    }
    unit
}

#[expect(clippy::cast_precision_loss, reason = "it is shown with one decimal")]
fn in_unit(bytes: u64, unit: usize) -> String {
    match unit {
        0 => bytes.to_string(),
        unit => format!("{:.1}", bytes as f64 / (1u64 << (10 * unit)) as f64),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_are_readable() {
        assert_eq!([12, 1024, 2 << 30].map(size), ["12 B", "1.0 KB", "2.0 GB"]);
        assert_eq!(size_of(1900 << 20, 2 << 30), "1.9 of 2.0 GB");
        assert_eq!(size_of(3 << 20, 2 << 30), "3.0 MB of 2.0 GB");
        assert_eq!(size_of(100, 0), "100 B");
    }
}
