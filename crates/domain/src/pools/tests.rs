use serde_json::{Value, json};

use super::*;
use crate::model::{NodeSpec, Refusal, Spec};

const MB: u64 = 1 << 20;

/// Free nodes of 100 MB, one for each letter, which is its zone.
fn stock(zones: &str, is_cluster: bool) -> Vec<PoolNode> {
    let node = |(i, zone): (usize, char)| PoolNode {
        place: NodeSpec::new(format!("10.0.0.{i}:6379").parse().unwrap(), zone.to_string()),
        is_cluster,
        capacity: 100 * MB,
        standing: Standing::Free,
    };
    zones.chars().enumerate().map(node).collect()
}

fn ordered(size: &str, stock: &[PoolNode]) -> Result<Spec, Refusal> {
    let sent = json!({ "pool": "shared", "size": size });
    let order: PoolOrder = serde_json::from_value(sent.clone()).unwrap();
    let spec: Spec =
        serde_json::from_value(order.first_spec(&sent, &Pool::default(), stock)?).unwrap();
    let nodes = choose(stock, &Demand::of(&spec))?.iter().map(|it| it.place.clone()).collect();
    Ok(spec.with_nodes(nodes, 1))
}

fn resized(spec: &Spec, size: &str) -> Result<Value, Refusal> {
    let mut new = json!(spec);
    new["size"] = json!(size);
    Ok(json!(changed(spec, serde_json::from_value(new).unwrap(), 100 * MB)?))
}

#[test]
fn a_shortage_says_where_nodes_are_free() {
    let mut stock = stock("aaab", false);
    let zones: Vec<_> =
        ordered("64mb", &stock).unwrap().nodes().iter().map(|n| n.zone.clone()).collect();
    assert_eq!(zones, ["a", "b"]);
    stock[3].standing = Standing::Used;
    assert!(ordered("64mb", &stock).unwrap_err().to_string().ends_with("3 in a, 0 in b"));
    assert!(ordered("1gb", &stock).unwrap_err().to_string().ends_with("largest holds 100.0 MB"));
}

#[test]
fn a_cluster_grows_by_memory_first_and_by_shards_then() {
    let spec = ordered("240mb", &stock("abcabcabcabc", true)).unwrap();
    for (size, shards, each) in [("300mb", 3, "100mb"), ("500mb", 5, "100mb"), ("304mb", 4, "80mb")]
    {
        let new = resized(&spec, size).unwrap();
        assert_eq!((&new["shards"], &new["settings"]["maxmemory"]), (&json!(shards), &json!(each)));
    }
    let single = ordered("64mb", &stock("ab", false)).unwrap();
    assert!(resized(&single, "101mb").unwrap_err().to_string().contains("`source`"));
}

#[test]
fn new_labels_do_not_evade_a_quota() {
    let quota =
        Quota { label: "team".into(), size: Some("100mb".into()), topologies: None, nodes: None };
    let holding = |topology: &str, team: &str, size: u64| Holding {
        topology: topology.into(),
        labels: [("team".into(), team.into())].into(),
        size: size * MB,
        nodes: 2,
    };
    let held = [holding("one", "shop", 60), holding("two", "shop", 60)];
    assert!(quota.refuse_beyond(&held, &holding("two", "shop", 50)).is_ok());
    assert!(quota.refuse_beyond(&held, &holding("two", "other", 70)).is_err());
    assert!(quota.refuse_beyond(&held, &holding("three", "other", 70)).is_ok());
}
