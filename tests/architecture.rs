//! Holds the code to its floors: what each may import, and that no files import each other in a circle.
//! What the crates may know of each other, and which libraries, is up to their `Cargo.toml`.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

/// The folders of the product's code, each with the path by which `src/` names it.
const ROOTS: &[(&str, &str)] =
    &[("src", ""), ("crates/domain/src", "domain"), ("crates/fleet/src", "fleet")];

/// A layer of `src/`, and the modules that it may name.
const MAY_IMPORT: &[(&str, &[&str])] = &[
    ("clock", &[]),
    ("settings", &["domain"]),
    ("telemetry", &["settings"]),
    ("shutdown", &[]),
    ("store", &["store", "domain", "clock"]),
    ("engine", &["engine", "domain", "fleet", "store", "clock"]),
    ("sockets", &["sockets"]),
    ("backups", &["backups", "domain", "fleet", "store", "engine", "clock"]),
    ("sources", &["sources", "backups", "domain", "fleet", "store", "engine", "clock"]),
    ("pools", &["pools", "domain", "fleet", "store", "engine", "clock"]),
    ("http", &["http", "backups", "pools", "domain", "store", "engine", "clock", "sockets"]),
    ("discovery", &["discovery", "domain", "fleet", "store", "engine", "clock", "sockets"]),
    ("client", &["client", "domain"]),
    ("servers", &["servers", "settings"]),
    ("demo", &["demo", "client", "domain", "clock", "servers"]),
    ("cli", &["cli", "client", "domain", "clock"]),
    ("upkeep", &["upkeep", "settings", "clock", "sockets", "domain", "fleet", "store"]),
    (
        "app",
        &[
            "settings",
            "telemetry",
            "shutdown",
            "clock",
            "domain",
            "fleet",
            "store",
            "engine",
            "backups",
            "pools",
            "sources",
            "http",
            "discovery",
            "sockets",
            "servers",
        ],
    ),
    ("lib", &[]),
    ("main", &["app", "cli", "demo", "http", "settings", "store", "client", "upkeep"]),
    ("bin", &["servers", "client", "domain", "clock", "discovery", "sockets"]),
];

/// The floors of the domain, from the ground up: each imports only floors below it.
const DOMAIN_FLOORS: &[&str] = &[
    "model",
    "observed",
    "losses",
    "backups",
    "sources",
    "placement",
    "survivability",
    "steps",
    "safety_copies",
    "execution",
    "gate",
    "planner",
    "operations",
    "preview",
    "diagnosis",
    "decisions",
    "incidents",
    "event_text",
    "webhooks",
    "files",
    "advice",
    "pools",
    "plan_record",
    "plan_waits",
    "admission",
    "finished_resets",
    "rollouts",
];

/// What the pure core must not name of the libraries that it has: I/O, a clock or randomness.
const IMPURE: &[&str] = &[
    "std::fs",
    "std::io",
    "std::net::Tcp",
    "std::net::Udp",
    "std::time::SystemTime",
    "std::time::Instant",
    "Instant::now",
    "std::env",
    "std::process",
    "std::thread",
    "use std::{",
    "Utc::now",
    "Local::now",
    "now_v7",
    "new_v4",
    "async fn",
];

/// The parts of the engine that go by the machine's time instead of the engine's clock.
const IN_REAL_TIME: &[&str] = &[
    // A lease runs out by the database's clock.
    "leases.rs",
    "keeper/assignment.rs",
    "keeper/active_plan.rs",
    // These decide nothing about nodes.
    "audit.rs",
    "events",
    "history.rs",
    "openid",
    "retention.rs",
    // These listen or measure beside other work, for which simulated time must not run away.
    "keeper/executors/move_slots/slots.rs",
    "keeper/rehearsal.rs",
    "requests/adopt.rs",
    "rollouts/latency.rs",
    "watch/primary_connections.rs",
    "watch/sentinel_events.rs",
];

/// What the tests of the domain may name all the same: a clock, to see that something is fast enough.
const TIMING: &[&str] = &["std::time::Instant", "Instant::now"];

fn sources(folder: &Path) -> Vec<PathBuf> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            files.extend(sources(&path));
        } else if path.extension().is_some_and(|e| e == "rs") {
            files.push(path);
        }
    }
    files
}

fn checkout() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

fn all_sources() -> Vec<PathBuf> {
    ROOTS.iter().flat_map(|(root, _)| sources(&checkout().join(root))).collect()
}

/// Where a file would lie in `src/` if all were one crate, and the module that is `crate` to it.
fn place(file: &Path) -> (PathBuf, &'static str) {
    let below = |&(root, name): &(&str, &'static str)| {
        Some((Path::new(name).join(file.strip_prefix(checkout().join(root)).ok()?), name))
    };
    ROOTS.iter().find_map(below).unwrap()
}

/// The layer that a file belongs to: its first folder, or its own name.
fn layer(file: &Path) -> String {
    let inside = place(file).0;
    let first = inside.components().next().unwrap().as_os_str().to_str().unwrap();
    first.trim_end_matches(".rs").to_owned()
}

/// The code of a file without its comments, so that prose may name what it likes.
fn code(file: &Path) -> String {
    let text = fs::read_to_string(file).unwrap();
    let lines = text.lines().map(|l| l.split("//").next().unwrap_or_default());
    lines.collect::<Vec<_>>().join("\n")
}

/// The code without the tests at its end.
fn without_tests(code: &str) -> &str {
    code.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default()
}

/// Whether it is `tests.rs`, or below its folder.
fn is_of_tests(file: &Path) -> bool {
    let inside = place(file).0;
    inside.iter().any(|part| part == "tests" || part == "tests.rs")
}

/// The top-level modules of this crate that the code names.
fn imports(code: &str) -> BTreeSet<String> {
    let word = |rest: &str| {
        rest.chars().take_while(|c| c.is_ascii_alphanumeric() || *c == '_').collect::<String>()
    };
    let mut found = BTreeSet::new();
    let code = code.replace("reeve_domain::", "crate::domain::");
    let code = code.replace("reeve_fleet::", "crate::fleet::");
    for marker in ["crate::", "reeve::"] {
        for (at, _) in code.match_indices(marker) {
            let rest = &code[at + marker.len()..];
            match rest.strip_prefix('{') {
                None => {
                    found.insert(word(rest));
                }
                Some(list) => {
                    let list = list.split('}').next().unwrap_or_default();
                    found.extend(list.split(',').map(|part| word(part.trim())));
                }
            }
        }
    }
    found.retain(|m| !m.is_empty() && m.chars().next().is_some_and(char::is_lowercase));
    found
}

#[test]
fn layers_import_only_what_the_table_allows() {
    let mut wrong = Vec::new();
    for file in sources(&checkout().join("src")) {
        let layer = layer(&file);
        let row = MAY_IMPORT.iter().find(|(l, _)| *l == layer);
        let Some((_, allowed)) = row else {
            wrong.push(format!("{} is in no layer of the table", file.display()));
            continue;
        };
        for module in imports(&code(&file)) {
            if !allowed.contains(&module.as_str()) {
                wrong.push(format!("{} imports crate::{module}", file.display()));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// The module of a file, such as `domain::model::node`.
fn module(file: &Path) -> String {
    let inside = place(file).0.with_extension("");
    let parts = inside.iter().map(|part| part.to_str().unwrap());
    parts.filter(|part| !matches!(*part, "mod" | "lib")).collect::<Vec<_>>().join("::")
}

/// Every path of this crate that the code names, absolute and without `crate`. Lists in braces are
/// written out.
fn paths(code: &str, module: &str) -> Vec<String> {
    let path_char = |c: char| c.is_ascii_alphanumeric() || c == '_' || c == ':';
    let absolute = |path: &str| {
        let mut base: Vec<&str> = module.split("::").filter(|part| !part.is_empty()).collect();
        let mut rest: Vec<&str> = path.split("::").collect();
        match rest[0] {
            "crate" => base.clear(),
            "self" => {}
            _ => {
                while rest.first() == Some(&"super") {
                    base.pop();
                    rest.remove(0);
                }
                return base.into_iter().chain(rest).collect::<Vec<_>>().join("::");
            }
        }
        base.into_iter().chain(rest.into_iter().skip(1)).collect::<Vec<_>>().join("::")
    };
    let mut found = Vec::new();
    for start in ["crate::", "super::", "self::"] {
        for (at, _) in code.match_indices(start) {
            if code[..at].ends_with(path_char) {
                continue;
            }
            let rest = &code[at..];
            let end = rest.find(|c| !path_char(c)).unwrap_or(rest.len());
            let path = rest[..end].trim_end_matches("::");
            match rest[end..].strip_prefix('{').filter(|_| rest[..end].ends_with("::")) {
                None => found.push(absolute(path)),
                Some(list) => {
                    for name in names(list) {
                        found.push(absolute(&format!("{path}::{name}")));
                    }
                }
            }
        }
    }
    found
}

/// The paths in a list such as `a, b::{c, d}}`, up to the brace that ends it.
fn names(list: &str) -> Vec<String> {
    let (mut found, mut prefixes, mut word) = (Vec::new(), vec![String::new()], String::new());
    for c in list.chars() {
        match c {
            '{' => {
                let prefix = format!("{}{word}", prefixes.last().unwrap());
                prefixes.push(prefix);
                word.clear();
            }
            ',' | '}' => {
                if !word.is_empty() {
                    found.push(format!("{}{word}", prefixes.last().unwrap()));
                    word.clear();
                }
                if c == '}' {
                    prefixes.pop();
                    if prefixes.is_empty() {
                        break;
                    }
                }
            }
            c if c.is_whitespace() => {}
            c => word.push(c),
        }
    }
    found
}

/// Which files import which, tests left out. A parent that names its child's items imports it; a line
/// `mod child;` alone does not count.
fn imports_between_files() -> BTreeMap<String, BTreeSet<String>> {
    let files: Vec<PathBuf> = all_sources().into_iter().filter(|f| !is_of_tests(f)).collect();
    let files = files.iter().filter(|file| layer(file) != "bin" && layer(file) != "main");
    let as_in_one_crate = |file: &Path| match place(file).1 {
        "" => without_tests(&code(file)).to_owned(),
        root => without_tests(&code(file)).replace("crate::", &format!("crate::{root}::")),
    };
    let codes: BTreeMap<String, String> =
        files.map(|file| (module(file), as_in_one_crate(file))).collect();
    let holder = |path: &str| {
        let mut path = path;
        loop {
            if codes.contains_key(path) {
                return Some(path.to_owned());
            }
            path = path.rsplit_once("::")?.0;
        }
    };
    let imported = |(module, code): (&String, &String)| {
        let mut imported: BTreeSet<String> =
            paths(code, module).iter().filter_map(|path| holder(path)).collect();
        let children = codes.keys().filter(|other| {
            other
                .rsplit_once("::")
                .is_some_and(|(parent, name)| parent == module && names_child(code, name))
        });
        imported.extend(children.cloned());
        imported.remove(module);
        (module.clone(), imported)
    };
    codes.iter().map(imported).collect()
}

/// Whether code says `child::something` of its child without an import.
fn names_child(code: &str, child: &str) -> bool {
    let path = format!("{child}::");
    let mut places = code.match_indices(&path);
    places.any(|(at, _)| !code[..at].ends_with(|c: char| c.is_alphanumeric() || "_:.".contains(c)))
}

/// The files that can reach each other by imports, as sorted lists of more than one.
fn circles(imports: &BTreeMap<String, BTreeSet<String>>) -> BTreeSet<Vec<String>> {
    let reached_from = |start: &String| {
        let (mut reached, mut left) = (BTreeSet::new(), vec![start]);
        while let Some(at) = left.pop() {
            for next in imports.get(at).into_iter().flatten() {
                if reached.insert(next.clone()) {
                    left.push(next);
                }
            }
        }
        reached
    };
    let reach: BTreeMap<&String, BTreeSet<String>> =
        imports.keys().map(|file| (file, reached_from(file))).collect();
    let circle = |file: &&String| {
        let others = reach[*file].iter().filter(|other| reach[other].contains(*file));
        let circle: Vec<String> = others.cloned().collect();
        (circle.len() > 1).then_some(circle)
    };
    imports.keys().filter_map(|file| circle(&file)).collect()
}

#[test]
fn no_files_import_each_other_in_a_circle() {
    let circles = circles(&imports_between_files());
    assert!(circles.is_empty(), "move what they share one floor down: {circles:#?}");
}

#[test]
fn each_floor_of_the_domain_imports_only_those_below() {
    let floor = |module: &str| {
        let name = module.strip_prefix("domain::")?.split("::").next()?;
        DOMAIN_FLOORS.iter().position(|floor| *floor == name)
    };
    let (mut wrong, imports) = (Vec::new(), imports_between_files());
    assert!(imports["domain::plan_record"].iter().any(|other| floor(other) == Some(0)));
    for (file, imported) in imports {
        let inside = file.starts_with("domain::");
        assert!(!inside || floor(&file).is_some(), "{file} is on no floor of the domain");
        let above = |other: &&String| floor(other) > floor(&file);
        let above = imported.iter().filter(|other| inside && above(other));
        wrong.extend(above.map(|other| format!("{file} imports {other}")));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn the_domain_is_pure() {
    let mut wrong = Vec::new();
    for file in sources(&checkout().join("crates/domain/src")) {
        let code = code(&file);
        let lives = if is_of_tests(&file) { "" } else { without_tests(&code) };
        let tests = &code[lives.len()..];
        let named = IMPURE.iter().filter(|word| {
            lives.contains(*word) || (tests.contains(*word) && !TIMING.contains(word))
        });
        wrong.extend(named.map(|word| format!("{}: {word}", file.display())));
        // A file is of tests by its name only where no build but that of tests has it.
        for (at, _) in code.match_indices("mod tests;") {
            if !code[..at].trim_end().ends_with("#[cfg(test)]") {
                wrong.push(format!("{}: mod tests; without #[cfg(test)]", file.display()));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// Else a keeper could not be stepped through the time of simulated servers.
#[test]
fn the_engine_takes_the_time_from_its_clock() {
    let (engine, mut wrong) = (checkout().join("src/engine"), Vec::new());
    let is_exempt = |file: &Path| IN_REAL_TIME.iter().any(|it| file.starts_with(engine.join(it)));
    for file in sources(&engine).iter().filter(|file| !is_exempt(file)) {
        let code = without_tests(&code(file)).replace(".sleep(", "");
        let words = [
            "Instant::now",
            ".elapsed()",
            "clock::now",
            "clock::jitter",
            "sleep",
            "time::interval",
        ];
        let named = words.iter().filter(|word| code.contains(*word));
        wrong.extend(named.map(|word| format!("{}: {word}", file.display())));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// The OpenAPI document silently keeps only one of two schemas with the same name.
#[test]
fn no_two_types_have_the_same_name_in_the_api() {
    let mut files_by_name: BTreeMap<String, Vec<PathBuf>> = BTreeMap::new();
    for file in all_sources() {
        let code = code(&file);
        for derived in code.split("#[derive(").skip(1) {
            let (traits, rest) = derived.split_once(")]").unwrap();
            if !traits.contains("ToSchema") {
                continue;
            }
            let words = rest.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
            let name = words.skip_while(|word| !["as", "struct", "enum"].contains(word)).nth(1);
            files_by_name.entry(name.unwrap().to_owned()).or_default().push(file.clone());
        }
    }
    assert!(files_by_name.contains_key("Topology"));
    files_by_name.retain(|_, files| files.len() > 1);
    assert!(files_by_name.is_empty(), "{files_by_name:#?}");
}

#[test]
fn sql_is_in_the_store_alone_and_commands_to_nodes_leave_from_one_place() {
    let mut wrong = Vec::new();
    for file in all_sources() {
        let (layer, code) = (layer(&file), code(&file));
        let code = without_tests(&code);
        if layer != "store" && code.contains("sqlx::query") {
            wrong.push(format!("{} has SQL", file.display()));
        }
        let senders = ["executors/commands.rs", "plan_execution/erasure.rs"];
        let applies = senders.iter().any(|sender| file.ends_with(sender)) || layer == "fleet";
        if !applies && code.contains("fleet.send(") {
            wrong.push(format!("{} sends commands", file.display()));
        }
        // Pipelines and client connections can write too. These files only read with them.
        let readers = [
            "pools/passwords.rs",
            "requests/adopt.rs",
            "requests/slot_survey.rs",
            "rollouts/latency.rs",
        ];
        let may_connect = layer == "fleet"
            || file.starts_with(checkout().join("src/engine/keeper"))
            // It is for nodes that no topology has.
            || file.ends_with("pools/session.rs")
            || readers.iter().any(|reader| file.ends_with(reader));
        if !may_connect
            && ["fleet.pipeline(", "fleet.open_client("].iter().any(|it| code.contains(it))
        {
            wrong.push(format!("{} could change nodes", file.display()));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn one_module_builds_the_hazards_of_data_loss_and_only_tests_pass_the_gate_by_hand() {
    let mut wrong = Vec::new();
    for file in all_sources().iter().filter(|file| !is_of_tests(file)) {
        let is_in = |folder: &str| file.starts_with(checkout().join(folder));
        let code = code(file);
        let code = without_tests(&code);
        let may_name_loss = is_in("crates/domain/src/losses") || file.ends_with("model/hazard.rs");
        if !may_name_loss && code.contains("DataLoss") {
            wrong.push(format!("{} judges a loss itself", file.display()));
        }
        if ["NodeCommand::by_hand", "Permit::for_tests"].iter().any(|it| code.contains(it)) {
            wrong.push(format!("{} goes around the gate", file.display()));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn each_code_with_which_a_plan_can_fail_has_a_page() {
    let literal = |text: &str| Some(text.split('"').nth(1)?.to_owned());
    let mut codes = BTreeSet::new();
    for file in
        sources(&checkout().join("crates/domain/src")).iter().filter(|file| !is_of_tests(file))
    {
        let code = code(file);
        let code = without_tests(&code);
        // The code is the first text in each of these.
        for start in [" blocked(", "Blocker {"] {
            let firsts = code.split(start).skip(1).filter_map(|rest| literal(rest.get(..160)?));
            codes.extend(firsts);
        }
        if file.ends_with("model/fault.rs") {
            codes.extend(code.lines().filter(|l| l.starts_with("pub const")).filter_map(literal));
        }
    }
    codes.retain(|code| code.chars().all(|c| c.is_ascii_lowercase() || c == '_'));
    assert!(codes.len() > 30, "{codes:?}");
    codes.retain(|code| !checkout().join(format!("docs/errors/{code}.md")).exists());
    assert_eq!(codes, BTreeSet::new());
}

#[test]
fn circles_are_seen() {
    let imports = |pairs: &[(&str, &[&str])]| {
        let row = |(file, others): &(&str, &[&str])| {
            ((*file).to_owned(), others.iter().map(|other| (*other).to_owned()).collect())
        };
        pairs.iter().map(row).collect::<BTreeMap<String, BTreeSet<String>>>()
    };
    let tree = imports(&[("a", &["b", "c"]), ("b", &["c"]), ("c", &[])]);
    assert!(circles(&tree).is_empty());
    let ring = imports(&[("a", &["b"]), ("b", &["c"]), ("c", &["a"]), ("d", &["a"])]);
    assert_eq!(circles(&ring), [vec!["a".to_owned(), "b".to_owned(), "c".to_owned()]].into());
    let code = "use super::b::{self, c::{D, E}}; let x = crate::f::g(); use self::h;";
    let seen = paths(code, "m::a");
    for path in ["m::b::self", "m::b::c::D", "m::b::c::E", "f::g", "m::a::h"] {
        assert!(seen.iter().any(|found| found == path), "{path} in {seen:?}");
    }
}

#[test]
fn the_test_sees_what_it_looks_for() {
    let seen =
        imports("use crate::fleet::Fleet; let x = crate::store::Y; use crate::{http, app::Z};");
    assert_eq!(seen, ["app", "fleet", "http", "store"].map(str::to_owned).into());
}

/// Whether a line compares a number of keys with anything but zero, or divides one.
fn compares_keys(line: &str) -> bool {
    let words: Vec<&str> = line.split_whitespace().collect();
    let bare = |word: &str| word.trim_end_matches(['(', ')', ',', ';', '?']).to_owned();
    words.windows(3).any(|three| {
        let (left, right) = (bare(three[0]), bare(three[2]));
        let is_count = |side: &str| side.ends_with(".keys") || side.ends_with(".lasting_keys");
        ["<", ">", "<=", ">=", "==", "!=", "/"].contains(&three[1])
            && (is_count(&left) || is_count(&right))
            && right != "0"
    })
}

#[test]
fn only_the_ledger_says_what_a_number_of_keys_means() {
    assert!(compares_keys("own.keys < other.keys / 2") && !compares_keys("own.keys > 0"));
    let floors =
        ["losses", "steps", "planner", "operations", "diagnosis", "decisions", "admission"];
    let files = floors.iter().flat_map(|name| sources(&checkout().join(ROOTS[1].0).join(name)));
    let mut wrong = Vec::new();
    for file in files.filter(|file| !is_of_tests(file)) {
        let code = code(&file);
        let lines = without_tests(&code).lines().filter(|line| compares_keys(line));
        wrong.extend(lines.map(|line| format!("{}: {}", module(&file), line.trim())));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
