//! Server-side slot migration jobs: `CLUSTER GETSLOTMIGRATIONS` (Valkey 9) and
//! `CLUSTER MIGRATION STATUS` (Redis 8.4).

use redis::Value;

use super::cluster_nodes;
use super::errors::without_secrets;
use super::value::{field, text};
use crate::Target;
use reeve_domain::execution::node_requests::{JobState, SlotJob};
use reeve_domain::model::slot::SlotSet;

/// Parses the jobs of Valkey 9; `None` if any is malformed, since an omitted job would look
/// finished.
pub(super) fn of_valkey(reply: &Value, target: &Target) -> Option<Vec<SlotJob>> {
    let Value::Array(items) = reply else { return None };
    items.iter().map(|item| valkey_job(item, target)).collect()
}

fn valkey_job(item: &Value, target: &Target) -> Option<SlotJob> {
    let word = |name| field(item, name).and_then(text);
    let giving = match word("operation")?.as_ref() {
        "EXPORT" => true,
        "IMPORT" => false,
        _ => return None,
    };
    let other = if giving { "target_node" } else { "source_node" };
    Some(SlotJob {
        name: word("name")?.into_owned(),
        giving,
        slots: word("slot_ranges")?.replace(' ', ",").parse::<SlotSet>().ok()?,
        other: word(other).and_then(|word| cluster_nodes::id(&word)),
        state: match word("state").unwrap_or_default().as_ref() {
            "success" => JobState::Succeeded,
            "failed" => JobState::Failed,
            "cancelled" => JobState::Cancelled,
            // All other states are intermediate, and later versions add more.
            _ => JobState::Running,
        },
        stage: word("state").unwrap_or_default().into_owned(),
        created_ms: word("create_time")
            .and_then(|seconds| seconds.parse::<i64>().ok()?.checked_mul(1000)),
        message: without_secrets(&word("message").unwrap_or_default(), target),
    })
}

/// Like `of_valkey`, for Redis 8.4.
pub(super) fn of_redis(reply: &Value, target: &Target) -> Option<Vec<SlotJob>> {
    let Value::Array(items) = reply else { return None };
    items.iter().map(|item| redis_job(item, target)).collect()
}

fn redis_job(item: &Value, target: &Target) -> Option<SlotJob> {
    let word = |name| field(item, name).and_then(text);
    let giving = match word("operation")?.as_ref() {
        "migrate" => true,
        "import" => false,
        _ => return None,
    };
    let other = if giving { "dest" } else { "source" };
    Some(SlotJob {
        name: word("id")?.into_owned(),
        giving,
        slots: word("slots")?.replace(' ', ",").parse::<SlotSet>().ok()?,
        other: word(other).and_then(|word| cluster_nodes::id(&word)),
        state: match word("state")?.as_ref() {
            "completed" => JobState::Succeeded,
            "failed" => JobState::Failed,
            "canceled" => JobState::Cancelled,
            // All other states are intermediate.
            _ => JobState::Running,
        },
        stage: word("state")?.into_owned(),
        created_ms: word("create_time").and_then(|time| time.parse().ok()),
        message: without_secrets(&word("last_error").unwrap_or_default(), target),
    })
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use reeve_domain::model::credential::Credential;
    use reeve_domain::model::node::ClusterNodeId;

    fn target() -> Target {
        let login = Some(Arc::new(Credential::new(None, "hunter2".to_owned())));
        let address = "127.0.0.1:7001".parse().unwrap();
        Target { address, login, replication: None, users: Arc::default(), tls: None, fence: None }
    }

    fn text_of(words: &str) -> Value {
        Value::BulkString(words.as_bytes().to_vec())
    }

    /// As Valkey 9.1 answers.
    fn job_of(state: &str, ranges: &str, message: &str) -> Value {
        let (a, b) = ("a".repeat(40), "b".repeat(40));
        let words = [
            ("name", "d4c8686b603ef04f7451c16766f1842167fa5880"),
            ("operation", "EXPORT"),
            ("slot_ranges", ranges),
            ("target_node", &a),
            ("source_node", &b),
            ("state", state),
            ("message", message),
        ];
        let words = words.iter().flat_map(|(name, value)| [text_of(name), text_of(value)]);
        Value::Array(words.chain([text_of("cow_size"), Value::Int(0)]).collect())
    }

    #[test]
    fn jobs_are_read() {
        let target = target();
        let states = ["success", "failed", "cancelled", "snapshotting", "something-new"];
        let jobs = states.map(|state| job_of(state, "0-10 20", "not hunter2"));
        let read = of_valkey(&Value::Array(jobs.to_vec()), &target).unwrap();
        assert_eq!(read[0].slots.to_string(), "0-10,20");
        assert_eq!(read[0].other, Some(ClusterNodeId("a".repeat(40))));
        assert!(read[0].giving && read[0].message == "not ***");
        use JobState::{Cancelled, Failed, Running, Succeeded};
        let states: Vec<_> = read.iter().map(|job| job.state).collect();
        assert_eq!(states, [Succeeded, Failed, Cancelled, Running, Running]);
        let odd = Value::Array(vec![job_of("success", "0-99999", "")]);
        assert_eq!(of_valkey(&odd, &target), None);
    }

    /// As the source of Redis 8.4 and its documentation have it; no such server was asked.
    fn task_of(operation: &str, state: &str, slots: &str, error: &str) -> Value {
        let (a, b) = ("a".repeat(40), "b".repeat(40));
        let words = [
            ("id", "24cf41718b20f7f05901743dffc40bc9b15db339"),
            ("slots", slots),
            ("source", &a),
            ("dest", &b),
            ("operation", operation),
            ("state", state),
            ("last_error", error),
        ];
        let words = words.iter().flat_map(|(name, value)| [text_of(name), text_of(value)]);
        let numbers = ["retries", "create_time", "start_time", "end_time", "write_pause_ms"];
        let numbers = numbers.iter().flat_map(|name| [text_of(name), Value::Int(-1)]);
        Value::Array(words.chain(numbers).collect())
    }

    #[test]
    fn imports_are_read() {
        let target = target();
        let read = |tasks: Vec<Value>| of_redis(&Value::Array(tasks), &target);
        let states = ["completed", "failed", "canceled", "accumulate-buffer", "none"];
        let tasks = states.map(|state| task_of("import", state, "0-10 20-20", "not hunter2"));
        let jobs = read(tasks.to_vec()).unwrap();
        assert_eq!((jobs[0].slots.to_string(), jobs[0].giving), ("0-10,20".to_owned(), false));
        assert_eq!(jobs[0].other, Some(ClusterNodeId("a".repeat(40))));
        assert_eq!(jobs[0].message, "not ***");
        use JobState::{Cancelled, Failed, Running, Succeeded};
        let states: Vec<_> = jobs.iter().map(|job| job.state).collect();
        assert_eq!(states, [Succeeded, Failed, Cancelled, Running, Running]);
        let jobs = read(vec![task_of("migrate", "handoff", "5-5", "")]).unwrap();
        assert!(jobs[0].giving && jobs[0].other == Some(ClusterNodeId("b".repeat(40))));
        for odd in [task_of("import", "none", "0-99999", ""), task_of("trim", "none", "1-1", "")] {
            assert_eq!(read(vec![odd]), None);
        }
    }
}
