//! A look: everything that a [`Report`] holds, asked in one batch.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::Ordering;

use super::connection::{Connection, Facts};
use super::contact::contact;
use super::errors::{NoAnswer, silent, unreachable, without_secrets};
use super::info::Info;
use super::node::Node;
use super::questions::{Answers, LOGIN, Question, batch, questions};
use super::timeouts::Timeouts;
use super::user_logins;
use super::value::text;
use super::{
    client_writes, cluster_nodes, foreign_slots, held_clients, hidden_keys, load_errors, movers,
    passwords, sentinel, sentinel_rights, signs, slow_log, users,
};
use crate::{FleetError, LookOptions, Target};
use reeve_domain::Timestamp;
use reeve_domain::model::credential::Credential;
use reeve_domain::model::node::NodeKind;
use reeve_domain::model::spec::settings::is_secret;
use reeve_domain::model::text::shortened;
use reeve_domain::observed::access::passwords::Passwords;
use reeve_domain::observed::cluster::table_turns::is_unchanged;
use reeve_domain::observed::report::Report;
use reeve_domain::observed::role::Role;
use reeve_domain::observed::statistics::Statistics;

/// Maximum number of modules read, and maximum length of a name.
const MODULES: usize = 100;
const MODULE: usize = 100;

pub(super) async fn look(
    node: &Node,
    target: &Target,
    ask: &LookOptions,
    times: &Timeouts,
    now: impl Fn() -> Timestamp,
) -> Result<Report, FleetError> {
    let mut ask = Cow::Borrowed(ask);
    loop {
        let (connection, fresh) = node.looking(target, times, ask.reconnect).await?;
        match ask_all(&connection, target, &ask, times, &now).await {
            Ok(Ok(report))
                if ask.tables_from.as_ref().is_some_and(|r| !is_unchanged(r, &report)) =>
            {
                ask.to_mut().tables_from = None;
            }
            Ok(looked) => return looked,
            Err(lost) => {
                node.drop_looking(&connection).await;
                match lost {
                    // A reused connection may have been broken by a restart, so retry on a new one.
                    NoAnswer::Broken(_) if !fresh => {}
                    NoAnswer::Broken(_) | NoAnswer::TimedOut(_) => {
                        return Err(silent(target, &lost));
                    }
                }
            }
        }
    }
}

/// Asks all questions. A Sentinel gets a second batch, about the deployments it monitors.
async fn ask_all(
    connection: &Connection,
    target: &Target,
    ask: &LookOptions,
    times: &Timeouts,
    now: impl Fn() -> Timestamp,
) -> Result<Result<Report, FleetError>, NoAnswer> {
    let mut questions = questions(ask, connection.facts.get());
    let user = |login: &Option<Arc<Credential>>| login.as_ref()?.username.clone();
    let own = user(&target.login).filter(|_| ask.rights || ask.passwords);
    let shows_users = connection.facts.get().is_none_or(|facts| facts.shows_users);
    let others = user(&target.replication)
        .filter(|_| ask.passwords || (shows_users && !ask.without_settings));
    let users: BTreeSet<String> = own.into_iter().chain(others).collect();
    questions.extend(users.into_iter().map(Question::User));
    questions.extend(ask.passwords.then(|| Question::Setting("aclfile".to_owned())));
    questions.extend(ask.old_login.iter().flat_map(|old| passwords::questions(old)));
    let is_new = connection.facts.get().is_none();
    questions.extend((is_new && target.login.is_some()).then_some(Question::Name));
    let own_commands = connection.commands.load(Ordering::Relaxed);
    let replies = connection.ask(&batch(&questions), times.look).await?;
    let answers = match Answers::new(target, questions, replies) {
        Ok(answers) => answers,
        Err(error) => return Ok(Err(error)),
    };
    let info_text = answers.info();
    let info = Info::parse(&info_text);
    let mut report = match report(target, ask, &answers, &info, now()) {
        Ok(report) => report,
        Err(error) => return Ok(Err(error)),
    };
    report.modules = modules(&info_text);
    let sign = connection.signs.sign(&info).filter(|_| ask.change_sign);
    if !ask.without_settings && connection.signs.is_new(sign) {
        connection.users.forget();
    }
    report.statistics.own_commands = own_commands;
    let kind = report.kind;
    let facts = connection.facts.get_or_init(|| Facts {
        capabilities: report.capabilities(),
        clustered: report.cluster_enabled,
        kind,
        slow_log: answers.0.contains_key(&Question::SlowLog),
        user_names: answers.0.contains_key(&Question::UserNames),
        shows_users: answers.0.contains_key(&Question::DefaultUser),
        unknown_commands: answers.unknown_commands(),
    });
    report.unknown_commands = facts.unknown_commands.into_iter().flatten().collect();
    let settings = answers.contact_settings();
    report.contact = contact(&settings, connection, &target.address, report.cluster_enabled);
    report.certificate_ends = connection.certificate.as_ref().map(|certificate| certificate.ends);
    report.authority_ends =
        connection.certificate.and_then(|certificate| certificate.authority_ends);
    if report.serves() {
        let socket = (connection.ip, target.address.port()).into();
        let unresolved =
            connection.name_check.is_gone().then(|| "its name does not resolve".to_owned());
        report.connect_error = connection.connect_probe.check(target, socket).or(unresolved);
    }
    let wants_movers = report.cluster.as_ref().is_some_and(|v| ask.movers || !v.open.is_empty());

    if wants_movers || (report.role == Role::Primary && held_clients::may_have_some(&info)) {
        let mut who = redis::pipe();
        who.cmd("CLIENT").arg("LIST").arg("TYPE").arg("normal");
        let clients = connection.ask(&who, times.look).await?;
        let clients = clients.first().and_then(text).unwrap_or_default();
        report.statistics.held_clients = held_clients::count(&clients);
        if let Some(view) = report.cluster.as_mut().filter(|_| wants_movers) {
            view.movers = movers::read(&clients);
        }
    }
    add_command_counts(connection, ask, times, &mut report).await?;
    if let Some(asked) = ask.users.as_ref().filter(|_| kind == NodeKind::Data) {
        report.users = Some(users::read(connection, target, asked, times.look).await?);
    }
    if let Some(names) = report.user_names.as_ref().filter(|_| kind == NodeKind::Data) {
        report.user_logins =
            user_logins::read(connection, target, names, sign.is_some(), times.look).await?;
        if ask.users_in_use && report.role == Role::Primary {
            report.statistics.users_in_use =
                user_logins::in_use(connection, target, names, times.look).await?;
        }
    }
    if ask.for_diagnosis {
        add_slow_questions(connection, ask, &info, times, &mut report).await?;
    }
    if sign.is_some() && kind == NodeKind::Data {
        add_slow_log(connection, target, ask, &info, times, &mut report).await?;
        let sign =
            if ask.without_settings { sign } else { last_sign(connection, &info, times).await? };
        // Slot migrations come and go by themselves.
        let imports = Info::parse(&answers.text(&Question::ClusterInfo))
            .number("cluster_slot_migration_active_tasks");
        let migrates =
            imports > 0 || report.cluster.as_ref().is_some_and(|view| !view.jobs.is_empty());
        report.statistics.change_sign = sign.filter(|_| !migrates);
    }
    if kind == NodeKind::Sentinel {
        let masters = answers.0.get(&Question::Watches);
        if masters.is_none() {
            return Ok(Err(FleetError::Rejected {
                node: target.address.clone(),
                code: "ERR".to_owned(),
                message: "it does not answer SENTINEL MASTERS, which clients need too: take `rename-command SENTINEL` out of its config file, and restart it".to_owned(),
            }));
        }
        let mut view = sentinel::view(masters, ask.master.as_deref());
        view.my_id = answers.text(&Question::SentinelId);
        view.tilt = info.is("sentinel_tilt", "1");
        let names: Vec<String> = view.watches.keys().cloned().collect();
        if !names.is_empty() {
            let replies = connection.ask(&sentinel::questions(&names), times.look).await?;
            sentinel::complete(&mut view, &names, &replies);
        }
        report.sentinel = Some(view);
    }
    Ok(Ok(report))
}

/// The sign as it is at the end of a whole look.
async fn last_sign(
    connection: &Connection,
    info: &Info<'_>,
    times: &Timeouts,
) -> Result<Option<u64>, NoAnswer> {
    let mut sign = connection.signs.sign(info);
    if signs::counts_own_questions(info) {
        let again = batch(&[Question::InfoWithCounts { lists_sections: false }]);
        let again = connection.ask(&again, times.look).await?;
        sign =
            connection.signs.sign(&Info::parse(&again.first().and_then(text).unwrap_or_default()));
    }
    connection.signs.note_whole_look(sign);
    Ok(sign)
}

/// A look without settings reads the slow log only if the node has been busy enough for a new entry.
async fn add_slow_log(
    connection: &Connection,
    target: &Target,
    ask: &LookOptions,
    info: &Info<'_>,
    times: &Timeouts,
    report: &mut Report,
) -> Result<(), NoAnswer> {
    let (signs, statistics) = (&connection.signs, &mut report.statistics);
    let may_have_stalled = signs.may_have_stalled(info);
    if !ask.without_settings {
        signs.note_slow_log(statistics.slow_commands.clone(), statistics.slow_log_goes_on);
    } else if may_have_stalled && connection.facts.get().is_some_and(|facts| facts.slow_log) {
        for log in connection.ask(&batch(&[Question::SlowLog]), times.look).await? {
            signs.note_slow_log(
                slow_log::read(&log, target.login.as_deref()),
                slow_log::may_go_on(&log),
            );
        }
    }
    signs.recall_slow_log(statistics);
    Ok(())
}

/// Adds what the statistics per command show, where that matters.
async fn add_command_counts(
    connection: &Connection,
    ask: &LookOptions,
    times: &Timeouts,
    report: &mut Report,
) -> Result<(), NoAnswer> {
    let counts_writes =
        ask.client_writes && report.kind == NodeKind::Data && !report.cluster_enabled;
    let counts_errors = load_errors::may_have_some(report);
    if !counts_writes && !counts_errors {
        return Ok(());
    }
    let mut question = redis::pipe();
    question.cmd("INFO").arg("commandstats");
    let stats = connection.ask(&question, times.look).await?;
    let stats = stats.first().and_then(text).unwrap_or_default();
    let Statistics { errors, rejected_writes, client_writes, flushes, .. } = &mut report.statistics;
    if counts_errors {
        *rejected_writes = rejected_writes.saturating_sub(load_errors::count(errors, &stats));
    }
    if counts_writes {
        *client_writes = client_writes::count(&stats);
        *flushes = client_writes::flushes(&stats);
    }
    Ok(())
}

/// Adds data that only findings need, which is read incrementally or rarely.
async fn add_slow_questions(
    connection: &Connection,
    ask: &LookOptions,
    info: &Info<'_>,
    times: &Timeouts,
    report: &mut Report,
) -> Result<(), NoAnswer> {
    if ask.master.is_some() {
        report.sentinels_lack = sentinel_rights::read(connection, report, times.look).await?;
    }
    if let Some(view) = report.cluster.as_ref().filter(|_| report.serves()) {
        let slots = connection.foreign_slots.due(view, report.keys, signs::arrivals(info));
        let answers = match slots.is_empty() {
            true => vec![],
            false => connection.ask(&foreign_slots::questions(&slots), times.look).await?,
        };
        report.foreign_keys = connection.foreign_slots.note(&slots, &answers);
    }
    let hidden = &connection.hidden_keys;
    if !hidden_keys::can_count(report) {
        hidden.note(None);
    } else if let Some(keys) = hidden.recent().filter(|_| !ask.recounts_hidden_keys) {
        report.statistics.hidden_keys = keys;
    } else {
        let answers = connection.ask(&hidden_keys::questions(), times.look).await?;
        let keys = hidden_keys::count(&answers);
        report.statistics.hidden_keys = keys.unwrap_or(0);
        report.statistics.hidden_keys_unknown = keys.is_none();
        hidden.note(Some(report.statistics.hidden_keys));
    }
    Ok(())
}

fn report(
    target: &Target,
    ask: &LookOptions,
    answers: &Answers,
    info: &Info,
    observed_at: Timestamp,
) -> Result<Report, FleetError> {
    if !info.is_credible() {
        return Err(unreachable(target, "it does not answer INFO as Redis does"));
    }
    let (flavor, version) = info.server();
    let kind = info.kind();
    let role = match kind {
        NodeKind::Sentinel => Role::Sentinel,
        NodeKind::Data => info.role(),
    };
    let cluster_enabled = info.is("cluster_enabled", "1");
    let health =
        answers.0.get(&Question::ClusterShards).map(cluster_nodes::health).unwrap_or_default();
    let cluster = || {
        let info = answers.text(&Question::ClusterInfo);
        let mut view = match &ask.tables_from {
            Some(before) => cluster_nodes::view_as_before(before.cluster.as_ref()?, &info)?,
            None => cluster_nodes::view(&answers.text(&Question::ClusterNodes), &info, health)?,
        };
        view.jobs = answers.jobs(target, &view.my_id);
        Some(view)
    };
    let readable = answers.settings_error().is_none();
    let [user, password] = LOGIN.map(|name| answers.setting(name));
    Ok(Report {
        observed_at,
        kind,
        flavor,
        version,
        run_id: info.text("run_id"),
        uptime_seconds: info.number("uptime_in_seconds"),
        loading: info.is("loading", "1"),
        role,
        replication: info.replication(role).of_node(&target.address),
        memory: info.memory(),
        persistence: info.persistence(),
        statistics: Statistics {
            slow_commands: answers.slow_commands(target),
            slow_log_goes_on: answers.slow_log_goes_on(),
            ..info.statistics()
        },
        // These cannot be derived from a single look.
        recurring_errors: BTreeMap::new(),
        paused_since: None,
        started_beside: None,
        forgot_replica_role: false,
        keys: info.keys(),
        functions: answers.has_functions(),

        libraries: answers.libraries(),
        connected_clients: info.number("connected_clients"),
        cluster_enabled,
        cluster: cluster_enabled.then(cluster).flatten(),
        settings: ask
            .settings
            .iter()
            .filter(|name| !is_secret(name))
            .filter_map(|name| Some((name.clone(), answers.setting(name)?)))
            .collect(),
        settings_error: answers
            .settings_error()
            .filter(|_| kind == NodeKind::Data)
            .map(|error| without_secrets(&error, target)),
        has_config_file: info.get("config_file").map(|file| !file.is_empty()),
        has_replication_login: password.as_ref().is_some_and(|password| !password.is_empty()),
        // A login that the node does not show counts as a mismatch. If no setting can be read at
        // all, the result is unknown.
        replication_login_as_wanted: readable.then_some(target.replication.as_ref()).flatten().map(
            |wanted| {
                let user = user.as_deref().filter(|user| !user.is_empty());
                user == wanted.username.as_deref() && password.as_deref() == Some(wanted.reveal())
            },
        ),
        sentinel: None,
        requires_login: answers.requires_login().unwrap_or(target.login.is_some()),
        rights: ask.rights.then(|| answers.rights(target)).flatten(),
        passwords: ask.passwords.then(|| Passwords {
            logins: user_logins::of_credentials(answers, target),
            ..passwords::read(answers, target, kind, ask.old_login.as_deref(), observed_at)
        }),
        users: None,
        user_names: answers.user_names(),
        user_logins: [].into(),
        default_user: (answers.0.get(&Question::DefaultUser))
            .and_then(user_logins::login)
            .map(Box::new),
        sent_login: user_logins::sent(user, password).map(Box::new),
        refuses_replication_login: (target.replication.as_ref())
            .filter(|_| kind == NodeKind::Data)
            .and_then(|login| passwords::refusal_of_replicas(answers, login)),
        // Filled in by `ask_all`.
        modules: BTreeSet::new(),
        unknown_commands: vec![],
        sentinels_lack: None,
        foreign_keys: None,
        connect_error: None,
        contact: None,
        certificate_ends: None,
        authority_ends: None,
        // Not part of a look: callers that need it probe the port.
        bus_reachable: None,
    })
}

/// The names in lines such as `module:name=ReJSON,ver=20609`.
fn modules(info: &str) -> BTreeSet<String> {
    let lines = info.find("module:name=").and_then(|first| info.get(first..)).unwrap_or_default();
    let names =
        lines.lines().filter_map(|line| line.strip_prefix("module:name=")?.split(',').next());
    names.map(|name| shortened(name, MODULE)).take(MODULES).collect()
}

#[cfg(test)]
mod tests {
    use redis::Value;

    use super::*;
    use crate::redis::tests::{REPLICA, VALKEY};
    use reeve_domain::observed::cluster::functions::{Libraries, digest};

    fn word(text: &str) -> Value {
        Value::BulkString(text.into())
    }

    fn list(texts: &[&str]) -> Value {
        Value::Array(texts.iter().map(|text| word(text)).collect())
    }

    fn target(replication: Option<(Option<&str>, &str)>) -> Target {
        let credential = |(user, password): (Option<&str>, &str)| {
            Arc::new(Credential::new(user.map(str::to_owned), password.to_owned()))
        };
        let address = "127.0.0.1:7001".parse().unwrap();
        let replication = replication.map(credential);
        Target { address, login: None, replication, users: Arc::default(), tls: None, fence: None }
    }

    fn read(target: &Target, ask: &LookOptions, answers: &[(Question, Value)]) -> Report {
        let answers = Answers(answers.iter().cloned().collect());
        let info = answers.text(&Question::Info);
        report(target, ask, &answers, &Info::parse(&info), Timestamp::UNIX_EPOCH).unwrap()
    }

    fn setting(name: &str, value: &str) -> (Question, Value) {
        (Question::Setting(name.to_owned()), list(&[name, value]))
    }

    #[test]
    fn info_alone_is_enough() {
        let seen = read(&target(None), &LookOptions::default(), &[(Question::Info, word(REPLICA))]);
        assert_eq!(seen.role, Role::Replica);
        assert_eq!((seen.replication.offset, seen.replication.last_io_seconds), (240, Some(3)));
        assert!(seen.replication.link_up && seen.persistence.last_bgsave_ok);
        assert!(seen.cluster_enabled && seen.cluster.is_none());
        assert_eq!(
            (seen.keys, seen.has_replication_login, seen.requires_login),
            (42, false, false)
        );
        assert_eq!(seen.replication_login_as_wanted, None);
    }

    #[test]
    fn secrets_are_compared_but_never_shown() {
        let names = ["masterauth", "requirepass", "maxmemory"].map(str::to_owned);
        let ask = LookOptions { settings: names.into(), ..LookOptions::default() };
        let answers = [
            (Question::Info, word(REPLICA)),
            setting("masteruser", ""),
            setting("masterauth", "s3cret"),
            setting("requirepass", "s3cret"),
            setting("maxmemory", "0"),
        ];
        for (wanted, same) in
            [((None, "s3cret"), true), ((Some("repl"), "s3cret"), false), ((None, "other"), false)]
        {
            let seen = read(&target(Some(wanted)), &ask, &answers);
            assert_eq!(seen.replication_login_as_wanted, Some(same), "{wanted:?}");
            assert!(seen.has_replication_login);
            assert_eq!(
                seen.settings.into_iter().collect::<Vec<_>>(),
                [("maxmemory".to_owned(), "0".to_owned())]
            );
        }
    }

    #[test]
    fn the_default_user_says_whether_a_login_is_needed() {
        for (flags, needed) in [
            (["on", "nopass"], false),
            (["on", "sanitize-payload"], true),
            (["off", "nopass"], true),
        ] {
            let user = Value::Array(vec![word("flags"), list(&flags)]);
            let answers = [(Question::Info, word(VALKEY)), (Question::DefaultUser, user)];
            assert_eq!(
                read(&target(None), &LookOptions::default(), &answers).requires_login,
                needed
            );
        }
    }

    #[test]
    fn functions_are_counted() {
        for (count, some) in [(0, false), (2, true)] {
            let engine = Value::Array(vec![word("functions_count"), Value::Int(count)]);
            let engines = Value::Array(vec![word("LUA"), engine]);
            let stats = Value::Array(vec![word("engines"), engines]);
            let answers = [(Question::Info, word(VALKEY)), (Question::Functions, stats)];
            assert_eq!(read(&target(None), &LookOptions::default(), &answers).functions, some);
        }
    }

    #[test]
    fn libraries_are_told_by_their_code() {
        let library = |fields: &[&str]| list(fields);
        let ask = LookOptions { libraries: true, ..LookOptions::default() };
        let seen = |libraries: Vec<Value>| {
            let answers =
                [(Question::Info, word(VALKEY)), (Question::Libraries, Value::Array(libraries))];
            read(&target(None), &ask, &answers).libraries
        };
        let mine = || library(&["library_name", "mine", "engine", "LUA", "library_code", "#!lua"]);
        let known = seen(vec![mine()]);
        assert_eq!(known, Some([("mine".to_owned(), digest(b"#!lua"))].into()));
        assert_eq!(seen(vec![]), Some(Libraries::new()));
        assert_eq!(seen(vec![mine(), library(&["library_name", "other"])]), None);
    }

    #[test]
    fn a_stranger_is_no_report() {
        let answers = Answers(BTreeMap::from([(Question::Info, word("hello"))]));
        let seen = report(
            &target(None),
            &LookOptions::default(),
            &answers,
            &Info::parse("hello"),
            Timestamp::UNIX_EPOCH,
        );
        assert!(matches!(seen, Err(FleetError::Unreachable { .. })));
    }
}
