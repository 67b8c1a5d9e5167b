//! Examples of bodies, which work as they stand on the deployments that the manual creates: `orders` is a cluster of six
//! nodes, `carts` is watched by Sentinels. The page at `/docs` shows each as a command.

use serde_json::{Value, json};

/// What an example is called, what it does, on which deployment, and the body.
type Example = (&'static str, &'static str, &'static str, Value);

const BODY: &str = "/requestBody/content/application~1json";

/// One for each kind of intent that can be submitted.
fn intents() -> Vec<Example> {
    let orders = |kind, what, fields| (kind, what, "orders", fields);
    let carts = |kind, what, fields| (kind, what, "carts", fields);
    let new = json!({ "address": "127.0.0.1:7107", "zone": "a" });
    let other = json!({ "address": "127.0.0.1:7108", "zone": "b" });
    let both = json!([new, other]);
    let mut all = vec![
        orders("repair", "Make the nodes as they are wanted", json!({})),
        orders("failover", "Have a replica take over", json!({ "node": "127.0.0.1:7101" })),
        orders("add_replica", "Add a replica", json!({ "shard": "1", "node": new })),
        orders("remove_replica", "Take a replica out", json!({ "node": "127.0.0.1:7104" })),
        orders("replace_node", "Replace a node", json!({ "node": "127.0.0.1:7101", "with": new })),
        orders(
            "replace_shard",
            "Replace a shard that is lost",
            json!({ "shard": "1", "with": both }),
        ),
        orders("drill", "Rehearse a failover", json!({ "how": "hand_over" })),
        orders("drain", "Free a zone for work on it", json!({ "zone": "a" })),
        orders("undrain", "Use the zone again", json!({ "zone": "a" })),
        orders("move_primaries", "Have primaries where the spec prefers them", json!({})),
        orders(
            "rolling_restart",
            "Restart a node, and say when it is its turn",
            json!({ "nodes": ["127.0.0.1:7104"], "how": "wait_for_operator" }),
        ),
        orders(
            "upgrade",
            "Bring all nodes to another version",
            json!({ "to": "7.2.5", "how": "wait_for_operator" }),
        ),
        orders(
            "rotate_credential",
            "Give the nodes another password",
            json!({ "role": "admin", "to": "orders-admin-2" }),
        ),
        orders(
            "reshard",
            "Move slots",
            json!({ "moves": [{ "from": "0", "to": "1", "slots": "0-99" }], "max_latency_ms": 5 }),
        ),
        orders("rebalance", "Spread the keys evenly", json!({ "by": "keys" })),
        orders("add_shard", "Add a shard", json!({ "nodes": both })),
        orders("remove_shard", "Take that shard out again", json!({ "shard": "3" })),
        orders("apply_settings", "Change a setting", json!({ "settings": { "maxmemory": "2gb" } })),
        orders("rotate_certificates", "Have nodes load renewed certificates", json!({})),
        orders(
            "restore",
            "Bring some keys back from the newest backup",
            json!({ "keys": ["cart:*"], "existing": "keep" }),
        ),
        orders("cut_over", "Let a copy take over from its source", json!({ "method": "graceful" })),
        orders("accept_drift", "Want what is seen", json!({})),
        orders("revert", "Go back to the first version", json!({ "version": 1 })),
        orders("dissolve", "Make blank nodes of it", json!({})),
        carts("remove_sentinel", "Take a Sentinel out", json!({ "node": "127.0.0.1:27113" })),
        carts(
            "add_sentinel",
            "Add a Sentinel",
            json!({ "node": { "address": "127.0.0.1:27114", "zone": "a" } }),
        ),
    ];
    for (kind, _, _, fields) in &mut all {
        fields["kind"] = json!(kind);
        *fields = json!({ "intent": fields.take() });
    }
    all
}

/// Numbered nodes in the zones a, b and c.
fn nodes(first: u16, count: u16) -> Value {
    let zones = ["a", "b", "c"].into_iter().cycle();
    let node = |(n, zone)| json!({ "address": format!("127.0.0.1:{}", first + n), "zone": zone });
    (0..count).zip(zones).map(node).collect()
}

fn topologies() -> Vec<Example> {
    let cluster =
        json!({ "mode": "cluster", "shards": 3, "replicas_per_shard": 1, "nodes": nodes(7101, 6) });
    let replication = json!({ "mode": "replication", "replicas": 1, "nodes": nodes(7121, 2) });
    let sentinel = json!({ "mode": "sentinel", "replicas": 2, "nodes": nodes(7111, 3),
                           "master_name": "carts", "sentinels": nodes(27111, 3) });
    let new = |name, spec| json!({ "name": name, "spec": spec });
    vec![
        ("cluster", "A cluster", "orders", new("orders", cluster)),
        ("replication", "A primary with a replica", "sessions", new("sessions", replication)),
        ("sentinel", "The same with Sentinels", "carts", new("carts", sentinel)),
    ]
}

/// Puts the examples into the document.
pub fn add(document: &mut Value) {
    let operations: [(&str, Vec<Example>); 4] = [
        ("/paths/~1v1~1topologies/post", topologies()),
        ("/paths/~1v1~1topologies~1preview/post", topologies()),
        ("/paths/~1v1~1topologies~1{name}~1plans/post", intents()),
        ("/paths/~1v1~1topologies~1{name}~1plans~1preview/post", intents()),
    ];
    for (operation, examples) in operations {
        let Some(content) = document.pointer_mut(&format!("{operation}{BODY}")) else { continue };
        for (name, what, topology, body) in examples {
            content["examples"][name] =
                json!({ "summary": what, "value": body, "x-topology": topology });
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::domain::operations::Intent;

    #[test]
    fn every_intent_has_an_example() {
        let examples = intents();
        let shown: BTreeSet<&str> = examples.iter().map(|(kind, ..)| *kind).collect();
        // These are asked for by POST and PUT of a topology.
        let own = ["create", "replace_spec"];
        let kinds = Intent::KINDS.iter().copied().filter(|kind| !own.contains(kind));
        assert_eq!(shown, kinds.collect(), "add an example to http/openapi/examples.rs");
        for (kind, _, _, body) in examples {
            let read = crate::http::intents::read_intent(body["intent"].clone());
            assert_eq!(read.unwrap().kind(), kind);
        }
    }
}
