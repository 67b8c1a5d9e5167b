//! What a failure does, in one sentence that a person can check.

use super::damage::{Damage, Prepared};
use super::deployment::Electors;
use super::failure::Failure;
use crate::model::text::list;

/// `hits_nothing` means that the failure affects no node of the deployment.
pub(crate) fn explain(
    prepared: &Prepared,
    failure: &Failure,
    hits_nothing: bool,
    damage: &Damage,
) -> String {
    let Subject { name, holds } = Subject::of(failure);
    let explanation = Explanation { prepared, damage, hits_nothing, name, holds };
    let refused = explanation.refused_writes() + &explanation.unwritable_successors();
    explanation.outcome() + &refused + &explanation.present_outage()
}

struct Explanation<'a> {
    prepared: &'a Prepared<'a>,
    damage: &'a Damage,
    hits_nothing: bool,
    /// What fails, such as `zone a`.
    name: String,
    /// `holds`, or `hold` where more than one thing fails.
    holds: &'static str,
}

impl Explanation<'_> {
    fn outcome(&self) -> String {
        match self.prepared.electors {
            Electors::Primaries => self.of_cluster(),
            Electors::Sentinels { .. } => {
                let voters = self.voters("Sentinel");
                let unwatched = if self.damage.voters_left < self.prepared.voters_needed() {
                    format!("; {voters}, so the next loss of a primary goes unanswered")
                } else {
                    String::new()
                };
                let blank = self.blank_successor().filter(|_| self.damage.can_promote);
                let then = if let Some(blank) = blank {
                    blank
                } else if !self.damage.without_candidate.is_empty() {
                    "the replicas that are left have `replica-priority` 0 or do not replicate their primary directly, or the Sentinels cannot reach or log in to the one that they would choose, so none can be expected to take over"
                        .to_owned()
                } else if self.damage.can_promote {
                    format!("{voters}, so a replica takes over")
                } else {
                    format!(
                        "{voters}, so no replica is promoted until more Sentinels can vote or somebody asks for a failover with method force"
                    )
                };
                self.of_single_shard(&unwatched, &then)
            }
            Electors::Nobody { is_automatic: true }
                if !self.damage.without_candidate.is_empty() =>
            {
                let then = "all replicas that are left have `replica-priority` 0 or `replica-announced no`, or do not replicate their primary directly, so Reeve promotes none, and writes fail until somebody steps in";
                self.of_single_shard("", then)
            }
            Electors::Nobody { is_automatic: true } if self.damage.can_promote => {
                self.of_single_shard("", "Reeve promotes a replica, as failover.mode auto allows")
            }
            Electors::Nobody { is_automatic: true } => {
                let then = "its whole zone is lost with it. If that falls silent, Reeve cannot tell whether it is cut off itself, since fewer than two other zones answer, and promotes nobody; it does if connections are refused";
                self.of_single_shard("", then)
            }
            Electors::Nobody { is_automatic: false } => {
                let then = "nothing promotes a replica by itself in replication mode, so writes fail until somebody asks for a failover with method force";
                self.of_single_shard("", then)
            }
        }
    }

    fn present_outage(&self) -> String {
        let down = self.prepared.down_already();
        if down.is_empty() {
            return String::new();
        }
        format!("; but no primary of {} answers even now", self.shards(&down))
    }

    /// Names the shards at these positions: `shard 0`, `shards 0 and 1`.
    fn shards(&self, positions: &[usize]) -> String {
        let name = |position: &usize| self.prepared.shards[*position].index.to_string();
        let names: Vec<String> = positions.iter().map(name).collect();
        format!("{} {}", if names.len() == 1 { "shard" } else { "shards" }, list(&names))
    }

    fn refused_writes(&self) -> String {
        let refusing = &self.damage.refusing_writes;
        if refusing.is_empty() {
            return String::new();
        }
        let whom = match self.prepared.electors {
            Electors::Primaries => format!("{} then", self.shards(refusing)),
            Electors::Sentinels { .. } | Electors::Nobody { .. } => "the primary then".to_owned(),
        };
        format!(
            "; {whom} {} fewer replicas than min-replicas-to-write asks for, so writes are refused until one is back",
            if refusing.len() == 1 { "has" } else { "have" }
        )
    }

    fn unwritable_successors(&self) -> String {
        if self.damage.with_unwritable.is_empty() {
            return String::new();
        }
        format!(
            "; but in {} a replica may take over that is full or cannot write its files, and refuses writes then (see `unfit_replica`)",
            self.shards(&self.damage.with_unwritable)
        )
    }

    /// `2 of 3 Sentinels are left and 2 are needed`.
    fn voters(&self, noun: &str) -> String {
        let is = |count: usize| if count == 1 { "is" } else { "are" };
        let (left, needed) = (self.damage.voters_left, self.prepared.voters_needed());
        format!(
            "{left} of {} {noun}s {} left and {needed} {} needed",
            self.prepared.voters,
            is(left),
            is(needed),
        )
    }

    /// Whether the loss of a primary is only assumed, because its shard's primary is unknown.
    fn is_uncertain(&self) -> bool {
        let shards = self.prepared.shards;
        self.damage.without_primary.iter().any(|&shard| shards[shard].known_primary().is_none())
    }

    /// For single-shard modes. Appends `unwatched` if the primary survives, `then` if it is lost.
    fn of_single_shard(&self, unwatched: &str, then: &str) -> String {
        let Self { damage, name, holds, .. } = self;
        if self.hits_nothing {
            return format!("{name} {holds} no node of this topology");
        }
        if !damage.emptied.is_empty() {
            return format!(
                "{name} {holds} every node that has the data, which is not served until one is back"
            );
        }
        if !damage.without_primary.is_empty() {
            let holds = if self.is_uncertain() { "may hold" } else { self.holds };
            return format!("{name} {holds} the primary; {then}");
        }
        if !self.prepared.down_already().is_empty() {
            return format!("{name} {holds} no primary");
        }
        if damage.fewer_replicas.is_empty() {
            return format!("{name} {holds} only Sentinels; the primary is left{unwatched}");
        }
        format!("{name} {holds} no primary, only replicas; the primary is left{unwatched}")
    }

    fn of_cluster(&self) -> String {
        let Self { damage, name, holds, .. } = self;
        if self.prepared.voters == 0 {
            return String::from(
                "no shard owns slots, so there are no voters and nothing is served",
            );
        }
        if self.hits_nothing {
            return format!("{name} {holds} no member of any shard");
        }
        if !damage.emptied.is_empty() {
            return self.of_emptied_shards();
        }
        if damage.without_primary.is_empty() {
            return self.of_replicas();
        }
        let holds = if self.is_uncertain() { "may hold" } else { self.holds };
        if damage.can_promote && !damage.without_candidate.is_empty() {
            return format!("{name} {holds} {}; {}", self.lost_primaries(), self.barred());
        }
        let then = match (damage.can_promote, damage.without_primary.len()) {
            (true, 1) => "so a replica takes over",
            (true, _) => "so a replica of each takes over",
            (false, _) => "so no replica is promoted and the whole cluster goes down",
        };
        format!("{name} {holds} {}; {}, {then}", self.lost_primaries(), self.voters("voter"))
    }

    /// What happens if a shard that loses its primary would elect a replica without the data.
    fn blank_successor(&self) -> Option<String> {
        let mut shards = self.damage.without_candidate.iter().map(|at| &self.prepared.shards[*at]);
        let blank = shards.find_map(|shard| shard.blank_successor.as_ref())?;
        Some(format!(
            "unless {blank} fails too, it may be promoted although it is no replica of the primary, and the data is lost"
        ))
    }

    /// For cluster shards with enough voters but no electable replica.
    fn barred(&self) -> String {
        if let Some(blank) = self.blank_successor() {
            return blank;
        }
        format!(
            "all replicas that are left in {} have `cluster-replica-no-failover`, do not replicate their primary, or would get too few votes, so none is promoted there",
            self.shards(&self.damage.without_candidate)
        )
    }

    /// `the primaries of shards 0 and 1`.
    fn lost_primaries(&self) -> String {
        let of = &self.damage.without_primary;
        let noun = if of.len() == 1 { "the primary of" } else { "the primaries of" };
        format!("{noun} {}", self.shards(of))
    }

    /// For a cluster that loses no primary.
    fn of_replicas(&self) -> String {
        let Self { damage, name, holds, .. } = self;
        let (hit, votes) = (self.shards(&damage.fewer_replicas), self.voters("voter"));
        if damage.fewer_replicas.is_empty() {
            format!("{name} {holds} members of shards without slots alone, so no key is lost")
        } else if !damage.can_promote {
            format!(
                "{name} {holds} no primary that answers, only members of {hit}; {votes}, so the whole cluster stays down"
            )
        } else if damage.voters_left < self.prepared.voters {
            format!("{name} {holds} no primary that answers, only members of {hit}; {votes}")
        } else {
            format!("{name} {holds} no primary, only replicas of {hit}; all primaries are left")
        }
    }

    /// For a cluster that loses whole shards.
    fn of_emptied_shards(&self) -> String {
        let Self { damage, name, holds, .. } = self;
        let votes = self.voters("voter");
        let maybe = if self.is_uncertain() { "perhaps " } else { "" };
        let primaries = self.lost_primaries();
        let also = match (damage.without_primary.as_slice(), damage.can_promote) {
            ([], true) => String::new(),
            ([], false) => format!("; {votes}, so the whole cluster goes down"),
            (_, true) if !damage.without_candidate.is_empty() => {
                format!(", and {maybe}{primaries}; {}", self.barred())
            }
            (_, true) => {
                format!(", and {maybe}{primaries}; {votes}, so replicas take over there")
            }
            (_, false) => format!(
                ", and {maybe}{primaries}; {votes}, so no replica is promoted and the whole cluster goes down"
            ),
        };
        let slots = self.prepared.slots(&damage.emptied);
        format!(
            "{name} {holds} every member of {}, whose {slots} {} not served until one is back (nor is the rest, unless cluster-require-full-coverage is no){also}",
            self.shards(&damage.emptied),
            if slots == 1 { "slot is" } else { "slots are" },
        )
    }
}

/// The subject of the sentence (what fails) and the matching verb form.
struct Subject {
    name: String,
    holds: &'static str,
}

impl Subject {
    fn of(failure: &Failure) -> Self {
        let Failure { nodes, hosts, zones } = failure;
        let named = |noun: &str, names: &[String]| {
            let plural = if names.len() == 1 { "" } else { "s" };
            (!names.is_empty()).then(|| format!("{noun}{plural} {}", list(names)))
        };
        let nodes: Vec<String> = nodes.iter().map(ToString::to_string).collect();
        let all = [named("zone", zones), named("host", hosts), named("node", &nodes)];
        let all: Vec<String> = all.into_iter().flatten().collect();
        match zones.len() + hosts.len() + nodes.len() {
            0 => Self { name: String::from("nothing"), holds: "holds" },
            1 => Self { name: list(&all), holds: "holds" },
            _ => Self { name: list(&all), holds: "hold" },
        }
    }
}
