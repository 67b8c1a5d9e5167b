//! Commands as bytes: arrays of bulk strings, as clients send them and as the replication stream has them.

use std::str::FromStr;

/// No length has more digits.
const LONGEST_HEADER: usize = 24;

/// The bytes are no command.
#[derive(Debug, PartialEq, Eq)]
pub struct Malformed;

pub fn push_command<W: AsRef<[u8]>>(out: &mut Vec<u8>, words: &[W]) {
    push_header(out, b'*', words.len());
    words.iter().for_each(|word| push_word(out, word.as_ref()));
}

pub fn push_word(out: &mut Vec<u8>, word: &[u8]) {
    push_header(out, b'$', word.len());
    out.extend_from_slice(word);
    out.extend_from_slice(b"\r\n");
}

pub fn push_header(out: &mut Vec<u8>, sign: u8, length: usize) {
    out.push(sign);
    out.extend_from_slice(itoa::Buffer::new().format(length).as_bytes());
    out.extend_from_slice(b"\r\n");
}

/// Reads the first command of `bytes` into `words`. Returns its length, or `None` if it is not complete.
pub fn read_command<'a>(
    bytes: &'a [u8],
    words: &mut Vec<&'a [u8]>,
) -> Result<Option<usize>, Malformed> {
    words.clear();
    let Some((count, mut at)) = header(bytes, b'*')? else { return Ok(None) };
    for _ in 0..count {
        let Some((length, skipped)) = header(&bytes[at..], b'$')? else { return Ok(None) };
        let start = at + skipped;
        let end = start.checked_add(length).filter(|end| *end < usize::MAX - 2).ok_or(Malformed)?;
        match bytes.get(end..end + 2) {
            None => return Ok(None),
            Some(b"\r\n") => words.push(&bytes[start..end]),
            Some(_) => return Err(Malformed),
        }
        at = end + 2;
    }
    if words.is_empty() { Err(Malformed) } else { Ok(Some(at)) }
}

/// The number after `sign`, and the length of its line.
fn header(bytes: &[u8], sign: u8) -> Result<Option<(usize, usize)>, Malformed> {
    let mut value: usize = 0;
    for (at, &byte) in bytes.iter().enumerate().take(LONGEST_HEADER) {
        match byte {
            _ if at == 0 && byte == sign => {}
            b'0'..=b'9' if at > 0 => {
                let digit = usize::from(byte - b'0');
                value = value
                    .checked_mul(10)
                    .and_then(|tens| tens.checked_add(digit))
                    .ok_or(Malformed)?;
            }
            b'\r' if at > 1 => return Ok(bytes.get(at + 1).map(|_| (value, at + 2))),
            _ => return Err(Malformed),
        }
    }
    if bytes.len() < LONGEST_HEADER { Ok(None) } else { Err(Malformed) }
}

pub fn number<T: FromStr>(text: &[u8]) -> Option<T> {
    std::str::from_utf8(text).ok()?.parse().ok()
}

pub fn is(word: &[u8], name: &str) -> bool {
    word.eq_ignore_ascii_case(name.as_bytes())
}

pub fn upper(word: &[u8]) -> String {
    String::from_utf8_lossy(word).to_ascii_uppercase()
}

#[cfg(test)]
mod tests {
    use proptest::collection::vec;
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn a_command_is_read_when_it_is_complete(words in vec(vec(any::<u8>(), 0..20), 1..5)) {
            let (mut bytes, mut read) = (Vec::new(), Vec::new());
            push_command(&mut bytes, &words);
            for cut in 0..bytes.len() {
                prop_assert_eq!(read_command(&bytes[..cut], &mut read), Ok(None));
            }
            prop_assert_eq!(read_command(&bytes, &mut read), Ok(Some(bytes.len())));
            prop_assert_eq!(read, words.iter().map(Vec::as_slice).collect::<Vec<_>>());
        }

        #[test]
        fn no_command_is_longer_than_its_input(text in "[*$0-9\r\nx]{0,40}") {
            let length = read_command(text.as_bytes(), &mut Vec::new()).ok().flatten();
            prop_assert!(length.unwrap_or(0) <= text.len());
        }
    }
}
