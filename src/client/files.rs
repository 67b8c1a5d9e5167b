//! Requests whose bodies are files of any size.

use futures::{Stream, TryStreamExt};
use reqwest::{Body, Method};
use serde_json::Value;

use super::api::Client;
use super::error::ClientError;

impl Client {
    pub async fn upload(&self, path: &str, body: Body) -> Result<Value, ClientError> {
        self.json(
            self.request(Method::POST, path)
                .header("content-type", "application/octet-stream")
                .body(body),
        )
        .await
    }

    /// The length of the answer, and its pieces.
    pub async fn download(
        &self,
        path: &str,
    ) -> Result<
        (u64, impl Stream<Item = Result<impl AsRef<[u8]> + use<>, ClientError>> + use<>),
        ClientError,
    > {
        let response = self.answer(self.request(Method::GET, path)).await?;
        let url = response.url().to_string();
        Ok((
            response.content_length().unwrap_or(0),
            response.bytes_stream().map_err(move |error| ClientError::lost(&url, &error)),
        ))
    }
}
