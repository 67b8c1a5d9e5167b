//! What requests cost after a year of 200 topologies, beside an empty database.
//!
//! `REEVE_TEST_EVENTS=5000000 scripts/test.sh --long --no-capture long_year::` prints the figures for as
//! many events; a year has ten times more. `REEVE_TEST_BEFORE` names another program, which is measured as well, without
//! the indexes of this one.

use std::path::PathBuf;
use std::time::{Duration, Instant};

use reeve::client::Client;
use serde_json::{Value, json};
use sqlx::{AssertSqlSafe, Connection, PgConnection};

use crate::support::world::{World, client_of};

/// How often each request is sent: often enough for the database to settle on a way to answer it.
const TIMES: usize = 25;

/// A year, in which each 50th event belongs to another plan and each 25th to another finding.
const YEAR: &str = r#"
INSERT INTO topologies SELECT (jsonb_populate_record(t, jsonb_build_object('id', gen_random_uuid(), 'name', 'team-' || n))).*
    FROM topologies t CROSS JOIN generate_series(1, 199) n WHERE name = 'orders';
INSERT INTO topology_versions SELECT (jsonb_populate_record(v, jsonb_build_object('topology_id', t.id))).*
    FROM topologies t CROSS JOIN topology_versions v WHERE t.name <> 'orders';
CREATE TABLE known AS SELECT (row_number() OVER (ORDER BY name) - 1)::int AS place, id, name FROM topologies;
CREATE UNIQUE INDEX ON known (place);

INSERT INTO plans
    SELECT (jsonb_populate_record(one.p, jsonb_build_object(
        'id', ('00000000-0000-7000-8000-' || lpad(to_hex(n), 12, '0')), 'topology_id', k.id, 'topology', k.name,
        'state', CASE WHEN n % 500 = 0 THEN 'failed' ELSE 'succeeded' END,
        'intent', jsonb_build_object('kind', CASE WHEN n % 1000 = 0 THEN 'failover' ELSE 'repair' END),
        'finished_at', now() - interval '1 day'))).*
    FROM generate_series(1, $EVENTS / 50) n JOIN known k ON k.place = n % 200 CROSS JOIN (SELECT p FROM plans p LIMIT 1) one;
INSERT INTO steps (plan_id, key, position, kind, title, step, nodes, hazards, state)
    SELECT p.id, 'step-' || n, n, s.kind, s.title, s.step, s.nodes, s.hazards, 'done'
    FROM plans p CROSS JOIN generate_series(1, 5) n CROSS JOIN (SELECT * FROM steps LIMIT 1) s
    WHERE p.id < '01000000-0000-0000-0000-000000000000';
INSERT INTO findings (id, topology_id, rule, severity, title, detail, evidence, subject, remedy, closed_at)
    SELECT ('00000000-0000-7000-8000-' || lpad(to_hex(n), 12, '0'))::uuid, k.id, 'drift', 'info', 'It was so', 'and is not any more',
           '{}', '{}', '{"text": "nothing"}', now() - interval '1 day'
    FROM generate_series(1, $EVENTS / 25) n JOIN known k ON k.place = n % 200;
-- An index is made faster afterwards.
CREATE TABLE dropped AS SELECT indexname, indexdef FROM pg_indexes WHERE tablename = 'events' AND indexname <> 'events_pkey';
DO $$ DECLARE i record; BEGIN FOR i IN SELECT * FROM dropped LOOP EXECUTE 'DROP INDEX ' || i.indexname; END LOOP; END $$;
INSERT INTO events (id, seq, topology_id, topology, type, at, data, plan_id, actor)
    SELECT (SELECT last_value FROM event_ids) + n, n / 200, k.id, k.name,
           CASE WHEN n % 100000 = 0 THEN 'slots.uncovered' WHEN n % 20000 = 0 THEN 'plan.failed' WHEN n % 2 = 0 THEN 'plan.step_done'
                WHEN n % 3 = 0 THEN 'finding.opened' ELSE 'node.up' END,
           now() - interval '365 days' * (1 - n::float8 / $EVENTS),
           jsonb_build_object('shards', '[]'::jsonb, 'node', '10.0.0.' || n % 200 || ':6379', 'text', 'as long as events usually are'),
           CASE WHEN n % 2 = 0 THEN ('00000000-0000-7000-8000-' || lpad(to_hex(1 + n / 50), 12, '0'))::uuid END, 'reeve'
    FROM generate_series(1, $EVENTS) n JOIN known k ON k.place = n % 200;
SELECT setval('event_ids', max(id)) FROM events;
SET maintenance_work_mem = '512MB';
DO $$ DECLARE i record; BEGIN FOR i IN SELECT * FROM dropped LOOP EXECUTE i.indexdef; END LOOP; END $$;
DROP TABLE known, dropped;
VACUUM ANALYZE;
"#;

/// The indexes that came with the keeping of records.
const INDEXES: [&str; 7] = [
    "plans_by_topology",
    "plans_by_name",
    "plans_by_state",
    "plans_by_kind",
    "events_by_type",
    "events_by_topology_and_type",
    "plans_by_end",
];

fn requests(plan: &str, newest: i64) -> Vec<String> {
    let fixed = [
        "/v1/events",
        "/v1/events?order=desc",
        "/v1/events?since=-10m",
        "/v1/events?until=-300d&order=desc",
        "/v1/events?topology=orders&order=desc",
        "/v1/events?types=plan.failed&order=desc",
        "/v1/events?types=slots.*,plan.failed&topology=orders",
        "/v1/incidents",
        "/v1/topologies/orders/incidents",
        "/v1/plans",
        "/v1/plans?topology=orders",
        "/v1/plans?state=running",
        "/v1/plans?kind=failover",
        "/v1/findings",
        "/v1/findings?open=true",
        "/v1/topologies/orders/findings",
        "/v1/topologies/orders",
        "/v1/events/stream",
        "/v1/events/stream?since=-1m",
    ];
    let others = [
        format!("/v1/events?plan={plan}"),
        format!("/v1/events/stream?last_event_id={}", newest - 5),
        format!("/v1/plans/{plan}/stream"),
    ];
    fixed.map(str::to_owned).into_iter().chain(others).collect()
}

/// The time until the answer begins, in milliseconds, when the database has settled. It is the least of several, since
/// others may work on this machine.
async fn measure(client: &Client, path: &str) -> f64 {
    let http = reqwest::Client::new();
    let mut times = Vec::new();
    for _ in 0..TIMES {
        let began = Instant::now();
        let request = http.get(format!("{}{path}", client.base())).bearer_auth(client.token());
        let answer =
            tokio::time::timeout(Duration::from_secs(60), request.send()).await.unwrap().unwrap();
        times.push(began.elapsed().as_secs_f64() * 1000.0);
        let status = answer.status();
        if !path.contains("/stream") {
            answer.bytes().await.unwrap();
        }
        // One that takes that long is not worth more.
        if !status.is_success() || times.iter().sum::<f64>() > 5000.0 {
            break;
        }
    }
    times.split_off(times.len() / 2).into_iter().fold(f64::INFINITY, f64::min)
}

async fn measure_all(client: &Client, limited: &Client) -> Vec<(String, f64)> {
    let plan = client.get("/v1/plans?topology=orders").await.unwrap()["items"][0]["id"].clone();
    let newest = client.get("/v1/events?limit=1&order=desc").await.unwrap();
    let newest = newest["items"][0]["id"].as_i64().unwrap();
    let mut measured = Vec::new();
    for path in requests(plan.as_str().unwrap(), newest) {
        let name =
            path.replace(plan.as_str().unwrap(), "PLAN").replace(&(newest - 5).to_string(), "ID");
        measured.push((name, measure(client, &path).await));
    }
    for path in ["/v1/events", "/v1/events?order=desc", "/v1/plans", "/v1/findings"] {
        measured.push((format!("{path} with limits"), measure(limited, path).await));
    }
    measured
}

#[tokio::test]
async fn a_year_of_200_topologies_costs_no_request_more() {
    let events =
        std::env::var("REEVE_TEST_EVENTS").ok().map_or(200_000, |n| n.parse::<u64>().unwrap());
    let mut world = World::with_replication(2, &[]).await;
    let body =
        json!({ "name": "limited", "role": "viewer", "topologies": { "names": ["orders"] } });
    let secret: Value = world.client.post("/v1/tokens", &body).await.unwrap()["secret"].take();
    let secret = secret.as_str().unwrap().to_owned();
    let limited = |client: &Client| Client::new(client.base(), &secret).unwrap();
    let empty = measure_all(&world.client, &limited(&world.client)).await;

    // It would follow the journal meanwhile.
    world.server.kill9();
    let mut db = PgConnection::connect(&world.postgres.url()).await.unwrap();
    let began = Instant::now();
    for statement in YEAR.replace("$EVENTS", &events.to_string()).split(";\n") {
        sqlx::raw_sql(AssertSqlSafe(statement.to_owned())).execute(&mut db).await.unwrap();
    }
    let size = "SELECT pg_size_pretty(pg_database_size(current_database()))";
    let size: String = sqlx::query_scalar(size).fetch_one(&mut db).await.unwrap();
    println!("{events} events, {size}, written in {:?}", began.elapsed());
    world.server.restart().await.unwrap();
    let full = measure_all(&world.client, &limited(&world.client)).await;

    println!("{:<56}{:>10}{:>10}", "milliseconds", "empty", "a year");
    for ((path, empty), (_, full)) in empty.iter().zip(&full) {
        println!("{path:<56}{empty:>10.1}{full:>10.1}");
    }
    if let Some(program) = std::env::var_os("REEVE_TEST_BEFORE").map(PathBuf::from) {
        world.server.kill9();
        for index in INDEXES {
            let drop = AssertSqlSafe(format!("DROP INDEX {index}"));
            sqlx::raw_sql(drop).execute(&mut db).await.unwrap();
        }
        let server = world.another_server_of(program, &[]).await;
        let client = client_of(&server);
        for (path, time) in measure_all(&client, &limited(&client)).await {
            println!("{path:<56}{time:>10.1} with the other program");
        }
    }
    for ((path, empty), (_, full)) in empty.iter().zip(&full) {
        // A busy machine is late now and then; reading all events takes seconds.
        assert!(
            *full < empty * 3.0 + 200.0,
            "{path} takes {full:.1} ms, and {empty:.1} ms when empty"
        );
    }
}
