//! `REEVE_TEST_SEEDS=17` makes one run and prints its story; `REEVE_TEST_SEEDS=0..10000` makes those.

use std::ops::Range;

use reeve_mishaps::{Consents, Runner};

const RUNS: u64 = 200;

/// How often each has to happen in a hundred runs: about a third of what is usual.
const EXPECTED: [(&str, &str, u64); 13] = [
    ("runs", "cluster", 5),
    ("runs", "sentinel", 10),
    ("succeeded", "failover", 12),
    ("succeeded", "repair", 12),
    ("succeeded", "replace_node", 3),
    ("succeeded", "remove_replica", 5),
    ("automatic", "failover", 5),
    ("automatic", "repair", 4),
    ("remedies", "no_primary", 4),
    ("remedies", "emptied_primary", 3),
    ("declined", "discard", 3),
    ("declined", "lost_writes", 10),
    ("discards", "accepted", 3),
];

fn seeds() -> Range<u64> {
    let number = |text: &str| text.parse::<u64>().expect("a number");
    if let Ok(seeds) = std::env::var("REEVE_TEST_SEEDS") {
        let range = seeds.split_once("..").map(|(first, end)| number(first)..number(end));
        return range.unwrap_or_else(|| number(&seeds)..number(&seeds) + 1);
    }
    match std::env::var("REEVE_TEST_REPEATS").map_or(1, |repeats| number(&repeats)) {
        1 => 0..RUNS,
        repeats => 0..500 * repeats,
    }
}

#[tokio::test]
async fn reeve_discards_no_key_that_nobody_gave_up() {
    let (mut runner, mut failed, seeds) = (Runner::default(), vec![], seeds());
    let runs = seeds.end - seeds.start;
    for seed in seeds {
        let outcome = runner.run(seed, Consents::Sometimes).await;
        if runs == 1 || !outcome.violations.is_empty() {
            println!("seed {seed}: {}", outcome.story.join("\n"));
        }
        if let Some(violation) = outcome.violations.first() {
            println!("seed {seed} FAILED: {violation}\n");
            failed.push(seed);
        }
    }
    println!("{}", runner.coverage);
    assert!(failed.is_empty(), "keys were discarded without consent, with the seeds {failed:?}");
    for (group, what, least) in EXPECTED.into_iter().filter(|_| runs >= RUNS) {
        let count = runner.coverage.of(group, what);
        assert!(count * 100 >= least * runs, "the runs try too little: {group} {what} {count}");
    }
}

#[tokio::test]
async fn with_the_gate_open_the_oracle_sees_keys_discarded() {
    let (mut runner, mut failed) = (Runner::default(), 0);
    for seed in 0..RUNS {
        let outcome = runner.run(seed, Consents::AlwaysInSecret).await;
        failed += u64::from(outcome.violations.iter().any(|told| told.contains("last copy")));
        if failed == 5 {
            return;
        }
    }
    panic!("only {failed} runs failed");
}

#[tokio::test]
async fn a_seed_has_one_story_whatever_ran_before() {
    let mut runner = Runner::default();
    for seed in 0..6 {
        let alone = Runner::default().run(seed, Consents::Sometimes).await;
        assert_eq!(runner.run(seed, Consents::Sometimes).await, alone);
    }
}
