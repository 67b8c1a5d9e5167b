//! Reads the lines of `CLIENT LIST` and `CLIENT INFO`.

/// The rest of the field that begins with `prefix`, such as `addr=`.
pub(super) fn client_field<'a>(line: &'a str, prefix: &str) -> Option<&'a str> {
    line.split_ascii_whitespace().find_map(|field| field.strip_prefix(prefix))
}
