//! Made-up files. What real servers write is read in `tests/it/backups/`.

use proptest::collection::vec;
use proptest::prelude::*;

use super::encoding::{push_footer, push_length, push_string};
use super::*;
use crate::{DataError, Result};

fn file(body: &[u8]) -> Vec<u8> {
    let mut bytes = [b"REDIS0012", body, &[255]].concat();
    bytes.extend(crc_fast::checksum(crc_fast::CrcAlgorithm::Crc64Redis, &bytes).to_le_bytes());
    bytes
}

fn inspected(bytes: &[u8]) -> Result<Inspection> {
    inspect(&mut RdbReader::new(Box::new(bytes), "made-up.rdb")?)
}

fn plain_set(members: &[&[u8]]) -> Vec<u8> {
    let mut body = vec![2, 1, b'k'];
    push_length(&mut body, members.len() as u64);
    members.iter().for_each(|member| push_string(&mut body, member));
    body
}

fn digest_of(body: &[u8]) -> u128 {
    let (bytes, mut found) = (file(body), 0);
    digests(&mut RdbReader::new(Box::new(&bytes[..]), "x").unwrap(), |_, digest| found = digest)
        .unwrap();
    found
}

#[test]
fn the_checksum_is_that_of_redis() {
    let mut payload = b"1234567".to_vec();
    push_footer(&mut payload, Format(u16::from_le_bytes(*b"89")));
    assert_eq!(payload[9..], 0xe9c6_d914_c4b8_d9ca_u64.to_le_bytes());
}

#[test]
fn a_digest_depends_on_the_members_and_not_on_their_order_or_encoding() {
    let intset = [
        &[11, 1, b'k', 12, 2, 0, 0, 0, 2, 0, 0, 0][..],
        &(-5i16).to_le_bytes(),
        &7i16.to_le_bytes(),
    ]
    .concat();
    assert_eq!(digest_of(&intset), digest_of(&plain_set(&[b"7", b"-5"])));
    assert_ne!(digest_of(&intset), digest_of(&plain_set(&[b"7", b"5"])));
}

#[test]
fn an_unknown_type_is_checked_by_the_checksum() {
    let mut bytes = file(&[77, 1, b'k', 1, 2, 3]);
    assert_eq!(inspected(&bytes).unwrap().contents.features.len(), 1);
    bytes[13] ^= 1;
    assert!(
        inspected(&bytes).unwrap_err().to_string().starts_with("made-up.rdb is damaged at byte")
    );
}

#[test]
fn a_length_in_the_file_allocates_nothing() {
    for kind in [0, 1, 4, 16, 18, 21] {
        let bytes = file(&[&[kind, 1, b'k', 0x81][..], &(1u64 << 60).to_be_bytes()].concat());
        assert!(inspected(&bytes).is_err_and(|error| error.is_damage()), "type {kind}");
    }
}

#[test]
fn a_large_value_is_left_for_commands() {
    let member = vec![b'x'; 3000];
    let bytes = file(&plain_set(&vec![&member[..]; 1000]));
    let mut reader = RdbReader::new(Box::new(&bytes[..]), "x").unwrap();
    let (mut key, mut members) = (Key::default(), 0);
    let Record::Value(kind) = reader.next(&mut key).unwrap() else { panic!() };
    assert!(!reader.payload(kind, Format(12), 1 << 20, &mut Vec::new()).unwrap());
    let mut count = |_: Element<'_>| {
        members += 1;
        Ok(())
    };
    reader.decode(kind, &mut count).unwrap();
    assert_eq!((members, reader.next(&mut key).unwrap()), (1000, Record::End));
}

proptest! {
    #[test]
    fn any_bytes_are_read_or_refused_with_their_place(kind in 0..40u8, rest in vec(prop_oneof![0..20u8, any::<u8>()], 0..80)) {
        let bytes = file(&[&[kind, 1, b'k'][..], &rest].concat());
        match inspected(&bytes) {
            Ok(inspection) => prop_assert!(inspection.end <= bytes.len() as u64),
            Err(DataError::Damaged { offset, .. }) => prop_assert!(offset <= bytes.len() as u64),
            Err(other) => prop_assert!(false, "{other}"),
        }
    }
}
