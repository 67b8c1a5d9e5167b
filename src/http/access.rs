//! Who may send which request: the one place that decides it, by role and by what a token is limited to.
//!
//! [`RULES`] is also the table in `docs/access.md`. A route that is not listed is closed. What a path names is
//! looked up in `lookup.rs`, which answers as if all that the limits do not cover did not exist.

use std::collections::BTreeSet;

use axum::extract::{FromRef, FromRequestParts, MatchedPath};
use axum::http::Method;
use axum::http::request::Parts;

use super::auth;
use super::error::ApiError;
use super::state::AppState;
use crate::domain::model::access::{Covered, Role};
use crate::domain::model::acl::user::AclUser;
use crate::domain::model::id::TopologyId;
use crate::domain::model::node::Labels;
use crate::domain::model::spec::{CredentialNames, Spec, TlsSpec};
use crate::domain::operations::Intent;
use crate::engine::Engine;
use crate::store::tokens::Token;

/// How a token's scope affects a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Limited {
    /// No effect: the request concerns no topology.
    Alike,
    /// Topologies outside the scope are omitted or reported as not found.
    Covered,
    /// It is refused, since it concerns the whole fleet.
    Refused,
}
use Limited::{Alike, Covered as Within, Refused};

/// Who may send a request: anybody, or a token of this role or a higher one.
type Needs = Option<Role>;
const ANYBODY: Needs = None;
const VIEWER: Needs = Some(Role::Viewer);
const OPERATOR: Needs = Some(Role::Operator);
const ADMIN: Needs = Some(Role::Admin);

/// Every request that there is.
const RULES: &[(&str, Needs, Limited)] = &[
    ("GET /v1/topologies", VIEWER, Within),
    ("POST /v1/topologies", OPERATOR, Within),
    ("POST /v1/topologies/preview", OPERATOR, Within),
    ("POST /v1/adoptions", OPERATOR, Within),
    ("POST /v1/adoptions/preview", OPERATOR, Within),
    ("GET /v1/topologies/{name}", VIEWER, Within),
    ("PUT /v1/topologies/{name}", OPERATOR, Within),
    ("PATCH /v1/topologies/{name}", OPERATOR, Within),
    ("DELETE /v1/topologies/{name}", OPERATOR, Within),
    ("GET /v1/topologies/{name}/versions", VIEWER, Within),
    ("GET /v1/topologies/{name}/versions/{n}", VIEWER, Within),
    ("GET /v1/topologies/{name}/observation", VIEWER, Within),
    ("GET /v1/topologies/{name}/history", VIEWER, Within),
    ("GET /v1/topologies/{name}/endpoints", VIEWER, Within),
    ("GET /v1/topologies/{name}/slots", VIEWER, Within),
    ("GET /v1/topologies/{name}/survivability", VIEWER, Within),
    ("POST /v1/topologies/{name}/what-if", VIEWER, Within),
    ("GET /v1/topologies/{name}/config-files", VIEWER, Within),
    ("GET /v1/topologies/{name}/haproxy", VIEWER, Within),
    ("GET /v1/topologies/{name}/findings", VIEWER, Within),
    ("POST /v1/topologies/{name}/findings/{id}/mute", OPERATOR, Within),
    ("DELETE /v1/topologies/{name}/findings/{id}/mute", OPERATOR, Within),
    ("GET /v1/topologies/{name}/checklist", VIEWER, Within),
    ("GET /v1/topologies/{name}/incidents", VIEWER, Within),
    ("GET /v1/topologies/{name}/decisions", VIEWER, Within),
    ("GET /v1/topologies/{name}/drills", VIEWER, Within),
    ("POST /v1/topologies/{name}/drills", OPERATOR, Within),
    ("GET /v1/automation", VIEWER, Alike),
    ("PUT /v1/automation", ADMIN, Refused),
    ("GET /v1/findings", VIEWER, Within),
    ("GET /v1/incidents", VIEWER, Within),
    ("GET /v1/fleet", VIEWER, Within),
    ("POST /v1/topologies/{name}/plans", OPERATOR, Within),
    ("POST /v1/topologies/{name}/plans/preview", VIEWER, Within),
    ("GET /v1/plans", VIEWER, Within),
    ("GET /v1/plans/{id}", VIEWER, Within),
    ("GET /v1/predictions", VIEWER, Within),
    ("GET /v1/plans/{id}/steps", VIEWER, Within),
    ("GET /v1/plans/{id}/stream", VIEWER, Within),
    ("POST /v1/plans/{id}/start", OPERATOR, Within),
    ("POST /v1/plans/{id}/pause", OPERATOR, Within),
    ("POST /v1/plans/{id}/resume", OPERATOR, Within),
    ("POST /v1/plans/{id}/cancel", OPERATOR, Within),
    ("POST /v1/plans/{id}/retry", OPERATOR, Within),
    ("POST /v1/plans/{id}/retry/preview", OPERATOR, Within),
    ("GET /v1/rollouts", VIEWER, Within),
    ("POST /v1/rollouts", OPERATOR, Within),
    ("POST /v1/rollouts/preview", OPERATOR, Within),
    ("GET /v1/rollouts/{id}", VIEWER, Within),
    ("GET /v1/rollouts/{id}/stream", VIEWER, Within),
    ("POST /v1/rollouts/{id}/preview", OPERATOR, Within),
    ("POST /v1/rollouts/{id}/start", OPERATOR, Within),
    ("POST /v1/rollouts/{id}/pause", OPERATOR, Within),
    ("POST /v1/rollouts/{id}/resume", OPERATOR, Within),
    ("POST /v1/rollouts/{id}/cancel", OPERATOR, Within),
    ("POST /v1/rollouts/{id}/revert", OPERATOR, Within),
    ("GET /v1/events", VIEWER, Within),
    ("GET /v1/events/stream", VIEWER, Within),
    ("POST /v1/stream-tickets", VIEWER, Alike),
    ("GET /v1/nodes", VIEWER, Within),
    ("POST /v1/nodes", OPERATOR, Refused),
    ("GET /v1/nodes/{id}", VIEWER, Within),
    ("PATCH /v1/nodes/{id}", OPERATOR, Refused),
    ("DELETE /v1/nodes/{id}", OPERATOR, Refused),
    ("GET /v1/pools", VIEWER, Alike),
    ("POST /v1/pools", ADMIN, Refused),
    ("GET /v1/pools/{name}", VIEWER, Alike),
    ("PUT /v1/pools/{name}", ADMIN, Refused),
    ("DELETE /v1/pools/{name}", ADMIN, Refused),
    ("POST /v1/pools/{name}/release", ADMIN, Refused),
    ("GET /v1/topologies/{name}/users", VIEWER, Within),
    ("POST /v1/topologies/{name}/users", OPERATOR, Within),
    ("DELETE /v1/topologies/{name}/users/{user}", OPERATOR, Within),
    ("POST /v1/topologies/{name}/users/{user}/rotate", OPERATOR, Within),
    ("DELETE /v1/topologies/{name}/users/{user}/old-password", OPERATOR, Within),
    ("GET /v1/topologies/{name}/connection", VIEWER, Within),
    ("GET /v1/instances", VIEWER, Within),
    ("GET /v1/keyslot", VIEWER, Within),
    ("POST /v1/advice", VIEWER, Alike),
    ("GET /v1/me", VIEWER, Alike),
    ("GET /v1/audit", ADMIN, Within),
    ("POST /v1/session", VIEWER, Alike),
    ("DELETE /v1/session", VIEWER, Alike),
    ("POST /v1/session-codes", VIEWER, Alike),
    ("GET /v1/openid", ANYBODY, Alike),
    ("POST /v1/openid/login", ANYBODY, Alike),
    ("POST /v1/openid/session", ANYBODY, Alike),
    ("POST /v1/topologies/{name}/key-reports", OPERATOR, Within),
    ("GET /v1/topologies/{name}/key-reports", OPERATOR, Within),
    ("GET /v1/key-reports/{id}", OPERATOR, Within),
    ("POST /v1/topologies/{name}/backups", OPERATOR, Within),
    ("GET /v1/topologies/{name}/recovery", VIEWER, Within),
    ("POST /v1/topologies/{name}/comparisons", OPERATOR, Within),
    ("GET /v1/comparisons/{id}", OPERATOR, Within),
    ("GET /v1/backups", VIEWER, Within),
    ("GET /v1/backups/{id}", VIEWER, Within),
    ("GET /v1/backups/{id}/stream", VIEWER, Within),
    ("POST /v1/backups/{id}/verify", OPERATOR, Within),
    ("DELETE /v1/backups/{id}", OPERATOR, Within),
    ("GET /v1/backups/{id}/shards/{index}/rdb", ADMIN, Within),
    ("GET /v1/backups/{id}/commands", ADMIN, Within),
    ("POST /v1/backups/uploads", ADMIN, Refused),
    ("GET /v1/repositories", ADMIN, Refused),
    ("POST /v1/repositories", ADMIN, Refused),
    ("GET /v1/repositories/{name}", ADMIN, Refused),
    ("PUT /v1/repositories/{name}", ADMIN, Refused),
    ("DELETE /v1/repositories/{name}", ADMIN, Refused),
    ("POST /v1/repositories/{name}/scan", ADMIN, Refused),
    ("GET /v1/tokens", ADMIN, Refused),
    ("POST /v1/tokens", ADMIN, Refused),
    ("DELETE /v1/tokens/{id}", ADMIN, Refused),
    ("GET /v1/credentials", ADMIN, Refused),
    ("POST /v1/credentials", ADMIN, Refused),
    ("PATCH /v1/credentials/{name}", ADMIN, Refused),
    ("DELETE /v1/credentials/{name}", ADMIN, Refused),
    ("GET /v1/webhooks", ADMIN, Refused),
    ("POST /v1/webhooks", ADMIN, Refused),
    ("GET /v1/webhooks/{id}", ADMIN, Refused),
    ("PATCH /v1/webhooks/{id}", ADMIN, Refused),
    ("DELETE /v1/webhooks/{id}", ADMIN, Refused),
    ("POST /v1/webhooks/{id}/rotate-secret", ADMIN, Refused),
    ("POST /v1/webhooks/{id}/test", ADMIN, Refused),
    ("GET /v1/webhooks/{id}/deliveries", ADMIN, Refused),
    ("POST /v1/deliveries/{id}/redeliver", ADMIN, Refused),
    ("GET /metrics", VIEWER, Within),
    ("GET /healthz", ANYBODY, Alike),
    ("GET /readyz", ANYBODY, Alike),
];

/// The token of an authorized request and, if it has a scope, what that covers.
#[derive(Debug, Clone)]
pub struct Caller {
    pub token: Token,
    pub covered: Option<Covered>,
}

impl<S> FromRequestParts<S> for Caller
where
    AppState: FromRef<S>,
    S: Send + Sync,
{
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, ApiError> {
        Self::of(parts, &AppState::from_ref(state).engine).await
    }
}

impl Caller {
    /// Authenticates and authorizes a request.
    pub async fn of(parts: &Parts, engine: &Engine) -> Result<Self, ApiError> {
        let token = auth::token(parts, engine).await?;
        // Where no route has the path, there is nothing to protect.
        if let Some(route) = parts.extensions.get::<MatchedPath>() {
            judge(&parts.method, route.as_str(), &token)?;
        }
        let covered = match &token.scope {
            Some(scope) => Some(engine.store.covered(scope, token.created_at).await?),
            None => None,
        };
        Ok(Self { token, covered })
    }

    #[must_use]
    pub fn name(&self) -> &str {
        &self.token.name
    }

    #[must_use]
    pub fn covers(&self, topology: TopologyId) -> bool {
        self.covered.as_ref().is_none_or(|covered| covered.covers(topology))
    }

    /// Whether the caller may see this topology's name.
    #[must_use]
    pub fn covers_name(&self, topology: &str) -> bool {
        self.covered.as_ref().is_none_or(|covered| covered.covers_name(topology))
    }

    /// Whether the caller is anything but an admin without limits.
    #[must_use]
    pub fn is_below_admin(&self) -> bool {
        self.token.role != Role::Admin || self.token.scope.is_some()
    }

    #[must_use]
    pub fn is_admin(&self) -> bool {
        self.token.role == Role::Admin
    }

    /// The names of the topologies that the caller may see, or `None` for all.
    #[must_use]
    pub fn visible_topologies(&self) -> Option<Vec<String>> {
        self.covered.as_ref().map(|covered| covered.topologies.keys().cloned().collect())
    }

    /// Refuses a new topology that the token may not create.
    pub fn require_may_create(
        &self,
        name: &str,
        labels: &Labels,
        credentials: &CredentialNames,
        tls: Option<&TlsSpec>,
    ) -> Result<(), ApiError> {
        let Some(scope) = &self.token.scope else { return Ok(()) };
        if !scope.covers(name, labels) {
            let needed: Vec<_> =
                scope.labels.iter().map(|(name, value)| format!("{name}={value}")).collect();
            let why = if needed.is_empty() {
                "this token is limited to topologies of other names".to_owned()
            } else {
                format!(
                    "this token is limited to other topologies: give this one the labels {}",
                    needed.join(", ")
                )
            };
            return Err(ApiError::new("forbidden", why));
        }
        // Otherwise the caller could have someone else's password sent to their own node.
        if *credentials != CredentialNames::default() || tls.is_some_and(|t| t.credential.is_some())
        {
            return Err(ApiError::new(
                "forbidden",
                "a token that is limited to some topologies cannot name credentials; let one that is not create the topology",
            ));
        }
        Ok(())
    }

    /// Refuses ACL users that the caller may not define, since they control access to the nodes.
    /// `place` is the JSON pointer to the new spec, if the request has one.
    pub fn require_may_give_users(
        &self,
        now: &[AclUser],
        new: &Spec,
        place: Option<&str>,
    ) -> Result<(), ApiError> {
        if now == new.users() {
            return Ok(());
        }
        if self.token.scope.is_some() {
            return Err(ApiError::new(
                "forbidden",
                "a token that is limited to some topologies cannot change the ACL users of one (spec.users); let one that is not do so",
            ));
        }
        let errors = match self.token.role {
            Role::Admin => vec![],
            Role::Viewer | Role::Operator => new.users_requiring_admin(now),
        };
        let Some(first) = errors.first() else { return Ok(()) };
        let problem = ApiError::new("forbidden", first.detail.clone());
        let errors = place.map(|place| errors.into_iter().map(|e| e.under(place)).collect());
        Err(problem.with_errors(errors.unwrap_or_default()))
    }

    /// Refuses a viewer's preview that would have Reeve connect to further nodes, or with other logins.
    pub fn require_may_look_at(
        &self,
        now: &Spec,
        new: &Spec,
        has_newcomers: bool,
    ) -> Result<(), ApiError> {
        let addresses = |spec: &Spec| -> BTreeSet<_> {
            spec.nodes().iter().chain(spec.sentinels()).map(|node| node.address.clone()).collect()
        };
        let is_same = !has_newcomers
            && addresses(new).is_subset(&addresses(now))
            && now.credentials() == new.credentials()
            && now.tls() == new.tls()
            && now.users() == new.users();
        if is_same || self.token.role != Role::Viewer {
            return Ok(());
        }
        Err(ApiError::new(
            "forbidden",
            "it takes an operator to preview new nodes, credentials or users",
        ))
    }

    /// Refuses a change of a topology's credentials by a scoped token.
    pub fn require_same_credentials(&self, now: &Spec, new: &Spec) -> Result<(), ApiError> {
        let certificates = |spec: &Spec| spec.tls()?.credential.clone();
        let same = now.credentials() == new.credentials() && certificates(now) == certificates(new);
        if self.token.scope.is_none() || same {
            return Ok(());
        }
        Err(credentials_are_not_theirs())
    }

    /// Refuses credential rotation by a scoped token. Finishing a rotation changes no name in the spec, but revokes
    /// logins, including on shared Sentinels.
    pub fn require_may_rotate(&self, intent: &Intent) -> Result<(), ApiError> {
        if (self.token.scope.is_some() || self.token.role == Role::Viewer)
            && matches!(intent, Intent::RotateCredential(_))
        {
            return Err(credentials_are_not_theirs());
        }
        Ok(())
    }
}

fn credentials_are_not_theirs() -> ApiError {
    ApiError::new(
        "forbidden",
        "a token that is limited to some topologies cannot change which credentials one uses; let one that is not do so",
    )
}

fn judge(method: &Method, route: &str, token: &Token) -> Result<(), ApiError> {
    let method = if method == Method::HEAD { &Method::GET } else { method };
    let is_it = |request: &str| request.split_once(' ') == Some((method.as_str(), route));
    let Some((_, needs, limited)) = RULES.iter().find(|(request, ..)| is_it(request)) else {
        tracing::error!(%method, route, "nobody may send this: src/http/access.rs has no rule for it");
        return Err(ApiError::new("forbidden", "no rule says who may do this"));
    };
    if needs.is_some_and(|role| token.role < role) {
        let needed = needs.map_or("", Role::as_str);
        let (name, role) = (&token.name, token.role.as_str());
        let detail = format!("this needs the role {needed}; the token `{name}` is {role}");
        return Err(ApiError::new("forbidden", detail));
    }
    if token.scope.is_some() && *limited == Refused {
        return Err(ApiError::new("forbidden", "this token is limited to some topologies"));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::collections::{BTreeMap, BTreeSet};

    use super::*;

    /// The exceptions to the usual rule, as a table for people.
    fn page() -> String {
        let is_exception = |(request, needs, limited): &&(&str, Needs, Limited)| {
            let usual = if request.starts_with("GET ") { VIEWER } else { OPERATOR };
            *needs != usual || *limited != Within
        };
        let mut rows: BTreeMap<(&str, &str), Vec<String>> = BTreeMap::new();
        for (request, needs, limited) in RULES.iter().filter(is_exception) {
            let limited = match limited {
                Alike => "yes",
                Within => "what it covers",
                Refused => "no",
            };
            let row = rows.entry((needs.map_or("none", Role::as_str), limited)).or_default();
            row.push(format!("`{request}`"));
        }
        let row = |((needs, limited), requests): ((&str, &str), Vec<String>)| {
            format!("| {} | {needs} | {limited} |\n", requests.join(", "))
        };
        let head = "| requests | role | with limits |\n|---|---|---|\n";
        head.to_owned() + &rows.into_iter().map(row).collect::<String>()
    }

    #[test]
    fn the_page_has_the_same_table() {
        let page = page();
        let there = include_str!("../../docs/access.md").contains(&page);
        assert!(there, "docs/access.md is to have this table:\n\n{page}");
    }

    #[test]
    fn every_request_has_one_rule() {
        let document: serde_json::Value =
            serde_json::from_str(&crate::http::openapi::text()).unwrap();
        let paths = document["paths"].as_object().unwrap().iter();
        let requests = paths.flat_map(|(path, methods)| {
            let methods = methods.as_object().unwrap().keys();
            methods.map(move |method| format!("{} {path}", method.to_uppercase()))
        });
        let rules: BTreeSet<String> =
            RULES.iter().map(|(request, ..)| (*request).to_owned()).collect();
        assert_eq!(rules, requests.collect());
        assert_eq!(rules.len(), RULES.len());
    }
}
