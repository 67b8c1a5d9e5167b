//! The versions of the format, and the types of value that each has.

use reeve_domain::model::backup::Feature;

/// An RDB version. Valkey's own begin at 80, and have what Redis had at 11.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Format(pub u16);

impl Format {
    #[must_use]
    pub fn is_of_valkey(self) -> bool {
        self.0 >= 80
    }

    /// Whether a server that writes this format reads what came with `version`.
    #[must_use]
    pub fn reads(self, version: u16) -> bool {
        version <= self.0 && (version <= 11 || Self(version).is_of_valkey() == self.is_of_valkey())
    }

    /// Whether its listpacks differ from those of all other formats, at a few sizes of an entry.
    #[must_use]
    pub fn has_short_listpacks(self) -> bool {
        (14..=15).contains(&self.0)
    }

    pub(crate) fn header(self) -> String {
        if self.is_of_valkey() {
            format!("VALKEY{:03}", self.0)
        } else {
            format!("REDIS{:04}", self.0)
        }
    }
}

/// A type of value, by its byte and the family that gave it its meaning.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Redis(u8),
    Valkey(u8),
}

impl Kind {
    #[must_use]
    pub fn of(byte: u8, format: Format) -> Self {
        if format.is_of_valkey() && byte > 21 { Self::Valkey(byte) } else { Self::Redis(byte) }
    }

    #[must_use]
    pub fn byte(self) -> u8 {
        let (Self::Redis(byte) | Self::Valkey(byte)) = self;
        byte
    }

    /// Whether `RESTORE` takes its bytes as they are.
    #[must_use]
    pub fn is_taken_by(self, target: Format) -> bool {
        let since = match self {
            // These refer to a template elsewhere in the file, or only release candidates wrote them.
            Self::Redis(9 | 22 | 23 | 30 | 32) => return false,
            Self::Redis(0..=15) => 9,
            Self::Redis(16..=19) => 10,
            Self::Redis(20 | 21) => 11,
            Self::Redis(24 | 25) => 12,
            Self::Redis(26) => 13,
            Self::Redis(27 | 28) => 14,
            Self::Redis(29 | 31) => 15,
            Self::Redis(33) => 16,
            Self::Redis(_) => 17,
            Self::Valkey(22) => 80,
            Self::Valkey(_) => 81,
        };
        target.reads(since)
    }

    #[must_use]
    pub fn is_stream(self) -> bool {
        matches!(self, Self::Redis(15 | 19 | 21 | 26 | 27))
    }

    #[must_use]
    pub fn has_expiring_fields(self) -> bool {
        matches!(self, Self::Redis(22..=25) | Self::Valkey(22))
    }

    /// What it is, if no commands can write it, so that only a server that knows the type takes it.
    #[must_use]
    pub fn opaque(self) -> Option<Feature> {
        Some(match self {
            Self::Redis(7) => Feature::ModuleValues,
            Self::Redis(28) => Feature::Arrays,
            Self::Redis(33) => Feature::Bitmaps,
            Self::Redis(34 | 35) => Feature::ExpiringMembers,
            Self::Redis(36) => Feature::RateLimiters,
            Self::Valkey(23) => Feature::PathHashes,
            _ => return None,
        })
    }
}
