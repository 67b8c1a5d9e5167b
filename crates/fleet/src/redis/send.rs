//! Sending: verbs become commands as the server's version understands them. They go out in one
//! batch, and every answer is read.

use std::collections::BTreeSet;

use redis::{Pipeline, Value};

use super::errors::rejected;
use super::flush::Flush;
use super::node::Node;
use super::nodes::Nodes;
use super::passed_on::{Link, OtherNodes};
use super::timeouts::Timeouts;
use super::users;
use super::value::{field, text};
use crate::{FleetError, Target};
use reeve_domain::model::capabilities::Capabilities;
use reeve_domain::model::credential::{Credential, CredentialRole};
use reeve_domain::steps::command::Verb;

pub(super) async fn send(
    nodes: &Nodes,
    node: &Node,
    target: &Target,
    verbs: &[Verb],
    capabilities: Capabilities,
    times: &Timeouts,
) -> Result<(), FleetError> {
    if verbs.is_empty() {
        return Ok(());
    }
    let (identity, verbs) = match verbs {
        [Verb::Confirm(identity), rest @ ..] => (Some(identity), rest),
        all => (None, all),
    };
    let mut batch = redis::pipe();
    let others = OtherNodes { nodes, times };
    // A `MEET` after `CLUSTER REPLICATE` only saves waiting for gossip, so it is allowed to fail.
    let is_meet = |verb: &&Verb| matches!(verb, Verb::Meet(..));
    let optional = match verbs.first() {
        Some(Verb::Replicate(_)) => verbs.iter().rev().take_while(is_meet).count(),
        Some(_) | None => 0,
    };
    let (verbs, optional) = verbs.split_at(verbs.len() - optional);
    for verb in verbs {
        match &*others.judged(verb, target).await? {
            Verb::FlushAll => Flush::of(node, target, times).await?.add_to(&mut batch),
            // Sentinels list replicas by their announced names. A primary monitored by IP address
            // would be listed under both once it is demoted.
            Verb::Watch { name, primary, quorum }
                if others.announces_name(primary)
                    && resolves_names(node, target, times).await? =>
            {
                // This refuses an address that the credential may not be sent to.
                let (_, port) = others.ip_and_port(primary, target, Link::Replication).await?;
                let place = others.place(primary, target, Link::Replication);
                batch
                    .cmd("SENTINEL")
                    .arg("MONITOR")
                    .arg(name)
                    .arg(place.host())
                    .arg(port)
                    .arg(*quorum);
            }
            verb => add(&mut batch, verb, target, capabilities, &others).await?,
        }
    }
    let needed = batch.len();
    for verb in optional {
        let _ = add(&mut batch, verb, target, capabilities, &others).await;
    }
    let confirm = identity.map(|id| id.0.as_str());
    let tells = |verb: &Verb| match verb {
        Verb::SetReplicationLogin | Verb::SetWatchLogin(_) => true,
        Verb::AdmitPassword(role) | Verb::EndOtherPasswords(role) => {
            *role == CredentialRole::Replication
        }
        _ => false,
    };
    let replication = target.replication.as_deref().filter(|_| verbs.iter().any(tells));
    let given = verbs.iter().filter_map(|verb| match verb {
        Verb::GiveUser(user) => target.users.get(user).map(|credential| credential.user()),
        _ => None,
    });
    let given: BTreeSet<&str> = given.collect();
    let users =
        target.users.values().filter(|user| given.contains(user.user())).map(|user| &**user);
    let told: Vec<&Credential> = replication.into_iter().chain(users).collect();
    let replies = node.send(target, confirm, &told, &batch, times).await?;
    replies.iter().take(needed).try_for_each(|reply| match reply {
        Value::ServerError(error) => Err(rejected(target, error)),
        _ => Ok(()),
    })
}

/// Whether a Sentinel accepts host names. If it does not report that, it gets IP addresses, which
/// always work.
async fn resolves_names(
    node: &Node,
    target: &Target,
    times: &Timeouts,
) -> Result<bool, FleetError> {
    const SETTING: &str = "resolve-hostnames";
    let mut asked = redis::pipe();
    asked.cmd("SENTINEL").arg("CONFIG").arg("GET").arg(SETTING);
    let answers = node.send(target, None, &[], &asked, times).await?;
    let value = answers.first().and_then(|answer| field(answer, SETTING)).and_then(text);
    Ok(value.is_some_and(|value| value == "yes"))
}

async fn add(
    batch: &mut Pipeline,
    verb: &Verb,
    target: &Target,
    capabilities: Capabilities,
    others: &OtherNodes<'_>,
) -> Result<(), FleetError> {
    match verb {
        Verb::SetReplicationLogin => {
            let login = login(target)?;
            // One setting per command: Redis 6.2 accepts no more.
            let user = login.username.as_deref().unwrap_or_default();
            for (name, value) in [("masteruser", user), ("masterauth", login.reveal())] {
                batch.cmd("CONFIG").arg("SET").arg(name).arg(value);
            }
        }
        Verb::AdmitPassword(role) => {
            let login = credential(*role, target)?;
            batch.cmd("ACL").arg("SETUSER").arg(login.user()).arg(format!(">{}", login.reveal()));
        }
        Verb::SetPeerLogin => {
            let login = credential(CredentialRole::Sentinel, target)?;
            let user = login.username.as_deref().unwrap_or_default();
            for (name, value) in [("sentinel-user", user), ("sentinel-pass", login.reveal())] {
                batch.cmd("SENTINEL").arg("CONFIG").arg("SET").arg(name).arg(value);
            }
        }
        // A Sentinel has no `CONFIG`. The user in its file overrides `requirepass` there.
        Verb::EndOtherPasswords(role @ CredentialRole::Sentinel) => {
            let login = credential(*role, target)?;
            let password = format!(">{}", login.reveal());
            batch.cmd("ACL").arg("SETUSER").arg(login.user()).arg("resetpass").arg(password);
        }
        Verb::EndOtherPasswords(role) => {
            let login = credential(*role, target)?;
            // The topology may have two credentials of one user.
            let all = [&target.login, &target.replication].into_iter().flatten();
            let kept = all.filter(|one| one.user() == login.user()).map(|one| one.reveal());
            let kept: BTreeSet<String> = kept.map(|password| format!(">{password}")).collect();
            let mut words = vec!["SETUSER", login.user(), "resetpass"];
            if login.user() == Credential::DEFAULT_USER {
                // Keeps `requirepass` accurate. This alone removes the other passwords only if the
                // value changes.
                batch.cmd("CONFIG").arg("SET").arg("requirepass").arg(login.reveal());
            }
            words.extend(kept.iter().map(String::as_str));
            batch.cmd("ACL").arg(words);
        }
        Verb::GiveUser(user) => {
            let credential = target.users.get(user).ok_or_else(|| no_login(target))?;
            users::give(batch, user, credential.user(), target);
        }
        Verb::SetWatchLogin(name) => {
            let login = login(target)?;
            let user = login.username.as_deref().unwrap_or_default();
            for (option, value) in [("auth-user", user), ("auth-pass", login.reveal())] {
                batch.cmd("SENTINEL").arg("SET").arg(name).arg(option).arg(value);
            }
            for (usual, now) in login.commands() {
                let words = ["SET", name, "rename-command", usual, now];
                batch.cmd("SENTINEL").arg(&words[..]);
            }
        }
        Verb::Watch { name, primary, quorum } => {
            let (ip, port) = others.ip_and_port(primary, target, Link::Replication).await?;
            let ip = ip.to_string();
            batch.cmd("SENTINEL").arg("MONITOR").arg(name).arg(ip).arg(port).arg(*quorum);
        }
        Verb::Meet(other, bus_port) => {
            let (ip, port) = others.ip_and_port(other, target, Link::Cluster).await?;
            // The default bus port derives from the port Reeve uses, so it must be explicit if the
            // nodes use a different port.
            let usual = other.default_bus_port().filter(|_| port != other.port());
            let ip = ip.to_string();
            batch.cmd("CLUSTER").arg("MEET").arg(ip).arg(port).arg(bus_port.or(usual));
        }
        Verb::ConfigSet { .. }
        | Verb::ConfigSetTogether(_)
        | Verb::ConfigRewrite
        | Verb::SetConfigEpoch(_)
        | Verb::AddSlots(_)
        | Verb::SetSlotOwner(..)
        | Verb::SetSlotStable(_)
        | Verb::Replicate(_)
        | Verb::Forget(_)
        | Verb::Failover(_)
        | Verb::BumpEpoch
        | Verb::CancelSlotJobs
        | Verb::Confirm(_)
        | Verb::FlushAll
        | Verb::FlushFunctions
        | Verb::DropClients
        | Verb::DropSubscribers
        | Verb::DropPrimaryLink
        | Verb::ReplicaOf(_)
        | Verb::ReplicaOfNone
        | Verb::ReplicaOfNobody
        | Verb::PauseWrites { .. }
        | Verb::Unpause
        | Verb::ResetHard
        | Verb::SetWatch { .. }
        | Verb::Unwatch(_)
        | Verb::ResetWatch(_)
        | Verb::FailOverWatch(_)
        | Verb::FlushSentinelConfig
        | Verb::DisableUser(_)
        | Verb::EnableUser(_)
        | Verb::DropClientsOf(_)
        | Verb::DropSubscribersOf(_)
        | Verb::RemoveUser(_)
        | Verb::SaveUsers
        | Verb::Shutdown
        | Verb::Freeze(_) => {
            let mut command = redis::Cmd::new();
            command.arg(verb.words(capabilities));
            batch.add_command(command);
        }
    }
    Ok(())
}

/// The credential with which the node logs in to other nodes.
fn login(target: &Target) -> Result<&Credential, FleetError> {
    credential(CredentialRole::Replication, target)
}

/// The target's credential for this role.
fn credential(role: CredentialRole, target: &Target) -> Result<&Credential, FleetError> {
    let credential = match role {
        CredentialRole::Admin | CredentialRole::Sentinel => &target.login,
        CredentialRole::Replication => &target.replication,
    };
    credential.as_deref().ok_or_else(|| no_login(target))
}

fn no_login(target: &Target) -> FleetError {
    FleetError::Rejected {
        node: target.address.clone(),
        code: "no_login".to_owned(),
        message: "the topology names no credential for this".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::redis::allowed_ranges::AllowedRanges;
    use reeve_domain::Timestamp;
    use reeve_domain::model::node::{Address, Flavor, Version};
    use reeve_domain::model::terms::FailoverMethod;

    async fn sent(
        verb: Verb,
        flavor: Flavor,
        major: u16,
        login: Option<Credential>,
    ) -> Result<String, FleetError> {
        let address = "127.0.0.1:7001".parse().unwrap();
        let replication = login.map(Arc::new);
        let target = Target {
            address,
            login: None,
            replication,
            users: Arc::default(),
            tls: None,
            fence: None,
        };
        let capabilities = Capabilities::of(flavor, Version::new(major, 2, 0));
        let mut batch = redis::pipe();
        let nodes = Nodes::new(AllowedRanges::default(), || Timestamp::UNIX_EPOCH);
        let others = OtherNodes { nodes: &nodes, times: &Timeouts::default() };
        add(&mut batch, &verb, &target, capabilities, &others).await?;
        let packed = String::from_utf8(batch.get_packed_pipeline()).unwrap();
        let words = packed.split("\r\n").filter(|w| !w.starts_with(['*', '$']));
        Ok(words.collect::<Vec<_>>().join(" ").trim_end().to_owned())
    }

    #[tokio::test]
    async fn verbs_become_what_the_version_understands() {
        let slots = || Verb::AddSlots("0-2,7".parse().unwrap());
        assert_eq!(
            sent(slots(), Flavor::Redis, 6, None).await.unwrap(),
            "CLUSTER ADDSLOTS 0 1 2 7"
        );
        assert_eq!(
            sent(slots(), Flavor::Valkey, 8, None).await.unwrap(),
            "CLUSTER ADDSLOTSRANGE 0 2 7 7"
        );
        let force = Verb::Failover(FailoverMethod::Force);
        assert_eq!(sent(force, Flavor::Redis, 6, None).await.unwrap(), "CLUSTER FAILOVER FORCE");
        let meet = Verb::Meet("[::1]:7002".parse().unwrap(), None);
        assert_eq!(sent(meet, Flavor::Redis, 7, None).await.unwrap(), "CLUSTER MEET ::1 7002");
    }

    #[tokio::test]
    async fn the_login_is_filled_in_here() {
        let verb = || Verb::SetReplicationLogin;
        let login = Credential::new(Some("repl".to_owned()), "s3cret".to_owned());
        assert_eq!(
            sent(verb(), Flavor::Redis, 6, Some(login)).await.unwrap(),
            "CONFIG SET masteruser repl CONFIG SET masterauth s3cret"
        );
        let watch = Verb::SetWatchLogin("orders".to_owned());
        let login = Credential::new(None, "s3cret".to_owned());
        assert_eq!(
            sent(watch, Flavor::Redis, 6, Some(login)).await.unwrap(),
            "SENTINEL SET orders auth-user  SENTINEL SET orders auth-pass s3cret"
        );
        let refused = sent(verb(), Flavor::Redis, 6, None).await;
        assert!(matches!(refused, Err(FleetError::Rejected { code, .. }) if code == "no_login"));
    }

    #[tokio::test]
    async fn a_name_without_address_names_its_node() {
        let node: Address = "nowhere.invalid:7001".parse().unwrap();
        let refused = sent(Verb::Meet(node.clone(), None), Flavor::Redis, 7, None).await;
        assert!(matches!(refused, Err(FleetError::Unreachable { node: n, .. }) if n == node));
    }
}
