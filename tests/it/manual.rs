//! The README and the pages under docs/ tell what is there: JSON that parses, settings that exist, links
//! that lead somewhere, and all words of the API that a reader may look up.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use reeve::domain::diagnosis::Rule;
use reeve::domain::model::yaml::from_yaml;
use serde_json::{Deserializer, Value};

use crate::docker::{assert_setting, reeve};
use crate::openapi::repository;
use crate::support::world::World;

/// All pages of the repository, each with its path.
fn pages() -> Vec<(PathBuf, String)> {
    fn below(folder: &Path, pages: &mut Vec<PathBuf>) {
        for entry in fs::read_dir(folder).unwrap() {
            let path = entry.unwrap().path();
            if path.is_dir() {
                below(&path, pages);
            } else if path.extension().is_some_and(|extension| extension == "md") {
                pages.push(path);
            }
        }
    }
    let mut paths = vec![repository().join("README.md"), repository().join("CHANGELOG.md")];
    below(&repository().join("docs"), &mut paths);
    let read = |path: PathBuf| {
        let text = fs::read_to_string(&path).unwrap();
        (path, text)
    };
    paths.into_iter().map(read).collect()
}

fn page(name: &str) -> String {
    fs::read_to_string(repository().join(name)).unwrap()
}

/// What stands between ``` and ```, each with the name of its language.
fn examples(markdown: &str) -> Vec<(&str, &str)> {
    let fences = markdown.split("\n```").skip(1).step_by(2);
    fences.filter_map(|fence| fence.split_once('\n')).collect()
}

/// The topologies that the pages show, as they are to be posted.
pub fn topologies() -> Vec<Value> {
    let mut topologies = Vec::new();
    for (_, text) in pages() {
        let bodies = examples(&text).into_iter().filter_map(|(language, example)| match language {
            "json" => serde_json::from_str(example).ok(),
            "yaml" => from_yaml(example).ok(),
            _ => None,
        });
        topologies.extend(
            bodies.filter(|body: &Value| body["name"].is_string() && body["spec"].is_object()),
        );
    }
    topologies
}

#[test]
fn the_json_of_the_manual_parses() {
    let (mut shown, mut sent) = (0, 0);
    for (path, text) in pages() {
        for (language, example) in examples(&text) {
            if language == "json" {
                shown += 1;
                // What jq prints may be several values.
                for value in Deserializer::from_str(example).into_iter::<Value>() {
                    assert!(value.is_ok(), "{}: {value:?} in {example}", path.display());
                }
            }
            let bodies = example.split("-d '{").skip(1).filter_map(|rest| rest.split('\'').next());
            let bodies = bodies.map(|rest| format!("{{{rest}"));
            let intents = example.lines().filter(|line| line.starts_with("{\"intent\""));
            for body in bodies.chain(intents.map(str::to_owned)) {
                sent += 1;
                let parsed = serde_json::from_str::<Value>(&body);
                assert!(parsed.is_ok(), "{}: {parsed:?} in {body}", path.display());
            }
        }
    }
    assert!(shown > 10 && sent > 10, "{shown} examples and {sent} bodies were found");
}

#[test]
fn the_manual_has_every_setting() {
    let page = page("docs/install.md");
    let rows = page.lines().filter_map(|line| line.strip_prefix("| `REEVE_")?.split('`').next());
    let rows: BTreeSet<String> = rows.map(|name| format!("REEVE_{name}")).collect();
    rows.iter().for_each(|name| assert_setting(name));
    let help = reeve(&["serve"]);
    let read = help.split("[env: ").skip(1).filter_map(|rest| rest.split(['=', ']']).next());
    // The file of settings is none of them.
    let read: BTreeSet<String> =
        read.filter(|name| *name != "REEVE_CONFIG").map(str::to_owned).collect();
    assert!(!read.is_empty(), "{help}");
    assert_eq!(rows, read);
}

#[test]
fn the_manual_explains_the_words_of_the_api() {
    let document: Value = serde_json::from_str(&page("openapi/reeve.json")).unwrap();
    let schemas = &document["components"]["schemas"];
    let values = |schema: &str| -> Vec<String> {
        let values = schemas[schema]["enum"].as_array();
        let values = values.unwrap_or_else(|| panic!("{schema} is no enumeration"));
        values.iter().map(|value| value.as_str().unwrap().to_owned()).collect()
    };
    let keys =
        |object: &Value| -> Vec<String> { object.as_object().unwrap().keys().cloned().collect() };
    for (name, words) in [
        ("docs/plans.md", keys(&schemas["Intent"]["discriminator"]["mapping"])),
        ("docs/plans.md", values("WaitingFor")),
        ("docs/api.md", keys(&document["webhooks"])),
        ("docs/findings.md", Rule::ALL.iter().map(|rule| rule.as_str().to_owned()).collect()),
        ("docs/topologies.md", values("Phase")),
        ("docs/topologies.md", values("ReplicaState")),
        ("docs/topologies.md", values("Outcome")),
    ] {
        let page = page(name);
        assert!(!words.is_empty());
        for word in words {
            assert!(page.contains(&format!("`{word}`")), "{name} does not explain {word}");
        }
    }
}

#[test]
fn each_rule_has_the_page_that_its_remedies_name() {
    for rule in Rule::ALL.iter().map(|rule| rule.as_str()) {
        let text = page(&format!("{}.md", Rule::page(rule).trim_start_matches('/')));
        assert!(text.starts_with(&format!("# {rule}\n")), "{rule}");
    }
}

/// The anchor that a heading gets.
fn anchor(heading: &str) -> String {
    let heading = heading.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
    heading.chars().filter(|c| c.is_alphanumeric() || matches!(c, '-' | '_')).collect()
}

#[test]
fn the_links_of_the_manual_lead_somewhere() {
    let mut links = 0;
    for (path, text) in pages() {
        let prose: String = text.split("\n```").step_by(2).collect();
        for link in prose.split("](").skip(1).filter_map(|rest| rest.split(')').next()) {
            if link.starts_with("http") {
                continue;
            }
            links += 1;
            let (file, heading) = link.split_once('#').unwrap_or((link, ""));
            let target = match file.strip_prefix("/errors/") {
                // As the server shows the page.
                Some(code) => repository().join(format!("docs/errors/{code}.md")),
                None if file.is_empty() => path.clone(),
                None => path.parent().unwrap().join(file),
            };
            assert!(target.exists(), "{}: {link}", path.display());
            if !heading.is_empty() {
                let text = fs::read_to_string(&target).unwrap();
                let mut headings = text.lines().filter(|line| line.starts_with('#')).map(anchor);
                assert!(headings.any(|a| a == heading), "{}: {link}", path.display());
            }
        }
    }
    assert!(links > 100, "{links} links were found");
}

#[tokio::test]
async fn the_served_manual_has_its_pictures() {
    let world = World::new().await;
    let browser = reqwest::Client::builder().no_proxy().build().unwrap();
    let get = async |path: &str| {
        browser.get(format!("{}{path}", world.server.url())).send().await.unwrap()
    };
    for page in ["/docs/README", "/docs/failover"] {
        let html = get(page).await.text().await.unwrap();
        let sources = html.split("<img src=\"").skip(1).filter_map(|rest| rest.split('"').next());
        let sources: Vec<&str> = sources.collect();
        assert!(!sources.is_empty(), "{page}");
        for source in sources {
            let picture = get(source).await;
            assert!(picture.headers()["content-type"].to_str().unwrap().starts_with("image/"));
            let file = fs::read(repository().join(source.trim_start_matches('/'))).unwrap();
            assert_eq!(picture.bytes().await.unwrap(), file, "{source}");
        }
    }
    assert_eq!(get("/docs/pictures/none.svg").await.status(), 404);
}
