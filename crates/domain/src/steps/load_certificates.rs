//! Makes one node load its TLS files. Setting any of their paths, even to its current value,
//! reloads all of them.
//!
//! Open connections are unaffected, so only new ones show whether the node is still trusted. A mark
//! records that they succeeded, for as long as the plan needs it.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, new_mark, seen_or_wait};
use super::command::{Command, Verb};
use super::configure::{has_all, has_value};
use crate::Timestamp;
use crate::model::hazard;
use crate::model::spec::settings::CLIENT_CERT_FILE;
use crate::model::{Address, Hazard, HazardKind, Warning};
use crate::observed::contact::Contact;
use crate::observed::marks::CertificatesLoadedMark;
use crate::observed::{Mark, MarkKind, Observation, Report};

pub const CERT_FILE: &str = "tls-cert-file";
pub const KEY_FILE: &str = "tls-key-file";
pub const CA_FILE: &str = "tls-ca-cert-file";
const TLS_REPLICATION: &str = "tls-replication";
const SERVES_STALE: &str = "replica-serve-stale-data";
/// What a look has to read for this step.
pub const SETTINGS: [&str; 6] =
    [CERT_FILE, KEY_FILE, CA_FILE, CLIENT_CERT_FILE, TLS_REPLICATION, SERVES_STALE];

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LoadCertificates {
    pub node: Address,
    /// Identifies the certificate change that this step belongs to.
    pub asked_at: Timestamp,
    /// Paths by setting name; empty to reload the current files.
    pub files: BTreeMap<String, String>,
    /// What those settings were before.
    pub former_files: BTreeMap<String, String>,
    /// The expiry of the certificate being replaced.
    pub former_end: Option<Timestamp>,
}

/// The replica to reconnect to its primary, to test that the node and its shard still trust each
/// other. `None` if clients would be refused meanwhile.
///
/// A link that is down is tested in the primary's step, which comes last: new files on either end
/// may fix it. So is a link to a primary whose certificate or authority has expired.
#[must_use]
pub fn link_to_try<'a>(node: &Address, seen: &'a Observation) -> Option<&'a Address> {
    let links = seen.nodes.keys().filter_map(|replica| {
        let report = seen.report(replica)?;
        let (primary, is_up) = (report.replication.primary.as_ref()?, report.replication.link_up);
        let is_its =
            primary == node || (replica == node && is_up && !has_expired(seen.report(primary)?));
        let is_needed = has_value(report, SERVES_STALE, "no") || needs_all(seen.report(primary)?);
        let is_free = !is_up || !is_needed;
        (is_its && is_free && has_value(report, TLS_REPLICATION, "yes")).then_some((is_up, replica))
    });
    links.min().map(|(_, replica)| replica)
}

/// Continues a sentence that begins with "its certificate".
pub const REFUSED_BY_BUS: &str = "does not allow `clientAuth`, which the cluster bus demands of every new connection whatever `tls-auth-clients` says: use one that does, or set `tls-client-cert-file` and `tls-client-key-file`";

/// Whether other cluster nodes refuse the certificate in this `contact` of the node.
#[must_use]
pub fn is_refused_by_bus(node: &Report, contact: Option<&Contact>) -> bool {
    node.cluster_enabled
        && has_value(node, CLIENT_CERT_FILE, "")
        && contact.is_some_and(|contact| contact.tls_cluster && contact.server_only_certificate)
}

fn has_expired(report: &Report) -> bool {
    [report.certificate_ends, report.authority_ends]
        .into_iter()
        .flatten()
        .any(|end| end <= report.observed_at)
}

/// Whether a primary would refuse writes with one replica less.
fn needs_all(primary: &Report) -> bool {
    let least = primary.least_replicas().map(u64::from);
    least.is_some_and(|least| least > 0 && primary.statistics.good_replicas <= Some(least))
}

impl LoadCertificates {
    /// The command that loads the files.
    #[must_use]
    pub fn load(&self, report: &Report) -> Verb {
        let mut files = self.files.clone();
        if files.is_empty() {
            files.extend(report.settings.get(CERT_FILE).map(|now| (CERT_FILE.into(), now.clone())));
        }
        Verb::ConfigSetTogether(files)
    }

    /// The command that restores the former paths, if they differ.
    #[must_use]
    pub fn way_back(&self) -> Option<Verb> {
        let are_others = !self.former_files.is_empty() && self.former_files != self.files;
        are_others.then(|| Verb::ConfigSetTogether(self.former_files.clone()))
    }

    /// Warns if a new connection still shows the old expiry.
    #[must_use]
    pub fn not_renewed(&self, report: &Report) -> Option<Warning> {
        let ends = report.certificate_ends.filter(|ends| Some(*ends) == self.former_end)?;
        let message = format!(
            "the certificate of {} ends at {} as before: see whether the new one is on its machine",
            self.node,
            ends.format("%Y-%m-%d %H:%M UTC")
        );
        Some(Warning::new("not_renewed", message))
    }

    fn loaded(&self) -> Mark {
        let loaded = CertificatesLoadedMark { asked_at: self.asked_at };
        Mark { node: self.node.clone(), what: MarkKind::CertificatesLoaded(loaded) }
    }
}

impl Action for LoadCertificates {
    fn title(&self) -> String {
        let paths: Vec<&str> = self.files.values().map(String::as_str).collect();
        match paths.as_slice() {
            [] => format!("Have {} load its certificates again", self.node),
            paths => format!("Have {} load {}", self.node, paths.join(" and ")),
        }
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.node.clone()]
    }

    fn hazards(&self) -> Vec<Hazard> {
        if self.way_back().is_some() {
            return vec![];
        }
        let why = format!(
            "{} has no former files to go back to: if the new ones are not trusted, new clients fail there until you mend them",
            self.node
        );
        vec![self.hazard(hazard::outage(&self.node), HazardKind::Outage, why)]
    }

    fn check(&self, seen: &Observation) -> Check {
        let report = seen_or_wait(&self.node, seen)?;
        let is_done = seen.marks.contains(&self.loaded()) && has_all(report, &self.files);
        if is_done {
            return Ok(Readiness::Done);
        }
        // A replica's new files cannot be tested while its primary is unreachable.
        let primary = report.replication.primary.as_ref().filter(|_| report.replication.link_up);
        if let Some(primary) = primary.filter(|primary| seen.nodes.contains_key(*primary)) {
            seen_or_wait(primary, seen)?;
        }
        Ok(Readiness::Ready)
    }

    fn change(&self, world: &mut Observation) {
        if let Some(report) = world.report_mut(&self.node) {
            report.settings.extend(self.files.clone());
        }
    }

    fn commands(&self, seen: &Observation) -> Vec<Command> {
        let load = seen.report(&self.node).map(|r| Command::new(&self.node, self.load(r)));
        let link = link_to_try(&self.node, seen);
        load.into_iter().chain(link.map(|r| Command::new(r, Verb::DropPrimaryLink))).collect()
    }

    fn marks(&self, seen: &Observation) -> Vec<Mark> {
        let unwritten = new_mark(&self.node, MarkKind::Unwritten, seen);
        unwritten.filter(|_| !self.files.is_empty()).into_iter().collect()
    }

    fn marks_on_success(&self, _seen: &Observation) -> Vec<Mark> {
        vec![self.loaded()]
    }
}
