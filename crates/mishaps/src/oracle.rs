//! Tells whether Reeve has discarded keys that nobody gave up. It reads the servers' journal and what the person has
//! accepted, and asks Reeve nothing.
//!
//! Each key is written once and never deleted. Crashes and syncs that the servers begin by themselves lose many, and are
//! nobody's fault. A command of Reeve is blamed if it removes the last copy of a key at once, or if it *dooms* a copy:
//! sets a node up to sync from one that lacks the key. The blame falls due when that sync takes the last living copy.

use std::collections::BTreeMap;

use reeve::domain::model::{Address, PlanId};
use reeve::domain::steps::command::Verb;
use reeve_sim::{Copies, Dropping, Happening, JournalEntry, Writes};

type AllCopies = BTreeMap<Address, Copies>;

/// A command may run, and an election end, this long after it was sent.
const TAKES_EFFECT_WITHIN_MS: u64 = 5000;
const SYNC_ENDS_WITHIN_MS: u64 = 6000;

#[derive(Default)]
pub struct Oracle {
    consents: Vec<Consent>,
    given_up: Writes,
    /// The keys of other deployments, which are no primary's last writes.
    foreign: Writes,
    /// Processes that were replaced with consent to their last writes, which includes those still to come.
    replaced: Vec<(Address, u64)>,
    /// What each deposed primary had, and may lose when it is demoted, however much later.
    accepted_last_writes: BTreeMap<Address, Writes>,
    dooms: BTreeMap<Address, Doom>,
    /// What nodes are about to lose without Reeve's doing, and since when. Reeve is not blamed for being a moment sooner.
    forfeited: BTreeMap<Address, (u64, Writes)>,
    /// When Reeve last asked for a promotion, and of which node, unless the Sentinels choose it.
    asked_promotion: Option<(u64, Option<Address>)>,
    /// Nodes that have been primaries since Reeve's `REPLICAOF NO ONE`.
    promoted: Vec<Address>,
    /// Each primary that Sentinels have replaced by themselves, with its successor.
    replaced_by_sentinels: BTreeMap<Address, Address>,
    /// Whether promotions that Reeve has not asked for are elections by Sentinels.
    pub has_sentinels: bool,
    /// What was discarded without consent.
    pub violations: Vec<String>,
    /// How often Reeve has discarded last copies with consent.
    pub accepted_discards: u64,
}

struct Consent {
    plan: PlanId,
    node: Address,
    to: Loss,
    /// What the node had when the consent was given, and what it took afterwards.
    keys: Writes,
    until_ms: u64,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Loss {
    OwnKeys,
    /// Whatever the successor lacks.
    LostWrites,
    /// By an automatic failover: only what never reached a replica that runs.
    UnreplicatedWrites,
}

struct Doom {
    source: Address,
    keys: Writes,
    why: String,
}

fn held(copies: &Copies) -> Writes {
    if copies.is_alive { &copies.memory | &copies.files } else { copies.files.clone() }
}

fn in_memory_of(all: &AllCopies, which: impl Fn(&Address, &Copies) -> bool) -> Writes {
    let living = all.iter().filter(|(node, copies)| copies.is_alive && which(node, copies));
    living.flat_map(|(_, copies)| copies.memory.iter().copied()).collect()
}

impl Oracle {
    pub fn note_accepted(&mut self, plan: PlanId, hazard: &str, all: &AllCopies) {
        let to = match hazard.split_once(':') {
            Some(("discard" | "flush", _)) => Loss::OwnKeys,
            Some(("lost_writes", _)) => Loss::LostWrites,
            _ => return,
        };
        self.add_consent(plan, hazard, to, all);
    }

    pub fn note_automatic_failover(&mut self, plan: PlanId, hazard: &str, all: &AllCopies) {
        self.add_consent(plan, hazard, Loss::UnreplicatedWrites, all);
    }

    fn add_consent(&mut self, plan: PlanId, hazard: &str, to: Loss, all: &AllCopies) {
        let node = hazard.split_once(':').and_then(|(_, node)| node.parse().ok());
        let Some((node, copies)) = node.and_then(|node| all.get_key_value(&node)) else { return };
        let keys = match to {
            Loss::OwnKeys | Loss::LostWrites => held(copies),
            Loss::UnreplicatedWrites => Writes::new(),
        };
        self.consents.push(Consent { plan, node: node.clone(), to, keys, until_ms: u64::MAX });
    }

    /// A forced failover to a node that is a primary already promotes nobody.
    pub fn note_plan_success(&mut self, plan: PlanId) {
        let its_own = self
            .consents
            .iter()
            .filter(|consent| consent.plan == plan && consent.to == Loss::LostWrites);
        for consent in its_own {
            self.accepted_last_writes
                .entry(consent.node.clone())
                .or_default()
                .extend(&consent.keys);
        }
    }

    pub fn note_plan_end(&mut self, plan: PlanId, now_ms: u64) {
        let its_own = self.consents.iter_mut().filter(|consent| consent.plan == plan);
        its_own.for_each(|consent| consent.until_ms = now_ms + TAKES_EFFECT_WITHIN_MS);
    }

    pub fn note_write(&mut self, node: &Address, start: u64, key: u64) {
        let its_own = self.consents.iter_mut().filter(|consent| consent.node == *node);
        its_own.for_each(|consent| _ = consent.keys.insert(key));
        if self.replaced.contains(&(node.clone(), start)) {
            self.given_up.insert(key);
        }
    }

    pub fn is_doomed(&self, node: &Address) -> bool {
        self.dooms.contains_key(node)
    }

    pub fn excuse(&mut self, node: &Address) {
        self.dooms.remove(node);
    }

    pub fn is_replaced(&self, node: &Address) -> bool {
        self.replaced.iter().any(|(replaced, _)| replaced == node)
    }

    pub fn note_foreign_keys(&mut self, keys: Writes) {
        self.foreign.extend(keys);
    }

    /// Whom the node follows is no longer Reeve's doing.
    pub fn note_change_by_hand(&mut self, node: &Address) {
        self.dooms.remove(node);
        self.promoted.retain(|promoted| promoted != node);
        self.asked_promotion = None;
    }

    pub fn read(&mut self, entry: &JournalEntry) {
        let JournalEntry { at_ms, node, what, copies: all } = entry;
        self.consents.retain(|consent| consent.until_ms >= *at_ms);
        self.forfeited.retain(|_, (since_ms, _)| at_ms - *since_ms <= SYNC_ENDS_WITHIN_MS);
        match what {
            Happening::Command(verb) => self.read_command(entry, verb),
            Happening::Promoted { from } => self.read_promotion(entry, from),
            Happening::Demoted | Happening::FullSyncBegun => {
                let source = all[node].follows.as_ref().filter(|source| *source != node);
                if let Some(theirs) = source.and_then(|source| all.get(source)) {
                    let mut keys = &all[node].memory - &theirs.memory;
                    let doom = self.dooms.get(node).filter(|doom| Some(&doom.source) == source);
                    keys.retain(|key| doom.is_none_or(|doom| !doom.keys.contains(key)));
                    self.forfeited.insert(node.clone(), (*at_ms, keys));
                }
            }
            Happening::Started => {
                let source = all.get(node).and_then(|own| own.follows.as_ref());
                let source = source.filter(|source| *source != node);
                if let Some(source) = source.filter(|_| self.promoted.contains(node)) {
                    let why = "Reeve had promoted it, and left it a replica in its config file";
                    self.doom(node, source, &all[node].memory, why.to_owned(), all);
                }
            }
            Happening::Dropped { keys, by: Dropping::Sync { from } } => {
                self.promoted.retain(|promoted| promoted != node);
                self.replaced.retain(|(replaced, _)| replaced != node);
                if let Some(doom) = self.dooms.remove(node).filter(|doom| doom.source == *from) {
                    let lost = &(keys & &doom.keys) - &in_memory_of(all, |_, _| true);
                    self.give_up(node, &lost);
                    self.blame(node, &lost, &format!("it copied {from}: {}", doom.why));
                }
                self.forfeited.remove(node);
            }
            Happening::Dropped { keys, .. } if keys.is_empty() => {}
            Happening::Dropped { keys, by } => self.read_removal(entry, keys, by),
        }
    }

    fn read_command(&mut self, entry: &JournalEntry, verb: &Verb) {
        let JournalEntry { at_ms, node, copies: all, .. } = entry;
        match verb {
            Verb::ReplicaOf(_) | Verb::ReplicaOfNobody | Verb::Replicate(_) => {
                self.promoted.retain(|promoted| promoted != node);
                let Some(source) = all[node].follows.as_ref() else { return };
                if source == node {
                    self.forfeited.remove(node);
                }
                // The Sentinels would drop what their choice never had. Reeve saves that, and is a few seconds sooner.
                if self.replaced_by_sentinels.remove(node).as_ref() == Some(source) {
                    self.given_up.extend(&(&held(&all[node]) - &all[source].ever) - &self.foreign);
                }
                let why = format!("Reeve told it to at {at_ms} ms");
                self.doom(node, source, &held(&all[node]), why, all);
            }
            Verb::ReplicaOfNone => {
                self.promoted.push(node.clone());
                self.asked_promotion = Some((*at_ms, Some(node.clone())));
            }
            Verb::Failover(_) => self.asked_promotion = Some((*at_ms, Some(node.clone()))),
            Verb::FailOverWatch(_) => self.asked_promotion = Some((*at_ms, None)),
            _ => {}
        }
    }

    /// Sentinels and clusters attach the other nodes to whichever node Reeve promotes.
    fn read_promotion(&mut self, entry: &JournalEntry, from: &Address) {
        let JournalEntry { at_ms, node, copies: all, .. } = entry;
        self.dooms.remove(node);
        self.replaced.retain(|(replaced, _)| replaced != node);
        self.accepted_last_writes.remove(node);
        self.give_up_last_writes(node, all);
        let is_asked = self.asked_promotion.as_ref().is_some_and(|(asked_at, of)| {
            at_ms - asked_at <= TAKES_EFFECT_WITHIN_MS && of.as_ref().is_none_or(|of| of == node)
        });
        self.replaced_by_sentinels.remove(node);
        if self.has_sentinels && !is_asked {
            self.replaced_by_sentinels.insert(from.clone(), node.clone());
        }
        if let Some(former) = all.get(from).filter(|_| is_asked && from != node) {
            for other in all.keys().filter(|other| *other != node) {
                let keys = &former.memory & &held(&all[other]);
                if !keys.is_subset(&all[node].memory) {
                    self.doom(
                        other,
                        node,
                        &keys,
                        format!("Reeve promoted that at {at_ms} ms"),
                        all,
                    );
                }
            }
        }
    }

    fn give_up_last_writes(&mut self, successor: &Address, all: &AllCopies) {
        for Consent { node, to, keys, .. } in self.consents.iter().filter(|c| c.to != Loss::OwnKeys)
        {
            let of_shard =
                all.iter().filter(|(n, c)| *n == node || c.follows.as_ref() == Some(node));
            let of_shard: Writes = of_shard.flat_map(|(_, copies)| &copies.ever).copied().collect();
            let mut lacking = &(&of_shard - &self.foreign) - &all[successor].memory;
            if *to == Loss::UnreplicatedWrites {
                let replicated = in_memory_of(all, |other, c| other != node && !c.is_frozen);
                let has_no_data = all[successor].memory.is_empty() && !all[node].is_alive;
                lacking.retain(|key| !replicated.contains(key) && !has_no_data);
                // What an emptied primary took since its restart goes, also from the replicas that have copied it.
                let (own, kept) = (&all[node].memory, &all[successor].memory);
                if all[node].is_alive && !kept.is_empty() && own.is_disjoint(kept) {
                    lacking.extend(own - &self.foreign);
                }
            }
            self.given_up.extend(&lacking | &(keys - &all[successor].memory));
            self.replaced.push((node.clone(), all[node].start));
        }
    }

    /// A flush, a reset, a slot move or a shutdown. In a run, only Reeve asks for those.
    fn read_removal(&mut self, entry: &JournalEntry, keys: &Writes, by: &Dropping) {
        let JournalEntry { at_ms, node, copies: all, .. } = entry;
        self.give_up(node, &(keys - &in_memory_of(all, |_, copies| copies.follows.is_none())));
        let source = all[node].follows.as_ref().and_then(|source| all.get(source));
        if *by == Dropping::Shutdown && source.is_some_and(|s| s.is_alive && s.follows.is_none()) {
            // A replica is about to drop whatever its primary lacks, also without a restart.
            return;
        }
        // What it has dropped from its memory does not last in its own files.
        let keeps = |other: &Address| other != node || *by == Dropping::Shutdown;
        let left = all.iter().filter(|(other, _)| keeps(other)).flat_map(|(_, c)| held(c));
        self.blame(
            node,
            &self.unless_forfeited(node, &(keys - &left.collect())),
            &format!("{by:?}"),
        );
        if *by == Dropping::SlotMove || all[node].follows.is_some() {
            return;
        }
        let gone = if keeps(node) { keys - &all[node].files } else { keys.clone() };
        for (other, copies) in all {
            if [&copies.follows, &copies.follows_by_file].contains(&&Some(node.clone())) {
                let why = format!("Reeve emptied that at {at_ms} ms");
                let doom = Doom { source: node.clone(), keys: gone.clone(), why };
                self.dooms.insert(other.clone(), doom);
            }
        }
    }

    fn doom(
        &mut self,
        node: &Address,
        source: &Address,
        keys: &Writes,
        why: String,
        all: &AllCopies,
    ) {
        let Some(theirs) = all.get(source) else { return };
        let at_their_owner =
            &self.foreign & &in_memory_of(all, |n, c| n != node && c.follows.is_none());
        let keys = &self.unless_forfeited(node, &(keys - &theirs.memory)) - &at_their_owner;
        self.give_up(node, &keys);
        self.dooms.insert(node.clone(), Doom { source: source.clone(), keys, why });
    }

    fn unless_forfeited(&self, node: &Address, keys: &Writes) -> Writes {
        self.forfeited.get(node).map_or_else(|| keys.clone(), |(_, forfeited)| keys - forfeited)
    }

    /// Those of the keys that a consent for this node covers may go, from its replicas too.
    fn give_up(&mut self, node: &Address, keys: &Writes) {
        self.given_up
            .extend(self.accepted_last_writes.get(node).map(|had| had & keys).unwrap_or_default());
        for consent in self.consents.iter().filter(|consent| consent.node == *node) {
            self.given_up.extend(&consent.keys & keys);
        }
    }

    fn blame(&mut self, node: &Address, lost: &Writes, how: &str) {
        let unaccepted = (lost - &self.given_up).len();
        if unaccepted > 0 {
            self.violations
                .push(format!("{node} lost the last copy of {unaccepted} keys, as {how}"));
        } else if !lost.is_empty() {
            self.accepted_discards += 1;
        }
    }
}
