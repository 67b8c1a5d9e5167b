//! State shared by all discovery connections: the directory, the tokens and the message channel.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, PoisonError, RwLock};
use std::time::{Duration, Instant};

use tokio::sync::broadcast;
use tokio_util::sync::CancellationToken;

use super::directory::{Deployment, Directory, View};
use super::news::{self, News};
use super::session::Me;
use super::viewers::{Tokens, Viewer};
use crate::domain::model::id::TopologyId;
use crate::engine::Engine;

/// How many updates a subscriber may lag behind. A slower one is disconnected and has to ask again.
const CHANGES: usize = 256;
/// The directory counts as stale after this long without a successful read from PostgreSQL.
const CURRENT_FOR: Duration = Duration::from_secs(5);

pub struct Known {
    pub engine: Arc<Engine>,
    pub me: Me,
    /// The viewer for unauthenticated clients.
    pub anybody: Viewer,
    pub tokens: Tokens,
    directory: RwLock<Arc<Directory>>,
    is_ready: CancellationToken,
    news: broadcast::Sender<Arc<[News]>>,
    /// When PostgreSQL was last read.
    read_at: RwLock<Instant>,
    /// Topologies that clients asked for by an ambiguous name, not yet recorded in the database.
    ambiguous: Mutex<BTreeSet<TopologyId>>,
    /// The same for topologies that an HAProxy has checked with an outdated file.
    outdated: Mutex<BTreeSet<TopologyId>>,
}

impl Known {
    #[must_use]
    pub fn new(engine: Arc<Engine>, me: Me, anonymous: Vec<String>) -> Self {
        Self {
            engine,
            me,
            anybody: Viewer::Anybody(anonymous.into()),
            tokens: Tokens::default(),
            directory: RwLock::default(),
            is_ready: CancellationToken::new(),
            news: broadcast::Sender::new(CHANGES),
            read_at: RwLock::new(Instant::now()),
            ambiguous: Mutex::default(),
            outdated: Mutex::default(),
        }
    }

    #[must_use]
    pub fn directory(&self) -> Arc<Directory> {
        self.directory.read().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Waits for the first directory. A client answered earlier would get no primary, and then wait
    /// for a message.
    pub async fn ready(&self) {
        self.is_ready.cancelled().await;
    }

    /// Replaces the directory before publishing, so a client that reacts to a message gets the new
    /// answer.
    pub fn publish(&self, directory: Directory, news: Vec<News>) {
        let directory = Arc::new(directory);
        *self.directory.write().unwrap_or_else(PoisonError::into_inner) = directory;
        self.is_ready.cancel();
        if !news.is_empty() {
            // Having no subscribers is not an error.
            let _ = self.news.send(news.into());
        }
    }

    /// Replaces one deployment, and tells clients what has changed.
    pub fn replace(&self, before: &Deployment, now: Deployment) {
        let (news, now) = (news::between(before, &now), Arc::new(now));
        let mut directory = self.directory.write().unwrap_or_else(PoisonError::into_inner);
        let all = directory
            .deployments()
            .map(|one| if one.topology == now.topology { &now } else { one });
        *directory = Arc::new(Directory::new(all.cloned(), directory.siblings.clone()));
        drop(directory);
        let _ = self.news.send(news.into());
    }

    #[must_use]
    pub fn listen(&self) -> broadcast::Receiver<Arc<[News]>> {
        self.news.subscribe()
    }

    pub fn note_read(&self) {
        *self.read_at.write().unwrap_or_else(PoisonError::into_inner) = Instant::now();
    }

    /// For how long PostgreSQL has not been read.
    #[must_use]
    pub fn unread_for(&self) -> Duration {
        self.read_at.read().unwrap_or_else(PoisonError::into_inner).elapsed()
    }

    #[must_use]
    pub fn view<'a>(&self, directory: &'a Directory, viewer: &'a Viewer) -> View<'a> {
        View { directory, viewer, is_current: self.unread_for() < CURRENT_FOR }
    }

    pub fn note_outdated(&self, topology: TopologyId) {
        self.outdated.lock().unwrap_or_else(PoisonError::into_inner).insert(topology);
    }

    #[must_use]
    pub fn take_outdated(&self) -> BTreeSet<TopologyId> {
        std::mem::take(&mut *self.outdated.lock().unwrap_or_else(PoisonError::into_inner))
    }

    pub fn note_ambiguous(&self, topologies: BTreeSet<TopologyId>) {
        self.ambiguous.lock().unwrap_or_else(PoisonError::into_inner).extend(topologies);
    }

    #[must_use]
    pub fn take_ambiguous(&self) -> BTreeSet<TopologyId> {
        std::mem::take(&mut *self.ambiguous.lock().unwrap_or_else(PoisonError::into_inner))
    }
}
