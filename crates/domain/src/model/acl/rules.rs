//! Parses ACL rules the way servers do.
//!
//! Rejects rules that a server would refuse, and rules that do not belong in a spec: Reeve itself
//! sets a user's passwords and `on`/`off` state.

use std::collections::BTreeSet;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum AclRule {
    Commands { allowed: bool, which: Commands },
    Keys { pattern: String, access: KeyAccess },
    Channels(String),
}

/// The commands that a rule is about.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Commands {
    All,
    /// Without the `@`.
    Category(String),
    /// A command, or a subcommand such as `config|get`.
    Named(String),
}

/// What may be done with keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct KeyAccess {
    pub read: bool,
    pub write: bool,
}

impl KeyAccess {
    pub const ALL: Self = Self { read: true, write: true };
}

/// The pattern that matches every key and every channel.
pub const EVERYTHING: &str = "*";

/// Keywords not allowed in a spec: Reeve sets them itself, or they only undo other rules.
const NOT_HERE: &str = "on off nopass resetpass reset resetkeys resetchannels clearselectors sanitize-payload skip-sanitize-payload";

impl AclRule {
    /// Reads one rule, or says what is wrong with it.
    pub fn parse(rule: &str) -> Result<Self, String> {
        let lower = rule.to_ascii_lowercase();
        let commands = |allowed, which| Ok(Self::Commands { allowed, which });
        match lower.as_str() {
            "allcommands" => return commands(true, Commands::All),
            "nocommands" => return commands(false, Commands::All),
            "allkeys" => return keys(rule, KeyAccess::ALL, EVERYTHING),
            "allchannels" => return Ok(Self::Channels(EVERYTHING.to_owned())),
            word if NOT_HERE.split(' ').any(|known| known == word) => {
                return Err(format!(
                    "`{rule}` does not belong here: the rules begin from nothing, and Reeve sets the password of the credential"
                ));
            }
            _ => {}
        }
        let (sign, rest) = rule.split_at(rule.chars().next().map_or(0, char::len_utf8));
        match sign {
            "+" | "-" => commands(sign == "+", named(rule, &lower[1..])?),
            "~" => keys(rule, KeyAccess::ALL, rest),
            "%" => {
                let (letters, pattern) = rest.split_once('~').unwrap_or_default();
                let has = |letter| letters.to_ascii_uppercase().contains(letter);
                let access = KeyAccess { read: has('R'), write: has('W') };
                let is_known = letters.chars().all(|letter| "rwRW".contains(letter));
                if letters.is_empty() || !is_known {
                    return Err(format!("`{rule}` is no rule: write %R~pattern or %W~pattern"));
                }
                keys(rule, access, pattern)
            }
            "&" => Ok(Self::Channels(pattern(rule, rest)?)),
            ">" | "<" | "#" | "!" => Err(
                "passwords do not belong into a spec: the user has the one of its credential"
                    .to_owned(),
            ),
            "(" | ")" => Err(
                "selectors, `( … )`, are not supported: write all rules without parentheses, or use two users"
                    .to_owned(),
            ),
            _ => Err(format!(
                "`{rule}` is no rule: write +command, -command, +@category, ~keys or &channels"
            )),
        }
    }

    /// Parses whitespace-separated rules, or returns all errors.
    pub fn parse_all(text: &str) -> Result<Vec<Self>, Vec<String>> {
        let mut wrong: Vec<String> = Vec::new();
        let mut rules = Vec::new();
        for rule in text.split_whitespace() {
            match Self::parse(rule) {
                Ok(read) => rules.push(read),
                // Report a repeated error, such as the one for selectors, only once.
                Err(why) if wrong.contains(&why) => {}
                Err(why) => wrong.push(why),
            }
        }
        wrong.extend(patterns_after_wildcard(&rules));
        if wrong.is_empty() { Ok(rules) } else { Err(wrong) }
    }
}

fn keys(rule: &str, access: KeyAccess, text: &str) -> Result<AclRule, String> {
    Ok(AclRule::Keys { pattern: pattern(rule, text)?, access })
}

/// Checks that a pattern is also safe in a config file, where a quote would open an unterminated
/// string and keep the node from restarting.
fn pattern(rule: &str, text: &str) -> Result<String, String> {
    if text.is_empty() {
        return Err(format!("`{rule}` lacks its pattern; {rule}* stands for all"));
    }
    if text.contains(['"', '\'']) || text.contains(char::is_control) {
        return Err(format!(
            "`{}` has quotes or control characters, which nodes cannot keep in their files: write ? for such a character",
            rule.escape_debug()
        ));
    }
    Ok(text.to_owned())
}

fn named(rule: &str, name: &str) -> Result<Commands, String> {
    let (is_category, name) = match name.strip_prefix('@') {
        Some(category) => (true, category),
        None => (false, name),
    };
    let is_word = |word: &str| {
        // Redis 6.2 has a command `host:`.
        let plain = |c: char| c.is_ascii_alphanumeric() || "-_.:".contains(c);
        !word.is_empty() && word.chars().all(plain)
    };
    let words: Vec<&str> = name.split('|').collect();
    let most = if is_category { 1 } else { 2 };
    if words.len() > most || !words.iter().all(|word| is_word(word)) {
        return Err(format!(
            "`{rule}` names no command: write +get, +config|get for a part of a command, or +@read for a category"
        ));
    }
    Ok(match (is_category, name) {
        (true, "all") => Commands::All,
        (true, _) => Commands::Category(name.to_owned()),
        (false, _) => Commands::Named(name.to_owned()),
    })
}

/// Errors for patterns that follow `~*` or `&*`, which servers reject.
fn patterns_after_wildcard(rules: &[AclRule]) -> BTreeSet<String> {
    let (mut all_keys, mut all_channels) = (false, false);
    let mut wrong = BTreeSet::new();
    for rule in rules {
        let (all, pattern, sign, what) = match rule {
            AclRule::Keys { pattern, .. } => (&mut all_keys, pattern, '~', "keys"),
            AclRule::Channels(pattern) => (&mut all_channels, pattern, '&', "channels"),
            AclRule::Commands { .. } => continue,
        };
        if *all {
            wrong.insert(format!("{sign}* stands for all {what}: leave the other patterns out"));
        }
        let in_full = !matches!(rule, AclRule::Keys { access, .. } if *access != KeyAccess::ALL);
        *all |= pattern == EVERYTHING && in_full;
    }
    wrong
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn told(rules: &str) -> String {
        AclRule::parse_all(rules).unwrap_err().join("; ")
    }

    #[test]
    fn rules_are_read_as_servers_read_them() {
        let rules = "~orders:* %R~stock:* &news +@read -KEYS +config|get allchannels";
        let named = |name: &str| Commands::Named(name.to_owned());
        let keys = |pattern: &str, access| AclRule::Keys { pattern: pattern.to_owned(), access };
        let read = AclRule::parse_all(rules).unwrap();
        let expected = [
            keys("orders:*", KeyAccess::ALL),
            keys("stock:*", KeyAccess { read: true, write: false }),
            AclRule::Channels("news".to_owned()),
            AclRule::Commands { allowed: true, which: Commands::Category("read".to_owned()) },
            AclRule::Commands { allowed: false, which: named("keys") },
            AclRule::Commands { allowed: true, which: named("config|get") },
            AclRule::Channels("*".to_owned()),
        ];
        assert_eq!(read, expected);
    }

    #[test]
    fn what_does_not_belong_into_a_spec_is_told() {
        for (rules, why) in [
            ("on +get", "does not belong here"),
            ("+get NOPASS", "does not belong here"),
            (">secret", "passwords do not belong"),
            ("#5e88", "passwords do not belong"),
            ("(~a +get)", "selectors"),
            ("get", "`get` is no rule"),
            ("+", "names no command"),
            ("+config|get|x", "names no command"),
            ("+@read|x", "names no command"),
            ("~", "lacks its pattern"),
            ("%X~a", "write %R~pattern"),
            ("%R", "write %R~pattern"),
            ("~it's", "quotes"),
            ("~\"a", "quotes"),
            ("~* ~a", "leave the other patterns out"),
            ("allchannels &a", "leave the other patterns out"),
        ] {
            assert!(told(rules).contains(why), "{rules}: {}", told(rules));
        }
        assert_eq!(told("(~a +get) (~b +get)").matches("selectors").count(), 1);
        assert!(!told(">secret").contains("secret"), "a secret is not repeated");
        assert!(AclRule::parse_all("~a ~* %R~* &a &*").is_err());
        assert!(AclRule::parse_all("~a ~* &a &* +get").is_ok());
    }

    proptest! {
        /// Whatever people write, it is read or refused in words.
        #[test]
        fn no_text_is_too_odd(text in "\\PC{0,40}") {
            if let Err(why) = AclRule::parse_all(&text) {
                prop_assert!(!why.is_empty() && why.iter().all(|why| !why.is_empty()));
            }
        }

        /// What was read can stand on one line of a configuration file.
        #[test]
        fn what_is_accepted_is_plain(words in prop::collection::vec("[-+~&%#>(@a-zA-Z\"'*|: \\x00-\\x1f]{1,9}", 0..5)) {
            for word in &words {
                if let Ok(rule) = AclRule::parse(word) {
                    let text = format!("{rule:?}").replace("\\\"", "'");
                    prop_assert!(!text.contains('\'') && !word.contains(char::is_control), "{word:?}");
                }
            }
        }
    }
}
