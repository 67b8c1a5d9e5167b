//! Tells the name of a topology from that of a file, which is for Reeve's own database.

use crate::cli::answers::path;
use crate::cli::failure::Failure;
use crate::client::Client;
use crate::domain::model::name::is_name;

pub const OWN_DATABASE: &str = "`reeve backup` and `reeve restore` are for the data of a topology. For Reeve's own database: `reeve database backup FILE`, `reeve database restore FILE`";

pub fn topology_name(text: &str) -> Result<String, &'static str> {
    if is_name(text) { Ok(text.to_owned()) } else { Err("this is no name of a topology") }
}

pub async fn topology(client: &Client, name: &str) -> Result<serde_json::Value, Failure> {
    match client.get(&path(&["topologies", name])).await {
        Err(error) if error.code() == Some("not_found") => {
            Err(Failure::Failed(format!("there is no topology `{name}`\n  {OWN_DATABASE}")))
        }
        found => Ok(found?),
    }
}
