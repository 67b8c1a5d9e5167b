//! The recovery options offered when a change is refused because the topology is not in its wanted
//! state.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::id::PlanId;

/// A way out of an unsettled state.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Offer {
    pub offer: OfferKind,
    /// What it would do, and how to ask for it.
    pub detail: String,
    /// What `detail` names: the plan to retry, or the version to go back to.
    #[serde(skip)]
    pub plan: Option<PlanId>,
    #[serde(skip)]
    pub version: Option<i32>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum OfferKind {
    /// Go on with the plan that ended without success.
    Retry,
    /// Make the nodes as the current version wants them.
    Repair,
    /// Go back to the version before.
    Revert,
    /// Want what is seen.
    AcceptDrift,
}

/// What the offers depend on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Circumstances<'a> {
    /// Whether the topology's create plan has succeeded.
    pub created: bool,
    /// Whether the topology is dissolved in its current version.
    pub gone: bool,
    /// The last plan and its intent's kind, if that failed or was cancelled.
    pub unfinished: Option<(PlanId, &'a str)>,
    /// The version before the current one.
    pub parent: Option<i32>,
    /// Whether nodes remain that an earlier plan should have removed.
    pub has_leavers: bool,
    /// Whether the current version is blocked by something that a repair cannot fix.
    pub blocked: bool,
    /// Whether the nodes are in a state that only a repair takes on, such as slots that somebody else left half-way.
    pub needs_repair: bool,
    /// Whether the observed state could become the wanted one: `accept_drift::amend` does not
    /// refuse, and takes in no Sentinels of another deployment.
    pub acceptable: bool,
}

/// The available options, starting with those that keep the wanted state.
#[must_use]
pub fn offers(circumstances: &Circumstances) -> Vec<Offer> {
    let Circumstances {
        created,
        gone,
        unfinished,
        parent,
        has_leavers,
        blocked,
        needs_repair,
        acceptable,
    } = *circumstances;
    let offer = |offer, detail: String| Offer { offer, detail, plan: None, version: None };
    let retry = unfinished.map(|(plan, kind)| {
        let detail = format!(
            "POST /v1/plans/{plan}/retry goes on with the {kind} plan that did not succeed"
        );
        Offer { plan: Some(plan), ..offer(OfferKind::Retry, detail) }
    });
    let repair = (created && !gone && !blocked).then(|| {
        let detail = "a plan with {\"intent\": {\"kind\": \"repair\"}} makes the nodes as the current version wants them";
        offer(OfferKind::Repair, detail.to_owned())
    });
    // If the current version was once reached, whatever blocks it now also blocks its parent.
    let could_help = gone || (!needs_repair && (!blocked || has_leavers || unfinished.is_some()));
    let revert = parent.filter(|version| created && could_help && *version >= 1).map(|version| {
        let detail = format!("a plan with {{\"intent\": {{\"kind\": \"revert\", \"version\": {version}}}}} goes back to version {version}, which undoes the last change");
        Offer { version: Some(version), ..offer(OfferKind::Revert, detail) }
    });
    let accept = (created && !gone && acceptable).then(|| {
        let detail = "a plan with {\"intent\": {\"kind\": \"accept_drift\"}} makes what is seen the wanted topology";
        offer(OfferKind::AcceptDrift, detail.to_owned())
    });
    [retry, repair, revert, accept].into_iter().flatten().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const DRIFTED: Circumstances = Circumstances {
        created: true,
        gone: false,
        unfinished: None,
        parent: None,
        has_leavers: false,
        blocked: false,
        needs_repair: false,
        acceptable: true,
    };

    fn kinds(circumstances: &Circumstances) -> Vec<OfferKind> {
        offers(circumstances).into_iter().map(|o| o.offer).collect()
    }

    #[test]
    fn offers_fit_what_happened() {
        use OfferKind::{AcceptDrift, Repair, Retry, Revert};
        let plan = PlanId(uuid::Uuid::nil());
        assert_eq!(kinds(&DRIFTED), [Repair, AcceptDrift]);
        let failed =
            Circumstances { unfinished: Some((plan, "dissolve")), parent: Some(1), ..DRIFTED };
        assert_eq!(kinds(&Circumstances { gone: true, ..failed }), [Retry, Revert]);
        assert_eq!(kinds(&Circumstances { blocked: true, ..failed }), [Retry, Revert, AcceptDrift]);
        assert_eq!(
            kinds(&Circumstances { blocked: true, parent: Some(1), ..DRIFTED }),
            [AcceptDrift]
        );
        let half_way = Circumstances { needs_repair: true, parent: Some(1), ..DRIFTED };
        assert_eq!(kinds(&half_way), [Repair, AcceptDrift]);
        assert!(!kinds(&Circumstances { needs_repair: true, ..failed }).contains(&Revert));
        let forming =
            Circumstances { created: false, parent: Some(0), acceptable: false, ..failed };
        assert_eq!(kinds(&forming), [Retry]);
    }
}
