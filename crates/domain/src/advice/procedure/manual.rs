//! The operator's tasks: preparation, manual failover, verification and failback.

use serde_json::json;

use super::example::{ApiCall, Example, ProcedureTask, node_name, seconds};
use crate::model::Mode;

impl Example<'_> {
    pub(super) fn preparation(&self) -> Vec<ProcedureTask> {
        let names = &self.needs.credentials;
        let Some(name) = &names.admin else { return vec![] };
        let watch =
            names.sentinel.as_ref().filter(|other| self.mode == Mode::Sentinel && *other != name);
        let sentinels = watch.map_or(String::new(), |other| {
            format!("; those to Sentinels need the password of {other} in it")
        });
        vec![ProcedureTask {
            text: format!(
                "The commands below read the password of the credential {name} from REDISCLI_AUTH{sentinels}; where a credential has a user name, add --user NAME"
            ),
            api: None,
            command: Some("read -rs REDISCLI_AUTH && export REDISCLI_AUTH".to_owned()),
        }]
    }

    pub(super) fn manual(&self) -> Vec<ProcedureTask> {
        let (primary, replica) = (self.primary, self.replica);
        if replica.is_none() {
            return vec![ProcedureTask {
                text: format!(
                    "Bring {} back with its data: no shard has a replica to promote. Add some before anything fails (the intent add_replica)",
                    node_name(primary)
                ),
                api: self.get("/findings"),
                command: None,
            }];
        }
        let mut tasks = vec![ProcedureTask {
            text: format!(
                "Hand over before a maintenance, while {} lives: nothing is lost{}",
                node_name(primary),
                match self.mode {
                    Mode::Sentinel =>
                        " (by hand, with sentinel failover, the old primary would take writes for up to ten seconds more, and lose them)",
                    Mode::Replication =>
                        ". By hand, the other replicas have to be told of it, too (replicaof)",
                    Mode::Cluster => "",
                }
            ),
            api: self.failover(replica, "graceful"),
            command: match self.mode {
                Mode::Cluster => self.cli(replica, "cluster failover"),
                // `SENTINEL FAILOVER` leaves the old primary writable for about ten seconds.
                Mode::Sentinel => None,
                Mode::Replication => {
                    let to = replica
                        .map(|r| format!("failover to {} {} timeout 5000", r.host(), r.port()));
                    to.and_then(|words| self.cli(primary, &words))
                }
            },
        }];
        let forced = match self.mode {
            Mode::Cluster => self.cli(replica, "cluster failover force"),
            Mode::Sentinel => {
                self.cli(self.sentinel, &format!("sentinel failover {}", self.needs.name))
            }
            Mode::Replication => self.cli(replica, "replicaof no one"),
        };
        tasks.push(ProcedureTask {
            text: format!(
                "Promote a replica when {} is dead and nothing has taken its place: what was not replicated is lost, so the plan names that loss, and `accept` is the consent to it. Reeve chooses the replica; without Reeve, compare their offsets first (info replication)",
                node_name(primary),
            ) + if self.mode == Mode::Replication {
                ". By hand, the other replicas have to be told of it, too (replicaof)"
            } else {
                ""
            },
            api: self.failover(None, "force"),
            command: forced,
        });
        if self.mode == Mode::Cluster {
            tasks.push(ProcedureTask {
                text: "Only where the majority of the primaries is gone for good: promote without votes. Make sure first that the lost side cannot come back and serve".to_owned(),
                api: self.failover(None, "takeover"),
                command: self.cli(replica, "cluster failover takeover"),
            });
        }
        tasks
    }

    pub(super) fn verification(&self) -> Vec<ProcedureTask> {
        let mut tasks = vec![
            ProcedureTask {
                text: "The phase is steady, each shard has one primary, each replica is online"
                    .to_owned(),
                api: self.get(""),
                command: self.cli(self.primary, "info replication"),
            },
            ProcedureTask {
                text: "Clients are told the new primary".to_owned(),
                api: self.get("/endpoints"),
                command: match self.mode {
                    Mode::Cluster => self.cli(self.primary, "cluster nodes"),
                    Mode::Sentinel => self.cli(
                        self.sentinel,
                        &format!("sentinel get-master-addr-by-name {}", self.needs.name),
                    ),
                    Mode::Replication => self.cli(self.replica, "role"),
                },
            },
        ];
        match self.mode {
            Mode::Cluster => tasks.push(ProcedureTask {
                text: "All 16384 slots are served".to_owned(),
                api: self.get("/slots"),
                command: self.cli(self.primary, "cluster info"),
            }),
            Mode::Sentinel => tasks.push(ProcedureTask {
                text: "A quorum and a majority of the Sentinels can be reached, from each of them"
                    .to_owned(),
                api: None,
                command: self.cli(self.sentinel, &format!("sentinel ckquorum {}", self.needs.name)),
            }),
            Mode::Replication => {}
        }
        tasks.push(ProcedureTask {
            text: "What happened when, with both addresses".to_owned(),
            api: Some(ApiCall {
                method: "GET".to_owned(),
                path: format!(
                    "/v1/events?topology={}&types=failover.*,primary.changed",
                    self.needs.name
                ),
                body: None,
            }),
            command: None,
        });
        tasks
    }

    pub(super) fn going_back(&self) -> Vec<ProcedureTask> {
        let hold = match self.mode {
            Mode::Cluster => format!(
                "Wait {} s after a failover (four node timeouts and one second): voters refuse the same shard sooner. Then hand the shard back",
                seconds((self.needs.assume.node_timeout_ms * 4.0) as u64 + 1_000)
            ),
            Mode::Sentinel => "Wait until all Sentinels name the same primary and the old one is an online replica: it follows a sibling at first, and Sentinels have it follow the new primary about a minute later (a plan with the intent repair does at once). Then hand it back".to_owned(),
            Mode::Replication => "Wait until the old primary is an online replica. Then hand it back".to_owned(),
        };
        if self.replica.is_none() {
            return vec![];
        }
        let needed = match self.mode {
            Mode::Cluster => {
                "It is needed where too many primaries have come together in one zone (the finding crowded_primaries names the shard); else every member is as good as the others"
            }
            Mode::Sentinel | Mode::Replication => {
                "It is not needed: every member is as good as the others"
            }
        };
        vec![ProcedureTask {
            text: format!("{hold}. {needed}"),
            api: self.back(),
            command: match self.mode {
                Mode::Cluster => self.cli(self.primary, "cluster failover"),
                Mode::Sentinel | Mode::Replication => None,
            },
        }]
    }

    /// The failback to the original primary.
    pub(super) fn back(&self) -> Option<ApiCall> {
        let mut intent = json!({ "kind": "failover", "method": "graceful" });
        match self.replica {
            Some(replica) if self.mode == Mode::Cluster => intent["node"] = json!(replica),
            Some(_) | None => intent["shard"] = json!("0"),
        }
        if let Some(primary) = self.primary {
            intent["to"] = json!(primary);
        }
        let options = json!({ "accept_hazard": "write_pause" });
        self.post("/plans", json!({ "intent": intent, "plan": options }))
    }
}
