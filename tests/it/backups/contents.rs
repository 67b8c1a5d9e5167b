//! Writes keys of every type, and reads them back by ordinary commands, so that no code of Reeve's judges itself.

use std::collections::BTreeMap;

use redis::{Connection, RedisResult, Value};

use crate::support::world::World;

/// Long after any test.
const LATER: &str = "4102444800000";

pub fn connect(port: u16) -> RedisResult<Connection> {
    redis::Client::open(("127.0.0.1", port))?.get_connection()
}

pub fn send(connection: &mut Connection, words: &[&[u8]]) -> RedisResult<Value> {
    let mut command = redis::Cmd::new();
    words.iter().for_each(|word| _ = command.arg(*word));
    command.query(connection)
}

/// Small and large collections, since servers encode those differently. All names begin with `prefix`.
pub fn write_every_type(port: u16, prefix: &str) {
    let script = r#"
        local p = ARGV[1]
        redis.call('SET', p..'text', 'Grüße \0\255\r\n')
        redis.call('SET', p..'\0\255 odd', '')
        redis.call('SET', p..'number', '-9223372036854775808')
        redis.call('SET', p..'padded', '007')
        redis.call('SET', p..'packed', string.rep('abc', 5000))
        redis.call('SET', p..'expiring', 'x', 'PXAT', ARGV[2])
        redis.call('PFADD', p..'counted', 'a', 'b', 'c')
        redis.call('GEOADD', p..'places', 13.4, 52.5, 'Berlin')
        for name, size in pairs({small = 5, large = 1500}) do
            for n = 1, size do
                local word = n % 3 == 0 and n * 70001 or 'w'..n..string.rep('x', n % 90)
                redis.call('RPUSH', p..name..':list', word)
                redis.call('SADD', p..name..':set', word)
                redis.call('SADD', p..name..':numbers', n * n - 9)
                redis.call('HSET', p..name..':hash', word, n)
                redis.call('ZADD', p..name..':sorted', n / 7 - 1, word)
                redis.call('XADD', p..name..':stream', n..'-'..(n % 2), n % 5 == 0 and 'other' or 'field', word)
            end
            redis.call('ZADD', p..name..':sorted', 'inf', 'top')
            redis.call('XDEL', p..name..':stream', '2-0')
            redis.call('XGROUP', 'CREATE', p..name..':stream', 'readers', '0')
            redis.call('PEXPIREAT', p..name..':hash', ARGV[2])
        end
        redis.call('XGROUP', 'CREATE', p..'empty:stream', 'idle', '$', 'MKSTREAM')"#;
    let mut node = connect(port).unwrap();
    redis::cmd("EVAL")
        .arg(script)
        .arg(1)
        .arg(prefix)
        .arg(prefix)
        .arg(LATER)
        .exec(&mut node)
        .unwrap();
    for size in ["small", "large"] {
        let stream = format!("{prefix}{size}:stream");
        redis::cmd("XREADGROUP")
            .arg(&["GROUP", "readers", "ann", "COUNT", "3", "STREAMS", &stream, ">"])
            .exec(&mut node)
            .unwrap();
        redis::cmd("XACK").arg(&[&stream, "readers", "1-1"]).exec(&mut node).unwrap();
    }
}

fn items(value: Value) -> Vec<Value> {
    value.into_sequence().unwrap()
}

fn value_of(node: &mut Connection, key: &[u8]) -> String {
    let mut ask = |words: &str| {
        let words: Vec<&[u8]> = words
            .split(' ')
            .map(|word| if word == "KEY" { key } else { word.as_bytes() })
            .collect();
        send(node, &words).unwrap()
    };
    let sorted = |value: Value, width: usize| {
        let mut all: Vec<String> =
            items(value).chunks(width).map(|one| format!("{one:?}")).collect();
        all.sort();
        all.concat()
    };
    let kind: String = redis::from_redis_value(ask("TYPE KEY")).unwrap();
    let expires = ask("PTTL KEY") != Value::Int(-1);
    let value = match kind.as_str() {
        "string" => format!("{:?}", ask("GET KEY")),
        "list" => format!("{:?}", ask("LRANGE KEY 0 -1")),
        "set" => sorted(ask("SMEMBERS KEY"), 1),
        "hash" => sorted(ask("HGETALL KEY"), 2),
        // Versions print the same score with more or fewer digits.
        "zset" => format!(
            "{:?}",
            redis::from_redis_value::<Vec<(Vec<u8>, f64)>>(ask("ZRANGE KEY 0 -1 WITHSCORES"))
                .unwrap()
        ),
        "stream" => {
            let groups = items(ask("XINFO GROUPS KEY"))
                .into_iter()
                .map(|group| items(group).into_iter().take(8).collect::<Vec<_>>());
            let groups: Vec<_> = groups.collect();
            let pending = groups.iter().map(|group| {
                ask(&format!(
                    "XPENDING KEY {}",
                    redis::from_redis_value_ref::<String>(&group[1]).unwrap()
                ))
            });
            let pending: Vec<Value> = pending.collect();
            format!("{:?} {groups:?} {pending:?}", ask("XRANGE KEY - +"))
        }
        other => panic!("{other}"),
    };
    format!("{kind} {expires} {value}")
}

/// A digest of each key on these nodes, by its name. No key may be on two.
pub fn contents(world: &World, nodes: impl IntoIterator<Item = usize>) -> BTreeMap<String, u64> {
    let mut all = BTreeMap::new();
    for node in nodes {
        let mut node = connect(world.nodes[node].port()).unwrap();
        for key in redis::cmd("KEYS").arg("*").query::<Vec<Vec<u8>>>(&mut node).unwrap() {
            let digest = std::hash::BuildHasher::hash_one(
                &std::hash::BuildHasherDefault::<std::hash::DefaultHasher>::new(),
                value_of(&mut node, &key),
            );
            assert!(all.insert(key.escape_ascii().to_string(), digest).is_none());
        }
    }
    all
}
