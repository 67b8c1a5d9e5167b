//! Helpers for reading API responses. Missing fields, as from an older server, read as empty.

use form_urlencoded::{Serializer, byte_serialize};
use serde_json::Value;

use crate::client::{Client, ClientError};
pub use crate::domain::model::json_fields::{list, number, text};

/// The strings of an array.
#[must_use]
pub fn texts(value: &Value) -> Vec<&str> {
    list(value).iter().map(text).collect()
}

/// Builds a topology's ETag as described in `docs/topologies.md`.
#[must_use]
pub fn etag(topology: &Value) -> String {
    format!("\"{}-{}\"", topology["version"], topology["revision"])
}

/// The path of a resource, such as `/v1/topologies/orders/plans` of `["topologies", "orders", "plans"]`.
#[must_use]
pub fn path(segments: &[&str]) -> String {
    let encoded = segments.iter().map(|segment| byte_serialize(segment.as_bytes()).collect());
    format!("/v1/{}", encoded.collect::<Vec<String>>().join("/"))
}

/// Appends the query parameters that have a value.
#[must_use]
pub fn with_query(path: &str, parameters: &[(&str, Option<&str>)]) -> String {
    let mut query = Serializer::new(String::new());
    for (name, value) in parameters {
        if let Some(value) = value {
            query.append_pair(name, value);
        }
    }
    match query.finish() {
        query if query.is_empty() => path.to_owned(),
        query => format!("{path}?{query}"),
    }
}

/// All items of a list, page after page.
pub async fn all(
    client: &Client,
    path: &str,
    parameters: &[(&str, Option<&str>)],
) -> Result<Vec<Value>, ClientError> {
    up_to(client, path, parameters, |_| false).await
}

/// The items of a list, up to and including the first that matches `is_last`.
pub async fn up_to(
    client: &Client,
    path: &str,
    parameters: &[(&str, Option<&str>)],
    is_last: impl Fn(&Value) -> bool,
) -> Result<Vec<Value>, ClientError> {
    let (mut items, mut cursor) = (Vec::new(), None::<String>);
    loop {
        let page = [("limit", Some("200")), ("cursor", cursor.as_deref())];
        let answer = client.get(&with_query(path, &[parameters, &page].concat())).await?;
        for item in list(&answer["items"]) {
            items.push(item.clone());
            if is_last(item) {
                return Ok(items);
            }
        }
        match answer["next_cursor"].as_str() {
            Some(next) => cursor = Some(next.to_owned()),
            None => return Ok(items),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_and_queries_are_encoded() {
        assert_eq!(path(&["topologies", "a/b", "plans"]), "/v1/topologies/a%2Fb/plans");
        let parameters = [("label", Some("team=shop")), ("phase", None), ("since", Some("-10m"))];
        assert_eq!(with_query("/v1/fleet", &parameters), "/v1/fleet?label=team%3Dshop&since=-10m");
        assert_eq!(with_query("/v1/fleet", &[("phase", None)]), "/v1/fleet");
    }
}
