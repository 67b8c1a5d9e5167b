//! A setting that a server has refused does not stay in the spec, where it would fail every later plan.

use crate::model::Spec;
use crate::model::plan::PlanError;
use crate::observed::Observation;
use crate::steps::configure::has_value;

/// Whether a plan has failed since a node refused a value, or did not take it on.
#[must_use]
pub fn is_refusal_of_setting(error: &PlanError) -> bool {
    error.message.contains("CONFIG SET")
        || error.message.contains("CONFIG parameter")
        || error.code == "no_effect"
}

/// The spec of a failed plan, with the settings of `before` in place of the new ones that the node of its error lacks.
#[must_use]
pub fn without_refused(
    spec: &Spec,
    before: &Spec,
    error: &PlanError,
    seen: &Observation,
) -> Option<Spec> {
    let node = seen.report(error.node.as_ref()?).filter(|node| node.settings_error.is_none())?;
    let kept = |(name, value): (&String, &String)| {
        let earlier = before.settings().get(name);
        let value = match (has_value(node, name, value), earlier == Some(value)) {
            (false, false) => earlier?,
            (false, true) if error.message.contains(name.as_str()) => return None,
            _ => value,
        };
        Some((name.clone(), value.clone()))
    };
    let settings = spec.settings().iter().filter_map(kept).collect();
    (settings != *spec.settings()).then(|| spec.clone().with_settings(settings))
}
