//! The copy of one shard from its beginning: it goes on where it was, or begins anew, and then follows.

use std::sync::mpsc::{Receiver, RecvTimeoutError, TryRecvError};
use std::time::{Duration, Instant};

use reeve_domain::model::Address;
use reeve_domain::model::backup::Position;

use super::following::{Following, record};
use super::positions::{self, Applied, open_journals};
use super::shard::{CompareOrder, SHIFT, ShardCopy};
use super::snapshots::KeySet;
use crate::rdb::RdbReader;
use crate::stream::Stream;
use crate::tap::{self, Backlog, Follower, Reach};
use crate::writer::commands::CommandTable;
use crate::writer::finish::delete_where;
use crate::writer::names::Names;
use crate::writer::pipelines::{Lane, Pipelines};
use crate::writer::replay::Replay;
use crate::writer::values::Writer;
use crate::{DataError, Result, survey};

const LOOKS_FOR_ORDERS_EVERY: Duration = Duration::from_millis(20);
/// Scans rest for this long at least, and for five times as long as the last one took.
const SCANS_REST: Duration = Duration::from_mins(1);

/// Where the stream begins, and where each primary of the copy stands.
struct Beginning {
    node: Address,
    stream: Stream,
    at: Applied,
    offsets: Vec<u64>,
}

/// Returns when nobody can send orders any more. After a failure it is to be called again.
pub fn keep_copy(copy: &ShardCopy<'_>, orders: &Receiver<CompareOrder>) -> Result<()> {
    let pipelines = copy.open_pipelines()?;
    let read = |lane: &Lane| positions::read(lane.journal.as_ref()?.stored().as_bytes(), copy.copy);
    let applied: Option<Vec<Applied>> = pipelines.lanes.iter().map(read).collect();
    let names = Names { attempt: 0, are_staged: false };
    let mut writer =
        Writer { pipelines, names, shift: SHIFT, holds_fields_back: false, payload: Vec::new() };
    let Beginning { node, mut stream, at, offsets } =
        match copy.begin(&mut writer, applied.as_deref()) {
            Err(DataError::Refused { node, message })
                if copy.is_of_source(&node) && is_forbidden(&message) =>
            {
                return copy.keep_scanning(&mut writer, applied.as_deref(), orders);
            }
            begun => begun?,
        };
    let (history, wants) = (at.history.clone(), |key: &[u8]| copy.wants(key));
    let table = CommandTable::new(copy.nodes.connect(&copy.target.primaries[0].node)?);
    let replays_functions = copy.shard.served().contains(0);
    let replay =
        Replay { writer: &mut writer, table, database: 0, wants: &wants, replays_functions };
    let mut following = Following::new(copy, replay, at, offsets)?;
    {
        let mut standing = copy.progress.standing();
        standing.tapped = Some(node.clone());
        (standing.is_copying, standing.is_receiving) = (false, false);
    }
    loop {
        following.apply(&mut stream, LOOKS_FOR_ORDERS_EVERY, u64::MAX)?;
        copy.progress.standing().unapplied = stream.received().saturating_sub(stream.offset());
        let order = match orders.try_recv() {
            Ok(order) => order,
            Err(TryRecvError::Empty) => continue,
            Err(TryRecvError::Disconnected) => return Ok(()),
        };
        let mut connection = copy.source.connect(&node)?;
        let snapshot = tap::begin_snapshot(&mut connection)?;
        if snapshot.history != history || snapshot.offset < stream.offset() {
            return Err(DataError::Unsupported(format!(
                "{node} has no snapshot that fits its stream"
            )));
        }
        while stream.offset() < snapshot.offset {
            following.apply(&mut stream, LOOKS_FOR_ORDERS_EVERY, snapshot.offset)?;
        }
        let _ = order.send(tap::with_snapshot(connection, |reader| copy.compare(reader))?);
    }
}

/// Whether a refusal is one of principle, which does not pass by itself.
fn is_forbidden(message: &str) -> bool {
    let message = message.to_lowercase();
    ["noperm", "unknown command", "not allowed", "not supported", "unsupported", "disabled"]
        .iter()
        .any(|words| message.contains(words))
}

impl<'a> ShardCopy<'a> {
    fn open_pipelines(&self) -> Result<Pipelines<'a>> {
        let mut pipelines = Pipelines::open(self.target, self.nodes)?;
        open_journals(&mut pipelines, &self.shard.served())?;
        Ok(pipelines)
    }

    fn is_of_source(&self, node: &Address) -> bool {
        self.shard.members().any(|member| member == node)
    }

    /// The nodes that can be tapped: replicas that follow the primary, and then that.
    fn tappable(&self) -> Result<Vec<(Address, Backlog)>> {
        let of_replica = |node: &Address| {
            let backlog = Backlog::of(&mut self.source.connect(node).ok()?).ok()?;
            (backlog.end()?.history == self.shard.end.history).then(|| (node.clone(), backlog))
        };
        let mut all: Vec<_> = self.shard.replicas.iter().filter_map(of_replica).collect();
        let mut primary = self.source.connect(&self.shard.primary)?;
        if !survey::counts_taps(&mut primary)? {
            all.push((primary.node.clone(), Backlog::of(&mut primary)?));
        }
        Ok(all)
    }

    fn attach(&self, node: &Address, backlog: &Backlog, from: &Position) -> Result<Stream> {
        Stream::begin(
            Follower::attach(self.source.connect(node)?, backlog, from)?,
            self.spool.clone(),
        )
    }

    fn begin(&self, writer: &mut Writer<'a>, applied: Option<&[Applied]>) -> Result<Beginning> {
        let nodes = self.tappable()?;
        let Some((first, _)) = nodes.first() else {
            let why = format!(
                "{} has no replica to read from, and would count Reeve as one for `min-replicas-to-write`",
                self.shard.primary
            );
            return Err(DataError::Unsupported(why));
        };
        if let Some(applied) = applied
            && let Some(beginning) = self.resume(&nodes, applied)?
        {
            return Ok(beginning);
        }
        let held = self.keys_from_source(applied)?;
        let mut connection = self.source.connect(first)?;
        self.progress.standing().has_synced = true;
        let from = tap::begin_snapshot(&mut connection)?;
        // At once, since the backlog may not hold what is written while the snapshot is loaded.
        let backlog = Backlog::of(&mut self.source.connect(first)?)?;
        if let Reach::Gap(why) = backlog.reach(&from) {
            return Err(DataError::Unsupported(format!(
                "the stream of {first} cannot be followed: {why}"
            )));
        }
        self.refuse_loss(held, applied, backlog.lineage())?;
        let stream = self.attach(first, &backlog, &from)?;
        let load = |reader: &mut RdbReader<'_>, writer: &mut Writer<'_>| {
            self.progress.standing().last_write = Some(from.clone());
            self.load(reader, writer, |_| {})?;
            Ok(reader.field("repl-stream-db").and_then(|text| text.parse().ok()).unwrap_or(0))
        };
        let (evicted_keys, database) = if held == 0 {
            let evicted_keys = self.delete_all_but(writer, &KeySet::default())?;
            (evicted_keys, tap::with_snapshot(connection, |reader| load(reader, writer))?)
        } else {
            let snapshot = self.spool(connection)?;
            // The server may have closed them, since they were idle for as long as the snapshot took.
            writer.pipelines = self.open_pipelines()?;
            let evicted_keys = self.delete_all_but(writer, &snapshot.keys)?;
            (evicted_keys, snapshot.read(|reader| load(reader, writer))?)
        };
        let at = Applied {
            copy: self.copy.to_owned(),
            history: from.history,
            offset: from.offset,
            database,
            floor: from.offset,
            last_write: Some(from.offset),
        };
        Self::finish_load(writer, evicted_keys, &at)?;
        Ok(Beginning {
            node: first.clone(),
            stream,
            offsets: vec![at.offset; self.target.primaries.len()],
            at,
        })
    }

    /// `None` if no node has the stream from where the copy stands.
    fn resume(
        &self,
        nodes: &[(Address, Backlog)],
        applied: &[Applied],
    ) -> Result<Option<Beginning>> {
        let floor = applied.iter().map(|one| one.floor).max().unwrap_or(0);
        let Some(earliest) =
            applied.iter().min_by_key(|one| one.offset).filter(|one| one.offset >= floor)
        else {
            return Ok(None);
        };
        let position =
            |one: &Applied| Position { history: one.history.clone(), offset: one.offset };
        let mut behind = None;
        for (node, backlog) in nodes {
            let reaches: Vec<Reach> =
                applied.iter().map(|one| backlog.reach(&position(one))).collect();
            let Some(end) = backlog
                .end()
                .filter(|_| !reaches.iter().any(|reach| matches!(reach, Reach::Gap(_))))
            else {
                continue;
            };
            if reaches.contains(&Reach::IsBehind) {
                behind = Some(DataError::Unsupported(format!("{node} is behind the copy")));
                continue;
            }
            return Ok(Some(Beginning {
                node: node.clone(),
                stream: self.attach(node, backlog, &position(earliest))?,
                at: Applied { history: end.history, floor, ..earliest.clone() },
                offsets: applied.iter().map(|one| one.offset).collect(),
            }));
        }
        behind.map_or(Ok(None), Err)
    }

    /// Returns how many keys the servers have evicted so far.
    fn delete_all_but(&self, writer: &mut Writer<'_>, kept: &KeySet) -> Result<u64> {
        self.progress.standing().is_copying = true;
        writer.pipelines.break_journals()?;
        delete_where(&mut writer.pipelines, "*", |database, key| {
            self.owns(key) && !kept.contains(database, key)
        })?;
        writer.pipelines.evicted_keys()
    }

    fn finish_load(writer: &mut Writer<'_>, evicted_keys: u64, at: &Applied) -> Result<()> {
        if writer.pipelines.evicted_keys()? > evicted_keys {
            return Err(DataError::Unsupported(
                "the copy has evicted keys: raise its `maxmemory`".to_owned(),
            ));
        }
        record(&mut writer.pipelines, at, |_| true)
    }

    /// Writes all keys again and again, and deletes those that are gone.
    fn keep_scanning(
        &self,
        writer: &mut Writer<'_>,
        applied: Option<&[Applied]>,
        orders: &Receiver<CompareOrder>,
    ) -> Result<()> {
        self.progress.standing().is_by_scan = true;
        // Keys that a scan has written are at no position of the stream, which must never be applied over them.
        let nowhere = Applied {
            copy: self.copy.to_owned(),
            history: String::new(),
            offset: 0,
            database: 0,
            floor: 0,
            last_write: None,
        };
        let is_whole = applied.is_some();
        let held = self.keys_from_source(applied)?;
        self.refuse_loss_by_scan(held, applied)?;
        if is_whole {
            record(&mut writer.pipelines, &nowhere, |_| true)?;
        } else {
            // Keys that came from the source stay until the scan shows that it no longer has them.
            let evicted_keys = if held == 0 {
                self.delete_all_but(writer, &KeySet::default())?
            } else {
                self.progress.standing().is_copying = true;
                writer.pipelines.evicted_keys()?
            };
            self.scan(writer)?;
            Self::finish_load(writer, evicted_keys, &nowhere)?;
        }
        // Later passes replace keys by newer ones, so the copy stays whole.
        writer.pipelines.lanes.iter_mut().for_each(|lane| lane.journal = None);
        self.progress.standing().is_copying = false;
        let mut rest = if is_whole { Duration::ZERO } else { SCANS_REST };
        loop {
            let order = match orders.recv_timeout(rest) {
                Err(RecvTimeoutError::Disconnected) => return Ok(()),
                order => order.ok(),
            };
            let began = Instant::now();
            self.refuse_loss_by_scan(self.keys_from_source(Some(&[]))?, None)?;
            self.scan(writer)?;
            rest = SCANS_REST.max(began.elapsed() * 5);
            if let Some(order) = order {
                let _ = order.send(self.with_scan(|reader| self.compare(reader))?);
            }
        }
    }

    /// Judges the source as it is before a scan, and notes where it stands for the judgement before the next one.
    fn refuse_loss_by_scan(&self, held: u64, applied: Option<&[Applied]>) -> Result<()> {
        let backlog = Backlog::of(&mut self.source.connect(&self.shard.primary)?)?;
        let lineage = backlog.lineage();
        let offset = backlog.end().map_or(0, |end| end.offset);
        let position = Position { history: lineage.history.clone(), offset };
        self.refuse_loss(held, applied, lineage)?;
        self.progress.standing().last_write = Some(position);
        Ok(())
    }

    fn scan(&self, writer: &mut Writer<'_>) -> Result<()> {
        let (began_at, mut theirs) = ((self.now)(), KeySet::default());
        self.with_scan(|reader| {
            self.load(reader, writer, |key| _ = theirs.insert(key.database, &key.name))
        })?;
        delete_where(&mut writer.pipelines, "*", |database, key| {
            self.owns(key) && !theirs.contains(database, key)
        })?;
        self.progress.standing().scanned_at = Some(began_at);
        Ok(())
    }
}
