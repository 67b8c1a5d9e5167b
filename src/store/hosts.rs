//! Finds the writable server among the hosts of a database URL, such as `postgres://reeve@one:5432,two:5432/reeve`.

use std::io;
use std::time::Duration;

use futures::future::select_ok;
use sqlx::postgres::PgConnectOptions;
use sqlx::{Connection, PgConnection, Row};
use tokio::time::timeout;

/// The time-out for getting a database connection.
pub(super) const ANSWERS_WITHIN: Duration = Duration::from_secs(5);

/// The URL once for each of its hosts.
pub(super) fn urls_of_hosts(url: &str) -> Vec<String> {
    let start = url.find("://").map_or(0, |scheme| scheme + 3);
    let end = url[start..].find(['/', '?']).map_or(url.len(), |end| start + end);
    let start = url[start..end].rfind('@').map_or(start, |login| start + login + 1);
    url[start..end].split(',').map(|host| [&url[..start], host, &url[end..]].concat()).collect()
}

/// PgBouncer rejects startup parameters that it does not track.
pub(super) fn options(url: &str) -> Result<PgConnectOptions, sqlx::Error> {
    Ok(url.parse::<PgConnectOptions>()?.extra_float_digits(None))
}

pub(super) async fn connect_to_writable(
    options: &PgConnectOptions,
) -> Result<PgConnection, sqlx::Error> {
    let connecting = async {
        let mut connection = PgConnection::connect_with(options).await?;
        if takes_writes(&mut connection).await? { Ok(connection) } else { Err(read_only()) }
    };
    timeout(ANSWERS_WITHIN, connecting).await.map_err(|_| stalled())?
}

/// The URL with its writable host alone. If there is none, it is that of the first, whose error then tells why.
pub async fn writable_url(url: &str) -> String {
    let mut urls = urls_of_hosts(url);
    let ask = |url: String| {
        Box::pin(async move { connect_to_writable(&options(&url)?).await.map(|_| url) })
    };
    let found =
        if urls.len() > 1 { select_ok(urls.iter().cloned().map(ask)).await.ok() } else { None };
    found.map_or_else(|| urls.swap_remove(0), |(url, _)| url)
}

pub(super) fn stalled() -> sqlx::Error {
    sqlx::Error::Io(io::Error::new(io::ErrorKind::TimedOut, "the database does not answer"))
}

/// Whether the connection's database is writable. After a managed database fails over, a connection
/// may still point at the former primary; the pool then closes it.
pub(super) async fn takes_writes(connection: &mut PgConnection) -> Result<bool, sqlx::Error> {
    let answer = sqlx::raw_sql("SHOW transaction_read_only").fetch_one(connection).await?;
    Ok(answer.try_get::<&str, _>(0)? == "off")
}

pub(super) fn read_only() -> sqlx::Error {
    let why = "the database takes no writes: it is a replica, or read-only";
    sqlx::Error::Io(io::Error::new(io::ErrorKind::ReadOnlyFilesystem, why))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_host_gets_the_login_and_the_rest() {
        assert_eq!(
            urls_of_hosts("postgres://u:a,b@one:1,[::1]:2/db?x=y,z"),
            ["postgres://u:a,b@one:1/db?x=y,z", "postgres://u:a,b@[::1]:2/db?x=y,z"]
        );
        for url in ["postgres:///db?host=/run", "postgres://h", "nonsense", ""] {
            assert_eq!(urls_of_hosts(url), [url]);
        }
    }
}
