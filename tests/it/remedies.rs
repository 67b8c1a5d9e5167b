//! Reads a remedy as a person does.

use serde_json::Value;

/// All actions of a finding's remedy as one text, with their commands in backticks and their intents. Holds the remedy
/// to its limits.
#[track_caller]
pub fn advice_of(finding: &Value) -> String {
    let remedy = &finding["remedy"];
    let (first, actions) =
        (remedy["text"].as_str().unwrap(), remedy["actions"].as_array().unwrap());
    assert!(first.starts_with(actions[0]["text"].as_str().unwrap()), "it is cut off: {remedy:#}");
    assert!(first.split_whitespace().count() <= 60, "{remedy:#}");
    assert!(actions.iter().filter(|one| one["command"].is_string()).count() <= 3, "{remedy:#}");
    let told = actions.iter().map(|action| {
        let command = action["command"].as_str().map(|command| format!(" `{command}`"));
        let intent = action.get("intent").or(action.get("template"));
        let intent = intent.map(|intent| format!(" {intent}").replace("\":", "\": "));
        action["text"].as_str().unwrap().to_owned() + &command.or(intent).unwrap_or_default()
    });
    told.collect::<Vec<_>>().join(" ")
}

/// The first command of a finding's remedy that has these words.
#[track_caller]
pub fn command_of<'a>(finding: &'a Value, words: &str) -> &'a str {
    let actions = finding["remedy"]["actions"].as_array().unwrap();
    let mut commands = actions.iter().filter_map(|action| action["command"].as_str());
    commands.find(|command| command.contains(words)).unwrap_or_else(|| panic!("{finding:#}"))
}
