//! `reeve get`: writes topologies as files that `apply` accepts.

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use clap_complete::engine::ArgValueCandidates;
use serde_json::Value;

use super::super::answers::text;
use super::super::answers::{all, path};
use super::super::completion;
use super::super::failure::Failure;
use super::super::output::{Format, OutputArgs};
use super::super::server::ServerArgs;
use super::super::terminal::print;
use super::files::export_note;
use super::written::{document, yaml};

/// Write topologies as files that `apply` reads
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  reeve get orders > orders.yaml
  reeve get > all.yaml               # all topologies, one document each")]
pub struct GetArgs {
    /// Names of topologies; without one, all
    #[arg(value_name = "TOPOLOGY", value_parser = NonEmptyStringValueParser::new(), add = ArgValueCandidates::new(completion::topologies))]
    topologies: Vec<String>,
    #[command(flatten)]
    output: OutputArgs,
    #[command(flatten)]
    server: ServerArgs,
}

impl GetArgs {
    pub async fn run(self) -> Result<(), Failure> {
        let client = self.server.connect()?;
        let mut found = Vec::new();
        for name in &self.topologies {
            found.push(client.get(&path(&["topologies", name])).await?);
        }
        if self.topologies.is_empty() {
            found = all(&client, "/v1/topologies", &[]).await?;
        }
        let documents: Vec<Value> = found.iter().map(document).collect();
        let format = match &self.output.output {
            Format::Table | Format::Wide | Format::Yaml => {
                let noted = |(topology, document): (&Value, &Value)| {
                    Ok(format!(
                        "{}{}{}\n",
                        yaml(document)?,
                        export_note(text(&topology["name"])),
                        topology["version"]
                    ))
                };
                let texts: Result<Vec<String>, Failure> =
                    found.iter().zip(&documents).map(noted).collect();
                return print(&texts?.join("---\n"));
            }
            format => format,
        };
        // One topology is an object, as `apply` and the API take it.
        let data = match documents.as_slice() {
            [one] => one.clone(),
            several => Value::from(several.to_vec()),
        };
        print(&format.data(&data)?.unwrap_or_default())
    }
}
