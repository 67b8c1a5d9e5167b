//! Every command of every operation, gone wrong in every way: the world comes out the same.

use crate::support::sweep::{Extent, Findings, LoginChange, Mistake, Scenario, Sweep, Way};

/// A test for each operation on a kind of deployment, such as `sweep::lone::create`.
macro_rules! sweeps {
    ($deployment:ident: $($test:ident: $scenario:expr,)*) => {$(
        #[tokio::test]
        async fn $test() {
            use super::Scenario::*;
            super::Sweep::$deployment().await.through($scenario).await;
        }
    )*};
}

mod guard_cluster {
    sweeps! { cluster:
        create: Create,
        dissolve: Dissolve,
        revert: Revert,
        failover: Failover,
        add_replica: AddReplica,
        remove_replica: RemoveReplica,
        replace_node: ReplaceNode,
        drain: Drain,
        replace_spec: ReplaceSpec,
        rolling_restart: RollingRestart,
        upgrade: Upgrade,
        settings_by_restart: SettingsByRestart,
        rotate_certificates: RotateCertificates,
        drill: Drill,
        move_primaries: MovePrimaries,
        apply_settings: ApplySettings,
        rotate_credential: RotateCredential,
        end_password: EndPassword,
        reshard: Reshard,
        rebalance: Rebalance,
        add_shard: AddShard,
        remove_shard: RemoveShard,
        replace_shard: ReplaceShard,
    }
    sweeps! { importing: import: Reshard, }
}

mod lone {
    use super::LoginChange::{EndUser, MissedPassword};

    sweeps! { lone:
        create: Create,
        guard_dissolve: Dissolve,
        long_revert: Revert,
        guard_failover: Failover,
        add_replica: AddReplica,
        guard_remove_replica: RemoveReplica,
        replace_node: ReplaceNode,
        long_drain: Drain,
        long_replace_spec: ReplaceSpec,
        guard_rolling_restart: RollingRestart,
        long_upgrade: Upgrade,
        long_settings_by_restart: SettingsByRestart,
        long_rotate_certificates: RotateCertificates,
        long_drill: Drill,
        long_move_primaries: MovePrimaries,
        long_apply_settings: ApplySettings,
        long_rotate_credential: RotateCredential,
        long_end_password: EndPassword,
        guard_automatic_failover: AutomaticFailover,
        long_end_user: Login(EndUser),
        long_missed_password: Login(MissedPassword),
    }
}

mod watched {
    use super::LoginChange::{EndSentinelPassword, RotateSentinels};

    sweeps! { watched:
        create: Create,
        dissolve: Dissolve,
        long_revert: Revert,
        guard_failover: Failover,
        long_add_replica: AddReplica,
        long_remove_replica: RemoveReplica,
        guard_replace_node: ReplaceNode,
        long_drain: Drain,
        long_replace_spec: ReplaceSpec,
        guard_rolling_restart: RollingRestart,
        long_upgrade: Upgrade,
        long_settings_by_restart: SettingsByRestart,
        rotate_certificates: RotateCertificates,
        long_drill: Drill,
        long_move_primaries: MovePrimaries,
        long_apply_settings: ApplySettings,
        long_rotate_credential: RotateCredential,
        long_end_password: EndPassword,
        add_sentinel: AddSentinel,
        remove_sentinel: RemoveSentinel,
        long_rotate_sentinels: Login(RotateSentinels),
        long_end_sentinel_password: Login(EndSentinelPassword),
    }
}

#[tokio::test]
async fn a_rotation_that_is_stored_in_the_middle_of_a_pass_has_the_new_password() {
    let sweep = Sweep::lone().await;
    let [used, wanted] = Box::pin(sweep.taken_up_late(Scenario::RotateCredential)).await;
    assert_eq!(used, wanted);
}

/// For so long that their replicas are elected meanwhile: that was once not gone on from.
#[tokio::test]
async fn guard_a_reshard_outlasts_nodes_that_freeze() {
    let found =
        Sweep::cluster().await.run(Scenario::Reshard, &[Way::Freeze], Extent::Commands(4)).await;
    assert!(found.cases >= 10, "{found:?}");
    assert!(found.divergences.is_empty(), "{}", found.divergences.join("\n"));
}

/// Each mistake shows only when something goes wrong: undisturbed, all comes out well.
async fn with(mistake: Mistake, way: Way) -> Findings {
    Sweep::with_mistake(mistake).await.run(Scenario::Create, &[way], Extent::Commands(3)).await
}

fn finds(found: &Findings) {
    let disturbed = found.divergences.iter().all(|d| !d.contains("undisturbed"));
    assert!(!found.divergences.is_empty() && disturbed, "{found:?}");
}

#[tokio::test]
async fn it_finds_a_lease_that_does_not_fence_the_database() {
    finds(&with(Mistake::NoToken, Way::FrozenSender).await);
}

#[tokio::test]
async fn it_finds_marks_that_come_after_their_commands() {
    finds(&with(Mistake::LateMarks, Way::DieAfter).await);
}

#[tokio::test]
async fn it_finds_nodes_that_are_not_fenced() {
    finds(&with(Mistake::NoFence, Way::LateAndDie).await);
}

#[tokio::test]
async fn long_it_finds_steps_that_are_judged_from_stale_looks() {
    finds(&with(Mistake::StaleLooks, Way::LoseReply).await);
}

async fn moving_with(mistake: Mistake, way: Way) -> Findings {
    Sweep::with_mistake(mistake).await.run(Scenario::Reshard, &[way], Extent::Commands(1)).await
}

#[tokio::test]
async fn it_finds_slots_that_go_before_they_are_empty() {
    let found = moving_with(Mistake::NodeTooEarly, Way::DieAfter).await;
    let all = found.divergences.join("\n");
    assert!(all.contains("undisturbed") && all.contains("would drop the keys"), "{all}");
}

#[tokio::test]
async fn long_it_finds_keys_that_do_not_replace_others() {
    finds(&moving_with(Mistake::NoReplace, Way::LoseSource).await);
}

#[tokio::test]
async fn long_it_finds_slots_that_are_not_opened_again_after_a_failover() {
    finds(&moving_with(Mistake::NoRearming, Way::LoseSource).await);
    finds(&moving_with(Mistake::NoRearming, Way::LoseTarget).await);
}
