//! Warnings that concern every mode.

use std::collections::BTreeSet;

use super::choice::{Choice, mode_name, tidy};
use crate::advice::request::Needs;
use crate::advice::sizing::NodeSize;
use crate::diagnosis::finding::Severity;
use crate::model::Mode;

pub(super) fn warn(choice: &mut Choice, needs: &Needs) {
    of_data(choice, needs);
    of_assumptions(choice, needs);
    of_logins(choice, needs);
    if needs.sentinels.is_some() && choice.mode != Mode::Sentinel {
        choice.warnings.add(
            "sentinels_unused",
            Severity::Warning,
            format!("the Sentinels that were given have no part in {}: leave them out, or take ha_mode sentinel", mode_name(choice.mode)),
        );
    }
    if needs.tls {
        choice.warnings.add(
            "tls_authority",
            Severity::Info,
            "unless the system trusts the authority that signs the nodes' certificates, put its certificate into `tls.ca` of the topology",
        );
    }
    let sentinels = if choice.sentinels_apart { choice.sentinels } else { 0 };
    let used = choice.shards * (choice.replicas + 1) + sentinels;
    if let Some(left) = needs.servers.and_then(|n| n.checked_sub(used)).filter(|n| *n > 0) {
        choice.warnings.add(
            "servers_left",
            Severity::Info,
            format!("{left} of the servers have no part; keep them to replace others"),
        );
    }
}

/// Warns about stale reads, failing full syncs and missing persistence.
fn of_data(choice: &mut Choice, needs: &Needs) {
    if needs.scales_reads() && choice.replicas > 0 {
        choice.warnings.add(
            "stale_reads",
            Severity::Info,
            "a replica answers with what it has, which is behind the primary (GET …/endpoints shows by how many bytes): read from replicas only what may be old",
        );
    }
    let size = NodeSize::of(needs, choice.mode, choice.shards);
    if !size.full_sync_fits_buffer(needs) {
        choice.warnings.add(
            "full_copy_may_fail",
            Severity::Critical,
            format!("while a full sync of {} GiB takes its time, more is written than a replica's buffer takes ({} MiB), so that full syncs start over and over: take more shards, raise client-output-buffer-limit (and memory with it), or say how fast the network (assumptions.copy_mb_per_second) and how small the writes are (assumptions.write_bytes)", tidy(size.data_gb), size.buffer_mb),
        );
    }
    if !needs.assume.persistence {
        let (severity, text) = match choice.mode {
            Mode::Cluster => (
                Severity::Critical,
                "nodes keep nothing on disk: a primary that comes back before a replica was elected is empty, and so are its replicas then; the units that come with this wait for that long before they start a node again",
            ),
            Mode::Replication | Mode::Sentinel => (
                Severity::Warning,
                "nodes keep nothing on disk: when all are away at once, all data is lost (each boots as a replica, so that a primary that comes back empty takes nobody's data)",
            ),
        };
        choice.warnings.add("no_persistence", severity, text);
    }
}

/// What the request left out and the advice had to assume.
fn of_assumptions(choice: &mut Choice, needs: &Needs) {
    if needs.assumed_growth {
        choice.warnings.add(
            "growth_unknown",
            Severity::Info,
            "this is sized for the data of today; give growth_percent to plan ahead",
        );
    }
    if needs.assumed_zones {
        choice.warnings.add(
            "zones_assumed",
            Severity::Info,
            "three zones are assumed; give zones as they are",
        );
    }
    if needs.nodes.is_none() {
        choice.warnings.add(
            "example_addresses",
            Severity::Info,
            "the addresses are examples; give nodes to have the files and commands with real ones",
        );
    }
}

/// Warns about missing passwords, and credentials that must be stored first.
fn of_logins(choice: &mut Choice, needs: &Needs) {
    let names = &needs.credentials;
    let Some(admin) = &names.admin else {
        choice.warnings.add(
            "no_password",
            Severity::Warning,
            "whoever reaches a node may read and change everything: name a credential (credentials.admin)",
        );
        return;
    };
    let of_sentinels = names.sentinel.iter().filter(|_| choice.mode == Mode::Sentinel);
    let all: BTreeSet<&String> =
        [admin].into_iter().chain(&names.replication).chain(of_sentinels).collect();
    let each: Vec<String> =
        all.iter().map(|n| format!("{{\"name\": \"{n}\", \"password\": …}}")).collect();
    let same = if names.replication.as_ref().is_some_and(|name| name != admin) {
        ". Without user names the credentials admin and replication must have the same password: a node has one"
    } else {
        ""
    };
    choice.warnings.add(
        "credential_needed",
        Severity::Info,
        format!("before the topology is posted, POST /v1/credentials with {}, with the passwords that each node's secrets.conf has{same}", each.join(", and with ")),
    );
    if choice.mode == Mode::Sentinel && names.sentinel.is_none() {
        choice.warnings.add(
            "sentinels_without_password",
            Severity::Warning,
            "whoever reaches a Sentinel may have it fail over: name a credential for them, too (credentials.sentinel)",
        );
    }
}
