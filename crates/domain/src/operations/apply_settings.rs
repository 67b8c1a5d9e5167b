//! Apply settings to all nodes, and keep them in the spec. Settings that the request does not name
//! stay. A setting often fixes a fault, so the topology need not be healthy unless `how` is given.
//!
//! Settings that servers read only at startup need a rolling restart. They are kept out of the
//! spec: every other plan, even a repair, would try to set them on nodes that lack them, and fail.

use std::borrow::Cow;
use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::members::left_apart;
use super::operation::{Amendment, Context, Operation, StartsFrom, invalid, refuse};
use super::rolling_restart::restarts;
use crate::model::PlanKind;
use crate::model::refusal::Refusal;
use crate::model::spec::settings::takes_restart;
use crate::model::spec::{Spec, setting_names};
use crate::model::topology::{Layout, Topology};
use crate::model::{Address, EventType, RestartMethod, Restarts, Terms, Warning};
use crate::observed::Report;
use crate::observed::topology_state::dead_nodes;
use crate::steps::configure::{has_all, has_value};

/// Give all nodes these settings (`CONFIG SET`), and keep them so. Others stay as they are.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ApplySettingsIntent {
    /// By their names in redis.conf.
    #[schema(example = json!({ "maxmemory": "2gb" }))]
    #[serde(deserialize_with = "setting_names::deserialize")]
    pub settings: BTreeMap<String, String>,
    /// Who restarts nodes for settings that servers read at their start alone, such as `io-threads`, and puts those
    /// into their files: `hook`, your own job, which gets `node.restart_due` by a webhook; or `wait_for_operator`, a
    /// person. Such settings are refused when it is left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, example = "wait_for_operator")]
    pub how: Option<RestartMethod>,
}

impl ApplySettingsIntent {
    /// Refuses settings that may keep a node from starting, or block its shard's writes while it
    /// restarts.
    fn refuse_harmful_restart(&self, context: &Context) -> Result<(), Refusal> {
        let differs = |name: &str, how: Ordering| {
            let number = |all: &BTreeMap<String, String>| all.get(name)?.parse::<i64>().ok();
            let mut present = answering(context).filter_map(|(_, report)| number(&report.settings));
            number(&self.settings).is_some_and(|new| present.any(|now| new.cmp(&now) == how))
        };
        if differs("databases", Ordering::Less) {
            let why = "a server does not start with keys in a database that it lacks: keep at least as many as there are";
            return Err(invalid("/intent/settings/databases", why));
        }
        if differs("min-replicas-to-write", Ordering::Greater) {
            let why = "writes may be refused with it while a replica is restarted: set it afterwards, by itself";
            return Err(invalid("/intent/settings/min-replicas-to-write", why));
        }
        Ok(())
    }

    /// The requested settings that some member lacks and can get only by a restart.
    fn by_restart(&self, context: &Context) -> BTreeMap<String, String> {
        let mut settings = self.settings.clone();
        settings.retain(|name, value| {
            answering(context).any(|(_, report)| {
                takes_restart(name, report.flavor, report.version)
                    && !has_value(report, name, value)
            })
        });
        settings
    }

    /// The spec's settings, overridden by the requested ones.
    fn all_settings(&self, now: &Spec) -> BTreeMap<String, String> {
        let settings = now.settings().iter().chain(&self.settings);
        settings.map(|(name, value)| (name.clone(), value.clone())).collect()
    }
}

impl Operation for ApplySettingsIntent {
    fn starts_from(&self) -> StartsFrom {
        if self.how.is_some() { StartsFrom::Settled } else { StartsFrom::AnyState }
    }

    fn required_webhook_event(&self) -> Option<EventType> {
        (self.how == Some(RestartMethod::Hook)).then_some(EventType::NodeRestartDue)
    }

    /// Adds the requested settings, so that the look reads their current values.
    fn spec_for_look<'a>(&'a self, now: &'a Spec) -> Cow<'a, Spec> {
        Cow::Owned(now.clone().with_settings(self.all_settings(now)))
    }

    fn refuse_impossible(&self, now: &Topology) -> Result<(), Refusal> {
        if self.settings.is_empty() {
            return Err(invalid("/intent/settings", "name at least one setting with its value"));
        }
        if self.how == Some(RestartMethod::Shutdown) {
            let why = "what only starts a node again starts it with the settings that it had: use `hook` or `wait_for_operator`";
            return Err(invalid("/intent/how", why));
        }
        if now.layout == Layout::Gone {
            let why = "the topology is dissolved and has no nodes to set anything on";
            return Err(Refusal::Unsupported(why.to_owned()));
        }
        // This request need not fix invalid settings that are already in the spec.
        let spec = now.spec.clone().with_settings(self.settings.clone());
        let wrong = spec.validate().into_iter().chain(spec.new_faults(Some(&now.spec)));
        let wrong = wrong.filter(|error| error.pointer.starts_with("/settings"));
        refuse(wrong.map(|error| error.under("/intent")).collect(), Refusal::Invalid)
    }

    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let Context { now, seen, .. } = *context;
        self.refuse_impossible(now)?;
        let mut settings = self.all_settings(&now.spec);
        // Keep startup-only settings out even if all members have the value: a node that joins
        // later may not.
        settings.retain(|name, _| {
            now.spec.settings().contains_key(name)
                || !answering(context).any(|(_, r)| takes_restart(name, r.flavor, r.version))
        });
        let apart = dead_nodes(&now.spec, &now.layout, seen);
        let former_settings = present_settings(&self.settings, context);
        let mut warnings: Vec<_> =
            apart.iter().map(|node| left_apart(node, &context.now.layout)).collect();
        warnings
            .extend(self.settings.keys().filter_map(|name| uneven_setting(name, &former_settings)));
        let mut terms = Terms { apart, former_settings, ..Terms::default() };
        let by_restart = self.by_restart(context);
        if let Some(name) = by_restart.keys().next() {
            let Some(how) = self.how else {
                let why = format!(
                    "servers read {name} at their start alone: say with `how` who restarts them with it, `hook` or `wait_for_operator`"
                );
                return Err(invalid("/intent/how", why));
            };
            self.refuse_harmful_restart(context)?;
            let mut nodes: BTreeSet<Address> = now.layout.members().into_iter().cloned().collect();
            nodes.retain(|node| {
                !terms.apart.contains(node)
                    && seen.report(node).is_none_or(|report| !has_all(report, &by_restart))
            });
            let (restarts, more) = restarts(&nodes, how, &terms.apart, context)?;
            warnings
                .extend(more.into_iter().chain(by_restart.keys().map(|name| not_in_spec(name))));
            settings.retain(|name, _| !by_restart.contains_key(name));
            terms.kind = PlanKind::Restart(Restarts { settings: by_restart, ..restarts });
        }
        let spec = Some(now.spec.clone().with_settings(settings));
        Ok(Amendment { spec, layout: now.layout.clone(), terms, warnings })
    }
}

/// The members that answer.
pub(super) fn answering<'a>(
    context: &Context<'a>,
) -> impl Iterator<Item = (&'a Address, &'a Report)> {
    let Context { now, seen, .. } = *context;
    now.layout.members().into_iter().filter_map(move |node| Some((node, seen.report(node)?)))
}

/// Each member's current values of these settings.
pub(super) fn present_settings(
    named: &BTreeMap<String, String>,
    context: &Context,
) -> BTreeMap<Address, BTreeMap<String, String>> {
    let of = |(node, report): (&Address, &Report)| {
        let mut settings = report.settings.clone();
        settings.retain(|name, _| named.contains_key(name));
        (!settings.is_empty()).then(|| (node.clone(), settings))
    };
    answering(context).filter_map(of).collect()
}

fn uneven_setting(
    name: &str,
    former: &BTreeMap<Address, BTreeMap<String, String>>,
) -> Option<Warning> {
    let mut values = former.iter().filter_map(|(node, all)| Some((node, all.get(name)?)));
    let (first, value) = values.next()?;
    let (second, other) = values.find(|(_, other)| *other != value)?;
    let message = format!(
        "{name} is `{value}` on {first} and `{other}` on {second}: this change ends that difference. If it is part of a rollout that is undone, all nodes get `{value}`"
    );
    Some(Warning::new("settings_differ", message))
}

fn not_in_spec(name: &str) -> Warning {
    let message = format!(
        "the spec will not name {name}, which Reeve cannot set: start nodes that join later with it"
    );
    Warning::new("not_in_spec", message)
}
