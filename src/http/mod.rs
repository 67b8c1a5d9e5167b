//! The HTTP API: the routes, and the layers around them.
//!
//! A request passes the layers of [`router`] from top to bottom: it gets an id, its answer may wait
//! for the end of a plan (`prefer_wait.rs`), and it is carried out once however often it is
//! repeated (`idempotency.rs`). Then its handler in `routes/` reads it (`extract.rs`), learns
//! who sent it and that they may (`access.rs`), and asks the engine or the store. Whatever fails on the way becomes a
//! problem in `error.rs`.

pub mod access;
mod approvals;
mod audit;
pub mod auth;
mod backup_answers;
mod body_text;
mod computing;
pub mod cors;
pub mod error;
pub mod extract;
pub mod idempotency;
mod intents;
mod lookup;
pub mod moment;
pub mod openapi;
mod pagination;
mod plan_answers;
mod plan_options;
mod pool_orders;
mod prefer_wait;
mod random;
mod rollout_answers;
mod rollout_stream;
pub mod routes;
pub mod server;
mod sse;
pub mod state;
mod strict_json;
mod views;

use std::time::{Duration, Instant};

use axum::Router;
use axum::extract::{MatchedPath, Request};
use axum::http::{Method, header};
use axum::middleware::{self, Next};
use axum::response::Response;
use tower::{Layer, ServiceBuilder};
use tower_http::catch_panic::CatchPanicLayer;
use tower_http::normalize_path::NormalizePathLayer;
use tower_http::request_id::{
    MakeRequestId, PropagateRequestIdLayer, RequestId, SetRequestIdLayer,
};
use tower_http::sensitive_headers::SetSensitiveRequestHeadersLayer;
use tower_http::trace::TraceLayer;

use self::error::REQUEST_ID;
use self::state::AppState;
use crate::clock;

/// The whole service.
pub fn router(app: AppState) -> Router {
    let (router, document) = routes::api().split_for_parts();
    let layers = ServiceBuilder::new()
        .layer(SetSensitiveRequestHeadersLayer::new([header::AUTHORIZATION, header::COOKIE]))
        .layer(middleware::map_request(drop_odd_id))
        .layer(SetRequestIdLayer::new(REQUEST_ID.clone(), NewRequestId))
        .layer(
            TraceLayer::new_for_http()
                .make_span_with(|request: &Request| {
                    let id = request.extensions().get::<RequestId>();
                    let id = id.and_then(|i| i.header_value().to_str().ok()).unwrap_or_default();
                    tracing::info_span!("request", method = %request.method(), path = auth::without_tokens(request.uri().path()), id)
                })
                .on_response(|response: &Response, took: Duration, _: &tracing::Span| {
                    tracing::debug!(status = response.status().as_u16(), took_ms = took.as_millis(), "answered");
                })
                .on_failure(()),
        )
        .layer(PropagateRequestIdLayer::new(REQUEST_ID.clone()))
        .layer(middleware::from_fn(measure))
        .layer(middleware::from_fn(error::write_problems))
        .layer(middleware::from_fn_with_state(app.clone(), prefer_wait::wait_for_plan))
        .layer(middleware::from_fn_with_state(app.clone(), audit::note))
        .layer(middleware::from_fn_with_state(app.clone(), idempotency::once))
        .layer(middleware::from_fn(computing::compute_apart))
        .layer(CatchPanicLayer::new());
    let pages = routes::documentation::router(document).merge(routes::console::router());
    let pages = pages.merge(routes::manual::router());
    let router = router.merge(pages).layer(layers).with_state(app);
    // `/v1/nodes/` is `/v1/nodes`.
    Router::new().fallback_service(NormalizePathLayer::trim_trailing_slash().layer(router))
}

/// The longest id that a client may give its request: the id is repeated in the answer and the log.
const REQUEST_ID_AT_MOST: usize = 200;

/// Removes a request id that is too long or not printable, so that a new one is generated.
async fn drop_odd_id(mut request: Request) -> Request {
    let id = request.headers().get(&REQUEST_ID);
    if id.is_some_and(|id| id.len() > REQUEST_ID_AT_MOST || id.to_str().is_err()) {
        request.headers_mut().remove(&REQUEST_ID);
    }
    request
}

#[derive(Clone)]
struct NewRequestId;

impl MakeRequestId for NewRequestId {
    fn make_request_id<B>(&mut self, _: &axum::http::Request<B>) -> Option<RequestId> {
        clock::new_id().to_string().parse().ok().map(RequestId::new)
    }
}

/// Counts requests and times them. A label with a value that the client may choose would make
/// another time series for each, and keep it for good. So the route is the pattern and not the path,
/// and a method that no route has is shown as `(other)`.
async fn measure(request: Request, next: Next) -> Response {
    let route = request.extensions().get::<MatchedPath>().map(|p| p.as_str().to_owned());
    let route = route.unwrap_or_else(|| "(unknown)".to_owned());
    let method = method_label(request.method());
    let began = Instant::now();
    let response = next.run(request).await;
    let status = response.status().as_u16().to_string();
    metrics::counter!("reeve_http_requests_total", "method" => method, "route" => route.clone(), "status" => status)
        .increment(1);
    metrics::histogram!("reeve_http_request_seconds", "route" => route)
        .record(began.elapsed().as_secs_f64());
    response
}

fn method_label(method: &Method) -> &'static str {
    match *method {
        Method::GET => "GET",
        Method::HEAD => "HEAD",
        Method::OPTIONS => "OPTIONS",
        Method::POST => "POST",
        Method::PUT => "PUT",
        Method::PATCH => "PATCH",
        Method::DELETE => "DELETE",
        _ => "(other)",
    }
}
