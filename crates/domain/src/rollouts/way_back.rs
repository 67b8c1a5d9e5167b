//! Reverting a rollout without undoing later changes by others.

use std::collections::BTreeMap;

use super::rollout::{Member, MemberState};
use crate::model::node::Address;
use crate::model::release::NamedRelease;
use crate::model::spec::Spec;
use crate::model::topology::Topology;
use crate::observed::observation::Observation;
use crate::operations::{
    ApplySettingsIntent, DrainIntent, Intent, RotateCertificatesIntent, RotateCredentialIntent,
    UndrainIntent, UpgradeIntent,
};

/// The intent that would revert `intent`, computed before it is applied.
#[must_use]
pub fn way_back(
    now: &Topology,
    intent: &Intent,
    former_settings: BTreeMap<Address, BTreeMap<String, String>>,
    seen: &Observation,
) -> Option<Intent> {
    let spec = &now.spec;
    match intent {
        Intent::ApplySettings(change) => {
            let settings = former_settings.into_values().next()?;
            let back = Intent::ApplySettings(ApplySettingsIntent { settings, how: change.how });
            Some(back).filter(|back| back.refuse_impossible(now).is_ok())
        }
        Intent::RotateCredential(rotation) => {
            let to = rotation.present(spec.credentials())?.clone();
            let back = RotateCredentialIntent { to, ..rotation.clone() };
            (back != *rotation).then_some(Intent::RotateCredential(back))
        }
        Intent::RotateCertificates(_) => {
            // All nodes must have had the same paths, or one would get another's files.
            let mut all = former_settings.into_values();
            let files = all.next()?;
            let back = Intent::RotateCertificates(RotateCertificatesIntent::to(&files));
            (all.all(|other| other == files) && back.refuse_impossible(now).is_ok()).then_some(back)
        }
        // A zone-wide intent cannot restore a partly drained zone.
        Intent::Drain(drain) => {
            let back = UndrainIntent { zone: drain.zone.clone(), node: None };
            is_whole_zone(spec, drain.zone.as_ref()?, false).then_some(Intent::Undrain(back))
        }
        Intent::Undrain(undrain) => {
            let back = DrainIntent { zone: undrain.zone.clone(), node: None };
            is_whole_zone(spec, undrain.zone.as_ref()?, true).then_some(Intent::Drain(back))
        }
        Intent::Upgrade(upgrade) => {
            let members = now.layout.members();
            let reports = members.into_iter().filter_map(|node| seen.report(node));
            let old = reports.min_by_key(|report| report.version)?;
            let to = NamedRelease { flavor: None, version: old.version.into() };
            let back = UpgradeIntent { to, flavor: Some(old.flavor), ..upgrade.clone() };
            Some(Intent::Upgrade(back))
        }
        _ => None,
    }
}

/// Whether a zone has nodes and all of them are in the given `drained` state.
fn is_whole_zone(spec: &Spec, zone: &str, drained: bool) -> bool {
    let nodes = || spec.nodes().iter().filter(|node| node.zone == zone);
    nodes().next().is_some()
        && nodes().all(|node| spec.drained().contains(&node.address) == drained)
}

/// Narrows the revert intent `back` to what others have not changed since. `None` if nothing is
/// left.
#[must_use]
pub fn remaining_revert(
    mut back: Intent,
    done: &Intent,
    now: &Spec,
    seen: &Observation,
) -> Option<Intent> {
    let is_left = match (&mut back, done) {
        (Intent::ApplySettings(back), Intent::ApplySettings(done)) => {
            // Settings that require a restart are not stored in the spec.
            let is_ours = |name: &String| {
                now.settings().get(name).is_none_or(|value| done.settings.get(name) == Some(value))
            };
            back.settings.retain(|name, _| is_ours(name));
            !back.settings.is_empty()
        }
        // Never restore a revoked password: it may have leaked.
        (Intent::RotateCredential(back), Intent::RotateCredential(done)) => {
            let names = now.credentials();
            done.present(names) == Some(&done.to) && names.former.as_ref() == Some(&back.to)
        }
        (Intent::RotateCertificates(back), Intent::RotateCertificates(done)) => {
            // The spec has no paths. A plan that broke off leaves some nodes with the former ones.
            seen.reports().all(|(_, report)| done.agrees_with(report) || back.agrees_with(report))
        }
        _ => true,
    };
    is_left.then_some(back)
}

/// Like [`remaining_revert`], for a revert whose plan has broken off. The spec may have that plan's values by now.
fn remaining_retry(back: Intent, done: &Intent, now: &Spec, seen: &Observation) -> Option<Intent> {
    match (&back, done) {
        (Intent::ApplySettings(former), Intent::ApplySettings(done)) => {
            let mut ours = done.clone();
            let restored = former
                .settings
                .iter()
                .filter(|(name, value)| now.settings().get(*name) == Some(value));
            ours.settings.extend(restored.map(|(name, value)| (name.clone(), value.clone())));
            remaining_revert(back, &Intent::ApplySettings(ours), now, seen)
        }
        (Intent::RotateCredential(former), _)
            if former.present(now.credentials()) == Some(&former.to) =>
        {
            Some(back)
        }
        _ => remaining_revert(back, done, now, seen),
    }
}

/// Narrows a member's revert intent to what others have not changed since, and skips the member if nothing is left.
pub fn narrow(member: &mut Member, done: &Intent, now: &Spec, seen: &Observation) {
    let remaining = if member.retries.is_some() { remaining_retry } else { remaining_revert };
    if let Some(left) = member.intent.clone().and_then(|back| remaining(back, done, now, seen)) {
        member.intent = Some(left);
    } else {
        (member.state, member.plan) = (MemberState::Skipped, None);
        member.why = Some("others have changed since what was to be taken back, or its password may have been revoked".to_owned());
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, from_value, json};

    use super::*;

    #[test]
    fn a_revert_that_broke_off_goes_on_without_the_settings_that_others_have_changed() {
        let set = |settings: Value| -> Intent {
            from_value(json!({ "kind": "apply_settings", "settings": settings })).unwrap()
        };
        let done = set(json!({ "hz": "20", "timeout": "20", "maxclients": "2000" }));
        let back = set(json!({ "hz": "10", "timeout": "10", "maxclients": "1000" }));
        let settings = json!({ "hz": "10", "timeout": "20", "maxclients": "3000" });
        let now =
            json!({ "mode": "replication", "replicas": 0, "nodes": [], "settings": settings });
        assert_eq!(
            remaining_retry(back, &done, &from_value(now).unwrap(), &Observation::default()),
            Some(set(json!({ "hz": "10", "timeout": "10" })))
        );
    }

    #[test]
    fn a_rotation_is_undone_only_while_the_old_password_is_valid() {
        let rotation = |to: &str| -> Intent {
            from_value(json!({ "kind": "rotate_credential", "role": "admin", "to": to })).unwrap()
        };
        let left = |names: Value| {
            let spec =
                json!({ "mode": "replication", "replicas": 0, "nodes": [], "credentials": names });
            remaining_revert(
                rotation("old"),
                &rotation("new"),
                &from_value(spec).unwrap(),
                &Observation::default(),
            )
        };
        assert_eq!(left(json!({ "admin": "new", "former": "old" })), Some(rotation("old")));
        assert_eq!(left(json!({ "admin": "new" })), None);
    }
}
