//! The Sentinels of one deployment, and whether they are ready to agree on a failover.

use super::refused_logins::refusing_replicas;
use super::sentinel_report::WatchedPrimary;
use crate::model::{Address, SentinelSpec, Shard, Spec, Topology};
use crate::observed::observation::Observation;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The Sentinels of one deployment, and the nodes that they should know.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SentinelGroup {
    /// The master name.
    pub name: String,
    pub sentinels: Vec<Address>,
    /// The data nodes.
    pub members: Vec<Address>,
    /// Nodes that the Sentinels may list, whatever their state.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub apart: BTreeSet<Address>,
}

impl SentinelGroup {
    /// The Sentinels that watch a member under another name as well, each with that name.
    #[must_use]
    pub fn other_names<'a>(&'a self, seen: &'a Observation) -> Vec<(&'a Address, &'a str)> {
        let other = |sentinel: &'a Address| {
            let names = &seen.report(sentinel)?.sentinel.as_ref()?.other_names;
            let by_run_id = |node: &Address| names.get(&seen.report(node)?.run_id);
            let name = self
                .members
                .iter()
                .find_map(|node| by_run_id(node).or_else(|| names.get(&node.to_string())))?;
            (*name != self.name).then_some((sentinel, name.as_str()))
        };
        self.sentinels.iter().filter_map(other).collect()
    }

    /// The group of a topology in mode `sentinel`.
    #[must_use]
    pub fn of(wanted: &Topology) -> Option<Self> {
        let Spec::Sentinel(spec) = &wanted.spec else { return None };
        Some(Self {
            name: spec.master_name.clone(),
            sentinels: wanted.layout.sentinels().to_vec(),
            members: wanted.layout.single_shard()?.members.clone(),
            apart: BTreeSet::new(),
        })
    }

    /// The Sentinels that a spec names, with the shard that they are to watch.
    #[must_use]
    pub fn named_in(spec: &SentinelSpec, shard: &Shard) -> Self {
        Self {
            name: spec.master_name.clone(),
            sentinels: spec.sentinels.iter().map(|n| n.address.clone()).collect(),
            members: shard.members.clone(),
            apart: BTreeSet::new(),
        }
    }

    /// What each Sentinel of the group knows of this deployment. Those that are silent or do not watch it are left out.
    pub fn watches<'a>(&self, seen: &'a Observation) -> impl Iterator<Item = &'a WatchedPrimary> {
        self.sentinels.iter().filter_map(move |sentinel| seen.watch(sentinel, &self.name))
    }

    /// Why a Sentinel is not ready to take part in a failover; `None` if it is ready.
    #[must_use]
    pub fn why_not_ready(&self, sentinel: &Address, seen: &Observation) -> Option<String> {
        self.why_cannot_agree(sentinel, seen).or_else(|| {
            let watch = seen.watch(sentinel, &self.name)?;
            let named = watch.primary_in(seen);
            let known = |a: &Address| {
                watch.replicas.iter().any(|r| r.address_in(seen) == a && r.is_reached())
            };
            // Sentinels do not list a replica with `replica-announced no`.
            let is_told = |a: &&Address| {
                seen.report(a).is_none_or(|r| r.replication.announced != Some(false))
            };
            let mut replicas = self.members.iter().filter(|a| Some(*a) != named).filter(is_told);
            let is_listed = |a: &Address| watch.replicas.iter().any(|r| r.address_in(seen) == a);
            match replicas.find(|a| !known(a)) {
                Some(down) if refusing_replicas(watch, seen).any(|node| node == down) => Some(format!(
                    "is turned away by the replica {down}: give that the Sentinels' user and password (its `ACL LOG` names the user), and ask for repair"
                )),
                Some(down) if is_listed(down) => Some(format!("does not reach the replica {down}")),
                Some(missing) => Some(format!("does not know the replica {missing} yet")),
                None => watch.no_quorum.clone(),
            }
        })
    }

    /// The members that refuse a Sentinel as replicas.
    #[must_use]
    pub fn refusing_members(&self, seen: &Observation) -> BTreeSet<Address> {
        let nodes = self.watches(seen).flat_map(|watch| refusing_replicas(watch, seen));
        nodes.filter(|node| self.members.contains(node)).cloned().collect()
    }

    /// Whether all Sentinels watch and may act, none misses the primary, and a reset would lose no replica.
    #[must_use]
    pub fn are_all_calm(&self, seen: &Observation) -> bool {
        let is_calm = |watch: &WatchedPrimary| {
            !watch.is_down()
                && !watch.fails_over()
                && watch.unreachable_announcement(seen).is_none()
        };
        self.sentinels.iter().all(|sentinel| {
            !cannot_act(sentinel, seen) && seen.watch(sentinel, &self.name).is_some_and(is_calm)
        })
    }

    /// Whether a Sentinel has no quorum, or does not reach another one that answers Reeve.
    #[must_use]
    pub fn have_lost_touch(&self, seen: &Observation) -> bool {
        let views =
            || self.sentinels.iter().filter_map(|node| seen.report(node)?.sentinel.as_ref());
        self.watches(seen).any(|watch| {
            let is_missed = |id| watch.sentinels.get(id).is_some_and(|peer| peer.down);
            watch.no_quorum.is_some() || views().any(|view| is_missed(&view.my_id))
        })
    }

    /// Two Sentinels with the same id, as from a copied config file. They keep displacing each
    /// other in the lists of all other Sentinels.
    #[must_use]
    pub fn with_same_id(&self, seen: &Observation) -> Option<(&Address, &Address)> {
        let mut ids = BTreeMap::new();
        self.sentinels.iter().find_map(|sentinel| {
            let view = seen.report(sentinel)?.sentinel.as_ref()?;
            Some((sentinel, ids.insert(&view.my_id, sentinel)?))
        })
    }

    /// What keeps a Sentinel from agreeing with the others that the primary is down.
    #[must_use]
    pub fn why_cannot_agree(&self, sentinel: &Address, seen: &Observation) -> Option<String> {
        let Some(view) = seen.report(sentinel).map(|r| &r.sentinel) else {
            return Some("does not answer".to_owned());
        };
        let Some(view) = view else { return Some("is no Sentinel".to_owned()) };
        let Some(watch) = view.watches.get(&self.name) else {
            return Some(format!("does not watch `{}` yet", self.name));
        };
        let believed = self.believed(seen).map(|(primary, _)| primary);
        let named = watch.primary_in(seen);
        if view.tilt {
            return Some("mistrusts its clock (tilt)".to_owned());
        } else if named.is_none() || (named != believed && !watch.is_down()) {
            let named = named.map_or("nobody".to_owned(), Address::to_string);
            // Sentinels may be tied, so this does not say who is right.
            let others = believed
                .map_or("the Sentinels agree on no node that is one".to_owned(), |other| {
                    format!("another Sentinel names {other}")
                });
            return Some(format!("takes {named} for the primary, but {others}"));
        } else if watch.is_down() || watch.has("disconnected") {
            return Some("does not reach the primary".to_owned());
        } else if watch.fails_over() {
            return Some("leads a failover".to_owned());
        }
        let others = self.sentinels.iter().filter(|a| *a != sentinel);
        for other in others {
            let id = seen.report(other).and_then(|r| r.sentinel.as_ref()).map(|v| &v.my_id);
            let Some(id) = id else { return Some(format!("waits for {other}")) };
            match watch.sentinels.get(id) {
                None => return Some(format!("does not know the Sentinel {other} yet")),
                Some(known) if known.down => {
                    return Some(format!("does not reach the Sentinel {other}"));
                }
                Some(_) => {}
            }
        }
        None
    }

    /// Whether most Sentinels answer and none of them knows the master name, as after a restart
    /// with blank config files. The rest are too few for an election.
    #[must_use]
    pub fn majority_lacks_name(&self, seen: &Observation) -> bool {
        let answering = self.sentinels.iter().filter(|s| seen.report(s).is_some()).count();
        answering * 2 > self.sentinels.len()
            && self.sentinels.iter().all(|s| seen.watch(s, &self.name).is_none())
    }

    /// Whether there are probably Sentinels that Reeve has not found: the quorum asks for more, and hardly anybody runs
    /// fewer than three.
    #[must_use]
    pub fn may_be_incomplete(&self, seen: &Observation) -> bool {
        let found = self.sentinels.len();
        found < 3 && self.watches(seen).any(|watch| usize::from(watch.quorum) > found)
    }

    /// The lowest `down-after-milliseconds` among the Sentinels.
    #[must_use]
    pub fn down_after_ms(&self, seen: &Observation) -> Option<u64> {
        self.watches(seen).map(|w| w.down_after_ms).min()
    }
}

/// Whether a node is silent, is no Sentinel, or is in TILT mode, in which a Sentinel takes no action.
pub(super) fn cannot_act(sentinel: &Address, seen: &Observation) -> bool {
    seen.report(sentinel).and_then(|r| r.sentinel.as_ref()).is_none_or(|view| view.tilt)
}
