//! The compact encodings in which small collections are stored as one string. Each reader gives `None` for damage.

use std::borrow::Cow;

use crate::resp::number;

/// One element of a collection. Servers store those that look like integers as such.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Item<'a> {
    Text(&'a [u8]),
    Number(i64),
}

impl<'a> Item<'a> {
    #[must_use]
    pub fn bytes(self) -> Cow<'a, [u8]> {
        match self {
            Self::Text(text) => text.into(),
            Self::Number(number) => number.to_string().into_bytes().into(),
        }
    }

    pub(super) fn integer(self) -> Option<i64> {
        match self {
            Self::Text(text) => number(text),
            Self::Number(number) => Some(number),
        }
    }

    pub(super) fn score(self) -> Option<f64> {
        number::<f64>(&self.bytes()).filter(|score| !score.is_nan())
    }
}

struct Cursor<'a>(&'a [u8]);

impl<'a> Cursor<'a> {
    fn take(&mut self, count: usize) -> Option<&'a [u8]> {
        self.0.split_off(..count)
    }

    fn byte(&mut self) -> Option<u8> {
        self.0.split_off_first().copied()
    }

    fn unsigned(&mut self, width: usize) -> Option<usize> {
        Some(self.take(width)?.iter().rev().fold(0, |sum, byte| (sum << 8) | usize::from(*byte)))
    }

    fn signed(&mut self, width: usize) -> Option<Item<'a>> {
        let mut bytes = [0; 8];
        bytes[8 - width..].copy_from_slice(self.take(width)?);
        Some(Item::Number(i64::from_le_bytes(bytes) >> (64 - 8 * width)))
    }

    fn text(&mut self, length: usize) -> Option<Item<'a>> {
        self.take(length).map(Item::Text)
    }

    /// The items, if they are all that there is, and as many as the header says. The highest count means "many".
    fn end(self, items: Vec<Item<'a>>, count: usize) -> Option<Vec<Item<'a>>> {
        (self.0.is_empty() && (count == 0xffff || count == items.len())).then_some(items)
    }
}

/// The sizes of listpack entries after which Redis 8.8 and 8.10 write one byte less than all other versions.
const DISPUTED_SIZES: [usize; 3] = [16_383, 2_097_151, 268_435_455];

/// `is_disputed` is set if other versions than the writer's may misread this listpack.
pub(super) fn listpack<'a>(bytes: &'a [u8], is_disputed: &mut bool) -> Option<Vec<Item<'a>>> {
    let mut cursor = Cursor(bytes);
    let count = cursor.unsigned(4).filter(|size| *size == bytes.len()).and(cursor.unsigned(2))?;
    let mut items = Vec::new();
    loop {
        let before = cursor.0.len();
        let item = match cursor.byte()? {
            first @ 0..0x80 => Item::Number(first.into()),
            first @ 0x80..0xc0 => cursor.text(usize::from(first & 0x3f))?,
            first @ 0xc0..0xe0 => {
                Item::Number((i16::from_be_bytes([first, cursor.byte()?]) << 3 >> 3).into())
            }
            first @ 0xe0..0xf0 => {
                let length = u16::from_be_bytes([first & 0x0f, cursor.byte()?]);
                cursor.text(length.into())?
            }
            0xf0 => cursor.unsigned(4).and_then(|length| cursor.text(length))?,
            first @ 0xf1..=0xf3 => cursor.signed(usize::from(first - 0xef))?,
            0xf4 => cursor.signed(8)?,
            0xff => return cursor.end(items, count),
            _ => return None,
        };
        items.push(item);
        // The entry's size follows, in groups of seven bits. At a disputed size, the long form begins with a zero.
        let size = before - cursor.0.len();
        let is_at_limit = DISPUTED_SIZES.contains(&size);
        *is_disputed |= is_at_limit;
        let is_padded = is_at_limit && cursor.0.first() == Some(&0);
        cursor.take((size.ilog2() / 7 + 1) as usize + usize::from(is_padded))?;
    }
}

pub(super) fn ziplist(bytes: &[u8]) -> Option<Vec<Item<'_>>> {
    let mut cursor = Cursor(bytes);
    cursor.unsigned(4).filter(|size| *size == bytes.len())?;
    let count = cursor.take(4).and(cursor.unsigned(2))?;
    let mut items = Vec::new();
    loop {
        // The size of the previous entry.
        match cursor.byte()? {
            0xff => return cursor.end(items, count),
            0xfe => _ = cursor.take(4)?,
            _ => {}
        }
        items.push(match cursor.byte()? {
            first @ 0..0x40 => cursor.text(first.into())?,
            first @ 0x40..0x80 => {
                let length = u16::from_be_bytes([first & 0x3f, cursor.byte()?]);
                cursor.text(length.into())?
            }
            0x80 => {
                let length = u32::from_be_bytes(cursor.take(4)?.try_into().ok()?);
                cursor.text(length as usize)?
            }
            0xc0 => cursor.signed(2)?,
            0xd0 => cursor.signed(4)?,
            0xe0 => cursor.signed(8)?,
            0xf0 => cursor.signed(3)?,
            0xfe => cursor.signed(1)?,
            first @ 0xf1..=0xfd => Item::Number((first - 0xf1).into()),
            _ => return None,
        });
    }
}

pub(super) fn intset(bytes: &[u8]) -> Option<Vec<Item<'_>>> {
    let mut cursor = Cursor(bytes);
    let width = cursor.unsigned(4).filter(|width| [2, 4, 8].contains(width))?;
    let count = cursor.unsigned(4)?;
    let items = (0..count).map(|_| cursor.signed(width)).collect::<Option<_>>()?;
    cursor.end(items, count)
}

/// Fields and values in turn, as Redis wrote small hashes before 2.6.
pub(super) fn zipmap(bytes: &[u8]) -> Option<Vec<Item<'_>>> {
    let (mut cursor, mut items) = (Cursor(bytes.get(1..)?), Vec::new());
    loop {
        let length = match cursor.byte()? {
            0xff => return cursor.end(items, 0xffff),
            0xfe => cursor.unsigned(4)?,
            short => short.into(),
        };
        let unused = if items.len() % 2 == 1 { cursor.byte()? } else { 0 };
        items.push(cursor.text(length)?);
        cursor.take(unused.into())?;
    }
}
