//! Shows how far a backup or a file is.

use std::time::Duration;

use indicatif::{ProgressBar, ProgressStyle};
use serde_json::Value;

use crate::cli::answers::{number, path, text};
use crate::cli::failure::Failure;
use crate::cli::words::counted;
use crate::client::Client;
use crate::domain::model::size::size;

const ASK_EVERY: Duration = Duration::from_millis(100);

/// It shows only on a terminal.
pub fn bar(what: &str, bytes: Option<u64>) -> ProgressBar {
    let template = if bytes.is_some() {
        "{msg} {wide_bar} {bytes} of {total_bytes}, {bytes_per_sec}"
    } else {
        "{spinner} {msg} {bytes}"
    };
    let style =
        ProgressStyle::with_template(template).unwrap_or_else(|_| ProgressStyle::default_spinner());
    let bar = ProgressBar::new(bytes.unwrap_or(0)).with_style(style).with_message(what.to_owned());
    bar.with_finish(indicatif::ProgressFinish::AndClear)
}

/// Waits until a backup is taken or verified. That goes on while Reeve is away, so this does too.
pub async fn see_through(client: &Client, mut backup: Value, what: &str) -> Result<Value, Failure> {
    let (bar, path) = (bar(what, None), path(&["backups", text(&backup["id"])]));
    while backup["state"] == "running" || backup["verifying"] == true {
        bar.set_position(number(&backup["bytes"]));
        tokio::time::sleep(ASK_EVERY).await;
        match client.get(&path).await {
            Err(error) if error.is_temporary() => tokio::time::sleep(ASK_EVERY * 10).await,
            read => backup = read?,
        }
    }
    match backup["error"].as_str() {
        Some(why) => {
            Err(Failure::Failed(format!("the backup {} is not good: {why}", text(&backup["id"]))))
        }
        None => Ok(backup),
    }
}

/// `5,000 keys, 1.2 MiB`.
pub fn contents(backup: &Value) -> String {
    let amount = backup["commands"].as_u64().map_or_else(
        || counted(number(&backup["keys"]), "key"),
        |commands| counted(commands, "command"),
    );
    format!("{amount}, {}", size(number(&backup["stored_bytes"])))
}
