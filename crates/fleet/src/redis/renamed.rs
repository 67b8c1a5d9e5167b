//! Applies the command renames (`rename-command`) that a credential lists.

use std::borrow::Cow;

use redis::{Arg, Cmd, Pipeline};

use reeve_domain::model::credential::Credential;

pub(super) fn pipeline<'a>(
    commands: &'a Pipeline,
    login: Option<&Credential>,
) -> Cow<'a, Pipeline> {
    if login.is_none_or(|login| login.commands().is_empty()) {
        return Cow::Borrowed(commands);
    }
    let mut now = Pipeline::with_capacity(commands.len());
    for one in commands.cmd_iter() {
        now.add_command(command(one, login).into_owned());
    }
    Cow::Owned(now)
}

pub(super) fn command<'a>(command: &'a Cmd, login: Option<&Credential>) -> Cow<'a, Cmd> {
    let mut words = command.args_iter().filter_map(|word| match word {
        Arg::Simple(word) => Some(word),
        _ => None,
    });
    let Some(name) = words.next() else { return Cow::Borrowed(command) };
    let usual = String::from_utf8_lossy(name).to_ascii_uppercase();
    let Some(now) = login.and_then(|login| login.commands().get(&usual)) else {
        return Cow::Borrowed(command);
    };
    let mut renamed = Cmd::new();
    renamed.arg(now);
    for word in words {
        renamed.arg(word);
    }
    Cow::Owned(renamed)
}

/// The name by which the node knows a command, for where that is an argument. `usual` is in upper case.
pub(super) fn name<'a>(usual: &'a str, login: Option<&'a Credential>) -> &'a str {
    login.and_then(|login| login.commands().get(usual)).map_or(usual, String::as_str)
}

/// The usual name of a command that the node logged as `known_as`.
pub(super) fn usual_name<'a>(known_as: &'a str, login: Option<&'a Credential>) -> &'a str {
    let mut renames = login.into_iter().flat_map(Credential::commands);
    renames.find(|(_, now)| now.eq_ignore_ascii_case(known_as)).map_or(known_as, |(usual, _)| usual)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_name_changes() {
        let commands = [("config".to_owned(), "b840".to_owned())].into();
        let login = Credential::new(None, "pw".to_owned()).with_commands(commands);
        let mut asked = redis::pipe();
        asked.cmd("CONFIG").arg("GET").arg("config").cmd("PING");
        let sent = |login: Option<&Credential>| {
            String::from_utf8(pipeline(&asked, login).get_packed_pipeline()).unwrap()
        };
        assert_eq!(
            sent(Some(&login)),
            "*3\r\n$4\r\nb840\r\n$3\r\nGET\r\n$6\r\nconfig\r\n*1\r\n$4\r\nPING\r\n"
        );
        assert!(sent(None).contains("CONFIG"));
    }
}
