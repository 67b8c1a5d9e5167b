//! All connections to one node: one for looking, one for sending, and those for pipelines. The
//! first two are kept for as long as they work.
//!
//! Looking and sending have connections of their own because a server answers in order: a long
//! `FLUSHALL` would hold up every look behind it.
//!
//! A connection with a missing reply counts as lost and is never reused. Its command may still run,
//! on a frozen process even minutes later. So its client id (`CLIENT INFO`) is kept, and the next
//! new connection first kills the lost ones. The looking and sending connections are replaced too,
//! so that the lost command cannot invalidate what they read. Other pipelines continue, since they
//! work on other slots.

use std::net::IpAddr;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use chrono::TimeDelta;
use redis::{Pipeline, Value};
use tokio::time::timeout;

use super::allowed_ranges::{AllowedRanges, not_allowed};
use super::connection::{ClientId, Connection, Facts};
use super::errors::{NoAnswer, ambiguous, silent, unreachable};
use super::pipeline_connections::PipelineConnections;
use super::timeouts::Timeouts;
use super::{fence, turned_away};
use crate::{FleetError, Target};
use reeve_domain::Timestamp;
use reeve_domain::model::credential::Credential;
use reeve_domain::model::fault::ANOTHER_NODE;
use reeve_domain::observed::contact::Contact;

/// One node's connections.
pub(super) struct Node {
    looking: tokio::sync::Mutex<Option<Arc<Connection>>>,
    sending: tokio::sync::Mutex<Option<Connection>>,
    pub pipelines: PipelineConnections,
    /// Connections that were lost and that the server has not closed yet. Their last command may
    /// still run.
    lost: Mutex<Vec<ClientId>>,
    /// How many connections were lost so far.
    losses: AtomicU64,
    used: Mutex<Timestamp>,
    /// The IP address of the latest connection.
    ip: Mutex<Option<IpAddr>>,
    /// The IP address of the latest connection for looking.
    looked_at: Mutex<Option<IpAddr>>,
    /// The credential of the latest connection.
    login: Mutex<Option<Arc<Credential>>>,
    /// How other nodes reach it, according to the last look.
    contact: Mutex<Option<Contact>>,
    /// The run id that it reported last.
    process: Mutex<Option<String>>,
    /// When a look at it last began, whether it answered or not.
    asked: Mutex<Timestamp>,
    allowed: Arc<AllowedRanges>,
}

impl Node {
    pub fn new(now: Timestamp, allowed: Arc<AllowedRanges>) -> Self {
        let (looking, sending, pipelines, lost, losses, ip) = Default::default();
        let (looked_at, contact, login, process) = Default::default();
        let (used, asked) = (Mutex::new(now), Mutex::new(now));
        Self {
            looking,
            sending,
            pipelines,
            lost,
            losses,
            used,
            ip,
            looked_at,
            login,
            contact,
            process,
            asked,
            allowed,
        }
    }

    pub fn touch(&self, now: Timestamp) {
        *self.used.lock().unwrap_or_else(PoisonError::into_inner) = now;
    }

    pub fn used(&self) -> Timestamp {
        *self.used.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The IP address of the latest connection, if any.
    pub fn ip(&self) -> Option<IpAddr> {
        *self.ip.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The credential of the latest connection, if any.
    pub fn login(&self) -> Option<Arc<Credential>> {
        self.login.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub fn contact(&self) -> Option<Contact> {
        self.contact.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    pub fn remember_contact(&self, contact: Option<Contact>) {
        *self.contact.lock().unwrap_or_else(PoisonError::into_inner) = contact;
    }

    pub fn remember_process(&self, run_id: &str) {
        *self.process.lock().unwrap_or_else(PoisonError::into_inner) = Some(run_id.to_owned());
    }

    pub fn remember_look(&self, now: Timestamp) {
        *self.asked.lock().unwrap_or_else(PoisonError::into_inner) = now;
    }

    /// Whether this is a node that Reeve watches directly, and another process than `other`. What
    /// was seen once at an address, as in an adoption, may be outdated. A forwarder, such as a
    /// virtual address, may lead to `other` by now.
    pub fn is_other_than(&self, other: &Self, now: Timestamp) -> bool {
        const WATCHED_EVERY: TimeDelta = TimeDelta::seconds(15);
        let process =
            |node: &Self| node.process.lock().unwrap_or_else(PoisonError::into_inner).clone();
        let asked = *self.asked.lock().unwrap_or_else(PoisonError::into_inner);
        now - asked < WATCHED_EVERY
            && self.contact().is_some_and(|contact| !contact.forwarded)
            && process(self) != process(other)
    }

    /// The connection for looking, and whether it was just opened. Concurrent callers wait for the
    /// same one.
    pub async fn looking(
        &self,
        target: &Target,
        times: &Timeouts,
        reconnect: bool,
    ) -> Result<(Arc<Connection>, bool), FleetError> {
        let mut slot = self.looking.lock().await;
        let fits = |connection: &&Arc<Connection>| {
            !reconnect
                && connection.has_login_of(target)
                && self.is_newer_than_last_loss(connection)
                && !connection.may_be_outdated()
                && !connection.name_check.has_moved(&target.address, connection.ip)
        };
        if let Some(connection) = slot.as_ref().filter(fits) {
            return Ok((connection.clone(), false));
        }
        let connection = Arc::new(self.open(target, times.connect).await?);
        if let Some(old) = slot.as_ref() {
            connection.foreign_slots.go_on_from(&old.foreign_slots);
        }
        *slot = Some(connection.clone());
        *self.looked_at.lock().unwrap_or_else(PoisonError::into_inner) = Some(connection.ip);
        Ok((connection, true))
    }

    /// Returns when the node closes the connection for looking.
    pub async fn disconnected(&self) {
        let connection = self.looking.lock().await.clone();
        match connection {
            Some(connection) => connection.closed().await,
            None => std::future::pending().await,
        }
    }

    /// Whether a connection leads where looks go. After a host name has moved, older ones lead to the former server.
    pub fn is_where_looks_go(&self, connection: &Connection) -> bool {
        let looked_at = self.looked_at.lock().unwrap_or_else(PoisonError::into_inner);
        looked_at.is_none_or(|ip| ip == connection.ip)
    }

    /// Drops a connection for looking, unless another one took its place already.
    pub async fn drop_looking(&self, connection: &Arc<Connection>) {
        let mut slot = self.looking.lock().await;
        slot.take_if(|now| Arc::ptr_eq(now, connection));
    }

    /// What the last look learned, if its connection is still there.
    pub async fn facts(&self) -> Option<Facts> {
        let slot = self.looking.lock().await;
        slot.as_ref()
            .filter(|connection| self.is_newer_than_last_loss(connection))?
            .facts
            .get()
            .copied()
    }

    /// Sends a batch and reads all replies, one batch at a time. If `identity` is given, it is
    /// first verified on the same connection. `told` lists the credentials that the commands
    /// contain; each must be allowed for the node's address.
    pub async fn send(
        &self,
        target: &Target,
        identity: Option<&str>,
        told: &[&Credential],
        commands: &Pipeline,
        times: &Timeouts,
    ) -> Result<Vec<Value>, FleetError> {
        let within = times.send;
        let Ok(mut slot) = timeout(within, self.sending.lock()).await else {
            return Err(unreachable(target, "an earlier command still runs there"));
        };
        self.make_ready(&mut slot, target, times).await?;
        let Some(connection) = slot.as_ref() else {
            return Err(unreachable(target, "no connection"));
        };
        if let Some(why) = told.iter().find_map(|credential| credential.refusal(connection.ip)) {
            return Err(not_allowed(&target.address, why));
        }
        if let Some(identity) = identity
            && let Err(error) = connection.confirm(target, identity, times.look).await
        {
            // After a name has moved, looking and sending may reach different servers.
            if matches!(&error, FleetError::Rejected { code, .. } if code == ANOTHER_NODE) {
                self.abandon(connection);
            }
            return Err(error);
        }
        match connection.ask(commands, within).await {
            Ok(replies) => Ok(replies),
            Err(lost) => {
                slot.take().into_iter().for_each(|connection| self.abandon(&connection));
                Err(ambiguous(target, &lost))
            }
        }
    }

    /// Makes sure that nothing that was sent before can still run on the node.
    pub async fn fence(&self, target: &Target, times: &Timeouts) -> Result<(), FleetError> {
        let Ok(mut slot) = timeout(times.connect, self.sending.lock()).await else {
            return Err(unreachable(target, "an earlier command still runs there"));
        };
        self.make_ready(&mut slot, target, times).await
    }

    /// Ensures that `slot` holds a working connection under the target's lease.
    async fn make_ready(
        &self,
        slot: &mut Option<Connection>,
        target: &Target,
        times: &Timeouts,
    ) -> Result<(), FleetError> {
        // An idle connection may have died unnoticed, so ping it. The reply also proves that all
        // earlier commands on it have run.
        if let Some(connection) = slot.as_ref() {
            let fits = connection.is_of(target)
                && self.is_newer_than_last_loss(connection)
                && self.is_where_looks_go(connection);
            if fits && connection.ping(times.look).await.is_ok() {
                return Ok(());
            }
            slot.take().into_iter().for_each(|connection| self.abandon(&connection));
        }
        *slot = Some(self.open_fenced(target, times).await?);
        Ok(())
    }

    /// Opens a connection on behalf of the target's lease, and ends those of earlier holders.
    pub async fn open_fenced(
        &self,
        target: &Target,
        times: &Timeouts,
    ) -> Result<Connection, FleetError> {
        let connection = self.open(target, times.connect).await?;
        if let Some(fence) = target.fence {
            fence::end_earlier_holders(&connection, target, fence, times.look).await?;
        }
        Ok(connection)
    }

    /// Records a connection as lost. Later commands use new connections, the first of which kills
    /// this one.
    pub fn abandon(&self, connection: &Connection) {
        // Order matters: a task that sees the higher count must also find the connection in the
        // list.
        self.lost.lock().unwrap_or_else(PoisonError::into_inner).extend(connection.client.clone());
        self.losses.fetch_add(1, Ordering::SeqCst);
    }

    fn is_newer_than_last_loss(&self, connection: &Connection) -> bool {
        connection.known_losses == self.losses.load(Ordering::SeqCst)
    }

    async fn open(&self, target: &Target, within: Duration) -> Result<Connection, FleetError> {
        match timeout(within, self.open_and_close_lost(target)).await {
            Ok(Err(closed @ FleetError::Unreachable { .. })) => {
                Err(turned_away::reason(target, &self.allowed).await.unwrap_or(closed))
            }
            Ok(opened) => opened,
            Err(_) => Err(silent(target, &NoAnswer::TimedOut(within))),
        }
    }

    async fn open_and_close_lost(&self, target: &Target) -> Result<Connection, FleetError> {
        let mut connection = Connection::open(target, &self.allowed).await?;
        *self.ip.lock().unwrap_or_else(PoisonError::into_inner) = Some(connection.ip);
        self.login.lock().unwrap_or_else(PoisonError::into_inner).clone_from(&target.login);
        connection.known_losses = self.losses.load(Ordering::SeqCst);
        let lost = self.lost.lock().unwrap_or_else(PoisonError::into_inner).clone();
        for client in &lost {
            connection.kill(client).await.map_err(|why| unreachable(target, why))?;
        }
        let mut left = self.lost.lock().unwrap_or_else(PoisonError::into_inner);
        left.retain(|client| !lost.contains(client));
        drop(left);
        Ok(connection)
    }
}
