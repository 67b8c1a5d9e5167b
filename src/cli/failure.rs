//! Command failures and their exit statuses.

use std::io;

use super::messages;
use crate::client::{ClientError, Problem};
use crate::domain::model::UNKNOWN_ZONE;
use crate::domain::model::text::shell_word;

#[derive(Debug, thiserror::Error)]
pub enum Failure {
    #[error("{0}")]
    Client(#[from] ClientError),
    #[error("{0}")]
    Failed(String),
    #[error("the output could not be written: {0}")]
    Output(#[from] io::Error),
    /// `diff` found differences.
    #[error("")]
    Differs,
    /// Somebody has to agree first.
    #[error("{0}")]
    Consent(String),
    /// The plan was paused, cancelled or superseded.
    #[error("{0}")]
    Stopped(String),
    #[error("{0}")]
    Usage(String),
    /// Ctrl-C ended the command. Any plan it was following keeps running.
    #[error("{0}")]
    Interrupted(String),
}

/// The API's error code for missing consent.
const NO_CONSENT: &str = "consent_required";

/// The placeholder in suggested commands if the topology's name is unknown.
const ANY_TOPOLOGY: &str = "TOPOLOGY";

/// The prefix of the server framework's query errors. It is stripped, since the user typed options.
const OF_QUERY: &str = "Failed to deserialize query string: ";

/// Rewrites the advice in a refusal as CLI commands for `topology`.
#[must_use]
pub fn refused(topology: &str, mut error: ClientError) -> Failure {
    if let ClientError::Problem(problem) = &mut error {
        let Problem { detail, errors, offers, .. } = &mut **problem;
        let errors = errors.iter_mut().map(|error| &mut error.detail);
        let offers = offers.iter_mut().map(|offer| &mut offer.detail);
        for text in detail.iter_mut().chain(errors).chain(offers) {
            *text = messages::typed(topology, text);
        }
    }
    Failure::Client(error)
}

/// The `--accept` options for these hazard ids.
pub fn accepting<'a>(ids: impl Iterator<Item = &'a str>) -> String {
    ids.map(|id| format!(" --accept {}", shell_word(id))).collect()
}

/// Formats a problem for a CLI user, who has not seen the HTTP request.
fn told(problem: &Problem) -> String {
    let mut reasons: Vec<String> = Vec::new();
    for error in &problem.errors {
        let reason = match place(&error.pointer) {
            Some(place) => format!("{place}: {}", error.detail),
            None if error.pointer.starts_with("/seeds") => with_options_of_adopt(&error.detail),
            None => error.detail.clone(),
        };
        let reason = messages::typed(ANY_TOPOLOGY, &reason);
        let reason = match reason.split_once("it needs a zone: ") {
            Some((before, _)) => format!(
                "{before}it needs a zone: write it as HOST:PORT=ZONE, or as HOST:PORT={UNKNOWN_ZONE} if you use none"
            ),
            None => reason,
        };
        if !reasons.contains(&reason) {
            reasons.push(reason);
        }
    }
    let code = problem.code.as_ref().map(|code| format!(" ({code})")).unwrap_or_default();
    let mut lines = match reasons.as_slice() {
        [] => {
            let detail = problem.detail.as_deref().unwrap_or(problem.title.as_str());
            vec![format!("{}{code}", detail.trim_start_matches(OF_QUERY))]
        }
        [one] => vec![format!("{one}{code}")],
        several => {
            let several = several.iter().map(|reason| format!("  - {reason}"));
            [format!("{}{code}", problem.title)].into_iter().chain(several).collect()
        }
    };
    lines.extend(problem.hazards.iter().map(|hazard| format!("  {}: {}", hazard.id, hazard.why)));
    let offers = problem.offers.iter();
    lines.extend(offers.map(|offer| format!("  {}", messages::typed(ANY_TOPOLOGY, &offer.detail))));
    if let Some(redis) = &problem.redis {
        lines.push(format!(
            "  {} said: {}",
            redis.node.as_deref().unwrap_or("a node"),
            redis.message
        ));
    }
    if problem.code.as_deref() == Some("plan_active") {
        let plan = problem.active_plan.as_deref().unwrap_or("PLAN");
        lines.push(format!("  `reeve watch {plan}` follows it, `reeve cancel {plan}` ends it, and --supersede takes its place"));
    }
    if problem.code.as_deref() == Some("name_taken") {
        lines.push(
            "  choose another name; `reeve ls` and `reeve credentials` list those in use. To adopt a deployment anew, `reeve forget` it first"
                .to_owned(),
        );
    }
    if problem.status == 401 {
        let next = "  give another token to `reeve login URL`, or in REEVE_TOKEN if that is set";
        lines.push(next.to_owned());
    }
    if !problem.hazards.is_empty() {
        let ids = problem.hazards.iter().map(|hazard| hazard.id.as_str());
        lines.push(format!("  if you accept it, add:{}", accepting(ids)));
    }
    lines.join("\n")
}

/// Replaces request field names with the matching options of `reeve adopt`.
fn with_options_of_adopt(detail: &str) -> String {
    let as_option =
        |text: String, role| text.replace(&format!(" credentials.{role}"), &format!(" --{role}"));
    let text = ["admin", "replication", "sentinel"].into_iter().fold(detail.to_owned(), as_option);
    text.replace(
        r#"`tls`, for example {"ca": "-----BEGIN CERTIFICATE-----…"}"#,
        "--tls-ca FILE or --tls",
    )
    .replace("`tls.server_name`", "--tls-server-name")
    .replace("`tls.credential`", "--tls-credential")
    .replace("`tls.verify`", "--tls-verify")
    .replace("`tls.ca`", "--tls-ca")
    .replace("`tls`", "--tls")
}

/// Converts a JSON pointer to a path in the user's file, such as `spec.nodes.3.zone`. `None` for
/// other fields, which came from differently named options.
fn place(pointer: &str) -> Option<String> {
    let pointer = pointer.strip_prefix("/intent").unwrap_or(pointer).strip_prefix('/')?;
    let is_of_file = ["name", "labels", "spec"].contains(&pointer.split('/').next()?);
    is_of_file.then(|| pointer.replace('/', "."))
}

/// The exit status of wrong usage, as `sysexits.h` names it.
pub const USAGE: u8 = 64;
/// The exit status after Ctrl-C, as shells report it.
pub const INTERRUPTED: u8 = 130;

impl Failure {
    /// The API's error code, if any.
    #[must_use]
    pub fn code(&self) -> Option<&str> {
        match self {
            Self::Client(error) => error.code(),
            _ => None,
        }
    }

    /// Turns a broken pipe into a visible error. For commands that make changes, which must not
    /// stop halfway unnoticed.
    #[must_use]
    pub fn of_change(self, shown_by: &str) -> Self {
        match self {
            Self::Output(error) if error.kind() == io::ErrorKind::BrokenPipe => {
                Self::Failed(format!(
                    "its output was closed, so it stopped; a plan that has begun goes on\n  see what was done: {shown_by}"
                ))
            }
            other => other,
        }
    }

    /// For a command that makes several changes: a refusal of a later one says that nothing was changed.
    #[must_use]
    pub fn after(self, done: &[String]) -> Self {
        match self {
            Self::Consent(why) if !done.is_empty() => {
                Self::Consent(format!("done with {}; for the rest, {why}", done.join(", ")))
            }
            other => other,
        }
    }

    #[must_use]
    pub fn exit_status(&self) -> u8 {
        match self {
            Self::Client(error) if error.code() == Some(NO_CONSENT) => 3,
            Self::Client(_) | Self::Failed(_) | Self::Output(_) => 1,
            Self::Differs => 2,
            Self::Consent(_) => 3,
            Self::Stopped(_) => 4,
            Self::Usage(_) => USAGE,
            // The shell convention for SIGINT.
            Self::Interrupted(_) => INTERRUPTED,
        }
    }

    /// The message to print. `None` if the exit status is enough, or if the reader closed the pipe,
    /// as in `reeve ls | head`.
    #[must_use]
    pub fn message(&self) -> Option<String> {
        match self {
            Self::Differs => None,
            Self::Output(error) if error.kind() == io::ErrorKind::BrokenPipe => None,
            Self::Client(ClientError::Lost { .. }) => Some(format!(
                "{self}\n  if another server is meant: --url URL, --profile NAME, or `reeve login URL`"
            )),
            Self::Client(ClientError::Problem(problem)) => Some(told(problem)),
            failure => Some(failure.to_string()),
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn message(mut problem: Value) -> String {
        problem["title"] = json!("Not so");
        problem["status"] = json!(409);
        let problem = serde_json::from_value(problem).unwrap();
        Failure::Client(ClientError::Problem(Box::new(problem))).message().unwrap()
    }

    #[test]
    fn a_problem_is_told_once_and_without_the_request() {
        let one = json!({ "code": "invalid_body", "detail": "it makes no sense: there is no shard 9 (/intent/shard)",
            "errors": [{ "pointer": "/intent/shard", "detail": "there is no shard 9" }] });
        assert_eq!(message(one), "there is no shard 9 (invalid_body)");
        assert_eq!(message(json!({ "detail": "there is no `x`" })), "there is no `x`");
        let two = json!({ "errors": [{ "pointer": "/spec/nodes/3/zone", "detail": "it is empty" },
            { "pointer": "/seeds", "detail": "taken" }, { "pointer": "/seeds/0", "detail": "taken" }] });
        assert_eq!(message(two), "Not so\n  - spec.nodes.3.zone: it is empty\n  - taken");
    }

    #[test]
    fn lacking_consent_is_told_with_the_options_that_give_it() {
        let lacks = json!({ "code": NO_CONSENT, "detail": "it needs consent",
            "hazards": [{ "id": "flush:h:1", "why": "it loses 3 keys" }] });
        assert!(message(lacks).ends_with("3 keys\n  if you accept it, add: --accept flush:h:1"));
    }

    #[test]
    fn a_refusal_advises_commands_for_its_topology() {
        let errors = json!([{ "pointer": "/intent", "detail": "ask for repair" }]);
        let problem = json!({ "title": "Not so", "status": 422, "errors": errors });
        let error = ClientError::Problem(Box::new(serde_json::from_value(problem).unwrap()));
        assert_eq!(refused("orders", error).message().unwrap(), "run `reeve repair orders`");
        let detail = format!("{OF_QUERY}since: no time");
        assert_eq!(message(json!({ "detail": detail })), "since: no time");
    }

    #[test]
    fn a_refusal_of_a_later_change_names_those_that_were_made() {
        let told = |done: &[String]| Failure::Consent("nothing".to_owned()).after(done).to_string();
        assert_eq!(told(&[]), "nothing");
        assert_eq!(told(&["orders".to_owned()]), "done with orders; for the rest, nothing");
    }

    #[test]
    fn only_a_change_tells_of_a_closed_output() {
        let closed = || Failure::Output(io::ErrorKind::BrokenPipe.into());
        assert_eq!(closed().message(), None);
        assert!(closed().of_change("reeve log").message().unwrap().ends_with("done: reeve log"));
    }
}
