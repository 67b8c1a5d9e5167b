//! The bytes of an RDB file, with its lengths and strings, and the checksum of all that was read.

use std::io::{self, Read};

use crc_fast::{CrcAlgorithm, Digest};

use super::lzf::Lzf;
use crate::{DataError, Result};

/// The most that is read or handed on at once.
const CHUNK: usize = 256 << 10;
/// Servers take no longer string by default.
const LONGEST_STRING: usize = 512 << 20;

pub(super) struct Input<'a> {
    source: Box<dyn Read + 'a>,
    file: String,
    buffer: Vec<u8>,
    at: usize,
    end: usize,
    /// The bytes before the buffer, and their checksum.
    passed: u64,
    checksum: Digest,
    /// From where the buffer is kept, and up to how many bytes.
    pinned: Option<(usize, usize)>,
}

/// The first bytes of a string.
enum Head {
    Length(u64),
    Integer(i64),
    Compressed,
}

impl<'a> Input<'a> {
    pub fn new(source: Box<dyn Read + 'a>, file: &str) -> Self {
        let (file, checksum) = (file.to_owned(), Digest::new(CrcAlgorithm::Crc64Redis));
        Self { source, file, buffer: Vec::new(), at: 0, end: 0, passed: 0, checksum, pinned: None }
    }

    pub fn offset(&self) -> u64 {
        self.passed + self.at as u64
    }

    pub fn damaged(&self, what: impl Into<String>) -> DataError {
        DataError::Damaged { file: self.file.clone(), offset: self.offset(), what: what.into() }
    }

    pub fn unknown(&self, what: String) -> DataError {
        DataError::Unknown { file: self.file.clone(), offset: self.offset(), what }
    }

    /// The checksum of the bytes since the last call.
    pub fn take_checksum(&mut self) -> u64 {
        self.drop_before(self.at);
        std::mem::replace(&mut self.checksum, Digest::new(CrcAlgorithm::Crc64Redis)).finalize()
    }

    fn drop_before(&mut self, kept: usize) {
        self.checksum.update(&self.buffer[..kept]);
        self.buffer.copy_within(kept..self.end, 0);
        self.passed += kept as u64;
        (self.at, self.end) = (self.at - kept, self.end - kept);
        self.pinned = self.pinned.map(|(start, limit)| (start - kept, limit));
    }

    /// Reads until `count` bytes, at most a chunk, are there. Returns whether the source had so many.
    #[cold]
    fn fill(&mut self, count: usize) -> Result<bool> {
        if let Some((_, limit)) =
            self.pinned.filter(|(start, limit)| self.at - start + count > *limit)
        {
            return Err(DataError::TooLarge(limit));
        }
        let kept = self.pinned.map_or(self.at, |(start, _)| start);
        if kept > 0 {
            self.drop_before(kept);
        }
        while self.end - self.at < count {
            if self.end == self.buffer.len()
                || self.buffer.len() < self.passed.min(CHUNK as u64) as usize
            {
                self.buffer
                    .resize(self.buffer.len() + self.buffer.len().clamp(4096, 16 * CHUNK), 0);
            }
            match self.source.read(&mut self.buffer[self.end..]) {
                Ok(0) => return Ok(false),
                Ok(read) => self.end += read,
                Err(error) => return Err(self.unread(error)),
            }
        }
        Ok(true)
    }

    /// Decryption and decompression report damage as errors of reading. A repository that fails has its own error.
    fn unread(&self, error: io::Error) -> DataError {
        error.downcast::<DataError>().unwrap_or_else(|error| self.damaged(error.to_string()))
    }

    pub fn is_at_end(&mut self) -> Result<bool> {
        Ok(self.at == self.end && !self.fill(1)?)
    }

    #[inline]
    fn take(&mut self, count: usize) -> Result<&[u8]> {
        if self.end - self.at < count && !self.fill(count)? {
            return Err(self.damaged("it ends too early"));
        }
        self.at += count;
        Ok(&self.buffer[self.at - count..self.at])
    }

    #[inline]
    pub fn byte(&mut self) -> Result<u8> {
        Ok(self.take(1)?[0])
    }

    #[inline]
    pub fn array<const N: usize>(&mut self) -> Result<[u8; N]> {
        let mut bytes = [0; N];
        bytes.copy_from_slice(self.take(N)?);
        Ok(bytes)
    }

    pub fn milliseconds(&mut self) -> Result<i64> {
        self.array().map(i64::from_le_bytes)
    }

    pub fn chunks(
        &mut self,
        mut length: u64,
        mut each: impl FnMut(&[u8]) -> Result<()>,
    ) -> Result<()> {
        while length > 0 {
            let count = usize::try_from(length).unwrap_or(CHUNK).min(CHUNK);
            each(self.take(count)?)?;
            length -= count as u64;
        }
        Ok(())
    }

    /// Passes over all but the last `count` bytes.
    pub fn skip_to_last(&mut self, count: usize) -> Result<()> {
        while self.end - self.at > count || self.fill(count + 1)? {
            self.at = self.end - count;
        }
        Ok(())
    }

    #[inline]
    fn head(&mut self) -> Result<Head> {
        Ok(match self.byte()? {
            first @ 0..0x40 => Head::Length(first.into()),
            first @ 0x40..0x80 => {
                Head::Length(u16::from_be_bytes([first & 0x3f, self.byte()?]).into())
            }
            0x80 => Head::Length(u32::from_be_bytes(self.array()?).into()),
            0x81 => Head::Length(u64::from_be_bytes(self.array()?)),
            0xc0 => Head::Integer(i8::from_le_bytes(self.array()?).into()),
            0xc1 => Head::Integer(i16::from_le_bytes(self.array()?).into()),
            0xc2 => Head::Integer(i32::from_le_bytes(self.array()?).into()),
            0xc3 => Head::Compressed,
            other => return Err(self.damaged(format!("{other:#x} begins no length"))),
        })
    }

    pub fn length(&mut self) -> Result<u64> {
        match self.head()? {
            Head::Length(length) => Ok(length),
            Head::Integer(_) | Head::Compressed => {
                Err(self.damaged("a string stands for a length"))
            }
        }
    }

    pub fn skip_string(&mut self) -> Result<()> {
        let length = match self.head()? {
            Head::Length(length) => length,
            Head::Integer(_) => 0,
            Head::Compressed => (self.length()?, self.length()?).0,
        };
        self.chunks(length, |_| Ok(()))
    }

    /// Hands a string on in pieces; an empty one has none.
    pub fn string_chunks(&mut self, mut each: impl FnMut(&[u8]) -> Result<()>) -> Result<()> {
        match self.head()? {
            Head::Length(length) => self.chunks(length, each),
            Head::Integer(number) => each(itoa::Buffer::new().format(number).as_bytes()),
            Head::Compressed => {
                let (stored, plain, mut lzf) = (self.length()?, self.length()?, Lzf::default());
                self.chunks(stored, |chunk| lzf.expand(chunk, &mut each))?;
                if lzf.finish(&mut each)? == Some(plain) {
                    Ok(())
                } else {
                    Err(self.damaged("a compressed string is broken"))
                }
            }
        }
    }

    pub fn string(&mut self, out: &mut Vec<u8>) -> Result<()> {
        out.clear();
        self.string_chunks(|chunk| {
            out.extend_from_slice(chunk);
            if out.len() > LONGEST_STRING {
                Err(DataError::TooLarge(LONGEST_STRING))
            } else {
                Ok(())
            }
        })
    }

    /// Keeps what is read from now on. Reading much more than `limit` bytes fails with [`DataError::TooLarge`].
    pub fn pin(&mut self, limit: usize) {
        self.pinned = Some((self.at, limit));
    }

    /// The bytes since [`Self::pin`], which stay until the next read.
    pub fn unpin(&mut self) -> &[u8] {
        let start = self.pinned.take().map_or(self.at, |(start, _)| start);
        &self.buffer[start..self.at]
    }

    /// Goes back to where it was pinned.
    pub fn rewind(&mut self) {
        self.at = self.pinned.take().map_or(self.at, |(start, _)| start);
    }
}
