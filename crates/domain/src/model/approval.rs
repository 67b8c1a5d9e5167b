//! Topologies whose changes need a second person's approval.

use std::fmt;
use std::str::FromStr;

use super::node::Labels;

/// Matches a label by name, and optionally by value. On a matching topology, a change must be
/// started by someone other than its requester.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ApprovalLabel {
    name: String,
    value: Option<String>,
}

impl ApprovalLabel {
    #[must_use]
    pub fn covers(&self, labels: &Labels) -> bool {
        let has = labels.get(&self.name);
        has.is_some_and(|has| self.value.as_ref().is_none_or(|value| value == has))
    }
}

impl FromStr for ApprovalLabel {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let (name, value) = match text.split_once('=') {
            Some((name, value)) => (name.trim(), Some(value.trim().to_owned())),
            None => (text.trim(), None),
        };
        if name.is_empty() {
            return Err("give a label, such as `protected` or `tier=gold`".to_owned());
        }
        Ok(Self { name: name.to_owned(), value })
    }
}

impl fmt::Display for ApprovalLabel {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.value {
            Some(value) => write!(f, "{}={value}", self.name),
            None => f.write_str(&self.name),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_covers_a_value_or_all() {
        let labels = |value: &str| Labels::from([("tier".to_owned(), value.to_owned())]);
        let gold: ApprovalLabel = "tier = gold".parse().unwrap();
        assert!(gold.covers(&labels("gold")) && !gold.covers(&labels("silver")));
        let any: ApprovalLabel = "tier".parse().unwrap();
        assert!(any.covers(&labels("silver")) && !any.covers(&Labels::new()));
        assert_eq!((gold.to_string(), any.to_string()), ("tier=gold".into(), "tier".into()));
        assert!("=gold".parse::<ApprovalLabel>().is_err());
    }
}
