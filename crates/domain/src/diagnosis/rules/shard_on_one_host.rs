//! All members of a shard are on one host, although the topology has several.
//! `redis-cli --cluster create` or replica migration can cause this. A single-host topology is
//! assumed to be intentional.

use std::collections::BTreeSet;

use crate::diagnosis::prelude::*;
use crate::model::Shard;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let places = evidence.wanted.places();
    let all: BTreeSet<&str> = places.values().map(|place| place.machine()).collect();
    let shards = evidence.shards.iter().map(|state| &state.shard);
    let replicated = shards.filter(|shard| shard.members.len() > 1 && all.len() > 1);
    let together = replicated.filter_map(|shard| {
        let mut hosts = shard.members.iter().filter_map(|m| places.get(m)).map(|p| p.machine());
        let first = hosts.next()?;
        hosts.all(|host| host == first).then(|| finding(shard, first))
    });
    Some(together.collect())
}

fn finding(shard: &Shard, host: &str) -> Finding {
    Finding {
        severity: Severity::Info,
        title: format!("All members of shard {} are on one host", shard.index),
        detail: format!("When {host} fails, nobody has the data of shard {}", shard.index),
        evidence: json!({ "shard": shard.id, "host": host }),
        subject: Subject::shard(shard.id),
        remedy: remedy![
            "Put a node of another host in the place of a replica." => template("replace_node", None),
            "If the nodes do run on several hosts, name each one's `host` in the spec.",
        ],
    }
}
