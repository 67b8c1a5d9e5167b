//! Reads an RDB file record by record.

use std::collections::BTreeMap;
use std::io::Read;

use super::input::Input;
use super::kind::{Format, Kind};
use super::value::{Element, Templates, Visitor, Walk, read_strings, skip_module_items};
use crate::resp::number;
use crate::{DataError, Result};

/// The auxiliary fields that are kept. A file may have any number of others.
const KEPT_FIELDS: [&str; 5] = ["redis-ver", "valkey-ver", "used-mem", "ctime", "repl-stream-db"];

#[derive(Debug, Default)]
pub struct Key {
    pub database: u32,
    pub name: Vec<u8>,
    /// In milliseconds since 1970.
    pub expires_at: Option<i64>,
}

#[derive(Debug, PartialEq, Eq)]
pub enum Record {
    /// A key with a value of this type, which has to be read or skipped next.
    Value(Kind),
    /// The source of a library of functions.
    Functions(Vec<u8>),
    /// Data of a module beside the values, such as the definition of a search index. No command writes it back.
    ModuleData,
    End,
}

pub struct RdbReader<'a> {
    input: Input<'a>,
    pub format: Format,
    templates: Templates,
    fields: BTreeMap<&'static str, String>,
    database: u32,
}

impl<'a> RdbReader<'a> {
    /// `file` names the source in errors.
    pub fn new(source: Box<dyn Read + 'a>, file: &str) -> Result<Self> {
        let mut reader = Self::of_value(source, file, Format(0));
        reader.read_header()?;
        Ok(reader)
    }

    /// A reader of one bare value, as `DUMP` gives it after its first byte.
    #[must_use]
    pub fn of_value(source: Box<dyn Read + 'a>, file: &str, format: Format) -> Self {
        Self {
            input: Input::new(source, file),
            format,
            templates: Templates::new(),
            fields: BTreeMap::new(),
            database: 0,
        }
    }

    fn read_header(&mut self) -> Result<()> {
        let header = self.input.array::<9>()?;
        let digits = header.strip_prefix(b"REDIS").or(header.strip_prefix(b"VALKEY"));
        self.format = digits
            .and_then(number)
            .map(Format)
            .ok_or_else(|| self.input.damaged("it is no RDB file"))?;
        Ok(())
    }

    /// After the end of one file: whether another follows in the source. It is then the one that is read.
    pub fn begin_next_file(&mut self) -> Result<bool> {
        if self.input.is_at_end()? {
            return Ok(false);
        }
        self.input.take_checksum();
        (self.templates, self.fields, self.database) = Default::default();
        self.read_header().map(|()| true)
    }

    #[must_use]
    pub fn offset(&self) -> u64 {
        self.input.offset()
    }

    /// One of the auxiliary fields so far.
    #[must_use]
    pub fn field(&self, name: &str) -> Option<&str> {
        self.fields.get(name).map(String::as_str)
    }

    /// The next record. For a value, `key` is filled in.
    pub fn next(&mut self, key: &mut Key) -> Result<Record> {
        let (input, is_of_valkey) = (&mut self.input, self.format.is_of_valkey());
        let skip_lengths =
            |input: &mut Input<'_>, count| (0..count).try_for_each(|_| input.length().map(drop));
        key.expires_at = None;
        loop {
            match input.byte()? {
                255 => return self.read_checksum().map(|()| Record::End),
                254 => {
                    self.database = input
                        .length()?
                        .try_into()
                        .map_err(|_| input.damaged("no database has this number"))?
                }
                253 => key.expires_at = Some(i64::from(i32::from_le_bytes(input.array()?)) * 1000),
                252 => key.expires_at = Some(input.milliseconds()?),
                251 => skip_lengths(input, 2)?,
                250 => {
                    input.string(&mut key.name)?;
                    let kept = KEPT_FIELDS.iter().find(|name| name.as_bytes() == key.name);
                    input.string(&mut key.name)?;
                    self.fields.extend(kept.map(|name| {
                        (*name, String::from_utf8_lossy(&key.name).chars().take(40).collect())
                    }));
                }
                249 => _ = input.byte()?,
                248 => skip_lengths(input, 1)?,
                247 => {
                    return skip_lengths(input, 3)
                        .and_then(|()| skip_module_items(input))
                        .map(|()| Record::ModuleData);
                }
                245 => {
                    return input
                        .string(&mut key.name)
                        .map(|()| Record::Functions(key.name.clone()));
                }
                244 => skip_lengths(input, 3)?,
                // An import of slots that was running.
                243 if is_of_valkey => {
                    input.skip_string()?;
                    let ranges = input.length()?;
                    skip_lengths(input, ranges.saturating_mul(2))?;
                }
                // What modules have attached to the next key.
                243 => (0..input.length()?)
                    .try_for_each(|_| input.array::<4>().and_then(|_| skip_module_items(input)))?,
                242 if !is_of_valkey => {
                    _ = self.templates.insert(input.length()?, read_strings(input)?)
                }
                // The next key is never evicted.
                241 if !is_of_valkey => {}
                byte @ 100.. => return Err(input.unknown(format!("the opcode {byte}"))),
                byte => {
                    input.string(&mut key.name)?;
                    key.database = self.database;
                    return Ok(Record::Value(Kind::of(byte, self.format)));
                }
            }
        }
    }

    /// Checksums came with version 5, and one of zero was switched off.
    fn read_checksum(&mut self) -> Result<()> {
        let computed = self.input.take_checksum();
        let stored = if self.format.0 < 5 { 0 } else { u64::from_le_bytes(self.input.array()?) };
        if stored == 0 || stored == computed {
            Ok(())
        } else {
            Err(self.input.damaged("its checksum is wrong"))
        }
    }

    /// Checks the rest of the source, which cannot be parsed, by the checksum alone.
    pub fn check_rest(&mut self) -> Result<()> {
        self.input.skip_to_last(8)?;
        self.read_checksum()
    }

    fn walk(&mut self, kind: Kind, visitor: Option<Visitor<'_>>) -> Result<bool> {
        let mut walk = Walk {
            input: &mut self.input,
            templates: &self.templates,
            visitor,
            is_disputed: false,
        };
        if kind.is_stream() {
            walk.stream(kind.byte())?
        } else {
            walk.value(kind)?
        }
        Ok(walk.is_disputed)
    }

    pub fn skip(&mut self, kind: Kind) -> Result<()> {
        self.walk(kind, None).map(drop)
    }

    pub fn decode(
        &mut self,
        kind: Kind,
        visitor: &mut dyn FnMut(Element<'_>) -> Result<()>,
    ) -> Result<()> {
        self.walk(kind, Some(visitor)).map(drop)
    }

    /// Appends a value to `out` as `RESTORE` takes it at a server of the `target` format, without the footer. Gives
    /// `false`, and leaves the value unread, if it has to be written by commands: also if it is much larger than `limit`.
    pub fn payload(
        &mut self,
        kind: Kind,
        target: Format,
        limit: usize,
        out: &mut Vec<u8>,
    ) -> Result<bool> {
        let older = [27, 26, 21, 19, 15]
            .map(Kind::Redis)
            .into_iter()
            .filter(|it| kind.is_stream() && it.byte() < kind.byte());
        let Some(written) = [kind].into_iter().chain(older).find(|it| it.is_taken_by(target))
        else {
            return Ok(false);
        };
        let may_misread = self.format.has_short_listpacks() != target.has_short_listpacks();
        let (start, mut dropped, mut has_released) = (self.offset(), Vec::new(), false);
        let mut note = |element: Element<'_>| {
            match element {
                Element::Addition { since, from, to } if since > written.byte() => {
                    dropped.push((from - start) as usize..(to - start) as usize)
                }
                Element::Pending { consumer: None, .. } => has_released = written != kind,
                _ => {}
            }
            Ok(())
        };
        self.input.pin(limit);
        let needs_decoding = written != kind || (may_misread && kind != Kind::Redis(0));
        let is_fit = match self.walk(kind, needs_decoding.then_some(&mut note)) {
            Ok(is_disputed) => !(has_released || is_disputed && may_misread),
            Err(DataError::TooLarge(_)) => false,
            Err(error) => return Err(error),
        };
        if !is_fit {
            self.input.rewind();
            return Ok(false);
        }
        let (bytes, mut at) = (self.input.unpin(), 0);
        out.push(written.byte());
        for range in dropped {
            out.extend_from_slice(&bytes[at..range.start]);
            at = range.end;
        }
        out.extend_from_slice(&bytes[at..]);
        Ok(true)
    }
}
