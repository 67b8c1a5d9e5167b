//! The command line as people and scripts use it, on real servers: what they read, in terminals of two widths and
//! in a pipe, and the exit status that scripts see.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::process::Command;
use std::time::Duration;

use reeve::servers::Signal;
use serde_json::{Value, json};

use crate::cli_commands;
use crate::support::person::{Person, REEVE, Said, plain};
use crate::support::watched::Watched;
use crate::support::world::{World, redis_cli};
use crate::support::{until, until_so};

const SOON: Duration = Duration::from_secs(20);

/// A cluster from its file to a failover, a replaced node, and what was forgotten to be written down.
#[tokio::test(flavor = "multi_thread")]
async fn a_cluster_is_created_watched_and_mended_from_a_shell() {
    let mut world = World::with_cluster_nodes(7, &[("cluster-node-timeout", "2000")]).await;
    let person = Person::of(&world);
    let nodes = world.addresses();

    person.runs(&["ls"]).ends(0).tells(&["reeve apply -f FILE"]);
    let mut body = world.cluster("orders", 3, 1);
    body["spec"]["nodes"].as_array_mut().unwrap().truncate(6);
    body["labels"] = json!({ "team": "shop" });
    person.writes("orders.json", &body.to_string());
    person.runs(&["diff", "-f", "orders.json"]).ends(2).tells(&["orders: new"]);
    // Nobody agreed yet.
    person.runs(&["apply", "-f", "orders.json"]).ends(3).tells(&["0-5460", "members", "--yes"]);
    person.runs(&["apply", "-f", "orders.json", "--yes", "--dry-run"]).ends(0);
    person.runs(&["status", "orders"]).ends(1).tells(&["not_found"]);
    person
        .runs(&["apply", "-f", "orders.json", "--yes"])
        .ends(0)
        .tells(&["Assign slots 0-5460", "Done."]);
    let said = async || person.runs(&["status", "orders", "-o", "jsonpath=$.status.phase"]);
    until_so("it is steady", SOON, said, |now| now.out == "steady\n").await;

    reads_well(&person);
    files_come_back(&person);
    cli_commands::are_shown_first(&person, &nodes[6]);
    cli_commands::need_no_deployment(&person);

    let primary =
        person.runs(&["status", "orders", "-o", "jsonpath=$.status.shards[0].primary"]).ends(0).out;
    person.runs(&["survives", "orders"]).ends(0).tells(&["any node", "yes"]);
    person
        .runs(&["survives", "orders", "--without", "zone=a"])
        .ends(0)
        .tells(&["orders serves on"]);
    person.runs(&["failover", "orders", "--shard", "0", "--yes"]).ends(0).tells(&["Done."]);
    let now =
        person.runs(&["status", "orders", "-o", "jsonpath=$.status.shards[0].primary"]).ends(0).out;
    assert_ne!(primary, now);
    person.runs(&["incident", "orders"]).ends(0).tells(&[
        "failover by a plan",
        primary.trim(),
        now.trim(),
    ]);
    person.runs(&["log", "orders"]).ends(0).tells(&[
        "plan.succeeded",
        "failover.completed",
        "took over from",
    ]);
    person.runs(&["plans", "orders"]).ends(0).tells(&["create", "failover", "succeeded"]);

    // The night: a replica dies, and somebody replaces it without writing that down.
    let dead = person
        .runs(&["status", "orders", "-o", "jsonpath=$.status.shards[1].replicas[0].address"])
        .out;
    let dead = dead.trim();
    let number = nodes.iter().position(|node| node == dead).unwrap();
    world.nodes[number].signal(Signal::KILL).unwrap();
    let with = format!("{}=c", nodes[6]);
    until("its death is told", SOON, async || {
        let said = person.runs(&["status", "orders"]);
        let told = format!("reeve replace orders {dead} --with HOST:PORT");
        if said.out.contains("DOWN") && said.out.contains(&told) { Ok(()) } else { Err(said.out) }
    })
    .await;
    until("it is diagnosed", SOON, async || {
        let said = person.runs(&["fix", "orders"]).ends(0);
        let is_told = said.out.contains(&format!("warning: {dead} does not answer"));
        if is_told { Ok(()) } else { Err(said.out) }
    })
    .await;
    person.runs(&["ls", "--not", "steady"]).ends(0).tells(&["DEGRADED", "warning"]);
    person.runs(&["fix", "orders"]).ends(0).tells(&["1. warning", dead, "remedy:"]);
    person.runs(&["replace", "orders", dead, "--with", &with, "--yes"]).ends(0).tells(&["Done."]);
    let refused = person.runs(&["apply", "-f", "orders.yaml", "--yes"]).ends(3);
    refused.tells(&["version 4", &nodes[6], &format!("- nodes: {{address: {dead}"), "--overwrite"]);
    let kept = person.runs(&["status", "orders", "-o", "jsonpath=$.spec.nodes[*].address"]).out;
    assert!(kept.contains(&nodes[6]) && !kept.contains(dead), "{kept}");
}

/// What people read is as wide as their terminal, has colours there alone, and whole lines in a pipe.
fn reads_well(person: &Person) {
    for columns in [80, 160] {
        for words in [
            "ls",
            "status orders",
            "status orders -o wide",
            "nodes",
            "plans",
            "log orders --last 1h",
        ] {
            let said = person.types(columns, words).ends(0);
            let is_log = words.starts_with("log");
            let too_long = |line: &&str| line.chars().count() > usize::from(columns);
            let text = plain(&said.out);
            assert_eq!(text.lines().find(too_long).filter(|_| !is_log), None, "{words}: {text}");
        }
        let status = person.types(columns, "status orders").ends(0);
        assert!(status.out.contains("\u{1b}["), "no colours: {}", status.out);
        let text = plain(&status.out);
        assert!(text.starts_with("orders  steady\nshard  slots"), "{text}");
        assert!(text.contains("\n0      0-5460"), "{text}");
    }
    let piped = person.runs(&["status", "orders"]).ends(0);
    assert!(!piped.out.contains('\u{1b}'), "{}", piped.out);
    assert_eq!(piped.out.lines().count(), 5, "{}", piped.out);
}

/// What `get` writes is no change, and a change of the file is one.
fn files_come_back(person: &Person) {
    let file = person.runs(&["get", "orders"]).ends(0).out;
    person.writes("orders.yaml", &format!("# kept in git\n{file}"));
    person.runs(&["diff", "-f", "orders.yaml"]).ends(0).tells(&["orders: as in the file"]);
    person.runs(&["apply", "-f", "orders.yaml"]).ends(0).tells(&["orders: as in the file"]);
    person.edits("orders.yaml", "  shards: 3\n", "  shards: 3\n  settings: {maxmemory: 100mb}\n");
    person.edits("orders.yaml", "team: shop", "team: store");
    let said = person.runs(&["diff", "-f", "orders.yaml"]).ends(2);
    said.tells(&["2 differences", "+ settings.maxmemory: 100mb", "~ labels.team: shop → store"]);
    a_proposal_changes_nothing(person);
    person.runs(&["apply", "-f", "orders.yaml", "--yes", "--overwrite"]).ends(0).tells(&["Done."]);
    person.writes("wrong.txt", &file.replace("shards: 3", "shard: 3"));
    person.runs(&["diff", "-f", "wrong.txt"]).ends(1).tells(&["orders: ", "`shard`"]);
    person.runs(&["diff", "-f", "."]).ends(64).tells(&["twice"]);
    person.runs(&["diff", "-f", "orders.yaml"]).ends(0);
    person.runs(&["ls", "--label", "team=store"]).ends(0).tells(&["orders"]);
}

/// Neither the labels, nor what counts as the last `apply`.
fn a_proposal_changes_nothing(person: &Person) {
    let said = person.runs(&["apply", "-f", "orders.yaml", "--yes", "--propose"]).ends(0);
    said.tells(&["nothing was changed", "Labels cannot be proposed"]);
    person.runs(&["ls", "--label", "team=shop"]).ends(0).tells(&["orders"]);
    person.runs(&["set", "orders", "timeout=300", "--yes"]).ends(0);
    person
        .runs(&["apply", "-f", "orders.yaml", "--yes"])
        .ends(3)
        .tells(&["timeout", "--overwrite"]);
}

/// Files of the other modes, and of a deployment that was taken over, come back as no change, too.
#[tokio::test(flavor = "multi_thread")]
async fn long_files_of_each_mode_come_back_as_no_change() {
    let receivers = [("REEVE_WEBHOOK_ALLOW_CIDRS", "127.0.0.0/8")];
    let watched = Watched::start_with(&receivers, 2, 3).await;
    watched.create().await;
    let sentinel = watched.sentinels[2].address();
    let mut world = watched.world;
    world.add_lone_nodes(2, &[]).await;
    world.create(&world.replication("cache", 2..4)).await;
    let mut person = Person::of(&world);
    let unchanged = |person: &Person| {
        let files = person.runs(&["get"]).ends(0).out;
        person.writes("all.yaml", &files);
        let said = person.runs(&["apply", "-f", "all.yaml"]).ends(0);
        said.tells(&["orders: as in the file", "cache: as in the file"]);
        assert_eq!(person.runs(&["diff", "-f", "all.yaml"]).ends(0).out.lines().count(), 2);
    };
    unchanged(&person);
    person.says("status orders").ends(0).tells(&["sentinels:", &sentinel]);
    person
        .says(&format!("remove-sentinel orders {sentinel} --dry-run"))
        .ends(0)
        .tells(&[&sentinel]);

    person.runs(&["forget", "cache"]).ends(3).tells(&["--yes"]);
    person.runs(&["forget", "cache", "--yes"]).ends(0).tells(&["reeve adopt cache"]);
    let seed = world.nodes[2].address();
    person.runs(&["adopt", "cache", &seed]).ends(3).tells(&[&world.nodes[3].address(), "--yes"]);
    person.runs(&["adopt", "cache", &seed, "--yes"]).ends(0).tells(&["reeve status cache"]);
    unchanged(&person);

    cli_commands::plans_are_steered(&person);
    cli_commands::secrets_are_kept(&person).await;
    logs_in(&world);
    asks_what_is_lost(&person);
    cli_commands::speaks_tls(&mut person, &world).await;
}

/// A token is kept in a file that nobody else can read, and wrong usage has its own exit status.
fn logs_in(world: &World) {
    let mut person = Person::of(world);
    let (url, token) = (world.server.url(), world.server.token().to_owned());
    person.variables.clear();
    person.runs(&["ls"]).ends(64).tells(&["reeve login"]);
    person.writes("token", &token);
    let mut login = person.command(REEVE);
    let token_file = fs::File::open(person.home.join("token")).unwrap();
    let said = Said::of(&login.args(["login", &url]).stdin(token_file).output().unwrap()).ends(0);
    said.tells(&["admin", &url]);
    let profiles = person.home.join(".config/reeve/profiles.toml");
    assert_eq!(fs::metadata(&profiles).unwrap().permissions().mode() & 0o777, 0o600);
    person.runs(&["ls"]).ends(0).tells(&["orders"]);
    person.runs(&["failover"]).ends(64).tells(&["Usage"]);
    person.runs(&["delete", "orders"]).ends(64).tells(&["reeve forget", "reeve dissolve"]);
    person.runs(&["status", ""]).ends(64);
    person.runs(&["health", "--nonsense"]).ends(64);
    // What a shell asks for when somebody presses Tab.
    person.set("REEVE_COMPLETE", "fish");
    person.runs(&["--", "reeve", "status", ""]).ends(0).tells(&["orders", "cache"]);
    person.variables.clear();
    person.runs(&["logout"]).ends(0);
    assert!(!fs::read_to_string(&profiles).unwrap().contains(&token));
}

/// Whoever dissolves a topology accepts each loss by its id.
fn asks_what_is_lost(person: &Person) {
    let nodes = person.runs(&["nodes", "cache", "-o", "json"]).ends(0).out;
    let nodes: Value = serde_json::from_str(&nodes).unwrap();
    let primary =
        nodes.as_array().unwrap().iter().find(|n| n["report"]["role"] == "primary").unwrap();
    let address = primary["address"].as_str().unwrap().to_owned();
    let port = address.rsplit_once(':').unwrap().1.parse().unwrap();
    assert_eq!(redis_cli(port, &["SET", "key", "value"]), "OK");
    let said = person.runs(&["dissolve", "cache", "--yes"]).ends(3);
    let flush = format!("flush:{address}");
    said.tells(&["nothing was changed", &flush]);
    let options = said.err.split("add: ").nth(1).unwrap().trim().to_owned();
    // It holds its flush back, so that the plan waits and can be paused.
    assert_eq!(redis_cli(port, &["CLIENT", "PAUSE", "600000", "WRITE"]), "OK");
    person.says(&format!("dissolve cache {options} --no-wait")).ends(0).tells(&["reeve watch"]);
    person.says("pause cache").ends(0).tells(&["reeve resume"]);
    person.says("watch cache").ends(4).tells(&["is paused", "reeve resume"]);
    assert_eq!(redis_cli(port, &["CLIENT", "UNPAUSE"]), "OK");
    person.says("resume cache").ends(0).tells(&["Done."]);
    person.runs(&["status", "cache"]).ends(1);
}

#[test]
fn every_intent_has_its_command_and_every_command_its_example() {
    let help = |words: &[&str]| {
        let mut help = Command::new(REEVE);
        let output = help.args(words).arg("--help").env("COLUMNS", "80").output().unwrap();
        assert!(output.status.success(), "{words:?}");
        let help = String::from_utf8(output.stdout).unwrap();
        assert_eq!(help.lines().find(|line| line.chars().count() > 80), None, "{words:?}");
        help
    };
    let all = help(&[]);
    let document: Value =
        serde_json::from_slice(&Command::new(REEVE).arg("openapi").output().unwrap().stdout)
            .unwrap();
    let kinds = document["components"]["schemas"]["Intent"]["discriminator"]["mapping"].clone();
    for kind in kinds.as_object().unwrap().keys() {
        let command = match kind.as_str() {
            "create" | "replace_spec" => "apply".to_owned(),
            "replace_node" => "replace".to_owned(),
            "apply_settings" => "set".to_owned(),
            "cut_over" => "cutover".to_owned(),
            kind => kind.replace('_', "-"),
        };
        assert!(all.lines().any(|line| line.trim().starts_with(&format!("{command} "))), "{kind}");
    }
    let released = [
        "serve",
        "migrate",
        "rotate-secret-key",
        "revoke-tokens",
        "openapi",
        "health",
        "demo",
        "help",
    ];
    let commands = all.lines().filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
    let commands: Vec<&str> = commands.filter(|c| !c.is_empty() && !released.contains(c)).collect();
    assert!(commands.len() > 40, "{commands:?}");
    for command in commands {
        let help = help(&[command]);
        assert!(help.contains(&format!("reeve {command}")), "{command} has no example:\n{help}");
    }
}
