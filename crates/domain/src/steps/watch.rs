//! Makes one Sentinel monitor the deployment with the wanted quorum and options.
//!
//! Sentinels do not report their login for the data nodes, so it is resent if a healthy primary turns the Sentinel away.
//! A Sentinel stuck on a wrong primary has to remove the deployment first.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::action::{Action, Check, Readiness, blocked, capabilities, seen_or_wait};
use super::command::{Command, Verb};
use crate::model::Address;
use crate::observed::sentinels::refused_logins::is_refused_by_primary;
use crate::observed::{Observation, WatchedPrimary as Seen};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Watch {
    pub sentinel: Address,
    pub name: String,
    /// The primary to pass to `SENTINEL MONITOR`.
    pub primary: Address,
    /// The data nodes, any of which may be primary by now.
    pub members: Vec<Address>,
    pub quorum: u16,
    /// Options that override the Sentinel's defaults.
    pub options: BTreeMap<String, u64>,
    /// Whether it needs a login for the data nodes.
    pub login: bool,
    /// Whether the Sentinel reported a wrong primary. Only for display.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub anew: bool,
    /// Whether the Sentinel could not log in to the primary. Only for display.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub locked_out: bool,
}

/// The options that a Sentinel has for a deployment, by their names.
fn options(watch: &Seen) -> [(&'static str, u64); 3] {
    [
        ("down-after-milliseconds", watch.down_after_ms),
        ("failover-timeout", watch.failover_timeout_ms),
        ("parallel-syncs", watch.parallel_syncs),
    ]
}

impl Watch {
    fn differing(&self, now: &Seen) -> Vec<(&str, u64)> {
        let has = |option: &str| options(now).into_iter().find(|(o, _)| *o == option).map(|o| o.1);
        let quorum = (now.quorum != self.quorum).then_some(("quorum", u64::from(self.quorum)));
        let options = self.options.iter().map(|(option, value)| (option.as_str(), *value));
        quorum.into_iter().chain(options.filter(|(o, value)| has(o) != Some(*value))).collect()
    }

    /// Whether the Sentinel needs Reeve's login instead of its own.
    #[must_use]
    pub fn is_locked_out(&self, now: &Seen, seen: &Observation) -> bool {
        self.login && is_refused_by_primary(now, seen)
    }

    /// Whether the Sentinel watches another deployment under this name.
    fn watches_another(&self, now: &Seen, seen: &Observation) -> bool {
        let ours = |a: &Address| self.members.contains(a);
        !now.primary_in(seen).is_some_and(ours)
            && !now.replicas.iter().any(|r| ours(r.address_in(seen)))
    }
}

impl Action for Watch {
    fn title(&self) -> String {
        let Self { sentinel, name, primary, quorum, .. } = self;
        match self.anew {
            true => format!("Have {sentinel} watch `{name}` anew, with {primary} as its primary"),
            false if self.locked_out => {
                format!(
                    "Give {sentinel} Reeve's login for `{name}` (`auth-user`, `auth-pass`), since the primary turns it away"
                )
            }
            false => {
                let mut terms = vec![format!("quorum {quorum}")];
                terms.extend(self.options.iter().map(|(name, value)| format!("{name} {value}")));
                terms.extend(self.login.then(|| "a login".to_owned()));
                format!("Have {sentinel} watch `{name}` with {}", terms.join(", "))
            }
        }
    }

    fn nodes(&self) -> Vec<Address> {
        vec![self.sentinel.clone()]
    }

    fn check(&self, seen: &Observation) -> Check {
        let report = seen_or_wait(&self.sentinel, seen)?;
        let Some(view) = &report.sentinel else {
            return blocked(
                &self.sentinel,
                "not_a_sentinel",
                format!("{} is no Sentinel", self.sentinel),
                "Name a server that was started with --sentinel, then retry the plan.",
            );
        };
        match view.watches.get(&self.name) {
            None => seen_or_wait(&self.primary, seen).map(|_| Readiness::Ready),
            Some(now) if self.watches_another(now, seen) => blocked(
                &self.sentinel,
                "watches_another",
                format!(
                    "{} watches another deployment under the name `{}`, or former addresses of this one",
                    self.sentinel, self.name
                ),
                "Give one of the two another master_name, or send SENTINEL REMOVE to it if nobody needs the other. Then retry the plan.",
            ),
            Some(now) if now.has_scripts && now.is_misled(&self.primary, seen) => blocked(
                &self.sentinel,
                "watches_another",
                format!(
                    "{} names another node than the primary {}, and would lose its scripts if it were told anew",
                    self.sentinel, self.primary
                ),
                "Stop it, put the primary into the line `sentinel monitor` of its configuration file, and start it again.",
            ),
            Some(now) if now.is_misled(&self.primary, seen) => Ok(Readiness::Ready),
            Some(now) if !self.differing(now).is_empty() => Ok(Readiness::Ready),
            Some(now) if self.is_locked_out(now, seen) => Ok(Readiness::Ready),
            Some(_) => Ok(Readiness::Done),
        }
    }

    fn change(&self, world: &mut Observation) {
        let run_id = world.report(&self.primary).map(|r| r.run_id.clone()).unwrap_or_default();
        let now = world.watch(&self.sentinel, &self.name);
        let is_misled = now.is_some_and(|now| now.is_misled(&self.primary, world));
        let Some(report) = world.report_mut(&self.sentinel) else { return };
        let Some(view) = &mut report.sentinel else { return };
        if let Some(watch) = view.watches.get_mut(&self.name).filter(|_| is_misled) {
            (watch.primary, watch.run_id) = (Some(self.primary.clone()), run_id.clone());
        }
        let fresh = || Seen {
            primary: Some(self.primary.clone()),
            run_id,
            no_quorum: Some("it does not know the others yet".to_owned()),
            ..Seen::default()
        };
        let watch = view.watches.entry(self.name.clone()).or_insert_with(fresh);
        watch.quorum = self.quorum;
        for (option, value) in &self.options {
            match option.as_str() {
                "down-after-milliseconds" => watch.down_after_ms = *value,
                "failover-timeout" => watch.failover_timeout_ms = *value,
                "parallel-syncs" => watch.parallel_syncs = *value,
                _ => {}
            }
        }
        let is_kept = |f: &String| f != "s_down" && f != "o_down" && f != "disconnected";
        watch.flags.retain(is_kept);
        for replica in watch.replicas.iter_mut().filter(|replica| replica.refused_ms > 0) {
            replica.flags.retain(is_kept);
        }
    }

    fn commands(&self, seen: &Observation) -> Vec<Command> {
        let now = seen.watch(&self.sentinel, &self.name);
        let say = |verb| Command::new(&self.sentinel, verb);
        let name = || self.name.clone();
        let mut commands = Vec::new();
        let misled = now.filter(|now| now.is_misled(&self.primary, seen));
        commands.extend(misled.map(|_| say(Verb::Unwatch(name()))));
        let now = now.filter(|_| misled.is_none());
        if now.is_none() {
            let (primary, quorum) = (self.primary.clone(), self.quorum);
            commands.push(say(Verb::Watch { name: name(), primary, quorum }));
        }
        let fresh = Seen { quorum: self.quorum, ..Seen::default() };
        if self.login && now.is_none_or(|now| self.is_locked_out(now, seen)) {
            commands.push(say(Verb::SetWatchLogin(name())));
            let keeps_connections =
                now.is_some() && !capabilities(&self.sentinel, seen).renews_login;
            commands.extend(keeps_connections.then(|| say(Verb::ResetWatch(name()))));
        }
        let set = |(option, value): (&str, u64)| {
            let (option, value) = (option.to_owned(), value.to_string());
            say(Verb::SetWatch { name: name(), option, value })
        };
        // What the spec does not name stays as it was.
        let kept = misled.into_iter().flat_map(options);
        commands.extend(kept.filter(|(option, _)| !self.options.contains_key(*option)).map(set));
        commands.extend(self.differing(now.unwrap_or(&fresh)).into_iter().map(set));
        commands
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::planner::made;

    #[test]
    fn a_sentinel_is_locked_out_only_if_the_primary_has_refused_it_for_a_while() {
        let (want, seen) = made(0, 1);
        let primary = want.spec.nodes()[0].address.clone();
        let step = Watch {
            sentinel: "10.0.1.1:26379".parse().unwrap(),
            name: "m".to_owned(),
            primary: primary.clone(),
            members: vec![primary.clone()],
            quorum: 2,
            options: BTreeMap::new(),
            login: true,
            anew: false,
            locked_out: false,
        };
        for flag in ["disconnected", "s_down"] {
            for (refused_ms, is_locked_out) in [(0, false), (500, false), (6000, true)] {
                let (primary, flags) = (Some(primary.clone()), [flag.to_owned()].into());
                let now =
                    Seen { primary, flags, refused_ms, down_after_ms: 5000, ..Seen::default() };
                assert_eq!(step.is_locked_out(&now, &seen), is_locked_out, "{flag}");
            }
        }
    }
}
