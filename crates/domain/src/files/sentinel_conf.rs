//! `sentinel.conf` of a Sentinel.

use std::collections::BTreeMap;

use super::conf_writer::ConfWriter;
use super::installation::{Installation, folder};
use super::login::{acl_user, include_secrets, password, user};
use super::network::{bind, tls_files};
use crate::model::{Address, Layout, SentinelSpec, ShardId, Spec, Topology};

/// The file's text; empty for a topology that has no Sentinels.
pub(crate) fn sentinel_conf(
    topology: &Topology,
    node: &Address,
    primaries: &BTreeMap<ShardId, Address>,
    installation: &Installation,
) -> String {
    let (Spec::Sentinel(spec), Layout::Sentinel { shard, .. }) = (&topology.spec, &topology.layout)
    else {
        return String::new();
    };
    let none = BTreeMap::new();
    let mut conf = ConfWriter::new(&none);
    conf.section(&format!(
        "{node}: a Sentinel that watches {}, for Redis 6.2 and later and for Valkey.\nInstall {}/sentinel.conf as {}/sentinel.conf; the Sentinel writes to it, so its folder must\nbe writable. Run it with: redis-server {}/sentinel.conf --sentinel",
        topology.name,
        folder(node),
        installation.config,
        installation.config,
    ));
    network(&mut conf, node, spec, installation);
    monitor(&mut conf, spec, primaries.get(&shard.id).or(shard.members.first()));
    conf.line("sentinel", "deny-scripts-reconfig yes");
    login(&mut conf, spec, installation);

    conf.section("The process.");
    conf.line("dir", &installation.data);
    conf.line("logfile", "\"\"");
    conf.line("daemonize", "no");
    conf.line("supervised", "auto");
    conf.finish()
}

fn network(
    conf: &mut ConfWriter,
    node: &Address,
    spec: &SentinelSpec,
    installation: &Installation,
) {
    match &spec.tls {
        Some(_) => {
            conf.section(&format!("Network. {}", tls_files(node, &installation.config)));
        }
        None => conf.section("Network."),
    }
    conf.line("bind", &bind(node, installation));
    if spec.tls.is_some() {
        conf.line("port", "0");
        conf.line("tls-port", &node.port().to_string());
        conf.line("tls-cert-file", &format!("{}/tls/node.crt", installation.config));
        conf.line("tls-key-file", &format!("{}/tls/node.key", installation.config));
        conf.line("tls-ca-cert-file", &format!("{}/tls/ca.crt", installation.config));
        conf.line("tls-auth-clients", "optional");
        conf.line("tls-replication", "yes");
    } else {
        conf.line("port", &node.port().to_string());
    }
    let locked = spec.credentials.sentinel.is_some();
    conf.line("protected-mode", if locked { "yes" } else { "no" });
    let names = spec.nodes.iter().chain(&spec.sentinels).any(|n| n.address.has_name());
    if names {
        conf.comment("Some nodes are known by name.");
        conf.line("sentinel", "resolve-hostnames yes");
        conf.line("sentinel", "announce-hostnames yes");
        conf.line("sentinel", &format!("announce-ip {}", node.host()));
    }
}

/// Writes `sentinel monitor` and the options of the monitored primary.
fn monitor(conf: &mut ConfWriter, spec: &SentinelSpec, primary: Option<&Address>) {
    let quorum = spec.effective_quorum();
    let name = &spec.master_name;
    conf.section(&format!(
        "What it watches. {quorum} of {} Sentinels must find the primary down; a failover then needs the\nvotes of a majority of all of them.",
        spec.sentinels.len()
    ));
    if let Some(primary) = primary {
        conf.line(
            "sentinel",
            &format!("monitor {name} {} {} {quorum}", primary.host(), primary.port()),
        );
        if let Some(ms) = spec.down_after_ms {
            conf.line("sentinel", &format!("down-after-milliseconds {name} {ms}"));
        }
        if let Some(ms) = spec.failover_timeout_ms {
            conf.line("sentinel", &format!("failover-timeout {name} {ms}"));
        }
        if let Some(count) = spec.parallel_syncs {
            conf.line("sentinel", &format!("parallel-syncs {name} {count}"));
        }
    }
}

fn login(conf: &mut ConfWriter, spec: &SentinelSpec, installation: &Installation) {
    let (names, name) = (&spec.credentials, &spec.master_name);
    let (mut passwords, mut logins, mut users) = (vec![], vec![], vec![]);
    if let Some(admin) = &names.admin {
        let auth = format!("sentinel auth-pass {name} {}", password(admin));
        logins.push(format!("sentinel auth-user {name} {}", user(admin)));
        logins.push(auth.clone());
        passwords.push(auth);
    }
    if let Some(own) = &names.sentinel {
        let peers = format!("sentinel sentinel-pass {}", password(own));
        passwords.extend([format!("requirepass {}", password(own)), peers.clone()]);
        logins.extend([format!("sentinel sentinel-user {}", user(own)), peers]);
        users.push(acl_user(own, "allchannels +@all"));
    }
    if passwords.is_empty() {
        conf.section("Login: none, neither to the data nodes nor between Sentinels.");
        return;
    }
    include_secrets(conf, installation, &passwords, &logins, &users);
}
