//! Drift: the nodes are not as wanted, though no plan is active. Somebody moved a replica or a
//! slot, changed a setting, or added or removed a node; or a plan ended halfway.
//!
//! Which node is primary is never drift. Nor are transient states: an unreachable or loading node,
//! a link being set up, gossip still spreading. Those are reported separately.

use std::collections::{BTreeMap, BTreeSet};
use std::mem;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::diagnosis::common::hysteresis::Hysteresis;
use crate::diagnosis::prelude::*;
use crate::diagnosis::rule::ChooseRemedy;
use crate::model::offer::{Offer, OfferKind};
use crate::model::{Layout, Terms, UsersTerm};
use crate::observed::Why;
use crate::observed::cluster::misplaced_keys::{OLD_KEYS_FIRST, may_import_old_keys};
use crate::observed::cluster::moved_nodes::{has_displaced, moved_for_good};
use crate::observed::leavers::{leading_leaver, leaver_leads};
use crate::observed::replicas::foreign_copies::copied_stranger;
use crate::observed::sentinels::SentinelGroup;
use crate::observed::topology_state::dead_members;
use crate::planner::eased_limits::{eased_limits, unchanged_limits};
use crate::planner::{self, DifferenceKind};

/// The ways in which nodes differ, by keys that stay the same from look to look, each with its details.
type Differences = BTreeMap<String, Vec<String>>;

/// One finding reports all differences. Each difference is debounced separately.
#[derive(Debug, Default)]
pub struct Drift {
    confirmed: Hysteresis<String>,
    /// The differences that have lasted.
    lasting: Differences,
    /// Whether a plan has run since the last look.
    follows_plan: bool,
}

impl Diagnosis for Drift {
    fn findings(&mut self, evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
        let Evidence { wanted, seen, .. } = evidence;
        // Members that have displaced each other look like strangers. `no_primary` or `unreachable_node` has the cure.
        let is_displaced = has_displaced(&moved_for_good(&wanted.layout, seen), seen);
        // A repair would attach the replicas to a node that lacks their data. `no_primary` has the cure.
        let has_other_data =
            evidence.single_shard().is_some_and(|state| state.why == Why::ClaimantHasOtherData);
        // An open finding closes too, since it would go on offering a repair.
        if is_displaced || has_other_data {
            self.resume(&[]);
            return Some(vec![]);
        }
        // Skip dead cluster nodes, or the planner would wait for them and never reach the other
        // differences.
        let is_cluster = wanted.layout.single_shard().is_none();
        let dead = || dead_members(&wanted.layout, seen);
        let now = differences(evidence, if is_cluster { dead() } else { BTreeSet::new() });
        let mut keys: BTreeSet<String> = now.keys().cloned().collect();
        // Keep earlier differences that cannot be rechecked: those about an unseen node, and all of
        // them unless every unseen node is confirmed dead.
        let mut unseen = wanted.layout.members();
        unseen.retain(|node| seen.report(node).is_none_or(|report| report.loading));
        if !unseen.is_empty() && !self.lasting.is_empty() {
            let dead = dead();
            let hides = unseen.iter().any(|node| !dead.contains(*node));
            let among_living = differences(evidence, dead);
            let may_last = |key: &&String| {
                let is_of = |node: &&Address| format!("{key}:").contains(&format!(":{node}:"));
                // The slots of a dead node concern its successor.
                let is_of_slots =
                    ["move_slots:", "claim_slots:"].iter().any(|s| key.starts_with(s));
                let awaits_node = !is_of_slots && unseen.iter().any(is_of);
                hides || among_living.contains_key(*key) || awaits_node
            };
            keys.extend(self.lasting.keys().filter(may_last).cloned());
        }
        let before = mem::take(&mut self.lasting);
        // What a plan has mended is over at once, or people would be advised to do the repair that has just run.
        if mem::take(&mut self.follows_plan) {
            let left = before.keys().filter(|key| keys.contains(*key));
            self.confirmed = Hysteresis::resume(left.cloned().collect());
        }
        let details = |key: &String| {
            let details = now.get(key).or_else(|| before.get(key))?;
            Some((key.clone(), details.clone()))
        };
        self.lasting = self.confirmed.note(evidence.at, &keys).iter().filter_map(details).collect();
        Some(finding(&evidence.wanted.name, &self.lasting).into_iter().collect())
    }

    fn keeps_state_across_plan(&mut self) -> bool {
        self.follows_plan = true;
        true
    }

    fn resume(&mut self, found: &[Finding]) {
        self.lasting = found.iter().flat_map(|finding| told(&finding.evidence)).collect();
        self.confirmed = Hysteresis::resume(self.lasting.keys().cloned().collect());
    }

    fn remedy(&self) -> Option<ChooseRemedy> {
        Some(remedy_with_cautions)
    }
}

/// The current differences, ignoring the nodes in `apart`. A topology being dissolved has none.
fn differences(evidence: &Evidence<'_>, apart: BTreeSet<Address>) -> Differences {
    let Evidence { wanted, seen, policy, .. } = evidence;
    let mut all = Differences::new();
    if wanted.layout == Layout::Gone {
        return all;
    }
    // The planner would treat a leaver that is primary as an unknown node.
    if let Some(node) = leading_leaver(evidence.leavers, evidence.shards) {
        return [(format!("leaver:{node}"), vec![leaver_leads(&node)])].into();
    }
    let unchanged_limits = unchanged_limits(&wanted.spec, &wanted.spec);
    let terms = Terms { apart, unchanged_limits, users: UsersTerm::Align, ..Terms::default() };
    for (name, eased) in eased_limits(wanted, &terms, seen) {
        all.insert(format!("eased:{name}"), vec![eased.why]);
    }
    for difference in planner::differences(wanted, &BTreeSet::new(), &terms, seen, policy) {
        match difference.kind {
            DifferenceKind::Drift => all.entry(difference.key).or_default().push(difference.why),
            DifferenceKind::Unknown | DifferenceKind::Wait => {}
        }
    }
    all
}

/// The finding's evidence, from which another process restores the reported differences.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct ToldDifferences {
    differences: Vec<ToldDifference>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct ToldDifference {
    key: String,
    detail: String,
}

/// The finding for these differences, if any. The actual remedy is chosen when it is reported.
fn finding(name: &str, differences: &Differences) -> Option<Finding> {
    let told = |(key, details): (&String, &Vec<String>)| {
        let told = |detail: &String| ToldDifference { key: key.clone(), detail: detail.clone() };
        details.iter().map(told).collect::<Vec<_>>()
    };
    let mut differences: Vec<ToldDifference> = differences.iter().flat_map(told).collect();
    // Only the first is in the detail. A stranger comes first, since `accept_drift` would take it in; then slots, since
    // their keys may be split between two nodes.
    differences.sort_by_key(|difference| {
        ["stranger", "move_slots"].map(|kind| !difference.key.starts_with(kind))
    });
    let detail = match differences.as_slice() {
        [] => return None,
        [one] => one.detail.clone(),
        [one, rest @ ..] => {
            format!(
                "{}; and {}",
                one.detail.trim_end_matches('.'),
                count(rest.len(), "more difference")
            )
        }
    };
    Some(Finding {
        severity: Severity::Warning,
        title: format!("The nodes of `{name}` are not as wanted"),
        detail,
        evidence: json!(ToldDifferences { differences }),
        subject: Subject::default(),
        remedy: remedy(&[]),
    })
}

/// Reads the differences back from a finding's evidence.
fn told(evidence: &Value) -> Differences {
    let mut all = Differences::new();
    let told = ToldDifferences::deserialize(evidence);
    for difference in told.into_iter().flat_map(|told| told.differences) {
        all.entry(difference.key).or_default().push(difference.detail);
    }
    all
}

/// The remedy, and what has to come before it. If a primary is down, a repair would wait for that node in vain.
fn remedy_with_cautions(offers: &[Offer], evidence: &Evidence<'_>) -> Remedy {
    let is_down = |state: &ShardState| {
        state.primary.settled().is_none()
            && state.led_last().is_some_and(|node| state.silent.contains(node))
    };
    let old_keys =
        evidence.with_primary().find(|(.., own)| may_import_old_keys(own, evidence.seen));
    let old_keys = old_keys.map(|(_, node, _)| {
        remedy!["{node} holds keys of slots that others serve. {OLD_KEYS_FIRST}."]
    });
    let group =
        SentinelGroup::of(evidence.wanted).filter(|all| all.may_be_incomplete(evidence.seen));
    let quorum = group.map(|_| {
        remedy!["A repair would lower the quorum, so follow `sentinels_lack_quorum` first."]
    });
    let outage = evidence
        .shards
        .iter()
        .any(is_down)
        .then(|| remedy!["A primary does not answer, so follow `no_primary` first."]);
    outage.unwrap_or_default()
        + (old_keys.unwrap_or_default() + remedy(offers)).only_after(quorum)
        + reset_foreign_sentinels(evidence)
}

/// Advice to append if a member replicates another deployment. Sentinels never forget a replica's address, and point
/// whatever runs there at their own primary.
fn reset_foreign_sentinels(evidence: &Evidence<'_>) -> Option<Remedy> {
    let mut members = evidence.single_shard()?.shard.members.iter();
    let (node, followed) =
        members.find_map(|node| Some((node, copied_stranger(node, evidence.seen)?)))?;
    Some(remedy![
        "If Sentinels watch {followed}, send them SENTINEL RESET as soon as {node} has left it, or they take that node back."
    ])
}

/// The offers are alternatives. The first that keeps the current version or takes what is seen is the plan.
fn remedy(offers: &[Offer]) -> Remedy {
    if offers.is_empty() {
        return remedy![
            "Reeve offers no plan for this: follow what the evidence says of each difference."
        ];
    }
    Remedy::of(offers.iter().enumerate().map(|(index, offer)| {
        let (text, means) = match offer.offer {
            OfferKind::Retry => (
                "Go on with the plan that did not succeed.",
                offer.plan.map_or(Means::ByHand, |id| Means::Shell(format!("reeve retry {id}"))),
            ),
            OfferKind::Repair => {
                ("Make the nodes as the current version wants them.", plan("repair"))
            }
            OfferKind::Revert => (
                "Go back to the previous version of the spec.",
                Means::Ask(json!({ "kind": "revert", "version": offer.version })),
            ),
            OfferKind::AcceptDrift => {
                ("Make what is seen the wanted topology.", plan("accept_drift"))
            }
        };
        (if index == 0 { text.to_owned() } else { format!("Or {}", text.to_lowercase()) }, means)
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn differences(told: &[(&str, &str)]) -> Differences {
        let mut all = Differences::new();
        for (key, why) in told {
            all.entry((*key).to_owned()).or_default().push((*why).to_owned());
        }
        all
    }

    #[test]
    fn a_finding_tells_all_and_is_read_again() {
        assert_eq!(finding("orders", &differences(&[])), None);
        let two = differences(&[("replicate:a:1", "Make a:1 a replica"), ("stranger:b:1", "b:1")]);
        let found = finding("orders", &two).unwrap();
        assert_eq!(found.detail, "b:1; and 1 more difference");
        let mut resumed = Drift::default();
        resumed.resume(&[found]);
        assert_eq!(resumed.lasting, two);
        assert_eq!(told(&json!({ "other": 1 })), Differences::new());
    }

    #[test]
    fn the_remedy_is_the_first_way_out_that_an_intent_asks_for() {
        let offers = [OfferKind::Retry, OfferKind::AcceptDrift].map(|offer| Offer {
            offer,
            detail: String::new(),
            plan: None,
            version: None,
        });
        let remedy = super::remedy(&offers);
        assert_eq!(
            remedy.text,
            "Go on with the plan that did not succeed. Or make what is seen the wanted topology."
        );
        assert_eq!(remedy.intent, Some(json!({ "kind": "accept_drift" })));
        assert_eq!(super::remedy(&[]).intent, None);
    }
}
