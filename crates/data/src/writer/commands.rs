//! What the target says of commands: which are writes, and where their keys are.

use std::collections::{BTreeSet, HashMap};

use reeve_domain::gate::Harmless;

use crate::connection::Connection;
use crate::resp::is;
use crate::{DataError, Result};

/// What the archive may have besides keyed writes, and needs no command of that name at the target.
const TRANSLATED: [&str; 5] = ["RESTORE-ASKING", "CLUSTER", "TRIMSLOTS", "FLUSHALL", "FLUSHDB"];

const MARKER: &[u8] = b"reeve-restore:which";

#[derive(Clone, Copy)]
struct Described {
    is_write: bool,
    has_movable_keys: bool,
    first: usize,
    /// From the end if it is negative.
    last: i64,
    step: usize,
}

/// Its own connection, since it asks in the middle of a pipeline.
pub(crate) struct CommandTable {
    connection: Connection,
    known: HashMap<String, Option<Described>>,
}

/// Those of these commands of an archive that a server does not have.
pub fn unknown_commands(connection: Connection, names: &BTreeSet<String>) -> Result<Vec<String>> {
    let (mut table, mut unknown) = (CommandTable::new(connection), Vec::new());
    for name in names.iter().filter(|name| !TRANSLATED.contains(&name.as_str())) {
        if table.describe(name)?.is_none() {
            unknown.push(name.clone());
        }
    }
    Ok(unknown)
}

impl CommandTable {
    pub fn new(connection: Connection) -> Self {
        Self { connection, known: HashMap::new() }
    }

    fn own_name(&self, name: &str) -> String {
        self.connection.renamed.get(name).map_or(name, String::as_str).to_owned()
    }

    fn describe(&mut self, name: &str) -> Result<Option<Described>> {
        if let Some(known) = self.known.get(name) {
            return Ok(*known);
        }
        let own_name = self.own_name(name);
        let reply = self.connection.ask(Harmless::CommandInfo.with(&[own_name]))?;
        let (command, number) = (reply.at(0), |index| reply.at(0).at(index).number().unwrap_or(0));
        let has = |flag: &str| command.at(2).items().iter().any(|one| is(one.bytes(), flag));
        let described = (!command.items().is_empty()).then(|| Described {
            is_write: has("write"),
            has_movable_keys: has("movablekeys"),
            first: number(3).try_into().unwrap_or(0),
            last: number(4),
            step: number(5).try_into().unwrap_or(1).max(1),
        });
        self.known.insert(name.to_owned(), described);
        Ok(described)
    }

    /// The positions of a command's keys. None for anything but a keyed write, which is all that is replayed: an archive
    /// must not be able to run scripts or to change a server. `name` is in upper case.
    pub fn keys(&mut self, name: &str, words: &[&[u8]]) -> Result<Vec<usize>> {
        // Only its subcommands are described.
        if name == "XGROUP" {
            return Ok((2..words.len()).take(1).collect());
        }
        // It stores the count in its key, and is replicated for that.
        if name == "PFCOUNT" && words.len() == 2 {
            return Ok(vec![1]);
        }
        let described = self
            .describe(name)?
            .ok_or_else(|| DataError::Unsupported(format!("the target has no command {name}")))?;
        let Described { is_write, has_movable_keys, first, last, step } = described;
        if !is_write || name == "MIGRATE" || (first == 0 && !has_movable_keys) {
            return Ok(vec![]);
        }
        if !has_movable_keys {
            let end = usize::try_from(if last < 0 { words.len() as i64 + last } else { last })
                .unwrap_or(0);
            return Ok((first..words.len().min(end + 1)).step_by(step).collect());
        }
        let keys = self.ask_for_keys(name, words)?;
        let mut positions = Vec::new();
        for at in (1..words.len()).filter(|at| keys.iter().any(|key| key == words[*at])) {
            // A count or an option may be spelled like a key.
            let is_unique = words.iter().filter(|word| **word == words[at]).count() == 1;
            let marked = || [&words[..at], &[MARKER], &words[at + 1..]].concat();
            if is_unique
                || self
                    .ask_for_keys(name, &marked())
                    .is_ok_and(|keys| keys.iter().any(|key| key == MARKER))
            {
                positions.push(at);
            }
        }
        Ok(positions)
    }

    fn ask_for_keys(&mut self, name: &str, words: &[&[u8]]) -> Result<Vec<Vec<u8>>> {
        let own = self.own_name(name);
        let keys = self
            .connection
            .ask(Harmless::CommandGetKeys.with(&[&[own.as_bytes()], &words[1..]].concat()))?;
        Ok(keys.items().iter().map(|key| key.bytes().to_vec()).collect())
    }
}

/// For a command that treats each of its keys alone: how many words belong to one.
pub(super) fn words_of_each_key(name: &str) -> Option<usize> {
    match name {
        "DEL" | "UNLINK" => Some(1),
        "MSET" | "MSETNX" => Some(2),
        _ => None,
    }
}
