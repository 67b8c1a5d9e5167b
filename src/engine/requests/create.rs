//! Creates a topology, with the plan that builds it.

use std::collections::BTreeSet;

use super::draft::{Draft, PlanOptions};
use super::error::RequestError;
use super::limits::called;
use super::observe::named_by;
use crate::clock;
use crate::domain::model::access::Covered;
use crate::domain::model::id::{PlanId, TopologyId};
use crate::domain::model::node::{Address, Labels};
use crate::domain::model::refusal::{FieldError, Refusal};
use crate::domain::model::spec::{Mode, Spec};
use crate::domain::model::topology::{Layout, Topology};
use crate::domain::observed::sighting::Sighting;
use crate::domain::operations::node_fitness::unknown_settings;
use crate::domain::operations::operation::{Context, Operation, refuse};
use crate::domain::operations::{CreateIntent, Intent};
use crate::domain::plan_record::Plan;
use crate::domain::preview::Preview;
use crate::engine::look::{Look, asked_users, check_bus_ports};
use crate::engine::shared::Engine;
use crate::store::StoreError;
use crate::store::nodes::NewNode;
use crate::store::topology_creation::NewTopology;

#[derive(Debug, Clone, PartialEq)]
pub struct CreateRequest {
    pub name: String,
    pub labels: Labels,
    pub spec: Spec,
    pub reset_nodes: bool,
    pub options: PlanOptions,
}

impl Engine {
    /// What creating a topology would do; nothing is stored, no node is changed.
    pub async fn preview_create(&self, request: &CreateRequest) -> Result<Preview, RequestError> {
        Ok(self.draft_creation(request).await?.into_preview())
    }

    /// Stores a new topology with the plan that creates it.
    pub async fn create(&self, request: &CreateRequest, actor: &str) -> Result<Plan, RequestError> {
        let draft = self.draft_creation(request).await?.permitted()?;
        request.options.refuse_if_stale_or_unaccepted(&draft.preview)?;
        let id = PlanId(clock::new_id());
        let accepted = request.options.accepted();
        let plan = draft.as_new_plan(id, &accepted, &request.options, actor);
        let wanted = &draft.wanted;
        self.store
            .create_topology(&NewTopology {
                wanted,
                labels: &request.labels,
                nodes: &NewNode::of_spec(&wanted.spec),
                plan: &plan,
                actor,
            })
            .await?;
        self.wake_keeper(wanted.id);
        self.stored_plan(id).await
    }

    async fn draft_creation(&self, request: &CreateRequest) -> Result<Draft, RequestError> {
        let mut wrong = request.spec.validate();
        wrong.extend(request.spec.new_faults(None));
        if !wrong.is_empty() {
            let wrong = wrong.into_iter().map(|e| e.under("/spec")).collect();
            return Err(Refusal::Invalid(wrong).into());
        }
        self.refuse_name(&request.name).await?;
        self.refuse_unfit_users(&request.spec, None, "/spec").await?;
        self.refuse_unfit_backup(&request.spec, None, &request.options).await?;
        let mut logins = self.logins(&request.spec).await?;
        self.refuse_unwritable_logins(&request.spec, None, "/spec/credentials/admin").await?;
        let nodes = request.spec.nodes().iter().enumerate();
        let fields: Vec<_> =
            nodes.map(|(i, n)| (n.address.clone(), format!("/spec/nodes/{i}/address"))).collect();
        let (named, limits) = (named_by(&request.spec), request.options.limits.as_ref());
        self.refuse_nodes_beyond(limits, &named).await?;
        self.refuse_taken(&fields, None, limits).await?;
        if request.options.is_below_admin {
            self.refuse_new_pairs_of_creation(&request.spec).await?;
        }
        let misdirected = self.check_logins(&mut logins, &named).await?;
        let also = BTreeSet::new();
        let mut look = Look::at_spec(&request.spec, &also, &logins);
        look.options.rights = true;
        look.options.users = asked_users(&request.spec, &[], true);
        let mut seen = look.take(self).await;
        // A node that cannot rewrite its config restarts with its original settings. The plan only
        // warns about that.
        for sighting in seen.nodes.values_mut() {
            if let Sighting::Seen(report) = sighting
                && let Some(rights) = &mut report.rights
            {
                rights.lacks.remove("config|rewrite");
            }
        }
        if request.spec.mode() == Mode::Cluster {
            check_bus_ports(&*self.fleet, &mut seen).await;
        }
        refuse(unknown_settings(&request.spec, None, &seen), Refusal::Invalid)?;
        let id = TopologyId(clock::new_id());
        let (name, spec) = (request.name.clone(), request.spec.clone());
        let nothing = Topology { id, name, version: 0, spec, layout: Layout::Gone };
        let create = CreateIntent { reset_nodes: request.reset_nodes };
        let amendment = create.amend(&Context::new(&nothing, &seen));
        let mut amendment = amendment.map_err(|refusal| misdirected.instead_of(refusal.into()))?;
        self.refuse_resets_beyond(limits, amendment.terms.resets.iter(), &named).await?;
        let intent = Intent::Create(create);
        Box::pin(self.add_copy_term(&intent, &nothing, &mut amendment, &seen, &request.options))
            .await?;
        let wanted = Topology { version: 1, layout: amendment.layout.clone(), ..nothing };
        let accepted = request.options.accepted();
        let preview = Preview::of(&wanted, &seen, intent, 0, amendment, &accepted, &self.policy)?;
        let preview = self.completed(&wanted, preview, &seen, &request.options).await?;
        // `reshapes` is false because the first version is stored with the topology.
        Ok(Draft { wanted, reshapes: false, preview, displaces: None, misdirected })
    }

    /// Refuses a name that is taken. Call this before checking nodes, which would otherwise be
    /// reported as belonging to the existing topology.
    pub async fn refuse_name(&self, name: &str) -> Result<(), RequestError> {
        match self.store.topology(name).await {
            Ok(_) => Err(Refusal::NameTaken(name.to_owned()).into()),
            Err(StoreError::Refused(Refusal::NotFound { .. })) => Ok(()),
            Err(error) => Err(error.into()),
        }
    }

    /// Refuses nodes that belong to another topology than `own`. Each comes with the field that
    /// names it.
    pub(super) async fn refuse_taken(
        &self,
        nodes: &[(Address, String)],
        own: Option<&str>,
        limits: Option<&Covered>,
    ) -> Result<(), RequestError> {
        let addresses: Vec<Address> = nodes.iter().map(|(a, _)| a.clone()).collect();
        let taken = self.store.nodes_taken(&addresses).await?;
        let errors: Vec<FieldError> = taken
            .into_iter()
            .filter(|(_, topology)| own != Some(topology.as_str()))
            .filter_map(|(address, topology)| {
                let (_, field) = nodes.iter().find(|(a, _)| *a == address)?;
                let topology = called(&topology, limits);
                let why = format!("{address} belongs to {topology}; name a node that is free");
                Some(FieldError::new(field.clone(), why))
            })
            .collect();
        if errors.is_empty() { Ok(()) } else { Err(Refusal::NodeTaken(errors).into()) }
    }
}
