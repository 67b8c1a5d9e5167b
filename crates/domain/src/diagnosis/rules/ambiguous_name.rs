//! Clients ask for the primary by a name that several topologies share. Reeve does not guess, so
//! they get no answer.

use crate::diagnosis::prelude::*;

/// The other topologies are not named, since the reader may lack permission to see them.
pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let wanted = evidence.wanted;
    let name = wanted.spec.master_name().unwrap_or(&wanted.name);
    let finding = || Finding {
        severity: Severity::Warning,
        title: format!("Clients ask for `{name}`, which several topologies are called"),
        detail: "They get no answer, since nobody can tell which one they mean".to_owned(),
        evidence: json!({ "master_name": name }),
        subject: Subject::default(),
        remedy: Remedy::by_hand(
            "Give the clients of each topology a token that is limited to it; or, in mode replication, another `master_name`.",
        ),
    };
    Some(evidence.name_is_ambiguous.then(finding).into_iter().collect())
}
