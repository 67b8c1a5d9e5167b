//! Erases what a flush leaves on the nodes that a plan has emptied: scripts, the slow log, the replication
//! backlog, and the data files that are provably the node's own. What stays becomes a warning of the plan.
//!
//! For a node that departs this runs just before the plan ends, and for a new member before it gets its role. It can be
//! repeated, so the next instance does it after a crash.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use futures::future::try_join_all;

use crate::domain::execution::remains::{BACKLOG_SIZE, BACKLOG_TTL, Remains, SharedFiles};
use crate::domain::gate::{self, Permit};
use crate::domain::model::spec::settings::MIN_REPLICAS;
use crate::domain::model::{Address, Layout, Terms, Warning};
use crate::domain::observed::nodes::shared_files;
use crate::domain::observed::{Mark, MarkKind, Observation, Report, Role, SettingMark};
use crate::domain::steps::Step;
use crate::domain::steps::command::Verb;
use crate::engine::keeper::active_plan::ActivePlan;
use crate::engine::logins::Logins;
use crate::fleet::{ClientConnection, FleetError, Target};
use crate::store::StoreError;

const POLL_EVERY: Duration = Duration::from_millis(50);
const MOST_POLLS: usize = 100;
const SMALLEST_BACKLOG: &str = "16384";
const PADDING_CHANNEL: &str = "__reeve__:padding";
const PADDING_BYTES: usize = 64 << 10;

/// The settings that an interrupted erasure has left changed. A poll has to read them, so that they can be restored.
pub fn marked_settings(marks: &[Mark]) -> impl Iterator<Item = String> {
    let names = marks.iter().filter_map(|mark| Some(mark.what.setting()?.name.clone()));
    names.filter(|name| [BACKLOG_TTL, BACKLOG_SIZE].contains(&name.as_str()))
}

pub async fn erase_departed_nodes(
    active: ActivePlan<'_>,
    logins: &Logins,
    layout: &Layout,
    terms: &Terms,
    seen: &Observation,
) -> Result<(), StoreError> {
    // Simulated servers have neither backlogs nor files.
    if active.engine.data.is_none() || terms.kind.only_changes_primaries() {
        return Ok(());
    }
    let mut erasures = Vec::new();
    for (node, report) in seen.reports() {
        if let Some(permit) = gate::for_departed_node(node, report, layout, terms) {
            let target = logins.fenced_target(node, active.lease.token);
            erasures.push(erase(active, permit, target, report, Fate::Departs));
        }
    }
    try_join_all(erasures).await.map(drop)
}

/// Erases the emptied nodes that are to become members, once `next_steps` no longer reset any. `erased` remembers them.
/// Returns whether there were any, which leaves `seen` outdated.
pub async fn erase_reset_members(
    active: ActivePlan<'_>,
    logins: &Logins,
    layout: &Layout,
    next_steps: &[Step],
    seen: &Observation,
    erased: &mut BTreeSet<Address>,
) -> Result<bool, StoreError> {
    let is_of_reset = |step: &Step| matches!(step, Step::ResetNode(_) | Step::Forget(_));
    if active.engine.data.is_none()
        || active.is_winding_down()
        || next_steps.iter().any(is_of_reset)
    {
        return Ok(false);
    }
    let (mut nodes, mut erasures) = (Vec::new(), Vec::new());
    for (node, report) in seen.reports().filter(|(node, _)| !erased.contains(*node)) {
        if let Some(permit) = gate::for_reset_member(node, report, layout, &active.plan.terms) {
            let target = logins.fenced_target(node, active.lease.token);
            erasures.push(erase(active, permit, target, report, Fate::Joins));
            nodes.push(node.clone());
        }
    }
    let has_erased = !try_join_all(erasures).await?.is_empty();
    erased.extend(nodes);
    Ok(has_erased)
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Fate {
    Departs,
    Joins,
}

async fn erase(
    active: ActivePlan<'_>,
    permit: Permit,
    target: Target,
    report: &Report,
    fate: Fate,
) -> Result<(), StoreError> {
    let node = target.address.clone();
    let outcomes = match Erasure::open(active, permit, target, report).await {
        Err(error) => vec![("its replication backlog and files", Err(error))],
        Ok(erasure) => vec![
            ("its scripts or slow log", erasure.erase_memory().await),
            // Freeing the backlog also clears the sign that the node has been a replica, so the files come first.
            ("its snapshot file", erasure.erase_snapshot().await),
            ("its append-only file", erasure.erase_aof().await),
            ("its replication backlog", erasure.erase_backlog(fate).await),
        ],
    };
    for (what, outcome) in outcomes {
        let why = match outcome {
            Ok(()) => continue,
            Err(ErasureError::Store(error)) => return Err(error),
            Err(error) => error,
        };
        let message = format!(
            "{node} may still have its former data in {what} ({why}): where that matters, restart it without its own data files"
        );
        active.warn(&Warning::new("data_remains", message)).await?;
    }
    Ok(())
}

#[derive(Debug, thiserror::Error)]
enum ErasureError {
    #[error(transparent)]
    Node(#[from] FleetError),
    #[error(transparent)]
    Store(#[from] StoreError),
    #[error("{0}")]
    Impossible(String),
}

fn impossible<T>(why: impl Into<String>) -> Result<T, ErasureError> {
    Err(ErasureError::Impossible(why.into()))
}

/// One connection to one node, and the node's state when that was opened.
struct Erasure<'a> {
    active: ActivePlan<'a>,
    permit: Permit,
    target: Target,
    report: &'a Report,
    connection: Box<dyn ClientConnection>,
    settings: BTreeMap<String, String>,
    remains: Remains,
    shared: SharedFiles,
}

impl<'a> Erasure<'a> {
    async fn open(
        active: ActivePlan<'a>,
        permit: Permit,
        target: Target,
        report: &'a Report,
    ) -> Result<Self, ErasureError> {
        let connection = active.engine.fleet.open_client(&target).await?;
        let (settings, remains, shared) = Default::default();
        let mut erasure =
            Self { active, permit, target, report, connection, settings, remains, shared };
        erasure.remains = erasure.poll().await?;
        if !erasure.remains.is_of_process(&report.run_id) {
            return impossible("it has restarted");
        }
        let others = ["save", "repl-diskless-*", "repl-backlog-*", MIN_REPLICAS];
        for pattern in shared_files::SETTINGS.iter().chain(&others) {
            let mut words = erasure.ask(&["CONFIG", "GET", pattern]).await?.into_iter();
            erasure.settings.extend(std::iter::from_fn(|| words.next().zip(words.next())));
        }
        let node = &erasure.target.address;
        let mut neighbours = active.engine.store.observation_of_neighbours(node).await?;
        // The stored observation of this topology may be older than the plan's last steps.
        if let Some(own) = active.lease.last_seen() {
            let is_blank = |other: &Address| own.report(other).is_some_and(Report::is_blank);
            neighbours.nodes.retain(|other, _| !is_blank(other));
        }
        erasure.shared = SharedFiles::of(node, report, erasure.settings.clone(), neighbours);
        Ok(erasure)
    }

    async fn ask(&self, words: &[&str]) -> Result<Vec<String>, FleetError> {
        let words: Vec<String> = words.iter().map(|word| (*word).to_owned()).collect();
        let answer = self
            .connection
            .ask(self.permit.words(&words), self.active.engine.commands_within)
            .await?;
        Ok(answer.into_iter().map(Option::unwrap_or_default).collect())
    }

    async fn poll(&self) -> Result<Remains, FleetError> {
        Ok(Remains::from_info(&self.ask(&["INFO", "everything"]).await?.concat()))
    }

    async fn wait_until(&self, is_done: fn(&Remains) -> bool) -> Result<Remains, ErasureError> {
        for _ in 0..MOST_POLLS {
            let remains = self.poll().await?;
            if is_done(&remains) {
                return Ok(remains);
            }
            self.active.engine.clock.sleep(POLL_EVERY).await;
        }
        impossible("the server takes too long")
    }

    /// Changes a setting for the duration of `work`, under a mark.
    async fn with_setting(
        &self,
        (name, value): (&str, &str),
        work: impl Future<Output = Result<(), ErasureError>>,
    ) -> Result<(), ErasureError> {
        let Some(original) = self.settings.get(name) else {
            return impossible(format!("it does not show `{name}`"));
        };
        let (store, lease) = (&self.active.engine.store, self.active.lease.token);
        let setting = SettingMark::new(name.to_owned(), original.clone());
        let marks = [Mark { node: self.target.address.clone(), what: MarkKind::Setting(setting) }];
        store.add_marks(lease, &marks).await?;
        let outcome = match self.ask(&["CONFIG", "SET", name, value]).await {
            Err(refusal @ FleetError::Rejected { .. }) => Err(refusal.into()),
            changed => {
                changed?;
                let outcome = work.await;
                self.ask(&["CONFIG", "SET", name, original]).await?;
                outcome
            }
        };
        store.clear_marks(lease, &marks).await?;
        outcome
    }

    async fn erase_memory(&self) -> Result<(), ErasureError> {
        if self.remains.has_scripts() {
            self.ask(&["SCRIPT", "FLUSH"]).await?;
        }
        // It has the arguments of slow commands.
        if !self.ask(&["SLOWLOG", "GET", "1"]).await?.is_empty() {
            self.ask(&["SLOWLOG", "RESET"]).await?;
        }
        Ok(())
    }

    async fn erase_snapshot(&self) -> Result<(), ErasureError> {
        if !self.remains.has_written_snapshot(&self.settings) {
            return match self.remains.has_loaded_snapshot() && !self.remains.has_written_aof() {
                true => impossible("it has only read that file, which may be another server's"),
                false => Ok(()),
            };
        }
        if let Some(other) = &self.shared.snapshot {
            return impossible(format!("{other} names the same file"));
        }
        self.wait_until(|remains| !remains.is_writing_files()).await?;
        Ok(self.ask(&["SAVE"]).await.map(drop)?)
    }

    async fn erase_aof(&self) -> Result<(), ErasureError> {
        if !self.remains.has_written_aof() {
            return Ok(());
        }
        if let Some(other) = &self.shared.append_only_file {
            return impossible(format!("{other} names the same file"));
        }
        self.wait_until(|remains| !remains.is_writing_files()).await?;
        self.ask(&["BGREWRITEAOF"]).await?;
        let rewritten = self.wait_until(|remains| !remains.is_writing_files()).await?;
        if rewritten.has_failed_to_rewrite_aof() { impossible("its rewrite fails") } else { Ok(()) }
    }

    async fn erase_backlog(&self, fate: Fate) -> Result<(), ErasureError> {
        if !self.remains.has_backlog() {
            return Ok(());
        }
        // Outside of clusters a new member takes writes already, and would be left without replicas during the wait.
        let can_wait = fate == Fate::Departs || self.report.cluster_enabled;
        if self.report.role == Role::Primary && can_wait {
            let freed = async { self.wait_until(|remains| !remains.has_backlog()).await.map(drop) };
            return self.with_setting((BACKLOG_TTL, "1"), freed).await;
        }
        self.with_setting((BACKLOG_SIZE, SMALLEST_BACKLOG), Box::pin(self.displace_backlog())).await
    }

    /// Has messages push the former writes out of a very small backlog, which takes no time. A parked replica, which
    /// never frees its backlog, is a primary for that moment and refuses writes.
    async fn displace_backlog(&self) -> Result<(), ErasureError> {
        let end = self.remains.replication_offset();
        // Before 7.0, the change of size has dropped everything.
        if !self.poll().await?.has_backlog_up_to(end) {
            return Ok(());
        }
        if self.report.role == Role::Primary {
            return self.pad_backlog_beyond(end).await;
        }
        // A missing right shows before the role changes.
        self.ask(&["PUBLISH", PADDING_CHANNEL, ""]).await?;
        let send = async |verb: Verb| {
            let verbs = [Verb::Confirm(self.report.identity()), verb];
            self.active.engine.fleet.send(&self.target, self.permit.command(&verbs)).await
        };
        let as_primary = async {
            send(Verb::ReplicaOfNone).await?;
            let padded = self.pad_backlog_beyond(end).await;
            send(Verb::ReplicaOfNobody).await?;
            padded
        };
        self.with_setting((MIN_REPLICAS, "1"), as_primary).await
    }

    async fn pad_backlog_beyond(&self, offset: u64) -> Result<(), ErasureError> {
        let padding = " ".repeat(PADDING_BYTES);
        for _ in 0..MOST_POLLS {
            self.ask(&["PUBLISH", PADDING_CHANNEL, &padding]).await?;
            if !self.poll().await?.has_backlog_up_to(offset) {
                return Ok(());
            }
        }
        impossible("the server does not trim it")
    }
}
