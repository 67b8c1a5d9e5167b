//! Names of topologies and credentials.

/// The error message for an invalid name.
pub const NAME_RULE: &str =
    "a name begins with a small letter and has up to 63 small letters, digits and hyphens";

/// Whether a text is a name: `^[a-z][a-z0-9-]{0,62}$`.
#[must_use]
pub fn is_name(name: &str) -> bool {
    let word = |b: u8| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'-';
    name.len() <= 63
        && name.bytes().next().is_some_and(|b| b.is_ascii_lowercase())
        && name.bytes().all(word)
}

/// Why a new topology cannot have this name, if it cannot.
#[must_use]
pub fn why_no_topology_name(name: &str) -> Option<&'static str> {
    match name {
        "preview" => Some("`/v1/topologies/preview` is a route of the API: choose another name"),
        _ => (!is_name(name)).then_some(NAME_RULE),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_plain() {
        assert!(is_name("orders") && is_name("a") && is_name("a-1"));
        assert!(why_no_topology_name("preview").is_some() && why_no_topology_name("a").is_none());
        for name in ["", "Orders", "1a", "-a", "a_b", "a b", "é", &"a".repeat(64)] {
            assert!(!is_name(name), "{name}");
        }
    }
}
