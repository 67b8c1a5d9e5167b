//! Holding expiries back. A target expires keys by its own clock, so in a late replay a renewed session would vanish,
//! and a counter would begin again. So all expiries are put off by centuries, the source's own deletions do the work,
//! and the shift is taken off at the end.

use crate::resp::{is, number};

/// 557 years, in milliseconds. Twice that is still below the limit for the fields of hashes.
pub(super) const HELD_BACK_BY: i64 = 1 << 44;

#[derive(Debug, Clone, Copy)]
pub(super) struct Shift {
    pub holds_back: bool,
    /// What is added to each expiry for good, in milliseconds.
    pub lasting: i64,
}

impl Shift {
    /// The expiry that is written for one of the source. Zero would mean none.
    pub fn written(self, at: i64) -> i64 {
        match self.holds_back {
            true if at < HELD_BACK_BY => at.max(0) + HELD_BACK_BY,
            true => at.max(2 * HELD_BACK_BY),
            false => at.saturating_add(self.lasting).max(1),
        }
    }

    /// The final expiry, if this one is held back.
    pub fn released(self, at: i64) -> Option<i64> {
        (self.holds_back && (HELD_BACK_BY..2 * HELD_BACK_BY).contains(&at))
            .then(|| (at - HELD_BACK_BY + self.lasting).max(1))
    }
}

/// The time of an expiry in one of its four forms. Redis 6.2 replicates relative ones, which count from their arrival.
fn absolute(unit: &str, value: &[u8], arrived_at: i64) -> Option<i64> {
    let value: i64 = number(value)?;
    let milliseconds = if unit.starts_with('P') { value } else { value.saturating_mul(1000) };
    Some(if unit.ends_with("AT") { milliseconds } else { milliseconds.saturating_add(arrived_at) })
}

/// A command with its expiry shifted; `None` if it has none. `name` is in upper case.
pub(super) fn shifted(
    name: &str,
    words: &[&[u8]],
    arrived_at: i64,
    shift: Shift,
) -> Option<Vec<Vec<u8>>> {
    let time = |unit: &str, at: usize| {
        Some(shift.written(absolute(unit, words.get(at)?, arrived_at)?).to_string().into_bytes())
    };
    let with = |changes: [(usize, Vec<u8>); 2]| {
        let mut all: Vec<Vec<u8>> = words.iter().map(|word| word.to_vec()).collect();
        changes.into_iter().for_each(|(at, word)| all[at] = word);
        Some(all)
    };
    let first_option = match name {
        "EXPIRE" | "PEXPIRE" | "EXPIREAT" | "PEXPIREAT" => {
            return with([(0, b"PEXPIREAT".to_vec()), (2, time(name, 2)?)]);
        }
        "HEXPIRE" | "HPEXPIRE" | "HEXPIREAT" | "HPEXPIREAT" => {
            return with([(0, b"HPEXPIREAT".to_vec()), (2, time(&name[1..], 2)?)]);
        }
        "SETEX" | "PSETEX" => {
            let (at, value) = (time(name, 2)?, words.get(3)?);
            return Some([b"SET", words[1], value, b"PXAT", &at].map(<[u8]>::to_vec).to_vec());
        }
        "SET" => 3,
        "GETEX" | "HSETEX" | "HGETEX" | "INCREX" => 2,
        "MSETEX" => number::<usize>(words.get(1)?)?.checked_mul(2)?.checked_add(2)?,
        _ => return None,
    };
    let mut at = first_option;
    while let Some(option) = words.get(at).filter(|option| !is(option, "FIELDS")) {
        if let Some(unit) = ["EX", "PX", "EXAT", "PXAT"].into_iter().find(|unit| is(option, unit)) {
            return with([(at, b"PXAT".to_vec()), (at + 1, time(unit, at + 1)?)]);
        }
        // These compare with a value, which may look like an option.
        at += if ["IFEQ", "IFNE", "IFDEQ", "IFDNE"].iter().any(|other| is(option, other)) {
            2
        } else {
            1
        };
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_form_of_expiry_is_held_back_and_released() {
        let shift = Shift { holds_back: true, lasting: 0 };
        for (command, expected) in [
            ("EXPIRE k 2 NX", Some("PEXPIREAT k 3000 NX")),
            ("PEXPIREAT k 5", Some("PEXPIREAT k 5")),
            ("HEXPIREAT k 5 FIELDS 1 f", Some("HPEXPIREAT k 5000 FIELDS 1 f")),
            ("SETEX k 2 v", Some("SET k v PXAT 3000")),
            ("SET k v nx px 20", Some("SET k v nx PXAT 1020")),
            ("SET k EX IFEQ PX EXAT 4", Some("SET k EX IFEQ PX PXAT 4000")),
            ("MSETEX 1 EX EX EX 1", Some("MSETEX 1 EX EX PXAT 2000")),
            ("HSETEX k KEEPTTL FIELDS 1 EX 5", None),
            ("SET k v", None),
            ("EXPIRE k", None),
        ] {
            let words: Vec<&[u8]> = command.split(' ').map(str::as_bytes).collect();
            let released = |word: &Vec<u8>| {
                let time = number(word).and_then(|at| shift.released(at));
                time.map_or(String::from_utf8_lossy(word).into_owned(), |at| at.to_string())
            };
            let name = command.split(' ').next().unwrap();
            let told = shifted(name, &words, 1000, shift)
                .map(|words| words.iter().map(released).collect::<Vec<_>>().join(" "));
            assert_eq!(told.as_deref(), expected);
        }
    }
}
