//! Has a server of a source refuse writes, or take them again.

use reeve_domain::gate::Harmless;
use reeve_domain::model::source::ScriptRights;
use reeve_domain::model::spec::settings::MIN_REPLICAS;
use reeve_domain::observed::cut_over_fence::{fence_commands, script_rights_in};

use crate::Result;
use crate::connection::{Connection, PermittedConnection, Reply};
use crate::survey::setting;

/// Which of a server's ACL users may run scripts.
pub fn script_rights(connection: &mut Connection) -> Result<ScriptRights> {
    let users = connection.ask(Harmless::AclList.alone())?;
    let of_user = |line: &Reply| script_rights_in(&String::from_utf8_lossy(line.bytes()));
    Ok(users.items().iter().filter_map(of_user).collect())
}

pub fn raise(connection: &mut PermittedConnection, scripts: &ScriptRights) -> Result<()> {
    set(connection, true, scripts)
}

pub fn lift(connection: &mut PermittedConnection, scripts: &ScriptRights) -> Result<()> {
    set(connection, false, scripts)
}

fn set(connection: &mut PermittedConnection, is_up: bool, scripts: &ScriptRights) -> Result<()> {
    let demanded = setting(connection, MIN_REPLICAS)?.unwrap_or(0);
    let commands = fence_commands(is_up, demanded, scripts);
    commands.iter().try_for_each(|words| connection.ask(words).map(drop))
}
