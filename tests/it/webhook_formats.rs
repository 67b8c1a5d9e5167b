//! Slack and PagerDuty as formats of a webhook, against endpoints that only record.

use std::time::Duration;

use reeve::domain::model::Event;
use reeve::domain::webhooks::formats::Message;
use serde_json::json;

use crate::support::orders::problem_of;
use crate::support::person::Person;
use crate::support::receiver::{Manner, Receiver, takes};
use crate::support::world::World;
use crate::support::{assert_says, until_so};

const SOON: Duration = Duration::from_secs(120);
const ROUTING_KEY: &str = "0123456789abcdef0123456789ABCDEF";

#[tokio::test]
async fn a_finding_is_told_in_slack_and_its_alert_resolves_itself_in_order() {
    let mut world = World::with(&[
        ("REEVE_WEBHOOK_ALLOW_CIDRS", "127.0.0.0/8"),
        ("REEVE_CONSOLE_URL", "https://reeve.example/"),
    ])
    .await;
    world.add_lone_nodes(2, &[("repl-diskless-sync-delay", "0")]).await;
    world.create(&world.replication("orders", 0..2)).await;
    let replica = crate::support::orders::shards(&world).await[0].1[0];
    let (slack, grave, pager) = (
        Receiver::start().await,
        Receiver::start().await,
        Receiver::answering(Manner::Status(429)).await,
    );
    let mut person = Person::of(&world);
    person.set("REEVE_ROUTING_KEY", ROUTING_KEY);
    person.says(&format!("webhooks add {}?hidden --format slack", slack.url())).ends(0);
    person
        .says(&format!("webhooks add {} --format slack --min-severity critical", grave.url()))
        .ends(0);
    person
        .says(&format!("webhooks add {} --format pagerduty --event finding.opened", pager.url()))
        .ends(0);
    let listed = world.get("/v1/webhooks").await;
    assert!(
        !listed.to_string().contains("hidden") && !listed.to_string().contains(ROUTING_KEY),
        "{listed}"
    );
    // What was read can be sent back.
    let shown = &listed["items"][2];
    let path = format!("/v1/webhooks/{}", shown["id"].as_str().unwrap());
    world.client.patch(&path, &json!({ "url": shown["url"] }), None).await.unwrap();

    world.kill_nodes([replica]);
    let opened = takes(&slack, 1, SOON).await.remove(0);
    assert_eq!(opened.headers["content-type"], "application/json");
    assert_says(&opened.json["text"], &world.nodes[replica].address());
    assert_says(&opened.json["blocks"], "<https://reeve.example/#/t/orders|Open in Reeve>");
    world.restart_nodes([replica]).await;
    assert_says(&takes(&slack, 2, SOON).await[1].json["text"], "orders: no longer so: ");
    assert!(pager.calls().iter().all(|call| call.json["event_action"] == "trigger"));

    pager.answer(Manner::Status(202));
    let calls =
        until_so("both arrive", SOON * 4, async || pager.taken(), |calls| calls.len() == 2).await;
    let (trigger, resolve) = (&calls[0].json, &calls[1].json);
    assert_eq!(
        (&trigger["payload"]["severity"], &trigger["payload"]["source"]),
        (&json!("warning"), &json!("orders"))
    );
    assert_eq!(
        *resolve,
        json!({ "routing_key": ROUTING_KEY, "event_action": "resolve", "dedup_key": trigger["dedup_key"] })
    );
    assert!(grave.calls().is_empty());

    for mut body in
        [json!({ "format": "pagerduty" }), json!({ "format": "slack", "routing_key": "a" })]
    {
        (body["url"], body["events"]) = (json!(pager.url()), json!(["*"]));
        assert_eq!(
            problem_of(&world, "/v1/webhooks", &body).await.errors[0].pointer,
            "/routing_key"
        );
    }
}

#[test]
fn the_text_of_users_stays_text_and_within_the_limits() {
    let reason = format!("<!channel> <https://example.com|here> {}", "&é".repeat(3000));
    let data = json!({ "intent": "repair", "reason": reason });
    let event: Event = serde_json::from_value(json!({ "id": 1, "topology": "orders", "type": "plan.proposed", "at": reeve::clock::now(), "data": data })).unwrap();
    let message = Message::of(&event, "https://reeve.example");
    let slack = message.for_slack();
    assert_eq!(slack["blocks"][0]["text"]["type"], "plain_text");
    for text in
        [&slack["text"], &slack["blocks"][0]["text"]["text"]].map(|text| text.as_str().unwrap())
    {
        assert!(
            text.len() <= 3000 && !text.contains('<') && text.contains("&lt;!channel&gt;"),
            "{text}"
        );
    }
    let alert = message.for_pagerduty(ROUTING_KEY, uuid::Uuid::nil());
    assert!(alert["payload"]["summary"].as_str().unwrap().len() <= 1024);
}
