//! Restore: write a backup, or a time between backups, into a topology.

use std::collections::BTreeSet;

use chrono::{DateTime, Utc};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::members::left_apart;
use super::operation::{
    Amendment, Context, Operation, StartsFrom, invalid, nodes_unfit, refuse, unfit,
};
use crate::backups::fitness::{Receiver, RestoreFacts};
use crate::backups::recovery::{Restorable, Wanted, shown};
use crate::backups::sources::settled_slots;
use crate::model::backup::{BackupState, Feature};
use crate::model::key_pattern::KeyPatterns;
use crate::model::name::{NAME_RULE, is_name};
use crate::model::restore::{Existing, Expiries, RestoreTerm};
use crate::model::size::size;
use crate::model::text::{grouped, list};
use crate::model::{
    Address, BackupId, FieldError, Layout, PlanKind, Refusal, Terms, Topology, Warning,
};
use crate::observed::Report;
use crate::observed::marks::{copy_of, is_half_restored};
use crate::observed::nodes::refused_writes::{RefusedWrites, cannot_save, lacks_replicas};
use crate::observed::topology_state::dead_members;

const MOST_PATTERNS: usize = 1000;
const LONGEST_PATTERN: usize = 1000;

/// Write the data of a backup into this topology, whatever mode and version it came from. With none of `backup`, `at`
/// and `before` it is the newest state that can be restored, unless the archive has a flush.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RestoreIntent {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub backup: Option<BackupId>,
    /// The topology whose backups are used; this one when left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(pattern = "^[a-z][a-z0-9-]{0,62}$")]
    pub from: Option<String>,
    /// A time in one of its windows.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at: Option<DateTime<Utc>>,
    /// The id of one of its points; or `flush`, `failover` or `restore` for the newest of that kind.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 40)]
    pub before: Option<String>,
    /// Patterns as in `SCAN`. Only keys that match one are restored, and applications go on meanwhile.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_items = 1, max_items = 1000)]
    pub keys: Option<Vec<String>>,
    /// `discard` when left out, or with `keys` `replace`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub existing: Option<Existing>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expiries: Option<Expiries>,
}

impl RestoreIntent {
    #[must_use]
    pub fn wanted(&self) -> Wanted<'_> {
        self.at
            .map(Wanted::At)
            .or(self.before.as_deref().map(Wanted::Before))
            .unwrap_or(Wanted::Newest)
    }

    fn term(&self, facts: &RestoreFacts, now: &Topology) -> RestoreTerm {
        let Restorable { backup, state_of, point, .. } = &facts.restorable;
        let whose = backup.origin.as_ref().map_or("an upload", |origin| &origin.name);
        let (time, keys) = (shown(*state_of), grouped(backup.keys()));
        let described = match (point, facts.restorable.replays.is_empty()) {
            (Some(what), _) => format!("{whose} as it was before the {} at {time}", what.as_str()),
            (None, false) => format!("{whose} as it was at {time}"),
            (None, true) => {
                format!("the {} backup of {whose} at {time} (keys: {keys})", backup.kind.as_str())
            }
        };
        RestoreTerm {
            asked_at: facts.asked_at,
            backup: backup.id,
            replays: facts.restorable.replays(),
            state_of: *state_of,
            described,
            keys: KeyPatterns(self.keys.clone().unwrap_or_default()),
            existing: self.existing.unwrap_or(if self.keys.is_some() {
                Existing::Replace
            } else {
                Existing::Discard
            }),
            expiries: self.expiries.unwrap_or_default(),
            is_in_place: backup.topology() == Some(now.id),
            keeps_clients_out: facts.may_change_users,
            has_foreign_functions: false,
            may_evict: false,
            may_raise_memory_limit: false,
            is_given_up: false,
        }
    }
}

impl Operation for RestoreIntent {
    /// Lost data is often not all that is wrong.
    fn starts_from(&self) -> StartsFrom {
        StartsFrom::AnyState
    }

    fn refuse_impossible(&self, now: &Topology) -> Result<(), Refusal> {
        if now.layout == Layout::Gone {
            return Err(Refusal::Unsupported(
                "the topology is dissolved: create one, and restore into that".to_owned(),
            ));
        }
        if [self.backup.is_some(), self.at.is_some(), self.before.is_some()]
            .into_iter()
            .filter(|is_given| *is_given)
            .count()
            > 1
        {
            return Err(invalid("/intent", "name only one of `backup`, `at` and `before`"));
        }
        if self.backup.is_some() && self.from.is_some() {
            return Err(invalid(
                "/intent/from",
                "a backup names its topology itself: leave `from` out",
            ));
        }
        if self.from.as_ref().is_some_and(|name| !is_name(name)) {
            return Err(invalid("/intent/from", NAME_RULE));
        }
        let is_unfit = |all: &Vec<String>| {
            !(1..=MOST_PATTERNS).contains(&all.len())
                || all.iter().any(|one| !(1..=LONGEST_PATTERN).contains(&one.len()))
        };
        if self.keys.as_ref().is_some_and(is_unfit) {
            return Err(invalid(
                "/intent/keys",
                format!(
                    "give 1 to {MOST_PATTERNS} patterns of 1 to {LONGEST_PATTERN} bytes, or leave `keys` out for all keys"
                ),
            ));
        }
        Ok(())
    }

    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let Context { now, seen, .. } = *context;
        self.refuse_impossible(now)?;
        let facts = context
            .restore
            .ok_or_else(|| Refusal::Unsupported("no backups are kept here".to_owned()))?;
        let (restorable, mut term) = (&facts.restorable, self.term(facts, now));
        if restorable.backup.state != BackupState::Succeeded || restorable.backup.shards.is_empty()
        {
            return Err(invalid(
                "/intent/backup",
                "name a backup that has succeeded, and is no salvage: the commands of that are for a person to read",
            ));
        }
        if let Some(state) = context
            .shards
            .iter()
            .find(|state| state.primary.settled().is_none_or(|node| seen.report(node).is_none()))
        {
            return Err(unfit(
                "/intent",
                format!(
                    "shard {} has no primary to write to: follow the topology's findings first",
                    state.shard.index
                ),
            ));
        }
        if settled_slots(now, &context.shards, seen).is_none() {
            return Err(unfit(
                "/intent",
                "slots are half-moved, or have no owner: have a repair mend that first",
            ));
        }
        if copy_of(&seen.marks).is_some() {
            return Err(unfit(
                "/intent",
                "the topology is kept a copy of its source: cut over first",
            ));
        }
        if is_half_restored(&seen.marks) && !term.is_whole() {
            return Err(unfit("/intent", "an earlier restore is not complete: restore all keys"));
        }
        let primaries = || {
            let nodes = context.shards.iter().filter_map(|state| state.primary.settled());
            nodes.filter_map(|node| Some((node, seen.report(node)?)))
        };
        refuse(primaries().filter_map(refusal_of_writes).collect(), nodes_unfit)?;
        term.may_raise_memory_limit = primaries().all(|(_, report)| may_change_settings(report));
        term.has_foreign_functions = term.is_whole()
            && restorable.backup.origin.is_none()
            && restorable.features().contains(&Feature::Functions);
        let apart = dead_members(&now.layout, seen).into_iter().collect::<BTreeSet<_>>();
        let mut warnings: Vec<Warning> =
            apart.iter().map(|node| left_apart(node, &now.layout)).collect();
        warnings.extend(check_fit(facts, &mut term, context)?);
        let terms = Terms { kind: PlanKind::Restore(Box::new(term)), apart, ..Terms::default() };
        Ok(Amendment { spec: None, layout: now.layout.clone(), terms, warnings })
    }
}

/// A primary that takes no writes would take neither the restore nor its rollback, and applications would be kept out for
/// nothing. One that is only full has room after the flush.
fn refusal_of_writes((node, report): (&Address, &Report)) -> Option<FieldError> {
    let RefusedWrites { error, why } = cannot_save(report).or_else(|| lacks_replicas(report))?;
    Some(FieldError::new(
        "/intent",
        format!("{node} refuses writes ({error}), {why}: mend that first"),
    ))
}

fn may_change_settings(report: &Report) -> bool {
    let mut lacking = report.rights.iter().flat_map(|rights| rights.lacks.keys());
    report.settings_error.is_none() && !lacking.any(|name| name == "config" || name == "config|set")
}

/// Refuses what cannot be written. Where only some keys are restored, those that do not fit may not be among them.
fn check_fit(
    facts: &RestoreFacts,
    term: &mut RestoreTerm,
    context: &Context,
) -> Result<Vec<Warning>, Refusal> {
    let restorable = &facts.restorable;
    let (mut misfits, mut overflows, mut warnings) = (BTreeSet::new(), Vec::new(), Vec::new());
    let (mut is_older, mut may_outgrow) = (false, false);
    for state in &context.shards {
        for (node, report) in
            state.shard.members.iter().filter_map(|node| Some((node, context.seen.report(node)?)))
        {
            let receiver = Receiver { node, report, slots: &state.served };
            misfits.extend(restorable.misfits(receiver));
            is_older |= restorable
                .backup
                .shards
                .iter()
                .any(|shard| shard.contents.format != report.capabilities().rdb_version);
            let staying = if term.is_whole() { 0 } else { report.memory.counted_bytes() };
            let with_replay =
                staying.saturating_add(restorable.replayed_bytes() / context.shards.len() as u64);
            may_outgrow |= report.serves() && restorable.overflow(receiver, with_replay).is_some();
            let Some(why) = restorable.overflow(receiver, staying).filter(|_| report.serves())
            else {
                continue;
            };
            term.may_evict |= report.memory.evicts_at_limit() && !term.is_whole();
            // A cache that was full fits only just, and may drop what does not.
            let may_not_fit = !term.is_whole() || report.memory.evicts_any_key();
            if may_not_fit {
                overflows.push(why)
            } else {
                _ = misfits.insert(format!("{why}: raise that first"))
            }
        }
    }
    if !facts.unknown_commands.is_empty() {
        misfits.insert(format!(
            "the archive has the commands {}, which the target lacks: restore a backup instead",
            list(&facts.unknown_commands)
        ));
    }
    if term.keys.is_empty() {
        refuse(
            std::mem::take(&mut misfits)
                .into_iter()
                .map(|why| FieldError::new("/intent", why))
                .collect(),
            nodes_unfit,
        )?;
    }
    warnings.extend(misfits.into_iter().map(|why| {
        Warning::new(
            "may_not_fit",
            format!("the plan fails, and changes no key, if this concerns one that matches: {why}"),
        )
    }));
    warnings.extend(
        overflows
            .first()
            .map(|why| Warning::new("may_not_fit", format!("with all keys of the backup, {why}"))),
    );
    if may_outgrow && overflows.is_empty() {
        let why = format!(
            "{} of writes follow the backup. If they have added as much data, the target runs out of memory: raise its `maxmemory` first",
            size(restorable.replayed_bytes())
        );
        warnings.push(Warning::new("may_not_fit", why));
    }
    if restorable.backup.origin.is_none() && restorable.features().contains(&Feature::ModuleValues)
    {
        warnings.push(Warning::new("may_not_fit", "the file has values of modules, and does not say of which: the plan fails if the target lacks one"));
    }
    if restorable.features().contains(&Feature::ModuleData) {
        warnings.push(Warning::new("module_data", "what modules keep beside their keys, such as the definitions of search indexes, is not restored"));
    }
    if is_older && !restorable.replays.is_empty() {
        warnings.push(Warning::new("other_version", "the commands come from another version: the plan fails if the target lacks an option that one of them has"));
    }
    Ok(warnings)
}
