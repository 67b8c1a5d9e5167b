//! Staging names: `reeve-restore:{TAG}ATTEMPT:KEY`, where the tag has the slot of the key, so that `RENAME` works.

use std::borrow::Cow;
use std::sync::LazyLock;

use reeve_domain::model::backup::STAGING_PREFIX;
use reeve_domain::model::slot::{SLOTS, key_slot};

/// For each slot, a number whose digits have that slot.
static TAGS: LazyLock<Vec<u32>> = LazyLock::new(|| {
    let (mut tags, mut missing) = (vec![0; SLOTS.into()], SLOTS);
    for number in 1.. {
        let tag = &mut tags[usize::from(key_slot(itoa::Buffer::new().format(number).as_bytes()))];
        if *tag == 0 {
            (*tag, missing) = (number, missing - 1);
        }
        if missing == 0 {
            break;
        }
    }
    tags
});

#[derive(Clone, Copy)]
pub(super) struct Names {
    /// Tells the keys of this restore from those of one that is still being cleaned up.
    pub attempt: u32,
    pub are_staged: bool,
}

impl Names {
    pub fn in_slot(self, slot: u16, rest: &[u8]) -> Vec<u8> {
        [
            format!("{STAGING_PREFIX}{{{}}}{}:", TAGS[usize::from(slot)], self.attempt).as_bytes(),
            rest,
        ]
        .concat()
    }

    /// The name under which a key is written.
    pub fn of(self, key: &[u8]) -> Cow<'_, [u8]> {
        if self.are_staged { self.in_slot(key_slot(key), key).into() } else { key.into() }
    }

    /// The key that this restore has written under a name, if it has.
    pub fn key_of(self, name: &[u8]) -> Option<&[u8]> {
        if !self.are_staged {
            return Some(name);
        }
        let tagged = name.strip_prefix(STAGING_PREFIX.as_bytes())?;
        let rest = &tagged[tagged.iter().position(|byte| *byte == b'}')? + 1..];
        rest.strip_prefix(itoa::Buffer::new().format(self.attempt).as_bytes())?.strip_prefix(b":")
    }

    /// The pattern for `SCAN` that finds what this restore has written.
    pub fn pattern(self) -> String {
        if self.are_staged { format!("{STAGING_PREFIX}*") } else { "*".to_owned() }
    }
}

/// Whether any restore has made this name. An application's key may have the prefix too, but not a tag of ours and a number.
pub(super) fn is_staged(name: &[u8]) -> bool {
    let after_tag = name.strip_prefix(STAGING_PREFIX.as_bytes()).and_then(|rest| {
        rest.strip_prefix(format!("{{{}}}", tag_of_slot(key_slot(name))).as_bytes())
    });
    after_tag.is_some_and(|rest| {
        let digits = rest.iter().take_while(|byte| byte.is_ascii_digit()).count();
        digits > 0 && rest.get(digits) == Some(&b':')
    })
}

/// A hash tag that has this slot.
pub(super) fn tag_of_slot(slot: u16) -> u32 {
    TAGS[usize::from(slot)]
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn a_staged_key_keeps_its_slot_and_its_name(key in "[a-c{}:]{0,8}") {
            let names = Names { attempt: 7, are_staged: true };
            let staged = names.of(key.as_bytes());
            prop_assert_eq!(key_slot(&staged), key_slot(key.as_bytes()));
            prop_assert!(is_staged(&staged));
            prop_assert!(!is_staged(&[STAGING_PREFIX, key.as_str()].concat().into_bytes()));
            prop_assert_eq!(names.key_of(&staged), Some(key.as_bytes()));
            prop_assert_eq!(Names { attempt: 77, ..names }.key_of(&staged), None);
        }
    }
}
