//! The stages of a plan, in their order for each mode. A stage is entered only when the one before it has
//! nothing left to do, so the order is the safety argument:
//!
//! 1. Temporary changes that are no longer needed are undone, and an interrupted change of primary
//!    or slot move is finished.
//! 2. A member that is part of another cluster stops the plan: no consent covers
//!    another deployment's data. Failovers and rotations do not check this.
//! 3. Nodes that may be emptied are reset before any node meets them, and all others immediately
//!    forget their old ids.
//! 4. ACL users and permanent settings are applied, and persisted before temporary settings mask
//!    them.
//! 5. Each node gets its epoch and slots while it is still alone. Then nodes meet, and replicas
//!    attach.
//! 6. Primaries change once their successors are in sync.
//! 7. Slots move once their targets have replicas and the function libraries.
//! 8. Unwanted nodes and users are removed. Finally, all nodes have to agree.
//!
//! Dissolving a topology needs only the first three, and the config rewrites. A plan that only
//! changes primaries has fewer stages: in an emergency it must not wait for anything it does not
//! need. A rolling restart checks before each node that all others are healthy.

pub mod blank_nodes;
pub mod certificates;
pub mod drills;
pub mod emptied_primaries;
pub mod functions;
pub mod marks;
pub mod passwords;
pub mod primaries;
pub mod replica_slots;
pub mod replicas;
pub mod restarts;
pub mod restore;
pub mod rival_claims;
pub mod sentinels;
pub mod settings;
pub mod slot_claims;
pub mod slots;
pub mod sources;
pub mod strangers;
pub mod users;

use self::blank_nodes::{forget, leave, reset, reset_replicas};
use self::passwords::{
    admit, admit_peers, delete_old_user, end_old, persist_passwords, restore_logins, tell_peers,
    tell_watchers, watch_logins,
};
use self::primaries::{
    await_begun_fail_over, await_followers, fail_over, hand_over, hold_writes,
    introduce_successors, raise_epochs, refuse_emptied_successor, release_writes, resume_hand_over,
};
use self::replicas::{join, join_answering, settle};
use self::restarts::{await_return, in_sync, restart};
use self::settings::{TemporarySettings, configure, rewrite, rewrite_members};
use self::slots::{await_other_movers, close, move_slots, trim};
use self::strangers::strangers;
use self::users::{give_users, remove_users, try_users_on_one};
use super::question::Goal;
use super::situation::{Situation, Steps};
use crate::backups::memory_limits::MEMORY_LIMIT;
use crate::model::DrillKind;
use crate::model::PlanKind;
use crate::model::{Address, Mode};
use crate::observed::Mark;
use crate::observed::nodes::refused_writes::cannot_save;
use crate::steps::Step;

pub type Stage = fn(&Situation) -> Steps;

/// The stages of one mode.
struct Stages {
    converge: &'static [Stage],
    /// For plans that only change primaries.
    change_primaries: &'static [Stage],
    /// For rolling restarts.
    restart: &'static [Stage],
    /// For password rotations.
    rotate: &'static [Stage],
    wind_down: &'static [Stage],
}

const CLUSTER: Stages = Stages {
    converge: &[
        hold_writes,
        release_writes,
        sources::lift_fence,
        restore::remove_staged_keys,
        restore_settings,
        sources::end,
        restore::let_clients_in,
        sources::release,
        await_other_movers,
        blank_nodes::refuse_stranded_leaver,
        strangers,
        slot_claims::refuse_returned_shard,
        rival_claims::refuse_stronger_outsider,
        rival_claims::refuse_undecided,
        slots::close_copied,
        slot_claims::inherit_stranded,
        configure_before_close,
        slot_claims::before_close,
        prepare_close,
        close_unless_shard_is_missing,
        reset_replicas,
        reset,
        forget,
        blank_nodes::refuse_vanished_primary,
        restore_logins,
        admit,
        persist_passwords,
        try_users_on_one,
        give_users,
        configure,
        rewrite,
        functions::before_claims,
        prepare,
        join,
        raise_epochs,
        fail_over,
        functions::before_moves,
        slots::delete_copies,
        slots::confirm_arrivals,
        move_slots,
        trim,
        slots::refuse_dead_targets,
        replica_slots::close,
        leave,
        forget,
        remove_users,
        rewrite,
        settle,
        sources::keep_clients_out,
        sources::begin,
    ],
    change_primaries: &[
        emptied_primaries::contain,
        hold_writes,
        release_writes,
        restore_settings,
        refuse_emptied_successor,
        primaries::refuse_returned_primary,
        primaries::refuse_open_slots,
        settings::login_before_hand_over,
        raise_epochs,
        introduce_successors,
        fail_over,
        slots::name_successors,
        await_followers,
        rewrite,
    ],
    restart: &[
        hold_writes,
        release_writes,
        restore_settings,
        await_other_movers,
        blank_nodes::refuse_stranded_leaver,
        strangers,
        forget,
        await_return,
        admit,
        give_users,
        configure,
        join,
        in_sync,
        raise_epochs,
        restarts::refuse_skipping_successor,
        fail_over,
        rewrite,
        restart,
    ],
    rotate: &[
        restore_logins,
        restore_settings,
        admit,
        persist_passwords,
        configure,
        rewrite,
        end_old,
        rewrite,
        watch_logins,
        delete_old_user,
        rewrite,
    ],
    wind_down: &[
        hold_writes,
        await_begun_fail_over,
        release_writes,
        slots::close_copied,
        slots::delete_copies,
        slots::confirm_arrivals,
        close_unless_shard_is_missing,
        restore::raise_memory_limits,
        restore::roll_back,
        restore_settings,
        restore::let_clients_in,
        restore_logins,
        rewrite,
    ],
};

const REPLICATION: Stages = Stages {
    converge: &[
        resume_hand_over,
        settings::fence,
        release_writes,
        sources::lift_fence,
        restore::remove_staged_keys,
        restore_settings,
        sources::end,
        restore::let_clients_in,
        sources::release,
        sentinels::unwatch,
        strangers,
        reset_replicas,
        reset,
        restore_logins,
        admit,
        persist_passwords,
        try_users_on_one,
        give_users,
        configure_after_deposed,
        prepare,
        hold_writes,
        join,
        hand_over,
        rewrite_members,
        leave,
        remove_users,
        rewrite,
        settle,
        sources::keep_clients_out,
        sources::begin,
    ],
    change_primaries: &[
        emptied_primaries::contain,
        resume_hand_over,
        settings::fence,
        release_writes,
        restore_settings,
        refuse_emptied_successor,
        primaries::refuse_returned_primary,
        settings::login_before_hand_over,
        hand_over,
        settings::login_of_deposed,
        hold_writes,
        join_answering,
        rewrite,
    ],
    restart: &[
        resume_hand_over,
        release_writes,
        restarts::depose_second_primary,
        restore_settings,
        strangers,
        await_return,
        admit,
        give_users,
        configure,
        hold_writes,
        join,
        restarts::refuse_skipping_successor,
        hand_over,
        rewrite,
        restart,
    ],
    rotate: &[
        restore_logins,
        resume_hand_over,
        release_writes,
        restore_settings,
        admit,
        persist_passwords,
        configure,
        rewrite,
        end_old,
        rewrite,
        watch_logins,
        delete_old_user,
        rewrite,
    ],
    wind_down: &[
        resume_hand_over,
        release_writes,
        restore::raise_memory_limits,
        restore::roll_back,
        restore_settings,
        restore::let_clients_in,
        restore_logins,
        rewrite,
    ],
};

const SENTINEL: Stages = Stages {
    converge: &[
        sentinels::unwatch_all,
        sentinels::resume_switch_over,
        settings::fence,
        release_writes,
        sources::lift_fence,
        restore::remove_staged_keys,
        restore_settings,
        sources::end,
        restore::let_clients_in,
        sources::release,
        sentinels::strangers,
        reset_replicas,
        reset,
        restore_logins,
        admit,
        persist_passwords,
        try_users_on_one,
        give_users,
        configure,
        rewrite_watched_members,
        prepare,
        sentinels::join,
        sentinels::reconnect,
        sentinels::watch,
        tell_watchers,
        sentinels::forget_doubles,
        sentinels::switch_over,
        sentinels::bar_leavers,
        leave,
        remove_users,
        rewrite_watched,
        sentinels::unwatch,
        sentinels::forget_ghosts,
        sentinels::settle,
        sources::keep_clients_out,
        sources::begin,
    ],
    change_primaries: &[
        emptied_primaries::contain,
        // A Sentinel takes up to ten seconds to choose the successor.
        replicas::park_endangered,
        sentinels::resume_switch_over,
        settings::fence,
        release_writes,
        restore_settings,
        refuse_emptied_successor,
        sentinels::refuse_foreign,
        tell_watchers,
        settings::login_before_hand_over,
        prepare,
        sentinels::forget_doubles,
        sentinels::switch_over,
        sentinels::forget_foreign_nodes,
        sentinels::join_answering,
        sentinels::settle_answering,
        rewrite,
    ],
    restart: &[
        sentinels::resume_switch_over,
        release_writes,
        restarts::depose_second_primary,
        restore_settings,
        sentinels::strangers,
        await_return,
        admit,
        give_users,
        configure,
        prepare,
        sentinels::join,
        sentinels::reconnect,
        sentinels::watch,
        sentinels::forget_doubles,
        restarts::refuse_skipping_successor,
        sentinels::switch_over,
        rewrite_watched,
        sentinels::forget_ghosts,
        sentinels::settle,
        restart,
    ],
    rotate: &[
        restore_logins,
        sentinels::resume_switch_over,
        release_writes,
        restore_settings,
        admit,
        persist_passwords,
        configure,
        rewrite,
        tell_watchers,
        end_old,
        rewrite,
        watch_logins,
        delete_old_user,
        rewrite,
    ],
    wind_down: &[
        sentinels::resume_switch_over,
        release_writes,
        sentinels::forget_emptied_leavers,
        restore::raise_memory_limits,
        restore::roll_back,
        restore_settings,
        restore::let_clients_in,
        restore_logins,
        rewrite,
    ],
};

/// Rotates the Sentinels' password. Data nodes are not touched.
const ROTATE_SENTINELS: &[Stage] = &[
    restore_logins,
    admit_peers,
    rewrite,
    tell_peers,
    rewrite,
    end_old,
    rewrite,
    watch_logins,
    delete_old_user,
    rewrite,
];

/// Takes a primary down to see which node takes over. Nothing else is touched.
const DRILL: &[Stage] = &[sentinels::refuse_foreign, drills::take_down];

/// Keeps a replica from copying an emptied primary, also after a restart.
const HOLD_BACK: &[Stage] = &[replicas::hold_back, rewrite];

/// Stops a loss that the servers are about to cause, and undoes that once the danger is over. It promotes nobody.
const CONTAIN: &[Stage] = &[
    emptied_primaries::contain,
    replicas::park_endangered,
    settings::fence,
    release_writes,
    restore_settings,
    // Before Redis 7, scripts pass the fence.
    hold_writes,
    sentinels::demote_replaced,
    sentinels::forget_foreign_nodes,
    rewrite,
];

/// Loads new certificates. Their paths are persisted once they are known to work.
const CERTIFICATES: &[Stage] = &[restore_settings, certificates::load, rewrite];

/// Writes a backup into the primaries.
const RESTORE: &[Stage] = &[
    restore::keep_clients_out,
    restore::raise_memory_limits,
    restore::load,
    restore_memory_limits,
    restore::let_clients_in,
    rewrite,
];

/// Ends a copy. Applications get in before the pass over all expiries, so that they do not wait for it.
const CUT_OVER: &[Stage] =
    &[sources::end, restore::let_clients_in, sources::release, give_users, rewrite];

#[must_use]
pub fn stages(q: &Situation) -> &'static [Stage] {
    let stages = match q.want.spec.mode() {
        Mode::Cluster => CLUSTER,
        Mode::Replication => REPLICATION,
        Mode::Sentinel => SENTINEL,
    };
    if q.goal == Goal::WindDown {
        return stages.wind_down;
    }
    match &q.terms.kind {
        PlanKind::Converge | PlanKind::Form => stages.converge,
        PlanKind::ChangePrimaries | PlanKind::ReplaceGonePrimary => stages.change_primaries,
        PlanKind::HoldBack(_) => HOLD_BACK,
        PlanKind::Contain => CONTAIN,
        PlanKind::Drill(drill) if drill.kind == DrillKind::HandOver => stages.change_primaries,
        PlanKind::Drill(_) => DRILL,
        PlanKind::Restart(_) => stages.restart,
        PlanKind::Rotate(rotation) if rotation.of_sentinels => ROTATE_SENTINELS,
        PlanKind::Rotate(_) => stages.rotate,
        PlanKind::LoadCertificates(_) => CERTIFICATES,
        PlanKind::Restore(_) => RESTORE,
        PlanKind::CutOver => CUT_OVER,
    }
}

/// Whether all slots are assigned, all replicas are attached, and all nodes agree.
#[must_use]
pub fn has_formed(q: &Situation) -> bool {
    let led = q.single_shard().is_none_or(|shard| shard.primary.is_some());
    let done = |steps: Vec<Step>| steps.iter().all(|step| step.action().is_done(q.seen));
    *q.cached.has_formed.get_or_init(|| {
        led && done(slot_claims::claims(q))
            && done(replicas::final_waits(q))
            && done(join(q).unwrap_or_default())
    })
}

#[must_use]
pub fn settled_marks(q: &Situation) -> Vec<Mark> {
    marks::settled_marks(q, &TemporarySettings::of(q, has_formed))
}

fn restore_settings(q: &Situation) -> Steps {
    settings::restore(q, &TemporarySettings::of(q, has_formed))
}

/// A restore puts back only its own setting, since it must not wait for anything else.
fn restore_memory_limits(q: &Situation) -> Steps {
    let mut steps = restore_settings(q)?;
    steps.retain(
        |step| matches!(step, Step::RestoreSettings(it) if it.settings.contains_key(MEMORY_LIMIT)),
    );
    Ok(steps)
}

/// Like `configure`, but defers the spec's settings until a returned former primary is demoted: a
/// rejected setting must not leave two writable primaries. The replication login is still set,
/// since the demoted node needs it.
fn configure_after_deposed(q: &Situation) -> Steps {
    let mut steps = configure(q)?;
    if q.terms.former_settings.is_empty() && !hold_writes(q)?.is_empty() {
        for step in &mut steps {
            if let Step::Configure(step) = step {
                step.settings.clear();
            }
        }
    }
    Ok(steps)
}

/// Applies explicitly requested settings to both ends of an open slot first: the keys may be unable
/// to move without them.
fn configure_before_close(q: &Situation) -> Steps {
    if q.terms.former_settings.is_empty() {
        return Ok(vec![]);
    }
    let ends: Vec<Address> = close(q)?.iter().flat_map(|step| step.action().nodes()).collect();
    let mut steps = configure(q)?;
    steps.retain_mut(|step| {
        let Step::Configure(step) = step else { return false };
        // Nodes may not accept the login yet.
        step.login = false;
        // `configure` holds the ends back until replicas that cannot save have their settings.
        let goes_first = |report| !ends.is_empty() && cannot_save(report).is_some();
        q.seen
            .report(&step.node)
            .is_some_and(|report| ends.contains(&step.node) || goes_first(report))
    });
    Ok(steps)
}

/// No keys move while the cluster lacks a shard, or its primaries have lost each other. So they meet first, in later stages.
fn close_unless_shard_is_missing(q: &Situation) -> Steps {
    let mut steps = close(q)?;
    if !steps.is_empty() && slot_claims::awaits_new_primary(q) {
        steps.retain(|step| step.moves().is_none());
    }
    if q.goal == Goal::Converge {
        steps.retain(|step| !step.moves().is_some_and(|step| slots::needs_introductions(q, step)));
    }
    Ok(steps)
}

/// Keeps a shard from turning into replicas of another one when closing takes its last slot away.
/// Closing does not wait for other nodes, nor for silent ones.
fn prepare_close(q: &Situation) -> Steps {
    if close(q)?.is_empty() {
        return Ok(vec![]);
    }
    let draining = slots::draining(q);
    let is_needed = |node: &Address| draining.contains(node) && q.seen.report(node).is_some();
    let mut steps = settings::set_temporary(q, &TemporarySettings::of(q, has_formed));
    steps.retain(|step| step.action().nodes().iter().all(is_needed));
    Ok(steps)
}

fn rewrite_watched(q: &Situation) -> Steps {
    Ok(sentinels::without_early_disconnects(q, rewrite(q)?))
}

/// Includes a primary that has stepped down to leave: its clients must not wait until the Sentinels are ready for that.
fn rewrite_watched_members(q: &Situation) -> Steps {
    let mut steps = rewrite_watched(q)?;
    steps.retain(|step| {
        matches!(step, Step::RewriteConfig(s) if s.drops_clients || !q.terms.leavers.contains_key(&s.node))
    });
    Ok(steps)
}

/// Temporary settings; in a cluster also epochs and slots, which each node gets while it is still alone.
fn prepare(q: &Situation) -> Steps {
    let mut steps = settings::set_temporary(q, &TemporarySettings::of(q, has_formed));
    steps.extend(slot_claims::claims(q));
    Ok(steps)
}
