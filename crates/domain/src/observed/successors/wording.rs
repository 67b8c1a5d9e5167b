//! A defect as the reason that a refusal gives.

use super::assessment::Successor;
use super::defect::Defect;
use crate::observed::announcements::{borrowed, mistaken_for};
use crate::observed::cluster::{bus_links, primary_that_forgot};
use crate::observed::ledger::key_counts::are_equal;
use crate::observed::nodes::condition::Condition;
use crate::observed::replicas::candidates::{LAG_AT_MOST, why_never_promoted, would_lose_keys};
use crate::observed::replicas::shortcomings::{could_not_serve, refuses_replicas};
use crate::observed::report::NO_FAILOVER;
use crate::observed::sighting::Silence;

impl Successor<'_> {
    /// Why the node may not take over, if so; continues a sentence that begins with its address.
    #[must_use]
    pub fn why_barred(&self) -> Option<String> {
        self.bar().map(|defect| {
            self.words(defect).unwrap_or_else(|| "is not fit to take over".to_owned())
        })
    }

    fn words(&self, defect: Defect) -> Option<String> {
        let Self { node, from, seen, .. } = *self;
        let Some(own) = seen.report(node) else {
            let silence = seen.sighting(node).silence();
            return Some(
                silence.map_or_else(|| "was not looked at".to_owned(), Silence::described),
            );
        };
        let (link, primary) = (&own.replication, seen.report(from));
        Some(match defect {
            Defect::Loading => "still loads its data: try again when it is done".to_owned(),
            Defect::FollowsAtOtherAddress => format!(
                "follows {from} at another address, {}: have it follow {from} (REPLICAOF), and any Sentinels watch that",
                link.primary.as_ref()?
            ),
            Defect::NoReplica => format!("is no replica of {from}"),
            Defect::TakesFullCopy => {
                format!("still takes a full sync from {from}: try again when it is done")
            }
            Defect::NeverPromoted => why_never_promoted(own)?,
            Defect::PrimaryUnseen => match Condition::of(from, seen) {
                Condition::Refuses(silence) => format!(
                    "cannot take over gracefully while {from} answers Reeve with an error ({}): mend that first",
                    silence.answer()
                ),
                _ if seen.sighting(from).silence().is_none() => format!(
                    "follows {from}, which is no node of this topology and may be taking writes"
                ),
                _ => format!(
                    "cannot take over gracefully while {from} does not answer: ask for method force"
                ),
            },
            Defect::NoLink => {
                let has_all = primary.is_some_and(|primary| {
                    own.bytes_behind(primary) == 0
                        && are_equal(own.keys, primary.keys)
                        && primary.shares(&link.replid)
                });
                let or = if has_all {
                    ", or ask for method force, since it lacks no write so far"
                } else {
                    ""
                };
                format!("has no replication link to {from}: mend that first{or}")
            }
            Defect::CopiesFormerServer => format!(
                "replicates another server than {from} leads to now: follow the finding `moved_name` first"
            ),
            Defect::Lags => format!(
                "is {} bytes behind {from}, and at most {LAG_AT_MOST} may be left when writes pause: try again when it has caught up",
                own.bytes_behind(primary?)
            ),
            Defect::AnnouncesBorrowedAddress => format!(
                "announces {}, which is not its own address, so that clients and replicas could be sent there: follow its finding `odd_announcement` first",
                borrowed(seen).get(node)?.address
            ),
            Defect::MistakenForAnother => format!(
                "would be told by the Sentinels to follow itself, since {} announces its address: follow the finding `odd_announcement` first",
                mistaken_for(node, seen).first()?
            ),
            Defect::CouldNotServe => could_not_serve(own, primary?)?,
            Defect::RefusesReplicas => refuses_replicas(own, primary?)?,
            Defect::WouldLoseKeys => would_lose_keys(own, primary?)?,
            Defect::CutOffFromVoters => bus_links::why_not_promoted(node, seen)?,
            Defect::Forgotten => format!(
                "is unknown to {}: if it has just joined, try again in some seconds. After a CLUSTER FORGET, wait for a minute and ask for a repair first",
                primary_that_forgot(node, seen)?
            ),
            Defect::BarredFromElections => {
                format!("has `{NO_FAILOVER} yes`, by which only a person promotes it")
            }
            Defect::Empty => "holds no keys, while others have or had some".to_owned(),
            Defect::HasNotKeptKeys => format!("has not kept the keys that {from} has lost"),
            Defect::NeverSynced => {
                format!("has not reached {from} since it was started, and its files may be old")
            }
            Defect::ForeignData => format!("holds the data of {}", link.foreign_source.as_ref()?),
            Defect::CutOffLongBefore => {
                format!("had lost its link to {from} long before that fell silent")
            }
            Defect::MinuteBehind => {
                format!("was more than a minute behind {from} when that fell silent")
            }
            Defect::Chained => {
                format!("replicated {from} through another replica, and may be far behind")
            }
            Defect::WouldEvictLastingKeys => {
                "holds more than its own `maxmemory`, and would evict keys".to_owned()
            }
            Defect::LacksStoredKeys => {
                format!("lacks many of the keys that {from} kept on disk, although it kept up")
            }
            Defect::LacksAppendedKeys => {
                format!("lacks many of the keys in the append-only file of {from}")
            }
            Defect::LacksOldWrites => "lacks data that another replica has long had".to_owned(),
            // The first is worded above, and the others rule nothing out.
            Defect::Unseen
            | Defect::LacksKeysOfOthers
            | Defect::CutOffBeforeOthers
            | Defect::Unelectable
            | Defect::WouldEvict
            | Defect::Unfaithful
            | Defect::LocksClientsOut
            | Defect::PersistsLess => return None,
        })
    }
}
