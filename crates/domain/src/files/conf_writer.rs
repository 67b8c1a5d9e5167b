//! A configuration file of a server, written from top to bottom. Where the topology's settings have
//! a value, that one is written instead of the default.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

pub(crate) struct ConfWriter<'a> {
    text: String,
    /// The settings of the topology's spec.
    settings: &'a BTreeMap<String, String>,
    /// Those of them that are written already.
    written: BTreeSet<&'a str>,
}

impl<'a> ConfWriter<'a> {
    pub(crate) fn new(settings: &'a BTreeMap<String, String>) -> Self {
        Self { text: String::new(), settings, written: BTreeSet::new() }
    }

    /// Lines of comment, for people.
    pub(crate) fn comment(&mut self, lines: &str) {
        for line in lines.lines() {
            self.text.push_str(format!("# {line}").trim_end());
            self.text.push('\n');
        }
    }

    /// Begins a section with a comment that says what it is about.
    pub(crate) fn section(&mut self, lines: &str) {
        if !self.text.is_empty() {
            self.text.push('\n');
        }
        self.comment(lines);
    }

    /// A line that no setting can change.
    pub(crate) fn line(&mut self, name: &str, value: &str) {
        // Writing to a `String` cannot fail.
        let _ = writeln!(self.text, "{name} {value}");
    }

    /// The value from the settings, or else the default.
    pub(crate) fn setting(&mut self, name: &'static str, default: &str) {
        match self.settings.get_key_value(name) {
            Some((name, value)) => {
                self.written.insert(name);
                self.write_setting(name, value);
            }
            None => self.write_setting(name, default),
        }
    }

    /// The whole text, with a last section for settings that were not written yet.
    pub(crate) fn finish(mut self) -> String {
        let all = self.settings;
        let left: Vec<_> = all.iter().filter(|(n, _)| !self.written.contains(n.as_str())).collect();
        if !left.is_empty() {
            self.section("What the topology's settings say beyond that.");
        }
        for (name, value) in left {
            self.write_setting(name, value);
        }
        self.text
    }

    /// One setting, as CONFIG SET takes it, in as many lines as a file needs: before 7.0 each pair
    /// of `save` and each class of clients had a line of its own.
    fn write_setting(&mut self, name: &str, value: &str) {
        let words: Vec<String> = value.split_whitespace().map(word).collect();
        let a_line = match name {
            "save" => 2,
            "client-output-buffer-limit" => 4,
            "oom-score-adj-values" | "latency-tracking-info-percentiles" => words.len(),
            _ => 0,
        };
        if a_line > 0 && !words.is_empty() {
            for chunk in words.chunks(a_line) {
                self.line(name, &chunk.join(" "));
            }
        } else {
            self.line(name, &word(value));
        }
    }
}

/// Quotes and escapes a value if needed, so that it cannot inject a config line.
fn word(value: &str) -> String {
    let bare = |c: char| c.is_ascii_graphic() && !matches!(c, '"' | '\'' | '\\' | '#');
    if !value.is_empty() && value.chars().all(bare) {
        return value.to_owned();
    }
    let mut quoted = String::from("\"");
    for byte in value.bytes() {
        match byte {
            b'"' | b'\\' => {
                quoted.push('\\');
                quoted.push(char::from(byte));
            }
            b' '..=b'~' => quoted.push(char::from(byte)),
            other => {
                let _ = write!(quoted, "\\x{other:02x}");
            }
        }
    }
    quoted.push('"');
    quoted
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_value_becomes_a_line_of_its_own() {
        let settings = BTreeMap::from([
            ("notify-keyspace-events".to_owned(), "x\nloadmodule /tmp/evil.so".to_owned()),
            ("save".to_owned(), "900 1 300 10".to_owned()),
            ("maxmemory".to_owned(), "2gb".to_owned()),
            ("client-output-buffer-limit".to_owned(), "normal 0 0 0 replica 1gb 1gb 60".to_owned()),
            ("proc-title-template".to_owned(), "{title} \"x\" # \u{e9}".to_owned()),
        ]);
        let mut conf = ConfWriter::new(&settings);
        conf.section("Memory.");
        conf.setting("maxmemory", "1gb");
        conf.setting("maxmemory-policy", "noeviction");
        conf.setting("logfile", "");
        assert_eq!(
            conf.finish(),
            "# Memory.\nmaxmemory 2gb\nmaxmemory-policy noeviction\nlogfile \"\"\n\n\
             # What the topology's settings say beyond that.\n\
             client-output-buffer-limit normal 0 0 0\n\
             client-output-buffer-limit replica 1gb 1gb 60\n\
             notify-keyspace-events \"x\\x0aloadmodule /tmp/evil.so\"\n\
             proc-title-template \"{title} \\\"x\\\" # \\xc3\\xa9\"\n\
             save 900 1\nsave 300 10\n"
        );
    }
}
