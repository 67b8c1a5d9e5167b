//! What is older than it is to be kept goes, what is still needed stays, and whoever asks for what is gone is told.

use std::collections::BTreeSet;
use std::time::Duration;

use reeve::client::ClientError;
use serde_json::{Value, json};
use sqlx::{Connection, PgConnection};

use crate::support::until;
use crate::support::world::World;

const SOON: Duration = Duration::from_secs(60);

/// Makes the past three days older, and adds what may go and what may not. All of it at once, since the server looks
/// for what is too old meanwhile. `old` marks what is to go, `needed` what is to stay.
const PAST: &str = r#"
UPDATE events SET at = at - interval '3 days';
UPDATE plans SET created_at = created_at - interval '3 days', finished_at = finished_at - interval '3 days';

-- Plans like the one that created the topology: one that is over, one that left a mark, one that still runs.
INSERT INTO plans SELECT (jsonb_populate_record(p, jsonb_build_object('id', '00000000-0000-7000-8000-000000000001', 'reason', 'old'))).* FROM plans p WHERE reason IS NULL;
INSERT INTO plans SELECT (jsonb_populate_record(p, jsonb_build_object('id', '00000000-0000-7000-8000-000000000002', 'reason', 'needed, marked'))).* FROM plans p WHERE reason IS NULL;
INSERT INTO plans SELECT (jsonb_populate_record(p, jsonb_build_object('id', '00000000-0000-7000-8000-000000000003', 'reason', 'needed, running',
    'topology_id', '00000000-0000-7000-8000-00000000000f', 'topology', 'gone', 'state', 'running', 'finished_at', null))).* FROM plans p WHERE reason IS NULL;
-- Two cancelled removals: the plan that made the version has settled the first, and nothing has settled the second.
INSERT INTO plans SELECT (jsonb_populate_record(p, jsonb_build_object('id', r.id, 'reason', r.reason, 'state', 'cancelled',
    'finished_at', p.finished_at + r.later, 'terms', p.terms || jsonb_build_object('leavers', jsonb_build_object('127.0.0.1:1',
    jsonb_build_object('shard', r.id, 'identity', 'gone')))))).*
FROM plans p, (VALUES ('00000000-0000-7000-8000-000000000004', 'old', interval '-1 hour'),
    ('00000000-0000-7000-8000-000000000005', 'needed, names a leaver', interval '1 hour')) AS r(id, reason, later) WHERE p.reason IS NULL;
INSERT INTO plans SELECT (jsonb_populate_record(p, jsonb_build_object('id', '00000000-0000-7000-8000-000000000006', 'reason', 'young',
    'state', 'failed', 'finished_at', now()))).* FROM plans p WHERE reason IS NULL;
INSERT INTO marks (topology_id, node, key, mark, plan_id)
    VALUES ('00000000-0000-7000-8000-00000000000f', '127.0.0.1:1', 'x', '{}', '00000000-0000-7000-8000-000000000002');

INSERT INTO events (id, topology_id, topology, type, at, data, plan_id)
SELECT nextval('event_ids'), t.id, t.name, e.type, now() - interval '3 days', e.data::jsonb, e.plan::uuid
FROM topologies t CROSS JOIN (VALUES
    (1, 'node.suspect', '{"test": "old"}', null),
    (2, 'plan.started', '{"test": "old"}', '00000000-0000-7000-8000-000000000001'),
    (3, 'plan.started', '{"test": "needed, its plan runs"}', '00000000-0000-7000-8000-000000000003'),
    (4, 'node.down', '{"test": "needed, a webhook waits for it"}', null),
    (5, 'failover.detected', '{"test": "old", "shard": "a"}', null),
    (6, 'failover.completed', '{"test": "old", "shard": "a"}', null),
    (7, 'failover.detected', '{"test": "needed, it lasts", "shard": "b"}', null),
    (8, 'failover.failed', '{"test": "old", "shard": "b", "reason": "no_successor"}', null),
    (9, 'failover.started', '{"test": "old", "shard": "c"}', null),
    (10, 'failover.failed', '{"test": "old", "shard": "c", "reason": "given_up"}', null)
) AS e(n, type, data, plan) ORDER BY e.n;
INSERT INTO deliveries (webhook_id, event_id, type, next_attempt_at)
    SELECT gen_random_uuid(), id, type, null FROM events WHERE data->>'test' LIKE '%webhook%';
-- More than are deleted at once.
INSERT INTO events (id, type, at, data)
    SELECT nextval('event_ids'), 'node.suspect', now() - interval '3 days', '{"test": "old"}' FROM generate_series(1, 1200);
-- The newest always stay.
INSERT INTO events (id, type, at, data) SELECT nextval('event_ids'), 'node.up', now(), '{}' FROM generate_series(1, 1100);

INSERT INTO findings (id, topology_id, rule, severity, title, detail, evidence, subject, remedy, closed_at)
    SELECT gen_random_uuid(), id, 'drift', 'info', 'old', '', '{}', '{}', '{"text": ""}', now() - interval '3 days' FROM topologies;
INSERT INTO findings (id, topology_id, rule, severity, title, detail, evidence, subject, remedy, closed_at)
    SELECT gen_random_uuid(), id, 'drift', 'info', 'young', '', '{}', '{}', '{"text": ""}', now() FROM topologies;
INSERT INTO audit (id, at, last_at, count, method, path, outcome)
    VALUES (gen_random_uuid(), now() - interval '3 days', now(), 1, 'POST', '/old', 'done');
"#;

async fn texts(db: &mut PgConnection, query: &'static str) -> BTreeSet<String> {
    sqlx::query_scalar(query).fetch_all(db).await.unwrap().into_iter().collect()
}

/// What a stream that goes on from this event answers.
async fn stream_from(world: &World, id: i64) -> (u16, Value) {
    let url = format!("{}/v1/events/stream?last_event_id={id}", world.server.url());
    let answer = reqwest::Client::new().get(url).bearer_auth(world.server.token()).send();
    let answer = answer.await.unwrap();
    let status = answer.status().as_u16();
    (status, if status == 200 { Value::Null } else { answer.json().await.unwrap() })
}

#[tokio::test]
async fn what_is_too_old_goes_and_what_is_needed_stays() {
    let kept =
        ["EVENTS", "INCIDENTS", "PLANS", "FINDINGS", "AUDIT"].map(|of| format!("REEVE_KEEP_{of}"));
    let settings: Vec<(&str, &str)> = kept.iter().map(|name| (name.as_str(), "2d")).collect();
    let mut world = World::with(&settings).await;
    world.add_lone_nodes(2, &[]).await;
    let made = world.create(&world.replication("orders", 0..2)).await;
    let first = world.client.get("/v1/events?limit=1").await.unwrap();
    let mut db = PgConnection::connect(&world.postgres.url()).await.unwrap();
    sqlx::raw_sql(PAST).execute(&mut db).await.unwrap();

    until("all that is old is gone", SOON, async || {
        let old = "SELECT 'event ' || type FROM events WHERE data->>'test' = 'old'
                   UNION SELECT 'plan' FROM plans WHERE reason = 'old'
                   UNION SELECT 'finding' FROM findings WHERE title = 'old'
                   UNION SELECT 'audit' FROM audit WHERE path = '/old'";
        let left = texts(&mut db, old).await;
        if left.is_empty() { Ok(()) } else { Err(format!("{left:?}")) }
    })
    .await;
    let needed = "SELECT data->>'test' FROM events WHERE data ? 'test'";
    let needed = texts(&mut db, needed).await;
    assert_eq!(needed.len(), 3, "{needed:?}");
    let plans = texts(&mut db, "SELECT coalesce(reason, 'it made the version') FROM plans").await;
    assert_eq!(plans.len(), 5, "{plans:?}");
    assert!(plans.contains("it made the version") && plans.contains("needed, names a leaver"));
    let findings = texts(&mut db, "SELECT title FROM findings WHERE rule = 'drift'").await;
    assert!(findings.contains("young"));
    let plan = world.get(&format!("/v1/plans/{}", made["id"].as_str().unwrap())).await;
    assert_eq!(plan["state"], "succeeded");
    whoever_asks_for_more_is_told(&world, &first).await;
}

async fn whoever_asks_for_more_is_told(world: &World, first: &Value) {
    let (status, problem) = stream_from(world, 1).await;
    assert_eq!((status, &problem["code"]), (410, &json!("gone")), "{problem}");
    let detail = problem["detail"].as_str().unwrap();
    assert!(detail.contains("REEVE_KEEP_EVENTS"), "{detail}");
    let after = problem["resume_after"].as_i64().unwrap();
    assert_eq!(stream_from(world, after).await.0, 200);

    let path = |list: &Value| {
        format!("/v1/events?limit=2&cursor={}", list["next_cursor"].as_str().unwrap())
    };
    let Err(ClientError::Problem(problem)) = world.client.get(&path(first)).await else {
        panic!("a page went on over a gap");
    };
    assert_eq!((problem.status, problem.code.as_deref()), (410, Some("gone")));
    // A list that begins anew says what it lacks, and goes on over old events that stayed.
    let anew = world.client.get("/v1/events?limit=2").await.unwrap();
    assert!(anew["deleted_until"].is_string(), "{anew:#}");
    let next = world.client.get(&path(&anew)).await.unwrap();
    assert_eq!(next["items"].as_array().unwrap().len(), 2);
    let newest = world.client.get("/v1/events?limit=2&order=desc").await.unwrap();
    assert_eq!(newest["deleted_until"], Value::Null);
    assert!(newest["next_cursor"].is_string());
}
