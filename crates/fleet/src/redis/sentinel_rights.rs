//! Checks whether ACLs let Sentinels promote a data node, or ask another Sentinel for its vote.
//! Sentinels do not report which user they log in as, so that is read from the node's
//! `CLIENT LIST`.

use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use super::connection::Connection;
use super::errors::{NoAnswer, is_forbidden};
use super::held_clients::CLIENTS_AT_MOST;
use super::passwords::{command_rules, word};
use super::value::text;
use reeve_domain::model::text::shortened;
use reeve_domain::observed::access::rights::{SentinelsLack, fits_unnamed_sentinel};
use reeve_domain::observed::report::Report;
use reeve_domain::observed::role::Role;

const READ_EVERY: Duration = Duration::from_secs(10);
/// If the Sentinels use more users than this, none is checked.
const USERS: usize = 5;

/// The permissions that the Sentinels lack on this node; `None` if any of them has all it needs, or
/// if that cannot be determined.
pub(super) async fn read(
    connection: &Connection,
    report: &Report,
    within: Duration,
) -> Result<Option<SentinelsLack>, NoAnswer> {
    {
        let known = connection.users.lock();
        let is_due = known.sentinels_read_at.is_none_or(|at| at.elapsed() >= READ_EVERY);
        // A known lack is rechecked until it is fixed, however many clients there are.
        let is_costly =
            report.connected_clients > CLIENTS_AT_MOST && known.sentinels_lack.is_none();
        if !is_due || known.sentinels_hidden || is_costly {
            return Ok(known.sentinels_lack.clone());
        }
    }
    // Sentinels subscribe to data nodes, where the pubsub client list is the shorter one, but not
    // to each other.
    let is_sentinel = report.role == Role::Sentinel;
    let (kind, suffix) = if is_sentinel { ("normal", "-cmd") } else { ("pubsub", "-pubsub") };
    let judge = if is_sentinel { SentinelsLack::of_peers } else { SentinelsLack::of };
    let mut list = redis::pipe();
    list.cmd("CLIENT").arg("LIST").arg("TYPE").arg(kind);
    let mut answers = connection.ask(&list, within).await?;
    let clients = answers.first().and_then(text).unwrap_or_default();
    let named = users(&clients, |name, _| name.starts_with("sentinel-") && name.ends_with(suffix));
    // Sentinels have no name if their user may not set one. They subscribe to one channel.
    let are_unnamed = named.is_empty() && !is_sentinel;
    let users = match are_unnamed {
        true => users(&clients, |name, channels| name.is_empty() && channels == "1"),
        false => named,
    };
    let mut lack = None;
    if (1..=USERS).contains(&users.len()) {
        let mut batch = redis::pipe();
        users.iter().for_each(|user| _ = batch.cmd("ACL").arg("GETUSER").arg(user));
        answers = connection.ask(&batch, within).await?;
        let of =
            |(user, answer): (&String, _)| judge(&shortened(user, 100), &command_rules(answer)?);
        let is_sentinels = |(_, answer): &(&String, &redis::Value)| {
            !are_unnamed || command_rules(answer).is_none_or(|rules| fits_unnamed_sentinel(&rules))
        };
        let of_sentinels = users.iter().zip(&answers).filter(is_sentinels);
        let all: Option<Vec<SentinelsLack>> = of_sentinels.map(of).collect();
        lack = all.and_then(|all| all.into_iter().next());
    }
    let mut known = connection.users.lock();
    known.sentinels_hidden = answers.iter().any(is_forbidden);
    known.sentinels_read_at = Some(Instant::now());
    known.sentinels_lack.clone_from(&lack);
    Ok(lack)
}

/// The users of those clients in a `CLIENT LIST` reply that `counts` accepts by their name and number of channels.
fn users(clients: &str, counts: impl Fn(&str, &str) -> bool) -> BTreeSet<String> {
    let counted =
        clients.lines().filter(|client| counts(word(client, "name="), word(client, "sub=")));
    counted.map(|client| word(client, "user=").to_owned()).collect()
}
