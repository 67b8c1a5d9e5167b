//! Describes how a layout falls short of `placement.spread`: as warnings, or as errors if the spec
//! is strict.

use std::collections::{BTreeMap, BTreeSet};

use super::nodes::{Level, Nodes, int};
use super::shard_drafts::ShardDraft;
use crate::model::text::{count, list};
use crate::model::{Address, FieldError, NodeSpec, Spread, Warning};

/// One way in which a layout is worse than asked for.
pub(super) struct Shortcoming {
    code: String,
    /// Each case: the node concerned, if any, and a description.
    cases: Vec<(Option<usize>, String)>,
    remedy: String,
}

impl Shortcoming {
    /// All cases in one message.
    pub(super) fn warning(&self) -> Warning {
        const SHOWN: usize = 3;
        let mut parts: Vec<&str> =
            self.cases.iter().take(SHOWN).map(|(_, what)| what.as_str()).collect();
        let more = format!("{} more like these", self.cases.len().saturating_sub(SHOWN));
        if self.cases.len() > SHOWN {
            parts.push(&more);
        }
        parts.push(&self.remedy);
        Warning { code: self.code.clone(), message: parts.join("; ") }
    }

    /// One error per case, pointing to its node in the spec.
    pub(super) fn errors(&self, nodes: &Nodes, listed: &[NodeSpec]) -> Vec<FieldError> {
        let error = |(node, what): &(Option<usize>, String)| {
            let address = node.map(|node| nodes.address(node));
            let at = address.and_then(|a| listed.iter().rposition(|n| n.address == *a));
            let pointer = at.map_or("/spec/nodes".into(), |i| format!("/spec/nodes/{i}"));
            FieldError::new(pointer, format!("{what}; {}", self.remedy))
        };
        self.cases.iter().map(error).collect()
    }
}

/// A layout's shortcomings on each level. A shard is a list of nodes, its primary first. `is_new`
/// means that no previous layout pinned members to their shards.
pub(super) fn shortcomings(
    nodes: &Nodes,
    drafts: &[ShardDraft],
    shards: &[Vec<usize>],
    is_new: bool,
) -> Vec<Shortcoming> {
    let on = |level| Review { nodes, level, drafts, shards, is_new }.shortcomings();
    nodes.levels.iter().flat_map(on).collect()
}

/// Checks a layout on one level (zones or hosts).
struct Review<'a> {
    nodes: &'a Nodes<'a>,
    level: &'a Level<'a>,
    drafts: &'a [ShardDraft],
    shards: &'a [Vec<usize>],
    is_new: bool,
}

impl Review<'_> {
    fn shortcomings(&self) -> Vec<Shortcoming> {
        if let Some(only) = self.single_domain() {
            return vec![only];
        }
        let all = [self.half_of_primaries(), self.with_primary(), self.replicas_together()];
        all.into_iter().filter(|shortcoming| !shortcoming.cases.is_empty()).collect()
    }

    fn word(&self) -> &'static str {
        match self.level.kind {
            Spread::Zone => "zone",
            Spread::Host => "host",
        }
    }

    fn within(&self) -> &'static str {
        match self.level.kind {
            Spread::Zone => "in",
            Spread::Host => "on",
        }
    }

    /// `zone a`, `zones a and b`.
    fn names(&self, domains: &BTreeSet<usize>) -> String {
        let names: Vec<&str> = domains.iter().map(|domain| self.level.names[*domain]).collect();
        let plural = if names.len() == 1 { "" } else { "s" };
        format!("{}{plural} {}", self.word(), list(&names))
    }

    /// A hint for users who expect that adding a node is enough to move a member.
    fn stays(&self) -> &'static str {
        if self.is_new {
            ""
        } else {
            " (a member stays in its shard while the spec lists it, so also take out the one that should move)"
        }
    }

    /// Reports that all nodes are in one domain, which makes other shortcomings redundant.
    fn single_domain(&self) -> Option<Shortcoming> {
        let (word, within) = (self.word(), self.within());
        let members: usize = self.shards.iter().map(Vec::len).sum();
        let [only] = self.level.names.as_slice() else { return None };
        (members > 1).then(|| Shortcoming {
            code: format!("single_{word}"),
            cases: vec![(
                None,
                format!(
                    "all {} nodes are {within} {word} {only}, whose loss takes them all",
                    self.nodes.len()
                ),
            )],
            remedy: format!(
                "add nodes {within} other {word}s, or leave {word} out of placement.spread"
            ),
        })
    }

    /// Domains whose loss leaves no majority of the primaries.
    fn half_of_primaries(&self) -> Shortcoming {
        let (word, shards, most) = (self.word(), self.shards.len(), self.level.most_primaries);
        let primaries = self.level.count(self.shards.iter().map(|shard| shard[0]));
        let crowded = self.level.names.iter().zip(primaries).filter(|(_, held)| *held > most);
        let case = |(name, held): (&&str, i64)| {
            let what = format!(
                "{word} {name} holds {held} of the {shards} primaries, so its loss leaves no majority to elect new ones"
            );
            (None, what)
        };
        let sizes = &self.level.sizes;
        let missing = int(shards) - sizes.iter().map(|&size| size.min(most)).sum::<i64>();
        let remedy = if missing > 0 {
            let full = (0..sizes.len()).filter(|domain| sizes[*domain] >= most).collect();
            let elsewhere = self.names(&full);
            format!(
                "add {missing} or more nodes outside of {elsewhere}, since no {word} may hold more than {most} of the primaries"
            )
        } else {
            format!(
                "the nodes could do with {most} in each {word}: fail a shard over to another {word}, or add a node there"
            )
        };
        let code = format!("{word}_holds_half_of_primaries");
        Shortcoming { code, cases: crowded.map(case).collect(), remedy }
    }

    /// The replicas of a shard, sorted, by their domain.
    fn replicas(&self, shard: &[usize]) -> BTreeMap<usize, Vec<usize>> {
        let mut replicas: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
        for &replica in &shard[1..] {
            replicas.entry(self.level.domain_of[replica]).or_default().push(replica);
        }
        replicas.values_mut().for_each(|together| together.sort_unstable());
        replicas
    }

    /// Replicas that are lost with their primary.
    fn with_primary(&self) -> Shortcoming {
        let (word, within) = (self.word(), self.within());
        let (mut cases, mut domains) = (vec![], BTreeSet::new());
        for (ShardDraft { index, .. }, shard) in self.drafts.iter().zip(self.shards) {
            let home = self.level.domain_of[shard[0]];
            let primary = self.nodes.address(shard[0]);
            for replica in self.replicas(shard).remove(&home).unwrap_or_default() {
                domains.insert(home);
                let what = format!(
                    "replica {} of shard {index} is {within} {word} {} like its primary {primary}",
                    self.nodes.address(replica),
                    self.level.names[home],
                );
                cases.push((Some(replica), what));
            }
        }
        let remedy = format!(
            "add {} outside of {}{}",
            count(cases.len(), "node"),
            self.names(&domains),
            self.stays()
        );
        Shortcoming { code: format!("replica_shares_{word}_with_primary"), cases, remedy }
    }

    /// Replicas of one shard that are lost together, though not with their primary.
    fn replicas_together(&self) -> Shortcoming {
        let (word, within) = (self.word(), self.within());
        let (mut cases, mut domains) = (vec![], BTreeSet::new());
        for (ShardDraft { index, .. }, shard) in self.drafts.iter().zip(self.shards) {
            let home = self.level.domain_of[shard[0]];
            for (domain, together) in self.replicas(shard) {
                let [_, second, ..] = together[..] else { continue };
                if domain == home {
                    continue;
                }
                domains.insert(domain);
                let address = |node: &usize| self.nodes.address(*node).to_string();
                let addresses: Vec<_> = together.iter().map(address).collect();
                let what = format!(
                    "replicas {} of shard {index} are all {within} {word} {}",
                    list(&addresses),
                    self.level.names[domain],
                );
                cases.push((Some(second), what));
            }
        }
        let members = self.shards.iter().map(Vec::len).max().unwrap_or(0);
        let missing = members.saturating_sub(self.level.names.len());
        let stays = self.stays();
        let remedy = if missing > 0 {
            let more = count(missing, &format!("more {word}"));
            format!(
                "shards of {members} members need {members} {word}s: add nodes {within} {more}{stays}"
            )
        } else {
            format!("add nodes outside of {}{stays}", self.names(&domains))
        };
        Shortcoming { code: format!("replicas_share_{word}"), cases, remedy }
    }
}

/// A warning about nodes that no shard needs.
pub(super) fn spare_nodes(shape: &str, needed: usize, spares: &[Address]) -> Option<Warning> {
    let names: Vec<_> = spares.iter().map(ToString::to_string).collect();
    let verb = if names.len() == 1 { "stays" } else { "stay" };
    (!names.is_empty()).then(|| {
        Warning::new(
            "spare_nodes",
            format!("{shape} need {needed} nodes, so {} {verb} spare", list(&names)),
        )
    })
}
