//! Names of keys as text. They are any bytes, and end up in PostgreSQL and on terminals.

pub(super) const LONGEST: usize = 200;

/// Enough of a name for [`shown`].
pub(super) fn kept(name: &[u8]) -> &[u8] {
    &name[..name.len().min(LONGEST + 1)]
}

pub(super) fn shown(name: &[u8]) -> String {
    let escaped =
        |bytes: &[u8]| bytes.iter().map(|byte| format!("\\x{byte:02x}")).collect::<String>();
    let mut text = String::new();
    for chunk in name[..name.len().min(LONGEST)].utf8_chunks() {
        for character in chunk.valid().chars() {
            if character.is_control() || character == '\\' {
                text.push_str(&escaped(character.to_string().as_bytes()));
            } else {
                text.push(character);
            }
        }
        text.push_str(&escaped(chunk.invalid()));
    }
    text.extend((name.len() > LONGEST).then_some('…'));
    text
}
