//! Parses replies (RESP2) incrementally. `unread_replies.rs` has already bounded their size.
//!
//! The client library's parser is several times slower, which matters in migrations, with two
//! replies per key.

use redis::Value;

/// How deep lists may be nested. Servers use a few levels, and a value is dropped recursively.
const DEPTH: usize = 100;
/// Maximum number of elements preallocated for a list.
const EXPECTED: usize = 4096;

/// The input is not valid RESP2.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Malformed;

#[derive(Debug, Default)]
pub(super) struct Replies {
    /// The input buffer, which the socket's reader appends to.
    pub bytes: Vec<u8>,
    /// How many of `bytes` have been parsed.
    read: usize,
    /// The incomplete lists, outermost first: their elements so far, and their announced length.
    lists: Vec<(Vec<Value>, usize)>,
}

/// A complete value, or the header of a list with its length.
enum Item {
    Whole(Value),
    List(usize),
}

impl Replies {
    /// The next reply, if all of it has arrived.
    pub fn next_reply(&mut self) -> Result<Option<Value>, Malformed> {
        while let Some((item, length)) = item(self.bytes.get(self.read..).unwrap_or_default())? {
            self.read += length;
            match item {
                Item::List(_) if self.lists.len() == DEPTH => return Err(Malformed),
                Item::List(count) => {
                    self.lists.push((Vec::with_capacity(count.min(EXPECTED)), count));
                }
                Item::Whole(value) => {
                    if let Some(reply) = self.add(value) {
                        return Ok(Some(reply));
                    }
                }
            }
        }
        self.bytes.drain(..std::mem::take(&mut self.read));
        Ok(None)
    }

    /// Appends a value to the innermost list, and each completed list to its parent. Returns the
    /// top-level value once it is complete.
    fn add(&mut self, mut value: Value) -> Option<Value> {
        while let Some((values, count)) = self.lists.last_mut() {
            values.push(value);
            if values.len() < *count {
                return None;
            }
            value = Value::Array(self.lists.pop()?.0);
        }
        Some(value)
    }
}

/// The first item of these bytes and its length, if it is all there.
fn item(bytes: &[u8]) -> Result<Option<(Item, usize)>, Malformed> {
    let Some(end) = bytes.windows(2).position(|pair| pair == b"\r\n") else { return Ok(None) };
    let (line, rest) = bytes.split_at(end + 2);
    let (kind, said) = line[..end].split_first().ok_or(Malformed)?;
    let number = || str::from_utf8(said).ok().and_then(|n| n.parse::<i64>().ok()).ok_or(Malformed);
    let value = match kind {
        b'+' if said == b"OK" => Value::Okay,
        b'+' => Value::SimpleString(String::from_utf8_lossy(said).into_owned()),
        b'-' => {
            let line = String::from_utf8_lossy(line);
            redis::parse_redis_value(line.as_bytes()).map_err(|_| Malformed)?
        }
        b':' => Value::Int(number()?),
        b'*' => match usize::try_from(number()?) {
            Ok(0) => Value::Array(Vec::new()),
            Ok(count) => return Ok(Some((Item::List(count), line.len()))),
            Err(_) => Value::Nil,
        },
        b'$' => match usize::try_from(number()?) {
            Ok(length) => {
                let Some(string) = rest.get(..length.saturating_add(2)) else { return Ok(None) };
                let value = string.strip_suffix(b"\r\n").ok_or(Malformed)?.to_vec();
                return Ok(Some((Item::Whole(Value::BulkString(value)), line.len() + length + 2)));
            }
            Err(_) => Value::Nil,
        },
        _ => return Err(Malformed),
    };
    Ok(Some((Item::Whole(value), line.len())))
}

#[cfg(test)]
mod tests {
    use proptest::collection::vec;
    use proptest::prelude::*;

    use super::*;

    /// All replies in these bytes, which arrive in parts of that size.
    fn read(bytes: &[u8], part: usize) -> Result<Vec<Value>, Malformed> {
        let (mut replies, mut all) = (Replies::default(), Vec::new());
        for arrived in bytes.chunks(part) {
            replies.bytes.extend_from_slice(arrived);
            while let Some(reply) = replies.next_reply()? {
                all.push(reply);
            }
        }
        Ok(all)
    }

    fn reply() -> impl Strategy<Value = Vec<u8>> {
        let headed = |head: String, rest: Vec<u8>| [head.into_bytes(), rest].concat();
        let single = prop_oneof![
            "(\\+OK|\\+[a-z ]{0,9}|-(ERR|ASK|BUSY)( [a-z \n]{0,9})?|[$*]-1)\r\n"
                .prop_map(String::into_bytes),
            any::<i64>().prop_map(|number| format!(":{number}\r\n").into_bytes()),
            vec(prop_oneof![Just(b'\r'), Just(b'\n'), any::<u8>()], 0..9).prop_map(move |string| {
                headed(format!("${}\r\n", string.len()), [string, b"\r\n".to_vec()].concat())
            }),
        ];
        single.prop_recursive(4, 30, 4, move |value| {
            vec(value, 0..4)
                .prop_map(move |all| headed(format!("*{}\r\n", all.len()), all.concat()))
        })
    }

    proptest! {
        #[test]
        fn replies_are_read_as_the_library_does(sent in vec(reply(), 1..4), part in 1..40_usize) {
            let expected = sent.iter().map(|reply| redis::parse_redis_value(reply).unwrap());
            prop_assert_eq!(read(&sent.concat(), part), Ok(expected.collect::<Vec<_>>()));
        }

        #[test]
        fn nonsense_is_read_alike_however_it_is_cut(sent in "([-+:$*x]-?[0-9]{0,2}(\r\n)?){0,12}") {
            prop_assert_eq!(read(sent.as_bytes(), 1), read(sent.as_bytes(), 1000));
        }
    }

    #[test]
    fn what_is_no_reply_is_refused() {
        let deep = "*1\r\n".repeat(DEPTH + 1);
        for sent in ["\r\n", "HTTP/1.1 400\r\n", ":x\r\n", "$1\r\nab\r\n", &deep] {
            assert_eq!(read(sent.as_bytes(), 3), Err(Malformed), "{sent:?}");
        }
        assert_eq!(read(b"$9223372036854775807\r\n*9223372036854775807\r\n", 9), Ok(vec![]));
    }
}
