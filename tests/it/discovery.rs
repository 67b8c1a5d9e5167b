//! Clients that are configured for Sentinels ask Reeve instead: stock ones over a failover, and single questions beside
//! real Sentinels.

use std::collections::BTreeMap;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::time::{Duration, Instant};

use redis::sentinel::{SentinelClient, SentinelServerType};
use redis::{Parser, Value as Reply};
use reeve::servers::{Port, Server, Signal, free_port};
use reeve::store::Store;
use serde_json::{Value, json};

use crate::support::certificates::Authority;
use crate::support::orders::{carry_out, shards};
use crate::support::traffic::Traffic;
use crate::support::watched::Watched;
use crate::support::world::World;
use crate::support::{until, until_so};

const SOON: Duration = Duration::from_secs(20);
const NAME: &str = "orders";

/// One connection, on which words are asked as people type them.
struct Asker {
    stream: TcpStream,
    parser: Parser,
}

impl Asker {
    fn at(port: u16) -> Self {
        let stream = TcpStream::connect(("127.0.0.1", port)).unwrap();
        stream.set_read_timeout(Some(SOON)).unwrap();
        Self { stream, parser: Parser::new() }
    }

    /// One that has logged in.
    fn with(port: u16, token: &str) -> Self {
        let mut asker = Self::at(port);
        assert_eq!(asker.ask(&format!("AUTH {token}")), Reply::Okay);
        asker
    }

    fn ask(&mut self, words: &str) -> Reply {
        self.stream.write_all(format!("{words}\r\n").as_bytes()).unwrap();
        self.next()
    }

    fn next(&mut self) -> Reply {
        self.parser.parse_value(&mut self.stream).unwrap()
    }

    /// Whom it names; nothing where it names nobody.
    fn primary(&mut self, name: &str) -> Option<String> {
        match self.ask(&format!("SENTINEL GET-MASTER-ADDR-BY-NAME {name}")) {
            Reply::Nil => None,
            Reply::ServerError(error) if error.code() == "IDONTKNOW" => {
                assert_eq!(self.stream.peek(&mut [0]).unwrap(), 0, "the connection ends");
                Some("unsure".to_owned())
            }
            Reply::Array(found) => Some(format!("{}:{}", text(&found[0]), text(&found[1]))),
            other => panic!("{other:?}"),
        }
    }
}

fn text(reply: &Reply) -> String {
    match reply {
        Reply::BulkString(bytes) => String::from_utf8_lossy(bytes).into_owned(),
        Reply::SimpleString(text) => text.clone(),
        Reply::Int(number) => number.to_string(),
        Reply::ServerError(error) => format!("{error:?}"),
        other => format!("{other:?}"),
    }
}

/// Reeve on a port of its own for clients.
struct Discovery {
    world: World,
    port: Port,
}

impl Discovery {
    async fn start(env: &[(&str, &str)]) -> Self {
        let port = free_port().unwrap();
        let listen = format!("127.0.0.1:{}", port.number());
        let mut all = vec![("REEVE_DISCOVERY_LISTEN", listen.as_str())];
        all.extend(env);
        Self { world: World::with(&all).await, port }
    }

    /// Another instance, with its port.
    async fn another(&mut self) -> (Server, Port) {
        let port = free_port().unwrap();
        let listen = format!("127.0.0.1:{}", port.number());
        let env = [("REEVE_DISCOVERY_LISTEN", listen.as_str())];
        (self.world.another_server_with(&env).await, port)
    }

    /// One more deployment, of nodes that are started for it.
    async fn deploy(&mut self, name: &str, count: usize, more: Value) {
        let first = self.world.nodes.len();
        self.world.add_lone_nodes(count, &[("repl-diskless-sync-delay", "0")]).await;
        let mut body = self.world.replication(name, first..first + count);
        let spec = body["spec"].as_object_mut().unwrap();
        spec.extend(more.as_object().unwrap().clone());
        self.world.create(&body).await;
    }

    /// A token that only reads, of these topologies alone where some are named.
    async fn token(&self, names: &[&str]) -> String {
        let mut body = json!({ "name": "app", "role": "viewer" });
        if !names.is_empty() {
            body["topologies"] = json!({ "names": names });
        }
        let made = self.world.client.post("/v1/tokens", &body).await.unwrap();
        made["secret"].as_str().unwrap().to_owned()
    }

    /// Where the API says that clients write.
    async fn primary(&self, name: &str) -> String {
        until("somebody leads", SOON, async || {
            let path = format!("/v1/topologies/{name}/endpoints");
            let endpoints = self.world.client.get(&path).await.map_err(|e| e.to_string())?;
            let address = endpoints["write"][0]["address"].as_str().map(str::to_owned);
            address.ok_or_else(|| endpoints.to_string())
        })
        .await
    }

    /// Waits until clients are told so.
    async fn named(&self, token: &str, name: &str, wanted: Option<String>) {
        let named = async || Asker::with(self.port.number(), token).primary(name);
        until_so(&format!("{name} is {wanted:?}"), SOON, named, |now| *now == wanted).await;
    }
}

/// Writes with redis-rs until it is told to stop; how many writes were acknowledged, and the longest time between two.
async fn write_with_redis_rs(urls: Vec<String>, until: Instant) -> (u64, Duration) {
    let mut client =
        SentinelClient::build(urls, NAME.to_owned(), None, SentinelServerType::Master).unwrap();
    let (mut acknowledged, mut last, mut longest) = (0, Instant::now(), Duration::ZERO);
    while Instant::now() < until {
        let Ok(mut connection) = client.get_async_connection().await else {
            tokio::time::sleep(Duration::from_millis(5)).await;
            continue;
        };
        loop {
            let set = redis::cmd("SET").arg("redis-rs").arg(acknowledged).to_owned();
            let writing = set.query_async::<()>(&mut connection);
            let written = tokio::time::timeout(Duration::from_secs(1), writing).await;
            if !matches!(written, Ok(Ok(()))) || Instant::now() >= until {
                break;
            }
            acknowledged += 1;
            longest = longest.max(last.elapsed());
            last = Instant::now();
        }
    }
    (acknowledged, longest)
}

#[tokio::test]
async fn stock_clients_for_sentinels_follow_a_failover() {
    let mut discovery = Discovery::start(&[]).await;
    let (_second, other) = discovery.another().await;
    discovery.deploy(NAME, 3, json!({})).await;
    let token = discovery.token(&[NAME]).await;
    let old = discovery.primary(NAME).await;
    discovery.named(&token, NAME, Some(old.clone())).await;

    let ports = [discovery.port.number(), other.number()];
    let addresses = ports.map(|port| format!("127.0.0.1:{port}"));
    let (reeve, login) = (addresses.join(","), [("SENTINEL_PASSWORD", token.as_str())]);
    let nodes = discovery.world.addresses();
    let redigo = Traffic::of_go(&reeve, &login).map(|client| ("redigo", client));
    let clients = [
        ("redis-py", Traffic::by_sentinels(&reeve, &nodes.join(","), &login)),
        ("ioredis", Traffic::of_node("ioredis", &reeve, &login)),
        ("node-redis", Traffic::of_node("node-redis", &reeve, &login)),
    ];
    let clients = clients.into_iter().chain(redigo);
    let urls = addresses.iter().map(|address| format!("redis://:{token}@{address}/")).collect();
    let stop = Instant::now() + Duration::from_secs(6);
    let redis_rs = tokio::spawn(write_with_redis_rs(urls, stop));
    tokio::time::sleep(Duration::from_secs(1)).await;

    let mut told = Asker::with(other.number(), &token);
    assert_eq!(text(&push(told.ask("SUBSCRIBE +switch-master"))[1]), "+switch-master");
    let path = format!("/v1/topologies/{NAME}/plans");
    let new = nodes.iter().find(|node| **node != old).unwrap();
    let body = json!({ "intent": { "kind": "failover", "to": new } });
    let plan = discovery.world.client.submit(&path, &body, Some(30)).await.unwrap();
    assert_eq!(plan["state"], "succeeded", "{plan:#}");
    let moved = format!("{NAME} {old} {new}").replace(':', " ");
    assert_eq!(text(&push(told.next())[2]), moved);
    discovery.named(&token, NAME, Some(new.clone())).await;

    let (acknowledged, longest) = redis_rs.await.unwrap();
    println!("redis-rs: {acknowledged} writes, at most {longest:?} between two");
    assert!(acknowledged > 100, "{acknowledged}");
    for (library, client) in clients {
        let seen = client.stop();
        println!("{library}: {seen:?}");
        assert!(seen.acknowledged > 100 && seen.lost.is_empty(), "{library}: {seen:?}");
        let took = seen.takers.iter().map(String::as_str);
        assert!(seen.takers.is_empty() || took.eq([&*old, &**new]), "{seen:?}");
    }
}

/// What a client is sent that it did not ask for just now.
fn push(reply: Reply) -> Vec<Reply> {
    match reply {
        Reply::Array(parts) => parts,
        Reply::Push { kind, data } => {
            let kind = Reply::BulkString(kind.to_string().into_bytes());
            [vec![kind], data].concat()
        }
        other => panic!("{other:?}"),
    }
}

/// A reply without what differs between any two servers: numbers, times, and who says it.
fn shape(reply: &Reply) -> Value {
    const SAME: [&str; 14] = [
        "name",
        "ip",
        "port",
        "runid",
        "flags",
        "role-reported",
        "num-slaves",
        "master-link-status",
        "master-host",
        "master-port",
        "slave-priority",
        "replica-announced",
        "mode",
        "proto",
    ];
    let fields = |pairs: Vec<(&Reply, &Reply)>| {
        let field = |(name, value): &(&Reply, &Reply)| {
            let name = text(name);
            let kind = match value {
                Reply::Int(_) => "a number",
                Reply::Array(_) => "a list",
                _ => "a text",
            };
            let value = if SAME.contains(&&*name) { text(value) } else { kind.to_owned() };
            json!([name, value])
        };
        pairs.iter().map(field).collect::<Value>()
    };
    match reply {
        Reply::Map(pairs) => json!({ "map": fields(pairs.iter().map(|(a, b)| (a, b)).collect()) }),
        Reply::Array(items) => {
            let names = ["name", "server"].map(|name| Reply::BulkString(name.into()));
            if items.first().is_some_and(|first| names.contains(first)) {
                let pairs = items.chunks(2).map(|pair| (&pair[0], &pair[1])).collect();
                return json!({ "list of fields": fields(pairs) });
            }
            let mut items: Vec<Value> = items.iter().map(shape).collect();
            items.sort_by_key(Value::to_string);
            json!(items)
        }
        Reply::SimpleString(text) => {
            json!(text.replace(|c: char| c.is_ascii_digit(), "N"))
        }
        other => json!(format!("{other:?}")),
    }
}

#[tokio::test]
async fn questions_are_answered_as_real_sentinels_answer_them() {
    let port = free_port().unwrap();
    let listen = format!("127.0.0.1:{}", port.number());
    let env = [("REEVE_DISCOVERY_LISTEN", listen.as_str()), ("REEVE_DISCOVERY_ANONYMOUS", "*")];
    let watched = Watched::start_with(&env, 3, 3).await;
    watched.create().await;
    let (sentinel, reeve) = (watched.sentinels[0].port(), port.number());
    let named = async || [sentinel, reeve].map(|port| Asker::at(port).primary(NAME));
    until_so("both name the same one", SOON, named, |now| now[0] == now[1]).await;
    watched.becomes_complete(&[0, 1, 2], 2).await;

    for greeting in ["HELLO 2", "HELLO 3"] {
        let (mut theirs, mut mine) = (Asker::at(sentinel), Asker::at(reeve));
        for words in [
            greeting,
            "PING",
            "PING hi",
            "PING a b",
            "SENTINEL get-master-addr-by-name orders",
            "sentinel GET-MASTER-ADDR-BY-NAME nobody",
            "SENTINEL MASTER orders",
            "SENTINEL MASTER nobody",
            "SENTINEL MASTERS",
            "SENTINEL REPLICAS orders",
            "SENTINEL SLAVES orders",
            "SENTINEL SLAVES nobody",
            "SENTINEL SENTINELS nobody",
            "SENTINEL CKQUORUM orders",
            "SENTINEL CKQUORUM nobody",
            "SENTINEL",
            "SENTINEL MASTER",
            "SENTINEL whatever",
            "GET a",
            "ROLE",
            "CLIENT GETNAME",
            "CLIENT SETNAME me",
            "CLIENT GETNAME",
            "CLIENT whatever",
            "HELLO 4",
            "HELLO x",
            "AUTH",
            "AUTH a wrong",
            "HELLO 2 AUTH a wrong",
            "COMMAND whatever",
            "UNSUBSCRIBE",
            "SUBSCRIBE +switch-master",
            "PING hi",
            "PSUBSCRIBE *",
            "PUNSUBSCRIBE",
            "UNSUBSCRIBE +switch-master",
            "*x",
        ] {
            let (theirs, mine) = (theirs.ask(words), mine.ask(words));
            assert_eq!(shape(&mine), shape(&theirs), "{greeting}, {words}: {mine:?} {theirs:?}");
        }
        let closed = mine.stream.read(&mut [0; 10]);
        assert!(matches!(closed, Ok(0)), "after nonsense the connection ends: {closed:?}");
    }
    let mut mine = Asker::at(reeve);
    assert_eq!(text(&mine.ask("SENTINEL MYID")).len(), 40);
    assert!(text(&mine.ask("INFO")).contains("master0:name=orders,status=ok,address=127.0.0.1:"));
    assert!(text(&mine.ask("SENTINEL FAILOVER orders")).contains("API"));
    assert_eq!(mine.ask("QUIT"), Reply::Okay);

    // Both tell of a failover in the same words.
    let (mut theirs, mut mine) = (Asker::at(sentinel), Asker::at(reeve));
    for asker in [&mut theirs, &mut mine] {
        push(asker.ask("SUBSCRIBE +switch-master"));
    }
    assert_eq!(watched.ask(1, &["SENTINEL", "FAILOVER", NAME]), "OK");
    let told = [theirs.next(), mine.next()].map(|reply| push(reply).iter().map(text).collect());
    let [theirs, mine]: [Vec<String>; 2] = told;
    assert_eq!(theirs, mine);
}

#[tokio::test]
async fn guard_a_client_sees_what_its_token_sees() {
    let mut discovery = Discovery::start(&[("REEVE_DISCOVERY_ANONYMOUS", "open")]).await;
    let name = json!({ "master_name": "mymaster" });
    discovery.deploy("carts", 1, name.clone()).await;
    discovery.deploy("orders", 1, name).await;
    discovery.deploy("open", 1, json!({})).await;
    let address = |node: usize| Some(discovery.world.nodes[node].address());
    let (all, one) = (discovery.token(&[]).await, discovery.token(&["orders"]).await);

    discovery.named(&one, "mymaster", address(1)).await;
    let mut limited = Asker::with(discovery.port.number(), &one);
    assert_eq!(limited.primary("open"), None);
    let Reply::Array(masters) = limited.ask("SENTINEL MASTERS") else { panic!("no list") };
    assert_eq!(masters.len(), 1);
    // Two have the name, and nobody guesses.
    discovery.named(&all, "open", address(2)).await;
    let mut whole = Asker::with(discovery.port.number(), &all);
    assert_eq!(whole.primary("mymaster"), None);
    let found = until("it is found", Duration::from_secs(40), async || {
        let findings = discovery.world.client.get("/v1/findings?open=true&rule=ambiguous_name");
        let items = findings.await.unwrap()["items"].as_array().unwrap().clone();
        if items.len() == 2 { Ok(items) } else { Err(format!("{items:#?}")) }
    });
    let topologies = found.await.iter().map(|f| f["topology"].clone()).collect::<Vec<_>>();
    assert!(["carts", "orders"].iter().all(|name| topologies.contains(&json!(name))));

    // Without a token there is what the setting names.
    let mut anybody = Asker::at(discovery.port.number());
    assert_eq!(anybody.primary("open"), address(2));
    assert_eq!(anybody.primary("orders"), None);
    assert!(text(&anybody.ask("AUTH wrong")).contains("WRONGPASS"));

    // A token that is revoked ends the conversation.
    let tokens = discovery.world.client.get("/v1/tokens").await.unwrap();
    for token in tokens["items"].as_array().unwrap().iter().filter(|t| t["name"] == "app") {
        let path = format!("/v1/tokens/{}", token["id"].as_str().unwrap());
        discovery.world.client.delete(&path, None).await.unwrap();
    }
    until("it has to log in again", SOON, async || {
        let sent = limited.stream.write_all(b"PING\r\n");
        let answered = sent.and_then(|()| limited.stream.read(&mut [0; 100]));
        if matches!(answered, Ok(1..)) { Err(format!("{answered:?}")) } else { Ok(()) }
    })
    .await;

    // A name that nobody else has is one for everybody.
    let path = "/v1/topologies/orders";
    let mut spec = discovery.world.client.get(path).await.unwrap()["spec"].clone();
    spec["master_name"] = Value::Null;
    let tag = discovery.world.client.etag(path).await.unwrap();
    let body = json!({ "spec": spec, "plan": { "accept": ["field_goes:master_name"] } });
    discovery.world.client.put(path, &body, tag.as_deref()).await.unwrap();
    let all = discovery.token(&[]).await;
    discovery.named(&all, "orders", address(1)).await;
    discovery.named(&all, "mymaster", address(0)).await;
}

#[tokio::test]
async fn without_postgresql_a_primary_is_named_while_it_answers_as_one() {
    let mut discovery = Discovery::start(&[("REEVE_LEASE_TTL_MS", "2000")]).await;
    discovery.deploy("carts", 1, json!({})).await;
    discovery.deploy("orders", 2, json!({})).await;
    let token = discovery.token(&[]).await;
    let carts = discovery.world.nodes[0].address();
    let orders = discovery.primary("orders").await;
    discovery.named(&token, "carts", Some(carts.clone())).await;
    discovery.named(&token, "orders", Some(orders.clone())).await;
    let (old, new) = match discovery.world.nodes[1].address() == orders {
        true => (1, 2),
        false => (2, 1),
    };
    // By then every instance knows how to ask the primaries themselves.
    tokio::time::sleep(Duration::from_secs(3)).await;

    let frozen = discovery.world.freeze_postgres();
    let mut asker = Asker::with(discovery.port.number(), &token);
    let began = Instant::now();
    while began.elapsed() < Duration::from_secs(9) {
        for (name, primary) in [("carts", &carts), ("orders", &orders)] {
            let (named, after) = (asker.primary(name), began.elapsed());
            assert_eq!(named.as_ref(), Some(primary), "{name} after {after:?}");
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    assert!(text(&asker.ask("SENTINEL CKQUORUM orders")).contains("NOQUORUM"));
    discovery.world.nodes[0].kill();
    discovery.named(&token, "carts", Some("unsure".to_owned())).await;
    discovery.named(&token, "orders", Some(orders)).await;
    // Somebody else promoted the replica.
    discovery.world.ask(new, &["REPLICAOF", "NO", "ONE"]);
    let port = discovery.world.nodes[new].port().to_string();
    discovery.world.ask(old, &["REPLICAOF", "127.0.0.1", &port]);
    discovery.named(&token, "orders", Some(discovery.world.nodes[new].address())).await;
    drop(frozen);
    discovery.named(&token, "orders", Some(discovery.world.nodes[new].address())).await;
}

#[tokio::test]
async fn long_the_port_speaks_tls_and_instances_name_each_other() {
    let mut discovery = Discovery::start(&[]).await;
    let authority = Authority::new(discovery.world.folder.join("authority"));
    let identity = authority.with_name("reeve", 100);
    let port = free_port().unwrap();
    let listen = format!("127.0.0.1:{}", port.number());
    let files = [&identity.certificate, &identity.key].map(|file| file.display().to_string());
    let env = [
        ("REEVE_DISCOVERY_LISTEN", &*listen),
        ("REEVE_DISCOVERY_ANNOUNCE", "reeve-2.example:26379"),
        ("REEVE_DISCOVERY_TLS_CERT", &*files[0]),
        ("REEVE_DISCOVERY_TLS_KEY", &*files[1]),
    ];
    let _second = discovery.world.another_server_with(&env).await;
    discovery.deploy(NAME, 2, json!({})).await;
    let token = discovery.token(&[]).await;
    let primary = discovery.primary(NAME).await;
    discovery.named(&token, NAME, Some(primary.clone())).await;

    let (ca, nodes) = (authority.file().display().to_string(), primary);
    let login = [("SENTINEL_PASSWORD", &*token), ("SENTINEL_TLS_CA", &*ca)];
    let client = Traffic::by_sentinels(&listen, &nodes, &login);
    tokio::time::sleep(Duration::from_millis(500)).await;
    let seen = client.stop();
    assert!(seen.acknowledged > 10 && seen.errors == json!({}), "{seen:?}");

    let mut asker = Asker::with(discovery.port.number(), &token);
    until("the other instance is named", SOON, async || {
        let sentinels = asker.ask(&format!("SENTINEL SENTINELS {NAME}"));
        let Reply::Array(sentinels) = &sentinels else { return Err(format!("{sentinels:?}")) };
        let Some(Reply::Array(fields)) = sentinels.first() else { return Err("none".into()) };
        let fields: BTreeMap<String, String> =
            fields.chunks(2).map(|pair| (text(&pair[0]), text(&pair[1]))).collect();
        let is_it = fields["ip"] == "reeve-2.example" && fields["port"] == "26379";
        if is_it && fields["flags"] == "sentinel" { Ok(()) } else { Err(format!("{fields:?}")) }
    })
    .await;
}

#[tokio::test]
async fn a_crowd_of_strangers_does_not_disturb_who_listens() {
    let mut discovery = Discovery::start(&[]).await;
    discovery.deploy(NAME, 2, json!({})).await;
    let (token, port) = (discovery.token(&[]).await, discovery.port.number());
    discovery.named(&token, NAME, Some(discovery.primary(NAME).await)).await;
    let mut listener = Asker::with(port, &token);
    push(listener.ask("PSUBSCRIBE +switch*"));

    // Some send nothing, others half a request, and others one that never ends.
    let mut strangers: Vec<TcpStream> = Vec::new();
    for number in 0..700 {
        let mut stranger = TcpStream::connect(("127.0.0.1", port)).unwrap();
        let sent: &[u8] = [&b""[..], b"*2\r\n$4\r\nAU", b"SENTINEL "][number % 3];
        stranger.write_all(sent).unwrap();
        strangers.push(stranger);
    }
    let mut endless = Asker::at(port);
    let refused = endless.ask(&format!("*2\r\n$4\r\nAUTH\r\n${}", 1 << 30));
    assert!(text(&refused).contains("invalid bulk length"), "{refused:?}");
    // Who has not logged in is told nothing.
    let mut stranger = Asker::at(port);
    for words in ["PING", "SENTINEL MASTERS", "SUBSCRIBE +switch-master", "INFO", "HELLO 3"] {
        assert!(text(&stranger.ask(words)).to_uppercase().contains("NOAUTH"), "{words}");
    }

    let path = format!("/v1/topologies/{NAME}/plans");
    let body = json!({ "intent": { "kind": "failover" } });
    let plan = discovery.world.client.submit(&path, &body, Some(30)).await.unwrap();
    assert_eq!(plan["state"], "succeeded", "{plan:#}");
    assert_eq!(text(&push(listener.next())[2]), "+switch-master");
    drop(strangers);
}

#[tokio::test]
async fn long_no_member_that_was_replaced_after_a_backup_is_named_after_the_restore() {
    let mut reeve = Discovery::start(&[]).await;
    reeve.deploy(NAME, 2, json!({})).await;
    let token = reeve.token(&[]).await;
    let world = &mut reeve.world;
    let primary = shards(world).await[0].0;
    assert_eq!(world.ask(primary, &["SET", "a", "1"]), "OK");
    until("the key is stored with both reports", SOON, async || {
        let nodes = world.client.get("/v1/nodes").await.unwrap();
        let mut all = nodes["items"].as_array().unwrap().iter();
        if all.all(|node| node["report"]["keys"] == 1) { Ok(()) } else { Err(nodes.to_string()) }
    })
    .await;
    world.back_up().await;
    world.add_lone_nodes(2, &[("repl-diskless-sync-delay", "0")]).await;
    for (old, new) in [(1 - primary, 2), (primary, 3)] {
        let (old, new) = (world.nodes[old].address(), world.node_specs().remove(new));
        let intent = json!({ "kind": "replace_node", "node": old, "with": new });
        carry_out(world, &json!({ "intent": intent, "plan": { "accept_hazard": "outage" } })).await;
    }
    world.server.kill9();
    world.put_back().await;
    world.postgres.restart().await.unwrap();
    // As `reeve database restore` does.
    let store = Store::new(&world.postgres.url(), SOON).unwrap();
    store.go_on_after_restore(1 << 20, &mut false).await.unwrap();
    // The former replica misses the first looks.
    world.nodes[1 - primary].signal(Signal::STOP).unwrap();
    world.server.restart().await.unwrap();
    until("it is missed", SOON, async || {
        let nodes = world.client.get("/v1/nodes?health=down").await.map_err(|e| e.to_string())?;
        nodes["items"].get(0).map(drop).ok_or(nodes.to_string())
    })
    .await;
    world.nodes[1 - primary].signal(Signal::CONT).unwrap();

    let mut asker = Asker::with(reeve.port.number(), &token);
    let path = "/v1/findings?open=true&rule=emptied_primary";
    until("both are told of", SOON, async || {
        assert_eq!(asker.primary(NAME), None);
        let open = world.client.get(path).await.map_err(|error| error.to_string())?;
        open["items"].get(1).map(drop).ok_or(open.to_string())
    })
    .await;
    // The former replica is then the only primary that answers.
    world.nodes[primary].kill();
    tokio::time::sleep(Duration::from_secs(3)).await;
    assert_eq!(asker.primary(NAME), None);
    assert_eq!(world.get("/v1/topologies/orders/endpoints").await["write"], json!([]));
}

#[tokio::test]
async fn the_api_speaks_tls_itself() {
    let mut world = World::new().await;
    let authority = Authority::new(world.folder.join("authority"));
    let identity = authority.with_name("reeve", 100);
    let [certificate, key] =
        [&identity.certificate, &identity.key].map(|file| file.display().to_string());
    let server = world
        .another_server_with(&[("REEVE_TLS_CERT", &certificate), ("REEVE_TLS_KEY", &key)])
        .await;
    let health = |url: &str| {
        let mut reeve = std::process::Command::new(env!("CARGO_BIN_EXE_reeve"));
        reeve
            .arg("health")
            .env("REEVE_URL", url)
            .env("SSL_CERT_FILE", authority.file())
            .output()
            .unwrap()
    };
    let by_tls = health(&server.url().replace("http:", "https:"));
    assert!(by_tls.status.success(), "{by_tls:?}");
    assert!(!health(&server.url()).status.success());
}

#[tokio::test(flavor = "multi_thread")]
async fn guard_a_cut_over_hands_the_master_name_to_the_copy() {
    let mut discovery = Discovery::start(&[]).await;
    discovery.deploy("old", 1, json!({})).await;
    discovery
        .deploy("new", 1, json!({ "master_name": "old", "source": { "topology": "old" } }))
        .await;
    let (world, token) = (&discovery.world, discovery.token(&[]).await);
    world
        .shows("/v1/topologies/new", SOON, |now| now["status"]["source"]["state"] == "following")
        .await;
    let [mut asker, mut listener] = [(); 2].map(|()| Asker::with(discovery.port.number(), &token));
    assert_eq!(asker.primary("old"), Some(world.nodes[0].address()));
    listener.ask("SUBSCRIBE +switch-master");
    world
        .post(
            "/v1/topologies/new/plans",
            &json!({ "intent": { "kind": "cut_over" }, "plan": { "accept_hazard": "outage" } }),
        )
        .await;
    let switch =
        format!("old 127.0.0.1 {} 127.0.0.1 {}", world.nodes[0].port(), world.nodes[1].port());
    assert!(format!("{:?}", listener.next()).contains(&switch));
    assert_eq!(asker.primary("old"), Some(world.nodes[1].address()));
}
