//! Deployments that speak TLS alone, of every mode: created, changed and failed over under a client that writes.

use std::fs;
use std::time::Duration;

use reeve::client::Problem;
use reeve::servers::{Redis, RedisOptions, free_port};
use serde_json::{Value, json};

use crate::support::certificates::{Authority, Identity};
use crate::support::orders::{self, PLANS, phase, problem_of, refused};
use crate::support::person::Person;
use crate::support::plans::{ends, id};
use crate::support::traffic::Traffic;
use crate::support::world::World;
use crate::support::{assert_says, until, until_says, until_so, watched};

const SOON: Duration = Duration::from_secs(30);

/// A world with nodes that listen with TLS alone.
struct Encrypted {
    world: World,
    authority: Authority,
}

impl Encrypted {
    async fn start() -> Self {
        let world = World::new().await;
        let authority = Authority::new(world.folder.join("authority"));
        Self { world, authority }
    }

    async fn with_nodes(count: usize) -> Self {
        let mut encrypted = Self::start().await;
        let identity = encrypted.authority.with_name("node", 100);
        encrypted.add(count, &identity, &RedisOptions::default()).await;
        encrypted
    }

    /// Starts nodes with this certificate.
    async fn add(&mut self, count: usize, identity: &Identity, options: &RedisOptions) {
        for _ in 0..count {
            let dir = self.world.folder.join(&format!("tls-{}", self.world.nodes.len()));
            let options = RedisOptions { dir, with_config_file: true, ..options.clone() };
            let options = self.authority.node(identity, options);
            self.world.nodes.push(Redis::start(options).await.unwrap());
        }
    }

    fn addresses(&self, nodes: std::ops::Range<usize>) -> Vec<String> {
        self.world.nodes[nodes].iter().map(Redis::address).collect()
    }

    async fn carry_out(&self, name: &str, intent: Value) -> Value {
        let path = format!("/v1/topologies/{name}/plans");
        let in_place = intent == json!({ "kind": "rotate_certificates" });
        let accepted = if in_place { "outage" } else { "write_pause" };
        let body = json!({ "intent": intent, "plan": { "accept_hazard": accepted } });
        let plan = self.world.client.submit(&path, &body, Some(60)).await.unwrap();
        assert_eq!(plan["state"], "succeeded", "{plan:#}");
        plan
    }

    async fn refused(&self, body: &Value) -> Problem {
        problem_of(&self.world, "/v1/topologies/preview", body).await
    }
}

fn rotation(to: &Identity) -> Value {
    json!({ "kind": "rotate_certificates", "cert_file": to.certificate, "key_file": to.key })
}

#[tokio::test]
async fn long_a_cluster_speaks_tls_alone() {
    let mut encrypted = Encrypted::start().await;
    let identity = encrypted.authority.with_name("node", 100);
    let quick = RedisOptions::cluster(Default::default()).with("cluster-node-timeout", "2000");
    encrypted.add(7, &identity, &quick).await;
    let mut body = encrypted.world.cluster("shop", 3, 1);
    body["spec"]["nodes"].as_array_mut().unwrap().pop();
    assert_says(&encrypted.refused(&body).await, "tls");
    body["spec"]["tls"] = json!({ "ca": encrypted.authority.pem() });
    encrypted.world.create(&body).await;
    let events = encrypted.world.client.get("/v1/events?limit=100").await.unwrap().to_string();
    assert!(events.contains("cluster-node-timeout to 5000 "), "{events}");
    assert!(!events.contains("cluster-node-timeout to 500 "), "a node that stalls would abort");

    let seed = &encrypted.addresses(0..1)[0];
    let client = Traffic::by_tls(&encrypted.authority.file(), seed);
    tokio::time::sleep(Duration::from_millis(500)).await;
    let moves = json!([{ "from": "0", "to": "1", "count": 2000 }]);
    encrypted.carry_out("shop", json!({ "kind": "reshard", "moves": moves })).await;
    encrypted.carry_out("shop", json!({ "kind": "failover", "shard": "2" })).await;
    let new = json!({ "address": encrypted.addresses(6..7)[0], "zone": "c" });
    encrypted.carry_out("shop", json!({ "kind": "add_replica", "shard": "1", "node": new })).await;
    let public = encrypted.authority.for_servers_only("public");
    let body = json!({ "intent": rotation(&public) });
    let plan = encrypted.world.client.submit("/v1/topologies/shop/plans", &body, Some(60)).await;
    let error = plan.unwrap()["error"].to_string();
    assert!(error.contains("cluster bus") && error.contains("former files back"), "{error}");
    let renewed = encrypted.authority.with_name("renewed", 200);
    encrypted.carry_out("shop", rotation(&renewed)).await;
    let seen = client.stop();
    assert_eq!(seen.lost, Vec::<Value>::new(), "{seen:#?}");
    assert!(seen.acknowledged > 100, "{seen:#?}");
    let check = ["--cluster", "check", seed];
    let said = encrypted.authority.ask(encrypted.world.nodes[0].port(), &check);
    assert!(said.contains("[OK] All 16384 slots covered."), "{said}");

    // A change of authorities also loads a certificate that was replaced in place.
    fs::copy(&public.certificate, &renewed.certificate).unwrap();
    fs::copy(&public.key, &renewed.key).unwrap();
    let bundle = encrypted.world.folder.join("bundle.crt");
    fs::copy(encrypted.authority.file(), &bundle).unwrap();
    let body = json!({ "intent": { "kind": "rotate_certificates", "ca_file": bundle } });
    let plan = encrypted.world.client.submit("/v1/topologies/shop/plans", &body, Some(60)).await;
    assert_eq!(plan.unwrap()["error"]["code"], "certificate_refused");
}

/// As a replica of its own address, it would be blocked for five seconds at a time.
#[tokio::test]
async fn long_a_node_that_has_left_answers_at_once_and_can_join_again() {
    let encrypted = Encrypted::with_nodes(3).await;
    let mut body = encrypted.world.replication("orders", 0..3);
    body["spec"]["tls"] = json!({ "ca": encrypted.authority.pem() });
    encrypted.world.create(&body).await;
    let node = &encrypted.world.nodes[orders::shards(&encrypted.world).await[0].1[0]];
    encrypted
        .carry_out("orders", json!({ "kind": "remove_replica", "node": node.address() }))
        .await;
    for _ in 0..4 {
        let asked = std::time::Instant::now();
        assert!(encrypted.authority.ask(node.port(), &["ROLE"]).starts_with("slave"));
        assert!(asked.elapsed() < Duration::from_secs(3));
        tokio::time::sleep(Duration::from_millis(500)).await;
    }
    let again = json!({ "address": node.address(), "zone": "c" });
    encrypted.carry_out("orders", json!({ "kind": "add_replica", "node": again })).await;
}

#[tokio::test]
async fn long_a_replication_speaks_tls_alone() {
    let mut encrypted = Encrypted::start().await;
    // The usual recipe for certificates gives them no name.
    let identity = encrypted.authority.without_name("node");
    encrypted.add(3, &identity, &RedisOptions::default()).await;
    let mut body = encrypted.world.replication("orders", 0..3);
    body["spec"]["tls"] = json!({ "ca": encrypted.authority.pem() });
    assert_says(&encrypted.refused(&body).await, "`tls.verify` to `ca`");
    body["spec"]["tls"]["verify"] = "ca".into();
    let stranger = Authority::new(encrypted.world.folder.join("stranger"));
    let mut others = body.clone();
    others["spec"]["tls"]["ca"] = stranger.pem().into();
    let refused = encrypted.refused(&others).await;
    assert!(refused.to_string().contains("not signed by an authority"), "{refused:#?}");
    encrypted.world.create(&body).await;

    let nodes = encrypted.addresses(0..3);
    let client = Traffic::to_primary_by_tls(&encrypted.authority.file(), &nodes);
    tokio::time::sleep(Duration::from_millis(500)).await;
    encrypted.carry_out("orders", json!({ "kind": "failover" })).await;
    let seen = client.stop();
    assert_eq!(seen.lost, Vec::<Value>::new(), "{seen:#?}");

    // A primary needs this setting only once it has handed over.
    let primary = encrypted.world.nodes[orders::shards(&encrypted.world).await[0].0].port();
    encrypted.authority.ask(primary, &["CONFIG", "SET", "tls-replication", "no"]);
    let problem =
        orders::refused(&encrypted.world, &json!({ "intent": { "kind": "failover" } })).await;
    assert!(format!("{problem:?}").contains("tls-replication yes"), "{problem:?}");

    // With a plain port beside the TLS port it could follow, but unencrypted.
    let successor = &encrypted.world.nodes[orders::shards(&encrypted.world).await[0].1[0]];
    let plain = reeve::servers::free_port().unwrap();
    let open = ["CONFIG", "SET", "port", &plain.number().to_string()];
    assert_eq!(encrypted.authority.ask(successor.port(), &open).trim(), "OK");
    let body = json!({ "intent": { "kind": "failover", "to": successor.address() } });
    let preview = encrypted.world.client.post(&format!("{PLANS}/preview"), &body).await.unwrap();
    assert!(preview["warnings"].to_string().contains("unencrypted"), "{preview:#}");
}

/// Three nodes, and the three Sentinels that watch them, whose certificate is called `sentinel`.
async fn watched_by_tls() -> (Encrypted, Vec<Redis>) {
    let encrypted = Encrypted::with_nodes(3).await;
    let identity = encrypted.authority.with_name("sentinel", 100);
    let mut sentinels = Vec::new();
    for number in 0..3 {
        let dir = encrypted.world.folder.join(&format!("sentinel-{number}"));
        let options = encrypted.authority.node(&identity, RedisOptions::sentinel(dir));
        sentinels.push(Redis::start(options).await.unwrap());
    }
    let listed: Vec<Value> = sentinels
        .iter()
        .zip(["a", "b", "c"])
        .map(|(node, zone)| json!({ "address": node.address(), "zone": zone }))
        .collect();
    let body = json!({ "name": watched::NAME, "spec": {
        "mode": "sentinel", "master_name": watched::NAME, "replicas": 2, "down_after_ms": 2000,
        "nodes": encrypted.world.node_specs(), "sentinels": listed,
        "tls": { "ca": encrypted.authority.pem() },
    }});
    encrypted.world.create(&body).await;
    (encrypted, sentinels)
}

#[tokio::test]
async fn long_it_is_critical_when_the_certificates_of_all_sentinels_have_expired() {
    let (encrypted, mut sentinels) = watched_by_tls().await;
    encrypted.authority.with_name("sentinel", 0);
    // A certificate is valid during its last second.
    tokio::time::sleep(Duration::from_secs(2)).await;
    for sentinel in &mut sentinels {
        sentinel.restart().await.unwrap();
    }
    let found = "/v1/findings?rule=sentinels_lack_quorum&severity=critical&open=true";
    let open = async || encrypted.world.get(found).await.to_string();
    until_says("the cause is told", SOON, open, "have an expired certificate").await;
}

#[tokio::test]
async fn long_sentinels_speak_tls_alone() {
    let (encrypted, sentinels) = watched_by_tls().await;
    let all: Vec<String> = sentinels.iter().map(Redis::address).collect();
    let nodes = encrypted.addresses(0..3).join(",");
    let authority = encrypted.authority.file();
    let client = Traffic::by_sentinels_and_tls(&authority, &all.join(","), &nodes);
    tokio::time::sleep(Duration::from_millis(500)).await;
    let renewed = rotation(&encrypted.authority.with_name("renewed", 200));
    let plan = encrypted.carry_out(watched::NAME, renewed).await;
    assert!(plan["warnings"].to_string().contains("sentinels_unchanged"), "{plan:#}");
    encrypted.carry_out(watched::NAME, json!({ "kind": "failover" })).await;
    let seen = client.stop();
    assert_eq!(seen.lost, Vec::<Value>::new(), "{seen:#?}");
}

/// Nodes that demand a certificate of their clients; and one's own, which is renewed.
#[tokio::test]
async fn long_clients_show_certificates_that_are_renewed() {
    let mut encrypted = Encrypted::start().await;
    let identity = encrypted.authority.with_name("node", 10);
    let strict = RedisOptions::default().with("tls-auth-clients", "yes");
    encrypted.add(1, &identity, &strict).await;
    let mut body = encrypted.world.replication("orders", 0..1);
    body["spec"]["tls"] = json!({ "ca": encrypted.authority.pem() });
    assert_says(&encrypted.refused(&body).await, "`tls.credential`");

    let own = encrypted.authority.with_name("reeve", 100);
    let read = |path: &std::path::Path| fs::read_to_string(path).unwrap();
    let stored = json!({ "ca": encrypted.authority.pem(), "certificate": read(&own.certificate), "key": read(&own.key) });
    let credential = json!({ "name": "reeve-tls", "tls": stored });
    let client = &encrypted.world.client;
    let shown = client.post("/v1/credentials", &credential).await.unwrap();
    assert!(!shown.to_string().contains("PRIVATE KEY"), "{shown:#}");
    let mut unfit = credential.clone();
    unfit["name"] = "unfit".into();
    unfit["tls"]["key"] = read(&identity.key).into();
    assert_says(&client.post("/v1/credentials", &unfit).await.unwrap_err(), "does not fit");
    body["spec"]["tls"] = json!({ "credential": "reeve-tls" });
    encrypted.world.create(&body).await;
    let used = client.delete("/v1/credentials/reeve-tls", None).await.unwrap_err();
    assert_eq!(used.code(), Some("in_use"));
    let renewal = json!({ "tls": { "ca": encrypted.authority.pem() } });
    let mistyped = client.patch("/v1/credentials/reeve-tsl", &renewal, None).await.unwrap_err();
    assert_eq!(mistyped.code(), Some("not_found"));

    // The node's certificate ends soon, and is replaced while it runs.
    let found = "/v1/findings?topology=orders&rule=ending_certificate&open=true";
    let told = async || client.get(found).await.unwrap()["items"][0].clone();
    until("it is told", SOON, async || {
        if told().await.is_null() { Err("nothing") } else { Ok(()) }.map_err(str::to_owned)
    })
    .await;
    let in_place = json!({ "kind": "rotate_certificates" });
    let unaccepted = client.post(PLANS, &json!({ "intent": in_place })).await.unwrap_err();
    assert_eq!(unaccepted.code(), Some("consent_required"));
    let early = encrypted.carry_out("orders", in_place.clone()).await;
    assert!(early["warnings"].to_string().contains("not_renewed"), "{early:#}");
    encrypted.authority.with_name("node", 100);
    let plan = encrypted.carry_out("orders", in_place).await;
    assert!(!plan["warnings"].to_string().contains("not_renewed"), "{plan:#}");
    let told = async || told().await;
    until_so("it is over", Duration::from_secs(60), told, |now| now.is_null()).await;
}

#[tokio::test]
async fn long_an_authority_that_has_expired_is_told_of_until_it_is_renewed() {
    let encrypted = Encrypted::with_nodes(1).await;
    let (world, expired) = (&encrypted.world, encrypted.authority.expired_pem());
    let mut body = world.replication("orders", 0..1);
    body["spec"]["tls"] = json!({ "ca": expired });
    world.create(&body).await;
    let is_told = async |severity: Value| {
        let found = "/v1/findings?topology=orders&rule=ending_certificate&open=true";
        world.shows(found, SOON, |open| open["items"][0]["severity"] == severity).await;
    };
    is_told(json!("critical")).await;
    body["spec"]["tls"] = json!({ "ca": expired + &encrypted.authority.pem() });
    let tag = world.client.etag(orders::TOPOLOGY).await.unwrap();
    let spec = json!({ "spec": body["spec"] });
    world.client.put(orders::TOPOLOGY, &spec, tag.as_deref()).await.unwrap();
    is_told(Value::Null).await;
}

#[tokio::test]
async fn long_the_authority_is_corrected_while_it_keeps_reeve_from_the_nodes() {
    let mut encrypted = Encrypted::start().await;
    let identity = encrypted.authority.with_name("node", 100);
    encrypted.add(1, &identity, &RedisOptions::default()).await;
    let (world, old) = (&encrypted.world, &encrypted.authority);
    let mut body = world.replication("orders", 0..1);
    body["spec"]["tls"] = json!({ "ca": old.pem() });
    world.create(&body).await;
    let new = Authority::new(world.folder.join("new-authority"));
    let (renewed, port) = (new.with_name("node", 100), world.nodes[0].port());
    fs::copy(&renewed.certificate, &identity.certificate).unwrap();
    fs::copy(&renewed.key, &identity.key).unwrap();
    let reload = ["CONFIG", "SET", "tls-cert-file", identity.certificate.to_str().unwrap()];
    assert_eq!(old.ask(port, &reload), "OK");
    new.ask(port, &["CLIENT", "KILL", "TYPE", "normal"]);
    let said = async || Person::of(world).says("status orders").out;
    until_says("Reeve cannot read the node", SOON, said, "tls.ca").await;
    let trust = async |authority: &Authority| {
        let mut spec = body["spec"].clone();
        spec["tls"]["ca"] = authority.pem().into();
        let tag = world.client.etag(orders::TOPOLOGY).await.unwrap();
        world.client.put(orders::TOPOLOGY, &json!({ "spec": spec }), tag.as_deref()).await
    };
    let wrong = trust(&Authority::new(world.folder.join("stranger"))).await.unwrap_err();
    assert_eq!(wrong.code(), Some("nodes_unfit"), "{wrong:#?}");
    trust(&new).await.unwrap();
    phase(world, "steady").await;
    let back = json!({ "intent": { "kind": "revert", "version": 1 } });
    let look = async || refused(world, &back).await;
    let problem =
        until_so("the correction has ended", SOON, look, |now| now.active_plan.is_none()).await;
    assert!(problem.to_string().contains("does not fit the primary"), "{problem:#?}");
}

#[tokio::test]
async fn replicas_change_over_to_or_from_tls_only_by_consent() {
    let encrypted = Encrypted::with_nodes(2).await;
    let world = &encrypted.world;
    let tls = json!({ "ca": encrypted.authority.pem() });
    world.create_with(world.replication("orders", 0..2), "tls", tls).await;
    let replica = world.nodes[orders::shards(world).await[0].1[0]].address();
    for (value, needed) in [("yes", json!([])), ("no", json!([format!("outage:{replica}")]))] {
        let intent = json!({ "kind": "apply_settings", "settings": { "tls-replication": value } });
        let path = format!("{PLANS}/preview");
        let preview = world.client.post(&path, &json!({ "intent": intent })).await.unwrap();
        assert_eq!(preview["consent_needed"], needed, "{preview:#}");
    }

    // A link that is down for another reason comes back in the same protocol.
    let primary = orders::shards(world).await[0].0;
    let ask =
        |node: usize, words: &[&str]| encrypted.authority.ask(world.nodes[node].port(), words);
    assert_eq!(ask(1 - primary, &["CONFIG", "SET", "masterauth", "wrong"]), "OK");
    assert_eq!(ask(primary, &["CLIENT", "KILL", "TYPE", "replica"]), "1");
    let intent = json!({ "kind": "apply_settings", "settings": { "tls-replication": "no" } });
    let path = format!("{PLANS}/preview");
    let preview = world.client.post(&path, &json!({ "intent": intent })).await.unwrap();
    assert_eq!(preview["consent_needed"], json!([format!("outage:{replica}")]), "{preview:#}");
}

/// As people make them for a start: one certificate that signed itself, for the node and as what to trust.
#[tokio::test]
async fn a_certificate_that_signed_itself_is_trusted_where_it_is_named() {
    let world = World::new().await;
    let authority = Authority::new(world.folder.join("authority"));
    let options = RedisOptions { dir: world.folder.join("node"), ..RedisOptions::default() };
    let node = Redis::start(authority.node(&authority.itself(), options)).await.unwrap();
    let other = Authority::new(world.folder.join("other"));
    let register = async |tls: Value| {
        let body = json!({ "address": node.address(), "zone": "a", "tls": tls });
        let made = world.client.post("/v1/nodes", &body).await.unwrap();
        let path = format!("/v1/nodes/{}", made["id"].as_str().unwrap());
        world.client.delete(&path, None).await.unwrap();
        made["silence"].as_str().map(str::to_owned)
    };
    let strict = register(json!({ "ca": authority.pem() })).await.unwrap();
    assert!(strict.contains("signed itself") && strict.contains("`tls.verify`"), "{strict}");
    assert!(register(json!({ "ca": other.pem(), "verify": "ca" })).await.is_some());
    assert_eq!(register(json!({ "ca": authority.pem(), "verify": "ca" })).await, None);
}

/// Each mistake on the way ends at the first node that shows it, which is as before afterwards.
#[tokio::test]
async fn long_nodes_change_over_to_another_authority() {
    let mut encrypted = Encrypted::start().await;
    let old = encrypted.authority.with_name("node", 100);
    // So a primary checks the certificates of its replicas, too.
    let options = RedisOptions::default().with("tls-auth-clients", "optional");
    encrypted.add(2, &old, &options).await;
    let world = &encrypted.world;
    let next = Authority::new(world.folder.join("next"));
    let new = next.with_name("node", 200);
    let strange = Authority::new(world.folder.join("stranger")).with_name("node", 200);
    let (both, bundle) = (encrypted.authority.pem() + &next.pem(), world.folder.join("both.crt"));
    fs::write(&bundle, &both).unwrap();
    world.create_with(world.replication("orders", 0..2), "tls", json!({ "ca": both })).await;
    let client = Traffic::to_primary_by_tls(&bundle, &encrypted.addresses(0..2));
    let all_have = |authority: &Authority, identity: &Identity| {
        for node in &world.nodes {
            assert_eq!(authority.ask(node.port(), &["PING"]), "PONG");
            let file = fs::read_to_string(node.dir().join("redis.conf")).unwrap();
            assert!(file.contains(identity.certificate.to_str().unwrap()), "{file}");
        }
    };
    for (field, value) in
        [("ca_file", json!(bundle)), ("cert_file", Value::Null), ("key_file", json!("a\nb"))]
    {
        let mut intent = rotation(&new);
        intent[field] = value;
        let problem = refused(world, &json!({ "intent": intent })).await;
        assert!(format!("{problem:?}").contains(&format!("/intent/{field}")), "{problem:?}");
    }
    let misfit = Identity { certificate: new.certificate.clone(), key: strange.key.clone() };
    for (wrong, told) in [
        (&misfit, "cannot load the files"),
        (&strange, "not signed by an authority"),
        (&new, "does not connect to its primary"),
    ] {
        let body = json!({ "intent": rotation(wrong) });
        let plan = world.client.submit(PLANS, &body, Some(60)).await.unwrap();
        assert_eq!(plan["error"]["code"], "certificate_refused", "{plan:#}");
        assert!(plan["error"].to_string().contains(told), "{plan:#}");
        all_have(&encrypted.authority, &old);
    }
    let person = Person::of(world);
    person
        .says(&format!("rotate-certificates orders --ca-file {} --yes", bundle.display()))
        .ends(0);
    let files =
        format!("--cert-file {} --key-file {}", new.certificate.display(), new.key.display());
    person.says(&format!("rollout rotate-certificates {files} --all --yes")).ends(0);
    all_have(&next, &new);
    person.says("rollout revert --yes").ends(0);
    all_have(&encrypted.authority, &old);

    // A revert spares a rotation that came after the rollout.
    person.says(&format!("rollout rotate-certificates {files} --all --yes")).ends(0);
    let later = Identity { certificate: new.certificate.with_extension("later"), key: new.key };
    fs::copy(&new.certificate, &later.certificate).unwrap();
    orders::carry_out(world, &json!({ "intent": rotation(&later) })).await;
    let said = person.says("rollout revert --yes");
    assert!(said.status != 0 && said.err.contains("nothing is to be taken back"), "{}", said.err);
    all_have(&next, &later);
    phase(world, "steady").await;
    let seen = client.stop();
    assert!(seen.lost.is_empty() && seen.errors == json!({}), "{seen:?}");
}

#[tokio::test]
async fn long_a_dead_node_behind_a_tls_proxy_is_down() {
    use tokio_rustls::rustls::pki_types::pem::PemObject;
    use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer};
    use tokio_rustls::rustls::{ServerConfig, crypto};

    let mut encrypted = Encrypted::start().await;
    let identity = encrypted.authority.with_name("node", 100);
    encrypted.add(2, &identity, &RedisOptions::default()).await;
    let mut body = encrypted.world.replication("orders", 0..2);
    body["spec"]["tls"] = json!({ "ca": encrypted.authority.pem() });
    let world = &mut encrypted.world;
    world.create(&body).await;

    let chain = vec![CertificateDer::from_pem_file(&identity.certificate).unwrap()];
    let key = PrivateKeyDer::from_pem_file(&identity.key).unwrap();
    let config = ServerConfig::builder_with_provider(crypto::ring::default_provider().into());
    let config = config.with_safe_default_protocol_versions().unwrap().with_no_client_auth();
    let config = std::sync::Arc::new(config.with_single_cert(chain, key).unwrap());
    let proxy = tokio_rustls::TlsAcceptor::from(config);
    world.nodes[1].kill();
    let port = tokio::net::TcpListener::bind(world.nodes[1].address()).await.unwrap();
    tokio::spawn(async move {
        while let Ok((client, _)) = port.accept().await {
            // It shakes hands, and hangs up.
            tokio::spawn(proxy.accept(client));
        }
    });
    until("it is down", SOON, async || {
        let events = world.client.get("/v1/events?types=node.down,node.suspect").await.unwrap();
        let events = events.to_string();
        assert!(!events.contains("wants_tls"), "{events}");
        if events.contains("node.down") { Ok(()) } else { Err(events) }
    })
    .await;
}

#[tokio::test]
async fn long_a_node_without_session_caching_whose_certificate_is_marked_as_an_authority_is_read() {
    let mut encrypted = Encrypted::start().await;
    let identity = encrypted.authority.marked_as_authority("node");
    let options =
        RedisOptions::default().with("tls-auth-clients", "yes").with("tls-session-caching", "no");
    encrypted.add(1, &identity, &options.with("tls-protocols", "TLSv1.2")).await;
    let own = encrypted.authority.with_name("reeve", 100);
    let read = |path: &std::path::Path| fs::read_to_string(path).unwrap();
    let stored = json!({ "ca": encrypted.authority.pem(), "certificate": read(&own.certificate), "key": read(&own.key) });
    let world = &encrypted.world;
    world.client.post("/v1/credentials", &json!({ "name": "own", "tls": stored })).await.unwrap();
    let mut body = world.replication("orders", 0..1);
    body["spec"]["tls"] = json!({ "credential": "own", "verify": "ca" });
    let mut others = body.clone();
    others["spec"]["tls"]["ca"] = Authority::new(world.folder.join("stranger")).pem().into();
    assert_says(&encrypted.refused(&others).await, "not signed by an authority");
    world.create(&body).await;
    phase(world, "steady").await;
}

#[tokio::test]
async fn long_new_tls_options_leave_a_dead_primary_and_a_drifted_replica_alone() {
    let mut encrypted = Encrypted::with_nodes(3).await;
    let mut body = encrypted.world.replication("orders", 0..3);
    body["spec"]["tls"] = json!({ "ca": encrypted.authority.pem() });
    encrypted.world.create(&body).await;
    let (primary, replicas) = orders::shards(&encrypted.world).await.remove(0);
    let [moved, drifted] = [0, 1].map(|i| encrypted.world.nodes[replicas[i]].port());
    let (old, new) = (&encrypted.authority, Authority::new(encrypted.world.folder.join("new")));
    let show = |authority: &Authority, port| {
        let Identity { certificate, key } = authority.with_name("node", 100);
        let [certificate, key] = [&certificate, &key].map(|file| file.to_str().unwrap());
        assert_eq!(
            old.ask(port, &["CONFIG", "SET", "tls-cert-file", certificate, "tls-key-file", key]),
            "OK"
        );
        authority.ask(port, &["CLIENT", "KILL", "TYPE", "normal"]);
    };
    show(&new, moved);
    assert_eq!(old.ask(drifted, &["REPLICAOF", "127.0.0.1", "1"]), "OK");
    body["spec"]["tls"]["ca"] = (old.pem() + &new.pem()).into();
    changes_no_node(&encrypted.world, &body["spec"]).await;

    // Now the other replica locks Reeve out, and the primary dies.
    let newest = Authority::new(encrypted.world.folder.join("newest"));
    show(&newest, drifted);
    body["spec"]["tls"]["ca"] = (new.pem() + &newest.pem()).into();
    encrypted.world.nodes[primary].kill();
    phase(&encrypted.world, "down").await;
    let plan = changes_no_node(&encrypted.world, &body["spec"]).await;
    assert!(!plan["warnings"].to_string().contains("start it"), "{plan:#}");
}

/// Sends a spec as soon as it is accepted, and returns its plan, which has no steps.
async fn changes_no_node(world: &World, spec: &Value) -> Value {
    let plan = until("the spec is accepted", SOON, async || {
        let tag = world.client.etag(orders::TOPOLOGY).await.unwrap();
        let body = json!({ "spec": spec });
        world.client.put(orders::TOPOLOGY, &body, tag.as_deref()).await.map_err(|e| e.to_string())
    })
    .await;
    let plan = ends(world, &id(&plan), "succeeded", SOON).await;
    assert_eq!(world.get(&format!("/v1/plans/{}/steps", id(&plan))).await["items"], json!([]));
    plan
}

/// A replication of two nodes with these certificates and `tls-auth-clients`, of which the first is the primary.
async fn unlike_pair(encrypted: &mut Encrypted, nodes: [(&Identity, &str); 2], tls: Value) {
    for (identity, auth) in nodes {
        let options = RedisOptions::default().with("tls-auth-clients", auth);
        encrypted.add(1, identity, &options).await;
    }
    let mut body = encrypted.world.replication("orders", 0..2);
    body["spec"]["tls"] = tls;
    body["spec"]["placement"] = json!({ "primaries": { "zones": ["a"] } });
    encrypted.world.create(&body).await;
}

#[tokio::test]
async fn long_no_failover_begins_whose_old_primary_has_a_certificate_for_servers_only() {
    let mut encrypted = Encrypted::start().await;
    let authority = &encrypted.authority;
    let (public, both) = (authority.for_servers_only("public"), authority.with_name("both", 100));
    let tls = json!({ "ca": authority.pem() });
    unlike_pair(&mut encrypted, [(&public, "optional"), (&both, "optional")], tls).await;
    let problem = refused(&encrypted.world, &json!({ "intent": { "kind": "failover" } })).await;
    assert!(format!("{problem:?}").contains("clientAuth"), "{problem:?}");
}

#[tokio::test]
async fn long_a_replica_that_would_turn_away_tls_clients_is_told_of() {
    // Reeve uses the plain ports, and applications the others.
    let (mut world, ports) = (World::new().await, [free_port().unwrap(), free_port().unwrap()]);
    let authority = Authority::new(world.folder.join("authority"));
    world.add_lone_nodes(2, &[]).await;
    world.create(&world.replication("orders", 0..2)).await;
    let primary = orders::shards(&world).await[0].0;
    let Identity { certificate, key } = authority.with_name("node", 100);
    let [certificate, key, ca] =
        [certificate, key, authority.file()].map(|file| file.display().to_string());
    let listen = |node: usize, auth: &str| {
        let port = ports[node].number().to_string();
        let settings = [
            "tls-cert-file",
            &certificate,
            "tls-key-file",
            &key,
            "tls-ca-cert-file",
            &ca,
            "tls-auth-clients",
            auth,
            "tls-port",
            &port,
        ];
        for setting in settings.chunks(2) {
            assert_eq!(world.ask(node, &["CONFIG", "SET", setting[0], setting[1]]), "OK");
        }
    };
    let warnings = async || {
        let body = json!({ "intent": { "kind": "failover" } });
        let preview = world.client.post(&format!("{PLANS}/preview"), &body).await.unwrap();
        preview["warnings"].to_string()
    };
    listen(primary, "no");
    assert!(warnings().await.contains("takes no clients with TLS"));
    listen(1 - primary, "yes");
    assert!(warnings().await.contains("have no certificate"));
    let found = async || world.get("/v1/findings?open=true").await.to_string();
    until_says("a finding says so", 2 * SOON, found, "have no certificate").await;
    assert_eq!(world.ask(1 - primary, &["CONFIG", "SET", "tls-auth-clients", "optional"]), "OK");
    assert!(!warnings().await.contains("successor_differs"));
}

#[tokio::test]
async fn a_plain_sentinel_of_encrypted_nodes_is_a_seed() {
    let mut encrypted = Encrypted::start().await;
    let identity = encrypted.authority.with_name("node", 100);
    encrypted.add(2, &identity, &RedisOptions::default()).await;
    let (authority, nodes) = (&encrypted.authority, &encrypted.world.nodes);
    let port = nodes[0].port().to_string();
    assert_eq!(authority.ask(nodes[1].port(), &["REPLICAOF", "127.0.0.1", &port]), "OK");
    let options = RedisOptions::sentinel(encrypted.world.folder.join("sentinel"));
    let options = RedisOptions { tls: false, ..authority.node(&identity, options) };
    let sentinel =
        Redis::start(options.with("sentinel", &format!("monitor shop 127.0.0.1 {port} 1")));
    let sentinel = sentinel.await.unwrap();
    let tls = json!({ "ca": authority.pem(), "sentinels": false });
    let body = json!({ "name": "shop", "seeds": [sentinel.address()], "tls": tls });
    let found = until("it is read", SOON, async || {
        encrypted
            .world
            .client
            .post("/v1/adoptions/preview", &body)
            .await
            .map_err(|why| why.to_string())
    })
    .await;
    assert_eq!(found["spec"]["mode"], "sentinel", "{found:#}");
}
