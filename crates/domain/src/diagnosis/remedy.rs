//! What mends a finding: a list of actions, and the short text that is made of the first ones.

use std::ops::Add;

use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

use super::means::{Means, setting};

/// What somebody can take in who has just been woken up.
pub const MOST_WORDS: usize = 60;
pub const MOST_COMMANDS: usize = 3;

/// A remedy of these actions, in order. Each is a format string, and after `=>` its [`Means`].
macro_rules! remedy {
    ($($text:literal $(=> $means:expr)?),+ $(,)?) => {
        $crate::diagnosis::remedy::Remedy::of([
            $((format!($text), $crate::diagnosis::remedy::remedy!(@means $($means)?))),+
        ])
    };
    (@means) => { $crate::diagnosis::means::Means::ByHand };
    (@means $means:expr) => { $means };
}
pub(crate) use remedy;

/// What mends a finding.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Remedy {
    /// What to do first, in at most 60 words.
    pub text: String,
    /// The intent of a plan that would do it, to be posted as it is; left out where no plan can. Let a person
    /// read `actions` first, which may name a gentler way, such as starting a node again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Object>)]
    pub intent: Option<Value>,
    /// All that is to be done, in order, beginning with what `text` says. At most three have a `command`.
    #[serde(default)]
    pub actions: Vec<RemedyAction>,
    /// The path of the rule's page on this server.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub doc: String,
}

/// One thing to do, or to refrain from.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct RemedyAction {
    /// What it does, when it is right, and what it loses.
    pub text: String,
    /// A line to paste into a shell. Words such as FILE and PASSWORD are to be filled in.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub command: Option<String>,
    /// An intent to post as it is.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Object>)]
    pub intent: Option<Value>,
    /// An intent that still lacks what only a person knows, such as the address of a new node.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Object>)]
    pub template: Option<Value>,
}

impl RemedyAction {
    fn new(text: String, means: Means) -> Self {
        let text = means.warning().map(|warning| format!("{text} {warning}")).unwrap_or(text);
        let action = Self { text, ..Self::default() };
        match means {
            Means::ByHand => action,
            Means::Shell(command) => Self { command: Some(command), ..action },
            Means::Discarding { command, .. } => Self { command, ..action },
            Means::Plan(intent) | Means::Ask(intent) => Self { intent: Some(intent), ..action },
            Means::Template(template) => Self { template: Some(template), ..action },
        }
    }

    fn with_command_in_text(&self) -> String {
        self.command.as_ref().map_or(self.text.clone(), |line| format!("{} `{line}`", self.text))
    }
}

impl Remedy {
    /// These actions, in order; see [`remedy!`].
    pub fn of(actions: impl IntoIterator<Item = (String, Means)>) -> Self {
        let mut plan = None;
        let actions = actions.into_iter().map(|(text, means)| {
            if let Means::Plan(intent) = &means {
                plan.get_or_insert_with(|| intent.clone());
            }
            RemedyAction::new(text, means)
        });
        let actions = actions.collect();
        Self::worded(actions, plan)
    }

    /// One thing for a person to do.
    pub fn by_hand(text: impl Into<String>) -> Self {
        Self::of([(text.into(), Means::ByHand)])
    }

    /// One plan that gives all nodes another value of a setting.
    pub fn by_setting(text: impl Into<String>, name: &str, value: impl ToString) -> Self {
        Self::of([(text.into(), Means::Plan(setting(name, value)))])
    }

    /// This remedy after a `caution` that a person has to heed, so that no program may post its plan.
    #[must_use]
    pub fn only_after(self, caution: Option<Self>) -> Self {
        match caution {
            Some(caution) => caution + Self { intent: None, ..self },
            None => self,
        }
    }

    /// This remedy as the API shows it, with the page of its rule.
    #[must_use]
    pub fn with_page(self, doc: String) -> Self {
        Self { actions: self.clone().into_actions(), doc, ..self }
    }

    /// The database may have remedies that are only a text.
    fn into_actions(self) -> Vec<RemedyAction> {
        let Self { text, intent, actions, .. } = self;
        match actions.is_empty() && !text.is_empty() {
            true => vec![RemedyAction { text, intent, ..RemedyAction::default() }],
            false => actions,
        }
    }

    fn worded(mut actions: Vec<RemedyAction>, intent: Option<Value>) -> Self {
        // Cautions may pile up before a procedure. That keeps its commands, and no caution is dropped.
        let commands = actions.iter_mut().filter(|action| action.command.is_some());
        for action in commands.rev().skip(MOST_COMMANDS) {
            (action.text, action.command) = (action.with_command_in_text(), None);
        }
        Self { text: summary(&actions, intent.as_ref()), intent, actions, doc: String::new() }
    }
}

/// The first action and, as far as they fit, those up to the `plan`: some clients show only that and this text.
fn summary(actions: &[RemedyAction], plan: Option<&Value>) -> String {
    let Some(first) = actions.first() else { return String::new() };
    let words: Vec<&str> = first.text.split_whitespace().collect();
    // A node's error message can have any length.
    if words.len() > MOST_WORDS {
        return words[..MOST_WORDS].join(" ") + "…";
    }
    let last = actions.iter().position(|action| plan.is_some() && action.intent.as_ref() == plan);
    let texts = (0..=last.unwrap_or(0)).rev().map(|last| {
        let texts = actions[..=last].iter().map(RemedyAction::with_command_in_text);
        texts.collect::<Vec<_>>().join(" ")
    });
    let mut fitting = texts.filter(|text| text.split_whitespace().count() <= MOST_WORDS);
    fitting.next().unwrap_or_else(|| first.text.clone())
}

/// The actions of one remedy, and then those of another if there is one.
impl<Then: Into<Option<Remedy>>> Add<Then> for Remedy {
    type Output = Self;

    fn add(self, then: Then) -> Self {
        let Some(then) = then.into() else { return self };
        let intent = self.intent.clone().or_else(|| then.intent.clone());
        Self::worded([self.into_actions(), then.into_actions()].concat(), intent)
    }
}

#[cfg(test)]
impl Remedy {
    /// All actions as one text, with their commands and intents.
    pub(crate) fn in_full(&self) -> String {
        let told = self.actions.iter().map(|action| {
            let intent = action.intent.as_ref().or(action.template.as_ref());
            let intent = intent.map(|intent| format!(" {intent}").replace("\":", "\": "));
            action.with_command_in_text() + &intent.unwrap_or_default()
        });
        told.collect::<Vec<_>>().join(" ")
    }

    /// Whether any action has an intent to post.
    pub(crate) fn offers_intent(&self) -> bool {
        self.actions.iter().any(|action| action.intent.is_some())
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::diagnosis::means::{ask, empty, follow, plan, send, send_each};
    use crate::model::Address;
    use crate::observed::Role;

    fn address(port: u16) -> Address {
        format!("h:{port}").parse().unwrap()
    }

    #[test]
    fn the_text_says_what_comes_first_and_what_the_plan_does() {
        let steps = remedy!["Save." => send(&address(1), "SAVE"), "Repair." => ask("repair")];
        assert_eq!((&*steps.text, steps.intent), ("Save. `redis-cli -h h -p 1 SAVE`", None));
        let mended = remedy!["Start it.", "Or repair." => plan("repair"), "Look."];
        assert_eq!(mended.text, "Start it. Or repair.");
        assert_eq!(mended.intent, Some(json!({ "kind": "repair" })));
        let careful = mended.only_after(Some(remedy!["Copy its files."]));
        assert_eq!((&*careful.text, &careful.intent), ("Copy its files.", &None));
        assert!(careful.offers_intent());
    }

    #[test]
    fn the_limits_hold_whatever_is_put_together_and_nothing_is_lost() {
        let nodes: Vec<Address> = (1..=500).map(address).collect();
        let error = "word ".repeat(100);
        let all = (0..5).fold(remedy!["{error}end"], |all, n| {
            all + remedy!["Ask." => send_each(&nodes, format!("ECHO {n}"))]
        });
        assert_eq!(all.text.split_whitespace().count(), MOST_WORDS);
        assert_eq!(all.actions.iter().filter(|a| a.command.is_some()).count(), MOST_COMMANDS);
        assert!(all.actions[0].text.ends_with("end"));
        assert_eq!(all.in_full().matches("ECHO").count(), 5);
    }

    #[test]
    fn a_remedy_that_was_stored_as_a_text_is_one_action() {
        let stored = json!({ "text": "Repair it.", "intent": { "kind": "repair" } });
        let shown = Remedy::deserialize(&stored).unwrap().with_page("/docs/x".to_owned());
        assert_eq!(json!(shown.actions), json!([stored]));
        assert_eq!((&*shown.text, &*shown.doc), ("Repair it.", "/docs/x"));
    }

    #[test]
    fn a_command_that_discards_the_only_copy_says_so() {
        let (_, mut seen) = crate::planner::made(1, 2);
        let with = |role| seen.reports().find(|(_, r)| r.role == role).unwrap().0.clone();
        let (primary, replica) = (with(Role::Primary), with(Role::Replica));
        let told = |seen: &_| {
            [follow([&replica], &primary, seen), empty([&replica], None, Some(&primary), seen)]
                .map(|means| remedy!["Do it." => means].actions.remove(0).text)
        };
        assert_eq!(told(&seen), ["Do it.", "Do it."]);
        seen.report_mut(&primary).unwrap().keys = 0;
        let own = seen.report_mut(&replica).unwrap();
        (own.keys, own.replication.link_up, own.replication.replid) = (500, false, "old".into());
        for text in told(&seen) {
            assert!(text.contains("holds 500 keys, and may have the only copy"), "{text}");
        }
    }
}
