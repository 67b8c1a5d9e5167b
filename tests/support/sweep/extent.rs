//! Which of an operation's commands and looks go wrong in a sweep.

use std::collections::BTreeMap;

use super::{Fault, Findings, Way};
use crate::support::Dice;
use reeve_sim::LookFault;

/// Of many commands of one kind, so many first ones and one of so many others.
const FIRST: u64 = 12;
const NOW_AND_THEN: u64 = 331;

/// How many calls to nodes a sample may cost. Each case carries the whole operation out once more, so a short
/// operation gets more cases than a long one.
const CALLS_OF_A_SAMPLE: u64 = 200;

const LOOK_FAULTS: [LookFault; 2] = [LookFault::Die, LookFault::Fail];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Extent {
    /// Every command in every way, and every look.
    Whole,
    /// Some commands, in the ways in turn, and some looks. They are the same in every run, and differ by operation.
    Sample,
    /// Every n-th command in every way, and no look.
    Commands(usize),
}

impl Extent {
    /// The cases of an operation whose undisturbed run has been counted.
    pub(super) fn faults(self, counted: &Findings, ways: &[Way]) -> Vec<Fault> {
        let commands = worthwhile(&counted.kinds);
        let in_every_way = |&index: &u64| ways.iter().map(move |way| Fault::Command(index, *way));
        match self {
            Self::Whole => {
                let look = |index| LOOK_FAULTS.map(|fault| Fault::Look(index, fault));
                let looks = (0..counted.looks).flat_map(look);
                commands.iter().flat_map(in_every_way).chain(looks).collect()
            }
            Self::Sample => sample(counted, &commands, ways),
            Self::Commands(n) => commands.iter().step_by(n).flat_map(in_every_way).collect(),
        }
    }
}

/// The commands are cut into parts, so that the sample reaches from the first to the last.
fn sample(counted: &Findings, commands: &[u64], ways: &[Way]) -> Vec<Fault> {
    let mut dice = Dice::new(counted.commands);
    let mut below = |bound: usize| usize::try_from(dice.below(bound as u64)).unwrap();
    let first_way = below(ways.len());
    let mut faults = Vec::new();
    let cases = usize::try_from(CALLS_OF_A_SAMPLE / (counted.looks + counted.commands)).unwrap();
    let parts = cases.clamp(2, commands.len() * ways.len());
    for part in 0..parts {
        let index = commands[(part * commands.len() + below(commands.len())) / parts];
        faults.push(Fault::Command(index, ways[(first_way + part) % ways.len()]));
    }
    // Of hundreds of commands a few are about functions, and would never be drawn.
    let about_functions = |kind: &&String| kind.contains("Functions") || kind.contains("Library");
    let rare = counted.kinds.iter().zip(0..).filter(|(kind, _)| about_functions(kind));
    faults.extend(rare.map(|(_, index)| Fault::Command(index, ways[below(ways.len())])));
    for turn in first_way..first_way + parts.div_ceil(4) {
        faults.push(Fault::Look(dice.below(counted.looks), LOOK_FAULTS[turn % LOOK_FAULTS.len()]));
    }
    faults
}

/// All commands; of many of one kind the first and then one now and then.
fn worthwhile(kinds: &[String]) -> Vec<u64> {
    let mut counts: BTreeMap<&str, u64> = BTreeMap::new();
    let mut counts_in = |kind| {
        let count = counts.entry(kind).or_default();
        *count += 1;
        *count <= FIRST || count.is_multiple_of(NOW_AND_THEN)
    };
    let chosen = kinds.iter().zip(0..).filter(|(kind, _)| counts_in(kind.as_str()));
    chosen.map(|(_, index)| index).collect()
}
