//! The passes over the target's keys: before a restore, and at its end.

use reeve_domain::model::key_pattern::KeyPatterns;
use reeve_domain::model::restore::Existing;

use super::expiries::Shift;
use super::names::is_staged;
use super::pipelines::Pipelines;
use super::values::Writer;
use crate::Result;
use crate::connection::{PermittedConnection, Reply};
use crate::scan::{Expiries, batches};

const BATCH: &[u8] = b"1000";

/// Calls `each` with all keys that match a pattern, a batch at a time. `options` are more of those of `SCAN`.
fn scan(
    pipelines: &mut Pipelines<'_>,
    pattern: &str,
    options: &[&[u8]],
    mut each: impl FnMut(&mut PermittedConnection, u32, Vec<Vec<u8>>) -> Result<()>,
) -> Result<()> {
    let options = [&[b"COUNT", BATCH, b"MATCH", pattern.as_bytes()], options].concat();
    pipelines.lanes.iter_mut().try_for_each(|lane| {
        lane.in_each_database(|connection, database| {
            batches(connection, &options, |connection, keys| each(connection, database, keys))
        })
    })
}

/// Sends commands at once. A key that has just expired is no error.
fn send_all(
    connection: &mut PermittedConnection,
    commands: impl IntoIterator<Item = Vec<Vec<u8>>>,
) -> Result<Vec<Reply>> {
    let mut count = 0;
    for command in commands {
        connection.push(&command);
        count += 1;
    }
    connection.send()?;
    let reply = |_| match connection.reply()? {
        Reply::Error(message) if !message.contains("no such key") => {
            Err(connection.refused(&message))
        }
        reply => Ok(reply),
    };
    (0..count).map(reply).collect()
}

fn command(words: &[&[u8]]) -> Vec<Vec<u8>> {
    words.iter().map(|word| word.to_vec()).collect()
}

pub(super) fn delete_where(
    pipelines: &mut Pipelines<'_>,
    pattern: &str,
    goes: impl Fn(u32, &[u8]) -> bool,
) -> Result<()> {
    scan(pipelines, pattern, &[], |connection, database, keys| {
        send_all(
            connection,
            keys.iter().filter(|key| goes(database, key)).map(|key| command(&[b"UNLINK", key])),
        )
        .map(drop)
    })
}

fn release_fields(connection: &mut PermittedConnection, hash: &[u8], shift: Shift) -> Result<()> {
    let mut cursor = b"0".to_vec();
    loop {
        let found = connection.ask(&[b"HSCAN", hash, &cursor, b"COUNT", BATCH])?;
        let fields: Vec<&[u8]> = found.at(1).items().iter().step_by(2).map(Reply::bytes).collect();
        if !fields.is_empty() {
            let count = fields.len().to_string();
            let times = connection.ask(
                &[&[b"HPEXPIRETIME", hash, b"FIELDS", count.as_bytes()], &fields[..]].concat(),
            )?;
            let release = |(field, time): (&&[u8], &Reply)| {
                let at = shift.released(time.number()?)?.to_string();
                Some(command(&[b"HPEXPIREAT", hash, at.as_bytes(), b"FIELDS", b"1", field]))
            };
            send_all(connection, fields.iter().zip(times.items()).filter_map(release))?;
        }
        cursor = found.at(0).bytes().to_vec();
        if cursor == b"0" || cursor.is_empty() {
            return Ok(());
        }
    }
}

impl Writer<'_> {
    /// Takes the shift off the expiries of all that was written.
    pub fn release_expiries(&mut self) -> Result<()> {
        let Self { names, shift, .. } = *self;
        let server = self.pipelines.target.capabilities;
        if self.holds_fields_back {
            scan(
                &mut self.pipelines,
                &names.pattern(),
                &[b"TYPE", b"hash"],
                |connection, _, hashes| {
                    hashes
                        .iter()
                        .filter(|hash| names.key_of(hash).is_some())
                        .try_for_each(|hash| release_fields(connection, hash, shift))
                },
            )?;
        }
        scan(&mut self.pipelines, &names.pattern(), &[], |connection, _, mut keys| {
            keys.retain(|key| names.key_of(key).is_some());
            let expiries = Expiries::of(connection, server)?;
            keys.iter().for_each(|key| expiries.push_question(connection, key));
            connection.send()?;
            let times = keys
                .iter()
                .map(|_| expiries.read_answer(connection))
                .collect::<Result<Vec<_>>>()?;
            let release = |(key, time): (&Vec<u8>, Option<i64>)| {
                // The archive may have ended in the middle of an earlier restore.
                if !names.are_staged && is_staged(key) {
                    return Some(command(&[b"UNLINK", key]));
                }
                Some(command(&[b"PEXPIREAT", key, shift.released(time?)?.to_string().as_bytes()]))
            };
            send_all(connection, keys.iter().zip(times).filter_map(release)).map(drop)
        })
    }

    /// Gives the staged keys that match their own names, and deletes the others.
    pub fn rename_staged(&mut self, patterns: &KeyPatterns, existing: Existing) -> Result<()> {
        let names = self.names;
        let is_restored = |key: &[u8]| patterns.matches(key) && !is_staged(key);
        if existing == Existing::Discard {
            scan(&mut self.pipelines, "*", &[], |connection, _, mut keys| {
                keys.retain(|key| is_restored(key));
                let staged = send_all(
                    connection,
                    keys.iter().map(|key| command(&[b"EXISTS", &names.of(key)])),
                )?;
                let surplus =
                    keys.iter().zip(staged).filter(|(_, staged)| staged.number() == Some(0));
                send_all(connection, surplus.map(|(key, _)| command(&[b"UNLINK", key]))).map(drop)
            })?;
        }
        let rename: &[u8] = if existing == Existing::Keep { b"RENAMENX" } else { b"RENAME" };
        scan(&mut self.pipelines, &names.pattern(), &[], |connection, _, staged| {
            let of_one = |name: &Vec<u8>| {
                let Some(key) = names.key_of(name) else { return vec![] };
                let renamed = is_restored(key).then(|| command(&[rename, name, key]));
                let may_stay = renamed.is_none() || existing == Existing::Keep;
                renamed.into_iter().chain(may_stay.then(|| command(&[b"UNLINK", name]))).collect()
            };
            send_all(connection, staged.iter().flat_map(of_one)).map(drop)
        })
    }
}
