//! What witnesses report about a primary that does not answer its keeper.

use chrono::TimeDelta;

use super::case_file::{Says, Statement};
use crate::Timestamp;
use crate::model::Address;
use crate::observed::nodes::condition::{Link, link, max_ping_gap};
use crate::observed::report::OUTDATED_AFTER_SECONDS;
use crate::observed::{Observation, Report, Sighting, Silence};

/// A replica whose link broke this long before the primary went silent does not count as a witness.
const APART: TimeDelta = TimeDelta::seconds(OUTDATED_AFTER_SECONDS as i64);

/// What another instance saw when it was asked to look.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Testimony {
    /// The instance, by its host and process.
    pub by: String,
    pub saw: Sight,
    pub at: Timestamp,
}

/// The outcome of trying to reach a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Sight {
    /// It answered, if only with an error.
    Answer,
    /// The connection was refused.
    Refusal,
    Silence,
}

impl Sight {
    pub const ALL: [Self; 3] = [Self::Answer, Self::Refusal, Self::Silence];

    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Answer => "answer",
            Self::Refusal => "refusal",
            Self::Silence => "silence",
        }
    }

    #[must_use]
    pub fn parse(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|sight| sight.as_str() == name)
    }
}

impl From<&Testimony> for Statement {
    fn from(testimony: &Testimony) -> Self {
        let (saw, says) = match testimony.saw {
            Sight::Answer => ("gets an answer from it", Says::Alive),
            Sight::Refusal => ("finds nothing that listens there", Says::Dead),
            Sight::Silence => ("gets no answer from it", Says::Dead),
        };
        Self { by: testimony.by.clone(), saw: saw.to_owned(), says, at: testimony.at }
    }
}

/// The keeper's own statement about the suspect.
#[must_use]
pub fn of_keeper(me: &str, suspect: &Address, seen: &Observation, now: Timestamp) -> Statement {
    let (saw, says) = match seen.sighting(suspect) {
        Sighting::Seen(report) if report.loading => {
            ("sees it load its data".to_owned(), Says::Alive)
        }
        Sighting::Seen(_) => ("gets an answer from it".to_owned(), Says::Alive),
        Sighting::Silent(silence) if silence.is_answer() => {
            (format!("gets an error from it ({})", silence.answer()), Says::Alive)
        }
        Sighting::Silent(Silence { timed_out: true, message, .. }) => {
            (format!("gets no answer from it ({message})"), Says::Dead)
        }
        Sighting::Silent(Silence { message, .. }) => {
            (format!("cannot connect to it ({message})"), Says::Dead)
        }
        Sighting::Unknown => ("has not asked it".to_owned(), Says::Nothing),
    };
    Statement { by: me.to_owned(), saw, says, at: now }
}

/// The keeper's statement about a suspect that has restarted as a replica.
#[must_use]
pub fn of_restart(me: &str, now: Timestamp) -> Statement {
    let saw = "sees that it has restarted as a replica, and takes no writes".to_owned();
    Statement { by: me.to_owned(), saw, says: Says::Dead, at: now }
}

/// The keeper's statement about a suspect that has restarted without its keys.
#[must_use]
pub fn of_emptying(me: &str, now: Timestamp) -> Statement {
    let saw = "sees that it has restarted without its keys".to_owned();
    Statement { by: me.to_owned(), saw, says: Says::Dead, at: now }
}

/// Whether a replica had lost its link long before its primary was last seen alive.
#[must_use]
pub fn lost_link_long_before(replica: &Report, alive_at: Timestamp) -> bool {
    let down = replica.replication.link_down_seconds.and_then(|s| s.try_into().ok());
    let down = down.and_then(TimeDelta::try_seconds);
    down.is_some_and(|down| replica.observed_at - down + APART < alive_at)
}

/// The statements of the suspect's replicas, cluster peers and Sentinels. The suspect was last seen
/// at `alive_at`.
#[must_use]
pub fn of_nodes(
    suspect: &Address,
    since: Timestamp,
    alive_at: Timestamp,
    seen: &Observation,
) -> Vec<Statement> {
    let others = seen.nodes.keys().filter(|node| *node != suspect);
    let statement = |node: &Address| {
        let report = seen.report(node)?;
        let gap = u64::from(max_ping_gap(&report.settings));
        let quiet = report.replication.last_io_seconds.filter(|seconds| *seconds > gap);
        let (saw, says) = match (link(report, suspect, since, seen)?, quiet) {
            (Link::Used, _) => ("hears from it".to_owned(), Says::Alive),
            (Link::Lost, _)
                if report.cluster.is_none() && lost_link_long_before(report, alive_at) =>
            {
                ("had lost its connection to it long before".to_owned(), Says::Nothing)
            }
            (Link::Lost, _) => ("has lost its connection to it".to_owned(), Says::Dead),
            (Link::Open, Some(seconds)) => {
                (format!("has heard nothing from it for {seconds} s"), Says::Dead)
            }
            (Link::Open, None) => ("is still connected to it".to_owned(), Says::Nothing),
        };
        Some(Statement { by: node.to_string(), saw, says, at: report.observed_at })
    };
    others.filter_map(statement).collect()
}
