//! Requests with a spec from a pool: they are filled with nodes, and then treated like any other.

use serde_json::{Value, json};

use super::error::ApiError;
use super::extract::{invalid, read};
use super::intents::read_spec;
use super::random::new_randomness;
use super::state::AppState;
use crate::domain::model::hazard;
use crate::domain::model::{
    Address, Credential, CredentialNames, FieldError, Labels, Mode, NodeSpec, Refusal, Spec,
};
use crate::domain::operations::{Intent, ReplaceSpecIntent};
use crate::domain::plan_record::Plan;
use crate::domain::pools::{self, Demand, Holding, Pool, PoolOrder, overlay};
use crate::engine::requests::create::CreateRequest;
use crate::engine::requests::draft::PlanOptions;
use crate::pools::lending::{Lending, named_pool};
use crate::pools::passwords;
use crate::store::pool_loans::belongs_to_pool;
use crate::store::topologies::StoredTopology;

/// Reads the spec of a new topology. One from a pool has no nodes and credentials yet.
pub async fn read_first_spec(app: &AppState, sent: Value) -> Result<Spec, ApiError> {
    if sent["pool"].is_null() {
        let spec = read_spec(sent, "/spec").map_err(invalid)?;
        refuse_pool_nodes(app, spec.nodes().iter().map(|node| node.address.clone()).collect())
            .await?;
        return Ok(spec);
    }
    let order: PoolOrder = read(sent.clone(), "/spec").map_err(invalid)?;
    let pool = named_pool(&app.engine, &order.pool).await?;
    let spec = order.first_spec(&sent, &pool, &app.engine.store.stock(&pool).await?)?;
    read_spec(spec, "/spec").map_err(invalid)
}

/// Reads another spec for a topology. For one from a pool, a spec without nodes says only what changes.
pub async fn read_next_spec(
    app: &AppState,
    stored: &StoredTopology,
    mut sent: Value,
) -> Result<Spec, ApiError> {
    let now = &stored.wanted.spec;
    let Some(pool) = now.pool().filter(|_| sent["pool"].is_string()) else {
        return Ok(read_spec(sent, "/spec").map_err(invalid)?.completed_from(now));
    };
    if sent["nodes"].is_null() {
        if let Some(fields) = sent.as_object_mut() {
            let replicas =
                fields.remove("replicas").or_else(|| fields.remove("replicas_per_shard"));
            let name = if now.mode() == Mode::Cluster { "replicas_per_shard" } else { "replicas" };
            fields.extend(replicas.map(|replicas| (name.to_owned(), replicas)));
        }
        let mut whole = json!(now);
        overlay(&mut whole, &sent);
        sent = whole;
    }
    if sent["mode"] != json!(now.mode()) {
        let why = "the mode is chosen once: order another topology with this one as its `source`";
        return Err(invalid(FieldError::new("/spec/mode", why)));
    }
    let new = read_spec(sent, "/spec").map_err(invalid)?.completed_from(now);
    let stock = app.engine.store.stock(&named_pool(&app.engine, pool).await?).await?;
    let own = stock.iter().filter(|it| now.nodes().iter().any(|n| n.address == it.place.address));
    Ok(pools::changed(now, new, own.map(|node| node.capacity).min().unwrap_or(0))?)
}

/// Refuses an intent that names a node of a pool, or any new node for a topology from a pool.
pub async fn refuse_named_nodes(
    app: &AppState,
    stored: &StoredTopology,
    intent: &Intent,
) -> Result<(), ApiError> {
    let mut new: Vec<_> =
        intent.newcomers(&stored.wanted).into_iter().map(|it| it.address).collect();
    new.retain(|node| !stored.wanted.places().contains_key(node));
    if stored.wanted.spec.pool().is_some() && !new.is_empty() {
        let why = "its pool chooses the nodes: raise `size` or `replicas` in the spec, after a `remove_replica` if a member is to be replaced";
        return Err(invalid(FieldError::new("/intent", why)));
    }
    refuse_pool_nodes(app, new).await
}

/// Says early, and in previews, what the store refuses in any case.
async fn refuse_pool_nodes(app: &AppState, nodes: Vec<Address>) -> Result<(), ApiError> {
    if nodes.is_empty() {
        return Ok(());
    }
    let found = app.engine.store.pool_node_among(&nodes).await?;
    found.map_or(Ok(()), |(node, pool)| Err(belongs_to_pool(&node, &pool).into()))
}

async fn pool_of(app: &AppState, spec: &Spec) -> Result<Option<Pool>, ApiError> {
    let Some(name) = spec.pool() else { return Ok(None) };
    Ok(Some(named_pool(&app.engine, name).await?))
}

fn lending<'a>(
    app: &'a AppState,
    pool: &'a Pool,
    name: &str,
    labels: &Labels,
    spec: &Spec,
) -> Lending<'a> {
    let demand = Demand::of(spec);
    let (size, nodes) = (spec.size_in_bytes(), demand.kept.len() + demand.count);
    let holding = Holding { topology: name.to_owned(), labels: labels.clone(), size, nodes };
    Lending::new(&app.engine, pool, demand, holding)
}

fn with_more_nodes(spec: Spec, more: Vec<NodeSpec>) -> Spec {
    let (nodes, replicas) = ([spec.nodes(), &more].concat(), spec.single_shard_replicas());
    spec.with_nodes(nodes, replicas.unwrap_or(0))
}

/// The pool chooses the nodes: they may be others than in the preview, and none is one whose rewrite lacks consent.
pub fn leave_nodes_to_pool(options: &mut PlanOptions, spec: &Spec) {
    options.expect_fingerprint = None;
    options.accept.extend(spec.nodes().iter().map(|node| hazard::rewrite(&node.address)));
}

fn logins(pool: &Pool, generated: Option<String>) -> CredentialNames {
    let names = pool.credentials.clone().unwrap_or_default();
    let admin = names.admin.or(generated);
    CredentialNames { replication: names.replication.or_else(|| admin.clone()), admin, ..names }
}

/// The spec with the nodes that it would get now.
pub async fn previewed(
    app: &AppState,
    name: &str,
    labels: &Labels,
    spec: Spec,
) -> Result<Spec, ApiError> {
    let Some(pool) = pool_of(app, &spec).await? else { return Ok(spec) };
    let more = lending(app, &pool, name, labels, &spec).preview().await?;
    let spec =
        if spec.nodes().is_empty() { spec.with_credentials(logins(&pool, None)) } else { spec };
    Ok(with_more_nodes(spec, more))
}

pub async fn create(
    app: &AppState,
    mut request: CreateRequest,
    actor: &str,
) -> Result<Plan, ApiError> {
    let engine = &app.engine;
    let Some(pool) = pool_of(app, &request.spec).await? else {
        return Ok(engine.create(&request, actor).await?);
    };
    let name = request.name.clone();
    // What is refused anyway takes no nodes from others meanwhile.
    engine.refuse_name(&name).await?;
    let sample = previewed(app, &name, &request.labels, request.spec.clone()).await?;
    refuse_faults(&sample, None)?;

    let random = new_randomness()?;
    let generated = random.credential_name(&name, Credential::DEFAULT_USER);
    if pool.login().is_none() {
        passwords::store(engine, &name, Credential::DEFAULT_USER, &random).await?;
    }
    let lending = lending(app, &pool, &name, &request.labels, &request.spec);
    let created = Box::pin(async {
        let nodes = lending.take(pool.login().unwrap_or(&generated)).await?;
        let logins = logins(&pool, Some(generated.clone()));
        request.spec = with_more_nodes(request.spec.clone(), nodes).with_credentials(logins);
        request.reset_nodes = false;
        leave_nodes_to_pool(&mut request.options, &request.spec);
        engine.create(&request, actor).await
    })
    .await;
    lending.end().await;
    // If this fails, it only goes later.
    let _ = engine.store.stop_keeping_generated(&generated).await;
    Ok(created?)
}

fn refuse_faults(spec: &Spec, now: Option<&Spec>) -> Result<(), Refusal> {
    let faults = spec.validate().into_iter().chain(spec.new_faults(now));
    let faults: Vec<_> = faults.map(|fault| fault.under("/spec")).collect();
    if faults.is_empty() { Ok(()) } else { Err(Refusal::Invalid(faults)) }
}

#[must_use]
pub fn replace_spec(spec: Spec) -> Intent {
    Intent::ReplaceSpec(ReplaceSpecIntent { spec: Box::new(spec) })
}

/// Submits another spec, with the nodes that it lacks if it is from a pool.
pub async fn replace(
    app: &AppState,
    stored: &StoredTopology,
    spec: Spec,
    mut options: PlanOptions,
    actor: &str,
) -> Result<Plan, ApiError> {
    let (engine, now) = (&app.engine, &stored.wanted);
    let gets_nodes = Demand::of(&spec).count > 0;
    let grows = gets_nodes || spec.size_in_bytes() > now.spec.size_in_bytes();
    let Some(pool) = pool_of(app, &now.spec).await?.filter(|_| grows) else {
        return Ok(engine.submit(stored, &replace_spec(spec), &options, actor).await?);
    };
    if (!options.start || options.supersede) && (gets_nodes || pool.quota.is_some()) {
        let why = "a pool keeps no nodes or quota for a plan that waits: start it at once";
        return Err(invalid(FieldError::new("/plan", why)));
    }
    if let Some(active) = stored.active_plan.filter(|_| gets_nodes) {
        return Err(Refusal::PlanActive(active).into());
    }

    let lending = lending(app, &pool, &now.name, &stored.labels, &spec);
    let submitted = Box::pin(async {
        let more =
            lending.take(now.spec.credentials().admin.as_deref().unwrap_or_default()).await?;
        let spec = with_more_nodes(spec, more);
        if gets_nodes {
            leave_nodes_to_pool(&mut options, &spec);
        }
        engine.submit(stored, &replace_spec(spec), &options, actor).await
    })
    .await;
    lending.end().await;
    Ok(submitted?)
}
