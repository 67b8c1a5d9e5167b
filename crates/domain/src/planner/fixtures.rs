//! Blank nodes for the tests of the planner and for the benchmarks of single functions.

use std::collections::BTreeMap;

use crate::model::id::ShardId;
use crate::model::{Address, ClusterNodeId, Flavor, NodeKind, NodeSpec, SlotSet, Spec, Version};
use crate::observed::marks::DeposedMark;
use crate::observed::statistics::Statistics;
use crate::observed::{
    ClusterView, Memory, Observation, Peer, Persistence, Replication, Report, Role, Sighting,
};

/// The `n`th of many nodes.
#[must_use]
pub fn node(n: u16, zone: &str) -> NodeSpec {
    NodeSpec {
        address: format!("10.0.{}.{}:7000", n / 250, n % 250 + 1).parse().expect("an address"),
        zone: zone.to_owned(),
        host: None,
    }
}

/// A cluster as a request has it.
#[must_use]
pub fn spec(shards: u16, replicas: u16, nodes: Vec<NodeSpec>) -> Spec {
    let json = serde_json::json!({
        "mode": "cluster", "shards": shards, "replicas_per_shard": replicas, "nodes": nodes,
    });
    serde_json::from_value(json).expect("a spec")
}

/// A node that was just started.
#[must_use]
pub fn blank(address: &Address, keys: u64) -> Report {
    let id = ClusterNodeId(format!("{:0>40}", address.to_string().replace(['.', ':'], "0")));
    let me = Peer {
        address: Some(address.clone()),
        bus_port: None,
        role: Role::Primary,
        primary: None,
        epoch: 0,
        linked: true,
        suspect: false,
        failed: false,
        handshake: false,
        slots: SlotSet::empty(),
    };
    Report {
        observed_at: chrono::DateTime::UNIX_EPOCH,
        kind: NodeKind::Data,
        flavor: Flavor::Redis,
        version: Version::new(7, 0, 15),
        run_id: address.to_string(),
        uptime_seconds: 10,
        loading: false,
        role: Role::Primary,
        replication: Replication::default(),
        memory: Memory::default(),
        persistence: Persistence::default(),
        statistics: Statistics::default(),
        recurring_errors: BTreeMap::new(),
        paused_since: None,
        connect_error: None,
        started_beside: None,
        forgot_replica_role: false,
        keys,
        functions: false,
        modules: Default::default(),
        libraries: None,
        connected_clients: 1,
        cluster_enabled: true,
        sentinel: None,
        cluster: Some(ClusterView {
            my_id: id.clone(),
            state_ok: false,
            my_epoch: 0,
            current_epoch: 0,
            peers: [(id, me)].into(),
            open: vec![],
            health: [].into(),
            jobs: vec![],
            trims: false,
            movers: vec![],
            moved_by_others_at: None,
        }),
        settings: [
            ("cluster-node-timeout".to_owned(), "15000".to_owned()),
            ("cluster-allow-replica-migration".to_owned(), "yes".to_owned()),
            ("repl-diskless-sync-delay".to_owned(), "5".to_owned()),
        ]
        .into(),
        settings_error: None,
        has_config_file: Some(true),
        has_replication_login: false,
        replication_login_as_wanted: None,
        requires_login: false,
        rights: None,
        passwords: None,
        users: None,
        contact: None,
        certificate_ends: None,
        authority_ends: None,
        user_names: None,
        user_logins: [].into(),
        default_user: None,
        sent_login: None,
        unknown_commands: vec![],
        refuses_replication_login: None,
        sentinels_lack: None,
        foreign_keys: None,
        bus_reachable: Some(true),
    }
}

/// All nodes of a spec, just started, each with so many keys.
#[must_use]
pub fn world(spec: &Spec, keys: u64) -> Observation {
    let sight =
        |n: &NodeSpec| (n.address.clone(), Sighting::Seen(Box::new(blank(&n.address, keys))));
    Observation { nodes: spec.nodes().iter().map(sight).collect(), ..Observation::default() }
}

/// The mark of a primary that was deposed without force, and of which nothing is known since.
#[must_use]
pub fn just_deposed(shard: ShardId, successor: Address, run_id: String) -> DeposedMark {
    DeposedMark {
        shard,
        successor,
        run_id,
        replid: String::new(),
        offset: 0,
        forced: false,
        outside_replicas: vec![],
        last_run_id: None,
        last_seen_at: None,
        last_replid: None,
        successor_keys: None,
        successor_run_id: None,
        from_backup: false,
        served_alone: false,
        last_keys: None,
        successor_emptied: false,
    }
}
