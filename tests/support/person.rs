//! Somebody with a shell and nothing else: runs commands in scripts and at terminals, and reads what they say.

use std::fs;
use std::path::PathBuf;
use std::process::{Command, Output, Stdio};

use super::world::World;

pub const REEVE: &str = env!("CARGO_BIN_EXE_reeve");

/// Somebody with a shell, a server's address and a token.
pub struct Person {
    pub home: PathBuf,
    pub variables: Vec<(String, String)>,
}

/// What a command said, and how it ended.
#[derive(Debug)]
pub struct Said {
    pub status: i32,
    pub out: String,
    pub err: String,
}

impl Said {
    pub fn of(output: &Output) -> Self {
        let text = |bytes: &[u8]| String::from_utf8(bytes.to_vec()).unwrap();
        Self {
            status: output.status.code().unwrap(),
            out: text(&output.stdout),
            err: text(&output.stderr),
        }
    }

    #[track_caller]
    pub fn ends(self, status: i32) -> Self {
        assert_eq!(self.status, status, "{}\n{}", self.out, self.err);
        self
    }

    #[track_caller]
    pub fn tells(&self, parts: &[&str]) -> &Self {
        let all = format!("{}{}", self.out, self.err);
        for part in parts {
            assert!(all.contains(part), "`{part}` is missing in:\n{all}");
        }
        self
    }
}

impl Person {
    pub fn of(world: &World) -> Self {
        let home = world.folder.join("home");
        fs::create_dir_all(&home).unwrap();
        let mut person = Self { home, variables: vec![] };
        person.set("REEVE_URL", &world.server.url());
        person.set("REEVE_TOKEN", world.server.token());
        person
    }

    pub fn set(&mut self, name: &str, value: &str) {
        self.variables.push((name.to_owned(), value.to_owned()));
    }

    pub fn command(&self, program: &str) -> Command {
        let mut command = Command::new(program);
        command.env_clear().env("PATH", std::env::var_os("PATH").unwrap()).env("HOME", &self.home);
        command.env("TZ", "UTC").env("TERM", "xterm-256color").current_dir(&self.home);
        command.envs(std::env::var_os("LD_PRELOAD").map(|clock| ("LD_PRELOAD", clock)));
        command.envs(self.variables.clone()).stdin(Stdio::null());
        command
    }

    /// In a script: nobody can be asked, and the output goes into a pipe.
    pub fn runs(&self, words: &[&str]) -> Said {
        Said::of(&self.command(REEVE).args(words).output().unwrap())
    }

    /// The same with the words as they are typed, without quotes.
    pub fn says(&self, line: &str) -> Said {
        self.runs(&line.split(' ').collect::<Vec<_>>())
    }

    /// At a terminal of so many columns. Returns what stands there, with its colours.
    pub fn types(&self, columns: u16, words: &str) -> Said {
        let line = format!("stty rows 50 cols {columns}; {REEVE} {words}");
        let mut command = self.command("script");
        Said::of(
            &command
                .args(["--quiet", "--return", "--command", &line, "/dev/null"])
                .output()
                .unwrap(),
        )
    }

    pub fn writes(&self, name: &str, text: &str) {
        fs::write(self.home.join(name), text).unwrap();
    }

    /// The same file with other words in it.
    pub fn edits(&self, name: &str, from: &str, to: &str) {
        let text = fs::read_to_string(self.home.join(name)).unwrap();
        assert!(text.contains(from), "{from} is not in {text}");
        self.writes(name, &text.replace(from, to));
    }
}

/// What stands on the screen, without colours.
pub fn plain(text: &str) -> String {
    console::strip_ansi_codes(text).replace('\r', "")
}
