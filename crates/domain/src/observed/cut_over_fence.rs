//! The fence of a source that was cut over: each member demands more replicas than it can have, and so refuses writes.
//!
//! That is a state and no fault. Marks record it, and Reeve puts it back on a member that has restarted.

use super::marks::{CutOverFence, Mark, MarkKind, SettingMark};
use super::observation::Observation;
use super::report::Report;
use crate::model::source::{FENCE, ScriptRights};
use crate::model::spec::settings::MIN_REPLICAS;
use crate::model::{Address, Layout};

/// The name of the topology that has taken over from the one with these marks.
#[must_use]
pub fn cut_over_to(marks: &[Mark]) -> Option<&str> {
    marks.iter().find_map(|mark| mark.what.cut_over_fence()).map(|fence| fence.to.as_str())
}

fn demanded_replicas(report: &Report) -> Option<u64> {
    report.settings.get(MIN_REPLICAS)?.parse().ok()
}

/// Whether a node refuses writes because of a cut-over. It goes by the setting, since that is raised a moment before the
/// cut-over is recorded. A former primary has the same setting, but under a temporary mark.
#[must_use]
pub fn is_fenced_by_cut_over(node: &Address, seen: &Observation) -> bool {
    let mut marks = seen.marks_on(node).filter_map(|mark| mark.what.setting());
    seen.report(node).and_then(demanded_replicas).is_some_and(|demanded| demanded >= FENCE)
        && !marks.any(|mark| mark.name == MIN_REPLICAS && mark.cut_over.is_none())
}

/// The mark of one member. Its own value of the setting stays in the last digits of the fence.
#[must_use]
pub fn fence_mark(node: &Address, fence: CutOverFence, seen: &Observation) -> Mark {
    let original = seen.report(node).and_then(demanded_replicas).unwrap_or(0) % FENCE;
    let setting = SettingMark {
        name: MIN_REPLICAS.to_owned(),
        original: original.to_string(),
        cut_over: Some(fence),
    };
    Mark { node: node.clone(), what: MarkKind::Setting(setting) }
}

/// The marks of the members that are to be fenced and are not, since they have restarted or joined.
#[must_use]
pub fn open_members(layout: &Layout, seen: &Observation) -> Vec<Mark> {
    let Some(any) = seen.marks.iter().find_map(|mark| mark.what.cut_over_fence()) else {
        return vec![];
    };
    let mark_if_open = |node: &Address| {
        let report = seen.report(node)?;
        let marked = seen.marks_on(node).find(|mark| mark.what.cut_over_fence().is_some());
        (demanded_replicas(report)? < FENCE)
            .then(|| marked.cloned().unwrap_or_else(|| fence_mark(node, any.clone(), seen)))
    };
    layout.members().into_iter().filter_map(mark_if_open).collect()
}

/// The user in a line of `ACL LIST`, and those of the commands for scripts that it may run.
#[must_use]
pub fn script_rights_in(line: &str) -> Option<(String, Vec<String>)> {
    let (user, rules) = line.strip_prefix("user ")?.split_once(' ')?;
    let is_allowed = |command: &&str| {
        let names = |rule: &&str| {
            rule.get(1..).is_some_and(|it| ["@all", "@scripting", "@slow", command].contains(&it))
        };
        // The last rule that names a command decides.
        let mut latest_first = rules.rsplit(' ').filter(|rule| rule.starts_with(['+', '-']));
        latest_first.find(names).is_some_and(|rule| rule.starts_with('+'))
    };
    let commands: Vec<String> =
        ["eval", "evalsha"].into_iter().filter(is_allowed).map(str::to_owned).collect();
    (!commands.is_empty()).then(|| (user.to_owned(), commands))
}

/// The commands that raise or lift the fence on a server whose `min-replicas-to-write` is `demanded` now.
///
/// The setting comes last, so that a server which shows it has had the other commands too.
#[must_use]
pub fn fence_commands(is_up: bool, demanded: u64, scripts: &ScriptRights) -> Vec<Vec<String>> {
    let sign = if is_up { '-' } else { '+' };
    let of_user = |(user, commands): (&String, &Vec<String>)| -> Vec<String> {
        let rules = commands.iter().map(|command| format!("{sign}{command}"));
        ["ACL", "SETUSER", user].map(str::to_owned).into_iter().chain(rules).collect()
    };
    let wanted = demanded % FENCE + if is_up { FENCE } else { 0 };
    let set = ["CONFIG", "SET", MIN_REPLICAS, &wanted.to_string()].map(str::to_owned).to_vec();
    scripts.iter().map(of_user).chain((wanted != demanded).then_some(set)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_rights_that_a_user_has_are_taken_and_given_back() {
        let of = |rules: &str| script_rights_in(&format!("user app on ~* {rules}")).map(|it| it.1);
        assert_eq!(of("+@all").unwrap(), ["eval", "evalsha"]);
        assert_eq!(of("+@all -eval").unwrap(), ["evalsha"]);
        assert_eq!(of("-@all +@scripting -evalsha").unwrap(), ["eval"]);
        assert_eq!((of("+@all -@scripting"), of("-@all +get")), (None, None));
    }

    #[test]
    fn a_fence_keeps_the_value_that_it_raises() {
        let line = |is_up, demanded| fence_commands(is_up, demanded, &[].into()).concat().join(" ");
        assert_eq!(line(true, 1), "CONFIG SET min-replicas-to-write 1000001");
        assert_eq!(line(false, 1_000_001), "CONFIG SET min-replicas-to-write 1");
        assert_eq!(line(false, 1), "");
    }
}
