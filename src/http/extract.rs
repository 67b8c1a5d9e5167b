//! Reads bodies, paths, queries and `If-Match`. Each error says which field is wrong.

use std::time::Duration;

use axum::body::{Body as RawBody, HttpBody};
use axum::extract::{FromRequest, FromRequestParts, Request};
use axum::http::header;
use axum::http::request::Parts;
use futures::StreamExt;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer};
use serde_json::Value;
use tokio::time::timeout;

use super::body_text::Notation;
use super::error::ApiError;
use super::strict_json::Strict;
use crate::domain::model::node::Labels;
use crate::domain::model::refusal::FieldError;

/// The largest body that is accepted.
const BODY_LIMIT: usize = 1 << 20;
/// The largest body that is still read to its end before it is refused.
const READ_LIMIT: usize = 64 << 20;
/// How long a body may take to arrive.
const BODY_WITHIN: Duration = Duration::from_mins(1);

/// A JSON body. An error names the field by a JSON pointer.
#[derive(Debug)]
pub struct Body<T>(pub T);

impl<S: Send + Sync, T: DeserializeOwned> FromRequest<S> for Body<T> {
    type Rejection = ApiError;

    async fn from_request(request: Request, _state: &S) -> Result<Self, ApiError> {
        let Some(notation) = Notation::of(request.headers()) else {
            return Err(ApiError::new(
                "unsupported_media_type",
                "send the body as JSON, with Content-Type: application/json (or as YAML, with application/yaml)",
            ));
        };
        let bytes = read_body(request.into_body()).await?;
        let value = notation.read(&bytes).map_err(|why| {
            ApiError::new("invalid_json", format!("the body cannot be read as {notation:?}: {why}"))
        })?;
        if let Some(pointer) = nul_in(&value) {
            return Err(invalid(FieldError::new(pointer, "text must not contain NUL (\\u0000)")));
        }
        Ok(Self(read(value, "").map_err(invalid)?))
    }
}

/// Like [`Body`], for types without required fields. The body may be omitted, as in the commands
/// that responses suggest.
#[derive(Debug)]
pub struct OptionalBody<T>(pub T);

impl<S: Send + Sync, T: DeserializeOwned + Default> FromRequest<S> for OptionalBody<T> {
    type Rejection = ApiError;

    async fn from_request(request: Request, state: &S) -> Result<Self, ApiError> {
        if request.body().is_end_stream() {
            return Ok(Self(T::default()));
        }
        Body::from_request(request, state).await.map(|Body(value)| Self(value))
    }
}

/// The JSON pointer to a NUL in a string or field name. The database cannot store NUL.
fn nul_in(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => text.contains('\0').then(String::new),
        Value::Array(items) => items
            .iter()
            .enumerate()
            .find_map(|(i, item)| nul_in(item).map(|below| format!("/{i}{below}"))),
        Value::Object(fields) => fields.iter().find_map(|(name, field)| {
            if name.contains('\0') {
                return Some(String::new());
            }
            nul_in(field).map(|below| format!("/{name}{below}"))
        }),
        Value::Null | Value::Bool(_) | Value::Number(_) => None,
    }
}

/// Reads a body within its limits.
pub(super) async fn read_body(body: RawBody) -> Result<Vec<u8>, ApiError> {
    timeout(BODY_WITHIN, read_whole(body)).await.unwrap_or_else(|_| {
        Err(ApiError::new(
            "body_too_slow",
            format!("the body did not arrive within {} seconds", BODY_WITHIN.as_secs()),
        ))
    })
}

/// Reads a body up to its limit. A larger one is read on for a while and thrown away, because most
/// clients look at the answer only when they have sent everything.
async fn read_whole(body: RawBody) -> Result<Vec<u8>, ApiError> {
    let mut chunks = body.into_data_stream();
    let (mut bytes, mut length) = (Vec::new(), 0);
    while let Some(chunk) = chunks.next().await {
        let chunk = chunk.map_err(|e| {
            ApiError::new("invalid_json", format!("the body did not arrive whole: {e}"))
        })?;
        length += chunk.len();
        if length <= BODY_LIMIT {
            bytes.extend_from_slice(&chunk);
        } else if length > READ_LIMIT {
            break;
        }
    }
    if length > BODY_LIMIT {
        return Err(ApiError::new("body_too_large", "a body has at most 1 MiB"));
    }
    Ok(bytes)
}

/// An error if a user-supplied reason is too long.
#[must_use]
pub fn long_reason(pointer: &str, reason: &str) -> Option<FieldError> {
    const AT_MOST: usize = 1000;
    let why = || FieldError::new(pointer, format!("a reason has at most {AT_MOST} characters"));
    (reason.chars().count() > AT_MOST).then(why)
}

/// The problem of a body whose fields do not fit.
#[must_use]
pub fn invalid(error: FieldError) -> ApiError {
    let detail = match error.pointer.as_str() {
        "" => error.detail.clone(),
        pointer => format!("{pointer}: {}", error.detail),
    };
    ApiError::new("invalid_body", detail).with_errors(vec![error])
}

/// Reads a value. An error names its place by a JSON pointer below `prefix`.
pub fn read<T: DeserializeOwned>(value: Value, prefix: &str) -> Result<T, FieldError> {
    serde_path_to_error::deserialize(Strict(value)).map_err(|error| {
        let path: String = error
            .path()
            .iter()
            .map(|segment| match segment {
                serde_path_to_error::Segment::Seq { index } => format!("/{index}"),
                serde_path_to_error::Segment::Map { key } => {
                    format!("/{}", key.replace('~', "~0").replace('/', "~1"))
                }
                serde_path_to_error::Segment::Enum { .. }
                | serde_path_to_error::Segment::Unknown => String::new(),
            })
            .collect();
        let detail = error.inner().to_string();
        // For a field that is missing or unknown, serde has the name in its message and not in the
        // path.
        let named = ["missing field `", "unknown field `"].iter().find_map(|start| {
            detail.strip_prefix(start).and_then(|rest| rest.split('`').next()).map(str::to_owned)
        });
        let pointer = match named {
            Some(name) if !path.ends_with(&format!("/{name}")) => format!("{prefix}{path}/{name}"),
            Some(_) | None => format!("{prefix}{path}"),
        };
        FieldError { pointer, detail: plain(detail) }
    })
}

/// Rewrites serde's "expected" message without Rust type names.
fn plain(detail: String) -> String {
    const WHOLE: [&str; 8] = ["i64", "u64", "i32", "u32", "i16", "u16", "usize", "u8"];
    let Some((found, expected)) = detail.rsplit_once(", expected ") else { return detail };
    let (expected, place) = expected.split_once(" at ").unwrap_or((expected, ""));
    let found_plain = ["integer", "floating point", "boolean"];
    let value = found_plain.iter().find_map(|kind| {
        detail.strip_prefix(&format!("invalid type: {kind} `"))?.split('`').next()
    });
    if let (Some(value), "a string") = (value, expected) {
        let setting = match value {
            "true" => ", or \"yes\" for a server setting",
            "false" => ", or \"no\" for a server setting",
            _ => "",
        };
        return format!("this is text: write \"{value}\" with quotes{setting}");
    }
    let words = match expected {
        "f64" | "f32" => "a number",
        number if WHOLE.contains(&number) => match found {
            _ if !found.starts_with("invalid value") => "a whole number",
            _ if found.contains("`-") && number.starts_with('u') => {
                "a whole number that is not negative"
            }
            _ => "a whole number, and not one that is too large",
        },
        thing if thing.starts_with("struct ") || thing == "a map" => "an object",
        "a sequence" => "a list",
        "a boolean" => "true or false",
        _ => return detail,
    };
    let place = if place.is_empty() { String::new() } else { format!(" at {place}") };
    format!("{found}, expected {words}{place}")
}

/// Parameters of the path.
#[derive(Debug)]
pub struct Path<T>(pub T);

impl<S: Send + Sync, T: DeserializeOwned + Send> FromRequestParts<S> for Path<T> {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, ApiError> {
        refuse_nul(parts.uri.path())?;
        axum::extract::Path::<T>::from_request_parts(parts, state)
            .await
            .map(|axum::extract::Path(path)| Self(path))
            .map_err(|e| ApiError::new("invalid_parameter", e.body_text()))
    }
}

/// Parameters of the query. An unknown one is refused, since a misspelt filter would otherwise
/// quietly show everything.
#[derive(Debug)]
pub struct Query<T>(pub T);

impl<S: Send + Sync, T: DeserializeOwned> FromRequestParts<S> for Query<T> {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, ApiError> {
        refuse_nul(parts.uri.query().unwrap_or_default())?;
        axum::extract::Query::<T>::from_request_parts(parts, state)
            .await
            .map(|axum::extract::Query(query)| Self(query))
            .map_err(|e| ApiError::new("invalid_parameter", e.body_text()))
    }
}

fn refuse_nul(encoded: &str) -> Result<(), ApiError> {
    if encoded.contains("%00") {
        return Err(ApiError::new("invalid_parameter", "a parameter must not contain NUL (%00)"));
    }
    Ok(())
}

/// The text of `If-Match`, if it was sent. Handlers read it after the body, so that a body that
/// makes no sense is refused first.
#[derive(Debug)]
pub struct Precondition(Option<String>);

/// The version and revision that `If-Match` names.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct IfMatch {
    pub version: i32,
    pub revision: i32,
}

impl IfMatch {
    #[must_use]
    pub fn etag(version: i32, revision: i32) -> String {
        format!("\"{version}-{revision}\"")
    }
}

impl<S: Send + Sync> FromRequestParts<S> for Precondition {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, _state: &S) -> Result<Self, ApiError> {
        let value = parts.headers.get(header::IF_MATCH);
        Ok(Self(value.map(|v| v.to_str().unwrap_or_default().to_owned())))
    }
}

impl Precondition {
    pub fn read(&self) -> Result<IfMatch, ApiError> {
        let Some(text) = &self.0 else {
            return Err(ApiError::new(
                "precondition_required",
                "send If-Match with the ETag of the version that you read, so that nobody's change is lost",
            ));
        };
        let parse = || {
            // Shells take the quotes away, and some proxies mark the ETag as weak.
            let text = text.trim();
            let text = text.strip_prefix("W/").unwrap_or(text).trim_matches('"');
            let (version, revision) = text.split_once('-')?;
            Some(IfMatch { version: version.parse().ok()?, revision: revision.parse().ok()? })
        };
        parse().ok_or_else(|| {
            ApiError::new(
                "precondition_failed",
                "If-Match takes the one ETag that GET gives (as in \"3-1\"), and neither * nor a list: read the topology again and repeat the request with its ETag",
            )
        })
    }
}

/// The error for an outdated `If-Match`.
#[must_use]
pub fn stale() -> ApiError {
    ApiError::new(
        "precondition_failed",
        "the topology is at another version or revision than If-Match names; read it again and repeat the request with its ETag",
    )
}
/// Tells a field that is null (`Some(None)`) from one that is left out (`None`).
pub fn present<'de, T: Deserialize<'de>, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Option<Option<T>>, D::Error> {
    Option::deserialize(deserializer).map(Some)
}

/// Reads the parameter `label`: pairs with commas between them.
pub fn labels_in(parameter: Option<&str>) -> Result<Labels, ApiError> {
    let pair = |text: &str| match text.split_once('=') {
        Some((name, value)) if !name.is_empty() => Ok((name.to_owned(), value.to_owned())),
        _ => {
            let why = format!("label: `{text}` has no value; write it as team=shop");
            Err(ApiError::new("invalid_parameter", why))
        }
    };
    let named = parameter.iter().flat_map(|all| all.split(',')).map(str::trim);
    named.filter(|text| !text.is_empty()).map(pair).collect()
}
