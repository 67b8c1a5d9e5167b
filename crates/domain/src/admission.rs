//! Whether a plan may begin, and which active plan it displaces.
//!
//! A plan may begin although the nodes are not as wanted: it either fixes the drift along the way
//! or leaves it, and its warnings say so. What it must not do is finish, by surprise, what an
//! earlier plan left undone. Recovery plans and emergencies may begin from any state.

use std::collections::{BTreeMap, BTreeSet};

use super::model::hazard;
use super::model::hazard::Accepted;
use super::model::node::Address;
use super::model::plan::{Displacement, Displaces, PlanState};
use super::model::policy::Policy;
use super::model::refusal::{FieldError, Refusal};
use super::model::spec::CredentialNames;
use super::model::terms::{Leaver, Terms};
use super::model::topology::{Layout, Topology};
use super::model::warning::Warning;
use super::observed::cluster::{served_by, slots_forgotten_in_failover};
use super::observed::leavers::{
    leading_leaver, leaver_leads, leaver_takes_writes, rival_leaver, still_here, with_all_leavers,
};
use super::observed::nodes::condition::Condition;
use super::observed::observation::Observation;
use super::observed::primary::Why;
use super::observed::shard_state::ShardState;
use super::observed::sighting::Sighting;
use super::observed::single_shard::last_primary::restarted_as_replica;
use super::observed::single_shard::new_addresses::holder_of_more;
use super::observed::single_shard::{deposed_leader, deposition, outside_replica, still_leads};
use super::observed::topology_state::{self, lost_members};
use super::observed::topology_state::{dead_members, dead_nodes};
use super::operations::members::{dead_that_stay, left_apart};
use super::operations::node_fitness::too_old;
use super::operations::operation::{
    Amendment, Context, Operation, StartsFrom, about, nodes_unfit, refuse,
};
use super::operations::{Intent, RepairIntent, sentinels};
use super::plan_record::Plan;
use super::planner::eased_limits::{eased_limits, unchanged_limits};
use super::planner::{self, Difference, DifferenceKind};
use super::steps::restart_node::is_as_wanted;
use super::steps::rewrite_config::beginning_aof;
use crate::losses::emptied_primary::{can_be_undone, is_to_be_rescued};
use crate::model::PlanKind;
use crate::model::terms::ShownLoss;
use crate::observed::ledger::key_counts::{are_any_missing, are_most_missing};

/// An intent on a topology that exists.
#[derive(Debug, Clone, Copy)]
pub struct Candidate<'a> {
    pub wanted: &'a Topology,
    /// Whether the plan that creates the topology has succeeded.
    pub created: bool,
    /// The nodes that unfinished plans were meant to remove.
    pub leavers: &'a BTreeMap<Address, Leaver>,
    pub intent: &'a Intent,
}

/// A new plan's claims to precedence over an active one.
#[derive(Debug, Clone, Copy)]
pub struct Precedence {
    /// Whether the request asks to supersede the active plan.
    pub supersedes: bool,
    /// Whether the plan carries out an automatic decision of Reeve.
    pub is_decided: bool,
}

/// Why a plan cannot begin from what is seen.
#[derive(Debug)]
pub struct Unsettled {
    pub differences: Vec<FieldError>,
    /// Whether another plan may settle the topology. None brings a silent node back.
    pub needs_a_plan: bool,
}

impl Candidate<'_> {
    /// Refuses kinds of intent that do not fit the topology's lifecycle stage.
    pub fn refuse_kind(self) -> Result<(), Refusal> {
        let Self { wanted, created, intent, .. } = self;
        // An older version, or the observed state, may bring members back.
        let brings_back = match intent.starts_from() {
            StartsFrom::Nothing => return Err(not_here()),
            StartsFrom::SettledIfPossible => return Ok(()),
            StartsFrom::AnyState => true,
            StartsFrom::Settled | StartsFrom::Emergency => false,
        };
        let name = &wanted.name;
        let why = if !created {
            format!(
                "`{name}` was never created to its end; PUT its spec with what was wrong corrected, retry its create plan, or dissolve it. If that plan is only proposed, start or cancel it"
            )
        } else if wanted.layout == Layout::Gone && !brings_back {
            format!("`{name}` is to be dissolved; retry that plan, or revert to an earlier version")
        } else {
            return Ok(());
        };
        Err(Refusal::unsettled(vec![FieldError::new("/intent/kind", why)]))
    }

    /// Warnings for the drift that the plan fixes before its own work, or errors for the
    /// differences that a person has to decide on. `former` are the members of the last version
    /// that had any, and `unfinished` is whether the last plan stopped halfway.
    pub fn drift_warnings(
        self,
        former: &BTreeSet<Address>,
        unfinished: bool,
        seen: &Observation,
        policy: &Policy,
    ) -> Result<Vec<Warning>, Unsettled> {
        let Self { wanted, created, intent, .. } = self;
        let now = &sentinels::with_watching(wanted, &intent.newcomers(wanted), seen);
        let starts_from = intent.starts_from();
        // New settings may fix what stopped the last plan, so they are not refused. But applying
        // them also finishes that plan.
        let only_warns = unfinished
            && starts_from == StartsFrom::AnyState
            && matches!(intent, Intent::ApplySettings(_));
        match starts_from {
            StartsFrom::AnyState if only_warns => {}
            StartsFrom::AnyState | StartsFrom::Emergency => {
                let unsettled = |why| Err(Unsettled { differences: vec![why], needs_a_plan: true });
                return self.why_slots_forbid_failover(seen).map_or(Ok(vec![]), unsettled);
            }
            // A topology that was never fully created, or is partly dissolved, may be in any state.
            StartsFrom::SettledIfPossible if now.layout == Layout::Gone || !created => {
                return Ok(vec![]);
            }
            StartsFrom::Settled if corrects_logins(intent, now, seen) => return Ok(vec![]),
            StartsFrom::Nothing | StartsFrom::Settled | StartsFrom::SettledIfPossible => {}
        }
        let mut apart = intent.apart(now, seen);
        if starts_from == StartsFrom::Settled || only_warns {
            apart.extend(dead_nodes(&now.spec, &now.layout, seen));
        }
        // With these terms, ACL users gain missing rights; excess rights are left to plans about
        // users.
        let unchanged_limits = unchanged_limits(&now.spec, &now.spec);
        let terms = Terms { apart: apart.clone(), unchanged_limits, ..Terms::default() };
        let mut differences = planner::differences(now, former, &terms, seen, policy);
        if intent.new_spec().is_some_and(|new| new.users() != now.spec.users()) {
            differences.retain(|difference| !difference.is_about_users());
        }
        // Stale entries do not matter on Sentinels that will stop watching.
        if starts_from == StartsFrom::SettledIfPossible {
            differences.retain(|difference| !difference.is_about_ghosts());
        }
        // A shard whose members are all `apart` keeps them, so they would be reported as silent.
        differences.retain(|d| !apart.iter().any(|node| d.key == format!("node:{node}")));
        if only_warns {
            let drift = differences.iter().filter(|d| d.kind == DifferenceKind::Drift);
            return Ok(drift.map(finished_on_the_way).collect());
        }
        // Blockers are sought among all members. Without those that leave, a member at its new address would be taken
        // for a stranger.
        let blocked =
            !differences.is_empty() && planner::is_blocked(now, &Terms::default(), seen, policy);
        // If no plan can reach the wanted state, there is nothing to finish first.
        if differences.is_empty() || (starts_from == StartsFrom::SettledIfPossible && blocked) {
            return Ok(vec![]);
        }
        let is_judged = differences.iter().all(|d| d.kind != DifferenceKind::Unknown);
        // Finishing the resets of Sentinels surprises nobody, and they may be waiting for this very plan.
        let leaves_only_ghosts = differences.iter().all(Difference::is_about_ghosts);
        let goes_on = starts_from == StartsFrom::Settled && (!unfinished || leaves_only_ghosts);
        if goes_on && is_judged && !blocked {
            return Ok(differences.iter().map(mended_first).collect());
        }
        let needs_a_plan =
            unfinished || differences.iter().any(|d| d.kind != DifferenceKind::Unknown);
        let dead = dead_members(&now.layout, seen);
        let told = |Difference { key, why, .. }| {
            let advice = match dead.iter().any(|node| key == format!("node:{node}")) {
                true => ": start it, or take it out first (remove_replica)",
                false if key.starts_with("node:") && !needs_a_plan => {
                    ": wait for it, or follow the topology's findings"
                }
                false => "",
            };
            FieldError::new("", why + advice)
        };
        Err(Unsettled { differences: differences.into_iter().map(told).collect(), needs_a_plan })
    }

    /// Objects to a failover during a slot migration. A forced failover is exempt, since it cannot
    /// wait.
    #[must_use]
    pub fn why_slots_forbid_failover(self, seen: &Observation) -> Option<FieldError> {
        let failover = match self.intent {
            Intent::Failover(failover) => failover.clone(),
            Intent::Drill(drill) => drill.failover(self.wanted),
            _ => return None,
        };
        let layout = with_all_leavers(&self.wanted.layout, self.leavers, seen);
        let position = failover.position(&layout).ok().filter(|_| !failover.method.is_forced())?;
        let (shard, _) = layout.shards().into_iter().nth(position)?;
        shard.members.iter().find_map(|node| {
            let slot = slots_forgotten_in_failover(node, seen).into_iter().next()?;
            let why = format!(
                "slot {slot} is half-way at {node}, and after a failover clients would not find all its keys: have a repair finish that move first"
            );
            Some(FieldError::new("", why))
        })
    }

    /// Whether the plan ignores leavers: it would make the members replicate from one of themselves
    /// even if a leaver is their primary. A revert and `accept_drift` take the leaver back in. In a
    /// cluster a leaver blocks the plan as an unknown node, unless the plan only rotates passwords
    /// or certificates.
    #[must_use]
    pub fn overlooks_leavers(self) -> bool {
        let Self { wanted, intent, .. } = self;
        let rotates = matches!(intent, Intent::RotateCredential(_) | Intent::RotateCertificates(_));
        (wanted.layout.single_shard().is_some() || rotates)
            && !intent.counts_leavers(wanted)
            && !matches!(intent, Intent::Revert(_) | Intent::AcceptDrift(_))
    }

    /// Why a plan that overlooks leavers cannot proceed without one of them, if so.
    #[must_use]
    pub fn needed_leaver(self, standing: &Layout, seen: &Observation) -> Option<String> {
        // New certificates change no role, and may be what the unfinished plan needs.
        if matches!(self.intent, Intent::RotateCertificates(_)) {
            return None;
        }
        let leavers = self.leavers;
        let shards = ShardState::all(standing, seen);
        let leads = leading_leaver(leavers, &shards).as_ref().map(leaver_leads);
        let rivals = || rival_leaver(leavers, &shards).as_ref().map(leaver_takes_writes);
        let keeps_old_password = || {
            let node =
                still_here(leavers, standing).into_keys().find(|n| seen.report(n).is_some())?;
            matches!(self.intent, Intent::RotateCredential(_)).then(|| {
                format!("a plan that was to take {node} out is unfinished: finish or revert it before a password changes")
            })
        };
        leads.or_else(rivals).or_else(keeps_old_password)
    }

    /// Whether a shard has no primary and this plan is meant to restore it. `shards` include the
    /// leavers.
    #[must_use]
    pub fn is_emergency(self, shards: &[ShardState], seen: &Observation) -> bool {
        let layout = with_all_leavers(&self.wanted.layout, self.leavers, seen);
        if let Intent::Failover(failover) = self.intent
            && let Some(meant) = failover.position(&layout).ok().and_then(|at| shards.get(at))
            && meant.led_last().is_some_and(|node| can_be_undone(node, seen))
        {
            return failover.method.is_forced();
        }
        // One shard being down does not justify replacing the primary of another.
        if let Intent::Failover(failover) = self.intent
            && let Some(meant) = failover.position(&layout).ok().and_then(|at| shards.get(at))
            && meant.agreed_primary().is_some_and(|node| seen.report(node).is_some())
            && !topology_state::without_primary(shards, seen).contains(&meant.shard.id)
        {
            return false;
        }
        self.intent.is_urgent() && topology_state::is_uncovered(shards, seen)
    }

    /// How the plan displaces the active one, if it may. `shards` include the leavers.
    pub fn displaces(
        self,
        active: &Plan,
        precedence: Precedence,
        shards: &[ShardState],
        seen: &Observation,
    ) -> Result<Displaces, Refusal> {
        let Self { wanted, intent, .. } = self;
        // A plan that is already part of a displacement, on either side, cannot be displaced.
        if active.displaces.is_some() || active.displaced_by.is_some() {
            return Err(Refusal::PlanActive(active.id));
        }
        let displaces = |by| Ok(Displaces { plan: active.id, by });
        if precedence.supersedes {
            return displaces(Displacement::Supersede);
        }
        // A repair or a paused failover must not block the replacement of a dead primary.
        let waits = matches!(active.intent, Intent::Repair(_)) || active.state == PlanState::Paused;
        let is_forced = matches!(intent, Intent::Failover(asked) if asked.method.is_forced());
        let gives_way =
            !active.intent.is_urgent() || ((precedence.is_decided || is_forced) && waits);
        let is_down = gives_way && self.is_emergency(shards, seen);
        // Nor may a paused plan block the demotion of a former primary.
        let rival = shards.iter().find_map(|state| deposed_leader(&state.shard, seen));
        let has_rival = rival.is_some() && (gives_way || active.state == PlanState::Paused);
        let emergency = intent.is_urgent() && (is_down || has_rival);
        // The active plan is stuck on nodes that refuse the login, which this plan corrects.
        let refuses = |node: &Address| seen.sighting(node).locks_reeve_out();
        let awaits_login =
            intent.only_changes_logins(wanted) && wanted.layout.members().into_iter().any(refuses);
        if emergency || awaits_login {
            displaces(Displacement::Preempt)
        } else {
            Err(Refusal::PlanActive(active.id))
        }
    }
}

/// Whether a plan changes only logins, and may be what Reeve needs to read the nodes. New TLS options are that only while
/// the present ones lock Reeve out.
fn corrects_logins(intent: &Intent, now: &Topology, seen: &Observation) -> bool {
    let has_new_credentials =
        intent.new_spec().is_some_and(|new| new.credentials() != now.spec.credentials());
    intent.only_changes_logins(now)
        && (has_new_credentials || seen.nodes.values().any(Sighting::locks_reeve_out))
}

/// Warns of leavers that this plan skips: they get no new certificate, or Reeve stops managing them
/// once the plan has succeeded.
#[must_use]
pub fn forgotten_leavers(leavers: &[Address], wanted: &Topology, terms: &Terms) -> Vec<Warning> {
    if terms.kind.certificates().is_some() {
        let why =
            |node| format!("{node} is still to leave, and keeps its old certificate and authority");
        return leavers.iter().map(|node| Warning::new("not_renewed", why(node))).collect();
    }
    if !terms.kind.settles_members() {
        return vec![];
    }
    let members = wanted.layout.members();
    let is_forgotten =
        |node: &&Address| !members.contains(node) && !terms.leavers.contains_key(node);
    let warning = |node: &Address| {
        let message = format!(
            "a plan that was to take {node} out is unfinished, and after this plan the node stays as it is, with its data and outside the topology: finish or revert that plan first if the node is to leave or to stay"
        );
        Warning::new("leaver_forgotten", message)
    };
    leavers.iter().filter(is_forgotten).map(warning).collect()
}

/// The terms of a plan that is tried again, adjusted to what has happened to its nodes since.
#[must_use]
pub fn terms_of_retry(old: &Terms, layout: &Layout, seen: &Observation) -> Terms {
    let mut terms = old.clone();
    if let (PlanKind::Restart(restarts), Some(wanted)) = (&mut terms.kind, old.kind.restarts()) {
        // A node that came back with the wrong version or settings is restarted again.
        for (node, run_id) in &mut restarts.nodes {
            if let Some(report) = seen.report(node).filter(|r| !is_as_wanted(r, wanted)) {
                run_id.clone_from(&report.run_id);
            }
        }
    }
    // Outside of clusters, a leaver that has died cannot be emptied, and no peer has to forget it.
    if layout.single_shard().is_some() && !old.kind.only_changes_primaries() {
        // A new node that never synced also reports itself as primary, but has not taken over.
        let mut members = layout.members().into_iter().filter_map(|member| seen.report(member));
        let one_took_over =
            members.any(|r| r.serves() && r.replication.before.is_some() && r.keys > 0);
        for node in
            topology_state::dead_members(&with_all_leavers(layout, &old.leavers, seen), seen)
        {
            let led = old.primary_changes.values().any(|change| change.from == node);
            let is_needed = led && !one_took_over && deposition(&node, seen).is_none();
            if !is_needed && terms.leavers.remove(&node).is_some() {
                terms.primary_changes.retain(|_, change| change.from != node);
                terms.absent_leavers.insert(node);
            }
        }
    }
    // Slots go on moving without members that have died since, as they do while a plan runs.
    if matches!(old.kind, PlanKind::Converge | PlanKind::Form) && has_slots_to_move(layout, seen) {
        let mut lost = lost_members(layout, seen);
        lost.retain(|node, _| !old.joining.contains(node) && !old.apart.contains(node));
        terms.apart.extend(lost.keys().cloned());
        terms.lost.extend(lost);
    }
    terms
}

/// Whether another node serves slots that the layout gives to a shard.
fn has_slots_to_move(layout: &Layout, seen: &Observation) -> bool {
    layout.shards().iter().any(|(shard, slots)| {
        !served_by(seen, |node| !shard.members.contains(node)).intersection(slots).is_empty()
    })
}

/// Whether a repair is worth offering: it is not blocked, and has more to do than to leave eased limits alone.
#[must_use]
pub fn repair_helps(now: &Topology, seen: &Observation, policy: &Policy) -> bool {
    let Ok(repair) = RepairIntent {}.amend(&Context::new(now, seen)) else { return false };
    let now = &Topology { layout: repair.layout, ..now.clone() };
    let terms = &Terms { unchanged_limits: unchanged_limits(&now.spec, &now.spec), ..repair.terms };
    let spares_all = !eased_limits(now, terms, seen).is_empty()
        && planner::differences(now, &BTreeSet::new(), terms, seen, policy).is_empty();
    !spares_all && !planner::is_blocked(now, terms, seen, policy)
}

const MENDED_FIRST: &str = "the nodes are not as wanted, and the plan mends that first";

/// Corrects the warnings about drift once the plan is known: one that only changes primaries mends none.
pub fn correct_drift_warnings(warnings: &mut [Warning], terms: &Terms) {
    const LEFT: &str = "the nodes are not as wanted, and the plan leaves that to a repair";
    for warning in warnings.iter_mut().filter(|_| terms.kind.only_changes_primaries()) {
        warning.message = warning.message.replacen(MENDED_FIRST, LEFT, 1);
    }
}

/// Warns that a plan does more than was asked for.
fn mended_first(difference: &Difference) -> Warning {
    let what = match difference.kind {
        DifferenceKind::Wait => "the plan waits for something that is on its way already",
        DifferenceKind::Unknown | DifferenceKind::Drift => MENDED_FIRST,
    };
    Warning::new("not_as_wanted", format!("{what}: {}", difference.why))
}

fn finished_on_the_way(difference: &Difference) -> Warning {
    let what = "the plan also does what an earlier one left undone (`revert` first, if that is not wanted)";
    Warning::new("not_as_wanted", format!("{what}: {}", difference.why))
}

/// Refuses to replace a primary that came back between the decision and this look. A primary that
/// restarted empty is still replaced, before its replicas sync from it.
pub fn refuse_if_back(
    suspect: &Address,
    layout: &Layout,
    seen: &Observation,
) -> Result<(), Refusal> {
    let is_back = match Condition::of(suspect, seen) {
        Condition::Gone(_) | Condition::Hangs(_) | Condition::Unknown => false,
        Condition::Well(report) => {
            report.keys > 0
                && restarted_as_replica(layout, seen) != Some(suspect)
                && !is_to_be_rescued(suspect, seen)
        }
        Condition::Loads(_) | Condition::Refuses(_) | Condition::HeardByOthers(_) => true,
    };
    let back = || vec![FieldError::new("/intent", format!("{suspect} answers again"))];
    if is_back { Err(nodes_unfit(back())) } else { Ok(()) }
}

/// Refuses to remove a node that has replicas outside the topology.
pub fn refuse_emptying_strangers(terms: &Terms, seen: &Observation) -> Result<(), Refusal> {
    let why = |node: &Address| {
        let stranger = outside_replica(node, seen)?;
        // Sentinels repoint the replicas that they know to the new primary.
        let watches = seen.watches();
        let mut known =
            watches.filter(|w| w.primary_in(seen) == Some(node)).flat_map(|w| &w.replicas);
        if known.any(|replica| replica.address == *stranger && !replica.is_down()) {
            return None;
        }
        let why = format!(
            "{stranger} is a replica of {node} and no node of this topology, and would be emptied with it: detach it (REPLICAOF NO ONE), or have it follow a node that stays"
        );
        Some(FieldError::new("/intent", why))
    };
    refuse(terms.leavers.keys().filter_map(why).collect(), nodes_unfit)
}

/// Checks a node that a new spec names in place of a dead primary. It may lack half of the keys, or provably be another
/// server with other data. Either is warned of, since clients delete keys and people restore backups; both together are
/// refused. `before` is the look at the present members, `seen` that at the nodes of the new spec.
pub fn check_moved_primary(
    now: &Topology,
    renamed: &BTreeMap<Address, Address>,
    before: &Observation,
    seen: &Observation,
) -> Result<Option<Warning>, Refusal> {
    let pair = || {
        let old = renamed.keys().find(|old| still_leads(old, before))?;
        let mut reports = renamed.values().filter_map(|new| Some((new, seen.report(new)?)));
        let (new, report) = reports.find(|(_, report)| report.serves())?;
        let silence = before.sighting(old).silence()?;
        let held = silence.led_with.as_ref().filter(|held| !held.transient)?;
        Some((old, silence, held.keys, new, report))
    };
    let Some((old, silence, had, new, report)) = pair() else { return Ok(None) };
    let why = format!("{new} has {} keys, and the dead primary {old} had {had}", report.keys);
    let is_related = silence.led_as.as_ref().is_some_and(|replid| report.shares(replid));
    let (is_another, lacks_keys) =
        (silence.ran_beside(report) && !is_related, are_most_missing(had, report.keys));
    let is_abandoned = now
        .layout
        .single_shard()
        .and_then(|shard| holder_of_more(shard, are_most_missing, before))
        .is_some();
    if is_another && lacks_keys && is_abandoned {
        let why = format!(
            "{why}. It is another server, since both ran at the same time: start {old} again. To go on without its keys, delete the topology, which changes no node, and adopt it anew"
        );
        return Err(nodes_unfit(vec![FieldError::new("/spec/nodes", why)]));
    }
    let doubt = match is_another {
        true => {
            "it is another server, since both ran at the same time. Unless its data is what you want"
        }
        false => "unless clients have deleted the others",
    };
    let why = format!("{why}: {doubt}, keep the files of {old}, and start that node instead");
    Ok((is_another || lacks_keys).then(|| Warning::new("successor_differs", why)))
}

/// Refuses logins that a primary rejects although it accepts the present ones. Reeve, and Sentinels that get the login,
/// would lose sight of it and turn to a node with old data. `shards` are from the look `before` the change.
pub fn refuse_losing_primaries(
    shards: &[ShardState],
    before: &Observation,
    seen: &Observation,
    field: &str,
) -> Result<(), Refusal> {
    let why = |shard: &ShardState| {
        let primary = shard.primary.settled()?;
        let own = before.report(primary)?;
        // The new login may uncover the true primary, beside a node that was restarted from an old file.
        let is_true_primary = |other: &Address| {
            let has_led = before.sighting(other).silence().is_some_and(|s| s.led_with.is_some());
            let has_more =
                seen.report(other).is_some_and(|r| r.serves() && are_any_missing(r.keys, own.keys));
            has_led && has_more && !before.has_deposed_mark(other)
        };
        if shard.why != Why::NamedBySentinels && shard.shard.members.iter().any(is_true_primary) {
            return None;
        }
        let silence = seen.sighting(primary).silence().filter(|silence| silence.is_answer())?;
        if silence.is_about_tls() {
            let why = format!(
                "the `tls` of that spec does not fit the primary {primary}: send that spec with the present `tls` (PUT)"
            );
            return Some(FieldError::new(field, why));
        }
        let why = format!(
            "the primary {primary} refuses the login of that spec ({}): give it that login first, or keep `credentials.admin` and name the nodes with another password in `credentials.nodes`. If it only came back as a primary from an old file, and another node has the data, stop it first",
            silence.code
        );
        Some(FieldError::new(field, why))
    };
    refuse(shards.iter().filter_map(why).collect(), nodes_unfit)
}

/// The credentials with which Reeve would log in to the present members after a revert to `older`. Nodes that have joined
/// since keep their own.
#[must_use]
pub fn logins_after_revert(now: &Topology, older: &Topology) -> CredentialNames {
    let (mut logins, then) = (now.spec.credentials().clone(), older.spec.credentials());
    logins.admin.clone_from(&then.admin);
    for node in now.layout.members().into_iter().filter(|node| older.places().contains_key(node)) {
        logins.nodes.remove(node);
        logins.nodes.extend(then.nodes.get(node).map(|name| (node.clone(), name.clone())));
    }
    logins
}

/// Refuses to change servers that are older than Reeve supports, since their commands may differ.
pub fn refuse_old_versions(now: &Topology, seen: &Observation) -> Result<(), Refusal> {
    let members = now.layout.members();
    let old = members.into_iter().filter_map(|a| Some(about(a, &now.spec, too_old(a, seen)?)));
    refuse(old.collect(), nodes_unfit)
}

/// Dead members that a plan has nothing to do with are left as they are.
pub fn leave_dead_apart(amendment: &mut Amendment, now: &Topology, seen: &Observation) {
    let spec = amendment.spec.as_ref().unwrap_or(&now.spec);
    let mut dead = dead_that_stay(spec, &amendment.layout, now, seen);
    dead.retain(|node| !amendment.terms.apart.contains(node));
    amendment.warnings.extend(dead.iter().map(|node| left_apart(node, &amendment.layout)));
    amendment.terms.apart.extend(dead);
}

/// Adds the terms that every plan has, whatever its operation.
pub fn complete_terms(amendment: &mut Amendment, now: &Topology, seen: &Observation) {
    let Amendment { spec, terms, .. } = amendment;
    let (old, new) = (&now.spec, spec.as_ref().unwrap_or(&now.spec));
    terms.beginning_aof = beginning_aof(new, seen);
    terms.cut_off = terms.cut_off_replicas(seen);
    terms.new_replication_login = new.credentials().replication != old.credentials().replication;
    terms.unchanged_limits = unchanged_limits(old, new);
}

/// The part of the plan's consent that also covers the new terms. Accepting the loss of what a node
/// held then is not consent to lose what it has gained since.
#[must_use]
pub fn consent_still_valid(plan: &Plan, terms: &Terms) -> Accepted {
    let grown = |node, now| plan.terms.resets.get(node).is_none_or(|then| !then.covers(now));
    let other = terms.resets.iter().filter(|(node, now)| grown(node, now));
    let mut lapsed: BTreeSet<String> = other.map(|(node, _)| hazard::flush(node)).collect();
    let is_replaced = |(node, then): &(&Address, &ShownLoss)| {
        terms.discards.get(*node).is_none_or(|now| !then.covers(now))
    };
    let replaced = plan.terms.discards.iter().filter(is_replaced);
    lapsed.extend(replaced.map(|(node, _)| hazard::discard(node)));
    let ids = plan.accepted.ids.difference(&lapsed).cloned().collect();
    Accepted { ceiling: plan.accepted.ceiling, ids }
}

fn not_here() -> Refusal {
    Refusal::Invalid(vec![FieldError::new(
        "/intent/kind",
        "a topology is created by POST /v1/topologies; name another kind here",
    )])
}
