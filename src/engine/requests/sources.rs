//! What a request needs to know of a source: whether the caller may name it, whether it fits, and how its copy stands.

use super::draft::PlanOptions;
use super::error::RequestError;
use crate::domain::model::source::{BeginTerm, CopyTerm, CutOverMethod, EndTerm};
use crate::domain::model::{
    FieldError, Layout, Mode, PlanKind, Refusal, SourceSpec, Spec, Topology,
};
use crate::domain::observed::Observation;
use crate::domain::observed::marks::{CopyMark, copy_of};
use crate::domain::operations::operation::{Amendment, invalid, nodes_unfit, refuse, unfit};
use crate::domain::operations::{CutOverIntent, Intent};
use crate::domain::sources::fitness;
use crate::engine::shared::Engine;
use crate::engine::source_work::SourceWork;

const FIELD: &str = "/spec/source";

fn is_beyond_limits(source: &SourceSpec, options: &PlanOptions) -> bool {
    source
        .topology
        .as_ref()
        .zip(options.limits.as_ref())
        .is_some_and(|(name, limits)| !limits.covers_name(name))
}

impl Engine {
    /// A source gives all its data to whoever may use the copy.
    pub(super) async fn refuse_forbidden_source(
        &self,
        new: &Spec,
        now: Option<&Spec>,
        options: &PlanOptions,
    ) -> Result<(), RequestError> {
        let Some(source) =
            new.source().filter(|source| Some(*source) != now.and_then(Spec::source))
        else {
            return Ok(());
        };
        if let Some(name) = source.topology.as_ref().filter(|_| is_beyond_limits(source, options)) {
            return Err(invalid(
                "/spec/source/topology",
                format!("there is no topology `{name}` that this token covers"),
            )
            .into());
        }
        if source.seeds.is_empty() {
            return Ok(());
        }
        // With limits, it could have the password of others sent to a server of its own.
        if options.is_below_admin || options.limits.is_some() {
            return Err(Refusal::Forbidden(vec![FieldError::new(
                "/spec/source/seeds",
                "only an admin without limits names seeds",
            )])
            .into());
        }
        let seeds = source
            .seeds
            .iter()
            .map(|seed| (seed.clone(), "/spec/source/seeds".to_owned()))
            .collect();

        Ok(self.check_logins(&mut self.logins_of_seeds(source).await?, &seeds).await?.refuse()?)
    }

    /// Has the plan begin or end a copy, if the request means that. `now` has version 0 for a new topology.
    pub(super) async fn add_copy_term(
        &self,
        intent: &Intent,
        now: &Topology,
        amendment: &mut Amendment,
        seen: &Observation,
        options: &PlanOptions,
    ) -> Result<(), RequestError> {
        let Some(work) = self.sources.get() else { return Ok(()) };
        if amendment.layout == Layout::Gone {
            let is_copied = work.is_copied(&now.name).await.map_err(|why| unfit("/intent", why))?;
            let why = "another topology is a copy of this one, and would be emptied with it: cut that over, or dissolve it, first";
            return if is_copied { Err(unfit("/intent", why).into()) } else { Ok(()) };
        }
        let spec = amendment.spec.clone().unwrap_or_else(|| now.spec.clone());
        let (before, present) = (Some(&now.spec).filter(|_| now.version > 0), copy_of(&seen.marks));
        self.refuse_forbidden_source(&spec, before, options).await?;
        let slots = |layout: &Layout| {
            layout.shards().into_iter().map(|(_, slots)| slots.to_string()).collect::<Vec<_>>()
        };
        if present.is_some()
            && spec.mode() == Mode::Cluster
            && !intent.leaves_nodes_alone()
            && slots(&amendment.layout) != slots(&now.layout)
        {
            return Err(unfit(
                "/intent",
                "no slots move while the topology is a copy: cut over first",
            )
            .into());
        }
        let forced =
            CutOverIntent { method: Some(CutOverMethod::Force), ..CutOverIntent::default() };
        let ending = match intent {
            Intent::CutOver(cut_over) => Some(cut_over),
            _ => (now.spec.source().is_some() && spec.source().is_none()).then_some(&forced),
        };
        if let Some((cut_over, copy)) = ending.zip(present) {
            let term = end_term(&**work, cut_over, now, copy, options).await?;
            amendment.terms.copy = Some(Box::new(CopyTerm::End(term)));
            return Ok(());
        }
        let may_begin =
            matches!(intent, Intent::Create(_) | Intent::ReplaceSpec(_) | Intent::Repair(_))
                && matches!(amendment.terms.kind, PlanKind::Converge | PlanKind::Form)
                && options.lease.is_none();
        // Sending the unchanged spec is how a person has a copy that has stopped begin anew.
        let is_repeated = matches!(intent, Intent::ReplaceSpec(_)) && spec == now.spec;
        let begins_anew = match present.filter(|_| is_repeated) {
            Some(copy) => {
                let status = work.stored_status(now.id, copy).await;
                status.map_err(|why| unfit(FIELD, why))?.awaits_decision()
            }
            None => false,
        };
        let is_new = |source: &&SourceSpec| {
            begins_anew || present.is_none_or(|copy| !copy.source.is_same_as(source))
        };
        let Some(source) = spec.source().filter(is_new).filter(|_| may_begin) else {
            return Ok(());
        };
        let facts = work
            .facts(source)
            .await
            .map_err(|why| unfit(FIELD, format!("the source cannot be read: {why}")))?;
        let wanted =
            Topology { spec: spec.clone(), layout: amendment.layout.clone(), ..now.clone() };
        let (misfits, warnings) = fitness::check(source, &facts, &wanted, seen);
        refuse(misfits.into_iter().map(|why| FieldError::new(FIELD, why)).collect(), nodes_unfit)?;
        amendment.warnings.extend(warnings);
        // A former source has to go on refusing writes until applications are kept out.
        if before.is_some_and(|before| before.clone().with_source(Some(source.clone())) == spec) {
            amendment.terms.keep_config.extend(now.layout.members().into_iter().cloned());
        }
        let has_foreign_functions =
            source.topology.is_none() && facts.iter().any(|shard| shard.has_functions);
        amendment.terms.copy = Some(Box::new(CopyTerm::Begin(BeginTerm {
            asked_at: self.clock.now(),
            has_foreign_functions,
        })));
        Ok(())
    }
}

async fn end_term(
    work: &dyn SourceWork,
    intent: &CutOverIntent,
    now: &Topology,
    copy: &CopyMark,
    options: &PlanOptions,
) -> Result<EndTerm, Refusal> {
    let source = copy.source_by(&now.spec);
    let status = work.stored_status(now.id, copy).await.map_err(|why| unfit("/intent", why))?;
    let term = intent.term(source, &status, &[])?;
    // A forced one changes no node of the source, but discovery may hand its name over.
    if is_beyond_limits(source, options)
        || (options.limits.is_some() && source.topology.is_none() && !intent.is_forced())
    {
        return Err(Refusal::Forbidden(vec![FieldError::new(
            "/intent",
            "a cut-over changes the source or where its clients go, and this token does not cover it",
        )]));
    }
    if intent.is_forced() {
        return Ok(term);
    }
    let facts = work
        .facts(source)
        .await
        .map_err(|why| unfit("/intent", format!("the source cannot be read: {why}")))?;
    intent.term(source, &status, &facts)
}
