//! The procedure's texts and commands use the first shard's nodes as their example.

use serde::Serialize;
use serde_json::{Value, json};
use utoipa::ToSchema;

use crate::advice::request::Needs;
use crate::advice::topology::Proposal;
use crate::model::hazard::lost_writes;
use crate::model::{Address, Mode, Topology};

/// Something that a person does: over the API, or by hand.
#[derive(Debug, Clone, PartialEq, Serialize, ToSchema)]
pub struct ProcedureTask {
    pub text: String,
    pub api: Option<ApiCall>,
    /// The same at a shell. It reads the password from REDISCLI_AUTH.
    pub command: Option<String>,
}

#[derive(Debug, Clone, PartialEq, Serialize, ToSchema)]
pub struct ApiCall {
    pub method: String,
    pub path: String,
    #[schema(value_type = Option<Object>)]
    pub body: Option<Value>,
}

pub(crate) struct Example<'a> {
    pub(super) needs: &'a Needs,
    pub(super) topology: &'a Topology,
    pub(super) mode: Mode,
    pub(super) primary: Option<&'a Address>,
    pub(super) replica: Option<&'a Address>,
    pub(super) sentinel: Option<&'a Address>,
    /// The zone of the primary.
    pub(super) zone: Option<&'a str>,
}

impl<'a> Example<'a> {
    pub(super) fn of(needs: &'a Needs, proposal: &'a Proposal) -> Self {
        let topology = &proposal.topology;
        let shards = topology.layout.shards();
        let members = shards.first().map_or(&[][..], |(shard, _)| &shard.members);
        let (primary, replica) = (members.first(), members.get(1));
        let places = topology.places();
        Self {
            needs,
            topology,
            mode: topology.spec.mode(),
            primary,
            replica,
            sentinel: topology.layout.sentinels().first(),
            zone: primary.and_then(|p| places.get(p).map(|place| place.zone.as_str())),
        }
    }

    pub(super) fn path(&self, below: &str) -> String {
        format!("/v1/topologies/{}{below}", self.needs.name)
    }

    pub(super) fn get(&self, below: &str) -> Option<ApiCall> {
        Some(ApiCall { method: "GET".to_owned(), path: self.path(below), body: None })
    }

    pub(super) fn post(&self, below: &str, body: Value) -> Option<ApiCall> {
        Some(ApiCall { method: "POST".to_owned(), path: self.path(below), body: Some(body) })
    }

    pub(super) fn failover(&self, to: Option<&Address>, method: &str) -> Option<ApiCall> {
        let mut intent = json!({ "kind": "failover", "method": method });
        match self.primary {
            Some(primary) if self.mode == Mode::Cluster => intent["node"] = json!(primary),
            Some(_) | None => intent["shard"] = json!("0"),
        }
        if let Some(to) = to {
            intent["to"] = json!(to);
        }
        let options = match (method, self.primary) {
            ("graceful", _) | (_, None) => json!({ "accept_hazard": "write_pause" }),
            (_, Some(from)) => json!({ "accept": [lost_writes(from)] }),
        };
        self.post("/plans", json!({ "intent": intent, "plan": options }))
    }

    /// A `redis-cli` or `valkey-cli` command line for a node.
    pub(super) fn cli(&self, node: Option<&Address>, words: &str) -> Option<String> {
        let node = node?;
        let program = self.needs.software.cli();
        let tls = if self.needs.tls { " --tls --cacert ca.crt" } else { "" };
        Some(format!("{program} -h {} -p {}{tls} {words}", node.host(), node.port()))
    }
}

pub(super) fn node_name(node: Option<&Address>) -> String {
    node.map_or_else(|| "a replica".to_owned(), ToString::to_string)
}

pub(super) fn seconds(ms: u64) -> String {
    format!("{:.1}", ms as f64 / 1000.0)
}
