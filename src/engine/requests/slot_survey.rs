//! Looks into slots that are to move: how many keys they hold, how large these are, and which are
//! big.
//!
//! The current owners are queried in short batches, so that their clients are not blocked. A failed
//! query only causes a warning; an operation that needs the figures issues its own refusal.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use futures::future::join_all;

use super::error::RequestError;
use crate::domain::execution::key_survey::{Depth, Figures, Survey};
use crate::domain::execution::node_requests::{ConnectionPurpose, NodeAnswer, NodeRequest};
use crate::domain::execution::stranded_keys::{
    ASSIGN_BY_HAND, Claims, KeyCounts, abandoned_moves, may_hide_keys,
};
use crate::domain::gate::NodeCommand;
use crate::domain::model::{Address, ClusterNodeId, FieldError, Moving, SlotSet, Spec, Topology};
use crate::domain::observed::cluster::misplaced_keys::{
    FIND_HIDDEN, FINISH_THE_MOVE, MisplacedKeys, hidden, on_their_way,
};
use crate::domain::observed::observation::Observation;
use crate::domain::observed::report::Report;
use crate::domain::observed::role::Role;
use crate::domain::operations::operation::{Amendment, nodes_unfit, refuse};
use crate::domain::preview::Preview;
use crate::domain::steps::move_slots::MoveSlots;
use crate::engine::logins::Logins;
use crate::engine::look::Look;
use crate::engine::shared::Engine;
use crate::fleet::{Recipient, Target};

/// How long one batch of answers may take.
const ANSWERS_WITHIN: Duration = Duration::from_secs(2);

impl Engine {
    /// Surveys these slots on their owners, as far as time allows.
    pub(super) async fn survey_slots(
        &self,
        slots: &SlotSet,
        depth: Depth,
        max_latency_ms: u64,
        logins: &Logins,
        seen: &Observation,
        within: Duration,
    ) -> Figures {
        let ask = |node: &Address| {
            let view = seen.view(node)?;
            let primary = seen.report(node).is_some_and(|r| r.role == Role::Primary);
            let own = view.my_slots().intersection(slots);
            let (target, identity) = (logins.target(node), view.my_id.clone());
            let survey = Survey::new(&own, depth, max_latency_ms);
            (primary && !own.is_empty()).then(|| self.survey_node(target, identity, survey, within))
        };
        let asked = join_all(seen.nodes.keys().filter_map(ask)).await;
        asked.into_iter().fold(Figures::default(), Figures::and)
    }

    /// Refuses to assign slots without an owner while another node holds their keys.
    pub(super) async fn refuse_stranding_keys(
        &self,
        spec: &Spec,
        preview: &Preview,
        seen: &Observation,
    ) -> Result<(), RequestError> {
        let steps: Vec<_> = preview.steps.iter().map(|forecast| &forecast.step).collect();
        let claims = Claims::of(&steps, seen);
        let slots = claims.slots();
        if slots.is_empty() {
            return Ok(());
        }
        let logins = self.logins(spec).await?;
        // The keys of a node that is emptied first have a hazard of their own.
        let holders = seen.reports().filter(|(node, report)| {
            report.role == Role::Primary
                && report.keys > 0
                && !preview.terms.resets.contains_key(*node)
        });
        let holders = holders.map(|(node, _)| (node, slots.clone())).collect();
        let counts = self.count_keys(holders, &logins, seen).await;
        let Some(why) = claims.advice(&counts) else { return Ok(()) };
        let errors = vec![FieldError::new("/intent", why)];
        Err(nodes_unfit(errors).into())
    }

    /// Refuses to give up a move whose target holds keys that had moved already.
    pub(super) async fn refuse_abandoning_keys(
        &self,
        now: &Topology,
        amendment: &Amendment,
        seen: &Observation,
    ) -> Result<(), RequestError> {
        let mut targets = abandoned_moves(&now.layout, &amendment.layout, seen);
        // The keys of a node that is emptied first have a hazard of their own.
        targets.retain(|node, _| !amendment.terms.resets.contains_key(*node));
        if targets.is_empty() {
            return Ok(());
        }
        let logins = self.logins(&now.spec).await?;
        let may_hide = |node: &&Address| seen.report(node).is_some_and(Report::may_hide_keys);
        let hiding = targets.keys().copied().filter(may_hide).cloned().collect();
        let mut holders = self.hidden_keys(&hiding, &logins).await?;
        let mut whys = Vec::new();
        for (node, figures) in self.survey_counts(targets, &logins, seen).await {
            let keys = MisplacedKeys::among(node, &figures.keys, &SlotSet::empty(), seen);
            holders.extend(keys.map(|keys| keys.to_string()));
            whys.extend(figures.failures.iter().map(|failure| {
                format!(
                    "this plan gives up a move, and the keys that have moved already cannot be counted ({failure}): mend that, and ask again"
                )
            }));
        }
        whys.extend(holders.iter().map(|holder| {
            format!("{holder}. After this plan clients would never find them. {FINISH_THE_MOVE}")
        }));
        let errors = whys.into_iter().map(|why| FieldError::new("/intent", why));
        Ok(refuse(errors.collect(), nodes_unfit)?)
    }

    /// Why slots must not move to nodes that hold keys of them already: those would be served again.
    pub(super) async fn keys_at_targets(
        &self,
        preview: &Preview,
        logins: &Logins,
        seen: &Observation,
    ) -> Vec<String> {
        let holds_keys = |node: &Address| {
            let report = seen.report(node).filter(|_| !preview.terms.resets.contains_key(node));
            report.is_some_and(|report| report.role == Role::Primary && report.keys > 0)
        };
        let mut targets: BTreeMap<&Address, SlotSet> = BTreeMap::new();
        for step in preview.steps.iter().filter_map(|forecast| forecast.step.moves()) {
            if holds_keys(&step.to.address) {
                let slots = targets.entry(&step.to.address).or_default();
                *slots = slots.union(&step.slots);
            }
        }
        let counts = self.count_keys(targets, logins, seen).await;
        let moving = on_their_way(seen);
        if counts
            .iter()
            .all(|(node, keys)| MisplacedKeys::among(node, keys, &moving, seen).is_none())
        {
            return vec![];
        }
        // A move started after the look may have brought these keys, so confirm with a new look.
        let nodes = seen.reports().map(|(node, _)| node.clone()).collect();
        let again = Look::at_nodes(&nodes, logins).take(self).await.nodes;
        let mut later = seen.clone();
        later.nodes.extend(again.into_iter().filter(|(_, sighting)| sighting.silence().is_none()));
        let moving = on_their_way(&later);
        let misplaced = counts
            .iter()
            .filter_map(|(node, keys)| MisplacedKeys::among(node, keys, &moving, &later));
        let why = |keys: MisplacedKeys| {
            format!("{keys}, and this plan would have it serve them. {}", keys.advice())
        };
        misplaced.map(why).collect()
    }

    /// How many keys of half-moved slots are on the targets of these moves.
    pub(super) async fn arrived_keys<'a>(
        &self,
        moves: &[&'a MoveSlots],
        logins: &Logins,
        seen: &Observation,
    ) -> KeyCounts<'a> {
        let open = on_their_way(seen);
        let targets = moves.iter().map(|step| (&step.to.address, open.clone()));
        self.count_keys(targets.collect(), logins, seen).await
    }

    /// Those of these nodes that say that no migration has sent them a key since their start.
    pub(super) async fn holders_without_migration(
        &self,
        nodes: BTreeSet<&Address>,
        logins: &Logins,
        seen: &Observation,
    ) -> BTreeSet<Address> {
        let ask = async |node: &Address| {
            let (target, identity) = (logins.target(node), seen.report(node)?.identity());
            let (purpose, within) = (ConnectionPurpose::Control, ANSWERS_WITHIN);
            let recipient = Recipient { target: &target, purpose, identity: &identity, within };
            let count = NodeCommand::reading(&[NodeRequest::CountMigratedIn])?;
            let answers = self.fleet.pipeline(&recipient, count).await.ok()?;
            (answers == [NodeAnswer::Number(0)]).then(|| node.clone())
        };
        let mut asked = Vec::new();
        for node in nodes {
            asked.push(ask(node));
        }
        join_all(asked).await.into_iter().flatten().collect()
    }

    /// Refuses a plan that may delete or strand keys that their node does not report in any slot.
    pub(super) async fn refuse_losing_hidden_keys(
        &self,
        spec: &Spec,
        preview: &Preview,
        seen: &Observation,
    ) -> Result<(), RequestError> {
        let steps: Vec<_> = preview.steps.iter().map(|forecast| &forecast.step).collect();
        let mut nodes = may_hide_keys(&steps, seen);
        nodes.retain(|node| !preview.terms.resets.contains_key(node));
        if nodes.is_empty() {
            return Ok(());
        }
        let all = self.hidden_keys(&nodes, &self.logins(spec).await?).await?.into_iter();
        let advice = match Claims::of(&steps, seen).slots().is_empty() {
            true => FIND_HIDDEN.to_owned(),
            false => format!("{FIND_HIDDEN}. {ASSIGN_BY_HAND}"),
        };
        let errors = all.map(|hidden| FieldError::new("/intent", format!("{hidden}. {advice}")));
        Ok(refuse(errors.collect(), nodes_unfit)?)
    }

    /// Counts the hidden keys of these nodes anew, and describes those that are found. Refuses if a count keeps failing.
    async fn hidden_keys(
        &self,
        nodes: &BTreeSet<Address>,
        logins: &Logins,
    ) -> Result<Vec<String>, RequestError> {
        /// A count also fails if a write comes between its commands.
        const ATTEMPTS: usize = 3;
        let (mut left, mut holders) = (nodes.clone(), Vec::new());
        for _ in 0..ATTEMPTS {
            let mut look = Look::at_nodes(&left, logins);
            (look.options.for_diagnosis, look.options.recounts_hidden_keys) = (true, true);
            let counted = look.take(self).await;
            holders.extend(counted.reports().filter_map(|(node, report)| hidden(node, report)));
            left.retain(|node| {
                counted.report(node).is_none_or(|r| r.statistics.hidden_keys_unknown)
            });
        }
        let error = |node: &Address| {
            let why = format!(
                "{node} may hold keys of slots that it does not serve, which this plan would delete or strand, and they cannot be counted: see that it answers and that Reeve's user may send CLUSTER SLOT-STATS, and ask again"
            );
            FieldError::new("/intent", why)
        };
        refuse(left.iter().map(error).collect(), nodes_unfit)?;
        Ok(holders)
    }

    /// How many keys each of these nodes holds in each of the slots that are named with it.
    async fn count_keys<'a>(
        &self,
        slots: BTreeMap<&'a Address, SlotSet>,
        logins: &Logins,
        seen: &Observation,
    ) -> KeyCounts<'a> {
        let surveyed = self.survey_counts(slots, logins, seen).await;
        surveyed.into_iter().map(|(node, figures)| (node, figures.keys)).collect()
    }

    /// Like `count_keys`, but tells of the nodes that could not be asked too.
    async fn survey_counts<'a>(
        &self,
        slots: BTreeMap<&'a Address, SlotSet>,
        logins: &Logins,
        seen: &Observation,
    ) -> Vec<(&'a Address, Figures)> {
        let mut surveys = Vec::new();
        for (node, slots) in slots {
            let Some(report) = seen.report(node) else { continue };
            let survey = Survey::new(&slots, Depth::Counts, Moving::default().max_latency_ms);
            let counted =
                self.survey_node(logins.target(node), report.identity(), survey, Duration::ZERO);
            surveys.push(async move { (node, counted.await) });
        }
        join_all(surveys).await
    }

    async fn survey_node(
        &self,
        target: Target,
        identity: ClusterNodeId,
        mut survey: Survey,
        within: Duration,
    ) -> Figures {
        let until = self.clock.instant() + within;
        let (purpose, within) = (ConnectionPurpose::Control, ANSWERS_WITHIN);
        let recipient = Recipient { target: &target, purpose, identity: &identity, within };
        // Counting is quick and always runs to completion, even past the deadline.
        while !survey.has_counted() || self.clock.instant() < until {
            let requests = survey.next_requests();
            let Some(requests) = NodeCommand::reading(&requests).filter(|_| !requests.is_empty())
            else {
                break;
            };
            let heard = match self.fleet.pipeline(&recipient, requests).await {
                Ok(answers) => survey.take_answers(answers),
                Err(error) => Err(error.to_string()),
            };
            if let Err(why) = heard {
                let failures = vec![format!("{}: {why}", target.address)];
                return Figures { failures, ..survey.figures() };
            }
        }
        survey.figures()
    }
}
