//! What went wrong on a node, and whether to try again.
//!
//! Source of the error words: `redis/redis` 7.0 and the Redis Cluster specification; reference
//! codes E501 to E506 are Reeve's own, each with a page under `/errors`.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::node::Address;

/// A failed command, as plans and problems show it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Fault {
    /// The error's first word as the server said it (`CLUSTERDOWN`), or Reeve's own word
    /// (`unreachable`, `no_reply`).
    pub code: String,
    pub message: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<Address>,
}

/// Whether the same command may be sent again.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Retry {
    /// After a backoff, up to the policy's retry limit.
    Later,
    /// It would fail again: somebody must change something first.
    Never,
}

/// Nothing listens there, or the connection broke before the command was sent.
pub const UNREACHABLE: &str = "unreachable";
/// The command was sent and no reply came: it may have run, or may still run.
pub const NO_REPLY: &str = "no_reply";
/// How a server without a password refuses a login, with the general code `ERR`.
pub const HAS_NO_PASSWORD: &str = "without any password configured";
/// The code of a fault that passes by itself. Servers use it too.
pub const TRY_AGAIN: &str = "TRYAGAIN";
/// The node expects TLS, but the topology is not configured for it.
pub const WANTS_TLS: &str = "wants_tls";
/// TLS failed: a certificate was rejected, or only one side uses TLS.
pub const TLS_FAILED: &str = "tls_failed";
/// What the message of [`TLS_FAILED`] says of a node whose own certificate has expired.
pub const CERTIFICATE_EXPIRED: &str = "its certificate has expired";

/// A different node than expected answers at the address; the command was not sent.
pub const ANOTHER_NODE: &str = "another_node";

/// The node's address is outside of the networks of the credential that would be sent there.
pub const CREDENTIAL_NOT_ALLOWED: &str = "credential_not_allowed";

/// The primary has changed since the last look.
pub const ROLE_CHANGED: &str = "role_changed";

/// A node cannot persist its role, so it would restart with the wrong one.
pub const ROLE_NOT_WRITTEN: &str = "role_not_written";
/// A restart could leave a node without its keys.
pub const WOULD_BE_EMPTIED: &str = "would_be_emptied";

/// A node cannot load its new certificates, or is not trusted with them.
pub const CERTIFICATE_REFUSED: &str = "certificate_refused";

/// A primary was taken down for a drill, and no other node took its place.
pub const NOBODY_TOOK_OVER: &str = "nobody_took_over";

/// No replica could connect to a new primary that needs replicas to take writes, so it handed back.
pub const SUCCESSOR_UNREACHABLE: &str = "successor_unreachable";

/// The copy that a preview has promised before a loss cannot be made.
pub const NO_SAFETY_COPY: &str = "no_safety_copy";

/// The data of a restore cannot be read or written.
pub const RESTORE_FAILED: &str = "restore_failed";
/// A copy could not take over from its source.
pub const CUT_OVER_FAILED: &str = "cut_over_failed";

/// A slot has moved although its old owner still holds keys of it.
pub const KEYS_LEFT_BEHIND: &str = "keys_left_behind";

/// A server aborted an atomic slot migration.
pub const SLOT_JOB_FAILED: &str = "slot_job_failed";
/// What the message of [`SLOT_JOB_FAILED`] says of a target whose users keep the job out.
pub const REFUSES_SLOT_JOB: &str = "refuses a slot migration from";
/// What it says of a job that has missed its deadline.
pub const SLOT_JOB_STALLED: &str = "has sent no key";
/// Fragments of such a message that tell of a login or a right.
const WORDS_FOR_REFUSED_JOB: [&str; 5] =
    [REFUSES_SLOT_JOB, "NOPERM", "NOAUTH", "WRONGPASS", "Failed to AUTH"];

/// A node has no memory left for keys that are to move there.
pub const TARGET_FULL: &str = "target_full";

/// A replica of a node that keys move to does not keep up.
pub const REPLICA_LAG: &str = "replica_lag";

/// Recovery advice for [`REPLICA_LAG`].
pub const MEND_THE_REPLICA: &str = "Start the replica, or see why it does not keep up (its link, its disk, a full CPU), then retry the plan. What has moved stays. If it is gone for good, a repair goes on without it.";

/// A server refuses a rule of an ACL user.
pub const RULES_REFUSED: &str = "rules_refused";

/// Recovery advice for a drill in which no replica was promoted.
pub const TAKE_OVER_NEXT_TIME: &str = "See why: the logs of the replicas, of the Sentinels, and GET …/decisions show it. What happened in the drill would happen in earnest.";

/// Fragments of the errors with which `CONFIG SET` refuses a value, whatever the state of the node.
const WORDS_FOR_BAD_VALUE: [&str; 3] = [" - argument", " - Invalid ", " - Wrong number"];

/// Fragments of server errors that indicate an unexpected node role or slot owner.
const WORDS_FOR_ANOTHER_ROLE: [&str; 9] = [
    "SETSLOT only with",
    "not the owner",
    "know about node",
    "Unknown node",
    "not a master",
    "not a primary",
    "only be used on primary",
    "not allowed on replica",
    "served by different nodes",
];

impl Fault {
    #[must_use]
    pub fn new(code: &str, message: impl Into<String>, node: &Address) -> Self {
        Self { code: code.to_owned(), message: message.into(), node: Some(node.clone()) }
    }

    /// Classifies a node's error reply. A changed role or slot owner becomes [`ROLE_CHANGED`]: the
    /// next look will show the change, and the plan continues from there.
    #[must_use]
    pub fn of_refusal(code: &str, message: String, node: &Address) -> Self {
        // During a migration, the source may relay the target's error.
        let relayed = message.split_once("replied with error: ").map(|(_, relayed)| relayed);
        let code = relayed.and_then(|words| words.split_once(' ')).map_or(code, |(code, _)| code);
        let role_changed = code == "READONLY"
            || WORDS_FOR_ANOTHER_ROLE.iter().any(|words| message.contains(words));
        let code = if role_changed { ROLE_CHANGED } else { code }.to_owned();
        Self { code, message, node: Some(node.clone()) }
    }

    #[must_use]
    pub fn retry(&self) -> Retry {
        match self.code.as_str() {
            SLOT_JOB_FAILED if self.is_refused_job() || self.message.contains(SLOT_JOB_STALLED) => {
                Retry::Never
            }
            UNREACHABLE | NO_REPLY | ANOTHER_NODE | ROLE_CHANGED | SLOT_JOB_FAILED
            | TARGET_FULL | REPLICA_LAG | "FENCED" | "CLUSTERDOWN" | "MOVED" | "ASK"
            | TRY_AGAIN | "LOADING" | "BUSY" | "MASTERDOWN" | "NOREPLICAS" | "NOMASTERLINK"
            | "INPROG" | "NOGOODSLAVE" | "NOQUORUM" => Retry::Later,
            _ => Retry::Never,
        }
    }

    fn is_refused_job(&self) -> bool {
        WORDS_FOR_REFUSED_JOB.iter().any(|words| self.message.contains(words))
    }

    /// The reference code of the errors that have one.
    #[must_use]
    pub fn reference(&self) -> Option<&'static str> {
        Some(match self.code.as_str() {
            "CLUSTERDOWN" => "E501",
            "MOVED" => "E502",
            "ASK" => "E503",
            "CROSSSLOT" => "E504",
            "INPROG" | "NOTLEADER" => "E505",
            "READONLY" => "E506",
            _ => return None,
        })
    }

    /// What a person can do about it.
    #[must_use]
    pub fn recovery(&self) -> &'static str {
        match self.code.as_str() {
            // A server closes the connection on which a value is too large, maybe before its error has been read.
            UNREACHABLE if self.message.contains("writing to target instance") => {
                "Check that the node runs and that the source may connect to it. If so, a key may be larger than it accepts: raise `proto-max-bulk-len` and `client-query-buffer-limit` (apply_settings). Then retry the plan."
            }
            UNREACHABLE => {
                "Check that the node runs and that Reeve's host may connect to it, then retry the plan."
            }
            NO_REPLY => {
                "The node took the command but did not answer. See whether it hangs (a long script, swapping, a stopped process), then retry the plan; what already happened is recognised."
            }
            WANTS_TLS => {
                "The node speaks TLS: say so with `tls` in the spec (for example {\"ca\": \"-----BEGIN CERTIFICATE-----…\"}), or name its port without TLS."
            }
            TLS_FAILED => {
                "As the message says, correct the node's certificate and retry the plan, or PUT the spec with `tls` corrected."
            }
            ANOTHER_NODE => {
                "Another node answers at this address than the one that was looked at. Find out which process listens there, then retry the plan."
            }
            SLOT_JOB_FAILED if self.is_refused_job() => {
                "The slots are where they were. On the target, the user that the source logs in with needs its password and `+select +cluster|syncslots +@write ~*`. Give it those, then retry the plan."
            }
            SLOT_JOB_FAILED if self.message.contains(SLOT_JOB_STALLED) => {
                "The slots are where they were. A server runs one child process at a time: let a snapshot, a rewrite or a full sync end (INFO persistence), or see that the source reaches the target. Then retry the plan."
            }
            SLOT_JOB_FAILED => {
                "The slots are where they were. See what the message names (memory of the target, a failover, the link between the nodes), then retry the plan."
            }
            CREDENTIAL_NOT_ALLOWED => {
                "If the node is where it should be, have an admin make the call that the message names; then retry the plan."
            }
            RULES_REFUSED => {
                "The first node that was asked refuses the rules, so that none has them. PUT the spec again with the rule corrected in spec.users, or revert it."
            }
            CERTIFICATE_REFUSED => {
                "No further node was changed. Mend the files, or have everybody trust their authority first; then retry the plan."
            }
            ROLE_CHANGED => "Retry the plan: it looks again who is primary.",
            ROLE_NOT_WRITTEN => {
                "The node was not shut down. Start it with a config file that it may write (redis-server /path/redis.conf), or restart it yourself with how: wait_for_operator; then ask again."
            }
            KEYS_LEFT_BEHIND => {
                "Keys of a slot lie with a node that does not serve it any more, where no client reaches them. Look at them there (CLUSTER GETKEYSINSLOT); what is still needed has to be written to the new owner."
            }
            SUCCESSOR_UNREACHABLE => {
                "No write was lost. The primary's log shows why it could not replicate from this node: a firewall, `bind`, an announced address or the login. Mend that and retry the plan, or have another replica take over."
            }
            NO_SAFETY_COPY => {
                "Mend what the message names and retry the plan, or ask again with `plan.safety_copy: false` to go on without a copy."
            }
            RESTORE_FAILED => {
                "Mend what the message names and retry the plan, or restore another backup. If the finding `unfinished_restore` is open, applications are kept out until one succeeds."
            }
            CUT_OVER_FAILED => {
                "Mend what the message names, and ask for the cut-over again. If the finding `lagging_copy` says that it is not complete, ask for a repair."
            }
            NOBODY_TOOK_OVER => TAKE_OVER_NEXT_TIME,
            "CLUSTERDOWN" => {
                "Check that every primary runs and that all slots are covered (GET …/slots), then retry the plan."
            }
            "MOVED" => "The slot is on another node than expected. Retry the plan: it looks again.",
            "ASK" => "The slot is being moved. Retry the plan when the move is over.",
            "CROSSSLOT" => {
                "The keys of one command lie in different slots. Give them a common hash tag."
            }
            "READONLY" => {
                "The node is a replica now. Retry the plan: it looks again who is primary."
            }
            "NOAUTH" | "WRONGPASS" => {
                "Store the right password with POST /v1/credentials and name it in spec.credentials.admin, or in spec.credentials.nodes if only this node has it."
            }
            "NOPERM" => {
                "Give the ACL user that Reeve logs in with the command that is named, then retry the plan."
            }
            "INPROG" => {
                "A Sentinel is at work on a failover already. See how it ends (GET …/endpoints); then ask again, or retry the plan."
            }
            "NOGOODSLAVE" => {
                "The Sentinel knows no replica that it would promote: see that replicas follow and are heard of by it (SENTINEL REPLICAS), then retry the plan. If the primary is down, follow the finding `no_primary` instead."
            }
            "NOQUORUM" => {
                "Too few Sentinels are left to agree: bring them back, or replace those that are gone by a new spec (PUT)."
            }
            "LOADING" => "The node loads its data. Retry the plan when it is done.",
            "BUSY" => {
                "A script runs there for long. SCRIPT KILL or FUNCTION KILL ends it unless it has written; then only SHUTDOWN NOSAVE does, which loses what is neither on disk nor on a replica."
            }
            "DENIED" => {
                "The node takes clients of its own machine alone (protected-mode). Give it a password and name that in spec.credentials.admin, or bind it to the addresses that its clients use."
            }
            "MISCONF" => {
                "The node cannot write its snapshot. Free or mend its disk, then retry the plan."
            }
            REPLICA_LAG => MEND_THE_REPLICA,
            "OOM" | TARGET_FULL => {
                "The node has no memory left under its maxmemory. Raise it or choose another node, then retry the plan."
            }
            WOULD_BE_EMPTIED => {
                "Add a replica that can take over, or have the node write snapshots as well (apply_settings with `save`); then ask for the restart again."
            }
            "no_effect" => {
                "Compare what the node shows with what was asked for. Clients that go on writing to a node that leaves have to be pointed elsewhere; a setting has to be spelt as the server itself spells it (CONFIG GET). Then retry the plan."
            }
            _ if self.message.contains(HAS_NO_PASSWORD) => {
                "The node has no password, and Reeve's login has one. Give the node that password (CONFIG SET requirepass, then CONFIG REWRITE; an `aclfile` overrides that, and needs ACL SETUSER default '>PASSWORD' and ACL SAVE; Sentinels need SENTINEL CONFIG SET sentinel-pass on all, then ACL SETUSER default and SENTINEL FLUSHCONFIG), or take the credential out of spec.credentials if the nodes are to have none."
            }
            _ if self.message.contains("while failing over") => {
                "The node is stuck in a FAILOVER that somebody sent it. FAILOVER ABORT makes it a primary again; if another node leads by now, send it REPLICAOF with that one right afterwards. Then ask for repair."
            }
            _ if self.message.contains("invalid bulk length") => {
                "A key is larger than the receiving node accepts. Raise `proto-max-bulk-len` and `client-query-buffer-limit` above its size (apply_settings), which also finishes the move."
            }
            _ if WORDS_FOR_BAD_VALUE.iter().any(|words| self.message.contains(words)) => {
                "The servers do not take this value, so a retry cannot help, and other plans fail on it too. Set a value that they take (apply_settings), or revert to the version before it."
            }
            _ => "Read the message, mend the cause on the node, then retry the plan.",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn refusal(message: &str) -> Fault {
        Fault::of_refusal("ERR", message.to_owned(), &"10.0.0.1:7000".parse().unwrap())
    }

    #[test]
    fn a_value_that_no_server_takes_is_not_to_be_retried() {
        let failed =
            |why| refusal(&format!("CONFIG SET failed (possibly related to argument 'x') - {why}"));
        for why in ["argument must be between 1 and 64 inclusive", "Invalid save parameters"] {
            assert!(failed(why).recovery().contains("a retry cannot help"), "{why}");
        }
        assert!(
            failed("Unable to turn on AOF. Check server logs.")
                .recovery()
                .contains("retry the plan")
        );
    }

    #[test]
    fn a_failover_at_either_end_of_a_move_is_gone_on_from() {
        for message in [
            "Please use SETSLOT only with masters.",
            "Target node is not a master",
            "Target node is not a primary",
            "Slot migration can only be used on primary nodes.",
            "slot migration not allowed on replica.",
            "Target instance replied with error: READONLY You can't write against a read only replica.",
        ] {
            let fault = refusal(message);
            assert_eq!(
                (fault.code.as_str(), fault.retry()),
                (ROLE_CHANGED, Retry::Later),
                "{message}"
            );
        }
    }

    #[test]
    fn a_key_that_is_too_large_names_the_limit() {
        let fault =
            refusal("Target instance replied with error: ERR Protocol error: invalid bulk length");
        assert!(fault.recovery().contains("proto-max-bulk-len"));
    }

    #[test]
    fn other_refusals_keep_the_word_of_the_node_that_refused() {
        assert_eq!(refusal("syntax error").retry(), Retry::Never);
        assert_eq!(refusal("Target instance replied with error: OOM not allowed").code, "OOM");
    }
}
