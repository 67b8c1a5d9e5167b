//! What clients are told, from what is stored and seen to the bytes on the wire.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use proptest::prelude::*;
use reeve_domain::planner::fixtures::blank;
use serde_json::json;
use uuid::Uuid;

use super::directory::{DOWN_AFTER, Deployment, Directory, Found, Sibling, View};
use super::news::{self, News};
use super::requests::Requests;
use super::session::{Me, Next, Session};
use super::viewers::{KnownToken, Viewer};
use crate::domain::model::access::{Role as TokenRole, Scope};
use crate::domain::model::id::{ShardId, TokenId, TopologyId};
use crate::domain::model::node::Address;
use crate::domain::model::topology::{Layout, Shard, Topology};
use crate::domain::observed::observation::Observation;
use crate::domain::observed::report::{Replication, Report};
use crate::domain::observed::role::Role;
use crate::domain::observed::sighting::{Sighting, Silence};
use crate::store::tokens::Token;
use crate::store::topologies::StoredTopology;

fn address(n: u16) -> Address {
    format!("10.0.0.{n}:6379").parse().unwrap()
}

/// A primary with two replicas: nodes 1, 2 and 3.
fn stored(name: &str, master_name: Option<&str>) -> StoredTopology {
    let id = TopologyId(Uuid::new_v5(&Uuid::nil(), name.as_bytes()));
    let members: Vec<Address> = (1..=3).map(address).collect();
    let nodes: Vec<_> = members.iter().map(|a| json!({ "address": a, "zone": "a" })).collect();
    let spec =
        json!({ "mode": "replication", "replicas": 2, "nodes": nodes, "master_name": master_name });
    let shard = Shard { id: ShardId::derive(id, 0), index: 0, members };
    StoredTopology {
        wanted: Topology {
            id,
            name: name.to_owned(),
            version: 1,
            spec: serde_json::from_value(spec).unwrap(),
            layout: Layout::Replication { shard },
        },
        labels: [("team".to_owned(), name.to_owned())].into(),
        revision: 1,
        created: true,
        active_plan: None,
        plan_running: false,
        leavers: BTreeMap::new(),
        primary_changes: BTreeMap::new(),
        last_phase: None,
        created_at: chrono::DateTime::UNIX_EPOCH,
        updated_at: chrono::DateTime::UNIX_EPOCH,
    }
}

fn report(n: u16, follows: Option<u16>) -> Sighting {
    Sighting::Seen(Box::new(Report {
        run_id: format!("process {n}"),
        role: if follows.is_some() { Role::Replica } else { Role::Primary },
        replication: Replication {
            primary: follows.map(address),
            link_up: follows.is_some(),
            ..Replication::default()
        },
        cluster_enabled: false,
        cluster: None,
        settings: BTreeMap::new(),
        has_config_file: None,
        bus_reachable: None,
        ..blank(&address(n), 9)
    }))
}

fn silent() -> Sighting {
    Sighting::Silent(Silence::refused(chrono::DateTime::UNIX_EPOCH))
}

fn seen(nodes: [Sighting; 3]) -> Observation {
    Observation { nodes: (1..).map(address).zip(nodes).collect(), ..Observation::default() }
}

/// Node 1 leads the two others.
fn well() -> Observation {
    seen([report(1, None), report(2, Some(1)), report(3, Some(1))])
}

/// What is told of `orders`, look after look, each so long after the first.
struct Told {
    began: Instant,
    last: Option<Deployment>,
}

impl Told {
    fn new() -> Self {
        Self { began: Instant::now(), last: None }
    }

    /// Whom clients are told, and what is published.
    fn look(&mut self, after: Duration, seen: &Observation) -> (Option<String>, Vec<String>) {
        let (stored, now) = (stored("orders", None), self.began + after);
        let told = Deployment::of(&stored, seen, self.last.as_ref(), now).unwrap();
        let news = self.last.as_ref().map(|last| news::between(last, &told)).unwrap_or_default();
        let primary = told.primary.as_ref().map(|primary| {
            format!("{}{}", primary.address.host(), if primary.is_down { " down" } else { "" })
        });
        self.last = Some(told);
        (
            primary,
            news.iter().map(|News { channel, text, .. }| format!("{channel} {text}")).collect(),
        )
    }
}

const SECOND: Duration = Duration::from_secs(1);

#[test]
fn a_silent_primary_is_named_until_another_one_leads() {
    let mut told = Told::new();
    assert_eq!(told.look(Duration::ZERO, &well()), (Some("10.0.0.1".into()), vec![]));
    let dead = seen([silent(), report(2, Some(1)), report(3, Some(1))]);
    assert_eq!(told.look(SECOND, &dead), (Some("10.0.0.1".into()), vec![]));
    let (primary, news) = told.look(SECOND + DOWN_AFTER, &dead);
    assert_eq!(primary.unwrap(), "10.0.0.1 down");
    let down =
        ["+sdown master orders 10.0.0.1 6379", "+odown master orders 10.0.0.1 6379 #quorum 1/1"];
    assert_eq!(news[..2], down);
    let promoted = seen([silent(), report(2, None), report(3, Some(2))]);
    let (primary, news) = told.look(SECOND * 9, &promoted);
    assert_eq!(primary.unwrap(), "10.0.0.2");
    assert_eq!(news[0], "+switch-master orders 10.0.0.1 6379 10.0.0.2 6379");
    assert!(
        news.contains(&"+slave slave 10.0.0.3:6379 10.0.0.3 6379 @ orders 10.0.0.2 6379".into())
    );
    assert!(
        news.contains(&"+sdown slave 10.0.0.1:6379 10.0.0.1 6379 @ orders 10.0.0.2 6379".into())
    );
}

#[test]
fn replicas_of_a_dead_primary_serve_reads_unless_they_were_down_before() {
    let waits = |n| {
        let Sighting::Seen(mut report) = report(n, Some(1)) else { unreachable!() };
        (report.replication.link_up, report.replication.link_down_seconds) = (false, Some(1));
        Sighting::Seen(report)
    };
    let mut told = Told::new();
    told.look(Duration::ZERO, &seen([report(1, None), report(2, Some(1)), waits(3)]));
    let dead = seen([silent(), waits(2), waits(3)]);
    told.look(SECOND, &dead);
    told.look(SECOND * 9, &dead);
    let down: Vec<bool> = told.last.unwrap().replicas.iter().map(|r| r.server.is_down).collect();
    assert_eq!(down, [false, true]);
}

#[test]
fn a_replica_that_is_not_announced_is_not_listed() {
    let mut seen = well();
    seen.report_mut(&address(2)).unwrap().replication.announced = Some(false);
    let mut told = Told::new();
    told.look(Duration::ZERO, &seen);
    let listed: Vec<_> = told.last.unwrap().replicas.into_iter().map(|r| r.server.node).collect();
    assert_eq!(listed, [address(3)]);
}

#[test]
fn a_keeper_that_reaches_nobody_keeps_no_client_from_the_primary() {
    let mut told = Told::new();
    told.look(Duration::ZERO, &well());
    let cut_off = seen([silent(), silent(), silent()]);
    told.look(SECOND, &cut_off);
    assert_eq!(told.look(SECOND * 9, &cut_off).0.unwrap(), "10.0.0.1");
}

#[test]
fn a_dead_primary_stays_down_when_its_replicas_die_too() {
    let mut told = Told::new();
    told.look(Duration::ZERO, &well());
    let dead = seen([silent(), report(2, Some(1)), report(3, Some(1))]);
    told.look(SECOND, &dead);
    told.look(SECOND + DOWN_AFTER, &dead);
    let all_dead = seen([silent(), silent(), silent()]);
    assert_eq!(told.look(SECOND * 9, &all_dead).0.unwrap(), "10.0.0.1 down");
}

#[test]
fn a_primary_that_comes_back_is_told_to_be_up() {
    let mut told = Told::new();
    told.look(Duration::ZERO, &well());
    let dead = seen([silent(), report(2, Some(1)), report(3, Some(1))]);
    told.look(SECOND, &dead);
    told.look(SECOND * 9, &dead);
    let (primary, news) = told.look(SECOND * 10, &well());
    assert_eq!(primary.unwrap(), "10.0.0.1");
    assert_eq!(
        news[..2],
        ["-sdown master orders 10.0.0.1 6379", "-odown master orders 10.0.0.1 6379"]
    );
}

#[test]
fn readers_are_sent_away_from_a_replica_that_is_taken_out() {
    let told = || Deployment::of(&stored("orders", None), &well(), None, Instant::now()).unwrap();
    let (before, mut now) = (told(), told());
    now.replicas.retain(|replica| replica.server.address != address(3));
    let news = news::between(&before, &now);
    let news: Vec<_> = news.iter().map(|news| format!("{} {}", news.channel, news.text)).collect();
    assert_eq!(news, ["+sdown slave 10.0.0.3:6379 10.0.0.3 6379 @ orders 10.0.0.1 6379"]);
}

#[test]
fn nobody_guesses_who_leads() {
    let contested = seen([report(1, None), report(2, None), report(3, Some(1))]);
    assert_eq!(Told::new().look(Duration::ZERO, &contested).0, None);
    let mut told = Told::new();
    told.look(Duration::ZERO, &well());
    assert_eq!(told.look(SECOND, &contested).0, None);
    // Whoever leads in the end, clients hear of it.
    let (primary, news) =
        told.look(SECOND * 2, &seen([report(1, Some(2)), report(2, None), report(3, Some(2))]));
    assert_eq!(primary.unwrap(), "10.0.0.2");
    assert!(news[0].starts_with("+switch-master"), "{news:?}");
    // An instance that starts knows nobody until somebody is seen to lead.
    assert_eq!(Told::new().look(Duration::ZERO, &Observation::default()).0, None);
    // Who lets go for good is named no more.
    let nobody = seen([report(1, Some(2)), report(2, Some(1)), report(3, Some(1))]);
    let mut told = Told::new();
    told.look(Duration::ZERO, &well());
    assert!(told.look(SECOND, &nobody).0.is_some(), "a failover passes through that");
    assert_eq!(told.look(SECOND * 9, &nobody).0, None);
}

/// One that sees the topologies of a team alone, or all.
fn viewer(team: Option<&str>) -> Viewer {
    let labels = |team: &str| [("team".to_owned(), team.to_owned())].into();
    Viewer::Token(KnownToken::new(Token {
        id: TokenId(Uuid::nil()),
        name: "app".to_owned(),
        role: TokenRole::Viewer,
        scope: team.map(|team| Scope { labels: labels(team), ..Scope::default() }),
        created_by: "admin".to_owned(),
        created_at: chrono::DateTime::UNIX_EPOCH,
        expires_at: None,
    }))
}

/// `orders` and `carts` have one name for clients.
fn directory() -> Directory {
    let deployment = |(name, master_name)| {
        let told = Deployment::of(&stored(name, master_name), &well(), None, Instant::now());
        Arc::new(told.unwrap())
    };
    let all = [("orders", Some("mymaster")), ("carts", Some("mymaster")), ("sessions", None)];
    let siblings = vec![Sibling { id: "a".repeat(40), address: "reeve-2:26379".parse().unwrap() }];
    Directory::new(all.into_iter().map(deployment), siblings)
}

#[test]
fn a_name_stands_for_what_the_token_sees() {
    let directory = directory();
    let found = |viewer: &Viewer, name: &str| {
        let view = View { directory: &directory, viewer, is_current: true };
        match view.find(name) {
            Found::One(deployment, _) => deployment.name.clone(),
            Found::Nobody => "nobody".to_owned(),
            Found::Several(all) => all.len().to_string(),
        }
    };
    assert_eq!(found(&viewer(Some("orders")), "mymaster"), "orders");
    assert_eq!(found(&viewer(Some("carts")), "mymaster"), "carts");
    assert_eq!(found(&viewer(Some("carts")), "sessions"), "nobody");
    assert_eq!(found(&viewer(None), "mymaster"), "2");
    assert_eq!(found(&viewer(None), "sessions"), "sessions");
    assert_eq!(found(&viewer(None), "orders"), "nobody", "it has another name");
    let open = Viewer::Anybody(["orders".to_owned()].into());
    assert_eq!(found(&open, "mymaster"), "orders");
    assert_eq!(found(&Viewer::Anybody(["*".to_owned()].into()), "mymaster"), "2");
    assert!(!Viewer::Anybody([].into()).may_ask());
}

#[test]
fn without_postgresql_only_a_primary_that_vouches_for_itself_is_named() {
    let (directory, viewer) = (directory(), viewer(None));
    let view = View { directory: &directory, viewer: &viewer, is_current: false };
    assert!(matches!(view.find("sessions"), Found::Nobody));
    directory.deployments().for_each(|deployment| deployment.note_answer(true));
    assert!(matches!(view.find("sessions"), Found::One(..)));
    assert_eq!(view.all().count(), 1);
}

#[test]
fn after_an_old_look_a_primary_that_denies_it_is_not_named() {
    let read = |before| Deployment::of(&stored("orders", None), &well(), before, Instant::now());
    let earlier = read(None).unwrap();
    let mut old = read(Some(&earlier)).unwrap();
    old.is_outdated = true;
    let (directory, viewer) = (Directory::new([Arc::new(old)].into_iter(), vec![]), viewer(None));
    let view = View { directory: &directory, viewer: &viewer, is_current: true };
    assert!(matches!(view.find("orders"), Found::One(..)));
    earlier.note_answer(false);
    assert!(matches!(view.find("orders"), Found::Nobody));
}

/// What a client gets for these lines.
fn talk(viewer: &Viewer, sent: &[u8]) -> Vec<u8> {
    let (directory, me) = (directory(), Me { id: "b".repeat(40), port: 26379 });
    let (mut requests, mut out) = (Requests::default(), Vec::new());
    let mut session = Session::new(1, viewer.clone());
    requests.received(sent);
    while let Ok(Some(words)) = requests.next_request() {
        let viewer = session.viewer.clone();
        let view = View { directory: &directory, viewer: &viewer, is_current: true };
        if session.answer(&words, &me, view, &mut out) != Next::Go {
            break;
        }
    }
    out
}

#[test]
fn who_has_not_logged_in_learns_nothing() {
    let nobody = Viewer::Anybody([].into());
    let asked = b"PING\r\nSENTINEL MASTERS\r\nINFO\r\nROLE\r\nSUBSCRIBE a\r\nCOMMAND\r\nRESET\r\n";
    let told = String::from_utf8(talk(&nobody, asked)).unwrap();
    assert_eq!(told, "-NOAUTH Authentication required.\r\n".repeat(6) + "+RESET\r\n");
    assert!(talk(&nobody, b"HELLO 3\r\n").starts_with(b"-NOAUTH HELLO"));
}

proptest! {
    /// Whatever words arrive, each request has its answers, which a client can read.
    #[test]
    fn every_request_is_answered(
        lines in prop::collection::vec(
            prop::collection::vec(
                prop_oneof![
                    Just("SENTINEL".to_owned()), Just("MASTERS".to_owned()), Just("REPLICAS".to_owned()),
                    Just("sessions".to_owned()), Just("mymaster".to_owned()), Just("HELLO".to_owned()),
                    Just("3".to_owned()), Just("SUBSCRIBE".to_owned()), Just("PUNSUBSCRIBE".to_owned()),
                    Just("CLIENT".to_owned()), Just("SETNAME".to_owned()), Just("COMMAND".to_owned()),
                    Just("INFO".to_owned()), Just("ROLE".to_owned()), Just("RESET".to_owned()),
                    Just("a*".to_owned()), "[a-z\\[+%é]{1,4}",
                ], 1..5),
            1..8),
    ) {
        let sent: String = lines.iter().map(|line| line.join(" ") + "\r\n").collect();
        let told = talk(&viewer(None), sent.as_bytes());
        let (mut parser, mut rest, mut answers) = (redis::Parser::new(), &told[..], 0);
        while parser.parse_value(&mut rest).is_ok() {
            answers += 1;
        }
        prop_assert!(answers >= lines.len(), "{answers} for {sent}: {}", String::from_utf8_lossy(&told));
    }
}
