//! Writers whose numbered writes show afterwards what is missing, or there twice.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::JoinHandle;
use std::time::Duration;

use chrono::{DateTime, Utc};
use redis::{Connection, FromRedisValue};

use super::contents::connect;

/// One for each third of the slots.
pub const TAGS: [&str; 3] = ["{b}", "{c}", "{a}"];

/// A repeat after a lost reply changes nothing.
const WRITE: &str = "
    local tag, n = KEYS[1], tonumber(ARGV[1])
    if redis.call('LLEN', tag..'log') ~= n - 1 then return 0 end
    if n == 1 then redis.call('XGROUP', 'CREATE', tag..'jobs', 'workers', '0', 'MKSTREAM') end
    redis.call('RPUSH', tag..'log', n)
    redis.call('INCR', tag..'count')
    redis.call('SET', tag..'session:'..n, n, 'EX', 3600)
    redis.call('SET', tag..'brief', n, 'PX', 30)
    return redis.call('XADD', tag..'jobs', '*', 'n', n)";

/// When each write of a lane was first sent, and when it was acknowledged.
pub type Times = Vec<(DateTime<Utc>, DateTime<Utc>)>;

pub struct Writers {
    stop: Arc<AtomicBool>,
    threads: Vec<JoinHandle<Times>>,
}

/// Tries the nodes in turn, until one takes the command.
struct Client {
    ports: Vec<u16>,
    connection: Option<Connection>,
}

impl Client {
    fn ask<T: FromRedisValue>(&mut self, words: &[&str]) -> Option<T> {
        for _ in 0..=self.ports.len() {
            if let Some(Ok(answer)) = self
                .connection
                .as_mut()
                .map(|node| redis::cmd(words[0]).arg(&words[1..]).query(node))
            {
                return Some(answer);
            }
            self.ports.rotate_left(1);
            self.connection = connect(self.ports[0]).ok();
        }
        None
    }
}

impl Writers {
    pub fn start(ports: &[u16]) -> Self {
        let stop = Arc::new(AtomicBool::new(false));
        let lane = |tag: &'static str| {
            let (stop, mut client) =
                (stop.clone(), Client { ports: ports.to_vec(), connection: None });
            std::thread::spawn(move || {
                let (mut times, mut sent_at) = (Times::new(), reeve::clock::now());
                while !stop.load(Ordering::Relaxed) {
                    let number = (times.len() + 1).to_string();
                    // A replica would answer the script itself, as long as it writes nothing.
                    let is_written = client
                        .ask::<i64>(&["DEL", &format!("{tag}none")])
                        .and_then(|_| {
                            client.ask::<redis::Value>(&["EVAL", WRITE, "1", tag, &number])
                        })
                        .is_some();
                    if is_written {
                        times.push((sent_at, reeve::clock::now()));
                        client.ask::<redis::Value>(&[
                            "XREADGROUP",
                            "GROUP",
                            "workers",
                            "one",
                            "STREAMS",
                            &format!("{tag}jobs"),
                            ">",
                        ]);
                    }
                    std::thread::sleep(Duration::from_millis(10));
                    sent_at = if is_written { reeve::clock::now() } else { sent_at };
                }
                times
            })
        };
        Self { threads: TAGS.map(lane).into(), stop }
    }

    pub fn stop(self) -> Vec<Times> {
        self.stop.store(true, Ordering::Relaxed);
        self.threads.into_iter().map(|thread| thread.join().unwrap()).collect()
    }
}

/// Each lane has all that was acknowledged by `from`, nothing that was sent after `to`, and each write once.
pub fn assert_state_between(
    ports: &[u16],
    lanes: &[Times],
    from: DateTime<Utc>,
    to: DateTime<Utc>,
) {
    for (tag, times) in TAGS.iter().zip(lanes) {
        let (mut client, key) =
            (Client { ports: ports.to_vec(), connection: None }, |name: &str| {
                format!("{tag}{name}")
            });
        client.ask::<i64>(&["DEL", &key("none")]).unwrap();
        let log: Vec<usize> = client.ask(&["LRANGE", &key("log"), "0", "-1"]).unwrap();
        let least = times.iter().filter(|(_, acknowledged)| *acknowledged <= from).count();
        let most = times.iter().filter(|(sent, _)| *sent <= to).count();
        assert!(
            (least..=most).contains(&log.len()),
            "{tag} has {} writes instead of {least} to {most}",
            log.len()
        );
        assert_eq!(log, Vec::from_iter(1..=log.len()));
        let count: Option<usize> = client.ask(&["GET", &key("count")]).unwrap();
        let jobs: usize = client.ask(&["XLEN", &key("jobs")]).unwrap();
        let sessions: Vec<String> = client.ask(&["KEYS", &key("session:*")]).unwrap();
        assert_eq!([count.unwrap_or(0), jobs, sessions.len()], [log.len(); 3], "{tag}");
        for session in sessions.iter().step_by(17) {
            assert!(
                (1..=3600).contains(&client.ask::<i64>(&["TTL", session]).unwrap()),
                "{session}"
            );
        }
        if !log.is_empty() {
            let (pending, ..): (usize, redis::Value, redis::Value, redis::Value) =
                client.ask(&["XPENDING", &key("jobs"), "workers"]).unwrap();
            assert!(
                (jobs - 1..=jobs).contains(&pending),
                "{tag}: {pending} of {jobs} jobs were read"
            );
        }
    }
}
