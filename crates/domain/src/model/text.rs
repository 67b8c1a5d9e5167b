//! Text helpers: formatting messages and shell commands, validating names, decoding files.

use std::borrow::Cow;

/// `1 shard`, `2 shards`.
#[must_use]
pub fn count(number: impl std::fmt::Display, noun: &str) -> String {
    let number = number.to_string();
    format!("{number} {noun}{}", if number == "1" { "" } else { "s" })
}

/// `498,113`.
#[must_use]
pub fn grouped(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (at, digit) in digits.chars().enumerate() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

/// `a, b, c`, however many there are.
pub fn with_commas(items: impl IntoIterator<Item: ToString>) -> String {
    items.into_iter().map(|item| item.to_string()).collect::<Vec<_>>().join(", ")
}

/// `a, b and c`. A long list is cut off with `and N more`.
#[must_use]
pub fn list<S: AsRef<str>>(names: &[S]) -> String {
    const SHOWN: usize = 8;
    let shown: Vec<&str> = names.iter().take(SHOWN).map(AsRef::as_ref).collect();
    match shown.as_slice() {
        [] => String::new(),
        [one] => (*one).to_owned(),
        all if names.len() > SHOWN => {
            format!("{} and {} more", all.join(", "), names.len() - SHOWN)
        }
        [first @ .., last] => format!("{} and {last}", first.join(", ")),
    }
}

/// The subject of a sentence about several: `a and b both`, `a, b and c all`.
#[must_use]
pub fn all_of<S: AsRef<str>>(names: &[S]) -> String {
    format!("{} {}", list(names), if names.len() == 2 { "both" } else { "all" })
}

/// Whether `text` is not blank, has no control characters and is at most `most` bytes long.
#[must_use]
pub fn is_line(text: &str, most: usize) -> bool {
    !text.trim().is_empty() && text.len() <= most && !text.contains(char::is_control)
}

/// Quotes a word for the shell if necessary.
#[must_use]
pub fn shell_word(word: &str) -> String {
    let plain = |c: char| c.is_ascii_alphanumeric() || "%+,-./:=@_".contains(c);
    // `***` stands for a secret.
    if word == "***" || (!word.is_empty() && word.chars().all(plain)) {
        word.to_owned()
    } else if word.chars().all(|c| c == ' ' || plain(c)) {
        format!("\"{word}\"")
    } else {
        format!("'{}'", word.replace('\'', r"'\''"))
    }
}

/// `1 key`, `498,113 keys`.
#[must_use]
pub fn counted(number: u64, noun: &str) -> String {
    format!("{} {noun}{}", grouped(number), if number == 1 { "" } else { "s" })
}

/// `40 ms`, `1.2 s`, `12 s`.
#[must_use]
pub fn milliseconds(milliseconds: u64) -> String {
    match milliseconds {
        ms if ms < 1000 => format!("{ms} ms"),
        ms => seconds(std::time::Duration::from_millis(ms).as_secs_f64()),
    }
}

/// `0.4 s`, `12 s`, `3 min`, `2 h`.
#[must_use]
pub fn seconds(seconds: f64) -> String {
    match seconds {
        s if s < 10.0 => format!("{s:.1} s"),
        s if s < 120.0 => format!("{s:.0} s"),
        s if s < 7200.0 => format!("{:.0} min", s / 60.0),
        s => format!("{:.0} h", s / 3600.0),
    }
}

/// A text of at most this many characters: a longer one ends in `…`.
#[must_use]
pub fn shortened(text: &str, characters: usize) -> String {
    match text.char_indices().nth(characters) {
        None => text.to_owned(),
        Some(_) => text.chars().take(characters.saturating_sub(1)).chain(['…']).collect(),
    }
}

/// Decodes UTF-8, or UTF-16 as some Windows editors save it, and strips the byte order mark.
pub fn decoded(bytes: &[u8]) -> Result<Cow<'_, str>, String> {
    let (units, rest): (fn([u8; 2]) -> u16, _) = match bytes {
        [0xEF, 0xBB, 0xBF, rest @ ..] => return utf8(rest),
        [0xFF, 0xFE, rest @ ..] => (u16::from_le_bytes, rest),
        [0xFE, 0xFF, rest @ ..] => (u16::from_be_bytes, rest),
        other => return utf8(other),
    };
    let units: Vec<u16> = rest.chunks_exact(2).map(|pair| units([pair[0], pair[1]])).collect();
    String::from_utf16(&units).map(Cow::Owned).map_err(|_| "the text is no UTF-16".to_owned())
}

fn utf8(bytes: &[u8]) -> Result<Cow<'_, str>, String> {
    std::str::from_utf8(bytes).map(Cow::Borrowed).map_err(|error| {
        format!("the text is not UTF-8, from byte {} on: save it as UTF-8", error.valid_up_to())
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shell_takes_each_word_as_it_is() {
        for (word, shown) in [
            ("allkeys-lru", "allkeys-lru"),
            ("***", "***"),
            ("", "\"\""),
            ("3600 1", "\"3600 1\""),
            ("$(reboot)", "'$(reboot)'"),
            ("it's", r"'it'\''s'"),
            ("a\nb", "'a\nb'"),
        ] {
            assert_eq!(shell_word(word), shown);
        }
    }

    #[test]
    fn only_what_is_too_long_is_shortened() {
        assert_eq!(shortened("häuser", 6), "häuser");
        assert_eq!(shortened("häuser", 4), "häu…");
        assert_eq!(shortened("", 0), "");
    }
}
