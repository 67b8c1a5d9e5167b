//! What the tests stand on: a world of real servers, and ways to look at it.

pub mod certificates;
pub mod database;
pub mod forwarder;
pub mod hosts;
pub mod installed;
pub mod instance;
pub mod machine;
pub mod orders;
pub mod person;
pub mod plans;
pub mod receiver;
pub mod record;
mod redis_cli;
pub mod safety;
pub mod seconds;
pub mod shim;
pub mod supervisor;
pub mod sweep;
pub mod traffic;
pub mod watched;
pub mod world;

use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use reeve::domain::model::event::NewEvent;
use reeve::store::{Store, journal};

/// How often randomised tests repeat themselves; `make soak` raises it.
pub fn repeats() -> u64 {
    std::env::var("REEVE_TEST_REPEATS").ok().and_then(|n| n.parse().ok()).unwrap_or(2)
}

/// Asks again and again until it is so; fails with what it was last when time is up.
pub async fn until<T: std::fmt::Debug>(
    what: &str,
    within: Duration,
    mut ask: impl AsyncFnMut() -> Result<T, String>,
) -> T {
    let began = Instant::now();
    loop {
        match ask().await {
            Ok(value) => return value,
            Err(now) if began.elapsed() > within => panic!("{what}: not within {within:?}: {now}"),
            Err(_) => tokio::time::sleep(rest_after(began.elapsed())).await,
        }
    }
}

/// Looks again and again until what is seen is as wanted, and returns that.
pub async fn until_so<T: std::fmt::Debug>(
    what: &str,
    within: Duration,
    mut look: impl AsyncFnMut() -> T,
    is_wanted: impl Fn(&T) -> bool,
) -> T {
    until(what, within, async || match look().await {
        seen if is_wanted(&seen) => Ok(seen),
        seen => Err(format!("{seen:?}")),
    })
    .await
}

/// The same until a text has these words.
pub async fn until_says(
    what: &str,
    within: Duration,
    look: impl AsyncFnMut() -> String,
    words: &str,
) {
    until_so(what, within, look, |text| text.contains(words)).await;
}

/// A long wait asks less often, since each question takes processor time from the tests that run beside it.
fn rest_after(waited: Duration) -> Duration {
    (waited / 10).clamp(Duration::from_millis(25), Duration::from_millis(350))
}

#[track_caller]
pub fn assert_says(text: &impl std::fmt::Display, words: &str) {
    assert!(text.to_string().contains(words), "`{words}` is not in: {text:#}");
}

/// One number of a process from `/proc`, in KiB.
pub fn memory(pid: u32, name: &str) -> u64 {
    let status = std::fs::read_to_string(format!("/proc/{pid}/status")).unwrap();
    let line = status.lines().find_map(|l| l.strip_prefix(name)).unwrap();
    line.trim_matches(|c: char| !c.is_ascii_digit()).parse().unwrap()
}

/// A program that a Python package carries, somewhere in one of its folders.
pub fn packaged(package: &str, program: &str) -> PathBuf {
    let lib = Path::new(env!("CARGO_MANIFEST_DIR")).join(".venv/lib");
    let pythons = folders(&lib).into_iter().map(|python| python.join("site-packages"));
    let mut places: Vec<PathBuf> = pythons.map(|site| site.join(package)).collect();
    for _ in 0..2 {
        places.extend(places.clone().iter().flat_map(|place| folders(place)));
    }
    let found = places.into_iter().map(|place| place.join(program)).find(|path| path.is_file());
    found.unwrap_or_else(|| {
        panic!("{package} with its {program} is not in .venv; run scripts/install-deps.sh --test")
    })
}

/// A program of a package from conda-forge.
pub fn from_conda(package: &str, program: &str) -> PathBuf {
    let path = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join(format!("tests/tools/conda/{package}/bin/{program}"));
    assert!(path.is_file(), "{program} is missing; run scripts/install-deps.sh --test");
    path
}

fn folders(within: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(within).into_iter().flatten().flatten();
    entries.map(|entry| entry.path()).filter(|path| path.is_dir()).collect()
}

/// Numbers that look random and are the same in every run (splitmix64).
pub struct Dice(u64);

impl Dice {
    pub fn new(seed: u64) -> Self {
        Self(seed)
    }

    pub fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9E37_79B9_7F4A_7C15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
        (z ^ (z >> 31)) % bound
    }
}

/// Writes events that belong to no topology into the journal.
pub async fn append_events(store: &Store, events: &[NewEvent]) {
    let mut tx = store.pool().begin().await.unwrap();
    journal::append(&mut tx, None, events).await.unwrap();
    tx.commit().await.unwrap();
}
