//! Pages for people: the documentation of the API, and a page for each error code. They load
//! nothing from other servers.

use std::sync::{Arc, LazyLock};

use axum::Router;
use axum::http::header;
use axum::response::{Html, IntoResponse};
use axum::routing::get;
use utoipa::openapi::OpenApi;

use super::manual;
use crate::http::error::ApiError;
use crate::http::extract::Path;
use crate::http::openapi;
use crate::http::state::AppState;

macro_rules! error_pages {
    ($($code:literal)*) => {
        /// The page of each code, in Markdown.
        pub const ERROR_PAGES: &[(&str, &str)] = &[
            $(($code, include_str!(concat!("../../../docs/errors/", $code, ".md")))),*
        ];
    };
}

error_pages! {
    "E501" "E502" "E503" "E504" "E505" "E506"
    "another_node" "another_version" "approval_required" "body_too_large" "body_too_slow" "busy" "certificate_refused" "clients_hidden" "consent_required" "convergence_timeout" "credential_missing" "credential_not_allowed" "database_unavailable"
    "forbidden" "full_sync" "gone" "idempotency_in_flight" "idempotency_key_reused" "in_use" "incompatible_version" "internal" "invalid_body" "invalid_json" "invalid_parameter" "keys_left_behind" "keys_lost"
    "majority_alive" "method_not_allowed" "name_taken" "needs_attention" "no_effect" "no_majority" "no_reply" "no_safety_copy" "nobody_took_over" "node_has_keys" "node_taken"
    "nodes_unfit" "not_a_sentinel" "not_acceptable" "not_cluster_enabled" "not_found" "old_login_in_use" "old_primary_answers" "open_slot" "other_settings" "password_unknown" "placement_impossible"
    "plan_active" "plan_state" "precondition_failed" "precondition_required" "refused" "rejected"
    "pool_exhausted" "quota_exceeded"
    "replica_lag" "replica_of_ghost" "repository_failed" "restore_failed" "cut_over_failed" "role_changed" "role_not_written" "rules_refused" "secret_key_missing" "sentinel_id_twice"
    "sign_in_failed" "slot_job_failed" "slots_taken" "stale_fingerprint" "stranger" "stranger_sentinel" "successor_unreachable" "target_full"
    "tls_failed" "two_primaries" "unauthorized" "unknown_path" "unreachable" "unsettled" "unsupported"
    "unsupported_media_type" "users_hidden" "wants_tls" "watched_twice" "watches_another" "webhook_disabled" "would_be_emptied" "wrong_role"
}

/// The page of a code.
#[must_use]
pub fn page(code: &str) -> Option<&'static str> {
    ERROR_PAGES.iter().find(|(c, _)| *c == code).map(|(_, text)| *text)
}

/// The OpenAPI document is finished at its first request, so that it does not delay the start.
pub fn router(document: OpenApi) -> Router<AppState> {
    let document = Arc::new(LazyLock::new(move || openapi::finish(document).to_string()));
    let json = move || {
        let document = document.clone();
        async move {
            ([(header::CONTENT_TYPE, "application/json")], document.to_string()).into_response()
        }
    };
    Router::new()
        .route("/openapi.json", get(json))
        .route("/docs", get(|| async { Html(include_str!("../docs.html")) }))
        .route("/errors/{code}", get(error_page))
}

async fn error_page(Path(code): Path<String>) -> Result<Html<String>, ApiError> {
    let text = page(&code).ok_or_else(|| ApiError::not_found("error page", &code))?;
    Ok(manual::render(&code, &format!("errors/{code}"), text))
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn each_file_is_served_and_begins_with_its_code() {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/docs/errors");
        let files: BTreeSet<String> = std::fs::read_dir(folder)
            .unwrap()
            .map(|f| f.unwrap().path().file_stem().unwrap().to_str().unwrap().to_owned())
            .collect();
        let served: BTreeSet<String> = ERROR_PAGES.iter().map(|(c, _)| (*c).to_owned()).collect();
        assert_eq!(files, served);
        for (code, text) in ERROR_PAGES {
            assert!(text.starts_with(&format!("# {code}: ")), "{code}");
        }
    }
}
