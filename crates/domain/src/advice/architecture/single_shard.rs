//! How many replicas and Sentinels there are around one primary (modes replication and sentinel).

use super::choice::{Choice, refuse, tidy};
use crate::advice::request::Needs;
use crate::advice::sizing::NodeSize;
use crate::diagnosis::finding::Severity;
use crate::model::{Mode, Refusal};

/// Each replica costs its primary a stream.
const MOST_REPLICAS: usize = 5;

/// The replicas that one primary is to have.
#[derive(Clone, Copy)]
struct Replicas {
    wanted: usize,
    /// How many of them are needed to serve the reads.
    readers: usize,
}

pub(super) fn size(choice: &mut Choice, needs: &Needs) -> Result<(), Refusal> {
    refuse_too_large(choice, needs)?;
    let replicas = replicas(choice, needs);
    if choice.mode == Mode::Sentinel {
        place_sentinels(choice, needs, replicas.wanted)?;
        if needs.automatic == Some(false) {
            choice.warnings.add(
                "failover_is_automatic",
                Severity::Info,
                "Sentinels promote a replica by themselves; take ha_mode replication to have nobody do so unasked",
            );
        }
    } else {
        let room = needs.servers.map_or(replicas.wanted, |n| n.saturating_sub(1));
        choice.replicas = replicas.wanted.min(room);
        if needs.automatic != Some(true) {
            choice.warnings.add(
                "failover_by_request",
                if needs.automatic == Some(false) { Severity::Info } else { Severity::Warning },
                "nobody promotes a replica until somebody asks (POST …/plans with the intent failover), unless you set `failover.mode: auto` in the spec",
            );
        }
    }
    if choice.replicas < replicas.wanted {
        warn_of_few_replicas(choice, needs, replicas);
    }
    Ok(())
}

/// Refuses a dataset that does not fit on one server.
fn refuse_too_large(choice: &Choice, needs: &Needs) -> Result<(), Refusal> {
    let size = NodeSize::of(needs, choice.mode, 1);
    let (data, needed) = (tidy(needs.planned_gb()), tidy(size.total_gb));
    if let Some(memory) = needs.node_memory_gb.filter(|gb| size.total_gb > *gb) {
        return refuse(
            "/node_memory_gb",
            format!(
                "{data} GiB of data in one shard need {needed} GiB on each server, which have {memory}: take larger servers, or ha_mode cluster"
            ),
        );
    }
    let largest = needs.assume.largest_server_gb;
    if needs.node_memory_gb.is_none() && size.total_gb > largest {
        return refuse(
            "/data_size_gb",
            format!(
                "{data} GiB of data in one shard need a server of {needed} GiB, and the largest has {largest} (assumptions.largest_server_gb): take ha_mode cluster"
            ),
        );
    }
    Ok(())
}

/// Two replicas, so that one remains while the other is down; more if they serve reads.
fn replicas(choice: &mut Choice, needs: &Needs) -> Replicas {
    if !needs.scales_reads() {
        return Replicas { wanted: 2, readers: 0 };
    }
    let readers = (needs.reads() / needs.assume.node_ops).ceil().clamp(1.0, 1e6) as usize;
    let wanted = (readers + 1).max(2);
    choice.rationale.push(format!(
        "replicas serve the {} reads a second, {readers} of them at {} each and one more so that one may fail",
        tidy(needs.reads()), needs.assume.node_ops
    ));
    if wanted > MOST_REPLICAS {
        choice.warnings.add(
            "too_many_readers",
            Severity::Critical,
            format!("the reads need {wanted} replicas, and more than {MOST_REPLICAS} cost the primary too much: take ha_mode cluster, whose shards read in parallel"),
        );
    }
    Replicas { wanted: wanted.min(MOST_REPLICAS), readers }
}

/// Colocates Sentinels with data nodes if servers are scarce, and otherwise gives them their own.
/// Replicas use the remaining servers.
fn place_sentinels(choice: &mut Choice, needs: &Needs, replicas: usize) -> Result<(), Refusal> {
    let given = needs.sentinels.as_ref().map(Vec::len);
    let sentinels = given.unwrap_or(needs.assume.sentinels as usize);
    choice.sentinels = sentinels;
    if sentinels < 3 {
        choice.warnings.add(
            "few_sentinels",
            Severity::Critical,
            format!(
                "{sentinels} Sentinel{} cannot outvote a lost one: take 3",
                if sentinels == 1 { "" } else { "s" }
            ),
        );
    } else if sentinels.is_multiple_of(2) {
        choice.warnings.add(
            "even_sentinels",
            Severity::Warning,
            format!(
                "{sentinels} Sentinels survive no more losses than {}: take an odd number",
                sentinels - 1
            ),
        );
    }
    choice.replicas = replicas;
    let Some(servers) = needs.servers else { return Ok(()) };
    if given.is_some() || needs.nodes.is_some() {
        choice.replicas = replicas.min(servers.saturating_sub(1));
        return Ok(());
    }
    if servers < sentinels {
        return refuse(
            "/node_count",
            format!(
                "{sentinels} Sentinels need as many servers, since two on one are lost together, and there are {servers}: add small ones that run a Sentinel only, or take ha_mode replication"
            ),
        );
    }
    choice.sentinels_apart = servers >= sentinels + 2;
    let room = if choice.sentinels_apart { servers - sentinels } else { servers };
    choice.replicas = replicas.min(room - 1);
    choice.rationale.push(if choice.sentinels_apart {
        format!("{sentinels} of the {servers} servers run a Sentinel only, so that none is lost with the primary")
    } else {
        format!("with {servers} servers each Sentinel shares one with a data node")
    });
    Ok(())
}

fn warn_of_few_replicas(choice: &mut Choice, needs: &Needs, replicas: Replicas) {
    let Replicas { wanted, readers } = replicas;
    let overloaded = choice.replicas < readers;
    let consequence = match choice.replicas {
        _ if overloaded => "the reads are more than they serve",
        n if readers > 0 && n == readers => {
            "while one is away, the reads are more than the others serve"
        }
        0 | 1 => "while one is away, there is none",
        _ => "while one is away, there is less redundancy",
    };
    let message = format!(
        "the servers leave room for {} of {wanted} replicas: {consequence}{}",
        choice.replicas,
        more_replicas(choice, needs, wanted)
    );
    let severity = if overloaded { Severity::Warning } else { Severity::Info };
    choice.warnings.add("few_replicas", severity, message);
}

/// A hint on how to get more replicas, if Sentinels occupy dedicated servers.
fn more_replicas(choice: &Choice, needs: &Needs, wanted: usize) -> String {
    let beside = needs.servers.unwrap_or(0).min(choice.sentinels + 1).min(wanted + 1);
    if !choice.sentinels_apart || beside <= choice.replicas + 1 {
        return String::new();
    }
    format!(
        "; {} servers have room for all, and with node_count {beside} the Sentinels run beside the data nodes, of which {} are replicas then",
        wanted + 1 + choice.sentinels,
        beside - 1
    )
}
