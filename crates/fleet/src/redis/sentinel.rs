//! What a Sentinel knows of the deployments that it watches: `SENTINEL MASTERS`, `REPLICAS`,
//! `SENTINELS`, `CKQUORUM`.
//!
//! Malformed entries are skipped. The replies in the tests are from real servers.

use std::collections::{BTreeMap, BTreeSet};

use redis::{Pipeline, Value};

use super::info::address;
use super::value::{items, pairs, text};
use reeve_domain::model::node::Address;
use reeve_domain::model::text::shortened;
use reeve_domain::observed::sentinels::sentinel_report::{
    SentinelView, WatchedPrimary, WatchedReplica, WatchedSentinel,
};

/// Sentinels announce themselves every two seconds. One that has not done so for this long no
/// longer watches the deployment.
const QUIET_MS: u64 = 10_000;

/// How many deployments a Sentinel is asked about in detail. It may watch very many.
const WATCHES: usize = 64;
/// How many replicas and Sentinels of one deployment are read.
const INSTANCES: usize = 1000;
/// Maximum length of a field value. Master names are much shorter.
const TEXT: usize = 1000;
/// How many questions are asked about each deployment.
const EACH: usize = 4;

/// Parses `SENTINEL MASTERS`: all monitored deployments, or just `only`.
pub(super) fn view(masters: Option<&Value>, only: Option<&str>) -> SentinelView {
    let mut view = SentinelView::default();
    for fields in masters.into_iter().flat_map(items).map(Fields::of) {
        let name = fields.text("name");
        let is_asked = only.is_none_or(|only| only == name);
        if !name.is_empty() && is_asked && view.watches.len() < WATCHES {
            view.watches.insert(name, fields.watch());
        } else if !name.is_empty() && !is_asked && view.other_names.len() < INSTANCES {
            // A Sentinel that has just begun to watch has no run id yet.
            let run_id = Some(fields.text("runid")).filter(|run_id| !run_id.is_empty());
            let address = || format!("{}:{}", fields.text("ip"), fields.text("port"));
            view.other_names.insert(run_id.unwrap_or_else(address), name);
        }
    }
    view
}

/// The questions about the details of each deployment. They include its primary once more, since a failover may have
/// ended after the first answer, and the old primary with the new replicas would look like a misled Sentinel.
pub(super) fn questions(names: &[String]) -> Pipeline {
    let mut batch = redis::pipe();
    for name in names {
        for question in ["MASTER", "REPLICAS", "SENTINELS", "CKQUORUM"] {
            batch.cmd("SENTINEL").arg(question).arg(name);
        }
    }
    batch
}

/// Adds the answers to [`questions`].
pub(super) fn complete(view: &mut SentinelView, names: &[String], replies: &[Value]) {
    for (name, answers) in names.iter().zip(replies.chunks_exact(EACH)) {
        let (Some(watch), [primary, replicas, sentinels, quorum]) =
            (view.watches.get_mut(name), answers)
        else {
            continue;
        };
        let primary = Fields::of(primary);
        if primary.text("name") == *name {
            *watch = primary.watch();
        }
        let fields = |list| items(list).take(INSTANCES).map(Fields::of);
        watch.replicas = fields(replicas).filter_map(|f| f.replica()).collect();
        watch.sentinels = fields(sentinels).filter_map(|f| f.sentinel()).collect();
        watch.no_quorum = match quorum {
            Value::ServerError(error) => {
                let words = error.details().unwrap_or_default();
                let said = format!("{} {words}", error.code());
                Some(shortened(said.trim_end(), TEXT))
            }
            _ => None,
        };
    }
}

/// A list of names and values, which Sentinels use for every object.
struct Fields(BTreeMap<String, String>);

impl Fields {
    fn of(value: &Value) -> Self {
        let both = |(name, value)| Some((text(name)?.into_owned(), text(value)?.into_owned()));
        Self(pairs(value).filter_map(both).filter(|(_, text)| text.len() <= TEXT).collect())
    }

    fn text(&self, name: &str) -> String {
        self.0.get(name).cloned().unwrap_or_default()
    }

    fn number<T: std::str::FromStr + Default>(&self, name: &str) -> T {
        self.0.get(name).and_then(|v| v.parse().ok()).unwrap_or_default()
    }

    fn address(&self) -> Option<Address> {
        address(self.0.get("ip")?, self.number("port"))
    }

    fn flags(&self) -> BTreeSet<String> {
        let flags = self.text("flags");
        flags.split(',').filter(|f| !f.is_empty()).map(str::to_owned).collect()
    }

    fn watch(&self) -> WatchedPrimary {
        WatchedPrimary {
            primary: self.address(),
            run_id: self.text("runid"),
            flags: self.flags(),
            epoch: self.number("config-epoch"),
            quorum: self.number("quorum"),
            down_after_ms: self.number("down-after-milliseconds"),
            failover_timeout_ms: self.number("failover-timeout"),
            parallel_syncs: self.number("parallel-syncs"),
            failover: self.0.get("failover-state").cloned(),
            down_ms: self.number("s-down-time"),
            refused_ms: self.refused_ms(),
            has_scripts: self.0.keys().any(|name| name.ends_with("-script")),
            ..WatchedPrimary::default()
        }
    }

    fn replica(&self) -> Option<WatchedReplica> {
        Some(WatchedReplica {
            address: self.address()?,
            run_id: self.text("runid"),
            flags: self.flags(),
            link_up: self.text("master-link-status") == "ok",
            priority: self.number("slave-priority"),
            offset: self.number("slave-repl-offset"),
            age_ms: self.number("info-refresh"),
            reported_primary: self.text("role-reported") == "master",
            refused_ms: self.refused_ms(),
        })
    }

    /// The time from a node's last valid reply to its last reply of any kind, if that is recent.
    fn refused_ms(&self) -> u64 {
        /// A Sentinel pings once a second.
        const RECENT_MS: u64 = 3000;
        let (valid, any): (u64, u64) =
            (self.number("last-ok-ping-reply"), self.number("last-ping-reply"));
        if any < RECENT_MS { valid.saturating_sub(any) } else { 0 }
    }

    fn sentinel(&self) -> Option<(String, WatchedSentinel)> {
        let (id, flags) = (self.text("runid"), self.flags());
        let down = flags.contains("s_down") || flags.contains("disconnected");
        let quiet = self.number::<u64>("last-hello-message") > QUIET_MS;
        (!id.is_empty()).then(|| (id, WatchedSentinel { address: self.address(), down, quiet }))
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn list(words: &str) -> Value {
        Value::Array(words.split(' ').map(|w| Value::BulkString(w.into())).collect())
    }

    /// Cut from answers of Redis 7.0.15.
    const MASTER: &str = "name m ip 127.0.0.1 port 21000 runid 335b flags master,s_down \
        link-refcount 1 down-after-milliseconds 30000 config-epoch 4 num-slaves 1 quorum 2 \
        failover-timeout 180000 parallel-syncs 1 failover-state wait_promotion";
    const REPLICA: &str = "name 127.0.0.1:21001 ip 127.0.0.1 port 21001 runid e5c7 flags slave \
        info-refresh 1031 master-link-status err slave-priority 100 slave-repl-offset 7";
    const SENTINEL: &str = "name 97aa ip ::1 port 21003 runid 97aa flags s_down,sentinel";

    fn read(only: Option<&str>, details: &[Value]) -> SentinelView {
        let mut seen = view(Some(&Value::Array(vec![list(MASTER)])), only);
        let names: Vec<String> = seen.watches.keys().cloned().collect();
        complete(&mut seen, &names, details);
        seen
    }

    #[test]
    fn a_watch_is_read() {
        let details = [
            Value::Nil,
            Value::Array(vec![list(REPLICA), Value::Nil]),
            Value::Array(vec![list(SENTINEL)]),
            Value::Okay,
        ];
        let seen = read(Some("m"), &details);
        let watch = &seen.watches["m"];
        assert_eq!(watch.primary, Some("127.0.0.1:21000".parse().unwrap()));
        assert_eq!((watch.epoch, watch.quorum, watch.down_after_ms), (4, 2, 30_000));
        assert!(watch.is_down() && watch.fails_over() && watch.no_quorum.is_none());
        let replica = &watch.replicas[0];
        assert_eq!((replica.priority, replica.offset, replica.age_ms), (100, 7, 1031));
        assert!(!replica.link_up && !replica.is_down() && watch.replicas.len() == 1);
        let other = &watch.sentinels["97aa"];
        assert_eq!((other.address.clone(), other.down), ("[::1]:21003".parse().ok(), true));
    }

    #[test]
    fn the_primary_is_the_one_that_belongs_to_the_list_of_replicas() {
        let switched = list(&MASTER.replace("port 21000", "port 21001"));
        let seen = read(None, &[switched, Value::Nil, Value::Nil, Value::Okay]);
        assert_eq!(seen.watches["m"].primary, "127.0.0.1:21001".parse().ok());
    }

    #[test]
    fn others_that_it_watches_are_left_out() {
        assert!(read(Some("other"), &[]).watches.is_empty());
        assert_eq!(read(None, &[]).watches.len(), 1);
    }

    #[test]
    fn a_missing_quorum_is_told_in_its_words() {
        let reply = b"-NOQUORUM 1 usable Sentinels.\r\n";
        let mut parsed = redis::parse_redis_value(reply).unwrap();
        if let Value::Array(items) = &mut parsed {
            parsed = items.remove(0);
        }
        let seen = read(None, &[Value::Nil, Value::Nil, Value::Nil, parsed]);
        let why = seen.watches["m"].no_quorum.clone();
        assert_eq!(why.as_deref(), Some("NOQUORUM 1 usable Sentinels."));
    }

    proptest! {
        #[test]
        fn no_answer_trips_it(words in any::<Vec<String>>(), depth in 0..3usize) {
            let mut value = Value::Array(
                words.into_iter().map(|w| Value::BulkString(w.into_bytes())).collect(),
            );
            for _ in 0..depth {
                value = Value::Array(vec![value]);
            }
            let mut seen = view(Some(&value), None);
            let names: Vec<String> = seen.watches.keys().cloned().collect();
            complete(&mut seen, &names, &vec![value; EACH]);
        }
    }
}
