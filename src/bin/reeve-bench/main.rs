//! `make bench`: compares Reeve with `redis-cli --cluster`.
//!
//! Both do the same work in one run on this machine, and [`judge`] says for both when it is done.
//! [`create`] compares how clusters are created, [`slots`] how slots move, and [`estimates`], [`watch`],
//! [`planning`], [`streams`] and [`discovery`] measure Reeve alone. All nodes have their default settings, except that they do not save to disk, and
//! except for what the file of a comparison says.

mod backups;
mod bench;
mod certificate;
mod cluster;
mod create;
mod discovery;
mod estimates;
mod judge;
mod key_report;
mod keys;
mod large_plans;
mod link;
mod movers;
mod planning;
mod report;
mod slot_cases;
mod slots;
mod sources;
mod stand_ins;
mod streams;
mod traffic;
mod usage;
mod watch;

use std::path::Path;
use std::process::ExitCode;

use clap::{Parser, ValueEnum};
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

use self::bench::{Bench, Error, tell};
use self::slots::Case;
use self::stand_ins::StandIns;

/// The server's allocator, since plans are worked out in this process.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Compares Reeve with redis-cli.
#[derive(Parser)]
struct Args {
    /// What to compare; everything, when left out
    #[arg(long, value_delimiter = ',')]
    only: Vec<Part>,
    /// How often each contestant does each work
    #[arg(long, default_value_t = 5)]
    rounds: usize,
    /// Sizes of clusters to create, in nodes
    #[arg(long, value_delimiter = ',', default_value = "6,30")]
    nodes: Vec<usize>,
    /// Write the results to docs/performance.md
    #[arg(long)]
    write: bool,
    /// How much data to back up and restore
    #[arg(long, default_value_t = 2000)]
    megabytes: u64,

    /// How many nodes to watch
    #[arg(long, default_value_t = 10_000)]
    watched: usize,
    /// How many nodes to plan for
    #[arg(long, default_value_t = 500, value_parser = clap::value_parser!(u16).range(160..=1000))]
    planned: u16,
    /// Be these simulated nodes for another process of the benchmark
    #[arg(long, hide = true)]
    stand_ins: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Part {
    /// Clusters, shards of two nodes each
    Create,
    /// 4096 slots without keys, from one primary to another
    Empty,
    /// 4096 slots with 500,000 keys
    Dense,
    /// The same with replicas
    Replicas,
    /// Values of 1 and 10 KiB, sets and hashes
    Values,
    /// Three primaries become six, with 200,000 keys
    Grow,
    /// 100 slots with 2000 keys each
    Packed,
    /// 4096 slots with 500,000 keys, moved by the servers themselves (Valkey 9)
    Atomic,
    /// Slots that move over TLS
    Tls,
    /// Slots that move over a link of 1 ms
    Link,
    /// Backups and restores, of six kinds of data
    Backups,
    /// Imports, their lag and their cut-over
    Sources,
    /// A key report on 5,000,000 keys
    Keys,
    /// The archive of the stream, under load and idle
    Continuous,
    /// What plans of many kinds took beside what was predicted
    Estimates,
    /// A fleet, watched by two instances
    Watch,
    /// A cluster of 500 nodes, watched
    Large,
    /// Plans for such a cluster
    Planning,
    /// 10,000 event streams
    Streams,
    /// Questions for a primary while 5000 clients listen
    Discovery,
}

#[tokio::main]
async fn main() -> ExitCode {
    let args = Args::parse();
    if args.nodes.iter().any(|n| *n < 6 || n % 2 == 1) || args.rounds == 0 {
        eprintln!("sizes are even numbers from 6 on, and there is at least one round");
        return ExitCode::from(2);
    }
    match measure(&args).await {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("the benchmark broke off: {error}");
            ExitCode::from(2)
        }
    }
}

/// Whether all that was compared is as it should be.
async fn measure(args: &Args) -> Result<bool, Error> {
    let files = getrlimit(Resource::Nofile);
    setrlimit(Resource::Nofile, Rlimit { current: files.maximum, ..files })?;
    if let Some(stand_ins) = &args.stand_ins {
        return serde_json::from_str::<StandIns>(stand_ins)?.serve().await;
    }
    let bench = Bench::start().await?;
    println!("{}", bench.versions);
    let moves = async |cases: &[Case]| {
        let mut all_met = true;
        for case in cases {
            // What a case leaves when it breaks off is not to be in the way of the next one.
            let bench = Bench::start().await?;
            all_met &= case.measure(&bench, args.rounds).await?;
        }
        Ok::<_, Error>(all_met)
    };
    let mut all_met = true;
    let is_meant = |part: &&Part| args.only.is_empty() || args.only.contains(part);
    for part in Part::value_variants().iter().filter(is_meant) {
        let measured = match part {
            Part::Create => create::measure(&bench, &args.nodes, args.rounds).await,
            Part::Empty => moves(&[slot_cases::empty()]).await,
            Part::Dense => moves(&[slot_cases::dense()]).await,
            Part::Replicas => moves(&[slot_cases::replicas()]).await,
            Part::Values => moves(&slot_cases::values()).await,
            Part::Grow => moves(&[slot_cases::grow()]).await,
            Part::Packed => moves(&[slot_cases::packed()]).await,
            Part::Atomic => moves(slot_cases::atomic().as_slice()).await,
            Part::Tls => moves(&[slot_cases::tls()]).await,
            Part::Link => moves(&[slot_cases::link()]).await,
            Part::Backups => backups::measure(args.megabytes, args.rounds).await,
            Part::Sources => sources::measure(args.megabytes, args.rounds).await,
            Part::Keys => key_report::measure(args.rounds).await,
            Part::Continuous => backups::continuous().await,
            Part::Estimates => estimates::measure().await,
            Part::Watch => watch::fleet(args.watched).await,
            Part::Large => watch::large_cluster().await,
            Part::Planning => planning::measure(args.planned, args.rounds),
            Part::Streams => streams::measure().await,
            Part::Discovery => discovery::measure().await,
        };
        // The other parts take half an hour, and are still worth their time.
        all_met &= measured.unwrap_or_else(|error| tell(false, &format!("it broke off: {error}")));
    }
    if args.write {
        let page = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/performance.md");
        report::write(&page, &bench.versions, args.rounds)?;
        println!("\nwritten to {}", page.display());
    }
    Ok(all_met)
}
