//! What a process uses of the machine.

use std::fs;

use super::bench::Error;

/// Processor time that a process has used so far.
pub fn cpu_seconds(pid: u32) -> Result<f64, Error> {
    // User and system time.
    seconds(pid, &[11, 12])
}

/// The same with all its descendants, also those that have ended.
pub fn cpu_seconds_with_children(pid: u32) -> Result<f64, Error> {
    let children = fs::read_to_string(format!("/proc/{pid}/task/{pid}/children"))?;
    let children = children
        .split_whitespace()
        .filter_map(|child| cpu_seconds_with_children(child.parse().ok()?).ok());
    Ok(seconds(pid, &[11, 12, 13, 14])? + children.sum::<f64>())
}

/// The sum of these fields of the process's `stat`, counted from its state.
fn seconds(pid: u32, places: &[usize]) -> Result<f64, Error> {
    let stat = fs::read_to_string(format!("/proc/{pid}/stat"))?;
    let fields: Vec<&str> =
        stat.rsplit_once(')').map_or("", |(_, rest)| rest).split_whitespace().collect();
    let ticks = |n: usize| fields.get(n).and_then(|t| t.parse::<f64>().ok()).unwrap_or(0.0);
    // They are hundredths of a second on every Linux that there is.
    Ok(places.iter().copied().map(ticks).sum::<f64>() / 100.0)
}

pub fn resident_bytes(pid: u32) -> Result<u64, Error> {
    let status = fs::read_to_string(format!("/proc/{pid}/status"))?;
    let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:"));
    let kilobytes = line.and_then(|l| l.split_whitespace().next()?.parse::<u64>().ok());
    Ok(kilobytes.unwrap_or(0) << 10)
}
