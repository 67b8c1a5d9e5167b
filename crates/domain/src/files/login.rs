//! Authentication settings. Generated files hold no secrets; they include a file that is created on
//! the machine.

use super::conf_writer::ConfWriter;
use super::installation::Installation;

/// Includes `secrets.conf` and documents its contents: `passwords`, or, if the credentials have
/// user names, `logins` plus an ACL file with `users`.
///
/// Users have a file of their own because CONFIG REWRITE would copy them from an included file into
/// the one that includes it, and servers do not start with a user that is there twice.
pub(crate) fn include_secrets(
    conf: &mut ConfWriter,
    installation: &Installation,
    passwords: &[String],
    logins: &[String],
    users: &[String],
) {
    let folder = &installation.config;
    let lines = |lines: &[String]| lines.join("\n  ");
    conf.section(&format!(
        "Login. Passwords are in a file of their own (mode 0600, owned by the server's user), which\n\
         Reeve neither makes nor sees. {} {folder}/secrets.conf with these lines:\n  {}",
        if installation.in_pod { "The container makes" } else { "Make" },
        lines(passwords),
    ));
    let also = "or, where the credentials name users, with these";
    match users {
        _ if installation.in_pod => {}
        [] => conf.comment(&format!("{also}:\n  {}", lines(logins))),
        users => conf.comment(&format!(
            "{also},\n  aclfile {folder}/users.acl\n  {}\n\
             and {folder}/users.acl, also with mode 0600, with these:\n  user default off\n  {}",
            lines(logins),
            lines(users),
        )),
    }
    conf.line("include", &format!("{folder}/secrets.conf"));
}

/// A placeholder for a stored credential's password, which Reeve never writes to a file.
pub(crate) fn password(credential: &str) -> String {
    format!("<password of credential {credential}>")
}

pub(crate) fn user(credential: &str) -> String {
    format!("<user of credential {credential}>")
}

/// A line of an ACL file.
pub(crate) fn acl_user(credential: &str, may: &str) -> String {
    format!("user {} on >{} {may}", user(credential), password(credential))
}
