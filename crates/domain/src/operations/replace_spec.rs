//! Replace the spec: members, settings, credentials, locations or the number of shards. New shards
//! get equal shares of the others' slots. With fewer shards, those whose nodes were dropped are
//! removed, otherwise the last ones.
//!
//! Placement reruns only if its inputs have changed, which preserves a layout that came from a
//! person or from accepted drift.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::drain::while_away;
use super::layouts::{Row, in_order, layout_of, rows};
use super::login_correction;
use super::members::{FieldNames, refuse_if_strict, terms, what_is_left_behind};
use super::moves::{check_slot_moves, rows_after_removal};
use super::node_fitness::{cannot_be_read, first_fault, mixed_versions};
use super::operation::{
    Amendment, Context, Newcomer, Operation, field_of, invalid, invalid_field, refuse,
    refuse_invalid_spec, refuse_new_faults,
};
use super::sentinels;
use super::successor::{leader, of_drained};
use crate::model::{
    Address, FieldError, Layout, Mode, NodeKind, NodeSpec, Refusal, Spec, Topology, UsersTerm,
    Warning,
};
use crate::observed::nodes::condition::Condition;
use crate::observed::single_shard::new_addresses::is_followed_outsider;
use crate::observed::topology_state::dead_nodes;
use crate::observed::{Observation, Sighting};
use crate::placement;

/// Want another spec (`PUT /v1/topologies/{name}`).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReplaceSpecIntent {
    pub spec: Box<Spec>,
}

impl Operation for ReplaceSpecIntent {
    fn refuse_impossible(&self, now: &Topology) -> Result<(), Refusal> {
        self.refuse_misfit(now)?;
        refuse_new_faults(&self.spec, &now.spec)
    }

    fn newcomers(&self, now: &Topology) -> Vec<Newcomer> {
        let all = |spec: &Spec| -> BTreeSet<Address> {
            let nodes = spec.nodes().iter().chain(spec.sentinels());
            nodes.map(|n| n.address.clone()).collect()
        };
        let known = all(&now.spec);
        let of = |nodes: &[NodeSpec], kind: NodeKind| -> Vec<Newcomer> {
            let new = nodes.iter().map(|n| &n.address).filter(|a| !known.contains(a));
            let newcomer = |address: &Address| Newcomer {
                address: address.clone(),
                kind,
                field: field_of(address, &self.spec),
            };
            new.map(newcomer).collect()
        };
        [of(self.spec.nodes(), NodeKind::Data), of(self.spec.sentinels(), NodeKind::Sentinel)]
            .concat()
    }

    fn apart(&self, now: &Topology, seen: &Observation) -> BTreeSet<Address> {
        let stays = |a: &Address| self.spec.nodes().iter().any(|n| n.address == *a);
        let nodes = now.spec.nodes().iter().map(|n| &n.address);
        // Members that follow their primary at its new address do not count as drift.
        let new = self.spec.nodes().iter().map(|n| &n.address);
        let moved = new.filter(|node| is_followed_outsider(node, now, seen));
        nodes.filter(|a| !stays(a)).chain(moved).cloned().collect()
    }

    fn only_changes_logins(&self, now: &Topology) -> bool {
        now.layout != Layout::Gone && now.spec.differs_only_in_logins(&self.spec)
    }

    fn counts_leavers(&self, now: &Topology) -> bool {
        self.only_changes_logins(now)
    }

    fn new_spec(&self) -> Option<&Spec> {
        Some(&self.spec)
    }

    /// The new spec's layout, and the terms to reach it. The look used the new spec's credentials.
    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let Context { now, seen, .. } = *context;
        let new = &*self.spec;
        self.refuse_misfit(now)?;
        let (rows, mut warnings) = match is_placed_alike(&now.spec, new) {
            true => (rows(&now.layout), vec![]),
            false => placed_again(new, context)?,
        };
        refuse_moves(context, &rows)?;
        if context.is_cluster() {
            warnings.extend(check_slot_moves(context, &rows, "/spec/shards")?);
        }
        let unwise = sentinels::unwise(Some(&now.spec), new);
        refuse_if_strict(new, &unwise, "/spec/sentinels")?;
        warnings.extend(unwise);
        let field = |node: &Address| field_of(node, new);
        let fields = FieldNames { newcomer: &field, rest: "/spec/nodes" };
        let (mut terms, mut errors) = terms(context, new, &rows, &fields);
        errors.extend(sentinels::unreachable_leavers(&now.spec, new, "/spec/mode", seen));
        if now.spec.users() != new.users() {
            terms.users = UsersTerm::Align;
        }
        match sentinels::new_watch_login(&now.spec, new, seen) {
            Ok(credential) => terms.watch_login = credential,
            Err(warning) => warnings.push(warning),
        }
        let unread = unread(now, new, &rows, seen);
        errors.extend(locked_leavers(now, new, seen));
        let answers = |(shard, _): &Row| {
            shard.members.iter().chain(context.leavers.keys()).any(|m| seen.report(m).is_some())
        };
        // Members may each need their own login, but all that run have to fit the TLS options.
        let is_gone = |node| matches!(Condition::of(node, seen), Condition::Gone(_));
        let fits_tls = now.spec.tls() == new.tls() || unread.keys().all(is_gone);
        if self.only_changes_logins(now) && rows.iter().any(answers) && fits_tls {
            warnings.extend(login_correction::adjust(context, new, unread, &mut terms));
        } else {
            errors.extend(unread.into_values());
        }
        let drained = new.drained().difference(now.spec.drained());
        let drained: BTreeSet<Address> =
            drained.filter(|node| !terms.leavers.contains_key(*node)).cloned().collect();
        let away = new.drained().iter().chain(terms.leavers.keys()).cloned().collect();
        match of_drained(context, &drained, &away, "/spec/overrides/drained") {
            Ok(primary_changes) => primary_changes.into_iter().for_each(|(shard, change)| {
                terms.primary_changes.entry(shard).or_insert(change);
            }),
            Err(more) => errors.extend(more),
        }
        if !errors.is_empty() {
            let redis = first_fault(new.nodes().iter().map(|n| &n.address), seen);
            return Err(Refusal::NodesUnfit { errors, redis });
        }
        let layout = layout_of(new, rows, "/spec/nodes").map_err(invalid_field)?;
        let wanted = Topology { spec: new.clone(), layout, ..now.clone() };
        if !drained.is_empty() {
            warnings.extend(while_away(&wanted, new.drained(), &terms.primary_changes, seen));
        }
        warnings.extend(mixed_versions(new.nodes(), seen));
        warnings.extend(settings_left(now.spec.settings(), new.settings()));
        if terms.kind.settles_members() {
            warnings.extend(what_is_left_behind(context, new, &terms));
        }
        Ok(Amendment { spec: Some(wanted.spec), layout: wanted.layout, terms, warnings })
    }
}

impl ReplaceSpecIntent {
    /// Whether every node keeps its place.
    #[must_use]
    pub fn keeps_placement(&self, now: &Topology) -> bool {
        is_placed_alike(&now.spec, &self.spec) && now.spec.mode() == self.spec.mode()
    }

    #[must_use]
    pub(super) fn with_spec(self, change: impl FnOnce(Spec) -> Spec) -> Self {
        Self { spec: Box::new(change(*self.spec)) }
    }

    /// Refuses a spec that this topology cannot have, whether or not the fault is new.
    fn refuse_misfit(&self, now: &Topology) -> Result<(), Refusal> {
        let modes = [self.spec.mode(), now.spec.mode()];
        if modes[0] != modes[1] && modes.contains(&Mode::Cluster) {
            return Err(invalid(
                "/spec/mode",
                "a cluster stays one, and nothing else becomes one; make a new topology for another mode. Only `replication` and `sentinel` can take each other's place",
            ));
        }
        refuse_invalid_spec(&self.spec)?;
        refuse(sentinels::renamed(&now.spec, &self.spec).into_iter().collect(), Refusal::Invalid)
    }
}

/// Whether both specs give placement the same inputs.
fn is_placed_alike(old: &Spec, new: &Spec) -> bool {
    let nodes = |spec: &Spec| spec.nodes().iter().cloned().collect::<BTreeSet<NodeSpec>>();
    let shape = |spec: &Spec| match spec {
        Spec::Cluster(s) => (s.shards, s.replicas_per_shard, s.overrides.shards.clone()),
        Spec::Replication(_) | Spec::Sentinel(_) => {
            (1, spec.single_shard_replicas().unwrap_or(0), vec![])
        }
    };
    shape(old) == shape(new) && old.placement() == new.placement() && nodes(old) == nodes(new)
}

/// Reruns placement. A shrinking shard keeps its primary, and drained spares are used only if the
/// other nodes do not suffice.
fn placed_again(spec: &Spec, context: &Context) -> Result<(Vec<Row>, Vec<Warning>), Refusal> {
    let (now, drained) = (context.now, spec.drained());
    let mut led = rows(&now.layout);
    for ((shard, _), state) in led.iter_mut().zip(&context.shards) {
        let primary = leader(state, context.seen).map(|from| from.node);
        let is_silent = |node: &Address| context.seen.report(node).is_none();
        shard
            .members
            .sort_by_key(|m| (Some(m) != primary.as_ref(), is_silent(m), drained.contains(m)));
    }
    let previous = layout_of(&now.spec, led, "/spec/nodes").map_err(invalid_field)?;
    let members = now.layout.members();
    let usable = |n: &&NodeSpec| members.contains(&n.address) || !drained.contains(&n.address);
    let usable: Vec<NodeSpec> = spec.nodes().iter().filter(usable).cloned().collect();
    let place = |nodes: &[NodeSpec]| placement::place(now.id, spec, nodes, Some(&previous));
    let placed = place(&usable).or_else(|_| place(spec.nodes()))?;
    // Placement knows only zones and hosts, and may keep a dead replica for the sake of its zone.
    let dead = kept_instead_of_living(&placed.layout, spec, context);
    let living: Vec<NodeSpec> = usable.into_iter().filter(|n| !dead.contains(&n.address)).collect();
    let placed = if dead.is_empty() { placed } else { place(&living).unwrap_or(placed) };
    let mut after = rows(&placed.layout);
    if after.len() < context.shards.len() {
        // The slots of removed shards go to the others, as their free memory allows.
        let stays = |id| after.iter().any(|(shard, _)| shard.id == id);
        let slots = rows_after_removal(context, |shard| stays(shard.id), "/spec/shards")?;
        let slots: BTreeMap<_, _> = slots.into_iter().map(|(s, slots)| (s.id, slots)).collect();
        for (shard, held) in &mut after {
            *held = slots.get(&shard.id).cloned().unwrap_or_default();
        }
    }
    for (shard, _) in &mut after {
        let before = now.layout.shards().into_iter().find(|(old, _)| old.id == shard.id);
        let before = before.map_or(&[][..], |(old, _)| &old.members);
        shard.members = in_order(before, &shard.members);
    }
    Ok((after, placed.warnings))
}

/// Dead members that `layout` keeps in a shard while dropping a live member that the spec still
/// lists.
fn kept_instead_of_living(layout: &Layout, spec: &Spec, context: &Context) -> BTreeSet<Address> {
    let Context { now, seen, .. } = *context;
    let (kept, dead) = (layout.members(), dead_nodes(&now.spec, &now.layout, seen));
    let is_dropped = |node: &Address| {
        !kept.contains(node)
            && seen.report(node).is_some()
            && spec.nodes().iter().any(|n| n.address == *node)
    };
    let shards = context.shards.iter().map(|state| &state.shard.members);
    let members = shards.filter(|members| members.iter().any(is_dropped)).flatten();
    members.filter(|node| dead.contains(*node) && kept.contains(node)).cloned().collect()
}

/// Refuses to move a member between shards in one plan: its old shard would be short of a member
/// meanwhile, unnoticed.
fn refuse_moves(context: &Context, rows: &[Row]) -> Result<(), Refusal> {
    for shard in context.shards.iter().map(|state| &state.shard) {
        let others = rows.iter().filter(|(row, _)| row.id != shard.id);
        let mut members = others.flat_map(|(row, _)| &row.members);
        if let Some(node) = members.find(|m| shard.members.contains(m)) {
            return Err(Refusal::Unsupported(format!(
                "with this spec {node} would go from shard {} to another one, which takes two plans: remove_replica (remove_shard if its shard is to go), then add_replica; or name another node for the shard that lacks one",
                shard.index
            )));
        }
    }
    Ok(())
}

/// Remaining members that cannot be read with the new spec. Dead ones are skipped.
fn unread(
    now: &Topology,
    new: &Spec,
    rows: &[Row],
    seen: &Observation,
) -> BTreeMap<Address, FieldError> {
    let (members, dead) = (now.layout.members(), dead_nodes(&now.spec, &now.layout, seen));
    let stay = rows.iter().flat_map(|(shard, _)| &shard.members);
    let stay = stay.filter(|node| members.contains(node) && !dead.contains(*node));
    let wrong = |node: &Address| match seen.sighting(node) {
        Sighting::Silent(s) => {
            let why = cannot_be_read(&s.code, &s.message, "spec.credentials.admin");
            let error = FieldError::new(field_of(node, new), format!("{node} {why}"));
            Some((node.clone(), error))
        }
        Sighting::Seen(_) | Sighting::Unknown => None,
    };
    stay.filter_map(wrong).collect()
}

/// Members that the new spec drops together with the login that Reeve needs to empty them.
fn locked_leavers(now: &Topology, new: &Spec, seen: &Observation) -> Vec<FieldError> {
    let locked = |(node, credential): (&Address, &String)| {
        let is_locked = now.layout.members().contains(node)
            && new.nodes().iter().all(|listed| listed.address != *node)
            && !new.credentials().nodes.contains_key(node)
            && seen.sighting(node).refuses_login();
        is_locked.then(|| {
            let why = format!(
                "{node} is to leave, and Reeve needs its login `{credential}` to empty it: keep that entry until the node has left"
            );
            FieldError::new("/spec/credentials/nodes", why)
        })
    };
    now.spec.credentials().nodes.iter().filter_map(locked).collect()
}

/// Warns of settings dropped from the spec: nodes keep their values, and Reeve stops managing them.
pub(super) fn settings_left(
    old: &BTreeMap<String, String>,
    new: &BTreeMap<String, String>,
) -> Option<Warning> {
    let gone = old.keys().filter(|name| !new.contains_key(*name));
    let names: Vec<&str> = gone.map(String::as_str).collect();
    (!names.is_empty()).then(|| {
        Warning::new(
            "settings_left",
            format!(
                "the nodes keep what they have of {}: apply_settings gives them other values",
                names.join(", ")
            ),
        )
    })
}
