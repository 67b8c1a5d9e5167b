//! Consent is asked for even if the node whose step usually asks is silent.

use super::drift::primaries;
use super::moves::four;
use super::*;

fn silent() -> Sighting {
    Sighting::Silent(Silence::refused(chrono::DateTime::UNIX_EPOCH))
}

#[test]
fn a_member_with_the_only_copy_does_not_join_unasked_while_the_first_introduction_waits() {
    let (want, mut seen) = four();
    let leads = primaries(&want, &seen);
    let mut replicas = want.layout.members().into_iter().filter(|node| !leads.contains(node));
    let (first, lone) = (replicas.next().unwrap(), replicas.next_back().unwrap());
    let mut restarted = blank(lone, 1_000_000);
    let view = restarted.cluster.as_mut().unwrap();
    let me = view.me().unwrap().clone();
    view.my_id = ClusterNodeId("new".to_owned());
    view.peers = [(view.my_id.clone(), me)].into_iter().collect();
    seen.nodes.insert(lone.clone(), Sighting::Seen(Box::new(restarted)));
    let terms = Terms::default();
    for waiting in [first, &leads[0]] {
        let mut seen = seen.clone();
        change(&mut seen, waiting, |report| {
            let view = report.cluster.as_mut().unwrap();
            let greeted = Peer { handshake: true, ..view.me().unwrap().clone() };
            let greeted = Peer { slots: SlotSet::empty(), address: None, ..greeted };
            view.peers.insert(ClusterNodeId("greeted".to_owned()), greeted);
        });
        let plan = forecast(&ask(&want, &seen, &terms));
        let meet = plan.steps.iter().find(|step| matches!(step.step, Step::Meet(_))).unwrap();
        let round = plan.steps.iter().filter(|step| step.round == meet.round);
        let hazards: Vec<_> = round.flat_map(|step| step.step.action().hazards()).collect();
        assert!(hazards.iter().any(|hazard| hazard.id == format!("discard:{lone}")), "{waiting}");
    }
}

#[test]
fn the_end_of_automatic_failover_needs_consent_whichever_sentinel_is_down() {
    let (watched, seen) = with_sentinels::made(2, 3);
    let spec = serde_json::json!({
        "mode": "replication", "replicas": 1, "nodes": watched.spec.nodes(),
    });
    let layout = Layout::Replication { shard: watched.layout.single_shard().unwrap().clone() };
    let want = Topology { spec: serde_json::from_value(spec).unwrap(), layout, ..watched.clone() };
    let sentinels = watched.layout.sentinels();
    let unwatch = sentinels.iter().cloned().collect();
    let terms = Terms { unwatch, watched_as: Some("m".to_owned()), ..Terms::default() };
    for down in sentinels {
        let mut seen = seen.clone();
        seen.nodes.insert(down.clone(), silent());
        let hazards = forecast(&ask(&want, &seen, &terms)).hazards();
        let ids: Vec<&str> = hazards.iter().map(|hazard| hazard.id.as_str()).collect();
        assert_eq!(ids, ["unwatched"], "{down}");
    }
}
