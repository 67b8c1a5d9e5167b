//! The commands that need no permit, since they neither discard data nor let a second writer in.

use super::node_command::{NodeCommand, RawCommand, Words};
use crate::model::restore::RESTORE_USER;

/// A command that anybody may send. Whatever is not listed here takes a [`Permit`](super::Permit).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Harmless {
    Auth,
    Select,
    ReadOnly,
    Multi,
    Discard,
    Ping,
    Time,
    Info,
    Wait,
    ConfigGet,
    CommandInfo,
    CommandGetKeys,
    ClusterNodes,
    SentinelPrimary,
    ModuleList,
    FunctionList,
    AclList,
    AclUsers,
    Scan,
    Type,
    Dump,
    TimeToLive,
    ExpiryTime,
    ReplConf,
    Psync,
    ClientUnpause,
    SetDisklessSync,
    SetDisklessSyncDelay,
    SetBacklogSize,
    /// Only Reeve knows the password of this user.
    SetRestoreUser,
    DeleteRestoreUser,
}

impl Harmless {
    fn words(self) -> &'static [&'static str] {
        match self {
            Self::Auth => &["AUTH"],
            Self::Select => &["SELECT"],
            Self::ReadOnly => &["READONLY"],
            Self::Multi => &["MULTI"],
            Self::Discard => &["DISCARD"],
            Self::Ping => &["PING"],
            Self::Time => &["TIME"],
            Self::Info => &["INFO"],
            Self::Wait => &["WAIT"],
            Self::ConfigGet => &["CONFIG", "GET"],
            Self::CommandInfo => &["COMMAND", "INFO"],
            Self::CommandGetKeys => &["COMMAND", "GETKEYS"],
            Self::ClusterNodes => &["CLUSTER", "NODES"],
            Self::SentinelPrimary => &["SENTINEL", "GET-MASTER-ADDR-BY-NAME"],
            Self::ModuleList => &["MODULE", "LIST"],
            Self::FunctionList => &["FUNCTION", "LIST"],
            Self::AclList => &["ACL", "LIST"],
            Self::AclUsers => &["ACL", "USERS"],
            Self::Scan => &["SCAN"],
            Self::Type => &["TYPE"],
            Self::Dump => &["DUMP"],
            Self::TimeToLive => &["PTTL"],
            Self::ExpiryTime => &["PEXPIRETIME"],
            Self::ReplConf => &["REPLCONF"],
            Self::Psync => &["PSYNC"],
            Self::ClientUnpause => &["CLIENT", "UNPAUSE"],
            Self::SetDisklessSync => &["CONFIG", "SET", "repl-diskless-sync"],
            Self::SetDisklessSyncDelay => &["CONFIG", "SET", "repl-diskless-sync-delay"],
            Self::SetBacklogSize => &["CONFIG", "SET", "repl-backlog-size"],
            Self::SetRestoreUser => &["ACL", "SETUSER", RESTORE_USER],
            Self::DeleteRestoreUser => &["ACL", "DELUSER", RESTORE_USER],
        }
    }

    #[must_use]
    pub fn with<W>(self, arguments: &[W]) -> RawCommand<'_, W> {
        NodeCommand { body: Words { fixed: self.words(), given: arguments }, permit: None }
    }

    #[must_use]
    pub fn alone(self) -> RawCommand<'static, String> {
        self.with(&[])
    }
}
