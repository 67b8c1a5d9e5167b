//! Passwords that take the place of others. Whoever is started again at any moment, and comes back with what stands in
//! its file, is let in by all others.

use super::all_modes::one_of_each;
use super::drain::after;
use super::*;
use crate::model::{CredentialNames, CredentialRole, OLD_PASSWORD};
use crate::observed::{MarkKind, Passwords, UserPasswords};
use crate::operations::RotateCredentialIntent;

fn rotate(role: CredentialRole, to: &str) -> RotateCredentialIntent {
    RotateCredentialIntent { role, to: to.to_owned(), watch_seconds: Some(0) }
}

fn named(admin: &str, replication: &str) -> CredentialNames {
    CredentialNames {
        admin: Some(admin.to_owned()),
        replication: Some(replication.to_owned()),
        ..CredentialNames::default()
    }
}

/// The same where nodes know old passwords alone, looked at with new ones.
fn with_old_passwords(now: &Topology, seen: &Observation) -> (Topology, Observation) {
    let spec = now.spec.clone().with_credentials(named("old", "old"));
    let (now, mut seen) = (Topology { spec, ..now.clone() }, seen.clone());
    let user = UserPasswords { accepted: false, others: true };
    let users = [CredentialRole::Admin, CredentialRole::Replication].map(|role| (role, user));
    for node in now.layout.members() {
        change(&mut seen, node, |report| {
            report.passwords = Some(Passwords { users: users.into(), ..Passwords::default() });
            report.replication_login_as_wanted = Some(false);
        });
    }
    (now, seen)
}

/// Whether a node lets others in with the new password, and whether it logs in with that itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Known {
    accepts: bool,
    uses: bool,
}

fn known(world: &Observation, node: &Address) -> Known {
    let report = world.report(node).unwrap();
    let users = &report.passwords.as_ref().unwrap().users;
    let accepts = users[&CredentialRole::Admin].accepted;
    Known { accepts, uses: report.replication_login_as_wanted == Some(true) }
}

#[test]
fn nobody_is_locked_out_at_any_moment() {
    for (now, seen) in one_of_each() {
        let (now, seen) = with_old_passwords(&now, &seen);
        let amended = amend(&rotate(CredentialRole::Admin, "new"), &now, &seen).unwrap();
        let warned = amended.warnings.iter().any(|w| w.code == "old_password_stays");
        let (now, terms) = after(&now, amended);
        let names = CredentialNames { former: Some("old".to_owned()), ..named("new", "new") };
        assert!(warned && *now.spec.credentials() == names);

        let plan = forecast(&ask(&now, &seen, &terms));
        assert_eq!((&plan.blockers, plan.hazards()), (&vec![], vec![]));
        let members = now.layout.members();
        let mut files: BTreeMap<Address, Known> =
            members.iter().map(|node| ((*node).clone(), known(&seen, node))).collect();
        let mut world = seen.clone();
        for step in &plan.steps {
            step.step.action().effect(&mut world);
            if let Step::RewriteConfig(step) = &step.step {
                files.insert(step.node.clone(), known(&world, &step.node));
            }
            let present = members.iter().map(|node| known(&world, node));
            let all: Vec<Known> = present.chain(files.values().copied()).collect();
            let is_used = all.iter().any(|known| known.uses);
            assert!(!is_used || all.iter().all(|known| known.accepts), "{step:?}");
            let kept = |node: &&Address| {
                let users = &world.report(node).unwrap().passwords.as_ref().unwrap().users;
                users.values().all(|user| user.others)
            };
            assert!(members.iter().all(kept), "the old one stays");
        }
        let all_use_it = members.iter().all(|node| {
            let Known { accepts, uses } = known(&plan.world, node);
            accepts && uses && plan.world.marks_on(node).all(|m| m.what != MarkKind::Unwritten)
        });
        assert!(all_use_it, "and have it in their files");
        let told = plan.steps.iter().filter(|step| step.step.kind() == "tell_login").count();
        assert_eq!(told, now.layout.sentinels().len());
        assert_eq!(next(&ask(&now, &plan.world, &terms)), Next::Converged);
        ends_by_consent(&now, &plan.world);
    }
}

/// The same request again takes the old password away.
fn ends_by_consent(now: &Topology, seen: &Observation) {
    let amended = amend(&rotate(CredentialRole::Admin, "new"), now, seen).unwrap();
    assert_eq!(amended.warnings, vec![]);
    let (now, terms) = after(now, amended);
    assert_eq!(*now.spec.credentials(), named("new", "new"));
    let plan = forecast(&ask(&now, seen, &terms));
    let ids: Vec<String> = plan.hazards().into_iter().map(|hazard| hazard.id).collect();
    assert_eq!(ids, [format!("{OLD_PASSWORD}new")]);
    let kinds: Vec<&str> = plan.steps.iter().map(|step| step.step.kind()).collect();
    let ended = kinds.iter().position(|kind| *kind == "end_passwords").unwrap();
    assert!(!kinds[ended..].contains(&"tell_login"), "Sentinels are told before: {kinds:?}");
    assert_eq!(kinds.last(), Some(&"rewrite_config"));
    for node in now.layout.members() {
        let users = &plan.world.report(node).unwrap().passwords.as_ref().unwrap().users;
        let admin = users[&CredentialRole::Admin];
        assert!(admin.accepted && !admin.others);
    }
    assert_eq!(next(&ask(&now, &plan.world, &terms)), Next::Converged);
    // Once more there is nothing to do.
    let (now, terms) =
        after(&now, amend(&rotate(CredentialRole::Admin, "new"), &now, &plan.world).unwrap());
    let again = forecast(&ask(&now, &plan.world, &terms));
    assert!(again.steps.iter().all(|step| step.step.kind() == "tell_login"), "{again:?}");
}

#[test]
fn what_was_broken_off_goes_on_and_ends_nothing() {
    for (now, seen) in one_of_each() {
        let (now, seen) = with_old_passwords(&now, &seen);
        let intent = rotate(CredentialRole::Replication, "new");
        let (now, terms) = after(&now, amend(&intent, &now, &seen).unwrap());
        let plan = forecast(&ask(&now, &seen, &terms));
        let changes = |step: &&ForecastStep| step.step.kind() != "tell_login";
        let steps: Vec<_> = plan.steps.iter().filter(changes).collect();
        let mut world = seen;
        for step in &steps[..steps.len() - 1] {
            let (_, terms) = after(&now, amend(&intent, &now, &world).unwrap());
            let ends = terms.kind.rotation().unwrap().ends_others;
            let all_use_it = now.layout.members().iter().all(|node| known(&world, node).uses);
            assert!(!ends || all_use_it, "{step:?}");
            // A repair instead brings it to the same end.
            let repaired = forecast(&ask(&now, &world, &Terms::default()));
            assert_eq!(repaired.blockers, vec![]);
            let uses = |node: &&Address| known(&repaired.world, node).uses;
            assert!(now.layout.members().iter().all(uses));
            step.step.action().effect(&mut world);
        }
    }
}

#[test]
fn who_would_miss_it_is_named() {
    for (now, seen) in one_of_each() {
        let (now, seen) = with_old_passwords(&now, &seen);
        let node = now.layout.members().into_iter().next().unwrap().clone();
        let refused = |by: &dyn Fn(&mut Observation), role| {
            let mut seen = seen.clone();
            by(&mut seen);
            amend(&rotate(role, "new"), &now, &seen).unwrap_err().to_string()
        };
        let admin = CredentialRole::Admin;
        let silent = refused(&|seen| super::drain::silence(seen, &node), admin);
        assert!(silent.contains("does not answer"), "{silent}");
        let no_file =
            |seen: &mut Observation| change(seen, &node, |r| r.has_config_file = Some(false));
        assert!(refused(&no_file, admin).contains("without a config file"));
        let no_user = |seen: &mut Observation| {
            change(seen, &node, |r| r.passwords = Some(Passwords::default()));
        };
        assert!(refused(&no_user, admin).contains("has no user of `new`"));
        let unnamed = refused(&|_| (), CredentialRole::Sentinel);
        assert!(unnamed.contains("has no Sentinels") || unnamed.contains("names no sentinel"));
    }
}

#[test]
fn the_old_credential_is_the_one_that_a_rotation_of_that_role_replaced() {
    let (admin, replication) = (CredentialRole::Admin, CredentialRole::Replication);
    let first = named("a", "r");
    let second = first.rotated(admin, "a", "a-2", &[]);
    let third = second.rotated(replication, "r", "r-2", &[]);
    let old = |role, to, versions: &[&CredentialNames]| {
        rotate(role, to).old_credential(versions.iter().copied()).cloned()
    };
    let all = [&named("a-2", "r-2"), &third, &second, &first];
    assert_eq!(old(admin, "a-2", &all).as_deref(), Some("a"));
    assert_eq!(old(replication, "r-2", &all).as_deref(), Some("r"));
    assert_eq!(old(admin, "a-3", &all).as_deref(), Some("a-2"));
    assert_eq!(old(admin, "a-2", &[&named("a-2", "r"), &first]), None, "a new spec named it");
}
