//! Whether an instance can decrypt the stored secrets.

/// How the `REEVE_SECRET_KEY` of an instance compares with what is stored.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SecretKeyState {
    /// The key decrypts the stored secrets.
    Right,
    /// The secrets were encrypted with another key.
    Wrong,
    /// The instance has no key.
    Missing,
}

/// Which instances can decrypt the stored secrets.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum SecretAccess {
    /// This instance can, or there are no secrets.
    #[default]
    Open,
    /// Only other instances can.
    LeftToOthers,
    /// No instance can.
    Shut,
}

impl SecretKeyState {
    /// `has` holds the ids of an instance's keys; `sealing` is the id of the key that encrypted the
    /// stored secrets. `None` if there is nothing to check against.
    #[must_use]
    pub fn of(has: &[String], sealing: Option<&str>, any_stored: bool) -> Option<Self> {
        match sealing {
            None if !any_stored => None,
            Some(id) if has.iter().any(|key| key == id) => Some(Self::Right),
            _ if has.is_empty() => Some(Self::Missing),
            // If no instance could record the key's id, none has the key.
            Some(_) | None => Some(Self::Wrong),
        }
    }

    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Right => "right",
            Self::Wrong => "wrong",
            Self::Missing => "missing",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_is_judged_by_what_is_stored() {
        let (none, a, both) = (vec![], vec!["a".to_owned()], vec!["b".to_owned(), "a".to_owned()]);
        let of = SecretKeyState::of;
        assert_eq!(of(&a, Some("a"), true), Some(SecretKeyState::Right));
        assert_eq!(of(&both, Some("a"), false), Some(SecretKeyState::Right));
        assert_eq!(of(&a, Some("b"), true), Some(SecretKeyState::Wrong));
        assert_eq!(of(&a, None, true), Some(SecretKeyState::Wrong));
        assert_eq!(of(&none, Some("a"), true), Some(SecretKeyState::Missing));
        assert_eq!(of(&none, None, false), None, "nothing is stored");
    }
}
