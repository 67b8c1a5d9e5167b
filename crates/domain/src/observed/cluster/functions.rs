//! Function libraries (Redis 7.0 and later). They are replicated to replicas but not between
//! primaries, so primaries differ if a client loaded a library on only some of them.

use std::collections::{BTreeMap, BTreeSet};

use sha2::{Digest, Sha256};

use crate::model::hex::hex;
use crate::model::node::Address;
use crate::model::warning::Warning;

/// The digest of each library's code, by library name.
pub type Libraries = BTreeMap<String, String>;

/// The digest by which library code is compared.
#[must_use]
pub fn digest(code: &[u8]) -> String {
    hex(&Sha256::digest(code)[..16])
}

/// The result of comparing the libraries of several nodes.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Compared {
    /// The libraries that all nodes have, with the same code.
    pub common: Libraries,
    /// All other libraries by name: which nodes have them, each with a digest of its code.
    pub disputed: BTreeMap<String, BTreeMap<Address, String>>,
}

#[must_use]
pub fn compare(nodes: &BTreeMap<Address, Libraries>) -> Compared {
    let mut compared = Compared::default();
    let names: BTreeSet<&String> = nodes.values().flat_map(BTreeMap::keys).collect();
    for name in names {
        let had = nodes.iter().filter_map(|(a, all)| Some((a.clone(), all.get(name)?.clone())));
        let had: BTreeMap<Address, String> = had.collect();
        let mut kinds: BTreeSet<&String> = had.values().collect();
        match kinds.pop_first() {
            Some(one) if kinds.is_empty() && had.len() == nodes.len() => {
                compared.common.insert(name.clone(), one.clone());
            }
            Some(_) | None => {
                compared.disputed.insert(name.clone(), had);
            }
        }
    }
    compared
}

/// The names of the libraries in `own` that none of `others` has with the same code.
#[must_use]
pub fn missing_from<'a>(own: &'a Libraries, others: &[Libraries]) -> Vec<&'a String> {
    let is_missing =
        |(name, code): &(&String, &String)| others.iter().all(|all| all.get(*name) != Some(*code));
    own.iter().filter(is_missing).map(|(name, _)| name).collect()
}

/// A warning about libraries that differ between primaries, if any do.
#[must_use]
pub fn warning_of(disputed: &BTreeMap<String, BTreeMap<Address, String>>) -> Option<Warning> {
    let owner = |(node, digest): (&Address, &String)| format!("{node} with code {digest:.8}");
    let library = |(name, had): (&String, &BTreeMap<Address, String>)| {
        format!("{name} (on {})", had.iter().map(owner).collect::<Vec<_>>().join(", "))
    };
    let all: Vec<String> = disputed.iter().map(library).collect();
    if all.is_empty() {
        return None;
    }
    let message = format!(
        "these function libraries differ between primaries, so a new primary does not get them: {}; load each on all of them with FUNCTION LOAD REPLACE",
        all.join("; ")
    );
    Some(Warning::new("functions_differ", message))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn nodes(codes: &[[u8; 3]]) -> BTreeMap<Address, Libraries> {
        let libraries = |codes: &[u8; 3]| {
            let some = ["a", "b", "c"].into_iter().zip(codes).filter(|(_, code)| **code > 0);
            some.map(|(name, code)| (name.to_owned(), digest(&[*code]))).collect()
        };
        let address = |i| format!("127.0.0.1:{}", 7001 + i).parse().unwrap();
        codes.iter().enumerate().map(|(i, codes)| (address(i), libraries(codes))).collect()
    }

    proptest! {
        #[test]
        fn each_library_is_common_or_disputed(
            codes in prop::collection::vec(prop::array::uniform3(0u8..3), 1..5),
        ) {
            let nodes = nodes(&codes);
            let Compared { common, disputed } = compare(&nodes);
            for (name, digest) in &common {
                prop_assert!(nodes.values().all(|all| all.get(name) == Some(digest)));
            }
            for (name, had) in &disputed {
                prop_assert!(!common.contains_key(name));
                let first = nodes.values().next().and_then(|all| all.get(name));
                let alike = nodes.values().all(|all| all.get(name) == first);
                prop_assert!(!alike);
                for (node, all) in &nodes {
                    prop_assert_eq!(had.get(node), all.get(name));
                }
            }
            let names: BTreeSet<_> = nodes.values().flat_map(BTreeMap::keys).collect();
            prop_assert_eq!(names.len(), common.len() + disputed.len());
        }
    }

    #[test]
    fn whoever_has_a_disputed_library_is_named() {
        let compared = compare(&nodes(&[[1, 0, 0], [2, 0, 0], [0, 0, 0]]));
        let told = warning_of(&compared.disputed).unwrap().message;
        let named = ["a (on 127.0.0.1:7001 with code ", ", 127.0.0.1:7002 with code "];
        assert!(named.iter().all(|word| told.contains(word)) && !told.contains("7003"), "{told}");
        assert_eq!(warning_of(&BTreeMap::new()), None);
    }
}
