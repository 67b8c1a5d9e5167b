//! Clients held up by `CLIENT PAUSE`. Most servers do not report a pause, and list such clients as
//! blocked, like those in `BLPOP`.

use super::client_list::client_field;
use super::info::Info;

/// With more clients than this, `CLIENT LIST` is skipped: building the reply blocks the server.
pub(super) const CLIENTS_AT_MOST: u64 = 1000;
/// Commands that block even without a pause. Module commands, whose names contain a dot, may too.
const BLOCKING: &str = "blmove blmpop blpop brpop brpoplpush bzmpop bzpopmax bzpopmin cluster|setslot shutdown wait \
                        waitaof xread xreadgroup";

/// Whether the list of clients is worth asking for: some are blocked without a time limit of their own.
pub(super) fn may_have_some(info: &Info) -> bool {
    info.number("blocked_clients") > info.number("clients_in_timeout_table")
        && info.number("connected_clients") <= CLIENTS_AT_MOST
}

/// Counts the held clients in a `CLIENT LIST` reply.
pub(super) fn count(clients: &str) -> usize {
    let is_held = |line: &&str| {
        let field = |name| client_field(line, name);
        let waits_by_itself =
            |command: &str| command.contains('.') || BLOCKING.split(' ').any(|c| c == command);
        field("flags=").is_some_and(|flags| flags.contains('b'))
            && field("cmd=").is_some_and(|command| !waits_by_itself(command))
    };
    clients.lines().filter(is_held).count()
}

#[cfg(test)]
mod tests {
    #[test]
    fn who_waits_for_a_list_is_not_held() {
        let clients = "id=1 flags=b cmd=blpop\nid=2 flags=b cmd=set\nid=3 flags=N cmd=set\nid=4 flags=b cmd=ft.search";
        assert_eq!(super::count(clients), 1);
    }
}
