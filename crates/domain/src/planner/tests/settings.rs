//! Settings that cost something.

use super::drain::{after, silence};
use super::without_cluster::lead;
use super::*;
use crate::observed::report::Attached;
use crate::operations::ApplySettingsIntent;
use crate::planner::eased_limits::{eased_limits, unchanged_limits};

#[test]
fn a_limit_that_is_not_met_needs_consent() {
    let (now, mut seen) = made(1, 2);
    let primary = lead(&now, &seen);
    change(&mut seen, &primary, |r| {
        (r.memory.used_bytes, r.replication.connected_replicas) = (16 << 20, 1);
        r.settings.extend(
            ["maxmemory", "min-replicas-to-write"].map(|name| (name.to_owned(), "0".to_owned())),
        );
    });
    let hazards = |name: &str, value: &str, seen: &Observation| {
        let settings = [(name.to_owned(), value.to_owned())].into();
        let amended = amend(&ApplySettingsIntent { settings, how: None }, &now, seen).unwrap();
        let (want, terms) = after(&now, amended);
        let plan = forecast(&ask(&want, seen, &terms));
        plan.hazards().into_iter().map(|hazard| hazard.id).collect::<Vec<_>>()
    };
    assert!(hazards("maxmemory", "4gb", &seen).is_empty());
    assert!(hazards("min-replicas-to-write", "1", &seen).is_empty());
    assert_eq!(hazards("min-replicas-to-write", "2", &seen), [format!("outage:{primary}")]);
    assert_eq!(hazards("maxmemory", "4", &seen), [format!("outage:{primary}")]);
    change(&mut seen, &primary, |r| r.memory.evicts = true);
    assert_eq!(hazards("maxmemory", "4", &seen), [format!("evict:{primary}")]);

    // A lag of 0 switches the demand for replicas off, and any other switches it on.
    let mut set = |name: &str, value: &str| {
        change(&mut seen, &primary, |r| _ = r.settings.insert(name.to_owned(), value.to_owned()));
        seen.clone()
    };
    assert!(hazards("min-replicas-to-write", "2", &set("min-replicas-max-lag", "0")).is_empty());
    let switched_on = hazards("min-replicas-max-lag", "10", &set("min-replicas-to-write", "2"));
    assert_eq!(switched_on, [format!("outage:{primary}")]);
}

#[test]
fn a_demand_for_replicas_that_was_lifted_along_with_its_lag_does_not_return_unasked() {
    let (mut now, mut seen) = made(1, 2);
    let primary = lead(&now, &seen);
    let both = |least: &str, lag: &str| {
        [("min-replicas-to-write", least), ("min-replicas-max-lag", lag)]
            .map(|(name, value)| (name.to_owned(), value.to_owned()))
    };
    now.spec = now.spec.with_settings(both("2", "10").into());
    change(&mut seen, &primary, |r| {
        (r.keys, r.replication.connected_replicas) = (5, 1);
        r.settings.extend(both("0", "0"));
    });
    let unchanged_limits = unchanged_limits(&now.spec, &now.spec);
    let spared = eased_limits(&now, &Terms { unchanged_limits, ..Terms::default() }, &seen);
    assert_eq!(Vec::from_iter(spared.keys()), ["min-replicas-max-lag", "min-replicas-to-write"]);

    let settings = [("min-replicas-to-write".to_owned(), "3".to_owned())].into();
    let amended = amend(&ApplySettingsIntent { settings, how: None }, &now, &seen).unwrap();
    let (want, terms) = after(&now, amended);
    let hazards = forecast(&ask(&want, &seen, &terms)).hazards();
    assert!(hazards.iter().any(|hazard| hazard.id == format!("outage:{primary}")), "{hazards:?}");
}

#[test]
fn a_lag_that_was_raised_for_a_slow_replica_is_not_set_back_unasked() {
    let (mut now, mut seen) = made(1, 2);
    let primary = lead(&now, &seen);
    let both = |lag: &str| {
        [("min-replicas-to-write", "1"), ("min-replicas-max-lag", lag)]
            .map(|(name, value)| (name.to_owned(), value.to_owned()))
    };
    now.spec = now.spec.with_settings(both("10").into());
    let address = seen.nodes.keys().find(|node| **node != primary).unwrap().clone();
    silence(&mut seen, &address);
    let slow = Attached {
        address,
        listed_as: None,
        state: "online".to_owned(),
        offset: 0,
        lag_seconds: 40,
    };
    change(&mut seen, &primary, |r| {
        (r.keys, r.replication.connected_replicas, r.replication.replicas) = (5, 1, vec![slow]);
        r.settings.extend(both("3600"));
    });
    let unchanged_limits = unchanged_limits(&now.spec, &now.spec);
    let spared = eased_limits(&now, &Terms { unchanged_limits, ..Terms::default() }, &seen);
    assert_eq!(Vec::from_iter(spared.keys()), ["min-replicas-max-lag"]);
}

#[test]
fn a_rewrite_needs_consent_for_each_module_and_user_that_may_come_from_another_file() {
    let (now, seen) = made(1, 2);
    let node = lead(&now, &seen);
    let ask_for = |seen: &Observation| {
        let settings = [("slowlog-max-len".to_owned(), "7".to_owned())].into();
        let amended = amend(&ApplySettingsIntent { settings, how: None }, &now, seen).unwrap();
        let (want, terms) = after(&now, amended);
        let plan = forecast(&ask(&want, seen, &terms));
        (plan.hazards().into_iter().map(|hazard| hazard.id).collect::<Vec<_>>(), plan.world)
    };
    let with = |module: &str, user: &str, acl_file: &str| {
        let mut seen = seen.clone();
        change(&mut seen, &node, |report| {
            report.modules = [module.to_owned()].into();
            report.user_names = Some([user.to_owned()].into());
            report.settings.insert("aclfile".to_owned(), acl_file.to_owned());
        });
        seen
    };
    let hazard = [format!("rewrite:{node}")];
    assert!(ask_for(&with("vectorset", "default", "")).0.is_empty());
    assert!(ask_for(&with("lua", "shop", "users.acl")).0.is_empty());
    assert_eq!(ask_for(&with("lua", "shop", "")).0, hazard);
    let (asked, accepted) = ask_for(&with("ReJSON", "default", ""));
    assert_eq!(asked, hazard);

    for (user, run_id, asks) in
        [("shop", None, 0), ("default", Some("2"), 0), ("shop", Some("2"), 1)]
    {
        let mut later = with("ReJSON", user, "");
        later.rewrite_clearances.clone_from(&accepted.rewrite_clearances);
        change(&mut later, &node, |report| report.run_id.extend(run_id));
        assert_eq!(ask_for(&later).0.len(), asks, "{user} {run_id:?}");
    }
}
