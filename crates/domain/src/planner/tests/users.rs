//! ACL users: nobody loses a right unasked, no plan about something else takes one, and what cannot be seen counts as
//! nothing.

use super::all_modes::one_of_each;
use super::drain::after;
use super::*;
use crate::model::{AclUser, UsersTerm};
use crate::observed::{
    Connections, JudgedUser, MarkKind, SeenUsers, ShownUsers, UserChange, UserMark,
};
use crate::operations::{DissolveIntent, RemoveReplicaIntent, RepairIntent};

const APP: &str = "app";

fn user() -> AclUser {
    AclUser { credential: "orders-app".to_owned(), rules: "~orders:* +@read".to_owned() }
}

/// The same topology where its spec has one user.
fn wanting(now: &Topology) -> Topology {
    let mut spec = serde_json::to_value(&now.spec).unwrap();
    spec["users"] = serde_json::to_value([user()]).unwrap();
    Topology { spec: serde_json::from_value(spec).unwrap(), ..now.clone() }
}

fn mark(node: &Address) -> Mark {
    Mark { node: node.clone(), what: MarkKind::User(UserMark { user: APP.to_owned() }) }
}

/// Every node shows the user, and this is what it takes to have it as it is wanted.
fn with_users(
    now: &Topology,
    seen: &Observation,
    change: &UserChange,
    clients: Connections,
) -> Observation {
    let mut seen = seen.clone();
    for node in now.layout.members() {
        let judged = JudgedUser {
            name: APP.to_owned(),
            change: change.clone(),
            unknown: vec![],
            connections: clients,
        };
        let is_there = change.new.is_none();
        let users = ShownUsers {
            wanted: [(user(), judged)].into(),
            given: is_there.then(|| (APP.to_owned(), clients)).into_iter().collect(),
            own_file: false,
        };
        super::change(&mut seen, node, |report| report.users = Some(SeenUsers::Shown(users)));
        if is_there {
            seen.marks.push(mark(node));
        }
    }
    seen
}

fn new() -> UserChange {
    UserChange { new: Some("much".to_owned()), ..UserChange::default() }
}

fn less() -> UserChange {
    UserChange { loses: vec!["SET".to_owned()], ..UserChange::default() }
}

fn terms(users: UsersTerm) -> Terms {
    Terms { users, ..Terms::default() }
}

fn hazards(want: &Topology, seen: &Observation, terms: &Terms) -> BTreeSet<String> {
    let plan = forecast(&ask(want, seen, terms));
    assert_eq!(plan.blockers, vec![]);
    plan.hazards().into_iter().map(|hazard| hazard.id).collect()
}

#[test]
fn one_node_is_the_proof_and_then_all_have_the_user_in_their_files() {
    for (now, seen) in one_of_each() {
        let (want, seen) = (wanting(&now), with_users(&now, &seen, &new(), Some(0)));
        let (policy, terms) = (Policy::default(), terms(UsersTerm::Align));
        let plan = forecast(&ask_with(&want, &seen, &terms, &policy));
        let gives = |step: &&ForecastStep| step.step.kind() == "give_user";
        let rounds: Vec<usize> = plan.steps.iter().filter(gives).map(|step| step.round).collect();
        assert_eq!(rounds.len(), now.layout.members().len());
        assert!(rounds[1..].iter().all(|round| *round > rounds[0]), "{rounds:?}");
        assert!(plan.hazards().is_empty());
        for node in now.layout.members() {
            assert!(plan.world.marks.contains(&mark(node)));
        }
        assert!(plan.world.marks.iter().all(|mark| mark.what != MarkKind::Unwritten));
        assert_eq!(next(&ask_with(&want, &plan.world, &terms, &policy)), Next::Converged);
        let told = user_changes(&ask_with(&want, &seen, &terms, &policy));
        assert!(told.len() == 1 && told[0].message.ends_with("(on all nodes)"), "{told:?}");
    }
}

#[test]
fn what_connected_clients_lose_needs_consent_in_a_plan_about_users_alone() {
    for (now, seen) in one_of_each() {
        let want = wanting(&now);
        let seen = |clients| with_users(&now, &seen, &less(), clients);
        let lost = BTreeSet::from(["user_loses:orders-app".to_owned()]);
        assert_eq!(hazards(&want, &seen(Some(2)), &terms(UsersTerm::Align)), lost);
        assert_eq!(hazards(&want, &seen(None), &terms(UsersTerm::Align)), lost, "nobody can tell");
        assert_eq!(hazards(&want, &seen(Some(0)), &terms(UsersTerm::Align)), BTreeSet::new());
        for clients in [Some(2), None, Some(0)] {
            let seen = seen(clients);
            let others = forecast(&ask(&want, &seen, &terms(UsersTerm::Add)));
            assert_eq!(others.steps, vec![]);
            let drift = super::drift::differences(&want, &seen);
            assert!(drift.iter().any(|why| why.contains("user of `orders-app`")), "{drift:?}");
        }
        // Who is to have no user any more loses it by consent, too.
        let gone = BTreeSet::from(["user_goes:app".to_owned()]);
        assert_eq!(hazards(&now, &seen(Some(1)), &terms(UsersTerm::Align)), gone);
        assert_eq!(hazards(&now, &seen(Some(0)), &terms(UsersTerm::Align)), BTreeSet::new());
        assert_eq!(hazards(&now, &seen(Some(1)), &terms(UsersTerm::Add)), BTreeSet::new());
    }
}

#[test]
fn what_is_hidden_stops_plans_about_users_alone() {
    for (now, seen) in one_of_each() {
        let (want, mut seen) = (wanting(&now), with_users(&now, &seen, &less(), Some(0)));
        for node in now.layout.members() {
            let hidden = SeenUsers::Hidden("acl|cat".to_owned());
            change(&mut seen, node, |report| report.users = Some(hidden));
        }
        let plan = |users| forecast(&ask(&want, &seen, &terms(users))).blockers;
        assert_eq!(plan(UsersTerm::Add), vec![]);
        assert!(plan(UsersTerm::Align)[0].why.contains("+acl|cat"));
        let told = super::drift::differences(&want, &seen);
        assert!(told.iter().any(|why| why.contains("+acl|cat")), "{told:?}");
    }
}

#[test]
fn whoever_leaves_loses_the_user() {
    for (now, seen) in one_of_each() {
        let settled = with_users(&now, &seen, &UserChange::default(), Some(3));
        let want = wanting(&now);
        let replica =
            now.layout.members().into_iter().find(|node| {
                settled.report(node).is_some_and(|report| report.role == Role::Replica)
            });
        let node = replica.unwrap().clone();
        let leaves = amend(&RemoveReplicaIntent { node: node.clone() }, &want, &settled).unwrap();
        let dissolved = amend(&DissolveIntent {}, &want, &settled).unwrap();
        for (amended, without) in
            [(leaves, vec![&node]), (dissolved, now.layout.members().into_iter().collect())]
        {
            let (want, terms) = after(&want, amended);
            let plan = forecast(&ask(&want, &settled, &terms));
            assert_eq!(plan.blockers, vec![]);
            assert!(plan.hazards().iter().all(|hazard| !hazard.id.starts_with("user_")));
            for node in without {
                assert!(!plan.world.marks.contains(&mark(node)), "{node}");
                let users = plan.world.report(node).unwrap().users.clone();
                assert!(matches!(users, Some(SeenUsers::Shown(users)) if users.given.is_empty()));
            }
        }
    }
}

#[test]
fn an_outage_does_not_wait_for_consent_to_what_users_lose() {
    let (now, seen) = made(2, 3);
    let (want, seen) = (wanting(&now), with_users(&now, &seen, &less(), Some(1)));
    let term = |seen: &Observation| amend(&RepairIntent {}, &want, seen).unwrap().terms.users;
    assert_eq!(term(&seen), UsersTerm::Align);
    let mut dead = seen.clone();
    let leads = |node: &&&Address| seen.report(node).unwrap().role == Role::Primary;
    let members = now.layout.members();
    super::drain::silence(&mut dead, members.iter().find(leads).unwrap());
    assert_eq!(term(&dead), UsersTerm::Add);
}
