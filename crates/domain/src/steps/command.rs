//! The commands that change a node, as data: what a preview shows is what will be sent.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::model::text::shell_word;
use crate::model::{
    AclUser, Address, Capabilities, ClusterNodeId, CredentialRole, FailoverMethod, MovedBy, SlotSet,
};
use crate::observed::report::NOBODY;

/// One command to one node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Command {
    pub node: Address,
    pub verb: Verb,
}

/// What can be sent to change a node; there is no other way.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Verb {
    ConfigSet {
        name: String,
        value: String,
    },
    /// Sets all or none, for settings that have to fit each other. Servers before 7.0 take only one.
    ConfigSetTogether(BTreeMap<String, String>),
    ConfigRewrite,
    /// Sets `masteruser` and `masterauth` to the topology's replication credential, which only the
    /// adapter knows.
    SetReplicationLogin,
    SetConfigEpoch(u64),
    AddSlots(SlotSet),
    /// Tells the node that another one owns a slot. An import of that slot stays open.
    SetSlotOwner(u16, ClusterNodeId),
    /// Ends the import or migration of a slot, without changing its owner.
    SetSlotStable(u16),
    /// The adapter resolves the host first, since `CLUSTER MEET` takes IP literals only. The bus
    /// port is given only if it is not the default.
    Meet(Address, Option<u16>),
    Replicate(ClusterNodeId),
    /// Makes the node forget a peer, and ban it for a minute.
    Forget(ClusterNodeId),
    /// Promotes a cluster replica. `OK` only means that the attempt has started.
    Failover(FailoverMethod),
    /// Gives the node a greater epoch than all that it knows, unless it has the greatest.
    BumpEpoch,
    /// Cancels atomic slot migrations (Valkey 9, Redis 8.4).
    CancelSlotJobs,
    /// Asks the node for its id, on the same connection, and sends the commands after this one only if it
    /// is the expected one: since the look, the address may have been given to another node.
    Confirm(ClusterNodeId),
    FlushAll,
    FlushFunctions,
    /// Ends the connections of all clients, so that they connect again and find the present primary.
    DropClients,
    /// Ends the connections of subscribers, who would wait in vain at a node that has left.
    DropSubscribers,
    /// Kills a replica's link to its primary. It reconnects at once with a partial resync.
    DropPrimaryLink,
    ResetHard,
    /// Makes a node outside of clusters a replica; its name is resolved by the node.
    ReplicaOf(Address),
    /// Promotes a non-cluster replica, which keeps its data.
    ReplicaOfNone,
    /// Makes a node outside of clusters a replica of [`NOBODY`], which reports show as following itself.
    ReplicaOfNobody,
    /// Pauses writes for at most this long.
    PauseWrites {
        ms: u64,
    },
    Unpause,
    /// Has a Sentinel watch a primary. The adapter resolves the host first, since Sentinels take IP
    /// literals unless they are told otherwise.
    Watch {
        name: String,
        primary: Address,
        quorum: u16,
    },
    SetWatch {
        name: String,
        option: String,
        value: String,
    },
    /// Sets a Sentinel's login for the data nodes, which only the adapter knows.
    SetWatchLogin(String),
    Unwatch(String),
    /// Has a Sentinel forget all that it knows of a deployment but the primary. It finds the replicas and
    /// the other Sentinels again.
    ResetWatch(String),
    /// Has a Sentinel make a replica the primary, without asking the others.
    FailOverWatch(String),
    FlushSentinelConfig,
    /// Adds a credential's password to its user. Only the adapter knows the name and password.
    AdmitPassword(CredentialRole),
    /// Removes all other passwords from a credential's user.
    EndOtherPasswords(CredentialRole),
    /// Makes a Sentinel use Reeve's Sentinel login for its peers.
    SetPeerLogin,
    /// Disables logins as a user, which keeps its passwords, rights and connections.
    DisableUser(String),
    EnableUser(String),
    /// Ends the connections of a user.
    DropClientsOf(String),
    /// Ends the subscriptions of a user.
    DropSubscribersOf(String),
    /// Resets a credential's user to these rights and to the passwords of its credentials. Only the
    /// adapter knows the name and passwords.
    GiveUser(AclUser),
    /// Deletes a user, and ends the connections that it has.
    RemoveUser(String),
    /// Saves the users to the ACL file, on nodes that have one.
    SaveUsers,
    /// Stops the process, which saves first if it uses persistence. There is no reply.
    Shutdown,
    /// Blocks the process for this many seconds, even if Reeve dies meanwhile. The reply comes
    /// afterwards.
    Freeze(u32),
}

/// A command as a preview shows it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ShownCommand {
    pub node: Address,
    /// As one would type it after `redis-cli`; secrets are `***`.
    pub command: String,
}

impl Command {
    #[must_use]
    pub fn new(node: &Address, verb: Verb) -> Self {
        Self { node: node.clone(), verb }
    }

    #[must_use]
    pub fn shown(&self, capabilities: Capabilities) -> ShownCommand {
        ShownCommand { node: self.node.clone(), command: self.verb.shown(capabilities) }
    }
}

/// Commands that are sent only if the node still has this identity.
pub(crate) fn confirmed(
    node: &Address,
    identity: Option<&ClusterNodeId>,
    verbs: impl IntoIterator<Item = Verb>,
) -> Vec<Command> {
    let confirm = identity.cloned().map(Verb::Confirm).into_iter();
    confirm.chain(verbs).map(|verb| Command::new(node, verb)).collect()
}

impl Verb {
    /// The words to send. Only the adapter knows the logins and the resolved addresses, and puts them in.
    #[must_use]
    pub fn words(&self, capabilities: Capabilities) -> Vec<String> {
        let words = |text: &str| text.split(' ').map(str::to_owned).collect::<Vec<_>>();
        match self {
            Self::ConfigSet { name, value } => {
                vec!["CONFIG".into(), "SET".into(), name.clone(), value.clone()]
            }
            Self::ConfigSetTogether(settings) => {
                let pairs = settings.iter().flat_map(|(name, value)| [name.clone(), value.clone()]);
                words("CONFIG SET").into_iter().chain(pairs).collect()
            }
            Self::ConfigRewrite => words("CONFIG REWRITE"),
            Self::SetReplicationLogin => words("CONFIG SET masteruser *** masterauth ***"),
            Self::SetConfigEpoch(epoch) => words(&format!("CLUSTER SET-CONFIG-EPOCH {epoch}")),
            Self::AddSlots(slots) if capabilities.slot_ranges => {
                let bounds = slots.ranges().iter().flat_map(|r| [r.first(), r.last()]);
                words("CLUSTER ADDSLOTSRANGE")
                    .into_iter()
                    .chain(bounds.map(|s| s.to_string()))
                    .collect()
            }
            Self::AddSlots(slots) => words("CLUSTER ADDSLOTS")
                .into_iter()
                .chain(slots.iter().map(|s| s.to_string()))
                .collect(),
            Self::SetSlotStable(slot) => words(&format!("CLUSTER SETSLOT {slot} STABLE")),
            Self::SetSlotOwner(slot, owner) => {
                words(&format!("CLUSTER SETSLOT {slot} NODE {owner}"))
            }
            Self::Meet(to, bus_port) => {
                let bus_port = bus_port.map(|port| format!(" {port}")).unwrap_or_default();
                words(&format!("CLUSTER MEET {} {}{bus_port}", to.host(), to.port()))
            }
            Self::Replicate(primary) => words(&format!("CLUSTER REPLICATE {primary}")),
            Self::Forget(id) => words(&format!("CLUSTER FORGET {id}")),
            Self::Failover(FailoverMethod::Graceful) => words("CLUSTER FAILOVER"),
            Self::Failover(FailoverMethod::Force) => words("CLUSTER FAILOVER FORCE"),
            Self::Failover(FailoverMethod::Takeover) => words("CLUSTER FAILOVER TAKEOVER"),
            Self::BumpEpoch => words("CLUSTER BUMPEPOCH"),
            Self::CancelSlotJobs => words(match capabilities.atomic_slots {
                Some(MovedBy::Target) => "CLUSTER MIGRATION CANCEL ALL",
                Some(MovedBy::Source) | None => "CLUSTER CANCELSLOTMIGRATIONS",
            }),
            Self::Confirm(_) => words("CLUSTER MYID"),
            // `ASYNC`, so that freeing memory does not block the node.
            Self::FlushAll => words("FLUSHALL ASYNC"),
            Self::FlushFunctions => words("FUNCTION FLUSH ASYNC"),
            Self::DropClients => words("CLIENT KILL TYPE normal"),
            Self::DropSubscribers => words("CLIENT KILL TYPE pubsub"),
            Self::DropPrimaryLink => words("CLIENT KILL TYPE master"),
            Self::ReplicaOf(to) => words(&format!("REPLICAOF {} {}", to.host(), to.port())),
            Self::ReplicaOfNone => words("REPLICAOF NO ONE"),
            Self::ReplicaOfNobody => words(&format!("REPLICAOF {NOBODY}")),
            Self::PauseWrites { ms } => words(&format!("CLIENT PAUSE {ms} WRITE")),
            Self::Unpause => words("CLIENT UNPAUSE"),
            Self::ResetHard => words("CLUSTER RESET HARD"),
            Self::Watch { name, primary, quorum } => {
                let (host, port) = (primary.host(), primary.port());
                words(&format!("SENTINEL MONITOR {name} {host} {port} {quorum}"))
            }
            Self::SetWatch { name, option, value } => {
                words(&format!("SENTINEL SET {name} {option} {value}"))
            }
            Self::SetWatchLogin(name) => {
                words(&format!("SENTINEL SET {name} auth-user *** auth-pass ***"))
            }
            Self::Unwatch(name) => words(&format!("SENTINEL REMOVE {name}")),
            Self::ResetWatch(name) => words(&format!("SENTINEL RESET {name}")),
            Self::FailOverWatch(name) => words(&format!("SENTINEL FAILOVER {name}")),
            Self::FlushSentinelConfig => words("SENTINEL FLUSHCONFIG"),
            Self::AdmitPassword(_) => words("ACL SETUSER *** >***"),
            Self::EndOtherPasswords(_) => words("ACL SETUSER *** resetpass >***"),
            Self::SetPeerLogin => words("SENTINEL CONFIG SET sentinel-user *** sentinel-pass ***"),
            Self::DisableUser(name) => {
                vec!["ACL".into(), "SETUSER".into(), name.clone(), "off".into()]
            }
            Self::EnableUser(name) => {
                vec!["ACL".into(), "SETUSER".into(), name.clone(), "on".into()]
            }
            Self::DropSubscribersOf(name) => {
                [words("CLIENT KILL TYPE pubsub USER"), vec![name.clone()]].concat()
            }
            Self::DropClientsOf(name) => {
                vec!["CLIENT".into(), "KILL".into(), "USER".into(), name.clone()]
            }
            Self::GiveUser(user) => {
                let rules = user.rules.split_whitespace().map(str::to_owned);
                words("ACL SETUSER *** reset resetchannels on #***")
                    .into_iter()
                    .chain(rules)
                    .collect()
            }
            Self::RemoveUser(name) => vec!["ACL".into(), "DELUSER".into(), name.clone()],
            Self::SaveUsers => words("ACL SAVE"),
            Self::Shutdown => words("SHUTDOWN"),
            Self::Freeze(seconds) => words(&format!("DEBUG SLEEP {seconds}")),
        }
    }

    /// The command as one shell-quoted line. Slots that must be listed individually use brace
    /// expansion.
    #[must_use]
    pub fn shown(&self, capabilities: Capabilities) -> String {
        if let Self::AddSlots(slots) = self
            && !capabilities.slot_ranges
        {
            let ranges = slots.ranges().iter();
            let ranges = ranges.map(|r| format!("{{{}..{}}}", r.first(), r.last()));
            return format!("CLUSTER ADDSLOTS {}", ranges.collect::<Vec<_>>().join(" "));
        }
        let words = self.words(capabilities);
        words.iter().map(|word| shell_word(word)).collect::<Vec<_>>().join(" ")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::node::{Flavor, Version};

    #[test]
    fn slots_are_given_as_the_version_can_take_them() {
        let verb = Verb::AddSlots("0-2,7".parse().unwrap());
        let v7 = Capabilities::of(Flavor::Redis, Version::new(7, 0, 0));
        let v6 = Capabilities::of(Flavor::Redis, Version::new(6, 2, 0));
        assert_eq!(verb.words(v7).join(" "), "CLUSTER ADDSLOTSRANGE 0 2 7 7");
        assert_eq!(verb.words(v6).join(" "), "CLUSTER ADDSLOTS 0 1 2 7");
        assert_eq!(verb.shown(v6), "CLUSTER ADDSLOTS {0..2} {7..7}");
    }
    #[test]
    fn what_is_shown_can_be_pasted() {
        let set =
            |value: &str| Verb::ConfigSet { name: "save".to_owned(), value: value.to_owned() };
        let shown = |value| set(value).shown(Capabilities::oldest());
        assert_eq!(shown("3600 1"), "CONFIG SET save \"3600 1\"");
        assert_eq!(shown(""), "CONFIG SET save \"\"");
        assert_eq!(shown("x; reboot"), "CONFIG SET save 'x; reboot'");
        let login = Verb::SetReplicationLogin.shown(Capabilities::oldest());
        assert_eq!(login, "CONFIG SET masteruser *** masterauth ***");
    }
}
