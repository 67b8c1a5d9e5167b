//! The command line for people and scripts, over the REST API alone.
//!
//! Each family of commands has a file. What they share: [`server`] (which server, with which token), [`output`]
//! (`-o`), [`change`] (preview, consent, and following the plan), [`failure`] (exit statuses).

mod adopt;
mod advise;
mod answers;
mod api;
mod backups;
mod certificates;
mod change;
pub mod completion;
mod consent;
mod credentials;
mod decisions;
mod drills;

pub mod failure;
mod files;
mod fix;
mod follow;
mod haproxy;
mod incident;
mod interrupt;
mod key_reports;
mod keys;
mod log;
mod login;
mod ls;
mod maintain;
mod man;
mod members;
mod messages;
mod nodes;
mod output;
mod pairs;
mod plans;
mod pools;
mod previewed_steps;
mod primaries;
mod profiles;
mod prompts;
mod remedies;
mod restarts;
mod rollouts;
mod server;
mod slots;
mod sources;
mod specs;
mod status;
mod steps;
mod survives;
mod table;
mod terminal;
mod tokens;
mod topology;
mod users;
mod webhooks;
mod whole_topology;
mod words;

use clap::Subcommand;

pub use self::backups::OWN_DATABASE;
use self::failure::Failure;
pub use self::terminal::note;

// All client commands and their helpers. (Not a doc comment, since clap would show it as the
// program's description.)
#[derive(Debug, Subcommand)]
pub enum Command {
    Status(status::StatusArgs),
    Ls(ls::LsArgs),
    Log(log::LogArgs),
    Incident(incident::IncidentArgs),
    Decisions(decisions::DecisionsArgs),
    Survives(survives::SurvivesArgs),
    Fix(fix::FixArgs),
    Nodes(nodes::NodesArgs),

    Pools(pools::PoolsArgs),
    Create(pools::CreateArgs),
    Resize(pools::ResizeArgs),
    Users(users::UsersArgs),

    Get(specs::GetArgs),
    Diff(specs::DiffArgs),
    Apply(specs::ApplyArgs),
    Schema(specs::SchemaArgs),
    Adopt(adopt::AdoptArgs),
    Advise(advise::AdviseArgs),
    Haproxy(haproxy::HaproxyArgs),
    Forget(whole_topology::ForgetArgs),
    /// Empty the nodes of a topology, keys and all, and forget it
    #[command(after_help = "\
The keys of each node are a loss that has to be accepted. To leave the nodes as they are: `reeve forget`.

Example:
  reeve dissolve orders")]
    Dissolve(whole_topology::WholeArgs),

    Failover(primaries::FailoverArgs),
    Automation(decisions::AutomationArgs),
    Drill(drills::DrillArgs),
    Drills(drills::DrillsArgs),
    /// Move primaries away from a zone or a node, for work on it
    #[command(after_help = "\
Examples:
  reeve drain orders --zone a
  reeve drain orders --node 10.0.0.1")]
    Drain(primaries::DrainArgs),
    /// Allow nodes to be primary again after a drain
    #[command(after_help = "Example:\n  reeve undrain orders --zone a")]
    Undrain(primaries::DrainArgs),
    /// Move primaries back to where the spec prefers them
    #[command(after_help = "Example:\n  reeve move-primaries orders      # after work on a zone")]
    MovePrimaries(whole_topology::WholeArgs),
    Replace(members::ReplaceArgs),
    AddReplica(members::AddReplicaArgs),
    /// Take a replica out of its shard
    #[command(after_help = "Example:\n  reeve remove-replica orders 10.0.0.7")]
    RemoveReplica(members::RemoveArgs),
    AddSentinel(members::AddSentinelArgs),
    /// Take a Sentinel out
    #[command(after_help = "Example:\n  reeve remove-sentinel orders 10.0.0.7:26379")]
    RemoveSentinel(members::RemoveArgs),

    Reshard(slots::ReshardArgs),
    Rebalance(slots::RebalanceArgs),
    AddShard(slots::AddShardArgs),
    RemoveShard(slots::RemoveShardArgs),
    ReplaceShard(slots::ReplaceShardArgs),

    Set(whole_topology::SetArgs),
    RollingRestart(restarts::RollingRestartArgs),
    Upgrade(restarts::UpgradeArgs),
    RotateCertificates(certificates::RotateCertificatesArgs),
    RotateCredential(credentials::RotateCredentialArgs),
    Rollout(rollouts::RolloutArgs),
    Maintain(maintain::MaintainArgs),
    Keys(key_reports::KeysArgs),
    Backup(backups::BackupArgs),
    Backups(backups::BackupsArgs),
    Restore(backups::RestoreArgs),
    Clone(backups::CloneArgs),
    Import(sources::ImportArgs),
    Compare(sources::CompareArgs),
    Cutover(sources::CutoverArgs),
    Repositories(backups::RepositoriesArgs),
    /// Make the nodes match the spec
    #[command(after_help = "Example:\n  reeve repair orders --dry-run")]
    Repair(whole_topology::WholeArgs),
    /// Make what is seen the wanted state
    #[command(after_help = "Example:\n  reeve accept-drift orders")]
    AcceptDrift(whole_topology::WholeArgs),
    Versions(whole_topology::VersionsArgs),
    Revert(whole_topology::RevertArgs),

    Plans(plans::PlansArgs),
    Watch(plans::WatchArgs),
    /// Start a plan that was only proposed
    #[command(after_help = "Example:\n  reeve start 01a203a3-faa5-7044-844c-286351a91d99")]
    Start(plans::GoOnArgs),
    /// Pause a plan at its next safe point
    #[command(after_help = "Example:\n  reeve pause orders")]
    Pause(plans::PlanArgs),
    /// Let a paused plan go on
    #[command(after_help = "Example:\n  reeve resume orders")]
    Resume(plans::GoOnArgs),
    /// End a plan at its next safe point; what it did stays done
    #[command(after_help = "Example:\n  reeve cancel orders")]
    Cancel(plans::PlanArgs),
    /// Go on where a failed or cancelled plan ended
    #[command(after_help = "Example:\n  reeve retry orders")]
    Retry(plans::GoOnArgs),

    Credentials(credentials::CredentialsArgs),
    Tokens(tokens::TokensArgs),
    Webhooks(webhooks::WebhooksArgs),
    Api(api::ApiArgs),
    Login(login::LoginArgs),
    Logout(login::LogoutArgs),
    Completion(completion::CompletionArgs),
    Man(man::ManArgs),
}

/// The command groups in `--help`. Unlisted commands go under "Server".
const GROUPS: [(&str, &[&str]); 10] = [
    (
        "Look",
        &["ls", "status", "nodes", "log", "incident", "decisions", "drills", "survives", "fix"],
    ),
    ("Files", &["get", "diff", "apply", "schema", "advise", "adopt", "haproxy"]),
    (
        "Data",
        &[
            "keys",
            "backup",
            "backups",
            "restore",
            "clone",
            "import",
            "compare",
            "cutover",
            "repositories",
        ],
    ),
    ("Self-service", &["pools", "create", "resize", "users"]),
    ("Primaries", &["failover", "drill", "drain", "undrain", "move-primaries", "automation"]),
    ("Nodes", &["replace", "add-replica", "remove-replica", "add-sentinel", "remove-sentinel"]),
    ("Slots", &["reshard", "rebalance", "add-shard", "remove-shard", "replace-shard"]),
    (
        "Topologies",
        &[
            "set",
            "rolling-restart",
            "upgrade",
            "rotate-credential",
            "rotate-certificates",
            "rollout",
            "maintain",
            "repair",
            "accept-drift",
            "versions",
            "revert",
            "forget",
            "dissolve",
        ],
    ),
    ("Plans", &["plans", "watch", "start", "pause", "resume", "cancel", "retry"]),
    (
        "Access",
        &["login", "logout", "credentials", "tokens", "webhooks", "api", "completion", "man"],
    ),
];

/// What to use instead of a command that people know from other tools. Clap only suggests similar spellings.
#[must_use]
pub fn instead_of(word: &str) -> Option<&'static str> {
    Some(match word {
        "delete" | "rm" | "destroy" => {
            "`reeve forget` stops managing a topology, and `reeve dissolve` also deletes its keys"
        }
        "edit" => "`reeve apply -f FILE` creates or changes a topology",
        "list" | "show" | "describe" => "`reeve ls` lists topologies, and `reeve status` shows one",
        "findings" => {
            "`reeve status` shows the findings of a topology, and `reeve fix` their remedies"
        }
        _ => return None,
    })
}

/// All commands, one per line, grouped because a flat list of fifty is hard to scan.
#[must_use]
pub fn overview(program: &clap::Command) -> String {
    let is_grouped = |name: &str| GROUPS.iter().any(|(_, names)| names.contains(&name));
    let names = program.get_subcommands().map(clap::Command::get_name);
    let rest: Vec<&str> = names.filter(|name| !is_grouped(name)).collect();
    let groups = GROUPS.iter().copied().chain([("Server", &*rest)]);
    let line = |name: &&str| {
        let about = program.find_subcommand(name)?.get_about()?.to_string();
        // The first clause says what it is for.
        let about = about.split([';', ':', ',']).next().unwrap_or_default();
        Some(format!("  {name:<17}  {about}\n"))
    };
    let group = |(title, names): (&str, &[&str])| {
        format!("{}\n{}", terminal::bold(title), names.iter().filter_map(line).collect::<String>())
    };
    groups.map(group).collect::<Vec<_>>().join("\n")
}

impl Command {
    /// The command that shows this command's changes; `None` if it changes nothing on the server.
    #[must_use]
    pub fn changes_shown_by(&self) -> Option<&'static str> {
        const LOG: &str = "reeve log";
        let (only_reads, shown_by) = match self {
            Self::Status(_)
            | Self::Ls(_)
            | Self::Log(_)
            | Self::Incident(_)
            | Self::Decisions(_)
            | Self::Survives(_)
            | Self::Nodes(_)
            | Self::Get(_)
            | Self::Diff(_)
            | Self::Schema(_)
            | Self::Advise(_)
            | Self::Haproxy(_)
            | Self::Drills(_)
            | Self::Compare(_)
            | Self::Versions(_)
            | Self::Plans(_)
            | Self::Watch(_)
            | Self::Login(_)
            | Self::Logout(_)
            | Self::Completion(_)
            | Self::Man(_) => return None,
            Self::Fix(args) => (args.only_reads(), LOG),
            Self::Api(args) => (args.only_reads(), LOG),
            Self::Automation(args) => (args.only_reads(), "reeve automation"),
            Self::Rollout(args) => (args.only_reads(), "reeve rollout"),
            Self::Credentials(args) => (args.only_reads(), "reeve credentials"),
            Self::Backups(args) => (args.only_reads(), "reeve backups"),
            Self::Repositories(args) => (args.only_reads(), "reeve repositories"),
            Self::Pools(args) => (args.only_reads(), "reeve pools"),
            Self::Users(args) => (args.only_reads(), LOG),
            Self::Tokens(args) => (args.only_reads(), "reeve tokens"),
            Self::Webhooks(args) => (args.only_reads(), "reeve webhooks"),
            _ => (false, LOG),
        };
        (!only_reads).then_some(shown_by)
    }

    /// Runs the command. `document` returns the OpenAPI document, `program` the root clap command.
    pub async fn run(
        self,
        document: fn() -> String,
        program: fn() -> clap::Command,
    ) -> Result<(), Failure> {
        match self {
            Self::Status(args) => args.run().await,
            Self::Ls(args) => args.run().await,
            Self::Log(args) => args.run().await,
            Self::Incident(args) => args.run().await,
            Self::Decisions(args) => args.run().await,
            Self::Survives(args) => args.run().await,
            Self::Fix(args) => args.run().await,
            Self::Nodes(args) => args.run().await,
            Self::Pools(args) => Box::pin(args.run()).await,
            Self::Create(args) => Box::pin(args.run()).await,
            Self::Resize(args) => Box::pin(args.run()).await,
            Self::Users(args) => Box::pin(args.run()).await,
            Self::Get(args) => args.run().await,
            Self::Diff(args) => args.run().await,
            Self::Apply(args) => args.run().await,
            Self::Schema(args) => args.run(&document()),
            Self::Adopt(args) => args.run().await,
            Self::Advise(args) => args.run().await,
            Self::Haproxy(args) => args.run().await,
            Self::Forget(args) => args.run().await,
            Self::Dissolve(args) => args.run("dissolve").await,
            Self::Failover(args) => args.run().await,
            Self::Automation(args) => args.run().await,
            Self::Drill(args) => args.run().await,
            Self::Drills(args) => args.run().await,
            Self::Drain(args) => args.run("drain").await,
            Self::Undrain(args) => args.run("undrain").await,
            Self::MovePrimaries(args) => args.run("move_primaries").await,
            Self::Replace(args) => args.run().await,
            Self::AddReplica(args) => args.run().await,
            Self::RemoveReplica(args) => args.run("remove_replica").await,
            Self::AddSentinel(args) => args.run().await,
            Self::RemoveSentinel(args) => args.run("remove_sentinel").await,
            Self::Reshard(args) => args.run().await,
            Self::Rebalance(args) => args.run().await,
            Self::AddShard(args) => args.run().await,
            Self::RemoveShard(args) => args.run().await,
            Self::ReplaceShard(args) => args.run().await,
            Self::Set(args) => args.run().await,
            Self::RotateCertificates(args) => args.run().await,
            Self::RollingRestart(args) => args.run().await,
            Self::Upgrade(args) => args.run().await,
            Self::RotateCredential(args) => args.run().await,
            Self::Rollout(args) => Box::pin(args.run()).await,
            Self::Maintain(args) => Box::pin(args.run()).await,
            Self::Repair(args) => args.run("repair").await,
            Self::AcceptDrift(args) => args.run("accept_drift").await,
            Self::Versions(args) => args.run().await,
            Self::Revert(args) => args.run().await,
            Self::Keys(args) => Box::pin(args.run()).await,
            Self::Backup(args) => Box::pin(args.run()).await,
            Self::Backups(args) => Box::pin(args.run()).await,
            Self::Restore(args) => Box::pin(args.run()).await,
            Self::Import(args) => Box::pin(args.run()).await,
            Self::Compare(args) => Box::pin(args.run()).await,
            Self::Cutover(args) => Box::pin(args.run()).await,
            Self::Clone(args) => Box::pin(args.run()).await,
            Self::Repositories(args) => Box::pin(args.run()).await,
            Self::Plans(args) => args.run().await,
            Self::Watch(args) => args.run().await,
            Self::Start(args) => args.go_on("start").await,
            Self::Pause(args) => args.steer("pause").await,
            Self::Resume(args) => args.go_on("resume").await,
            Self::Cancel(args) => args.steer("cancel").await,
            Self::Retry(args) => args.go_on("retry").await,
            Self::Credentials(args) => args.run().await,
            Self::Tokens(args) => args.run().await,
            Self::Webhooks(args) => args.run().await,
            Self::Api(args) => args.run().await,
            Self::Login(args) => args.run().await,
            Self::Logout(args) => args.run(),
            Self::Completion(args) => args.run(),
            Self::Man(args) => args.run(program()),
        }
    }
}
