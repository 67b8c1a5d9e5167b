//! Deployments as people configure them, each with what Reeve does with it: created, taken over, failed over, changed.
//! Each configuration is tried in one mode, and with the repeats of `make soak` in all; with `REEVE_TEST_WRITE` it writes the list in
//! `docs/adoption.md`, and compares otherwise.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use futures::stream::{self, StreamExt};
use reeve::servers::{Redis, RedisOptions};
use serde_json::{Value, json};
use tokio::time::sleep;

use crate::openapi::repository;
use crate::support::certificates::Authority;
use crate::support::forwarder::Forwarder;
use crate::support::repeats;
use crate::support::world::World;
use crate::versions::servers;

const SOON: Duration = Duration::from_secs(40);
const MODES: [&str; 3] = ["replication", "sentinel", "cluster"];
/// What is done in each mode; only clusters have slots.
const DEEDS: [&str; 7] = [
    "create",
    "adopt",
    "repair has nothing to do",
    "failover",
    "add a replica",
    "remove a replica",
    "reshard",
];
/// How many of them work at the same time.
const SIDE_BY_SIDE: usize = 3;

/// One way to configure nodes.
#[derive(Clone, Default)]
struct Configuration {
    name: String,
    binary: Option<PathBuf>,
    lines: Vec<(&'static str, String)>,
    tls: Tls,
    /// The host by which the spec names the nodes.
    host: Option<&'static str>,
    forwarded: bool,
    login: Login,
    /// The words that the refusal has, where it is not supported.
    refused: Option<&'static str>,
}

/// How Reeve logs in.
#[derive(Clone, Copy, Default, PartialEq)]
enum Login {
    #[default]
    None,
    /// As a user with the rights that the manual lists.
    Narrow,
    /// With the names that the nodes have for commands.
    Renamed,
    /// Each node has a password of its own.
    Own,
}

impl Login {
    /// What a node's configuration has for it.
    fn lines(self, number: usize) -> Vec<(&'static str, String)> {
        let password = |word: &str| {
            vec![("requirepass", word.to_owned()), ("masterauth", "shared".to_owned())]
        };
        match self {
            Self::None => vec![],
            Self::Narrow => vec![("user", documented_user())],
            Self::Renamed => {
                [password("shared"), vec![("rename-command", "CONFIG c0nf1g".to_owned())]].concat()
            }
            Self::Own => {
                let shared = ("user", "shared on >shared ~* &* +@all".to_owned());
                let user = ("masteruser", "shared".to_owned());
                [password(&format!("own-{number}")), vec![shared, user]].concat()
            }
        }
    }

    /// `credentials` of a spec for nodes at these addresses.
    fn names(self, addresses: &[String]) -> Value {
        match self {
            Self::None => json!({}),
            Self::Narrow => json!({ "admin": "narrow" }),
            Self::Renamed => json!({ "admin": "renamed", "replication": "renamed" }),
            Self::Own => {
                let own = addresses.iter().enumerate();
                let own: BTreeMap<&String, String> =
                    own.map(|(n, address)| (address, format!("own-{n}"))).collect();
                json!({ "admin": "shared", "replication": "shared", "nodes": own })
            }
        }
    }
}

#[derive(Clone, Copy, Default, PartialEq)]
enum Tls {
    #[default]
    No,
    Alone,
    /// On a port beside the plain one, which Reeve uses.
    Beside,
    /// Nodes demand a certificate.
    Mutual,
    /// Certificates without a name.
    Nameless,
}

/// The user that `docs/access.md` has for Reeve.
pub fn documented_user() -> String {
    let page = fs::read_to_string(repository().join("docs/access.md")).unwrap();
    let line = page.lines().find(|line| line.starts_with("user reeve on >PASSWORD")).unwrap();
    line.strip_prefix("user ").unwrap().replace("PASSWORD", "narrow")
}

fn configurations() -> Vec<Configuration> {
    let named = |name: &str| Configuration { name: name.to_owned(), ..Configuration::default() };
    let tls = |name: &str, tls: Tls| Configuration { tls, ..named(name) };
    let lines = |name: &str, lines: &[(&'static str, &str)]| Configuration {
        lines: lines.iter().map(|(name, value)| (*name, (*value).to_owned())).collect(),
        ..named(name)
    };
    let mut all = vec![
        tls("TLS alone", Tls::Alone),
        tls("TLS beside a plain port, which Reeve uses", Tls::Beside),
        tls("TLS with client certificates", Tls::Mutual),
        tls("certificates without a name (`verify: ca`)", Tls::Nameless),
        Configuration { forwarded: true, ..named("behind a forwarder, in a network of their own") },
        Configuration { host: Some("localhost"), ..named("named by hostname") },
        Configuration {
            login: Login::Narrow,
            ..named("an ACL user with the rights that are listed")
        },
        Configuration { login: Login::Own, ..named("a password of its own on each node") },
        Configuration { login: Login::Renamed, ..named("`CONFIG` renamed, and its name given") },
        lines("`FLUSHALL` renamed", &[("rename-command", "FLUSHALL \"\"")]),
        Configuration {
            refused: Some("does not know CONFIG"),
            ..lines("`CONFIG` renamed", &[("rename-command", "CONFIG \"\"")])
        },
    ];
    all.extend(servers().into_iter().map(|(version, binary)| Configuration {
        binary,
        ..named(&version.replace("redis", "Redis").replace("valkey", "Valkey"))
    }));
    all
}

/// Nodes that are configured so, with what a request needs to say of them.
struct Place<'a> {
    world: &'a World,
    configuration: &'a Configuration,
    mode: &'static str,
    name: String,
    nodes: Vec<Redis>,
    sentinels: Vec<Redis>,
    forwarders: Vec<Forwarder>,
}

impl<'a> Place<'a> {
    async fn start(
        world: &'a World,
        authority: &Authority,
        configuration: &'a Configuration,
        mode: &'static str,
        number: usize,
    ) -> Self {
        let name = format!("{mode}-{number}");
        let (nodes, sentinels, forwarders) = Default::default();
        let mut place = Self { world, configuration, mode, name, nodes, sentinels, forwarders };
        // One more than is needed at first.
        let count = if mode == "cluster" { 7 } else { 3 };
        for _ in 0..count {
            let node = place.node(authority, place.nodes.len(), false).await;
            if configuration.forwarded {
                place.forwarders.push(Forwarder::to(&node).await);
            }
            place.nodes.push(node);
        }
        let sentinels = if mode == "sentinel" { 3 } else { 0 };
        for number in 0..sentinels {
            let sentinel = place.node(authority, 10 + number, true).await;
            place.sentinels.push(sentinel);
        }
        place
    }

    async fn node(&self, authority: &Authority, number: usize, sentinel: bool) -> Redis {
        let configuration = self.configuration;
        let dir = self.world.folder.join(&format!("{}-{number}", self.name));
        let cluster = self.mode == "cluster";
        let mut options = RedisOptions {
            dir,
            binary: configuration.binary.clone(),
            cluster,
            sentinel,
            with_config_file: true,
            ..RedisOptions::default()
        };
        let quick = [("repl-diskless-sync-delay", "0".to_owned())];
        let quick =
            quick.into_iter().chain(cluster.then(|| ("cluster-node-timeout", "2000".to_owned())));
        for (name, value) in quick.chain(configuration.lines.clone()).filter(|_| !sentinel) {
            options = options.with(name, &value);
        }
        for (name, value) in configuration.login.lines(number).into_iter().filter(|_| !sentinel) {
            options = options.with(name, &value);
        }
        let identity = match configuration.tls {
            Tls::No => return Redis::start(options).await.unwrap(),
            Tls::Nameless => authority.without_name(&format!("{}-{number}", self.name)),
            Tls::Alone | Tls::Beside | Tls::Mutual => {
                authority.with_name(&format!("{}-{number}", self.name), 100)
            }
        };
        if configuration.tls == Tls::Mutual {
            options = options.with("tls-auth-clients", "yes");
        }
        if configuration.tls != Tls::Beside {
            return Redis::start(authority.node(&identity, options)).await.unwrap();
        }
        let port = reeve::servers::free_port().unwrap();
        let mut lines = authority.config(&identity);
        lines.retain(|(name, _)| !sentinel || name != "tls-cluster");
        lines.push(("tls-port".to_owned(), port.number().to_string()));
        options.config.extend(lines);
        Redis::start(options).await.unwrap()
    }

    /// The address by which the spec names a node.
    fn address(&self, number: usize) -> String {
        match (self.forwarders.get(number), self.configuration.host) {
            (Some(forwarder), _) => forwarder.address(),
            (None, Some(host)) => format!("{host}:{}", self.nodes[number].port()),
            (None, None) => self.nodes[number].address(),
        }
    }

    fn listed(&self, number: usize) -> Value {
        let zones = ["a", "b", "c"];
        json!({ "address": self.address(number), "zone": zones[number % 3] })
    }

    /// How the nodes are reached, in the fields that a spec and an adoption share.
    fn access(&self, authority: &Authority) -> (Value, Value) {
        let tls = match self.configuration.tls {
            Tls::No | Tls::Beside => Value::Null,
            Tls::Alone => json!({ "ca": authority.pem() }),
            Tls::Mutual => json!({ "credential": "reeve-tls" }),
            Tls::Nameless => json!({ "ca": authority.pem(), "verify": "ca" }),
        };
        let addresses: Vec<String> = (0..self.nodes.len()).map(|n| self.address(n)).collect();
        (tls, self.configuration.login.names(&addresses))
    }

    fn body(&self, authority: &Authority) -> Value {
        let (tls, credentials) = self.access(authority);
        let data: Vec<Value> = (0..self.nodes.len() - 1).map(|n| self.listed(n)).collect();
        let mut spec = match self.mode {
            "cluster" => json!({ "shards": 3, "replicas_per_shard": 1 }),
            "sentinel" => {
                let sentinels = self.sentinels.iter().zip(["a", "b", "c"]);
                let listed =
                    sentinels.map(|(s, zone)| json!({ "address": s.address(), "zone": zone }));
                json!({ "replicas": 1, "master_name": self.name, "down_after_ms": 2000,
                        "sentinels": listed.collect::<Vec<_>>() })
            }
            _ => json!({ "replicas": 1 }),
        };
        for (field, value) in [
            ("mode", json!(self.mode)),
            ("nodes", json!(data)),
            ("tls", tls),
            ("credentials", credentials),
        ] {
            spec[field] = value;
        }
        json!({ "name": self.name, "spec": spec, "plan": self.consent() })
    }

    /// The nodes define their users in the main config file alone.
    fn consent(&self) -> Value {
        let rewrites = (0..self.nodes.len()).map(|n| format!("rewrite:{}", self.address(n)));
        json!({ "accept_hazard": "write_pause", "accept": rewrites.collect::<Vec<_>>() })
    }

    async fn carry_out(&self, intent: Value) -> Result<Value, String> {
        let path = format!("/v1/topologies/{}/plans", self.name);
        let body = json!({ "intent": intent, "plan": self.consent() });
        self.ended(self.world.client.submit(&path, &body, Some(60)).await)
    }

    fn ended(&self, plan: Result<Value, reeve::client::ClientError>) -> Result<Value, String> {
        let plan = plan.map_err(|error| error.to_string())?;
        if plan["state"] == "succeeded" { Ok(plan) } else { Err(format!("{plan:#}")) }
    }

    /// Has Reeve leave the nodes alone: others may get their ports later.
    async fn forget(&self) -> Result<(), String> {
        let path = format!("/v1/topologies/{}", self.name);
        let failed = |error: reeve::client::ClientError| error.to_string();
        let tag = self.world.client.etag(&path).await.map_err(failed)?;
        self.world.client.delete(&path, tag.as_deref()).await.map_err(failed).map(drop)
    }

    /// Forgets the topology, and takes over what runs.
    async fn adopt(&self, authority: &Authority) -> Result<Value, String> {
        let failed = |error: reeve::client::ClientError| error.to_string();
        let _ = self.forget().await;
        let (tls, credentials) = self.access(authority);
        // The nodes call each other by addresses at which Reeve does not reach them.
        let all = self.configuration.forwarded || self.configuration.tls == Tls::Beside;
        let listed = if all { self.nodes.len() - 1 } else { 1 };
        let mut seeds: Vec<String> = (0..listed).map(|n| self.address(n)).collect();
        if !self.sentinels.is_empty() {
            seeds.retain(|_| all);
            let named = if all { self.sentinels.len() } else { 1 };
            seeds.extend(self.sentinels.iter().take(named).map(Redis::address));
        }
        let body =
            json!({ "name": self.name, "seeds": seeds, "tls": tls, "credentials": credentials });
        let adopted = self.world.client.post("/v1/adoptions", &body).await.map_err(failed)?;
        let nodes = adopted["spec"]["nodes"].as_array().unwrap().len();
        let wanted = self.nodes.len() - 1;
        if nodes == wanted {
            Ok(adopted)
        } else {
            Err(format!("{nodes} of {wanted} nodes: {adopted:#}"))
        }
    }

    async fn do_one(&self, deed: &str, authority: &Authority) -> Result<(), String> {
        match deed {
            "create" => {
                let body = self.body(authority);
                let made = self.world.client.create_topology(&body, Some(60)).await;
                self.ended(made).map(drop)
            }
            "adopt" => self.adopt(authority).await.map(drop),
            "repair has nothing to do" => {
                let path = format!("/v1/topologies/{}/plans/preview", self.name);
                let body = json!({ "intent": { "kind": "repair" } });
                let shown =
                    self.world.client.post(&path, &body).await.map_err(|e| e.to_string())?;
                if shown["steps"] == json!([]) {
                    Ok(())
                } else {
                    Err(format!("{:#}", shown["steps"]))
                }
            }
            "failover" => {
                let intent = match self.mode {
                    "cluster" => json!({ "kind": "failover", "shard": "0" }),
                    _ => json!({ "kind": "failover" }),
                };
                self.carry_out(intent).await.map(drop)
            }
            "add a replica" => {
                let node = self.listed(self.nodes.len() - 1);
                let shard = if self.mode == "cluster" { json!("0") } else { Value::Null };
                let intent = json!({ "kind": "add_replica", "shard": shard, "node": node });
                self.carry_out(intent).await.map(drop)
            }
            "remove a replica" => {
                let node = self.address(self.nodes.len() - 1);
                self.carry_out(json!({ "kind": "remove_replica", "node": node })).await.map(drop)
            }
            _ => {
                let moves = json!([{ "from": "0", "to": "1", "count": 500 }]);
                self.carry_out(json!({ "kind": "reshard", "moves": moves })).await.map(drop)
            }
        }
    }

    /// Waits until the topology is steady, or says why it is not.
    async fn calm(&self) -> Result<(), String> {
        let (path, began) = (format!("/v1/topologies/{}", self.name), Instant::now());
        loop {
            let topology = self.world.client.get(&path).await.map_err(|error| error.to_string())?;
            match topology["status"]["phase"].as_str() {
                Some("steady") => return Ok(()),
                _ if began.elapsed() < SOON => sleep(Duration::from_millis(200)).await,
                _ => return Err(format!("not steady afterwards: {:#}", topology["status"])),
            }
        }
    }

    /// What came of each deed: `yes`, or what it was answered.
    async fn outcomes(&self, authority: &Authority) -> BTreeMap<&'static str, String> {
        let mut outcomes: BTreeMap<&str, String> = BTreeMap::new();
        for deed in DEEDS.into_iter().filter(|deed| self.mode == "cluster" || *deed != "reshard") {
            let was_refused = |deed| outcomes.get(deed).is_some_and(|outcome| outcome == "refused");
            if deed == "remove a replica" && was_refused("add a replica") {
                continue;
            }
            let done = self.do_one(deed, authority).await;
            let outcome = match (&done, self.configuration.refused) {
                (Ok(()), _) => "yes".to_owned(),
                (Err(why), Some(refused)) if why.contains(refused) => "refused".to_owned(),
                (Err(why), _) => why.clone(),
            };
            let refused = outcome == "refused";
            outcomes.insert(deed, outcome);
            match done {
                // Nothing was touched, so that the next one can be tried.
                Err(_) if refused => continue,
                Err(_) => break,
                Ok(()) => {}
            }
            if let Err(why) = self.calm().await {
                outcomes.insert(deed, why);
                break;
            }
        }
        outcomes
    }
}

#[tokio::test]
async fn every_configuration_works_or_is_refused() {
    let world = World::new().await;
    let authority = Authority::new(world.folder.join("authority"));
    let own = authority.with_name("reeve", 100);
    let read = |path: &std::path::Path| fs::read_to_string(path).unwrap();
    let certificate = json!({ "ca": authority.pem(), "certificate": read(&own.certificate), "key": read(&own.key) });
    let own = (0..7).map(|n| json!({ "name": format!("own-{n}"), "password": format!("own-{n}") }));
    let shared = [
        json!({ "name": "reeve-tls", "tls": certificate }),
        json!({ "name": "narrow", "username": "reeve", "password": "narrow" }),
        json!({ "name": "shared", "username": "shared", "password": "shared" }),
        json!({ "name": "renamed", "password": "shared", "commands": { "CONFIG": "c0nf1g" } }),
    ];
    for credential in shared.into_iter().chain(own) {
        world.client.post("/v1/credentials", &credential).await.unwrap();
    }
    // The soak has them all.
    let whole = repeats() > 3;
    let configurations = configurations();
    let cases = configurations.iter().enumerate().flat_map(|(number, configuration)| {
        let modes = MODES.into_iter().enumerate();
        let modes = modes.filter(move |(mode, _)| whole || *mode == number % MODES.len());
        modes.map(move |(_, mode)| (number, configuration, mode))
    });
    let tried: Vec<_> = stream::iter(cases)
        .map(|(number, configuration, mode)| {
            let (world, authority) = (&world, &authority);
            async move {
                let place = Place::start(world, authority, configuration, mode, number).await;
                let outcomes = place.outcomes(authority).await;
                // Where it was not even created there is nothing to forget.
                let _ = place.forget().await;
                (number, mode, outcomes)
            }
        })
        .buffer_unordered(SIDE_BY_SIDE)
        .collect()
        .await;
    let names: Vec<&str> = configurations.iter().map(|c| c.name.as_str()).collect();
    let names = &names;
    let wrong: Vec<String> = tried
        .iter()
        .flat_map(|(number, mode, outcomes)| {
            let odd = outcomes
                .iter()
                .filter(|(_, outcome)| !["yes", "refused"].contains(&outcome.as_str()));
            odd.map(move |(deed, outcome)| {
                format!("{} as {mode}: {deed}: {outcome}", names[*number])
            })
        })
        .collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
    if whole {
        keep_list(&configurations, &tried);
    }
}

type Tried = (usize, &'static str, BTreeMap<&'static str, String>);

/// The list has a line for each configuration, which names the deeds that are refused, and in which modes.
fn keep_list(configurations: &[Configuration], tried: &[Tried]) {
    let mut list = String::new();
    for (number, configuration) in configurations.iter().enumerate() {
        let refusal = |deed: &str| {
            let refuses = |mode: &&str| {
                let found = tried.iter().find(|(n, m, _)| (*n, m) == (number, mode));
                found.and_then(|(_, _, outcomes)| outcomes.get(deed)).is_some_and(|o| o != "yes")
            };
            let modes: Vec<&str> = MODES.into_iter().filter(refuses).collect();
            (!modes.is_empty()).then(|| format!("; refused: {deed} ({})", modes.join(", ")))
        };
        let refusals: String = DEEDS.into_iter().filter_map(refusal).collect();
        list += &format!("- {}{refusals}\n", configuration.name);
    }
    let page = repository().join("docs/adoption.md");
    let text = fs::read_to_string(&page).unwrap();
    let (start, end) = ("<!-- tried -->\n", "<!-- end -->");
    let (before, rest) = text.split_once(start).unwrap();
    let (now, after) = rest.split_once(end).unwrap();
    if std::env::var_os("REEVE_TEST_WRITE").is_some() {
        fs::write(&page, format!("{before}{start}{list}{end}{after}")).unwrap();
    } else {
        assert_eq!(now, list, "docs/adoption.md is out of date: run this with REEVE_TEST_WRITE=1");
    }
}
