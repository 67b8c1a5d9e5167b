//! Rotate the certificates of all data nodes without a restart. The operator installs the files;
//! Reeve has the nodes load them one at a time.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::apply_settings::{answering, present_settings};
use super::members::left_apart;
use super::operation::{Amendment, Context, Operation, StartsFrom, invalid, nodes_unfit, refuse};
use crate::model::PlanKind;
use crate::model::plan_kind::CertificateChange;
use crate::model::{Address, FieldError, Layout, Refusal, Terms, Topology, Warning};
use crate::observed::topology_state::dead_nodes;
use crate::observed::{Observation, Report};
use crate::steps::load_certificates::{CA_FILE, CERT_FILE, KEY_FILE, link_to_try};

const LONGEST_PATH: usize = 4096;

/// Have the data nodes load certificates that you put on their machines, one node at a time. Without any path each reads
/// its present files again. With other paths, a node that is not trusted afterwards gets its former files back.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RotateCertificatesIntent {
    /// Where each node has its new certificate.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 4096, example = "/etc/redis/tls/2/node.crt")]
    pub cert_file: Option<String>,
    /// Where each node has the key of that, if it is another one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 4096, example = "/etc/redis/tls/2/node.key")]
    pub key_file: Option<String>,
    /// In place of those: where each node has the authorities that it is to trust.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(min_length = 1, max_length = 4096)]
    pub ca_file: Option<String>,
}

impl RotateCertificatesIntent {
    /// The request for these paths, keyed by setting name.
    #[must_use]
    pub fn to(files: &BTreeMap<String, String>) -> Self {
        let [cert_file, key_file, ca_file] =
            [CERT_FILE, KEY_FILE, CA_FILE].map(|name| files.get(name).cloned());
        Self { cert_file, key_file, ca_file }
    }

    /// The field, the setting and the path of each file that is named.
    fn named(&self) -> impl Iterator<Item = (&str, &str, &String)> {
        let all = [
            ("/intent/cert_file", CERT_FILE, &self.cert_file),
            ("/intent/key_file", KEY_FILE, &self.key_file),
            ("/intent/ca_file", CA_FILE, &self.ca_file),
        ];
        all.into_iter().filter_map(|(field, name, path)| Some((field, name, path.as_ref()?)))
    }

    /// Whether a node has these paths, as far as it shows its own.
    #[must_use]
    pub fn agrees_with(&self, report: &Report) -> bool {
        self.named().all(|(_, name, path)| report.settings.get(name).is_none_or(|own| own == path))
    }

    /// Why a node cannot load the files, if so.
    fn obstacle(&self, node: &Address, seen: &Observation) -> Option<FieldError> {
        let why = match seen.report(node) {
            None => {
                "does not answer: bring it back first. If its certificate has expired, see /docs/errors/certificate_refused"
            }
            Some(report) if report.settings.get(CERT_FILE).is_none_or(String::is_empty) => {
                "shows no tls-cert-file: let Reeve use CONFIG GET there, or renew the certificate where TLS ends"
            }
            Some(report) if report.version.major < 7 && self.key_file.is_some() => {
                "cannot change two paths at once before version 7.0: put the new files in the place of the old ones and name none, or keep the key and name `cert_file` alone"
            }
            Some(_) => return None,
        };
        Some(FieldError::new("/intent", format!("{node} {why}")))
    }
}

impl Operation for RotateCertificatesIntent {
    /// New certificates may be the fix for an unhealthy topology.
    fn starts_from(&self) -> StartsFrom {
        StartsFrom::AnyState
    }

    fn refuse_impossible(&self, now: &Topology) -> Result<(), Refusal> {
        if now.layout == Layout::Gone || now.spec.tls().is_none() {
            let why =
                "rotate_certificates is for topologies that have members, and `tls` in their spec";
            return Err(Refusal::Unsupported(why.to_owned()));
        }
        if self.key_file.is_some() && self.cert_file.is_none() {
            return Err(invalid(
                "/intent/cert_file",
                "name the certificate that the key belongs to",
            ));
        }
        if self.ca_file.is_some() && self.cert_file.is_some() {
            let why = "everybody has to trust an authority before the first node shows what it signed: ask with `ca_file` alone first, then with `cert_file`";
            return Err(invalid("/intent/ca_file", why));
        }
        for (field, name, path) in self.named() {
            if path.is_empty() || path.len() > LONGEST_PATH || path.contains(char::is_control) {
                let why = "name a file on the nodes' machines, such as /etc/redis/tls/node.crt, and not its content";
                return Err(invalid(field, why));
            }
            if now.spec.settings().get(name).is_some_and(|wanted| wanted != path) {
                let why = format!(
                    "the spec has another {name}, which the next plan would set again: take it out of `settings` first"
                );
                return Err(invalid(field, why));
            }
        }
        Ok(())
    }

    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let Context { now, seen, .. } = *context;
        self.refuse_impossible(now)?;
        let apart = dead_nodes(&now.spec, &now.layout, seen);
        let nodes = now.layout.members().into_iter().filter(|node| !apart.contains(*node));
        refuse(nodes.filter_map(|node| self.obstacle(node, seen)).collect(), nodes_unfit)?;
        let files = self.named().map(|(_, name, path)| (name.to_owned(), path.clone())).collect();
        let former_settings = present_settings(&files, context);
        let mut warnings: Vec<_> =
            apart.iter().map(|node| left_apart(node, &context.now.layout)).collect();
        if files.is_empty() || former_settings.values().any(|former| *former == files) {
            let message = "nodes read the same paths again: the first one that is not trusted then ends the plan, and takes no new connections until its files are mended. With other paths it would get its former files back";
            warnings.push(Warning::new("one_way", message));
        }
        warnings.extend(unverified(context));
        let replaced = answering(context).filter(|_| self.ca_file.is_none());
        let former_ends =
            replaced.filter_map(|(node, r)| Some((node.clone(), r.certificate_ends?))).collect();
        let asked_at = answering(context).map(|(_, r)| r.observed_at).max().unwrap_or_default();
        let change = Box::new(CertificateChange { asked_at, files, former_ends });
        let terms = Terms {
            kind: PlanKind::LoadCertificates(change),
            apart,
            former_settings,
            ..Terms::default()
        };
        Ok(Amendment { spec: None, layout: now.layout.clone(), terms, warnings })
    }
}

/// Warns of connections for which the plan cannot verify that the certificates are trusted.
fn unverified(context: &Context) -> Vec<Warning> {
    let mut warnings = Vec::new();
    if context.now.layout.has_sentinels() {
        let message = "Sentinels read their files at their start alone: restart them for new ones (rolling_restart with `nodes`). They have to trust a new authority before data nodes show what it signed";
        warnings.push(Warning::new("sentinels_unchanged", message));
    }
    let is_tried = answering(context).any(|(node, _)| link_to_try(node, context.seen).is_some());
    if !is_tried && answering(context).count() > 1 {
        let message = "it is not tried whether the nodes trust each other afterwards: no replica follows by TLS that could connect anew without clients being refused meanwhile";
        warnings.push(Warning::new("links_not_tried", message));
    }
    warnings
}
