//! `reeve users`: logins for applications.

use clap::{Args, Subcommand};
use serde_json::{Value, json};

use super::answers::{list, path, text};
use super::change::report;
use super::failure::Failure;
use super::follow::see_through;
use super::output::OutputArgs;
use super::server::ServerArgs;
use super::table::table;

/// Manage the logins of applications, and show how they connect
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  reeve users carts
  reeve users carts add app                # shows the password, this once
  reeve users carts rotate app             # both passwords work
  reeve users carts end-old-password app")]
pub struct UsersArgs {
    topology: String,

    #[command(subcommand)]
    verb: Option<Verb>,

    #[command(flatten)]
    output: OutputArgs,

    #[command(flatten)]
    server: ServerArgs,
}

#[derive(Debug, Subcommand)]
enum Verb {
    /// Make a user with a generated password
    Add {
        name: String,
        /// Let it read, and nothing else
        #[arg(long, conflicts_with = "rules")]
        read_only: bool,
        /// ACL rules of its own
        #[arg(long, allow_hyphen_values = true)]
        rules: Option<String>,
    },
    /// Give a user a new password; the one before stays valid
    Rotate {
        name: String,
        /// Accept a hazard by its id; may be repeated
        #[arg(long, value_name = "ID")]
        accept: Vec<String>,
    },
    /// End the password that a user had before its last rotation
    EndOldPassword { name: String },
    /// Remove a user, and cut off its clients
    Remove { name: String },
    /// Show the URL, and lines to paste for common clients
    Connection,
}

fn row(user: &Value) -> Vec<String> {
    let access = user["access"].as_str().unwrap_or_else(|| text(&user["rules"]));
    let passwords = list(&user["credentials"]).len();
    vec![text(&user["username"]).to_owned(), passwords.to_string(), access.to_owned()]
}

fn connection_lines(connection: &Value) -> String {
    let examples = connection["examples"].as_object().into_iter().flatten();
    let examples = examples.map(|(client, lines)| format!("\n\n# {client}\n{}", text(lines)));
    let url = connection["url"].as_str().unwrap_or("It has no primary now.");
    url.to_owned() + &examples.collect::<String>()
}

impl UsersArgs {
    #[must_use]
    pub fn only_reads(&self) -> bool {
        matches!(self.verb, None | Some(Verb::Connection))
    }

    pub async fn run(self) -> Result<(), Failure> {
        let (client, format) = (self.server.connect()?, &self.output.output);
        let below = |rest: &[&str]| path(&[&["topologies", &*self.topology][..], rest].concat());
        let remove = async |rest: &[&str]| {
            report(&client, &client.delete(&below(rest), None).await?, &[], false, format).await
        };
        let login = match &self.verb {
            None => {
                let all = client.get(&below(&["users"])).await?["items"].take();
                let rows: Vec<_> = list(&all).iter().map(row).collect();
                return format.show(&all, || table(&["user", "passwords", "access"], &rows));
            }
            Some(Verb::Connection) => {
                let connection = client.get(&below(&["connection"])).await?;
                return format.show(&connection, || connection_lines(&connection));
            }
            Some(Verb::EndOldPassword { name }) => {
                return remove(&["users", name, "old-password"]).await;
            }
            Some(Verb::Remove { name }) => return remove(&["users", name]).await,
            Some(Verb::Add { name, read_only, rules }) => {
                let body = json!({ "name": name, "access": read_only.then_some("read_only"), "rules": rules });
                client.submit(&below(&["users"]), &body, None).await?
            }
            Some(Verb::Rotate { name, accept }) => {
                let body = json!({ "plan": { "accept": accept } });
                client.submit(&below(&["users", name, "rotate"]), &body, None).await?
            }
        };
        format.show(&login, || {
            format!(
                "REDIS_USER={}\nREDIS_PASSWORD={}",
                text(&login["username"]),
                text(&login["password"])
            )
        })?;
        see_through(&client, text(&login["plan"]["id"]), false).await.map(drop)
    }
}
