//! Settings of nodes: lasting ones that the spec names, and temporary ones that a plan needs, which are
//! taken back as soon as nothing needs them.

use std::collections::{BTreeMap, BTreeSet};

use super::restore::raised_memory_limit;
use super::{emptied_primaries, sentinels, slots};
use crate::losses::emptied_primary::{delays_full_syncs, has_kept_keys};
use crate::model::spec::settings::{
    COPY_DELAY, MAX_LAG, MIN_REPLICAS, enables_aof, is_secret, least_replicas,
};
use crate::model::{Address, PlanKind, PrimaryChange};
use crate::observed::access::passwords::LoginRefusal;
use crate::observed::cluster::REPLICA_MIGRATION;
use crate::observed::ledger::only_copies::is_only_copy;
use crate::observed::nodes::config_rewrites::rewrite_risk;
use crate::observed::nodes::refused_writes::cannot_save;
use crate::observed::report::NO_FAILOVER;
use crate::observed::single_shard::fences::{
    fence_settings, is_fenced, needs_fence, needs_fence_under_sentinels,
};
use crate::observed::single_shard::is_given_up;
use crate::observed::{ClusterView, MarkKind, Peer, Report, Sighting};
use crate::planner::eased_limits::eased_limits;
use crate::planner::question::Goal;
use crate::planner::situation::{PlannedShard, Situation, Steps};
use crate::steps::Step;
use crate::steps::configure::{Configure, Harm, begins_to_lack, good_replicas, has_all};
use crate::steps::restore_settings::RestoreSettings;
use crate::steps::rewrite_config::{RewriteConfig, wants_aof};
use crate::steps::set_temporary::SetTemporary;

/// The settings that a plan needs for a while.
pub struct TemporarySettings {
    /// Shorter timeouts and delays while an empty deployment forms.
    forming: BTreeMap<String, String>,
    /// Nodes that must not follow another primary when they give their last slot away.
    draining: BTreeSet<Address>,
    /// Primaries that new replicas sync from. They would otherwise delay each full sync by some
    /// seconds to wait for more replicas.
    copied: BTreeSet<Address>,
    /// Replicas that must not be elected while the cluster finds their primary again.
    barred: BTreeSet<Address>,
    /// Settings that steer the Sentinels' choice of the next primary, fence a former or emptied one, or make room for a
    /// restore.
    switching: BTreeMap<Address, BTreeMap<String, String>>,
}

impl TemporarySettings {
    #[must_use]
    pub fn of(q: &Situation, has_formed: fn(&Situation) -> bool) -> Self {
        let switching = |node: &Address| {
            let mut settings = fencing(q, node).unwrap_or_else(|| sentinels::temporary(q, node));
            settings.extend(emptied_primaries::temporary(q, node));
            settings.extend(raised_memory_limit(q, node));
            (node.clone(), settings)
        };
        let nodes = q.participants().into_iter().chain(q.terms.leavers.keys());
        Self {
            forming: forming(q, has_formed),
            draining: slots::draining(q),
            copied: copied(q),
            barred: barred(q),
            switching: nodes.map(switching).collect(),
        }
    }

    #[must_use]
    pub fn for_node(&self, node: &Address) -> BTreeMap<String, String> {
        let stay = (REPLICA_MIGRATION.to_owned(), "no".to_owned());
        let stays = self.draining.contains(node).then_some(stay);
        let at_once = (COPY_DELAY.to_owned(), "0".to_owned());
        let at_once = self.copied.contains(node).then_some(at_once);
        let barred = self.barred.contains(node).then(|| (NO_FAILOVER.to_owned(), "yes".to_owned()));
        let switching = self.switching.get(node).cloned().unwrap_or_default();
        let of_node = stays.into_iter().chain(at_once).chain(barred).chain(switching);
        self.forming.clone().into_iter().chain(of_node).collect()
    }
}

/// The settings that fence a former primary, unless it is to lead again. While the shard has no other primary, no new fence
/// goes up.
fn fencing(q: &Situation, node: &Address) -> Option<BTreeMap<String, String>> {
    let shard = q.single_shard()?;
    let is_led = shard.primary.as_ref().is_some_and(|primary| q.is_primary(primary));
    let is_to_lead = q.terms.primary_changes.values().any(|change| change.to == *node);
    let has_own_writes = needs_fence(node, q.seen) && (is_led || is_fenced(node, q.seen));
    // Other plans give way to one that also saves the node's writes.
    let may_fence = is_fenced(node, q.seen)
        || (q.goal == Goal::Converge
            && (q.terms.kind == PlanKind::Contain || q.seen.has_deposed_mark(node)));
    let is_replaced_by_sentinels = may_fence
        && q.want.layout.has_sentinels()
        && needs_fence_under_sentinels(node, &shard.state.shard, q.seen);
    (!is_to_lead && (has_own_writes || is_replaced_by_sentinels)).then(fence_settings)
}

/// Stops the writes of former primaries that have data of their own.
pub fn fence(q: &Situation) -> Steps {
    let step = |node: &Address| {
        Some(Step::SetTemporary(SetTemporary { node: node.clone(), settings: fencing(q, node)? }))
    };
    let members = q.shards.iter().flat_map(PlannedShard::members_and_leavers);
    Ok(members.filter_map(step).collect())
}

fn forming(q: &Situation, has_formed: fn(&Situation) -> bool) -> BTreeMap<String, String> {
    let empty = |s: &Sighting| !matches!(s, Sighting::Seen(report) if report.keys > 0);
    let without_data = q.seen.nodes.values().all(empty);
    let mut settings = BTreeMap::new();
    if q.goal == Goal::Converge && q.terms.kind.is_forming() && without_data && !has_formed(q) {
        if q.is_cluster() {
            settings.insert("cluster-node-timeout".to_owned(), forming_timeout_ms(q).to_string());
        }
        settings.insert(COPY_DELAY.to_owned(), "0".to_owned());
    }
    settings
}

/// Redis 7.0 aborts when it reads a `MEET` from a TLS link that the sender has given up. With a short timeout, a stall of
/// under a second is enough for that.
fn forming_timeout_ms(q: &Situation) -> u64 {
    let mut contacts = q.seen.nodes.keys().filter_map(|node| q.seen.contact(node));
    match contacts.any(|contact| contact.tls_cluster) {
        true => q.policy.patient().forming_node_timeout_ms,
        false => q.policy.forming_node_timeout_ms,
    }
}

/// The primaries that joining members have yet to sync from.
fn copied(q: &Situation) -> BTreeSet<Address> {
    if q.goal != Goal::Converge {
        return BTreeSet::new();
    }
    let is_copied = |shard: &PlannedShard| {
        let primary = shard.primary.clone()?;
        let has_copy =
            |report: &Report| q.seen.is_followed(&primary, report) && report.replication.link_up;
        let waits = |node: &&Address| {
            **node != primary && q.seen.report(node).is_some_and(|report| !has_copy(report))
        };
        let mut new = shard.wanted.members.iter().filter(|node| q.terms.joining.contains(*node));
        new.any(|node| waits(&node)).then_some(primary)
    };
    q.shards.iter().filter_map(is_copied).collect()
}

/// The disconnected replicas of primaries that run at a new address. The nodes that meet first agree that all others have
/// failed, and would elect a replica that lacks the last writes if `cluster-replica-validity-factor` is 0.
/// A plan that ends early leaves them barred too.
fn barred(q: &Situation) -> BTreeSet<Address> {
    if !q.is_cluster() || q.terms.kind.only_changes_primaries() {
        return BTreeSet::new();
    }
    let is_barred = |node: &&Address| {
        let report = q.seen.report(node).filter(|report| !report.replication.link_up);
        let Some(id) = report.and_then(|r| r.cluster.as_ref()?.me()?.primary.as_ref()) else {
            return false;
        };
        let serves = |at: &&Address| q.seen.view(at).is_some_and(|v| !v.my_slots().is_empty());
        let Some(primary) = q.seen.by_cluster_id(id).filter(serves) else { return false };
        let has_moved = q.seen.views().any(|view| view.knows(id) && !view.finds(id, primary));
        // The flags outlast the introductions.
        let is_flagged = |view: &ClusterView| view.peers.get(id).is_some_and(Peer::is_missed);
        let mut marks = q.seen.marks_on(node).filter_map(|mark| mark.what.setting());
        has_moved || (marks.any(|it| it.name == NO_FAILOVER) && q.seen.views().any(is_flagged))
    };
    q.want.layout.members().into_iter().filter(is_barred).cloned().collect()
}

/// Temporary settings that nothing needs any more get their original values back.
pub fn restore(q: &Situation, needed: &TemporarySettings) -> Steps {
    let mut originals: BTreeMap<&Address, BTreeMap<String, String>> = BTreeMap::new();
    for mark in q.reachable_marks() {
        if let MarkKind::Setting(s) = &mark.what
            && s.cut_over.is_none()
            && !needed.for_node(&mark.node).contains_key(&s.name)
        {
            let of_node = originals.entry(&mark.node).or_default();
            of_node.insert(s.name.clone(), s.original.clone());
        }
    }
    let step = |(node, settings): (&Address, BTreeMap<String, String>)| {
        // A plan that winds down cannot ask for consent.
        let ends_delay = q.goal == Goal::Converge
            && settings.contains_key(COPY_DELAY)
            && q.is_primary(node)
            && delays_full_syncs(node, q.seen);
        let waiting =
            q.seen.nodes.keys().filter(|it| ends_delay && has_kept_keys(it, node, q.seen));
        let waiting_replicas = waiting.filter(|it| !q.seen.follows_itself(it)).cloned().collect();
        Step::RestoreSettings(RestoreSettings { node: node.clone(), settings, waiting_replicas })
    };
    Ok(originals.into_iter().map(step).collect())
}

/// The lasting settings and logins that the spec names.
pub fn configure(q: &Situation) -> Steps {
    let settings = q.want.spec.settings();
    let login = q.want.spec.credentials().replication.is_some();
    if settings.is_empty() && !login {
        return Ok(vec![]);
    }
    let marks = q.seen.marks.iter();
    let temporary = marks.filter_map(|m| Some((&m.node, m.what.setting()?.name.as_str())));
    let temporary: BTreeSet<(&Address, &str)> = temporary.collect();
    let eased = eased_limits(q.want, q.terms, q.seen);
    let step = |node: &Address| {
        // Skip temporarily changed settings, which are restored from their marks, and secrets,
        // which nodes do not report.
        let lasting = |(name, _): &(&String, &String)| {
            !temporary.contains(&(node, name.as_str())) && !is_secret(name)
        };
        let peers = || -> Vec<&Address> {
            let shard = q.shards.iter().find(|shard| shard.wanted.members.contains(node));
            let all = shard.into_iter().flat_map(PlannedShard::members_and_leavers);
            all.filter(|peer| !q.terms.joining.contains(*peer)).collect()
        };
        let value = |(name, value): (&String, &String)| match eased.get(name) {
            Some(eased) => q
                .terms
                .joining
                .contains(node)
                .then(|| (name.clone(), eased.value_beside(&peers()).unwrap_or(value).clone())),
            None => Some((name.clone(), value.clone())),
        };
        let applies = !q.terms.keep_config.contains(node);
        let settings = settings.iter().filter(|_| applies).filter(lasting).filter_map(value);
        let settings: BTreeMap<String, String> = settings.collect();
        // The settings that an `apply_settings` names ask for consent to any harm.
        let (mut new, former) = (settings.clone(), q.terms.former_settings.get(node));
        let is_named = |name: &str| former.is_some_and(|former| former.contains_key(name));
        // Some settings decide what a named one does, such as whether a limit evicts keys.
        new.retain(|name, _| {
            is_named(name)
                || match name.as_str() {
                    "maxmemory-policy" => is_named("maxmemory"),
                    MAX_LAG => is_named(MIN_REPLICAS),
                    MIN_REPLICAS => is_named(MAX_LAG),
                    _ => false,
                }
        });
        let mut harms =
            q.seen.report(node).map(|report| Harm::of(&new, report, q.seen)).unwrap_or_default();
        let all = q.seen.report(node).map(|report| Harm::of(&settings, report, q.seen));
        let asks = |harm: &Harm| {
            // The plan changes the replicas too, so those of this moment do not decide.
            let is_reverted = q.terms.reverts_config && *harm != Harm::LacksReplicas;
            (harm.loses_data() || is_reverted) && !harms.contains(harm)
        };
        harms.extend(all.into_iter().flatten().filter(asks).collect::<Vec<_>>());
        if q.terms.reverts_config && ends_without_replicas(q, node, &settings) {
            harms.push(Harm::LacksReplicas);
        }
        harms.extend(Harm::of_files(&settings, node, q.seen));
        harms.extend(Harm::of_emptied(&settings, node, q.seen));
        let login = login && !keeps_own_login(q, node);
        harms.extend((login && login_ends_only_copy(q, node)).then_some(Harm::DropsOnlyCopy));
        Configure { settings, login, harms, ..Configure::of(node) }
    };
    let steps = q.members().into_iter().flat_map(|node| demand_replicas_last(q, step(node)));
    let steps = try_aof_on_a_replica(q, failing_replicas_first(q, steps.collect()));
    Ok(steps.into_iter().map(Step::Configure).collect())
}

/// Whether this node leads its shard at the end of the plan, and then has fewer replicas than `settings` demand.
fn ends_without_replicas(
    q: &Situation,
    node: &Address,
    settings: &BTreeMap<String, String>,
) -> bool {
    let lacks = |shard: &PlannedShard| {
        let primary = shard.state.primary.settled()?;
        let successor = q.terms.primary_changes.get(&shard.wanted.id).map(|change| &change.to);
        let (own, report) = (q.seen.report(node)?, q.seen.report(primary)?);
        let demanded = least_replicas(&[settings, &own.settings])?;
        let left = final_replicas(q, shard, primary, good_replicas(settings, report));
        Some(node == successor.unwrap_or(primary) && begins_to_lack(demanded, left, report))
    };
    let shard = q.shards.iter().find(|shard| shard.wanted.members.contains(node));
    shard.and_then(lacks).unwrap_or(false)
}

/// How many replicas in sync a shard has at the end of the plan, if its primary counts `good` ones now.
/// [`demand_replicas_last`] waits for those that are yet to come.
fn final_replicas(q: &Situation, shard: &PlannedShard, primary: &Address, good: u32) -> u32 {
    // A new replica reports its link before the primary counts it.
    let attached = || q.seen.report(primary).into_iter().flat_map(|r| &r.replication.replicas);
    let comes = |node: &&Address| {
        *node != primary
            && q.terms.joining.contains(*node)
            && q.seen.report(node).is_some()
            && !attached().any(|replica| replica.address == **node && replica.state == "online")
    };
    // A primary that leaves takes a replica away too: its successor.
    let goes = |node: &&Address| {
        q.terms.leavers.contains_key(*node)
            && (*node == primary || q.seen.report(node).is_some_and(|r| r.replication.link_up))
    };
    let coming = shard.wanted.members.iter().filter(comes).count();
    let going = shard.members_and_leavers().iter().filter(goes).count();
    (good as usize + coming).saturating_sub(going).try_into().unwrap_or(u32::MAX)
}

/// A node whose first append-only file meets a full disk refuses writes, or crashes as a replica. So in each shard one
/// replica goes first, and the other members wait until it has its file. In an outage nothing waits.
fn try_aof_on_a_replica(q: &Situation, mut steps: Vec<Configure>) -> Vec<Configure> {
    let is_led =
        |shard: &PlannedShard| shard.primary.as_ref().is_some_and(|node| q.is_primary(node));
    if q.terms.beginning_aof.is_empty() || q.removes_or_fails_over() || !q.shards.iter().all(is_led)
    {
        return steps;
    }
    let is_off = |node: &Address| q.seen.report(node).is_some_and(|r| !enables_aof(&r.settings));
    let begins = |node: &Address| q.terms.beginning_aof.contains(node);
    // An earlier plan may have failed at this replica.
    let is_trying = |node: &&Address| q.seen.report(node).is_some_and(Report::first_aof_failed);
    let mut later = Vec::new();
    for members in q.shards.iter().map(|shard| &shard.wanted.members) {
        let mut appending: Vec<&mut Configure> = steps
            .iter_mut()
            .filter(|step| members.contains(&step.node) && enables_aof(&step.settings))
            .collect();
        let replicas =
            || appending.iter().map(|step| &step.node).filter(|node| !q.is_primary(node));
        let first = replicas().find(is_trying).or_else(|| replicas().find(|node| begins(node)));
        let Some(first) = first.cloned() else { continue };
        appending.retain(|step| step.node != first && begins(&step.node) && is_off(&step.node));
        let postponed: Vec<_> =
            appending.into_iter().map(|step| step.split_off_aof(&first)).collect();
        // The others' steps are planned once the first replica has the setting.
        if !is_off(&first) {
            later.extend(postponed);
        }
    }
    steps.extend(later);
    steps
}

/// Whether a node's primary refuses the password that the spec has for replicas, as after a change
/// by hand. Setting it could only break the link. `refused_replication_login` reports this.
fn keeps_own_login(q: &Situation, node: &Address) -> bool {
    let Some(own) = q.seen.report(node).filter(|own| own.has_replication_login) else {
        return false;
    };
    let shard = q.shards.iter().find(|shard| shard.wanted.members.contains(node));
    // If the primary does not answer, the node's own users are the best guess at those there.
    let primary = shard.and_then(|shard| q.seen.report(shard.primary.as_ref()?)).unwrap_or(own);
    !q.terms.new_replication_login
        && matches!(primary.refuses_replication_login, Some(LoginRefusal::OtherPassword(_)))
}

/// A setting may let a primary that cannot save take writes again. Replicas that cannot save either
/// would crash on those writes, so they are configured first.
fn failing_replicas_first(q: &Situation, mut steps: Vec<Configure>) -> Vec<Configure> {
    let is_first = |step: &Configure| {
        let fails = |report: &Report| !report.serves() && cannot_save(report).is_some();
        q.seen
            .report(&step.node)
            .is_some_and(|report| fails(report) && !has_all(report, &step.settings))
    };
    if steps.iter().any(is_first) {
        steps.retain(is_first);
    }
    steps
}

/// Splits off a `min-replicas-to-write`, with its lag, that only the shard's new replicas can meet, until they have the
/// data. The primary would refuse writes for as long as they copy it.
fn demand_replicas_last(q: &Situation, mut step: Configure) -> Vec<Configure> {
    let Some(report) = q.seen.report(&step.node) else { return vec![step] };
    let demanded = least_replicas(&[&step.settings, &report.settings]);
    let present = report.least_replicas().unwrap_or(0);
    let Some(demanded) = demanded.filter(|demanded| *demanded > present) else {
        return vec![step];
    };
    let mut shards = q.shards.iter().map(|shard| &shard.wanted.members);
    let members = shards.find(|members| members.contains(&step.node)).into_iter().flatten();
    let (new, old): (Vec<_>, Vec<_>) = members.partition(|node| q.terms.joining.contains(*node));
    let has_data = |node: &&Address| q.seen.report(node).is_some_and(|r| r.replication.link_up);
    let is_met = old.into_iter().filter(has_data).count() >= demanded as usize;
    if new.is_empty() || new.contains(&&step.node) || is_met {
        return vec![step];
    }
    let limit = [MIN_REPLICAS, MAX_LAG].into_iter();
    let settings = limit.filter_map(|name| step.settings.remove_entry(name)).collect();
    let harms = step.harms.extract_if(.., |harm| *harm == Harm::LacksReplicas).collect();
    let later = Configure { settings, harms, after_sync: true, ..Configure::of(&step.node) };
    // One new member may have been elected while another was still syncing.
    let leads = |node: &Address| {
        q.seen.report(node).is_some_and(|r| r.serves() && r.replication.connected_replicas > 0)
    };
    if new.iter().all(|node| has_data(node) || leads(node)) {
        vec![step, later]
    } else {
        vec![step]
    }
}

/// Sets the replication login on a former primary that came back without one, in a repair that only
/// reattaches members.
pub fn login_of_deposed(q: &Situation) -> Steps {
    let is_due = |node: &&Address| q.terms.primary_changes.is_empty() && is_given_up(node, q.seen);
    Ok(q.members().into_iter().filter(is_due).filter_map(|node| first_login(q, node)).collect())
}

/// The replication login for a primary that is about to hand over, or to give way in a split brain. Other forced failovers
/// do not wait for it.
pub fn login_before_hand_over(q: &Situation) -> Steps {
    let is_due = |change: &&PrimaryChange| {
        (!change.method.is_forced() || q.is_primary(&change.to))
            && q.seen.report(&change.to).is_some_and(|r| r.requires_login)
    };
    let changes = q.terms.primary_changes.values().filter(is_due);
    Ok(changes.filter_map(|change| first_login(q, &change.from)).collect())
}

/// Gives the replication login to a primary that has none. It has needed none so far, and will as a replica.
fn first_login(q: &Situation, node: &Address) -> Option<Step> {
    q.want.spec.credentials().replication.as_ref()?;
    let report = q.seen.report(node)?;
    let lacks_login = report.serves() && report.lacks_replication_login();
    lacks_login.then(|| Step::Configure(Configure { login: true, ..Configure::of(node) }))
}

/// Whether only a wrong login, about to be corrected, keeps a replica from syncing from a primary
/// with less data.
fn login_ends_only_copy(q: &Situation, node: &Address) -> bool {
    let is_wrong =
        q.seen.report(node).is_some_and(|r| r.replication_login_as_wanted == Some(false));
    is_wrong && is_only_copy(node, q.seen)
}

/// Rewrites outdated config files. Temporary settings must not get into them.
pub fn rewrite(q: &Situation) -> Steps {
    let needs_consent = |node| rewrite_risk(node, q.seen).is_some();
    let pending = q
        .reachable_marks()
        .filter(|m| m.what == MarkKind::Unwritten && !q.seen.has_temporary_setting(&m.node))
        .filter(|m| can_wait_for_consent(q) || !needs_consent(&m.node))
        // A server that starts with a `default` user without keys drops the transactions of its append-only file.
        .filter(|m| !q.seen.marks_on(&m.node).any(|other| other.what.keys_taken().is_some()));
    let appends = wants_aof(&q.want.spec);
    // These plans cannot succeed without current config files. Others skip a node whose first AOF fails, with a warning.
    let needs_files =
        appends || q.terms.kind.rotation().is_some() || q.terms.kind.restarts().is_some();
    let step = |node: &Address| {
        let is_deposed = q.seen.has_deposed_mark(node);
        // A change of primary has to be in the files at once.
        let is_urgent = is_deposed || !q.terms.primary_changes.is_empty();
        let report = q.seen.report(node);
        // An earlier plan or a person may have switched the append-only file on.
        let begins_aof = report.is_some_and(|report| report.statistics.first_aof.is_some());
        let step = RewriteConfig {
            node: node.clone(),
            after_aof: (appends || begins_aof) && !is_urgent,
            aof_was_off: q.terms.beginning_aof.contains(node),
            drops_clients: is_deposed && !q.is_cluster() && !q.is_primary(node),
        };
        // Emergencies and plans winding down do not wait for the first AOF: the mark stays for a repair.
        let cannot_wait = q.goal == Goal::WindDown
            || q.terms.kind.only_changes_primaries()
            || q.terms.keep_config.contains(node);
        let is_deferred = match report.filter(|report| report.keys > 0 && report.first_aof_failed())
        {
            // A primary that restarts with its old role does less harm than one that restarts empty.
            Some(report) if is_urgent => report.serves(),
            Some(_) if !needs_files => true,
            Some(_) | None => cannot_wait && step.is_too_early(q.seen),
        };
        (!is_deferred).then_some(Step::RewriteConfig(step))
    };
    Ok(pending.filter_map(|m| step(&m.node)).collect())
}

/// Emergencies and plans that wind down cannot. They leave the mark, which the finding `unwritten_config` reports.
fn can_wait_for_consent(q: &Situation) -> bool {
    let is_forced = q.terms.primary_changes.values().any(|change| change.method.is_forced());
    q.goal == Goal::Converge
        && !q.terms.unattended
        && !(q.terms.kind.only_changes_primaries() && is_forced)
}

/// Like `rewrite`, but skips leavers, whose files are rewritten after they have left.
pub fn rewrite_members(q: &Situation) -> Steps {
    let mut steps = rewrite(q)?;
    steps.retain(|step| step.action().nodes().iter().all(|n| !q.terms.leavers.contains_key(n)));
    Ok(steps)
}

/// The temporary settings that are needed now.
pub fn set_temporary(q: &Situation, needed: &TemporarySettings) -> Vec<Step> {
    let step = |node: &Address| {
        let settings = needed.for_node(node);
        (!settings.is_empty())
            .then(|| Step::SetTemporary(SetTemporary { node: node.clone(), settings }))
    };
    let leavers = q.terms.leavers.keys().filter(|node| q.seen.report(node).is_some());
    q.members().into_iter().chain(leavers).filter_map(step).collect()
}
