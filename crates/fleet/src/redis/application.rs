//! Standalone client connections, like an application's.

use std::time::Duration;

use futures::future::{BoxFuture, FutureExt};
use redis::Value;
use reeve_domain::gate::RawCommand;
use tokio::time::timeout;

use super::allowed_ranges::AllowedRanges;
use super::connection::Connection;
use super::errors::{NoAnswer, ambiguous, rejected, silent};
use super::timeouts::Timeouts;
use super::value::{items, text};
use crate::{ClientConnection, FleetError, Target};

struct Application {
    connection: Connection,
    target: Target,
}

pub(super) async fn open(
    target: &Target,
    allowed: &AllowedRanges,
    times: &Timeouts,
) -> Result<Box<dyn ClientConnection>, FleetError> {
    let opened = timeout(times.connect, Connection::open(target, allowed)).await;
    let connection = opened.map_err(|_| silent(target, &NoAnswer::TimedOut(times.connect)))??;
    Ok(Box::new(Application { connection, target: target.clone() }))
}

impl ClientConnection for Application {
    fn ask<'a>(
        &'a self,
        words: RawCommand<'a, String>,
        within: Duration,
    ) -> BoxFuture<'a, Result<Vec<Option<String>>, FleetError>> {
        async move {
            let words: Vec<&[u8]> =
                FleetError::unless_permitted(words, &self.target.address)?.iter().collect();
            let mut batch = redis::pipe();
            batch.add_command(redis::Cmd::new().arg(words).to_owned());
            let answered = self.connection.ask(&batch, within).await;
            let answers = answered.map_err(|lost| ambiguous(&self.target, &lost))?;
            let said = |value: &Value| text(value).map(Into::into);
            match answers.first() {
                Some(Value::ServerError(error)) => Err(rejected(&self.target, error)),
                Some(list @ Value::Array(_)) => Ok(items(list).map(said).collect()),
                Some(value) => Ok(vec![said(value)]),
                None => Ok(vec![]),
            }
        }
        .boxed()
    }
}
