//! Finds the writable server among the hosts of a database URL, such as `postgres://reeve@one:5432,two:5432/reeve`.

use std::time::Duration;

use futures::future::select_ok;
use sqlx::postgres::PgConnectOptions;
use sqlx::{Connection, PgConnection};
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;

use super::{ANSWERS_WITHIN, Store, read_only, stalled, takes_writes};

/// How long the present host may take before the others are asked.
const DOUBTED_AFTER: Duration = Duration::from_secs(1);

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

impl Store {
    /// Has new connections go to the host that takes writes now.
    pub(super) async fn choose_host(&self) -> Result<(), sqlx::Error> {
        let options = options(&writable_url(&self.url).await)?;
        self.lease_pool.set_connect_options(options.clone());
        self.pool.set_connect_options(options);
        Ok(())
    }

    /// Follows failovers of the database until `stop`.
    pub async fn follow_writable_host(self, stop: CancellationToken) {
        let following = async {
            while urls_of_hosts(&self.url).len() > 1 {
                sleep(DOUBTED_AFTER).await;
                if !matches!(timeout(DOUBTED_AFTER, self.pool.acquire()).await, Ok(Ok(_))) {
                    // The URL was read at the start.
                    let _ = self.choose_host().await;
                }
            }
        };
        stop.run_until_cancelled(following).await;
    }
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
