//! Steps: the smallest resumable actions on nodes, as data.
//!
//! To add a step: a file here that implements [`Action`], one line in the list below, and its place in a
//! stage of the planner (`planner/stages`). Its commands are data, so the keeper can carry it out as it is.

pub mod action;
pub mod admit_password;
pub mod await_agreement;
pub mod await_choice;
pub mod await_other_mover;
pub mod await_return;
pub mod await_sync;
pub mod await_trim;
pub mod await_watch;
pub mod begin_copy;
pub mod bump_epoch;
pub mod cancel_slot_jobs;
pub mod claim_slots;
pub mod close_replica_slots;
pub mod command;
pub mod configure;
pub mod copy_functions;
pub mod delete_old_user;
pub mod disable_old_user;
pub mod end_copy;
pub mod end_passwords;
pub mod fail_over;
pub mod follow;
pub mod forget;
pub mod forget_ghosts;
pub mod give_user;
pub mod hand_over;
pub mod hold_back;
pub mod hold_writes;
pub mod inherit_slots;
pub mod keep_clients_out;
pub mod leave;
pub mod let_clients_in;
pub mod lift_fence;
pub mod load_certificates;
pub mod load_data;
pub mod meet;
pub mod move_slots;
pub mod name_owner;
pub mod primary_changes;
pub mod reconnect_sentinels;
pub mod release_expiries;
pub mod release_writes;
pub mod remove_user;
pub mod replicate;
pub mod reset_node;
pub mod restart_node;
pub mod restore_login;
pub mod restore_settings;
pub mod rewrite_config;
pub mod roll_back;
pub mod set_peer_login;
pub mod set_temporary;
pub mod settle_copies;
pub mod switch_over;
pub mod take_back;
pub mod take_down;
pub mod target_pressure;
pub mod tell_login;
pub mod unwatch;
pub mod watch;
pub mod watch_logins;

use serde::{Deserialize, Serialize};

use self::action::{Action, Kind};

/// Defines the `Step` enum. Each entry's first name is the step's module, and its kind in the API
/// and in stored plans.
macro_rules! steps {
    ($($kind:ident: $type:ident,)*) => {
        $(pub use self::$kind::$type;)*

        /// One step, fully specified: it leaves no choice to its executor.
        #[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
        #[serde(tag = "kind", rename_all = "snake_case")]
        pub enum Step {
            $($type($type),)*
        }

        $(impl Kind for $type {
            fn kind(&self) -> &'static str {
                stringify!($kind)
            }
        })*

        impl Step {
            #[must_use]
            pub fn action(&self) -> &dyn Action {
                match self { $(Self::$type(step) => step,)* }
            }
        }
    };
}

steps! {
    restore_settings: RestoreSettings,
    rewrite_config: RewriteConfig,
    reset_node: ResetNode,
    forget: Forget,
    configure: Configure,
    set_temporary: SetTemporary,
    claim_slots: ClaimSlots,
    inherit_slots: InheritSlots,
    meet: Meet,
    replicate: Replicate,
    await_agreement: AwaitAgreement,
    await_sync: AwaitSync,
    bump_epoch: BumpEpoch,
    fail_over: FailOver,
    name_owner: NameOwner,
    leave: Leave,
    move_slots: MoveSlots,
    cancel_slot_jobs: CancelSlotJobs,
    settle_copies: SettleCopies,
    close_replica_slots: CloseReplicaSlots,
    copy_functions: CopyFunctions,
    await_trim: AwaitTrim,
    await_other_mover: AwaitOtherMover,
    follow: Follow,
    hand_over: HandOver,
    hold_back: HoldBack,
    hold_writes: HoldWrites,
    release_writes: ReleaseWrites,
    watch: Watch,
    reconnect_sentinels: ReconnectSentinels,
    await_watch: AwaitWatch,
    unwatch: Unwatch,
    forget_ghosts: ForgetGhosts,
    await_choice: AwaitChoice,
    switch_over: SwitchOver,
    take_back: TakeBack,
    restart_node: RestartNode,
    await_return: AwaitReturn,
    load_certificates: LoadCertificates,
    admit_password: AdmitPassword,
    tell_login: TellLogin,
    end_passwords: EndPasswords,
    set_peer_login: SetPeerLogin,
    disable_old_user: DisableOldUser,
    watch_logins: WatchLogins,
    restore_login: RestoreLogin,
    delete_old_user: DeleteOldUser,
    take_down: TakeDown,
    give_user: GiveUser,
    remove_user: RemoveUser,
    keep_clients_out: KeepClientsOut,
    load_data: LoadData,
    roll_back: RollBack,
    let_clients_in: LetClientsIn,
    begin_copy: BeginCopy,
    end_copy: EndCopy,
    release_expiries: ReleaseExpiries,
    lift_fence: LiftFence,
}

impl Step {
    #[must_use]
    pub fn kind(&self) -> &'static str {
        self.action().kind()
    }

    /// The step as a slot move, if it is one. Those run in time slices.
    #[must_use]
    pub fn moves(&self) -> Option<&MoveSlots> {
        if let Self::MoveSlots(step) = self { Some(step) } else { None }
    }
}
