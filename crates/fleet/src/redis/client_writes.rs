//! Counts the writes that a server has carried out since its start. `rdb_changes_since_last_save` does not tell: a
//! snapshot resets it, and replaying an append-only file adds to it.

use super::info::Info;

/// The commands that add or change data. Scripts need no entry, since the commands in them are counted. Commands that only
/// delete or set a time to live are left out: no data is lost with them.
const WRITES: &str = "append bitfield bitop blmove brpoplpush copy decr decrby geoadd geosearchstore getset hincrby \
                      hincrbyfloat hmset hset hsetex hsetnx incr incrby incrbyfloat linsert lmove lpush lpushx lset \
                      mset msetex msetnx pfadd pfmerge psetex rename renamenx restore rpoplpush rpush rpushx sadd \
                      sdiffstore set setbit setex setnx setrange sinterstore smove sunionstore vadd xadd zadd \
                      zdiffstore zincrby zinterstore zrangestore zunionstore";

/// The number of writes in a reply to `INFO commandstats`.
pub(super) fn count(command_stats: &str) -> u64 {
    let info = Info::parse(command_stats);
    let writes =
        |command: &&str| may_be_module_write(command) || WRITES.split(' ').any(|c| c == *command);
    info.commands().filter(writes).map(|command| info.calls(command)).fold(0, u64::saturating_add)
}

/// The number of flushes in that reply; `None` if it lists no command at all, as a refusal does.
pub(super) fn flushes(command_stats: &str) -> Option<u64> {
    let info = Info::parse(command_stats);
    info.commands().next()?;
    Some(info.calls("flushall").saturating_add(info.calls("flushdb")))
}

/// The commands of modules have a dot in their names. Only their commonest reads are known.
fn may_be_module_write(command: &str) -> bool {
    command.contains('.') && !command.starts_with("ft.") && !command.ends_with("get")
}

#[cfg(test)]
mod tests {
    #[test]
    fn reads_and_refused_writes_do_not_count() {
        let stats = "cmdstat_get:calls=7,usec=1\r\ncmdstat_set:calls=0,usec=0,rejected_calls=9\r\n\
                     cmdstat_hset:calls=2,usec=1\r\ncmdstat_json.set:calls=1,usec=1\r\n\
                     cmdstat_config|set:calls=5,usec=1\r\ncmdstat_json.get:calls=4,usec=1\r\n";
        assert_eq!(super::count(stats), 3);
    }
}
