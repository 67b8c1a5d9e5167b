//! `redis.conf` of a data node, and the `guard.conf` by which it boots as a replica.

use super::conf_writer::ConfWriter;
use super::installation::{Installation, folder};
use super::login::{acl_user, include_secrets, password, user};
use super::network::{bind, tls_files};
use crate::model::size::bytes;
use crate::model::spec::settings::DEFAULT_REPLICA_BUFFER_MB;
use crate::model::{Address, Mode, Spec, Topology};
use crate::observed::report::NOBODY;

/// A replica that lags by more than this does not count towards `min-replicas-to-write`.
const MAX_LAG_SECONDS: &str = "10";

pub(crate) fn redis_conf(
    topology: &Topology,
    node: &Address,
    installation: &Installation,
) -> String {
    let spec = &topology.spec;
    let mode = spec.mode();
    let mut conf = ConfWriter::new(spec.settings());
    let kind = match mode {
        Mode::Cluster => "a node of the cluster",
        Mode::Replication => "a data node of the replication",
        Mode::Sentinel => "a data node, watched by Sentinels, of",
    };
    conf.section(&format!(
        "{node}: {kind} {}, for Redis 6.2 and later and for Valkey.\nInstall {}/redis.conf as {}/redis.conf; the server must be able to write\nto that folder, since what Reeve changes is kept by CONFIG REWRITE.",
        topology.name,
        folder(node),
        installation.config,
    ));
    network(&mut conf, node, spec, installation);
    if spec.tls().is_some() {
        encryption(&mut conf, node, mode, &installation.config);
    }
    login(&mut conf, spec, installation);
    replication(&mut conf, topology, node, installation);
    if mode == Mode::Cluster {
        cluster(&mut conf);
    }
    memory(&mut conf);
    persistence(&mut conf);

    conf.section("The process.");
    conf.comment("A node that already has data starts empty unless its files are in this folder.");
    conf.line("dir", &installation.data);
    conf.setting("logfile", "");
    conf.line("daemonize", "no");
    conf.line("supervised", "auto");
    conf.finish()
}

/// Whether a node has a `guard.conf`. A lone node has no replica to protect, and cluster nodes remember their roles.
pub(crate) fn is_guarded(topology: &Topology, node: &Address) -> bool {
    topology.layout.single_shard().is_some_and(|s| s.members.len() > 1 && s.members.contains(node))
}

/// The guard against a primary that comes back without its data.
pub(crate) fn guard_conf(node: &Address, installation: &Installation) -> String {
    format!(
        "# {node} boots as a replica of nobody, also where it was primary before. So a primary that\n\
         # comes back without its data serves no sync, and its replicas keep theirs. Reeve or Sentinels\n\
         # promote a node, and attach this one again.\n\
         # Install as {}/guard.conf; redis.conf includes it.\n\
         replicaof {NOBODY}\n",
        installation.config
    )
}

fn network(conf: &mut ConfWriter, node: &Address, spec: &Spec, installation: &Installation) {
    conf.section(match (installation.in_pod, node.has_name()) {
        (true, _) => "Network: all interfaces, since the container has a network of its own.",
        (false, true) => {
            "Network: all interfaces, since the node is known by a name. Better name one address."
        }
        (false, false) => "Network: the address by which the node is known, and this machine.",
    });
    conf.line("bind", &bind(node, installation));
    conf.line("port", &if spec.tls().is_some() { 0 } else { node.port() }.to_string());
    if spec.credentials().admin.is_some() {
        conf.setting("protected-mode", "yes");
    } else {
        conf.comment("Without a password, protected mode would let nobody in but this machine: keep others\nout by the network, or name a credential in the spec.");
        conf.setting("protected-mode", "no");
    }
    conf.setting("tcp-backlog", "511");
    conf.setting("tcp-keepalive", "60");
    conf.setting("timeout", "0");
}

fn encryption(conf: &mut ConfWriter, node: &Address, mode: Mode, folder: &str) {
    conf.section(&tls_files(node, folder));
    conf.line("tls-port", &node.port().to_string());
    conf.setting("tls-cert-file", &format!("{folder}/tls/node.crt"));
    conf.setting("tls-key-file", &format!("{folder}/tls/node.key"));
    conf.setting("tls-ca-cert-file", &format!("{folder}/tls/ca.crt"));
    conf.setting("tls-auth-clients", "optional");
    conf.line("tls-replication", "yes");
    if mode == Mode::Cluster {
        conf.line("tls-cluster", "yes");
    }
}

fn login(conf: &mut ConfWriter, spec: &Spec, installation: &Installation) {
    let names = spec.credentials();
    let Some(admin) = &names.admin else {
        conf.section("Login: none. Name a credential in the spec (credentials.admin) to have one.");
        return;
    };
    let replication = names.replication.as_ref().unwrap_or(admin);
    let passwords = [
        format!("requirepass {}", password(admin)),
        format!("masterauth {}", password(replication)),
    ];
    let logins = [
        format!("masteruser {}", user(replication)),
        format!("masterauth {}", password(replication)),
    ];
    let mut users = vec![acl_user(admin, "~* &* +@all")];
    if replication != admin {
        users.push(acl_user(replication, "+psync +replconf +ping"));
    }
    include_secrets(conf, installation, &passwords, &logins, &users);
}

fn replication(
    conf: &mut ConfWriter,
    topology: &Topology,
    node: &Address,
    installation: &Installation,
) {
    if is_guarded(topology, node) {
        conf.section("Replication. The guard has the node boot as a replica; what CONFIG REWRITE adds at the end\nof this file overrides it.");
        conf.line("include", &format!("{}/guard.conf", installation.config));
    } else {
        conf.section("Replication.");
    }
    conf.setting("replica-read-only", "yes");
    conf.setting("replica-serve-stale-data", "yes");
    conf.setting("replica-priority", "100");
    conf.setting("repl-diskless-sync", "yes");
    conf.setting("repl-diskless-sync-delay", "5");
    conf.setting("repl-timeout", "60");
    conf.comment("How much a replica may miss and still catch up without a full sync: the write rate times\nthe outage that is to be bridged.");
    conf.setting("repl-backlog-size", "64mb");
    conf.setting("repl-backlog-ttl", "3600");
    let hard = topology.spec.settings().get("maxmemory").and_then(|size| bytes(size)).unwrap_or(0);
    let hard = ((hard / 8) >> 20).max(DEFAULT_REPLICA_BUFFER_MB.into());
    conf.comment(
        "What may pile up for a replica while it takes a full sync: an eighth of maxmemory.",
    );
    conf.setting("client-output-buffer-limit", &format!("replica {hard}mb {}mb 60", hard / 4));
    if let Some(shard) = topology.layout.single_shard() {
        let enough = shard.members.len() > 2;
        conf.comment(if enough {
            "A primary that no replica has followed for 10 seconds takes no more writes: it may be the\none that was cut off and replaced."
        } else {
            "With a single replica this would turn its every restart into an outage, so it is off: a\nprimary that is cut off goes on taking writes, which are lost when it comes back."
        });
        conf.setting("min-replicas-to-write", if enough { "1" } else { "0" });
        conf.setting("min-replicas-max-lag", MAX_LAG_SECONDS);
    }
}

fn cluster(conf: &mut ConfWriter) {
    conf.section(
        "Cluster. The bus listens on the port + 10000, which must be open between all nodes.",
    );
    conf.line("cluster-enabled", "yes");
    conf.line("cluster-config-file", "nodes.conf");
    conf.setting("cluster-node-timeout", "5000");
    conf.setting("cluster-replica-validity-factor", "10");
    conf.setting("cluster-migration-barrier", "1");
    conf.comment(
        "Otherwise the cluster moves replicas between shards, which makes them drop their data.",
    );
    conf.setting("cluster-allow-replica-migration", "no");
    conf.comment("While some slots are served by nobody the rest is not served either. With no, the rest is.");
    conf.setting("cluster-require-full-coverage", "yes");
    conf.setting("cluster-allow-reads-when-down", "no");
}

fn memory(conf: &mut ConfWriter) {
    conf.section("Memory. Without a limit the kernel ends the process when the machine is full.");
    conf.setting("maxmemory", "0");
    conf.setting("maxmemory-policy", "noeviction");
    conf.setting("activedefrag", "no");
    conf.setting("lazyfree-lazy-eviction", "yes");
    conf.setting("lazyfree-lazy-expire", "yes");
    conf.setting("lazyfree-lazy-server-del", "yes");
    conf.setting("replica-lazy-flush", "yes");
}

fn persistence(conf: &mut ConfWriter) {
    conf.section("Persistence: what a node still has after it was started again.");
    conf.comment("With yes, a node that so far has only a snapshot ignores it and starts empty.");
    conf.setting("appendonly", "yes");
    conf.setting("appendfsync", "everysec");
    conf.setting("no-appendfsync-on-rewrite", "no");
    conf.setting("auto-aof-rewrite-percentage", "100");
    conf.setting("auto-aof-rewrite-min-size", "64mb");
    conf.setting("save", "3600 1");
    conf.setting("stop-writes-on-bgsave-error", "yes");
    conf.setting("rdbcompression", "yes");
    conf.setting("rdbchecksum", "yes");
}
