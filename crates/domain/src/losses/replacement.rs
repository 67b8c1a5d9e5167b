//! What a topology loses when a restore or the copy of a source replaces its data.

use super::wording::data_loss;
use crate::model::restore::{Existing, RestoreTerm};
use crate::model::text::grouped;
use crate::model::{Hazard, hazard};

/// What the primaries of a topology hold.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct HeldData {
    pub keys: u64,
    pub has_functions: bool,
}

impl HeldData {
    fn described(self) -> String {
        match self.keys {
            1 => "1 key".to_owned(),
            several => format!("{} keys", grouped(several)),
        }
    }
}

/// The hazards of a restore. `held` is `None` if the topology has only what an earlier restore has written.
#[must_use]
pub fn of_restore(
    name: &str,
    term: &RestoreTerm,
    held: Option<HeldData>,
    step: &str,
) -> Vec<Hazard> {
    let lets_clients_in = term.is_whole() && !term.keeps_clients_out;
    let all = [
        (hazard::OVERWRITE, held.and_then(|held| overwritten_by_restore(name, term, held))),
        ("evict:", term.may_evict.then(|| format!("{name} may have to evict other keys to make room: raise `maxmemory` first"))),
        ("clients_stay:", lets_clients_in.then(|| "Reeve may not use ACL LIST and ACL SETUSER, so applications see a part of the keys meanwhile, and their writes may be overwritten: stop them first".to_owned())),
        ("functions:", term.has_foreign_functions.then(|| "the uploaded file has functions, which are code that the servers will run".to_owned())),
    ];
    hazards_of(name, all, step)
}

fn overwritten_by_restore(name: &str, term: &RestoreTerm, held: HeldData) -> Option<String> {
    let loses_functions = held.has_functions && term.is_whole();
    // Applications fill a topology that was flushed again within moments, so a restore in place always has keys to lose.
    if held.keys == 0 && !loses_functions && !term.is_in_place {
        return None;
    }
    let keys = held.described();
    let functions = if loses_functions { " and its functions" } else { "" };
    Some(match (term.existing, term.is_whole()) {
        (Existing::Keep, _) => return None,
        (_, true) if term.keeps_clients_out => format!(
            "{name} loses its {keys}{functions}, and applications get NOPERM until the restore is complete"
        ),
        (_, true) => format!("{name} loses its {keys}{functions}"),
        (Existing::Discard, false) => {
            format!("of the {keys} of {name}, those that match are overwritten or deleted")
        }
        (Existing::Replace, false) => {
            format!("of the {keys} of {name}, those that are restored lose their present values")
        }
    })
}

/// The hazards of making a topology the copy of a source. `overwritten` is what it gives up for that.
#[must_use]
pub fn of_copy(
    name: &str,
    overwritten: Option<HeldData>,
    has_foreign_functions: bool,
    step: &str,
) -> Vec<Hazard> {
    let loss = overwritten.map(|held| {
        let functions =
            if held.has_functions { ", the source may replace its functions" } else { "" };
        format!(
            "{name} loses its keys ({}){functions}, and applications get NOPERM until the cut-over",
            grouped(held.keys)
        )
    });
    let code = has_foreign_functions
        .then(|| "the source has functions, which are code that the servers will run".to_owned());
    hazards_of(name, [(hazard::OVERWRITE, loss), ("functions:", code)], step)
}

fn hazards_of<const N: usize>(
    name: &str,
    reasons: [(&str, Option<String>); N],
    step: &str,
) -> Vec<Hazard> {
    let hazard = |(prefix, why): (&str, Option<String>)| {
        Some(data_loss(format!("{prefix}{name}"), step.to_owned(), why?))
    };
    reasons.into_iter().filter_map(hazard).collect()
}
