//! Writes one key: by `RESTORE` where the target takes its bytes, and otherwise in pieces.

use super::expiries::Shift;
use super::names::Names;
use super::pieces::Pieces;
use super::pipelines::Pipelines;
use crate::rdb::encoding::push_footer;
use crate::rdb::{Format, Key, Kind, RdbReader};
use crate::{DataError, Result};

/// `RESTORE` blocks the server for some milliseconds at this size.
const LARGEST_PAYLOAD: usize = 1 << 20;
/// Commands cannot bring back pending entries that were deleted, so streams go whole for longer.
const LARGEST_STREAM: usize = 32 << 20;
/// What a server takes by default.
const LARGEST_OPAQUE_VALUE: usize = 511 << 20;

pub(super) struct Writer<'a> {
    pub pipelines: Pipelines<'a>,
    pub names: Names,
    pub shift: Shift,
    /// Whether the expiry of any field of a hash was held back.
    pub holds_fields_back: bool,
    pub payload: Vec<u8>,
}

impl Writer<'_> {
    /// Reads the value that `reader` is at, and writes it.
    pub fn write(&mut self, key: &Key, kind: Kind, reader: &mut RdbReader<'_>) -> Result<()> {
        let (name, target) = (self.names.of(&key.name), self.pipelines.target.capabilities);
        let (format, mut time) = (Format(target.rdb_version), itoa::Buffer::new());
        let expires_at = key.expires_at.map(|at| self.shift.written(at));
        let limit = match kind.opaque() {
            Some(_) => LARGEST_OPAQUE_VALUE,
            None if kind.is_stream() => LARGEST_STREAM,
            None => LARGEST_PAYLOAD,
        };
        let shifts_fields =
            kind.has_expiring_fields() && (self.shift.holds_back || self.shift.lasting != 0);
        self.holds_fields_back |= shifts_fields;
        self.payload.clear();
        if !shifts_fields && reader.payload(kind, format, limit, &mut self.payload)? {
            // Servers check the version, but not whether it has this type.
            push_footer(
                &mut self.payload,
                if format.reads(reader.format.0) { reader.format } else { format },
            );
            let time = time.format(expires_at.unwrap_or(0)).as_bytes();
            return self.pipelines.push(
                key.database,
                &[b"RESTORE", &name, time, &self.payload, b"REPLACE", b"ABSTTL"],
            );
        }
        match kind.opaque() {
            Some(_) if kind.is_taken_by(format) => return Err(DataError::TooLarge(limit)),
            Some(feature) => {
                return Err(DataError::Unsupported(format!(
                    "the target has no {}",
                    feature.words()
                )));
            }
            None => {}
        }
        let lane = self.pipelines.lane(&name);
        lane.push(key.database, &[&b"UNLINK"[..], &name])?;
        let mut pieces = Pieces::new(lane, key.database, &name, self.shift, target);
        reader.decode(kind, &mut |element| pieces.add(element))?;
        pieces.finish()?;
        expires_at.map_or(Ok(()), |at| {
            lane.push(key.database, &[b"PEXPIREAT", &*name, time.format(at).as_bytes()])
        })
    }
}
