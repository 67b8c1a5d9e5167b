//! How nodes did over time: recorded while they are watched, kept in few rows, and shown with how they were.

use std::time::Duration;

use reeve::client::ClientError;
use serde_json::{Value, json};
use sqlx::{Connection, PgConnection};

use crate::support::world::World;
use crate::support::{until, until_so};

const SOON: Duration = Duration::from_secs(60);

/// Half an hour a row and 60 keys more in each minute, from so many days ago on.
const PAST: &str = "
INSERT INTO history (topology_id, step_seconds, begins_at, nodes)
SELECT t.id, 60, begins_at, jsonb_build_object('10.0.0.1:6379', jsonb_build_object(
    'memory_bytes', '[]'::jsonb, 'operations_per_second', '[]'::jsonb, 'lag_bytes', '[]'::jsonb, 'clients', '[]'::jsonb,
    'keys', (SELECT jsonb_agg(extract(epoch FROM begins_at)::bigint + 60 * n) FROM generate_series(0, 29) n)))
FROM topologies t CROSS JOIN generate_series(
    date_trunc('day', now()) - interval '30 days', date_trunc('day', now()) - interval '1 hour', interval '30 minutes') begins_at";

fn of<'a>(history: &'a Value, address: &str) -> &'a Value {
    let mut nodes = history["nodes"].as_array().unwrap().iter();
    nodes.find(|node| node["address"] == address).unwrap_or(&Value::Null)
}

#[tokio::test]
async fn long_numbers_of_nodes_are_kept_in_few_rows_and_shown_in_equal_steps() {
    let world = World::with_replication(2, &[("repl-diskless-sync-delay", "0")]).await;
    let topology = world.client.get("/v1/topologies/orders").await.unwrap();
    let shard = &topology["status"]["shards"][0];
    let [primary, replica] = [&shard["primary"], &shard["replicas"][0]["address"]];
    let [primary, replica] = [primary, replica].map(|address| address.as_str().unwrap().to_owned());
    let number = world.nodes.iter().position(|node| node.address() == primary).unwrap();
    world.ask(number, &["MSET", "a", "1", "b", "2", "c", "3"]);
    let path = "/v1/topologies/orders/history";

    // What is seen shows at once, and is in the database within a minute or so.
    until("the last minutes are told", SOON, async || {
        let history = world.client.get(&format!("{path}?since=-10m")).await.unwrap();
        let last = |address: &str, measure: &str| {
            let numbers = of(&history, address)[measure].as_array().cloned().unwrap_or_default();
            numbers.into_iter().rev().find_map(|number| number.as_u64())
        };
        let all = [&primary, &replica].map(|node| (last(node, "keys"), last(node, "memory_bytes")));
        let busy = last(&primary, "operations_per_second").is_some();
        let lag = (last(&primary, "lag_bytes"), last(&replica, "lag_bytes").is_some());
        let told = all.iter().all(|(keys, memory)| *keys == Some(3) && *memory > Some(100_000));
        if told && busy && lag == (None, true) { Ok(()) } else { Err(format!("{history:#}")) }
    })
    .await;
    let mut db = PgConnection::connect(&world.postgres.url()).await.unwrap();
    until("it is written", 2 * SOON, async || {
        let rows = "SELECT count(*) FROM history";
        let rows: i64 = sqlx::query_scalar(rows).fetch_one(&mut db).await.unwrap();
        if rows > 0 { Ok(()) } else { Err("it is not".to_owned()) }
    })
    .await;

    sqlx::raw_sql(PAST).execute(&mut db).await.unwrap();
    until("what is old is kept in longer steps", SOON, async || {
        let rows = "SELECT count(*) FILTER (WHERE step_seconds = 60),
                        count(*) FILTER (WHERE step_seconds > 60)
                            + 100 * count(*) FILTER (WHERE step_seconds < 7200 AND begins_at < now() - interval '24 days')
                    FROM history";
        let (short, long): (i64, i64) = sqlx::query_as(rows).fetch_one(&mut db).await.unwrap();
        // Two days and a part of one in half hours, and the rest in days or ten of them.
        if short <= 3 * 48 + 4 && long <= 27 { Ok(()) } else { Err(format!("{short}, {long}")) }
    })
    .await;
    for (since, until, step) in
        [("-30d", "-1d", 14_400), ("-26d", "-25d", 7200), ("-10d", "-9d", 600)]
    {
        let history = format!("{path}?since={since}&until={until}");
        let history = world.client.get(&history).await.unwrap();
        assert_eq!(history["step_seconds"], step, "{since}");
        let since: chrono::DateTime<chrono::Utc> =
            serde_json::from_value(history["since"].clone()).unwrap();
        let keys = of(&history, "10.0.0.1:6379")["keys"].as_array().unwrap();
        assert!(keys.len() > 10 && keys.len() <= 200, "{}", keys.len());
        // The last minute of each step has the most.
        for (place, keys) in keys.iter().enumerate().skip(1).take(keys.len() - 2) {
            let begins_at = since.timestamp() + i64::try_from(place).unwrap() * step;
            assert_eq!(*keys, json!(begins_at + step - 60), "{since}, {place}");
        }
    }
    for wrong in ["?points=0", "?since=-1h&until=-2h", "?since=soon"] {
        let answer = world.client.get(&format!("{path}{wrong}")).await;
        let Err(ClientError::Problem(problem)) = answer else { panic!("{wrong} is taken") };
        assert_eq!(problem.status, 400, "{wrong}");
    }
}

#[tokio::test]
async fn the_nodes_are_shown_as_they_were() {
    let world = World::with_lone_nodes(3, &[("repl-diskless-sync-delay", "0")]).await;
    world.create(&world.replication("orders", 0..2)).await;
    let path = "/v1/topologies/orders";
    let primary = async |query: &str| {
        let then = world.client.get(&format!("{path}/observation{query}")).await;
        let then = then.unwrap_or_default();
        (then["version"].clone(), then["shards"][0]["primary"].clone())
    };
    let before = until("it was seen", SOON, async || match primary("").await {
        (version, Value::String(address)) => Ok((version, json!(address))),
        other => Err(format!("{other:?}")),
    })
    .await;
    let query = until("it is kept how they are", SOON, async || {
        let query = format!("?at={}", reeve::clock::now().format("%Y-%m-%dT%H:%M:%S%.3fZ"));
        if primary(&query).await == before { Ok(query) } else { Err(query) }
    })
    .await;
    for intent in [
        json!({ "kind": "failover" }),
        json!({ "kind": "add_replica", "node": { "address": world.nodes[2].address(), "zone": "c" } }),
    ] {
        let body = json!({ "intent": intent });
        let plan = world.client.post(&format!("{path}/plans"), &body).await.unwrap();
        let id = plan["id"].as_str().unwrap();
        crate::support::plans::ends(&world, id, "succeeded", SOON).await;
    }
    let now = async || primary("").await;
    until_so("another one is primary now", SOON, now, |now| now.1 != before.1 && now.0 != before.0)
        .await;
    assert_eq!(primary(&query).await, before);
}
