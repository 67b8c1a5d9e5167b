//! LZF, with which servers compress strings. It expands piece by piece, since one string may have 512 MB.

use crate::Result;

/// How far back a reference reaches.
const WINDOW: usize = 8 << 10;
const PIECE: usize = 256 << 10;

#[derive(Default)]
pub(super) struct Lzf {
    /// The beginning of an instruction whose end has not arrived.
    pending: Vec<u8>,
    plain: Vec<u8>,
    handed_on: u64,
    is_broken: bool,
}

impl Lzf {
    pub fn expand(
        &mut self,
        stored: &[u8],
        each: &mut impl FnMut(&[u8]) -> Result<()>,
    ) -> Result<()> {
        let mut joined = std::mem::take(&mut self.pending);
        let mut rest = if joined.is_empty() {
            stored
        } else {
            joined.extend_from_slice(stored);
            &joined
        };
        while let Some(length) = self.follow(rest) {
            rest = &rest[length..];
            if self.plain.len() >= PIECE + WINDOW {
                each(&self.plain[..PIECE])?;
                self.plain.drain(..PIECE);
                self.handed_on += PIECE as u64;
            }
        }
        self.pending = rest.to_vec();
        Ok(())
    }

    /// Follows the first instruction, if it is complete, and returns its length.
    fn follow(&mut self, stored: &[u8]) -> Option<usize> {
        let control = usize::from(*stored.first()?);
        let (mut count, length) = match control >> 5 {
            0 => {
                self.plain.extend_from_slice(stored.get(1..control + 2)?);
                return Some(control + 2);
            }
            7 => (9 + usize::from(*stored.get(1)?), 3),
            short => (2 + short, 2),
        };
        let distance = ((control & 0x1f) << 8) + usize::from(*stored.get(length - 1)?) + 1;
        let Some(start) = self.plain.len().checked_sub(distance) else {
            self.is_broken = true;
            return Some(length);
        };
        // A reference may overlap what it writes.
        while count > 0 {
            let now = count.min(self.plain.len() - start);
            self.plain.extend_from_within(start..start + now);
            count -= now;
        }
        Some(length)
    }

    /// Hands on the rest. Returns the length of the whole, unless the input was broken.
    pub fn finish(self, each: &mut impl FnMut(&[u8]) -> Result<()>) -> Result<Option<u64>> {
        each(&self.plain)?;
        Ok((!self.is_broken && self.pending.is_empty())
            .then_some(self.handed_on + self.plain.len() as u64))
    }
}
