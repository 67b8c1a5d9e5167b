//! The questions of a look, in one batch, and the answers to them.
//!
//! Only `INFO` must succeed. The others may be refused (by an ACL, by an older version, or because
//! cluster mode is off) and then count as empty, except as `is_vital` says.

use std::collections::{BTreeMap, BTreeSet};

use redis::{ServerError, Value};

use super::connection::Facts;
use super::errors::rejected;
use super::value::{field, items, pairs, text};
use super::{slot_jobs, slow_log};
use crate::{FleetError, LookOptions, Target};
use reeve_domain::execution::node_requests::{JobState, SlotJob};
use reeve_domain::model::capabilities::{Capabilities, MovedBy};
use reeve_domain::model::node::{ClusterNodeId, NodeKind};
use reeve_domain::model::restore::RESTORE_USER;
use reeve_domain::model::text::shortened;
use reeve_domain::observed::access::rights::{ALL_KEYS, Lack, Rights, allows};
use reeve_domain::observed::cluster::functions::{Libraries, digest};
use reeve_domain::observed::cluster::view::SlotJobView;
use reeve_domain::observed::sentinels::renamed_commands::OF_PROMOTION;
use reeve_domain::observed::statistics::SlowCommand;

/// The settings that hold a replica's login to its primary.
pub(super) const LOGIN: [&str; 2] = ["masteruser", "masterauth"];

/// The commands that plans may need. The first also reveals whether the server lists subcommands.
const NEEDED: [&str; 74] = [
    "config|get",
    "config|set",
    "config|rewrite",
    "flushall",
    "flushdb",
    "replicaof",
    "config",
    "client",
    "client|kill",
    "client|pause",
    "client|unpause",
    "cluster",
    "cluster|addslots",
    "cluster|addslotsrange",
    "cluster|bumpepoch",
    "cluster|cancelslotmigrations",
    "cluster|countkeysinslot",
    "cluster|failover",
    "cluster|forget",
    "cluster|getkeysinslot",
    "cluster|getslotmigrations",
    "cluster|meet",
    "cluster|migrateslots",
    "cluster|migration",
    "cluster|myid",
    "cluster|replicate",
    "cluster|reset",
    "cluster|set-config-epoch",
    "cluster|setslot",
    "function",
    "function|delete",
    "function|dump",
    "function|flush",
    "function|list",
    "function|restore",
    "memory",
    "memory|usage",
    "migrate",
    "restore-asking",
    "asking",
    "hset",
    "pexpire",
    "restore",
    "rpush",
    "sadd",
    "scan",
    "xadd",
    "zadd",
    "cluster|delslots",
    "command",
    "discard",
    "dump",
    "psync",
    "pttl",
    "replconf",
    "unlink",
    "wait",
    "select",
    "type",
    "failover",
    "shutdown",
    "acl",
    "acl|setuser",
    "acl|deluser",
    "acl|save",
    // Sentinels send these.
    "exec",
    "multi",
    "publish",
    "role",
    "script",
    "script|kill",
    "slaveof",
    "subscribe",
    "debug",
];

/// Where a node listens and what it announces.
const CONTACT: [&str; 6] = [
    "port",
    "tls-port",
    "tls-replication",
    "tls-cluster",
    "cluster-announce-*",
    "replica-announce-*",
];

/// The client name of looking connections, which distinguishes them from an application's.
pub(super) const LOOKING: &str = "reeve-look";
/// How many `ACL LOG` entries are read: the default of `acllog-max-len`.
const REFUSALS: usize = 128;

/// If a node has more ACL users than this, no names are kept.
const USERS: usize = 1000;

/// The longest value of a setting that is read.
const SETTING: usize = 16 << 10;

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Question {
    Info,
    /// `INFO` with the counts of commands, in one command.
    InfoWithCounts {
        /// Before 7.0, `INFO` takes one section. From then on `all` has percentiles, which are costly.
        lists_sections: bool,
    },
    CommandCounts,
    ClusterInfo,
    ClusterNodes,
    ClusterShards,
    SlotJobs,
    Imports,
    Setting(String),
    /// The settings that match a pattern. None of them may be a secret.
    Settings(&'static str),
    Functions,
    Libraries,
    DefaultUser,
    /// The ACL user of a credential that has a username.
    User(String),
    UserNames,
    /// Not a query: sets the connection's client name.
    Name,
    Clients,
    Refusals,
    /// The login that a Sentinel uses for other Sentinels.
    PeerLogin,
    Commands,
    /// Whether it knows the commands by which Sentinels promote a replica.
    Promotion,
    SlowLog,
    SentinelId,
    Watches,
}

/// The replies by question. Error replies are kept only for `Question::Setting`.
pub(super) struct Answers(pub BTreeMap<Question, Value>);

/// What to ask; everything while it is not known which questions the server understands.
pub(super) fn questions(ask: &LookOptions, facts: Option<&Facts>) -> Vec<Question> {
    let clustered = facts.is_none_or(|f| f.clustered);
    let can = |what: fn(&Capabilities) -> bool| facts.is_none_or(|f| what(&f.capabilities));
    let is = |kind| facts.is_none_or(|f| f.kind == kind);
    // The first look of a connection finds out what the login may ask.
    let is_whole = facts.is_none() || !ask.without_settings;
    let mut questions = match is_whole {
        true => vec![Question::Info],
        false => vec![Question::InfoWithCounts { lists_sections: can(|c| c.functions) }],
    };
    // The counts come first, so that any change after them shows at the next look.
    questions.extend(
        (is_whole && ask.change_sign && is(NodeKind::Data)).then_some(Question::CommandCounts),
    );
    questions.extend(is_whole.then_some(Question::DefaultUser));
    if ask.rights {
        questions.push(Question::Commands);
    }
    if is(NodeKind::Sentinel) {
        questions.extend([Question::SentinelId, Question::Watches]);
        questions.extend(ask.passwords.then_some(Question::PeerLogin));
    }
    if !is(NodeKind::Data) {
        return questions;
    }
    questions.extend(facts.is_none().then_some(Question::Promotion));
    if clustered {
        questions.push(Question::ClusterInfo);
    }
    if clustered && ask.tables_from.is_none() {
        questions.push(Question::ClusterNodes);
        questions.extend(can(|c| c.cluster_shards).then_some(Question::ClusterShards));
    }
    questions.extend((ask.libraries && can(|c| c.functions)).then_some(Question::Libraries));
    if !is_whole {
        return questions;
    }
    if clustered && can(|c| c.atomic_slots == Some(MovedBy::Source)) {
        questions.push(Question::SlotJobs);
    }
    if clustered && can(|c| c.atomic_slots == Some(MovedBy::Target)) {
        questions.push(Question::Imports);
    }
    if can(|c| c.functions) {
        questions.push(Question::Functions);
    }
    if facts.is_none_or(|f| f.slow_log) {
        questions.push(Question::SlowLog);
    }
    if facts.is_none_or(|f| f.user_names) {
        questions.push(Question::UserNames);
    }
    if ask.without_settings {
        return questions;
    }
    let names: BTreeSet<&str> = ask.settings.iter().map(String::as_str).chain(LOGIN).collect();
    questions.extend(names.into_iter().map(|name| Question::Setting(name.to_owned())));
    questions.extend(CONTACT.map(Question::Settings));
    questions
}

pub(super) fn batch(questions: &[Question]) -> redis::Pipeline {
    let mut batch = redis::pipe();
    for question in questions {
        match question {
            Question::Info => batch.cmd("INFO"),
            Question::InfoWithCounts { lists_sections: true } => {
                batch.cmd("INFO").arg("default").arg("commandstats")
            }
            Question::InfoWithCounts { lists_sections: false } => batch.cmd("INFO").arg("all"),
            Question::CommandCounts => batch.cmd("INFO").arg("commandstats"),
            Question::ClusterInfo => batch.cmd("CLUSTER").arg("INFO"),
            Question::ClusterNodes => batch.cmd("CLUSTER").arg("NODES"),
            Question::ClusterShards => batch.cmd("CLUSTER").arg("SHARDS"),
            Question::SlotJobs => batch.cmd("CLUSTER").arg("GETSLOTMIGRATIONS"),
            Question::Imports => batch.cmd("CLUSTER").arg("MIGRATION").arg("STATUS").arg("ALL"),
            // One name per command: Redis 6.2 accepts no more.
            Question::Setting(name) => batch.cmd("CONFIG").arg("GET").arg(name),
            Question::Settings(pattern) => batch.cmd("CONFIG").arg("GET").arg(pattern),
            Question::Functions => batch.cmd("FUNCTION").arg("STATS"),
            Question::Libraries => batch.cmd("FUNCTION").arg("LIST").arg("WITHCODE"),
            Question::DefaultUser => batch.cmd("ACL").arg("GETUSER").arg("default"),
            Question::User(name) => batch.cmd("ACL").arg("GETUSER").arg(name),
            Question::UserNames => batch.cmd("ACL").arg("USERS"),
            Question::Name => batch.cmd("CLIENT").arg("SETNAME").arg(LOOKING),
            Question::Clients => batch.cmd("CLIENT").arg("LIST"),
            Question::Refusals => batch.cmd("ACL").arg("LOG").arg(REFUSALS),
            Question::PeerLogin => batch.cmd("SENTINEL").arg("CONFIG").arg("GET").arg("sentinel-*"),
            Question::Commands => batch.cmd("COMMAND").arg("INFO").arg(&NEEDED[..]),
            Question::Promotion => batch.cmd("COMMAND").arg("INFO").arg(&OF_PROMOTION[..]),
            Question::SlowLog => batch.cmd("SLOWLOG").arg("GET").arg(slow_log::ENTRIES),
            Question::SentinelId => batch.cmd("SENTINEL").arg("MYID"),
            Question::Watches => batch.cmd("SENTINEL").arg("MASTERS"),
        };
    }
    batch
}

impl Question {
    /// `ACL GETUSER` for this user, or for the default user.
    pub fn of_user(name: Option<&str>) -> Self {
        name.map_or(Self::DefaultUser, |name| Self::User(name.to_owned()))
    }

    /// Whether this error must fail the look. Being denied the cluster state is not the same as
    /// there being no cluster.
    fn is_vital(&self, error: &ServerError) -> bool {
        match self {
            Self::Info | Self::InfoWithCounts { .. } => true,
            Self::ClusterInfo | Self::ClusterNodes | Self::SentinelId | Self::Watches => {
                error.code() == "NOPERM"
            }
            Self::CommandCounts
            | Self::ClusterShards
            | Self::SlotJobs
            | Self::Imports
            | Self::Setting(_)
            | Self::Settings(_)
            | Self::Functions
            | Self::Libraries
            | Self::DefaultUser
            | Self::User(_)
            | Self::UserNames
            | Self::Name
            | Self::Clients
            | Self::Refusals
            | Self::PeerLogin
            | Self::Commands
            | Self::Promotion
            | Self::SlowLog => false,
        }
    }
}

impl Answers {
    pub fn new(
        target: &Target,
        questions: Vec<Question>,
        replies: Vec<Value>,
    ) -> Result<Self, FleetError> {
        let mut answers = BTreeMap::new();
        for (question, reply) in questions.into_iter().zip(replies) {
            match reply {
                Value::ServerError(error) if question.is_vital(&error) => {
                    return Err(rejected(target, &error));
                }
                // Errors for settings are kept, so that callers can report why they are missing.
                Value::ServerError(_) if !matches!(question, Question::Setting(_)) => {}
                reply => {
                    answers.insert(question, reply);
                }
            }
        }
        Ok(Self(answers))
    }

    pub fn text(&self, question: &Question) -> String {
        self.0.get(question).and_then(text).unwrap_or_default().into_owned()
    }

    /// The text of `INFO`, with the counts of commands if they were asked for.
    pub fn info(&self) -> String {
        let is_part = |question: &Question| {
            matches!(
                question,
                Question::Info | Question::InfoWithCounts { .. } | Question::CommandCounts
            )
        };
        let parts = self.0.iter().filter(|(question, _)| is_part(question));
        parts.filter_map(|(_, part)| text(part)).collect::<Vec<_>>().join("\n")
    }

    pub fn setting(&self, name: &str) -> Option<String> {
        let answer = self.0.get(&Question::Setting(name.to_owned()))?;
        let value = field(answer, name).and_then(text).filter(|value| value.len() <= SETTING);
        value.map(|value| value.into_owned())
    }

    /// Where the node listens and what it announces, by the names of the settings.
    pub fn contact_settings(&self) -> BTreeMap<String, String> {
        let answers = CONTACT.iter().filter_map(|pattern| self.0.get(&Question::Settings(pattern)));
        let read = |(name, value)| {
            let value = text(value).filter(|value| value.len() <= SETTING)?;
            Some((text(name)?.into_owned(), value.into_owned()))
        };
        answers.flat_map(pairs).filter_map(read).collect()
    }

    /// The error reply to `CONFIG GET`, if any.
    pub fn settings_error(&self) -> Option<String> {
        self.0.iter().find_map(|(question, answer)| match (question, answer) {
            (Question::Setting(_), Value::ServerError(error)) => {
                let words = error.details().unwrap_or_default();
                Some(format!("{} {words}", error.code()).trim_end().to_owned())
            }
            _ => None,
        })
    }

    pub fn user_names(&self) -> Option<BTreeSet<String>> {
        let names = items(self.0.get(&Question::UserNames)?).filter_map(text).take(USERS + 1);
        // No application depends on the user as which Reeve writes, so a replica does not lack it.
        let names: BTreeSet<String> =
            names.filter(|name| name != RESTORE_USER).map(|name| shortened(&name, 100)).collect();
        (1..=USERS).contains(&names.len()).then_some(names)
    }

    /// For each command of [`OF_PROMOTION`], its name if the node does not know it.
    pub fn unknown_commands(&self) -> [Option<&'static str>; 3] {
        let mut listed = self.0.get(&Question::Promotion).into_iter().flat_map(items);
        OF_PROMOTION.map(|name| (listed.next() == Some(&Value::Nil)).then_some(name))
    }

    pub fn slow_log_goes_on(&self) -> bool {
        self.0.get(&Question::SlowLog).is_some_and(slow_log::may_go_on)
    }

    pub fn slow_commands(&self, target: &Target) -> Vec<SlowCommand> {
        let log = self.0.get(&Question::SlowLog);
        log.map(|log| slow_log::read(log, target.login.as_deref())).unwrap_or_default()
    }

    /// Server-side slot migrations in progress: exports (Valkey 9) or imports (Redis 8.4, including
    /// failed ones, which it retries).
    pub fn jobs(&self, target: &Target, me: &ClusterNodeId) -> Vec<SlotJobView> {
        let me = || Some(me.clone());
        let gives = |job: &SlotJob| job.giving && job.state == JobState::Running;
        let give = |job: SlotJob| SlotJobView { slots: job.slots, from: me(), to: job.other };
        let takes = |job: &SlotJob| {
            !job.giving && matches!(job.state, JobState::Running | JobState::Failed)
        };
        let take = |job: SlotJob| SlotJobView { slots: job.slots, from: job.other, to: me() };
        let reply = |question| self.0.get(&question);
        let given = reply(Question::SlotJobs).and_then(|reply| slot_jobs::of_valkey(reply, target));
        let taken = reply(Question::Imports).and_then(|reply| slot_jobs::of_redis(reply, target));
        let given = given.into_iter().flatten().filter(gives).map(give);
        let taken = taken.into_iter().flatten().filter(takes).map(take);
        given.chain(taken).collect()
    }

    pub fn has_functions(&self) -> bool {
        let engines = self.0.get(&Question::Functions).and_then(|stats| field(stats, "engines"));
        let count = |engine| field(engine, "functions_count").and_then(text);
        engines
            .into_iter()
            .flat_map(pairs)
            .filter_map(|(_, engine)| count(engine))
            .any(|count| count != "0")
    }

    /// The function libraries; `None` if any cannot be parsed, since an omitted one would look
    /// absent.
    pub fn libraries(&self) -> Option<Libraries> {
        let library = |library| {
            let name = field(library, "library_name").and_then(text)?;
            let code = field(library, "library_code").and_then(text)?;
            Some((name.into_owned(), digest(code.as_bytes())))
        };
        items(self.0.get(&Question::Libraries)?).map(library).collect()
    }

    /// Which of the commands that plans may need cannot be sent; `None` if that cannot be
    /// determined.
    pub fn rights(&self, target: &Target) -> Option<Rights> {
        let (own, none) =
            (target.login.as_ref().and_then(|login| login.username.clone()), BTreeMap::new());
        let user = self.0.get(&Question::of_user(own.as_deref()));
        let rules = field(user?, "commands").and_then(text)?;
        // Selectors may allow more.
        let selectors = field(user?, "selectors").is_some_and(|all| items(all).next().is_some());
        let listed = self.0.get(&Question::Commands);
        // Without the list, rules that name whole categories cannot be judged.
        if listed.is_none() && rules.replace("@all", "").contains('@') {
            return None;
        }
        let known: BTreeMap<&str, &Value> =
            NEEDED.into_iter().zip(listed.into_iter().flat_map(items)).collect();
        let info =
            |name: &str| known.get(name).copied().filter(|info| items(info).next().is_some());
        let categories = |info: &Value| -> BTreeSet<String> {
            items(info)
                .nth(6)
                .into_iter()
                .flat_map(items)
                .filter_map(text)
                .map(Into::into)
                .collect()
        };
        let names = target.login.as_ref().map(|login| login.commands()).unwrap_or(&none);
        let lack = |name: &str| {
            let parent = name.split('|').next().unwrap_or_default();
            if names.contains_key(&parent.to_ascii_uppercase()) {
                return None;
            }
            // Servers before 7.0 do not list subcommands.
            let lists_parts = info("config|get").is_some();
            match info(name).or_else(|| info(parent)) {
                None if listed.is_some() => Some(Lack::Unknown),
                None if selectors || allows(&rules, name, &BTreeSet::new()) => None,
                None => Some(Lack::Forbidden),
                // This subcommand may only exist in a later version.
                Some(_) if lists_parts && info(name).is_none() => None,
                Some(info) if selectors || allows(&rules, name, &categories(info)) => None,
                Some(_) => Some(Lack::Forbidden),
            }
        };
        // A string, or an array before 7.0.
        let keys = field(user?, "keys");
        let patterns =
            keys.into_iter().flat_map(|keys| items(keys).filter_map(text).chain(text(keys)));
        let mut patterns: Vec<String> = patterns.map(Into::into).collect();
        patterns.retain(|all| all.split_whitespace().any(|one| [ALL_KEYS, "*"].contains(&one)));
        let reaches_all = selectors || keys.is_none() || !patterns.is_empty();
        let lacks = NEEDED.iter().filter_map(|name| Some(((*name).to_owned(), lack(name)?)));
        let lacks = lacks.chain((!reaches_all).then(|| (ALL_KEYS.to_owned(), Lack::Forbidden)));
        Some(Rights { user: own.unwrap_or_else(|| "default".to_owned()), lacks: lacks.collect() })
    }

    /// Whether the default user, which every connection starts as, is off or has a password.
    pub fn requires_login(&self) -> Option<bool> {
        let flags = field(self.0.get(&Question::DefaultUser)?, "flags")?;
        let has = |name| items(flags).filter_map(text).any(|flag| flag == name);
        Some(!(has("on") && has("nopass")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use reeve_domain::model::node::{Flavor, Version};

    #[test]
    fn a_known_server_is_not_asked_what_it_lacks() {
        let facts = |flavor, major, clustered| {
            let capabilities = Capabilities::of(flavor, Version::new(major, 2, 0));
            let facts = Facts {
                capabilities,
                clustered,
                kind: NodeKind::Data,
                slow_log: true,
                user_names: true,
                shows_users: true,
                unknown_commands: [None; 3],
            };
            questions(&LookOptions::default(), Some(&facts))
        };
        let mut unknown = questions(&LookOptions::default(), None);
        unknown.retain(|q| {
            !matches!(
                q,
                Question::SentinelId | Question::Watches | Question::Imports | Question::Promotion
            )
        });
        assert_eq!(facts(Flavor::Valkey, 9, true), unknown);
        assert!(!facts(Flavor::Valkey, 8, true).contains(&Question::SlotJobs));
        let newest = Facts {
            capabilities: Capabilities::of(Flavor::Redis, Version::new(8, 4, 0)),
            clustered: true,
            kind: NodeKind::Data,
            slow_log: false,
            user_names: false,
            shows_users: true,
            unknown_commands: [None; 3],
        };
        let newest = questions(&LookOptions::default(), Some(&newest));
        assert!(newest.contains(&Question::Imports) && !newest.contains(&Question::SlotJobs));
        let old = facts(Flavor::Redis, 6, true);
        assert!(!old.contains(&Question::ClusterShards) && !old.contains(&Question::Functions));
        let alone = facts(Flavor::Redis, 7, false);
        assert!(!alone.contains(&Question::ClusterNodes) && alone.contains(&Question::Functions));
    }

    #[test]
    fn libraries_are_asked_for_on_demand() {
        let options = LookOptions { libraries: true, ..LookOptions::default() };
        assert!(questions(&options, None).contains(&Question::Libraries));
        assert!(!questions(&LookOptions::default(), None).contains(&Question::Libraries));
    }
}
