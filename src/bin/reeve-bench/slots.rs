//! Measures how long it takes to move slots to another node, and how long clients wait meanwhile. A
//! client reads and writes the keys that move, 500 times a second.
//!
//! The programs work on the same nodes: one moves the slots there, the next one back. Another one
//! begins in each round, so that each moves them both ways. A program is done when it says so and
//! the nodes agree.

use std::time::{Duration, Instant};

use reeve::domain::model::slot::SlotSet;
use serde_json::json;
use tokio::time::sleep;

use super::bench::{Bench, Error, median, tell};
use super::cluster::{Cluster, NAME, Servers};
use super::judge::Member;
use super::keys::Keys;
use super::movers::{End, Mover};
use super::report;
use super::traffic::{Record, Traffic};

/// How long the client is measured while nothing moves, to see how quiet this machine is.
const IDLE: Duration = Duration::from_secs(1);
/// The pause before each move, in which the nodes hear of the last one.
const BETWEEN: Duration = Duration::from_millis(500);

const LONGEST_WAIT: Duration = Duration::from_millis(50);

/// What is compared, and what Reeve has to reach.
pub struct Case {
    pub title: &'static str,
    pub work: Work,
    pub keys: Keys,
    pub servers: Servers,
    /// How many times as fast as others.
    pub faster: Vec<(Mover, f64)>,
    /// Who else is measured, without a goal.
    pub beside: Vec<Mover>,
    /// What the client's 99th percentile may be, unless it is worse under the last of `faster`.
    pub p99: Option<Duration>,
}

pub enum Work {
    /// These slots go from the one of the first two nodes that serves them to the other one.
    Reshard(SlotSet),
    /// Three primaries become six: nodes that are members, and serve nothing yet.
    Grow,
}

impl Case {
    /// Whether Reeve reaches all that it should.
    pub async fn measure(&self, bench: &Bench, rounds: usize) -> Result<bool, Error> {
        println!("\n{}\n", self.title);
        let columns = ["program", "done after", "client's p50", "p99", "max"];
        report::section(self.title, &columns);
        println!(
            "  round   who                       done      says   client's p50      p99      max"
        );
        let size = if matches!(self.work, Work::Grow) { 6 } else { 3 };
        let mut cluster = Cluster::create(bench, size, &self.servers).await?;
        self.keys.write(&cluster.owners().await?).await?;
        let quiet = Traffic::start(&cluster.owners().await?, &self.keys)?;
        sleep(IDLE).await;
        row("", "nobody", &Run { done: IDLE, said: IDLE, client: quiet.stop().await? });

        let mut movers: Vec<Mover> = self.faster.iter().map(|(other, _)| *other).collect();
        movers.insert(0, Mover::Reeve);
        movers.extend(&self.beside);
        let mut runs: Vec<(Mover, Run)> = vec![];
        for round in 0..rounds {
            for i in 0..movers.len() {
                let mover = movers[(round + i) % movers.len()];
                let run = self.run(&mut cluster, mover).await?;
                row(&(round + 1).to_string(), &mover.name(), &run);
                runs.push((mover, run));
            }
        }
        cluster.forget().await?;
        let of = |mover| Results::new(runs.iter().filter(|(m, _)| *m == mover).map(|(_, run)| run));
        movers.iter().for_each(|mover| of(*mover).tell(&mover.name()));
        Ok(self.judge(&of(Mover::Reeve), of))
    }

    async fn run(&self, cluster: &mut Cluster<'_>, mover: Mover) -> Result<Run, Error> {
        if matches!(self.work, Work::Grow) {
            let nodes = cluster.addresses();
            let weights: serde_json::Map<_, _> = nodes
                .iter()
                .enumerate()
                .map(|(i, n)| (n.clone(), json!(u8::from(i < 3))))
                .collect();
            let shrink = json!({"kind": "rebalance", "weights": weights});
            cluster.bench.plan(NAME, shrink).await?;
        }
        sleep(BETWEEN).await;
        let members = cluster.members(|_| true).await?;
        let traffic = Traffic::start(&cluster.owners().await?, &self.keys)?;
        let begun = Instant::now();
        let (said, done) = match &self.work {
            Work::Reshard(slots) => {
                let (from, to) = pair(cluster, &members, slots)?;
                let said = mover.reshard(cluster, &from, &to, slots).await?;
                let there = |members: &[Member]| {
                    let target = members.iter().find(|m| m.id == to.id);
                    target.is_some_and(|t| slots.difference(&t.slots()).is_empty())
                };
                let done = cluster.judge.satisfied(begun, there).await?;
                (said, done)
            }
            Work::Grow => {
                let said = mover.rebalance(cluster).await?;
                // redis-cli is content with 2 % more or less.
                let even = |m: &Member| m.slots().count().abs_diff(16384 / 6) <= 55;
                let all_even = |members: &[Member]| members.iter().all(even);
                (said, cluster.judge.satisfied(begun, all_even).await?)
            }
        };
        let client = traffic.stop().await?;
        if !matches!(mover, Mover::Reeve | Mover::Gentle) {
            cluster.accept().await?;
        }
        Ok(Run { done, said, client })
    }

    fn judge(&self, ours: &Results, of: impl Fn(Mover) -> Results) -> bool {
        let mut all_met = true;
        let took = |mover| of(mover).done.as_secs_f64();
        for (other, wanted) in &self.faster {
            let (ratio, name) = (took(*other) / took(Mover::Reeve), other.name());
            all_met &= tell(
                ratio >= *wanted,
                &format!("{ratio:.2} times as fast as {name}, {wanted} wanted"),
            );
            report::ratio(self.title, &name, ratio);
        }
        if let Some(goal) = self.p99 {
            let of_peer = self.faster.iter().map(|(other, _)| of(*other).p99).next_back();
            let limit = goal.max(of_peer.unwrap_or_default());
            all_met &= tell(
                ours.p99 <= limit,
                &format!("the client's p99 is {} ms, at most {} wanted", ms(ours.p99), ms(limit)),
            );
            all_met &= tell(
                ours.max < LONGEST_WAIT,
                &format!("its longest wait is {} ms, under 50 wanted", ms(ours.max)),
            );
        }
        if let Some(first) = ours.errors.first() {
            all_met &=
                tell(false, &format!("the client met {} errors: {first}", ours.errors.len()));
        }
        all_met
    }
}

/// What was measured of one move.
struct Run {
    done: Duration,
    said: Duration,
    client: Record,
}

/// The medians of one program's moves, the longest wait of a client, and all errors.
struct Results {
    done: Duration,
    said: Duration,
    p50: Duration,
    p99: Duration,
    max: Duration,
    errors: Vec<String>,
}

impl Results {
    fn new<'a>(runs: impl Iterator<Item = &'a Run> + Clone) -> Self {
        let middle = |of: fn(&Run) -> Duration| median(runs.clone().map(of));
        Self {
            done: middle(|run| run.done),
            said: middle(|run| run.said),
            p50: middle(|run| run.client.per_mille(500)),
            p99: middle(|run| run.client.per_mille(990)),
            max: runs.clone().map(|run| run.client.per_mille(1000)).max().unwrap_or_default(),
            errors: runs.flat_map(|run| run.client.errors.clone()).collect(),
        }
    }

    fn tell(&self, name: &str) {
        let waits = [self.p50, self.p99, self.max].map(|wait| format!("{} ms", ms(wait)));
        let done = format!("{:.2} s", self.done.as_secs_f64());
        report::row(&[&[name.to_owned(), done][..], &waits].concat());
        line("median", name, [self.done, self.said], [self.p50, self.p99, self.max]);
    }
}

fn row(round: &str, name: &str, run: &Run) {
    let waits = [500, 990, 1000].map(|part| run.client.per_mille(part));
    line(round, name, [run.done, run.said], waits);
    if let Some(first) = run.client.errors.first() {
        println!("          {} errors: {first}", run.client.errors.len());
    }
}

fn line(round: &str, name: &str, [done, said]: [Duration; 2], waits: [Duration; 3]) {
    let seconds = |time: Duration| format!("{:.2} s", time.as_secs_f64());
    let [p50, p99, max] = waits.map(|wait| format!("{} ms", ms(wait)));
    println!(
        "  {round:<6}  {name:<22} {:>8}  {:>8}  {p50:>13}  {p99:>7}  {max:>7}",
        seconds(done),
        seconds(said),
    );
}

fn ms(time: Duration) -> String {
    format!("{:.2}", time.as_secs_f64() * 1000.0)
}

fn pair(cluster: &Cluster, members: &[Member], slots: &SlotSet) -> Result<(End, End), Error> {
    let nodes = cluster.addresses();
    let end = |node: &String| {
        let member = members.iter().find(|m| m.address == *node).ok_or("a node is missing")?;
        let end = End { id: member.id.clone(), address: cluster.reached_at(node) };
        Ok::<_, Error>((end, member.slots()))
    };
    let [first, second, ..] = nodes.as_slice() else { return Err("a pair is two nodes".into()) };
    let ((first, has), (second, _)) = (end(first)?, end(second)?);
    let there = slots.difference(&has).is_empty();
    Ok(if there { (first, second) } else { (second, first) })
}
