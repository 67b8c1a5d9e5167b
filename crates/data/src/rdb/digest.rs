//! A digest of each key that is the same in every version and encoding. `DEBUG DIGEST` is neither, and ignores expiries
//! and consumer groups.

use sha2::{Digest, Sha256};

use super::kind::Kind;
use super::packed::Item;
use super::reader::{Key, RdbReader, Record};
use super::value::Element;
use crate::Result;

/// Calls `each` with every key of a file and the digest of its value and expiry.
pub fn digests(reader: &mut RdbReader<'_>, mut each: impl FnMut(&Key, u128)) -> Result<()> {
    let mut key = Key::default();
    loop {
        let kind = match reader.next(&mut key)? {
            Record::Value(kind) => kind,
            Record::Functions(_) | Record::ModuleData => continue,
            Record::End => return Ok(()),
        };
        let mut expiry = Sha256::new();
        feed(&mut expiry, &[b"expiry", &key.expires_at.unwrap_or(-1).to_le_bytes()]);
        each(&key, value_digest(reader, kind, |at| at)?.wrapping_add(shortened(expiry)));
    }
}

/// Reads the value that `reader` is at. The expiries of its fields count as `shifted` gives them.
pub(crate) fn value_digest(
    reader: &mut RdbReader<'_>,
    kind: Kind,
    shifted: impl Fn(i64) -> i64,
) -> Result<u128> {
    let (mut digest, mut bytes) = (ValueDigest::default(), Vec::new());
    if kind.opaque().is_some() && reader.payload(kind, reader.format, usize::MAX, &mut bytes)? {
        digest.in_order.update(&bytes);
    } else {
        reader.decode(kind, &mut |mut element| {
            if let Element::Field { expires_at: Some(at), .. } = &mut element {
                *at = shifted(*at);
            }
            digest.note(element);
            Ok(())
        })?;
    }
    Ok(digest.in_any_order.wrapping_add(shortened(digest.in_order)))
}

#[derive(Default)]
struct ValueDigest {
    in_order: Sha256,
    /// The sum of the digests of elements whose order means nothing.
    in_any_order: u128,
    group: Vec<u8>,
}

fn shortened(digest: Sha256) -> u128 {
    digest.finalize().iter().take(16).fold(0, |sum, byte| (sum << 8) | u128::from(*byte))
}

fn feed(digest: &mut Sha256, parts: &[&[u8]]) {
    for part in parts {
        digest.update((part.len() as u64).to_le_bytes());
        digest.update(part);
    }
}

impl ValueDigest {
    fn add(&mut self, parts: &[&[u8]]) {
        let mut one = Sha256::new();
        feed(&mut one, &[&self.group]);
        feed(&mut one, parts);
        self.in_any_order = self.in_any_order.wrapping_add(shortened(one));
    }

    /// Counters that older versions lack are left out, and so are the times at which consumers were seen.
    fn note(&mut self, element: Element<'_>) {
        match element {
            Element::Bytes(bytes) => self.in_order.update(bytes),
            Element::Listed(item) => feed(&mut self.in_order, &[b"listed", &item.bytes()]),
            Element::Member(member) => self.add(&[b"member", &member.bytes()]),
            // Listpacks store a negative zero as zero.
            Element::Scored(member, score) => {
                self.add(&[b"scored", &member.bytes(), &(score + 0.0).to_le_bytes()])
            }
            Element::Field { name, value, expires_at } => {
                self.add(&[
                    b"field",
                    &name.bytes(),
                    &value.bytes(),
                    &expires_at.unwrap_or(-1).to_le_bytes(),
                ]);
            }
            Element::Entry(id, pairs) => {
                feed(&mut self.in_order, &[b"entry", id.to_string().as_bytes()]);
                pairs
                    .iter()
                    .copied()
                    .map(Item::bytes)
                    .for_each(|item| feed(&mut self.in_order, &[&item]));
            }
            Element::StreamEnd { last_id, .. } => {
                self.add(&[b"end", last_id.to_string().as_bytes()])
            }
            Element::Group { name, last_id, .. } => {
                self.group = name.to_vec();
                self.add(&[b"group", last_id.to_string().as_bytes()]);
            }
            Element::Consumer(name) => self.add(&[b"consumer", name]),
            Element::Pending { id, consumer, deliveries, .. } => {
                self.add(&[
                    b"pending",
                    id.to_string().as_bytes(),
                    consumer.unwrap_or_default(),
                    &deliveries.to_le_bytes(),
                ]);
            }
            Element::Addition { .. } => {}
        }
    }
}
