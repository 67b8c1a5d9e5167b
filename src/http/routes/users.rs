//! Users for applications, with passwords that Reeve makes. They are entries of `spec.users`.

use std::time::Duration;

use axum::Json;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use axum::response::Response;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::domain::model::application_access::ApplicationAccess;
use crate::domain::model::name::{NAME_RULE, is_name};
use crate::domain::model::{AclUser, FieldError, Refusal, USER_GOES, USER_LOSES};
use crate::domain::plan_record::Plan;
use crate::engine::requests::draft::PlanOptions;
use crate::engine::requests::error::RequestError;
use crate::http::access::Caller;
use crate::http::approvals::refuse_unapproved_start;
use crate::http::error::ApiError;
use crate::http::extract::{Body, OptionalBody, Path, invalid};
use crate::http::lookup::find_topology;
use crate::http::plan_answers::started;
use crate::http::plan_options::PlanOptionsBody;
use crate::http::pool_orders::replace_spec;
use crate::http::prefer_wait::{preferred_wait, shown_at_end};
use crate::http::random::new_randomness;
use crate::http::state::AppState;
use crate::http::views::plan::PlanView;
use crate::pools::passwords;
use crate::store::topologies::StoredTopology;

/// A password is of no use before the nodes have it, so the answer waits for that.
const WAITS_AT_LEAST: Duration = Duration::from_secs(10);

#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CreateUser {
    #[schema(pattern = "^[a-z][a-z0-9-]{0,62}$", example = "app")]
    name: String,
    /// `read_write` when `rules` are left out too.
    #[serde(default)]
    access: Option<ApplicationAccess>,
    /// ACL rules in place of `access`. A token with limits cannot give any.
    #[serde(default)]
    #[schema(max_length = 8192)]
    rules: Option<String>,
    #[serde(default)]
    plan: PlanOptionsBody,
}

#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RotatePassword {
    #[serde(default)]
    plan: PlanOptionsBody,
}

#[derive(Serialize, ToSchema)]
pub struct NewLogin {
    username: String,
    /// It is shown only this once.
    password: String,
    /// The login works when this has succeeded.
    plan: PlanView,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct ApplicationUser {
    username: String,
    /// Null where it has rules of its own.
    access: Option<ApplicationAccess>,
    rules: String,
    /// The stored credentials whose passwords it accepts, the newest last.
    credentials: Vec<String>,
}

#[derive(Debug, Serialize, ToSchema)]
pub struct ApplicationUserList {
    items: Vec<ApplicationUser>,
    /// Always null.
    next_cursor: Option<String>,
}

async fn all(app: &AppState, stored: &StoredTopology) -> Result<Vec<ApplicationUser>, ApiError> {
    let entries = stored.wanted.spec.users();
    let logins = app.engine.acl_users(entries).await.map_err(RequestError::from)?;
    let mut users: Vec<ApplicationUser> = Vec::new();
    for (entry, login) in entries.iter().filter_map(|entry| Some((entry, logins.get(entry)?))) {
        match users.iter_mut().find(|user| user.username == login.user()) {
            Some(user) => user.credentials.push(entry.credential.clone()),
            None => users.push(ApplicationUser {
                username: login.user().to_owned(),
                access: ApplicationAccess::of(&entry.rules),
                rules: entry.rules.clone(),
                credentials: vec![entry.credential.clone()],
            }),
        }
    }
    Ok(users)
}

/// Whoever gets a user's password has its rights, so it takes the role that could have given them.
fn require_may_give(caller: &Caller, stored: &StoredTopology, rules: &str) -> Result<(), ApiError> {
    if ApplicationAccess::of(rules).is_some() {
        return Ok(());
    }
    let user = AclUser { credential: String::new(), rules: rules.to_owned() };
    caller.require_may_give_users(&[], &stored.wanted.spec.clone().with_users(vec![user]), None)
}

async fn find(
    app: &AppState,
    caller: &Caller,
    (topology, name): &(String, String),
) -> Result<(StoredTopology, ApplicationUser), ApiError> {
    let stored = find_topology(app, caller, topology).await?;
    let user = all(app, &stored).await?.into_iter().find(|user| user.username == *name);
    let user = user.ok_or_else(|| ApiError::not_found("user", name))?;
    require_may_give(caller, &stored, &user.rules)?;
    Ok((stored, user))
}

/// Submits the spec without some entries of `users`, and perhaps with a new one.
async fn submit(
    app: &AppState,
    caller: &Caller,
    stored: &StoredTopology,
    (without, with): (&[String], Option<AclUser>),
    options: &PlanOptions,
) -> Result<Plan, ApiError> {
    let spec = &stored.wanted.spec;
    let kept = spec.users().iter().filter(|user| !without.contains(&user.credential)).cloned();
    let intent = replace_spec(spec.clone().with_users(kept.chain(with).collect()));
    refuse_unapproved_start(app, stored, &intent, options).await?;
    Ok(Box::pin(app.engine.submit(stored, &intent, options, caller.name())).await?)
}

/// Gives a user a new password in place of those of its `credentials`.
async fn give_password(
    app: &AppState,
    caller: &Caller,
    stored: &StoredTopology,
    user: ApplicationUser,
    options: PlanOptionsBody,
    headers: &HeaderMap,
) -> Result<(StatusCode, Json<NewLogin>), ApiError> {
    let (engine, wanted, options) = (&app.engine, &stored.wanted, options.read(caller)?);
    let ApplicationUser { username, rules, credentials: replaced, .. } = user;
    let random = new_randomness()?;
    let credential = random.credential_name(&wanted.name, &username);
    passwords::store(engine, &wanted.name, &username, &random).await?;
    passwords::allow_at(engine, &wanted.name, wanted.spec.nodes()).await?;
    let entry = AclUser { credential: credential.clone(), rules };
    let plan = submit(app, caller, stored, (&replaced, Some(entry)), &options).await;
    // If this fails, it only goes later.
    let _ = engine.store.stop_keeping_generated(&credential).await;
    let (plan, most) = (plan?, preferred_wait(headers).max(WAITS_AT_LEAST));
    // The password is shown once, so no failure may come between the plan and the answer.
    let plan = shown_at_end(app, plan.clone(), most).await.unwrap_or_else(|_| plan.into());
    Ok((StatusCode::CREATED, Json(NewLogin { username, password: random.password(), plan })))
}

/// The users of a topology's spec.
#[utoipa::path(get, path = "/v1/topologies/{name}/users", operation_id = "list_users", tag = "users",
    params(("name" = String, Path)), responses((status = 200, description = "All users.", body = ApplicationUserList)))]
pub async fn list(
    State(app): State<AppState>,
    caller: Caller,
    Path(name): Path<String>,
) -> Result<Json<ApplicationUserList>, ApiError> {
    let items = all(&app, &find_topology(&app, &caller, &name).await?).await?;
    Ok(Json(ApplicationUserList { items, next_cursor: None }))
}

/// Makes a user with a generated password. The answer waits up to 10 seconds for the nodes to have it.
#[utoipa::path(post, path = "/v1/topologies/{name}/users", operation_id = "create_user", tag = "users",
    params(("name" = String, Path)), request_body = CreateUser,
    responses((status = 201, description = "The login.", body = NewLogin)))]
pub async fn create(
    State(app): State<AppState>,
    caller: Caller,
    Path(name): Path<String>,
    headers: HeaderMap,
    Body(body): Body<CreateUser>,
) -> Result<(StatusCode, Json<NewLogin>), ApiError> {
    let stored = find_topology(&app, &caller, &name).await?;
    let (spec, username) = (&stored.wanted.spec, body.name);
    if !is_name(&username) {
        return Err(invalid(FieldError::new("/name", NAME_RULE)));
    }
    let rules = match (body.access, body.rules) {
        (Some(_), Some(_)) => {
            return Err(invalid(FieldError::new("/rules", "give `access` or `rules`, not both")));
        }
        (None, Some(rules)) => {
            let entry = AclUser { credential: username.clone(), rules };
            entry.faults().into_iter().next().map_or(Ok(()), |fault| Err(invalid(fault)))?;
            let with_it = spec.clone().with_users(vec![entry.clone()]);
            caller.require_may_give_users(&[], &with_it, None)?;
            entry.rules
        }
        (access, None) => access.unwrap_or(ApplicationAccess::ReadWrite).rules(spec.mode()),
    };
    if all(&app, &stored).await?.iter().any(|user| user.username == username)
        || passwords::is_on_a_node(&app.engine, spec, &username).await?
    {
        return Err(Refusal::NameTaken(username).into());
    }
    let user = ApplicationUser { username, access: body.access, rules, credentials: vec![] };
    Box::pin(give_password(&app, &caller, &stored, user, body.plan, &headers)).await
}

/// Gives a user a new password. The one before stays valid; any older one ends, which needs consent while the user has
/// clients.
#[utoipa::path(post, path = "/v1/topologies/{name}/users/{user}/rotate", operation_id = "rotate_user_password", tag = "users",
    params(("name" = String, Path), ("user" = String, Path)), request_body = RotatePassword,
    responses((status = 201, description = "The new login.", body = NewLogin)))]
pub async fn rotate(
    State(app): State<AppState>,
    caller: Caller,
    Path(names): Path<(String, String)>,
    headers: HeaderMap,
    OptionalBody(body): OptionalBody<RotatePassword>,
) -> Result<(StatusCode, Json<NewLogin>), ApiError> {
    let (stored, mut user) = find(&app, &caller, &names).await?;
    user.credentials.pop();
    Box::pin(give_password(&app, &caller, &stored, user, body.plan, &headers)).await
}

/// Ends all passwords of a user but the newest. Open connections stay.
#[utoipa::path(delete, path = "/v1/topologies/{name}/users/{user}/old-password", operation_id = "end_old_password", tag = "users",
    params(("name" = String, Path), ("user" = String, Path),
        ("Prefer" = Option<String>, Header, description = "`wait=N` waits up to N ≤ 60 seconds for the plan's end.")),
    responses((status = 202, description = "The plan.", body = PlanView, headers(("Location" = String)))))]
pub async fn end_old_password(
    State(app): State<AppState>,
    caller: Caller,
    Path(names): Path<(String, String)>,
) -> Result<Response, ApiError> {
    let (stored, mut user) = find(&app, &caller, &names).await?;
    let mut options = PlanOptionsBody::default().read(&caller)?;
    options.accept.extend(user.credentials.pop().map(|newest| format!("{USER_LOSES}{newest}")));
    started(&app, submit(&app, &caller, &stored, (&user.credentials, None), &options).await?).await
}

/// Removes a user, and cuts off its clients.
#[utoipa::path(delete, path = "/v1/topologies/{name}/users/{user}", operation_id = "delete_user", tag = "users",
    params(("name" = String, Path), ("user" = String, Path),
        ("Prefer" = Option<String>, Header, description = "`wait=N` waits up to N ≤ 60 seconds for the plan's end.")),
    responses((status = 202, description = "The plan.", body = PlanView, headers(("Location" = String)))))]
pub async fn delete(
    State(app): State<AppState>,
    caller: Caller,
    Path(names): Path<(String, String)>,
) -> Result<Response, ApiError> {
    let (stored, user) = find(&app, &caller, &names).await?;
    let mut options = PlanOptionsBody::default().read(&caller)?;
    options.accept.insert(format!("{USER_GOES}{}", user.username));
    started(&app, submit(&app, &caller, &stored, (&user.credentials, None), &options).await?).await
}
