//! A server release to install: flavor and version.

use std::fmt;

use serde::{Deserialize, Deserializer, Serialize};
use serde_with::SerializeDisplay;

use super::node::{Flavor, Version};

/// A version to install: `7.2.5`, or `7.2` for any of its patches.
#[derive(Debug, Clone, Copy, PartialEq, Eq, SerializeDisplay)]
pub struct WantedVersion {
    major: u16,
    minor: u16,
    patch: Option<u16>,
}

impl WantedVersion {
    /// Unparsable input yields 0.0, much as in [`Version`].
    #[must_use]
    pub fn parse(text: &str) -> Self {
        let mut parts = text.split(['.', '-']).map(|part| part.parse().ok());
        let mut next = || parts.next().flatten();
        // A major version alone says too little: 8.0 cannot load what 8.4 writes.
        match (next(), next()) {
            (Some(major), Some(minor)) => Self { major, minor, patch: next() },
            _ => Self { major: 0, minor: 0, patch: None },
        }
    }

    /// The lowest matching version.
    #[must_use]
    pub fn first(self) -> Version {
        Version::new(self.major, self.minor, self.patch.unwrap_or(0))
    }
}

impl From<Version> for WantedVersion {
    fn from(Version { major, minor, patch }: Version) -> Self {
        Self { major, minor, patch: Some(patch) }
    }
}

impl fmt::Display for WantedVersion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.major, self.minor)?;
        self.patch.map_or(Ok(()), |patch| write!(f, ".{patch}"))
    }
}

impl<'de> Deserialize<'de> for WantedVersion {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(Self::parse(&String::deserialize(deserializer)?))
    }
}

/// A server to install.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Release {
    pub flavor: Flavor,
    pub version: WantedVersion,
}

impl Release {
    /// Whether a node with this flavor and version runs this release.
    #[must_use]
    pub fn is(self, flavor: Flavor, version: Version) -> bool {
        let Version { major, minor, patch } = version;
        let wanted = self.version;
        (self.flavor, wanted.major, wanted.minor) == (flavor, major, minor)
            && wanted.patch.is_none_or(|wanted| wanted == patch)
    }
}

impl fmt::Display for Release {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?} {}", self.flavor, self.version)
    }
}

/// A release as users write it: `valkey 8.0`, or `7.2.5` to keep the current flavor.
#[derive(Debug, Clone, Copy, PartialEq, Eq, SerializeDisplay)]
pub struct NamedRelease {
    pub flavor: Option<Flavor>,
    pub version: WantedVersion,
}

impl NamedRelease {
    #[must_use]
    pub fn parse(text: &str) -> Self {
        let text = text.trim().to_ascii_lowercase();
        let flavors = [("redis", Flavor::Redis), ("valkey", Flavor::Valkey)];
        let named =
            flavors.iter().find_map(|(name, flavor)| Some((text.strip_prefix(name)?, *flavor)));
        let (version, flavor) =
            named.map_or((text.as_str(), None), |(rest, flavor)| (rest, Some(flavor)));
        let version = version.trim_start_matches([' ', '-', ':', '@', '=', 'v']);
        Self { flavor, version: WantedVersion::parse(version) }
    }
}

impl fmt::Display for NamedRelease {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.flavor {
            Some(flavor) => write!(f, "{} {}", format!("{flavor:?}").to_lowercase(), self.version),
            None => self.version.fmt(f),
        }
    }
}

impl<'de> Deserialize<'de> for NamedRelease {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(Self::parse(&String::deserialize(deserializer)?))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn people_name_versions_in_many_ways() {
        for (text, shown) in [
            ("7.2.5", "7.2.5"),
            ("7.2", "7.2"),
            ("valkey 8.0", "valkey 8.0"),
            (" Valkey-8.0.1 ", "valkey 8.0.1"),
            ("redis:v7.4", "redis 7.4"),
            ("7.2.x", "7.2"),
            ("valkey:8.0-alpine", "valkey 8.0"),
            ("8", "0.0"),
            ("nonsense", "0.0"),
        ] {
            let named = NamedRelease::parse(text);
            assert_eq!(named.to_string(), shown, "{text}");
            assert_eq!(NamedRelease::parse(shown), named, "{text}");
        }
    }

    #[test]
    fn without_a_patch_any_will_do() {
        let wanted = |text| Release { flavor: Flavor::Valkey, version: WantedVersion::parse(text) };
        assert!(wanted("8.0").is(Flavor::Valkey, Version::new(8, 0, 3)));
        assert!(!wanted("8.0.1").is(Flavor::Valkey, Version::new(8, 0, 3)));
        assert!(!wanted("8.1").is(Flavor::Valkey, Version::new(8, 0, 3)));
        assert!(!wanted("8.0").is(Flavor::Redis, Version::new(8, 0, 3)));
    }
}
