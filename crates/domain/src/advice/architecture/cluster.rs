//! How many shards a cluster has, and how many replicas each of them.

use super::choice::{Choice, refuse, tidy};
use crate::advice::request::Needs;
use crate::advice::sizing::NodeSize;
use crate::diagnosis::finding::Severity;
use crate::model::spec::LEAST_SHARDS;
use crate::model::{MAX_NODES, Mode, Refusal};

pub(super) fn size(choice: &mut Choice, needs: &Needs) -> Result<(), Refusal> {
    let by_data = shards_by_data(needs)?;
    let (by_load, readers) = shards_by_load(needs);
    let least = LEAST_SHARDS.max(by_data).max(by_load);
    let wanted = keep_majority(choice, needs, least, readers.max(1));
    fit_servers(choice, needs, wanted, readers.max(1))?;

    let load = if needs.scales_reads() { "load, replicas serving reads" } else { "load" };
    let room = if choice.shards < wanted {
        format!("; the servers leave room for {}", choice.shards)
    } else {
        String::new()
    };
    choice.rationale.push(format!(
        "{wanted} shards: {by_data} for the data, {by_load} for the {load}, {LEAST_SHARDS} at least for a majority{room}"
    ));
    if choice.shards < wanted {
        warn_of_few_shards(choice, needs, wanted)?;
    }
    if needs.servers.is_some() && choice.replicas < readers {
        choice.warnings.add(
            "few_readers",
            if choice.replicas == 0 { Severity::Critical } else { Severity::Warning },
            format!("the reads need {readers} replicas of each shard, and the servers leave room for {}", choice.replicas),
        );
    }
    refuse_impossible(choice, needs, wanted, by_load > by_data)?;
    explain_replicas(choice, needs);
    Ok(())
}

/// Shards for the data, so that each fits on a server.
fn shards_by_data(needs: &Needs) -> Result<usize, Refusal> {
    let assume = &needs.assume;
    let most = MAX_NODES / 2;
    let size = |shards: usize| NodeSize::of(needs, Mode::Cluster, shards);
    let data = tidy(needs.planned_gb());
    if let Some(memory) = needs.node_memory_gb {
        let fits = |shards: &usize| {
            let size = size(*shards);
            size.total_gb <= memory && size.data_gb <= assume.one_primary_gb
        };
        return (1..=most).find(fits).map_or_else(
            || {
                refuse(
                    "/node_memory_gb",
                    format!(
                        "{data} GiB of data over the most shards that a topology can have ({most}) still need {} GiB on each server, which have {memory}: take larger servers, or split the data over several topologies",
                        tidy(size(most).total_gb)
                    ),
                )
            },
            Ok,
        );
    }
    let planned = needs.planned_gb() * (1.0 + assume.skew_percent / 100.0);
    // If this exceeds a topology's node limit, `refuse_impossible` reports it.
    let usual = (planned / assume.shard_gb).ceil().clamp(1.0, 1e12) as usize;
    let most = most.max(usual);
    let largest = assume.largest_server_gb;
    (usual..=most).find(|shards| size(*shards).total_gb <= largest).map_or_else(
        || {
            refuse(
                "/assumptions/largest_server_gb",
                format!(
                    "{data} GiB of data over {most} shards still need {} GiB on each server, and the largest has {largest}: say how large servers may be, or split the data over several topologies",
                    tidy(size(most).total_gb)
                ),
            )
        },
        Ok,
    )
}

/// Shards for the load, and the replicas that the reads need in each.
fn shards_by_load(needs: &Needs) -> (usize, usize) {
    const READERS: f64 = 3.0;
    let node_ops = needs.assume.node_ops;
    let count = |load: f64| load.ceil().clamp(1.0, 1e12);
    if !needs.scales_reads() {
        return (count(needs.ops / node_ops) as usize, 0);
    }
    let for_writes = count(needs.writes() / node_ops);
    let shards = for_writes.max(count(needs.reads() / (node_ops * READERS)));
    let replicas = count(needs.reads() / (node_ops * shards.max(LEAST_SHARDS as f64)));
    (shards as usize, replicas as usize)
}

/// Returns `shards`, plus one if losing the fullest zone would leave no majority of primaries (four
/// over three zones) and there are enough servers.
fn keep_majority(choice: &mut Choice, needs: &Needs, shards: usize, replicas: usize) -> usize {
    let zones = needs.zones.len().max(1);
    let has_majority = |shards: usize| shards - shards.div_ceil(zones) > shards / 2;
    let room = needs.servers.is_none_or(|n| n / (shards + 1) > replicas);
    if zones < 3 || has_majority(shards) || !has_majority(shards + 1) || !room {
        return shards;
    }
    choice.rationale.push(format!(
        "{shards} primaries over {zones} zones have two in one, whose loss would leave no majority: one shard more"
    ));
    shards + 1
}

/// As many shards and replicas as the servers have room for.
fn fit_servers(
    choice: &mut Choice,
    needs: &Needs,
    wanted: usize,
    least_replicas: usize,
) -> Result<(), Refusal> {
    let Some(servers) = needs.servers else {
        (choice.shards, choice.replicas) = (wanted, least_replicas);
        return Ok(());
    };
    if servers < LEAST_SHARDS {
        return refuse(
            "/node_count",
            format!(
                "a cluster has at least {LEAST_SHARDS} primaries, and 6 nodes with a replica each, and there are {servers}: add servers, or take ha_mode sentinel (3 servers) or replication (2), where one primary holds all"
            ),
        );
    }
    if servers < 2 * LEAST_SHARDS {
        (choice.shards, choice.replicas) = (LEAST_SHARDS, 0);
        choice.warnings.add(
            "too_few_nodes",
            Severity::Critical,
            format!("a cluster in production has at least 6 nodes, 3 primaries with a replica each, and there are {servers}: without replicas the loss of any node is a loss of data; add {}", 2 * wanted - servers),
        );
        return Ok(());
    }
    choice.shards = wanted.min(servers / 2);
    let room = servers / choice.shards - 1;
    // Add a second replica if there is room: the shard then stays redundant while one is down.
    choice.replicas = least_replicas.max(2).min(room);
    Ok(())
}

/// Warns that there are fewer shards than needed; refuses if they exceed the largest server.
fn warn_of_few_shards(choice: &mut Choice, needs: &Needs, wanted: usize) -> Result<(), Refusal> {
    let size = NodeSize::of(needs, Mode::Cluster, choice.shards);
    let largest = needs.assume.largest_server_gb;
    if needs.node_memory_gb.is_none() && size.total_gb > largest {
        return refuse(
            "/node_count",
            format!(
                "{} shards need servers of {} GiB, and the largest has {largest} (assumptions.largest_server_gb): take {} servers",
                choice.shards,
                tidy(size.total_gb),
                wanted * 2
            ),
        );
    }
    let each = needs.ops / choice.shards as f64;
    let overloaded = !needs.scales_reads() && each > needs.assume.node_ops
        || needs.writes() / choice.shards as f64 > needs.assume.node_ops;
    choice.warnings.add(
        "few_shards",
        if overloaded { Severity::Critical } else { Severity::Warning },
        format!(
            "{wanted} shards would do, and the servers leave room for {}, each with {} GiB and {} operations a second: take {} servers",
            choice.shards, tidy(size.data_gb), tidy(each), wanted * 2
        ),
    );
    Ok(())
}

/// Refuses shards that are too large for their servers, or more nodes than a topology can have.
fn refuse_impossible(
    choice: &Choice,
    needs: &Needs,
    wanted: usize,
    for_load: bool,
) -> Result<(), Refusal> {
    let Choice { shards, replicas, .. } = choice;
    let size = NodeSize::of(needs, Mode::Cluster, *shards);
    if let Some(memory) = needs.node_memory_gb.filter(|gb| size.total_gb > *gb) {
        let (needed, servers) = (tidy(size.total_gb), wanted * 2);
        return refuse(
            "/node_memory_gb",
            format!(
                "{shards} shards need {needed} GiB on each server, which have {memory}: take {servers} servers (node_count), or larger ones"
            ),
        );
    }
    let nodes = shards * (replicas + 1);
    if nodes > MAX_NODES {
        let (pointer, remedy) = if for_load {
            ("/ops_per_second", "say what one node serves (assumptions.node_ops)")
        } else {
            ("/data_size_gb", "take larger servers (node_memory_gb, assumptions.shard_gb)")
        };
        return refuse(
            pointer,
            format!(
                "{shards} shards with {replicas} replicas each are {nodes} nodes, and a topology has at most {MAX_NODES}: {remedy}, or split the data over several topologies"
            ),
        );
    }
    Ok(())
}

fn explain_replicas(choice: &mut Choice, needs: &Needs) {
    let Choice { shards, replicas, .. } = *choice;
    if replicas == 1 && needs.servers.is_none() {
        choice.rationale.push(
            format!("one replica for each shard is the least; a second one ({} nodes for {shards} shards) keeps a shard redundant while a zone is away", shards * 3),
        );
    }
    if needs.automatic == Some(false) {
        choice.warnings.add(
            "failover_is_automatic",
            Severity::Info,
            "a cluster elects new primaries by itself; cluster-replica-no-failover in `settings` has a replica not stand for it",
        );
    }
    if replicas > 0 && needs.scales_reads() {
        choice.rationale.push(format!(
            "the replicas of each shard ({replicas}) share the {} reads a second",
            tidy(needs.reads())
        ));
    }
}
