//! The little of the format that Reeve writes itself.

use crc_fast::{CrcAlgorithm, checksum};

use super::kind::Format;

/// The version and the checksum that end what `DUMP` gives.
pub const FOOTER: usize = 10;

pub fn push_length(out: &mut Vec<u8>, length: u64) {
    let bytes = length.to_be_bytes();
    match length {
        0..0x40 => out.push(bytes[7]),
        0x40..0x4000 => out.extend([0x40 | bytes[6], bytes[7]]),
        _ => out.extend([0x81].into_iter().chain(bytes)),
    }
}

pub fn push_string(out: &mut Vec<u8>, string: &[u8]) {
    push_length(out, string.len() as u64);
    out.extend_from_slice(string);
}

pub fn push_footer(payload: &mut Vec<u8>, format: Format) {
    payload.extend(format.0.to_le_bytes());
    payload.extend(checksum(CrcAlgorithm::Crc64Redis, payload).to_le_bytes());
}
