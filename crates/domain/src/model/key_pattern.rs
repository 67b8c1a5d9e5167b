//! Patterns of keys, as `SCAN` and ACL rules have them: `*`, `?`, `[a-c]`, `[^a]`, and `\` before any of these.

use serde::{Deserialize, Serialize};

/// A key has to match one of them. Without any, every key matches.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct KeyPatterns(pub Vec<String>);

impl KeyPatterns {
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    #[must_use]
    pub fn matches(&self, key: &[u8]) -> bool {
        self.is_empty() || self.0.iter().any(|pattern| matches(pattern.as_bytes(), key))
    }
}

/// Only the last star is ever tried again, so no pattern takes more than the product of the two lengths.
fn matches(mut pattern: &[u8], mut key: &[u8]) -> bool {
    let mut last_star = None;
    loop {
        if let [b'*', rest @ ..] = pattern {
            (pattern, last_star) = (rest, Some((rest, key)));
            continue;
        }
        let Some((byte, rest)) = key.split_first() else { return pattern.is_empty() };
        match (after_one(pattern, *byte), last_star) {
            (Some(further), _) => (pattern, key) = (further, rest),
            (None, Some((after_star, [_, later @ ..]))) => {
                (pattern, key, last_star) = (after_star, later, Some((after_star, later)))
            }
            (None, _) => return false,
        }
    }
}

/// The rest of a pattern whose beginning matches this byte.
fn after_one(pattern: &[u8], byte: u8) -> Option<&[u8]> {
    match pattern {
        [b'?', rest @ ..] => Some(rest),
        [b'[', class @ ..] => {
            let (is_negated, mut class) =
                class.strip_prefix(b"^").map_or((false, class), |rest| (true, rest));
            let mut has = false;
            loop {
                let (low, high, rest) = match class {
                    [] => return (has != is_negated).then_some(class),
                    [b']', rest @ ..] => return (has != is_negated).then_some(rest),
                    [b'\\', one, rest @ ..] => (one, one, rest),
                    [one, b'-', other, rest @ ..] => (one.min(other), one.max(other), rest),
                    [one, rest @ ..] => (one, one, rest),
                };
                (has, class) = (has || (*low..=*high).contains(&byte), rest);
            }
        }
        [b'\\', one, rest @ ..] | [one, rest @ ..] => (*one == byte).then_some(rest),
        [] => None,
    }
}

#[cfg(test)]
mod tests {
    use super::matches;

    #[test]
    fn patterns_match_as_in_redis() {
        for (pattern, key, expected) in [
            ("cart:*", "cart:7", true),
            ("cart:*", "cart:", true),
            ("cart:*", "carts", false),
            ("{a,b}*", "{a,b}:1", true),
            ("*:?:*x", "a:bb:c:d:x", true),
            ("h[a-c]t", "hbt", true),
            ("h[^a-c]t", "hbt", false),
            (r"a\*", "a*", true),
            (r"a\*", "ab", false),
            ("a*a*a*a*a*a*a*a*a*b", "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa", false),
            ("", "a", false),
        ] {
            assert_eq!(matches(pattern.as_bytes(), key.as_bytes()), expected, "{pattern} {key}");
        }
    }
}
