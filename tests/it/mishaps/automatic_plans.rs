//! Plans that Reeve began by itself never wait for a person.

use serde_json::json;
use sqlx::{AssertSqlSafe, Connection, PgConnection};

use super::{SOON, pair, replace_slowly};
use crate::support::orders::TOPOLOGY;
use crate::support::plans::{ends, pause, waits_for};
use crate::support::world::World;

/// Stores the plan as one of Reeve's own, with further changes to its row.
async fn make_automatic(world: &World, plan: &str, changes: &str) {
    let mut database = PgConnection::connect(&world.postgres.url()).await.unwrap();
    let update = format!(
        "UPDATE plans SET requested_by = 'reeve', proposed_by = NULL, {changes} WHERE id = '{plan}'"
    );
    sqlx::raw_sql(AssertSqlSafe(update)).execute(&mut database).await.unwrap();
}

async fn gives_up(world: &World, plan: &str, words: &str) {
    let error = ends(world, plan, "failed", SOON).await["error"].take();
    assert_eq!(error["code"], "needs_attention", "{error:#}");
    assert!(error["message"].as_str().unwrap().contains(words), "{error:#}");
    assert_eq!(world.get(TOPOLOGY).await["status"]["active_plan"], json!(null));
}

#[tokio::test]
async fn an_automatic_plan_stays_paused_only_for_a_person_who_paused_it() {
    let (mut world, primary, replica) = pair(&[]).await;
    let plan = replace_slowly(&mut world, primary, replica).await;
    pause(&world, &plan, SOON).await;
    make_automatic(&world, &plan, "waiting_for = 'operator'").await;
    tokio::time::sleep(SOON / 10).await;
    ends(&world, &plan, "paused", SOON).await;

    make_automatic(&world, &plan, "waiting_for = 'stale'").await;
    gives_up(&world, &plan, "changed unexpectedly").await;
    assert_eq!(world.ask(replica, &["DBSIZE"]), "200");
}

#[tokio::test]
async fn an_automatic_plan_does_not_wait_for_a_sync_without_end() {
    let (mut world, primary, replica) = pair(&[]).await;
    let plan = replace_slowly(&mut world, primary, replica).await;
    waits_for(&world, &plan, "sync").await;
    make_automatic(&world, &plan, "started_at = started_at - interval '4 hours'").await;
    gives_up(&world, &plan, "still waits").await;
}
