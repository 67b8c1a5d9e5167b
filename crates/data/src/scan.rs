//! Makes an RDB file by `SCAN` and `DUMP`, where a server cannot or should not fork. Each key is as it was when it was
//! read, so the file is of no single instant.

use std::borrow::BorrowMut;
use std::collections::HashSet;
use std::io::Write;

use crc_fast::{CrcAlgorithm, Digest};
use reeve_domain::gate::Harmless;
use reeve_domain::model::Capabilities;

use crate::connection::{Connection, Reply};
use crate::rdb::Format;
use crate::rdb::encoding::{FOOTER, push_length, push_string};
use crate::rdb::{RdbReader, while_written};
use crate::resp::number;
use crate::{DataError, Result};

/// The server holds the values of one batch in memory until they are read.
const BATCH: &str = "200";
/// `SCAN` repeats keys when a table shrinks, and then only recent ones. A server does not load a file with a key twice.
const REMEMBERED: usize = 100_000;

/// Calls `each` with the keys of the selected database, a batch at a time. `options` are those of `SCAN`.
pub(crate) fn batches<C: BorrowMut<Connection>>(
    connection: &mut C,
    options: &[&[u8]],
    mut each: impl FnMut(&mut C, Vec<Vec<u8>>) -> Result<()>,
) -> Result<()> {
    let (mut cursor, mut recent, mut earlier) = (b"0".to_vec(), HashSet::new(), HashSet::new());
    loop {
        let arguments = [&[&cursor[..]], options].concat();
        let reply = connection.borrow_mut().ask(Harmless::Scan.with(&arguments))?;
        let keys = reply.at(1).items().iter().map(|key| key.bytes().to_vec());
        each(
            connection,
            keys.filter(|key| !earlier.contains(key) && recent.insert(key.clone())).collect(),
        )?;
        if recent.len() > REMEMBERED {
            earlier = std::mem::take(&mut recent);
        }
        cursor = reply.at(0).bytes().to_vec();
        match number::<u64>(&cursor) {
            Some(0) => return Ok(()),
            Some(_) => {}
            None => return Err(connection.borrow_mut().lost("it answers SCAN without a cursor")),
        }
    }
}

/// Asks when keys expire. Before 7.0 a server tells only how long that takes.
pub(crate) struct Expiries {
    now: Option<i64>,
}

impl Expiries {
    pub fn of(connection: &mut Connection, server: Capabilities) -> Result<Self> {
        if server.tells_expiry_time {
            return Ok(Self { now: None });
        }
        let time = connection.ask(Harmless::Time.alone())?;
        let part = |index| number::<i64>(time.at(index).bytes()).unwrap_or_default();
        Ok(Self { now: Some(part(0).saturating_mul(1000).saturating_add(part(1) / 1000)) })
    }

    pub fn push_question(&self, connection: &mut Connection, key: &[u8]) {
        let question = if self.now.is_some() { Harmless::TimeToLive } else { Harmless::ExpiryTime };
        connection.push(question.with(&[key]));
    }

    pub fn read_answer(&self, connection: &mut Connection) -> Result<Option<i64>> {
        let time = connection.success()?.number().filter(|time| *time >= 0);
        Ok(time.map(|time| time.saturating_add(self.now.unwrap_or(0))))
    }
}

/// Lets a replica in a cluster answer for its primary's slots.
fn prepare(connection: &mut Connection) -> Result<()> {
    connection.push(Harmless::ReadOnly.alone());
    connection.send()?;
    connection.reply().map(drop)
}

/// Fails if the login, or the state of the server, would not let it be scanned.
pub fn probe(connection: &mut Connection, server: Capabilities) -> Result<()> {
    prepare(connection)?;
    let found = connection.ask(Harmless::Scan.with(&["0", "COUNT", BATCH]))?;
    let key = found.at(1).at(0).bytes();
    // A key of the same slot that does not exist, since a real one may be large.
    let tag = reeve_domain::model::slot::hash_tag(key).unwrap_or(key);
    let expiries = Expiries::of(connection, server)?;
    expiries.push_question(connection, key);
    connection.send()?;
    expiries.read_answer(connection)?;
    connection.ask(Harmless::Dump.with(&[[b"reeve-probe:{", tag, b"}"].concat()])).map(drop)
}

struct File<'a> {
    out: &'a mut dyn Write,
    checksum: Digest,
}

impl File<'_> {
    fn write(&mut self, bytes: &[u8]) -> Result<()> {
        self.checksum.update(bytes);
        Ok(self.out.write_all(bytes)?)
    }
}

pub fn write_snapshot(
    connection: &mut Connection,
    server: Capabilities,
    out: &mut dyn Write,
) -> Result<()> {
    prepare(connection)?;
    let mut file = File { out, checksum: Digest::new(CrcAlgorithm::Crc64Redis) };
    let mut head = Format(server.rdb_version).header().into_bytes();
    for code in libraries(connection, server)? {
        head.push(245);
        push_string(&mut head, &code);
    }
    file.write(&head)?;
    for database in connection.info("keyspace")?.databases() {
        if database > 0 {
            connection.ask(Harmless::Select.with(&[database.to_string()]))?;
        }
        let mut select = vec![254];
        push_length(&mut select, database.into());
        file.write(&select)?;
        batches(connection, &[b"COUNT", BATCH.as_bytes()], |connection, keys| {
            let expiries = Expiries::of(connection, server)?;
            for key in &keys {
                expiries.push_question(connection, key);
                connection.push(Harmless::Dump.with(&[key]));
            }
            connection.send()?;
            keys.iter().try_for_each(|key| {
                let expires_at = expiries.read_answer(connection)?;
                copy_dump(connection, key, expires_at, &mut file)
            })
        })?;
    }
    file.write(&[255])?;
    let checksum = file.checksum.finalize();
    file.write(&checksum.to_le_bytes())
}

/// Has the file read while it is made.
pub fn with_snapshot<T>(
    mut connection: Connection,
    server: Capabilities,
    read: impl FnOnce(&mut RdbReader<'_>) -> Result<T>,
) -> Result<T> {
    let name = format!("the scan of {}", connection.node);
    while_written(&name, move |out| write_snapshot(&mut connection, server, out), read)
}

fn libraries(connection: &mut Connection, server: Capabilities) -> Result<Vec<Vec<u8>>> {
    if !server.functions {
        return Ok(vec![]);
    }
    let code = |library: &Reply| {
        let mut pairs = library.items().chunks_exact(2);
        Some(pairs.find(|pair| pair[0].bytes() == b"library_code")?[1].bytes().to_vec())
    };
    Ok(connection
        .ask(Harmless::FunctionList.with(&["WITHCODE"]))?
        .items()
        .iter()
        .filter_map(code)
        .collect())
}

/// A dump is the type, the value and a footer. A file has the key between the first two.
fn copy_dump(
    connection: &mut Connection,
    key: &[u8],
    expires_at: Option<i64>,
    file: &mut File<'_>,
) -> Result<()> {
    let line = connection.line()?;
    let length = match (line[0], number::<i64>(&line[1..])) {
        (b'$', Some(-1)) => return Ok(()),
        (b'$', Some(length)) if length > FOOTER as i64 => length.unsigned_abs() - FOOTER as u64,
        _ => return Err(connection.refused(&String::from_utf8_lossy(&line[1..]))),
    };
    let mut head: Vec<u8> =
        expires_at.into_iter().flat_map(|at| [252].into_iter().chain(at.to_le_bytes())).collect();
    connection.copy(1, |kind| {
        head.extend_from_slice(kind);
        if kind[0] < 100 {
            Ok(())
        } else {
            Err(DataError::Unsupported(
                "a scan cannot copy keys with a module's metadata".to_owned(),
            ))
        }
    })?;
    push_string(&mut head, key);
    file.write(&head)?;
    connection.copy(length - 1, |chunk| file.write(chunk))?;
    connection.copy(FOOTER as u64 + 2, |_| Ok(()))
}
