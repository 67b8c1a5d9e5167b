//! A primary has lost data and keeps serving: it restarted from old files, took over or copied old
//! data, had most of its keys deleted at once, or lost a slot before its keys had moved. Its replicas
//! follow within seconds, so only a comparison with the previous look shows it.

use crate::diagnosis::common::restoring::restore;
use crate::diagnosis::prelude::*;
use crate::model::Address;
use crate::model::Topology;
use crate::model::size::size;
use crate::model::{EventType, NewEvent};
use crate::observed::ledger::key_counts::are_many_missing;
use crate::observed::ledger::vanished_keys::DataDeleted;
use crate::observed::ledger::vanished_keys::{Contents, Loss, Vanished, VanishedKeys};
use crate::observed::marks::copy_of;
use crate::observed::{MarkKind, is_half_restored};
use chrono::{DateTime, TimeDelta, Utc};
use serde::Deserialize;

/// No later look shows whether somebody has dealt with the loss, so the finding closes after this time.
const STAYS_OPEN: TimeDelta = TimeDelta::minutes(10);
const REWRITE_OR_RESCUE: &str = "A replica that is down or cut off may still have the data: copy its files, or its keys (`redis-cli --rdb`), before it connects. Otherwise have the applications write it again.";

#[derive(Debug, Default)]
pub struct LostData {
    primaries: VanishedKeys,
    open: Vec<Finding>,
    /// The last restore that is known to be complete.
    restored: Option<DateTime<Utc>>,
}

impl Diagnosis for LostData {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let Evidence { shards, seen, plan_active, .. } = *evidence;
        let restored = seen.marks.iter().find_map(|mark| {
            if let MarkKind::Restored(done) = &mark.what { Some(done.asked_at) } else { None }
        });
        // What a restore deletes was accepted, and it is the answer to earlier losses.
        if is_half_restored(&seen.marks)
            || copy_of(&seen.marks).is_some()
            || std::mem::replace(&mut self.restored, restored) < restored
        {
            self.primaries = VanishedKeys::default();
        }
        self.open.retain(|open| noticed_at(open) > restored);
        let had_lost =
            |node: &Address| self.open.iter().any(|open| open.subject == Subject::node(node));
        for Vanished { loss, before, node, report } in
            self.primaries.note(shards, seen, plan_active, had_lost)
        {
            let mut new = finding(&loss, &before, &node, report);
            let by_hand = Some(new.remedy)
                .filter(|_| loss != Loss::Deletion || evidence.wanted.spec.backup().is_none());
            new.remedy = from_backups(&loss, evidence.wanted) + by_hand.unwrap_or_default();
            if let Some(state) = shards
                .iter()
                .find(|state| loss == Loss::Deletion && state.shard.members.contains(&node))
            {
                new.evidence["shard"] = json!(state.shard.id);
            }
            self.add(new);
        }
        let now = evidence.members().map(|(_, report)| report.observed_at).max()?;
        self.open.retain(|open| noticed_at(open).is_some_and(|at| now - at < STAYS_OPEN));
        Some(self.open.clone())
    }

    /// The other losses come with a failover or a restart, which have their events.
    fn event(&self, finding: &Finding) -> Option<NewEvent> {
        let deleted = DataDeleted::deserialize(&finding.evidence).ok()?;
        Some(NewEvent::new(EventType::DataDeleted, json!(deleted)).by("reeve"))
    }

    /// A failover plan must not hide what it lost.
    fn keeps_state_across_plan(&mut self) -> bool {
        true
    }

    fn resume(&mut self, found: &[Finding]) {
        *self = Self { open: found.to_vec(), ..Self::default() };
    }
}

impl LostData {
    /// A node has one finding, so a further loss keeps the text of the first.
    fn add(&mut self, mut new: Finding) {
        const FIRST: &str = ". An earlier loss: ";
        for open in self.open.extract_if(.., |open| open.subject == new.subject) {
            let first = open.detail.rsplit(FIRST).next().unwrap_or_default();
            new.detail = format!("{}{FIRST}{first}", new.detail);
        }
        self.open.push(new);
    }
}

fn noticed_at(finding: &Finding) -> Option<DateTime<Utc>> {
    finding.evidence["noticed_at"].as_str()?.parse().ok()
}

fn finding(loss: &Loss, before: &Contents, node: &Address, report: &Report) -> Finding {
    let may_be_restored = are_many_missing(report.keys, before.copy.keys);
    let (title, cause) = match loss {
        Loss::OldSnapshot if may_be_restored => (
            format!("{node} went back to an older snapshot"),
            "it started from that snapshot, and lacks all changes since".to_owned(),
        ),
        Loss::OldSnapshot => (
            format!("{node} lost its latest writes in a restart"),
            format!(
                "it started from a snapshot, and {} changes were made after its own last one",
                before.copy.since_start.unsaved_changes
            ),
        ),
        Loss::StartedEmpty => (
            format!("{node} lost all its data in a restart"),
            "it started empty, so its keys hold only what clients have written since".to_owned(),
        ),
        Loss::FewerKeysAfterRestart => (
            format!("{node} has fewer keys since a restart"),
            "it may have started from old or incomplete files".to_owned(),
        ),
        Loss::CopiedOwnReplica(bytes) => (
            format!("{node} lost its latest writes to a replica's older data"),
            format!(
                "it restarted as a replica, and synced from a node that lacked {} or more of its writes",
                size(*bytes)
            ),
        ),
        Loss::CopiedStranger(stranger) => (
            format!("The data of {node} was replaced with that of {stranger}"),
            format!("it was made a replica of {stranger}, which is no node of this topology"),
        ),
        Loss::FewerKeysAfterFailover => (
            format!("The new primary {node} has fewer keys than the former one"),
            format!("it may have taken over from {} with old or incomplete data", before.node),
        ),
        Loss::UnrelatedSuccessor => (
            format!("The new primary {node} may have older data than the former one"),
            format!(
                "it was not replicating from {}, and lacks any writes that were made there meanwhile",
                before.node
            ),
        ),
        Loss::Deletion => (
            format!("Most keys of {node} were deleted at once"),
            "a client may have sent FLUSHALL or FLUSHDB".to_owned(),
        ),
        Loss::DroppedWithSlots(slots) => (
            format!("{node} dropped keys that had not moved yet"),
            format!(
                "somebody assigned slots {slots} to another node without moving all their keys"
            ),
        ),
    };
    let former = &before.node;
    let remedy = match loss {
        Loss::OldSnapshot if may_be_restored => {
            remedy!["If you have restored a backup, nothing is wrong. If not: {REWRITE_OR_RESCUE}"]
        }
        Loss::StartedEmpty if report.persistence.aof_enabled => remedy![
            "{REWRITE_OR_RESCUE}",
            "If {node} was only started with another `dir` or without its volume, the data is still there.",
        ],
        Loss::OldSnapshot
        | Loss::StartedEmpty
        | Loss::FewerKeysAfterRestart
        | Loss::CopiedOwnReplica(_) => remedy!["{REWRITE_OR_RESCUE}"],
        Loss::FewerKeysAfterFailover | Loss::UnrelatedSuccessor => remedy![
            "Until it has synced, {former} or another replica may still have the data: copy its files before you start or connect it. Otherwise have the applications write it again."
        ],
        Loss::CopiedStranger(_) => remedy![
            "The sync has replaced its files too. {REWRITE_OR_RESCUE}",
            "If nobody intended this, find out who may send it REPLICAOF.",
        ],
        Loss::Deletion => after_deletion(node, report),
        Loss::DroppedWithSlots(_) => remedy![
            "Copy the data directories of {node} and its replicas now, before they save or sync, and the keys of the replicas (`redis-cli --rdb`): older servers do not pass this deletion on.",
            "Start a separate server from a backup, a snapshot that is older than the loss, or an append-only file that you cut off before the deletions.",
            "Write the missing keys from there to the cluster.",
        ],
    };
    let who = if before.node == *node { node.to_string() } else { "The shard".to_owned() };
    let (keys, copied) = match loss {
        // It shows its old keys until it has copied the new owner.
        Loss::DroppedWithSlots(_) if report.role == Role::Replica => (0, ""),
        Loss::DroppedWithSlots(_) => (report.keys, ""),
        _ => (report.keys, ". Connected replicas replicate that"),
    };
    Finding {
        severity: Severity::Warning,
        title,
        detail: format!(
            "{who} went from {} to {keys}: {cause}{copied}",
            count(before.copy.keys, "key")
        ),
        evidence: json!({
            "node": node, "keys_before": before.copy.keys, "keys_after": keys,
            "noticed_at": report.observed_at,
        }),
        subject: Subject::node(node),
        remedy,
    }
}

fn from_backups(loss: &Loss, wanted: &Topology) -> Remedy {
    let name = &wanted.name;
    let list = Means::Shell(format!("reeve backups {name}"));
    match wanted.spec.backup() {
        Some(backup) if backup.continuous && *loss == Loss::Deletion => remedy![
        "If this was a flush that nobody intended, restore the state before it." => Means::Shell(format!("reeve restore {name} --before flush")),
        "Otherwise choose a time to restore." => list,
        ],
        Some(_) => {
            remedy!["Unless this was intended, choose a backup or a time to restore." => list]
        }
        None => Remedy::default(),
    }
}

fn after_deletion(node: &Address, report: &Report) -> Remedy {
    let source = match report.persistence.aof_enabled {
        true => {
            "Until it is rewritten, the append-only file has the keys: cut your copy off before the deletion, and start a separate server from it."
        }
        false => {
            "A snapshot has the keys only if it is older than the deletion, and FLUSHALL usually writes a new one: you may need a backup."
        }
    };
    remedy![
        "Unless this was intended, copy the data directories of {node} and its replicas now, before they save or stop." => send(node, "CONFIG GET dir"),
        "{source}",
    ] + restore("To go back to a backup", node, report.cluster_enabled)
}
