//! Subscriptions to what a node publishes, each on a connection of its own.

use std::sync::Arc;

use futures::StreamExt;
use redis::aio::PubSub;
use redis::{RedisConnectionInfo, RedisError};
use tokio::time::timeout;

use super::allowed_ranges::AllowedRanges;
use super::errors::{NoAnswer, describe, unreachable};
use super::timeouts::Timeouts;
use super::tls;
use super::unread_replies::{BoundedReplies, Unread};
use crate::{FleetError, Message, Published, Target};

pub(super) async fn subscribe(
    target: &Target,
    channels: &[&str],
    allowed: &AllowedRanges,
    times: &Timeouts,
) -> Result<Published, FleetError> {
    match timeout(times.connect, open(target, channels, allowed)).await {
        Ok(subscribed) => subscribed,
        Err(_) => Err(unreachable(target, NoAnswer::TimedOut(times.connect))),
    }
}

async fn open(
    target: &Target,
    channels: &[&str],
    allowed: &AllowedRanges,
) -> Result<Published, FleetError> {
    let failed = |error: RedisError| unreachable(target, describe(&error));
    let login = target.login.as_deref();
    let (stream, socket) = allowed.connect(&target.address, target.address.port(), login).await?;
    let unread = Arc::new(Unread::default());
    let stream = tls::start(target, socket, stream).await?.stream;
    let stream = BoundedReplies::new(stream, unread.clone());
    let mut greeting = RedisConnectionInfo::default().set_skip_set_lib_name();
    if let Some(login) = &target.login {
        greeting = greeting.set_password(login.reveal());
        if let Some(user) = &login.username {
            greeting = greeting.set_username(user);
        }
    }
    let mut pubsub = PubSub::new(&greeting, stream).await.map_err(failed)?;
    pubsub.subscribe(channels).await.map_err(failed)?;
    let message = move |message: redis::Msg| {
        unread.taken();
        Message {
            channel: message.get_channel_name().to_owned(),
            text: String::from_utf8_lossy(message.get_payload_bytes()).into_owned(),
        }
    };
    Ok(pubsub.into_on_message().map(message).boxed())
}
