//! Parses the replies of a pipeline according to their requests.

use redis::{ServerError, Value};

use super::errors::code_and_message;
use super::info::Info;
use super::slot_jobs;
use super::value::{field, text};
use crate::Target;
use reeve_domain::execution::node_requests::{Key, NodeAnswer, NodeRequest, ReplicationInfo};

/// The error code for a reply that cannot be parsed.
const UNEXPECTED: &str = "unexpected_reply";

/// The answer to a transaction: `Done` if every command in it succeeded.
pub(super) fn transaction_answer(
    request: &NodeRequest,
    replies: impl Iterator<Item = Value>,
    target: &Target,
) -> NodeAnswer {
    let mut last = None;
    for reply in replies {
        if let Value::ServerError(error) = &reply {
            return refused(request, error, target);
        }
        last = Some(reply);
    }
    let results = match last {
        Some(Value::Array(results)) => results,
        _ => return unexpected(),
    };
    let errors = results.iter().filter_map(|result| match result {
        Value::ServerError(error) => Some(refused(request, error, target)),
        _ => None,
    });
    errors.into_iter().next().unwrap_or(NodeAnswer::Done)
}

pub(super) fn answer(request: &NodeRequest, reply: Value, target: &Target) -> NodeAnswer {
    if let Value::ServerError(error) = &reply {
        return refused(request, error, target);
    }
    let read = match request {
        NodeRequest::SetSlot { .. }
        | NodeRequest::TakeSlots { .. }
        | NodeRequest::TryTransaction
        | NodeRequest::RestoreFunctions(_)
        | NodeRequest::DeleteLibrary(_)
        | NodeRequest::MigrateSlots { .. }
        | NodeRequest::CancelSlotJobs => done(&reply, "OK"),
        // `REPLICAOF` appends text to its OK if it changes nothing.
        NodeRequest::Command(_) => {
            done(&reply, "OK").or_else(|| text(&reply).map(|_| NodeAnswer::Done))
        }
        NodeRequest::ReplicationInfo => replication(&reply),
        NodeRequest::CountMigratedIn => text(&reply)
            .map(|stats| NodeAnswer::Number(Info::parse(&stats).calls("restore-asking"))),
        NodeRequest::Ping => done(&reply, "PONG"),
        NodeRequest::CountListeners { channel } => field(&reply, channel).and_then(number),
        NodeRequest::Migrate { .. } => {
            done(&reply, "OK").or_else(|| done(&reply, "NOKEY").map(|_| NodeAnswer::Nothing))
        }
        NodeRequest::CountKeys { .. }
        | NodeRequest::Size { .. }
        | NodeRequest::CancelImport { .. } => number(&reply),
        NodeRequest::ListKeys { .. } => keys(reply),
        NodeRequest::TypeOf { .. } => kind(reply),
        NodeRequest::DumpFunctions => bytes(reply),
        NodeRequest::SlotJobs => slot_jobs::of_valkey(&reply, target).map(NodeAnswer::Jobs),
        // The answer is the job's name, but jobs are found by their slots.
        NodeRequest::ImportSlots { .. } => text(&reply).map(|_| NodeAnswer::Done),
        NodeRequest::Imports => slot_jobs::of_redis(&reply, target).map(NodeAnswer::Jobs),
    };
    read.unwrap_or_else(unexpected)
}

fn unexpected() -> NodeAnswer {
    NodeAnswer::Refused {
        code: UNEXPECTED.to_owned(),
        message: "the answer is none that this command has".to_owned(),
    }
}

fn refused(request: &NodeRequest, error: &ServerError, target: &Target) -> NodeAnswer {
    // While a slot is migrating, the node redirects requests for keys that have already moved.
    let elsewhere = matches!(request, NodeRequest::Size { .. } | NodeRequest::TypeOf { .. });
    if elsewhere && error.code() == "ASK" {
        return NodeAnswer::Nothing;
    }
    let (code, message) = code_and_message(error, target);
    NodeAnswer::Refused { code, message }
}

fn done(reply: &Value, word: &str) -> Option<NodeAnswer> {
    match reply {
        Value::Okay => word == "OK",
        Value::SimpleString(said) => said == word,
        _ => false,
    }
    .then_some(NodeAnswer::Done)
}

fn replication(reply: &Value) -> Option<NodeAnswer> {
    let said = text(reply)?;
    let info = Info::parse(&said);
    info.get("role")?;
    let role = info.role();
    Some(NodeAnswer::ReplicationInfo(Box::new(ReplicationInfo {
        role,
        replication: info.replication(role),
    })))
}

fn number(reply: &Value) -> Option<NodeAnswer> {
    match reply {
        Value::Int(number) => Some(NodeAnswer::Number(u64::try_from(*number).ok()?)),
        Value::Nil => Some(NodeAnswer::Nothing),
        _ => None,
    }
}

fn keys(reply: Value) -> Option<NodeAnswer> {
    let Value::Array(items) = reply else { return None };
    let name = |item| match item {
        Value::BulkString(name) => Some(Key(name)),
        _ => None,
    };
    items.into_iter().map(name).collect::<Option<_>>().map(NodeAnswer::Keys)
}

fn kind(reply: Value) -> Option<NodeAnswer> {
    match reply {
        Value::SimpleString(kind) if kind == "none" => Some(NodeAnswer::Nothing),
        Value::SimpleString(kind) => Some(NodeAnswer::Text(kind)),
        _ => None,
    }
}

fn bytes(reply: Value) -> Option<NodeAnswer> {
    match reply {
        Value::BulkString(bytes) => Some(NodeAnswer::Bytes(bytes)),
        Value::Nil => Some(NodeAnswer::Nothing),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn target() -> Target {
        let address = "127.0.0.1:7001".parse().unwrap();
        Target {
            address,
            login: None,
            replication: None,
            users: std::sync::Arc::default(),
            tls: None,
            fence: None,
        }
    }

    fn key(name: &[u8]) -> Key {
        Key(name.to_vec())
    }

    fn text_of(words: &str) -> Value {
        Value::BulkString(words.as_bytes().to_vec())
    }

    fn is_unexpected(request: &NodeRequest, reply: Value) -> bool {
        let answer = answer(request, reply, &target());
        matches!(answer, NodeAnswer::Refused { code, .. } if code == UNEXPECTED)
    }

    #[test]
    fn an_answer_is_what_was_asked_for_or_none() {
        let migrate = NodeRequest::Migrate {
            to: "h:1".parse().unwrap(),
            keys: Vec::new(),
            within_ms: 1,
            replace: false,
        };
        let nokey = || Value::SimpleString("NOKEY".to_owned());
        let (size, kind) =
            (NodeRequest::Size { key: key(b"a") }, NodeRequest::TypeOf { key: key(b"a") });
        let list = NodeRequest::ListKeys { slot: 1, at_most: 1 };
        let names = Value::Array(vec![text_of("a"), Value::BulkString(b"\xff".to_vec())]);
        for (request, reply, expected) in [
            (&migrate, Value::Okay, NodeAnswer::Done),
            (&migrate, nokey(), NodeAnswer::Nothing),
            (&NodeRequest::Ping, Value::SimpleString("PONG".to_owned()), NodeAnswer::Done),
            (&size, Value::Int(7), NodeAnswer::Number(7)),
            (&size, Value::Nil, NodeAnswer::Nothing),
            (&kind, Value::SimpleString("hash".to_owned()), NodeAnswer::Text("hash".to_owned())),
            (&kind, Value::SimpleString("none".to_owned()), NodeAnswer::Nothing),
            (&list, names, NodeAnswer::Keys(vec![key(b"a"), key(b"\xff")])),
            (
                &NodeRequest::CountListeners { channel: "c".to_owned() },
                Value::Array(vec![text_of("c"), Value::Int(3)]),
                NodeAnswer::Number(3),
            ),
            (&NodeRequest::DumpFunctions, text_of("x"), NodeAnswer::Bytes(b"x".to_vec())),
            (&NodeRequest::SlotJobs, Value::Array(Vec::new()), NodeAnswer::Jobs(Vec::new())),
        ] {
            assert_eq!(answer(request, reply, &target()), expected);
        }
        for (request, reply) in [
            (&NodeRequest::Ping, nokey()),
            (&size, Value::Int(-1)),
            (&size, text_of("7")),
            (&list, Value::Array(vec![Value::Int(1)])),
            (&list, Value::Nil),
            (&kind, Value::Nil),
            (&NodeRequest::CancelSlotJobs, nokey()),
            (&NodeRequest::SlotJobs, Value::Array(vec![Value::Nil])),
            (&NodeRequest::SlotJobs, text_of("none")),
        ] {
            assert!(is_unexpected(request, reply.clone()), "{request:?}: {reply:?}");
        }
    }

    #[test]
    fn imports_are_begun_and_cancelled() {
        let begun = NodeRequest::ImportSlots { slots: "1".parse().unwrap() };
        let id = text_of("24cf41718b20f7f05901743dffc40bc9b15db339");
        assert_eq!(answer(&begun, id, &target()), NodeAnswer::Done);
        let cancel = NodeRequest::CancelImport { name: "x".to_owned() };
        assert_eq!(answer(&cancel, Value::Int(1), &target()), NodeAnswer::Number(1));
    }
}
