//! What a deployment consists of, as far as its servers tell: any single server, Sentinel group or cluster.

use std::collections::BTreeSet;

use reeve_domain::gate::{Harmless, RawCommand};
use reeve_domain::model::backup::Position;
use reeve_domain::model::node::{Flavor, Version};
use reeve_domain::model::source::{FENCE, ScriptFence, ShardFacts, SourceShard};
use reeve_domain::model::spec::settings::{MAX_LAG, MIN_REPLICAS};
use reeve_domain::model::{Address, Capabilities, SlotSet};

use crate::connection::{Connection, Info, Nodes, Reply};
use crate::resp::number;
use crate::{DataError, Result, tap};

/// Commands that a cluster refuses unless all their keys are in one slot.
const WITH_SEVERAL_KEYS: &str = "mget mset msetnx rename renamenx copy smove lmove blmove rpoplpush brpoplpush sunion sinter sdiff \
    sunionstore sinterstore sdiffstore zunion zinter zdiff zunionstore zinterstore zdiffstore zrangestore pfmerge bitop exec eval evalsha fcall";

fn text(reply: &Reply) -> String {
    String::from_utf8_lossy(reply.bytes()).into_owned()
}

fn unfit(why: String) -> DataError {
    DataError::Unsupported(why)
}

/// With a `master_name` the seed is a Sentinel.
pub fn shards(
    nodes: &dyn Nodes,
    seed: &Address,
    master_name: Option<&str>,
) -> Result<Vec<SourceShard>> {
    let mut connection = nodes.connect(seed)?;
    let primary_at = |host: &str, port: &str| {
        let address = port.parse().ok().and_then(|port| Address::new(host, port));
        nodes.connect(&address.ok_or_else(|| unfit(format!("{seed} knows no such primary")))?)
    };
    if let Some(name) = master_name {
        let named = connection.ask(Harmless::SentinelPrimary.with(&[name]))?;
        return Ok(vec![shard(&mut primary_at(&text(named.at(0)), &text(named.at(1)))?, None)?]);
    }
    let info = connection.info("default")?;
    if info.number("sentinel_masters").is_some() {
        return Err(unfit(format!("{seed} is a Sentinel: give the `master_name` that it watches")));
    }
    if info.text("cluster_enabled") == "1" {
        return shards_of_cluster(nodes, &mut connection);
    }
    if info.text("role") != "master" {
        connection = primary_at(info.text("master_host"), info.text("master_port"))?;
    }
    Ok(vec![shard(&mut connection, None)?])
}

/// The slots in a line of `CLUSTER NODES`, without those in brackets.
fn slots_in(line: &str) -> SlotSet {
    let ranges = line.split(' ').skip(8).filter_map(|range| range.parse::<SlotSet>().ok());
    ranges.fold(SlotSet::empty(), |all, range| all.union(&range))
}

fn is_own(line: &str) -> bool {
    line.split(' ').nth(2).is_some_and(|flags| flags.contains("myself"))
}

fn shards_of_cluster(nodes: &dyn Nodes, seed: &mut Connection) -> Result<Vec<SourceShard>> {
    let (mut shards, mut covered) = (Vec::new(), SlotSet::empty());
    for line in text(&seed.ask(Harmless::ClusterNodes.alone())?).lines() {
        let slots = slots_in(line);
        if slots.is_empty() {
            continue;
        }
        let listed = || {
            let (host, port) = line.split(' ').nth(1)?.split('@').next()?.rsplit_once(':')?;
            Address::new(host, port.parse().ok()?)
        };
        // A node that never met another does not know its own address.
        let address = listed().or_else(|| is_own(line).then(|| seed.node.clone()));
        let mut primary =
            nodes.connect(&address.ok_or_else(|| unfit("a primary has no address".to_owned()))?)?;
        let table = text(&primary.ask(Harmless::ClusterNodes.alone())?);
        let own = table.lines().find(|line| is_own(line)).unwrap_or_default();
        covered = covered.union(&slots);
        let is_moving = own.contains('[') || slots_in(own) != slots;
        shards.push(SourceShard { is_moving, ..shard(&mut primary, Some(slots))? });
    }
    if covered != SlotSet::all() {
        return Err(unfit("some of its slots have no primary".to_owned()));
    }
    shards.sort_by_key(|shard| shard.served().iter().next());
    Ok(shards)
}

pub(crate) fn keys_in(info: &Info) -> u64 {
    let of = |database| {
        info.text(&format!("db{database}")).strip_prefix("keys=")?.split(',').next()?.parse().ok()
    };
    info.databases().into_iter().filter_map(of).fold(0, u64::saturating_add)
}

fn shard(primary: &mut Connection, slots: Option<SlotSet>) -> Result<SourceShard> {
    let info = primary.info("default")?;
    if info.text("role") != "master" || info.text("loading") == "1" {
        return Err(unfit(format!("{} does not serve as a primary", primary.node)));
    }
    let replica = |index: u64| {
        let line = info.text(&format!("slave{index}"));
        let field = |name: &str| line.split(',').find_map(|part| part.strip_prefix(name));
        Address::new(field("ip=")?, field("port=")?.parse().ok()?)
            .filter(|_| field("state=") == Some("online"))
    };
    let server = match info.text("valkey_version") {
        "" => Capabilities::of(Flavor::Redis, Version::parse(info.text("redis_version"))),
        version => Capabilities::of(Flavor::Valkey, Version::parse(version)),
    };
    Ok(SourceShard {
        primary: primary.node.clone(),
        replicas: (0..info.number("connected_slaves").unwrap_or(0).min(100))
            .filter_map(replica)
            .collect(),
        slots,
        is_moving: false,
        end: Position {
            history: info.text("master_replid").chars().take(40).collect(),
            offset: info.number("master_repl_offset").unwrap_or(0),
        },
        keys: keys_in(&info),
        databases: info.databases(),
        bytes: info.number("used_memory_dataset").unwrap_or(0),
        server,
        fork: tap::Backlog(info).fork(),
    })
}

pub(crate) fn setting(connection: &mut Connection, name: &str) -> Result<Option<u64>> {
    Ok(number(connection.ask(Harmless::ConfigGet.with(&[name]))?.at(1).bytes()))
}

/// What a preview wants to know. A server may refuse any of these questions.
pub fn facts(nodes: &dyn Nodes, shard: SourceShard) -> Result<ShardFacts> {
    let mut connection = nodes.connect(&shard.primary)?;
    let mut list = |command: Harmless| {
        connection.ask(command.alone()).map(|reply| reply.items().to_vec()).unwrap_or_default()
    };
    let modules = list(Harmless::ModuleList).iter().map(|module| text(module.at(1))).collect();
    let has_functions = !list(Harmless::FunctionList).is_empty();
    let calls = connection.info("commandstats").ok();
    let was_called = |name: &&str| {
        calls.as_ref().is_some_and(|calls| !calls.text(&format!("cmdstat_{name}")).is_empty())
    };
    let with_several_keys: BTreeSet<String> =
        WITH_SEVERAL_KEYS.split(' ').filter(was_called).map(str::to_uppercase).collect();
    // A lag of zero switches `min-replicas-to-write` off.
    let max_lag = setting(&mut connection, MAX_LAG).ok().flatten().unwrap_or(0);
    let may_fence =
        max_lag > 0 && is_allowed(&mut connection, Harmless::SetDisklessSyncDelay.with(&["0"]))?;
    // Scripts obey `min-replicas-to-write` since Redis 7, which also brought functions.
    let scripts = if shard.server.functions {
        ScriptFence::NotNeeded
    } else if connection.ask(Harmless::AclList.alone()).is_ok()
        && is_allowed(&mut connection, Harmless::SetRestoreUser.with(&["off"]))?
    {
        ScriptFence::ByAcl
    } else if calls.is_none() || ["eval", "evalsha"].iter().any(was_called) {
        ScriptFence::Impossible
    } else {
        ScriptFence::NotNeeded
    };
    let may_tap = tap::introduce(&mut connection).is_ok();
    Ok(ShardFacts { shard, modules, has_functions, with_several_keys, may_fence, scripts, may_tap })
}

/// Finds out whether the login may send a command, without running it: a server checks the rights when it queues one.
fn is_allowed(connection: &mut Connection, command: RawCommand<'_, &str>) -> Result<bool> {
    if connection.ask(Harmless::Multi.alone()).is_err() {
        return Ok(false);
    }
    let is_queued = connection.ask(command).is_ok();
    connection.ask(Harmless::Discard.alone())?;
    Ok(is_queued)
}

/// Whether a tap would pass for one of the replicas without which a primary takes no writes.
pub(crate) fn counts_taps(primary: &mut Connection) -> Result<bool> {
    Ok(primary.info("replication")?.number("min_slaves_good_slaves").is_some()
        && !setting(primary, MIN_REPLICAS).is_ok_and(|wanted| wanted >= Some(FENCE)))
}
