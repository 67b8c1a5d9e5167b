//! Polls nodes while no plan is running.
//!
//! Each look at a node is a separate task, and a round collects the results that arrive in time. A
//! hanging node therefore does not delay the others; its last sighting stands until its look ends.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::future::pending;
use std::sync::Arc;
use std::time::{Duration, Instant};

use tokio::task::{Id, JoinError, JoinSet};
use tokio::time::timeout;

use crate::clock::Clock;
use crate::domain::Timestamp;
use crate::domain::model::node::Address;
use crate::domain::observed::aliases::normalize_addresses;
use crate::domain::observed::cluster::table_turns::TableTurns;
use crate::domain::observed::failovers::look::Probe;
use crate::domain::observed::observation::Observation;
use crate::domain::observed::report::Report;
use crate::domain::observed::sighting::Sighting;
use crate::engine::look::{TimedObservation, silent};
use crate::engine::shared::Engine;
use crate::fleet::{Fleet, FleetError, LookOptions, Target};

/// A round waits this long for the nodes that were asked in it.
const ROUND_WITHIN: Duration = Duration::from_millis(150);
/// A node's settings are read this often even without a sign of change.
const WHOLE_LOOK_EVERY: Duration = Duration::from_mins(2);

struct EndedLook {
    node: Address,
    asked: Timestamp,
    ended: Timestamp,
    result: Result<Report, FleetError>,
    without_settings: bool,
}

#[derive(Default)]
pub struct NodePoller {
    looks: JoinSet<EndedLook>,
    /// The looks that have not ended, by node: when each was begun, and its task.
    under_way: HashMap<Address, (Timestamp, Id)>,
    turns: TableTurns,
    /// Whether to reuse the settings from earlier looks until a node shows a sign of change. They
    /// account for nine in ten queries.
    pub reuses_settings: bool,
    /// The options of the last round.
    options: LookOptions,
    /// When each node's last regular whole look began, and with which logins.
    whole_looks: HashMap<Address, (Instant, Target)>,
}

impl NodePoller {
    /// Queries these nodes, except those with a look in flight, and merges the results into
    /// `before`. The marks are unchanged.
    pub async fn poll(
        &mut self,
        engine: &Engine,
        targets: impl IntoIterator<Item = Target>,
        options: &Arc<LookOptions>,
        before: &Observation,
    ) -> TimedObservation {
        self.read_all_tables();
        self.round(engine, targets, options, before, &BTreeSet::new()).await
    }

    /// Like `poll`, for all nodes of a topology. In a large, stable cluster, only some nodes are
    /// asked for their node tables.
    pub async fn poll_all(
        &mut self,
        engine: &Engine,
        targets: Vec<Target>,
        options: &Arc<LookOptions>,
        before: &Observation,
    ) -> TimedObservation {
        let spared = self.turns.spared(before);
        let first = self.round(engine, targets.clone(), options, before, &spared).await;
        if self.turns.note(before, &first.seen) || spared.is_empty() {
            return first;
        }
        // Something changed: read all tables, to avoid conclusions from a mix of old and new.
        let mut second = self.poll(engine, targets, options, &first.seen).await;
        for (node, probe) in first.probes {
            if second.probes.get(&node).is_none_or(|again| again.late) {
                second.probes.insert(node, probe);
            }
        }
        second
    }

    /// Called when a plan takes over looking. Discards looks in flight, which would be older than
    /// the plan's.
    pub fn discard_looks(&mut self) {
        self.looks.detach_all();
        self.under_way.clear();
        self.whole_looks.clear();
        self.read_all_tables();
    }

    /// Stops reusing node tables from earlier looks for a while, because something is changing.
    fn read_all_tables(&mut self) {
        self.turns = TableTurns::default();
    }

    async fn round(
        &mut self,
        engine: &Engine,
        targets: impl IntoIterator<Item = Target>,
        options: &Arc<LookOptions>,
        before: &Observation,
        spared: &BTreeSet<&Address>,
    ) -> TimedObservation {
        let mut awaited = BTreeSet::new();
        if self.options != **options {
            self.options = (**options).clone();
            self.whole_looks.clear();
        }
        self.whole_looks.retain(|node, _| before.nodes.contains_key(node));
        for target in targets {
            let node = target.address.clone();
            if self.under_way.contains_key(&node) {
                continue;
            }
            let earlier = before.report(&node);
            let sign = earlier.and_then(|report| report.statistics.change_sign);
            let may_be_brief = self.may_be_brief(&target, engine.clock.instant());
            let spares = Spares {
                tables_from: earlier.filter(|_| spared.contains(&node)).cloned().map(Box::new),
                settings_while: sign.filter(|_| may_be_brief),
            };
            let (fleet, clock, asked) =
                (engine.fleet.clone(), engine.clock.clone(), engine.clock.now());
            let look = self.looks.spawn(look(fleet, clock, target, options.clone(), spares, asked));
            self.under_way.insert(node.clone(), (asked, look.id()));
            awaited.insert(node);
        }
        let mut looks = self.wait_for(awaited).await;
        while let Some(ended) = self.looks.try_join_next_with_id() {
            looks.extend(self.take(ended));
        }
        let (marks, rewrite_clearances) = (before.marks.clone(), before.rewrite_clearances.clone());
        let seen = Observation { marks, rewrite_clearances, ..Observation::default() };
        let mut polled = TimedObservation { seen, probes: BTreeMap::new() };
        for EndedLook { node, asked, ended, result, without_settings } in looks {
            let sighting = match (result, before.report(&node)) {
                (Ok(report), _) if !without_settings => Sighting::Seen(Box::new(report)),
                (Ok(mut report), Some(earlier)) => {
                    report.keep_settings_of(earlier);
                    Sighting::Seen(Box::new(report))
                }
                // It has left the topology since it was asked.
                (Ok(_), None) => continue,
                (Err(error), _) => silent(error, Some(before.sighting(&node)), engine.clock.now()),
            };
            polled.probes.insert(node.clone(), Probe { asked, ended, late: false });
            polled.seen.nodes.insert(node, sighting);
        }
        let is_late = |node: &&Address| !polled.probes.contains_key(*node);
        polled.seen.from_backup = before.from_backup.iter().filter(is_late).cloned().collect();
        for (node, sighting) in &before.nodes {
            polled.seen.nodes.entry(node.clone()).or_insert_with(|| sighting.clone());
        }
        normalize_addresses(&mut polled.seen);
        let now = engine.clock.now();
        for (node, (asked, _)) in &self.under_way {
            polled.seen.nodes.entry(node.clone()).or_insert(Sighting::Unknown);
            polled.probes.insert(node.clone(), Probe { asked: *asked, ended: now, late: true });
        }
        polled
    }

    /// Whether the next look at a node may leave out its settings. If not, it counts as a whole one.
    fn may_be_brief(&mut self, target: &Target, now: Instant) -> bool {
        let is_recent =
            |(at, then): &(Instant, Target)| now - *at < WHOLE_LOOK_EVERY && then == target;
        let may = self.reuses_settings
            && !self.options.passwords
            && self.whole_looks.get(&target.address).is_some_and(is_recent);
        if !may {
            self.whole_looks.insert(target.address.clone(), (now, target.clone()));
        }
        may
    }

    /// Waits until these nodes have answered, but not for long.
    async fn wait_for(&mut self, mut awaited: BTreeSet<Address>) -> Vec<EndedLook> {
        let (mut looks, mut too_late) =
            (Vec::new(), Box::pin(timeout(ROUND_WITHIN, pending::<()>())));
        while !awaited.is_empty() {
            tokio::select! {
                biased;
                Some(ended) = self.looks.join_next_with_id() => {
                    let ended = self.take(ended);
                    ended.iter().for_each(|look| { awaited.remove(&look.node); });
                    looks.extend(ended);
                    awaited.retain(|node| self.under_way.contains_key(node));
                }
                _ = &mut too_late => break,
            }
        }
        looks
    }

    /// Collects a finished look. A task that panicked or was cancelled yields nothing.
    fn take(&mut self, ended: Result<(Id, EndedLook), JoinError>) -> Option<EndedLook> {
        let id = ended.as_ref().map_or_else(JoinError::id, |(id, _)| *id);
        self.under_way.retain(|_, (_, look)| *look != id);
        ended.ok().map(|(_, look)| look)
    }
}

/// What a look at one node may leave out.
struct Spares {
    /// See [`LookOptions::tables_from`].
    tables_from: Option<Box<Report>>,
    /// The settings are known for as long as the node shows this sign.
    settings_while: Option<u64>,
}

async fn look(
    fleet: Arc<dyn Fleet>,
    clock: Arc<dyn Clock>,
    target: Target,
    options: Arc<LookOptions>,
    Spares { mut tables_from, settings_while }: Spares,
    asked: Timestamp,
) -> EndedLook {
    let mut briefly = None;
    if settings_while.is_some() {
        let brief = LookOptions {
            change_sign: true,
            without_settings: true,
            settings: BTreeSet::new(),
            users: None,
            old_login: None,
            master: options.master.clone(),
            tables_from,
            ..*options
        };
        let result = fleet.look(&target, &brief).await;
        let has_changed =
            result.as_ref().is_ok_and(|report| report.statistics.change_sign != settings_while);
        (briefly, tables_from) = ((!has_changed).then_some(result), brief.tables_from);
    }
    let without_settings = briefly.is_some();
    let result = match briefly {
        Some(result) => result,
        None => {
            fleet
                .look(
                    &target,
                    &LookOptions { change_sign: true, tables_from, ..(*options).clone() },
                )
                .await
        }
    };
    EndedLook { node: target.address, asked, ended: clock.now(), result, without_settings }
}
