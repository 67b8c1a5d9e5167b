//! `reeve api`: any request to the API, with the token of the profile.

use std::io::{Read, Write, stdin, stdout};

use clap::Args;
use reqwest::Method;
use serde_json::Value;

use super::failure::Failure;
use super::output::OutputArgs;
use super::server::ServerArgs;
use super::terminal::print;
use crate::domain::model::text::decoded;
use crate::domain::model::yaml::from_yaml;

/// Send any request to the API
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  reeve api GET /v1/topologies/orders/endpoints
  reeve api GET /v1/me -o jsonpath='$.role'
  reeve api PATCH /v1/webhooks/ID -d '{enabled: false}'
  reeve api POST /v1/topologies/preview -d - < orders.yaml")]
pub struct ApiArgs {
    /// GET, POST, PUT, PATCH or DELETE
    #[arg(value_parser = method)]
    method: Method,
    path: String,
    /// The body as JSON or YAML, or - to read it from standard input
    #[arg(short, long)]
    data: Option<String>,
    /// The ETag that a change is based on
    #[arg(long, value_name = "ETAG")]
    if_match: Option<String>,
    #[command(flatten)]
    output: OutputArgs,
    #[command(flatten)]
    server: ServerArgs,
}

fn method(text: &str) -> Result<Method, String> {
    let known = [Method::GET, Method::POST, Method::PUT, Method::PATCH, Method::DELETE];
    let found = known.into_iter().find(|method| method.as_str().eq_ignore_ascii_case(text));
    found.ok_or_else(|| "use GET, POST, PUT, PATCH or DELETE".to_owned())
}

impl ApiArgs {
    #[must_use]
    pub fn only_reads(&self) -> bool {
        self.method == Method::GET
    }

    pub async fn run(self) -> Result<(), Failure> {
        let client = self.server.connect()?;
        let path =
            if self.path.starts_with('/') { self.path.clone() } else { format!("/{}", self.path) };
        let body = self.body()?;
        let if_match = self.if_match.as_deref();
        let answer = client.send(self.method.clone(), &path, body.as_ref(), if_match).await?;
        match serde_json::from_slice::<Value>(&answer) {
            Ok(json) => {
                let data = self.output.output.data(&json)?;
                print(&data.unwrap_or_else(|| format!("{json:#}")))
            }
            // Metrics and pages are text.
            Err(_) => Ok(stdout().write_all(&answer)?),
        }
    }

    fn body(&self) -> Result<Option<Value>, Failure> {
        let bytes = match self.data.as_deref() {
            None => return Ok(None),
            Some("-") => {
                let mut bytes = Vec::new();
                let read = stdin().read_to_end(&mut bytes);
                read.map_err(|error| Failure::Failed(error.to_string()))?;
                bytes
            }
            Some(text) => text.as_bytes().to_vec(),
        };
        let read = decoded(&bytes).and_then(|text| from_yaml(&text));
        read.map(Some).map_err(|why| Failure::Usage(format!("the body cannot be read: {why}")))
    }
}
