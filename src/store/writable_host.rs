//! Keeps the pools on the database host that takes writes.

use std::time::Duration;

use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;

use super::Store;
use super::hosts::{options, urls_of_hosts, writable_url};

/// How long the present host may take before the others are asked.
const DOUBTED_AFTER: Duration = Duration::from_secs(1);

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
