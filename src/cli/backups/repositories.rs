//! `reeve repositories`: where backups are kept.

use clap::{Args, Subcommand};
use serde_json::{Value, json};

use crate::cli::answers::{list, number, path, text};
use crate::cli::failure::Failure;
use crate::cli::output::OutputArgs;
use crate::cli::prompts;
use crate::cli::server::ServerArgs;
use crate::cli::table::table;
use crate::cli::terminal::{is_attended, tell};
use crate::cli::words::counted;

/// Not an option, which other users of the machine could read.
const SECRET_VARIABLE: &str = "AWS_SECRET_ACCESS_KEY";

/// Manage the places where backups are kept: list, add, scan and forget them
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  reeve repositories
  reeve repositories add offsite s3://backups/redis --region eu-central-1 --access-key-id AKIA…
  reeve repositories scan offsite     # after the loss of Reeve's database")]
pub struct RepositoriesArgs {
    #[command(subcommand)]
    verb: Option<Verb>,

    #[command(flatten)]
    output: OutputArgs,

    #[command(flatten)]
    server: ServerArgs,
}

#[derive(Debug, Subcommand)]
enum Verb {
    /// Try a bucket or a folder, and add it
    Add(Place),
    /// Give one other credentials or recipients
    Change(Place),
    /// Take in the backups that it has and Reeve does not know
    Scan { name: String },
    /// Forget one; nothing in it is deleted
    Forget { name: String },
}

#[derive(Debug, Args)]
struct Place {
    name: String,
    /// s3://BUCKET/PREFIX or file:///FOLDER
    #[arg(value_name = "URL")]
    location: String,
    /// The URL of another service than Amazon's
    #[arg(long, value_name = "URL")]
    endpoint: Option<String>,
    /// The region of the bucket
    #[arg(long)]
    region: Option<String>,
    /// Its secret is asked for, or taken from AWS_SECRET_ACCESS_KEY
    #[arg(long, value_name = "ID")]
    access_key_id: Option<String>,
    /// Use the credentials of the server's environment or machine
    #[arg(long)]
    ambient_credentials: bool,
    /// A public key of age that can open the backups too; may be repeated
    #[arg(long, value_name = "KEY")]
    recipient: Vec<String>,
}

impl Place {
    fn body(&self) -> Result<Value, Failure> {
        let secret = match (&self.access_key_id, std::env::var(SECRET_VARIABLE)) {
            (None, _) => None,
            (Some(_), Ok(secret)) => Some(secret),
            (Some(_), Err(_)) if is_attended() => Some(prompts::secret("Secret access key:")?),
            (Some(_), Err(_)) => {
                return Err(Failure::Usage(format!(
                    "put the secret of the access key in {SECRET_VARIABLE}"
                )));
            }
        };
        Ok(json!({
            "name": self.name, "url": self.location, "endpoint": self.endpoint, "region": self.region, "access_key_id": self.access_key_id,
            "secret_access_key": secret, "ambient_credentials": self.ambient_credentials, "recipients": self.recipient,
        }))
    }
}

impl RepositoriesArgs {
    #[must_use]
    pub fn only_reads(&self) -> bool {
        self.verb.is_none()
    }

    pub async fn run(self) -> Result<(), Failure> {
        let (client, format) = (self.server.connect()?, &self.output.output);
        let works =
            |saved: Value| format.show(&saved, || format!("{} works", text(&saved["name"])));
        match self.verb {
            None => {
                let all = client.get("/v1/repositories").await?["items"].take();
                let row = |one: &Value| {
                    ["name", "url", "endpoint"].map(|field| text(&one[field]).to_owned()).to_vec()
                };
                format.show(&all, || {
                    table(
                        &["name", "url", "endpoint"],
                        &list(&all).iter().map(row).collect::<Vec<_>>(),
                    )
                })
            }
            Some(Verb::Add(place)) => works(client.post("/v1/repositories", &place.body()?).await?),
            Some(Verb::Change(place)) => works(
                client.put(&path(&["repositories", &place.name]), &place.body()?, None).await?,
            ),
            Some(Verb::Scan { name }) => {
                let found =
                    client.post(&path(&["repositories", &name, "scan"]), &json!({})).await?;
                let unreadable = match number(&found["unreadable"]) {
                    0 => String::new(),
                    many => format!(
                        "\n  {many} more cannot be read: they are damaged, or REEVE_SECRET_KEY lacks the key that they were written with"
                    ),
                };
                format.show(&found, || {
                    format!(
                        "{} found{unreadable}",
                        counted(number(&found["backups"]), "new backup")
                    )
                })
            }
            Some(Verb::Forget { name }) => {
                client.delete(&path(&["repositories", &name]), None).await?;
                tell(&format!("{name} is forgotten"))
            }
        }
    }
}
