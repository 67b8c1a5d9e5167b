//! Keeps the directory up to date: follows the journal, as event streams do, and rereads each
//! event's topology.
//!
//! Some changes cause no event, such as a replica losing its link. So a few topologies are also
//! polled each second, least recently read first. If this process is a topology's keeper, its
//! observation comes from memory.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::{Duration, Instant};

use tokio::sync::broadcast::error::TryRecvError;
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;

use super::directory::{Deployment, Directory, Sibling, sentinel_id};
use super::known::Known;
use super::news::{self, News};
use super::primaries;
use crate::domain::model::event::EventType;
use crate::domain::model::node::Address;
use crate::engine::events::journal_tail::TailMessage;
use crate::engine::logins::Logins;
use crate::store::StoreError;
use crate::store::topologies::{StoredTopology, TopologyFilter};

/// The polling interval.
const TICK: Duration = Duration::from_secs(1);
/// Maximum number of topologies polled per tick.
const EACH_TICK: usize = 20;
/// How often tokens, other instances and ambiguous names are read.
const OTHERS_EVERY: Duration = Duration::from_secs(5);
/// A silently dropped database connection must not stall the follower.
const READ_WITHIN: Duration = Duration::from_secs(5);
const TRY_AGAIN_AFTER: Duration = Duration::from_millis(500);
/// How long a full reload waits for primaries to confirm an outdated observation.
const CONFIRMED_WITHIN: Duration = Duration::from_millis(500);
/// How many topologies are read at once.
const PAGE: usize = 100;
/// How long logins are cached. They can change without a new topology version.
const LOGINS_FOR: Duration = Duration::from_secs(60);

/// The follower's state for one topology.
struct Followed {
    /// `None` if clients do not ask for its primary, as in a cluster.
    deployment: Option<Arc<Deployment>>,
    read_at: Instant,
    /// The logins of its nodes, with the version that names them.
    logins: Option<(i32, Instant, Arc<Logins>)>,
}

struct Follower {
    known: Arc<Known>,
    announce: Option<Address>,
    topologies: BTreeMap<String, Followed>,
    siblings: Vec<Sibling>,
    others_read_at: Option<Instant>,
    /// Messages not published yet.
    news: Vec<News>,
    newcomers: Vec<Sibling>,
    /// The topologies that changed since the last read, and those in which a failover started.
    changed: BTreeSet<String>,
    taken_over: BTreeSet<String>,
    /// Whether a full reload is needed: on startup, and after missed events.
    all: bool,
}

/// Runs the follower until shutdown.
pub async fn run(known: Arc<Known>, announce: Option<Address>, stop: CancellationToken) {
    let follower = Follower {
        known,
        announce,
        topologies: BTreeMap::new(),
        siblings: vec![],
        others_read_at: None,
        news: vec![],
        newcomers: vec![],
        changed: BTreeSet::new(),
        taken_over: BTreeSet::new(),
        all: true,
    };
    let _: Option<()> = stop.run_until_cancelled(follower.follow()).await;
}

impl Follower {
    async fn follow(mut self) {
        let mut tail = self.known.engine.journal_tail.follow();
        let mut has_warned = false;
        loop {
            // Changes from here on arrive through `tail`.
            let read = timeout(READ_WITHIN, self.read()).await;
            let error = match read {
                Ok(Ok(())) => None,
                Ok(Err(error)) => Some(error.to_string()),
                Err(_) => Some("the database hangs".to_owned()),
            };
            if let Some(error) = &error {
                if !has_warned {
                    tracing::warn!(error, "discovery names only primaries that confirm their role");
                }
                self.all = true;
                sleep(TRY_AGAIN_AFTER).await;
            }
            has_warned = error.is_some();
            if error.is_none() {
                tokio::select! {
                    message = tail.recv() => match message {
                        Ok(message) => self.note(&message),
                        // The receiver lagged, and may have missed anything.
                        Err(_) => self.all = true,
                    },
                    () = sleep(TICK) => {}
                }
            }
            loop {
                match tail.try_recv() {
                    Ok(message) => self.note(&message),
                    Err(TryRecvError::Lagged(_)) => self.all = true,
                    Err(TryRecvError::Empty | TryRecvError::Closed) => break,
                }
            }
        }
    }

    /// Flags an event's topology for rereading.
    fn note(&mut self, message: &TailMessage) {
        let TailMessage::Event(event) = message else {
            self.all = true;
            return;
        };
        let Some(name) = &event.event.topology else { return };
        let kind = event.event.kind.as_str();
        // Clusters emit many events, and none of them affects discovery.
        let is_cluster = self.topologies.get(name).is_some_and(|one| one.deployment.is_none());
        if !is_cluster || kind.starts_with("topology.") {
            self.changed.insert(name.clone());
        }
        if kind == EventType::FailoverStarted.as_str() {
            self.taken_over.insert(name.clone());
        }
    }

    /// Reads what may have changed, and publishes it. If interrupted, it keeps what it has read, but
    /// a full reload starts over.
    async fn read(&mut self) -> Result<(), StoreError> {
        let now = Instant::now();
        let due: Vec<String> = self.changed.union(&self.due(now)).cloned().collect();
        if self.all {
            self.read_all().await?;
        } else {
            for names in due.chunks(PAGE) {
                self.read_some(names).await?;
            }
        }
        let others = self.others_read_at.is_none_or(|at| now - at >= OTHERS_EVERY);
        if others {
            self.read_others(now).await?;
        }
        if others || self.all || !due.is_empty() {
            self.known.note_read();
        }
        let deployments = || self.topologies.values().filter_map(|one| one.deployment.as_ref());
        let directory = Directory::new(deployments().cloned(), self.siblings.clone());
        if self.all {
            // After a restore or a long stop, a client would stay with the wrong node that it got first.
            let _ =
                timeout(CONFIRMED_WITHIN, primaries::ask_doubted(&self.known, &directory)).await;
        }
        // The first read skips logins. Without them no primary can be checked, should the database fail soon.
        let lacks_logins = |one: &Followed| one.deployment.is_some() && one.logins.is_none();
        let incomplete = self.topologies.iter().filter(|(_, one)| self.all && lacks_logins(one));
        self.changed = incomplete.map(|(name, _)| name.clone()).collect();
        self.all = false;

        let takeovers = std::mem::take(&mut self.taken_over);
        let takeovers = deployments().filter(|one| takeovers.contains(&one.name));
        // `+elected-leader` is published before `+switch-master`.
        let mut news: Vec<News> = takeovers.filter_map(|one| news::takeover(one)).collect();
        news.append(&mut self.news);
        let before = self.known.directory();
        news.extend(directory.handed_over(&before).flat_map(|(had, has)| news::between(had, has)));
        for sibling in self.newcomers.drain(..) {
            news.extend(deployments().filter_map(|one| news::newcomer(&sibling, one)));
        }
        self.known.publish(directory, news);
        Ok(())
    }

    /// The topologies that are due for polling.
    fn due(&self, now: Instant) -> BTreeSet<String> {
        let with = |(name, one): (&String, &Followed)| {
            let deployment = one.deployment.as_ref()?;
            Some((!deployment.has_node_going_down(), one.read_at, name.clone()))
        };
        let mut all: Vec<_> = self.topologies.iter().filter_map(with).collect();
        all.sort_unstable();
        let is_due = |read_at: Instant| now.saturating_duration_since(read_at) >= TICK;
        let due = all.into_iter().filter(|(_, read_at, _)| is_due(*read_at)).take(EACH_TICK);
        due.map(|(_, _, name)| name).collect()
    }

    async fn read_all(&mut self) -> Result<(), StoreError> {
        let (mut filter, mut found) = (TopologyFilter::default(), BTreeSet::new());
        loop {
            let page = self.known.engine.store.topologies(&filter, PAGE as i64).await?;
            let Some(last) = page.last() else { break };
            filter.after = Some(last.wanted.name.clone());
            found.extend(page.iter().map(|stored| stored.wanted.name.clone()));
            self.take(page).await?;
        }
        self.topologies.retain(|name, _| found.contains(name));
        Ok(())
    }

    async fn read_some(&mut self, names: &[String]) -> Result<(), StoreError> {
        let visible = Some(names.to_vec());
        let filter = TopologyFilter { visible, ..TopologyFilter::default() };
        let page = self.known.engine.store.topologies(&filter, PAGE as i64).await?;
        let is_there = |name: &String| page.iter().any(|stored| stored.wanted.name == *name);
        for gone in names.iter().filter(|name| !is_there(name)) {
            self.topologies.remove(gone);
        }
        self.take(page).await
    }

    /// Rebuilds the entries of these topologies, and queues messages for what changed.
    async fn take(&mut self, page: Vec<StoredTopology>) -> Result<(), StoreError> {
        let is_single = |stored: &&StoredTopology| stored.wanted.layout.single_shard().is_some();
        let ids: Vec<_> = page.iter().filter(is_single).map(|stored| stored.wanted.id).collect();
        let mut seen = self.known.engine.last_seen_of_each(&ids).await?;
        let outdated = self.known.engine.outdated(&seen).await?;
        for stored in page {
            // Another topology may have had this name.
            let is_same = |known: &&Followed| {
                known.deployment.as_ref().is_none_or(|one| one.topology == stored.wanted.id)
            };
            let known = self.topologies.get(&stored.wanted.name).filter(is_same);
            let observation = seen.remove(&stored.wanted.id).unwrap_or_default();
            let is_outdated =
                !observation.from_backup.is_empty() || outdated.contains(&stored.wanted.id);
            // Skip logins on the first read unless they are needed at once: clients are waiting.
            let logins = match self.others_read_at.is_some() || known.is_some() || is_outdated {
                true => self.logins(&stored, known).await,
                false => None,
            };
            let before = known.and_then(|known| known.deployment.clone());
            let now = Instant::now();
            let mut deployment = Deployment::of(&stored, &observation, before.as_deref(), now);
            if let Some(deployment) = &mut deployment {
                deployment.is_outdated = is_outdated;
                deployment.logins = logins.as_ref().map(|(_, _, logins)| logins.clone());
                self.news
                    .extend(before.iter().flat_map(|before| news::between(before, deployment)));
            }
            let deployment = deployment.map(Arc::new);
            self.topologies
                .insert(stored.wanted.name, Followed { deployment, read_at: now, logins });
        }
        Ok(())
    }

    /// The logins for querying a primary directly while the database is unavailable.
    async fn logins(
        &self,
        stored: &StoredTopology,
        known: Option<&Followed>,
    ) -> Option<(i32, Instant, Arc<Logins>)> {
        let version = stored.wanted.version;
        let known = known.and_then(|known| known.logins.clone()).filter(|(of, ..)| *of == version);
        let is_new = known.as_ref().is_some_and(|(_, at, _)| at.elapsed() < LOGINS_FOR);
        if is_new || stored.wanted.layout.single_shard().is_none() {
            return known;
        }
        match self.known.engine.logins(&stored.wanted.spec).await {
            Ok(logins) => Some((version, Instant::now(), Arc::new(logins))),
            // Keep the old logins: without any, the primary's role could not be checked.
            Err(_) => known,
        }
    }

    /// Refreshes tokens, sibling instances, ambiguous names and outdated files of HAProxy.
    async fn read_others(&mut self, now: Instant) -> Result<(), StoreError> {
        let (known, store) = (&self.known, &self.known.engine.store);
        known.tokens.replace(store.tokens_with_digests().await?);
        let asked: Vec<_> = known.take_ambiguous().into_iter().collect();
        let ambiguous = store.share_ambiguous_names(&asked).await?;
        known.engine.ambiguous_names.replace(ambiguous.into_iter().collect());
        let checked: Vec<_> = known.take_outdated().into_iter().collect();
        let outdated = store.share_outdated_haproxies(&checked).await?;
        known.engine.outdated_haproxies.replace(outdated.into_iter().collect());
        let me = known.engine.me.id;
        let ports = store.share_discovery_ports(me, self.announce.as_ref()).await?;
        let sibling = |(id, address)| Sibling { id: sentinel_id(id), address };
        let siblings: Vec<Sibling> = ports.into_iter().map(sibling).collect();
        // Instances found by the first read are not announced.
        if self.others_read_at.replace(now).is_some() {
            let is_new = |sibling: &&Sibling| !self.siblings.contains(sibling);
            self.newcomers.extend(siblings.iter().filter(is_new).cloned());
        }
        self.siblings = siblings;
        Ok(())
    }
}
