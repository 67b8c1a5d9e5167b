//! How often what has happened, which shows whether the runs try anything.

use std::collections::BTreeMap;
use std::fmt;

#[derive(Debug, Default)]
pub struct Coverage(BTreeMap<&'static str, BTreeMap<String, u64>>);

impl Coverage {
    pub fn count(&mut self, group: &'static str, what: &str) {
        *self.0.entry(group).or_default().entry(what.to_owned()).or_default() += 1;
    }

    pub fn of(&self, group: &str, what: &str) -> u64 {
        self.0.get(group).and_then(|counts| counts.get(what)).copied().unwrap_or(0)
    }
}

impl fmt::Display for Coverage {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (group, counts) in &self.0 {
            let each: Vec<_> = counts.iter().map(|(what, n)| format!("{what} {n}")).collect();
            writeln!(out, "{group} {}: {}", counts.values().sum::<u64>(), each.join(", "))?;
        }
        Ok(())
    }
}
