//! Servers still accept the names that settings had before Redis 5, such as `min-slaves-to-write`. Reeve works with
//! today's names alone, so that no guard misses a setting, and gives a spec back as it was written.

use std::collections::BTreeMap;

use serde::{Deserialize, Deserializer, Serialize};

type ByName = BTreeMap<String, String>;

/// The server settings of a spec.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "ByName", into = "ByName")]
pub struct SpecSettings {
    as_written: ByName,
    by_current_name: ByName,
}

impl SpecSettings {
    #[must_use]
    pub fn by_current_name(&self) -> &ByName {
        &self.by_current_name
    }

    /// These settings instead, each under the name that it was written with before.
    #[must_use]
    pub fn replaced_by(&self, settings: ByName) -> Self {
        let as_before = |(name, value): (String, String)| {
            let former = self.as_written.keys().find(|written| current_name(written) == name);
            (former.cloned().unwrap_or(name), value)
        };
        with_current_names(settings).into_iter().map(as_before).collect::<ByName>().into()
    }
}

impl From<ByName> for SpecSettings {
    fn from(as_written: ByName) -> Self {
        Self { by_current_name: with_current_names(as_written.clone()), as_written }
    }
}

impl From<SpecSettings> for ByName {
    fn from(settings: SpecSettings) -> Self {
        settings.as_written
    }
}

/// Reads settings, and gives them their current names.
pub fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<ByName, D::Error> {
    ByName::deserialize(from).map(with_current_names)
}

/// If a setting is given under both names, the current one counts.
fn with_current_names(settings: ByName) -> ByName {
    let (current, former): (Vec<_>, Vec<_>) =
        settings.into_iter().partition(|(name, _)| current_name(name) == *name);
    let renamed = former.into_iter().map(|(name, value)| (current_name(&name), value));
    renamed.chain(current).collect()
}

fn current_name(name: &str) -> String {
    name.replace("slave-", "replica-").replace("slaves-", "replicas-")
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn former_names_count_as_current_ones_and_are_given_back() {
        let written =
            json!({ "min-slaves-to-write": "1", "slave-priority": "5", "replica-priority": "7" });
        let settings: SpecSettings = serde_json::from_value(written.clone()).unwrap();
        assert_eq!(json!(settings), written);
        assert_eq!(
            json!(settings.by_current_name()),
            json!({ "min-replicas-to-write": "1", "replica-priority": "7" })
        );
        let eased = [("min-replicas-to-write".to_owned(), "0".to_owned())].into();
        assert_eq!(json!(settings.replaced_by(eased)), json!({ "min-slaves-to-write": "0" }));
    }
}
