//! The mode, by two questions: does one node suffice? Must a replica take over by itself? That
//! gives replication, Sentinel or Redis Cluster.

use super::choice::{mode_name, tidy};
use crate::advice::request::Needs;
use crate::advice::sizing::NodeSize;
use crate::advice::warnings::Warnings;
use crate::diagnosis::finding::Severity;
use crate::model::Mode;

/// The mode and the reasons for it.
pub(super) fn mode(needs: &Needs) -> (Mode, Vec<String>, Warnings) {
    let mut warnings = Warnings::default();
    let (fitting, mut rationale) = fitting(needs);
    if let Some(wanted) = needs.mode {
        if wanted != fitting {
            rationale = vec![format!("{} was asked for", mode_name(wanted))];
        }
        warn_of(wanted, fitting, needs, &mut warnings);
        return (wanted, rationale, warnings);
    }
    // Sentinels need three servers to keep a majority after losing one.
    if fitting == Mode::Sentinel && needs.servers.is_some_and(|n| n < 3) {
        warnings.add(
            "sentinel_needs_three_servers",
            if needs.automatic == Some(true) { Severity::Info } else { Severity::Critical },
            "with two servers no majority of Sentinels is left when one is lost, so the nodes do not fail over by themselves: have Reeve do that (`automatic_failover: true`), or add a third, small server that runs only a Sentinel, and ask again with `ha_mode` sentinel, your `nodes` and three `sentinels`",
        );
        rationale.push(
            "two servers cannot outvote each other, so replication is all that they can have"
                .to_owned(),
        );
        return (Mode::Replication, rationale, warnings);
    }
    (fitting, rationale, warnings)
}

/// The mode that fits the needs, regardless of the requested one.
fn fitting(needs: &Needs) -> (Mode, Vec<String>) {
    let mut rationale = beyond_one_node(needs);
    if !rationale.is_empty() {
        rationale.push(if beyond_one_primary(needs).is_empty() {
            format!(
                "the {} writes a second among them fit one primary, so Sentinel with replicas that serve the reads is an alternative; Redis Cluster is what leaves room to grow",
                tidy(needs.writes())
            )
        } else {
            "so the data is spread over shards: Redis Cluster".to_owned()
        });
        return (Mode::Cluster, rationale);
    }
    if needs.scales_writes() {
        let why = "writes are to scale, which takes several primaries: Redis Cluster";
        return (Mode::Cluster, vec![why.to_owned()]);
    }
    let fits = format!(
        "{} GiB and {} operations a second fit one node (up to {} GiB and {} operations a second)",
        tidy(needs.planned_gb()),
        tidy(needs.ops),
        needs.assume.one_primary_gb,
        needs.assume.node_ops
    );
    let (mode, why) = if needs.automatic.unwrap_or(true) {
        (
            Mode::Sentinel,
            "a replica is to take over by itself, which Sentinels see to and the application's client must know",
        )
    } else {
        (Mode::Replication, "a person may see to a failover, so replication is enough")
    };
    (mode, vec![fits, why.to_owned()])
}

/// Warns about drawbacks of the requested mode.
fn warn_of(wanted: Mode, fitting: Mode, needs: &Needs, warnings: &mut Warnings) {
    if wanted == Mode::Cluster && fitting != Mode::Cluster {
        warnings.add(
            "cluster_not_needed",
            Severity::Info,
            "one primary would do: Sentinel takes fewer nodes, and has no crossed slots (E504)",
        );
    }
    if wanted != Mode::Cluster {
        let too_much = beyond_one_primary(needs);
        if !too_much.is_empty() {
            warnings.add(
                "beyond_one_primary",
                Severity::Critical,
                format!("{}; take ha_mode cluster, or keep less in it", too_much.join("; ")),
            );
        }
        if needs.scales_writes() {
            warnings.add(
                "no_write_scaling",
                Severity::Critical,
                format!(
                    "{} has one primary, which takes all writes: take ha_mode cluster to scale them",
                    mode_name(wanted)
                ),
            );
        }
    }
}

/// Why one node is not enough for all data and operations, if it is not.
fn beyond_one_node(needs: &Needs) -> Vec<String> {
    beyond(needs, needs.ops)
}

/// Why one primary is not enough, if it is not. Reads are not counted if replicas serve them.
pub(crate) fn beyond_one_primary(needs: &Needs) -> Vec<String> {
    beyond(needs, if needs.scales_reads() { needs.writes() } else { needs.ops })
}

/// The limits that one node would exceed with all the data and `ops` operations a second.
fn beyond(needs: &Needs, ops: f64) -> Vec<String> {
    let assume = &needs.assume;
    let mut why = Vec::new();
    if needs.planned_gb() > assume.one_primary_gb {
        why.push(format!(
            "{} GiB of data are more than the {} GiB that one primary syncs, saves and loads in reasonable time",
            tidy(needs.planned_gb()), assume.one_primary_gb
        ));
    }
    let size = NodeSize::of(needs, Mode::Sentinel, 1);
    let largest = assume.largest_server_gb;
    let (memory, there) = match needs.node_memory_gb {
        Some(memory) => (memory, format!("each has {memory} GiB")),
        None => (largest, format!("the largest has {largest} GiB (assumptions.largest_server_gb)")),
    };
    if size.total_gb > memory {
        why.push(format!(
            "{} GiB of data need {} GiB of memory on one server, and {there}",
            tidy(needs.planned_gb()),
            tidy(size.total_gb)
        ));
    }
    if ops > assume.node_ops {
        why.push(format!(
            "{} operations a second are more than the {} that one node serves",
            tidy(ops),
            assume.node_ops
        ));
    }
    why
}
