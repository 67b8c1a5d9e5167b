//! A key report beside `redis-cli --memkeys`.

use std::time::Instant;

use serde_json::json;

use super::backups::{ask, lone, seconds, shell};
use super::bench::{Bench, Error, median, tell};
use super::report::{shown_row, shown_section};

const KEYS: u64 = 5_000_000;
const AT_ONCE: usize = 20_000;

pub async fn measure(rounds: usize) -> Result<bool, Error> {
    let bench = Bench::start().await?;
    let node = lone(&bench, "source", None).await?;
    for first in (0..KEYS).step_by(AT_ONCE) {
        let last = first + AT_ONCE as u64 - 1;
        let script = format!(
            "for n = {first}, {last} do redis.call('SET', 'user:'..n, redis.sha1hex(n)) end"
        );
        ask::<()>(&node, &["EVAL", &script, "0"]).await?;
    }
    let (mut ours, mut theirs) = (Vec::new(), Vec::new());
    for _ in 0..rounds {
        theirs.push(shell(&format!("redis-cli -p {} --memkeys >/dev/null", node.port())).await?);
        let (begun, body) = (Instant::now(), json!({ "seconds": 0 }));
        let report =
            bench.client.submit("/v1/topologies/source/key-reports", &body, Some(60)).await?;
        ours.push(begun.elapsed());
        if report["keys"] != KEYS {
            return Err(
                format!("the report lacks keys: {} {}", report["state"], report["error"]).into()
            );
        }
    }
    let (ours, theirs) = (median(ours), median(theirs));
    shown_section("A key report on 5,000,000 small keys", &["Reeve", "`redis-cli --memkeys`"]);
    shown_row(&[seconds(ours), seconds(theirs)]);
    super::report::ratio(
        "key report",
        "redis-cli --memkeys",
        theirs.as_secs_f64() / ours.as_secs_f64(),
    );
    Ok(tell(ours * 4 <= theirs, "a key report is four times as fast as `--memkeys`"))
}
