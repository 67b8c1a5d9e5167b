//! The configuration of an HAProxy that gives one address to clients that know neither Sentinel nor Cluster.
//!
//! A server gets traffic only while two checks agree: HAProxy's own, which asks the node for its role, and the agent
//! check, which asks Reeve. Where no answer comes to an agent check, HAProxy keeps the last one.

use std::collections::BTreeSet;
use std::net::IpAddr;

use sha2::{Digest, Sha256};

use super::config_file::ConfigFile;
use crate::model::hex::hex;
use crate::model::node::Address;
use crate::model::tls::VerifiedPart;
use crate::model::topology::Topology;
use crate::observed::Observation;

/// Where HAProxy listens, and where it finds Reeve.
#[derive(Debug, Clone)]
pub struct HaproxyOptions {
    pub bind: IpAddr,
    pub write_port: u16,
    pub read_port: u16,
    /// A port on the loopback interface. An agent check has one address and no TLS, so it goes through HAProxy itself.
    pub agent_port: u16,
    /// The discovery ports.
    pub instances: Vec<Address>,
    pub instances_speak_tls: bool,
}

/// A digest of what the file takes from the wanted topology. HAProxy sends it along, which shows an outdated file.
#[must_use]
pub fn haproxy_fingerprint(topology: &Topology) -> String {
    let members: Vec<String> =
        topology.layout.members().into_iter().map(ToString::to_string).collect();
    let (tls, login) = (topology.spec.tls().is_some(), topology.spec.credentials().admin.is_some());
    hex(&Sha256::digest(format!("{} {tls} {login}", members.join(" ")))[..6])
}

/// The file for a topology with one shard. `standing` are its present members: one that is leaving may still be primary.
#[must_use]
pub fn haproxy(
    topology: &Topology,
    standing: &BTreeSet<&Address>,
    seen: &Observation,
    options: &HaproxyOptions,
) -> ConfigFile {
    let HaproxyOptions { bind, write_port, read_port, agent_port, .. } = options;
    let name = &topology.name;
    let members: BTreeSet<&Address> = topology.layout.members().union(standing).copied().collect();
    let servers = |purpose: &str| -> String {
        let lines = members.iter().map(|node| server(topology, node, purpose, seen));
        lines.collect::<Vec<_>>().join("\n")
    };
    let (writers, readers) = (servers("write"), servers("read"));
    let instances = options.instances.iter().map(|at| instance(at, options.instances_speak_tls));
    let instances = instances.collect::<Vec<_>>().join("\n");
    let login = match topology.spec.credentials().admin {
        Some(_) => r"AUTH '${REDIS_USER}' '${REDIS_PASSWORD}'\r\n",
        None => "",
    };
    let (variables, fingerprint) = (variables(topology, options), haproxy_fingerprint(topology));
    let content = format!(
        r#"# HAProxy for `{name}`: writes on port {write_port}, reads from replicas on port {read_port}.
# Write it again when the members change: reeve haproxy {name}
#
# It holds no secrets, and takes these from HAProxy's environment:
{variables}

global
    presetenv HAPROXY_RUN_DIR /run/haproxy
    stats socket "${{HAPROXY_RUN_DIR}}/reeve.sock" mode 600 level admin
    server-state-file "${{HAPROXY_RUN_DIR}}/reeve.state"
    # After a reload the old process checks nothing, so its clients would stay with a former primary.
    hard-stop-after 1s

defaults
    mode tcp
    log /dev/log local0 notice
    option tcpka
    timeout connect 2s
    # A retry would hold a client with a dead node for seconds, while its successor is ready.
    retries 0
    timeout check 2s
    # Subscribers and connection pools are idle for long.
    timeout client 24d
    timeout server 24d
    load-server-state-from-file global

frontend {name}:writes
    bind {bind}:{write_port}
    # At a start, servers count as up until they were checked. Never choose among several.
    tcp-request connection reject unless {{ nbsrv({name}:primary) eq 1 }}
    default_backend {name}:primary

frontend {name}:reads
    bind {bind}:{read_port}
    tcp-request connection reject unless {{ nbsrv({name}:replicas) gt 0 }} || {{ nbsrv({name}:primary) eq 1 }}
    use_backend {name}:replicas if {{ nbsrv({name}:replicas) gt 0 }}
    default_backend {name}:primary

backend {name}:primary
    option tcp-check
    tcp-check send "{login}INFO replication\r\nQUIT\r\n"
    tcp-check expect string role:master
    default-server check inter 250ms rise 1 fall 4 on-marked-down shutdown-sessions init-addr libc,none
    default-server agent-check agent-inter 200ms agent-addr 127.0.0.1 agent-port {agent_port}
{writers}

backend {name}:replicas
    balance leastconn
    option tcp-check
    tcp-check send "{login}INFO replication\r\nQUIT\r\n"
    tcp-check expect string role:slave
    default-server check inter 1s rise 1 fall 2 on-marked-down shutdown-sessions init-addr libc,none
    default-server agent-check agent-inter 1s agent-addr 127.0.0.1 agent-port {agent_port}
{readers}

# Takes agent checks to the first instance of Reeve that knows the primary.
listen {name}:reeve
    bind 127.0.0.1:{agent_port}
    timeout client 2s
    timeout server 2s
    option tcp-check
    tcp-check send "HAPROXY {name} file {fingerprint} '${{REEVE_TOKEN}}'\r\n"
    tcp-check expect rstring ^ready
    balance first
    default-server check inter 500ms rise 1 fall 2 init-addr libc,none
{instances}
"#
    );
    ConfigFile { path: "haproxy.cfg".to_owned(), node: None, content }
}

/// The variables of the environment that the file reads, as comments.
fn variables(topology: &Topology, options: &HaproxyOptions) -> String {
    let tls = topology.spec.tls();
    let logs_in = topology.spec.credentials().admin.is_some();
    let all = [
        (true, "REEVE_TOKEN", "a viewer's token that covers the topology"),
        (options.instances_speak_tls, "REEVE_CA_FILE", "the authority of the discovery port"),
        (logs_in, "REDIS_USER", "a user of the nodes that may send INFO"),
        (logs_in, "REDIS_PASSWORD", "its password"),
        (tls.is_some(), "REDIS_CA_FILE", "the authority of the nodes' certificates"),
        (
            tls.is_some_and(|tls| tls.credential.is_some()),
            "REDIS_CERT_FILE",
            "a client certificate for the nodes, followed by its key",
        ),
    ];
    let needed = all.iter().filter(|(is_needed, ..)| *is_needed);
    needed.map(|(_, name, what)| format!("#   {name:<16} {what}")).collect::<Vec<_>>().join("\n")
}

/// Clients' TLS passes through to the node; only the check speaks it itself.
fn server(topology: &Topology, node: &Address, purpose: &str, seen: &Observation) -> String {
    let tls = topology.spec.tls();
    let address = seen.client_address(node, tls.is_some());
    let mut words = vec![format!(
        r#"    server {} {} agent-send "HAPROXY {} {purpose} {node} '${{REEVE_TOKEN}}'\n""#,
        plain(node),
        plain(&address),
        topology.name
    )];
    if let Some(tls) = tls {
        words.push(r#"check-ssl verify required ca-file "${REDIS_CA_FILE}""#.to_owned());
        // HAProxy matches names alone, not the IP addresses in a certificate.
        let name = tls.server_name.as_deref().and_then(|name| Address::new(name, node.port()));
        let name = name.unwrap_or_else(|| node.clone());
        if tls.verify.unwrap_or_default() == VerifiedPart::Full && name.has_name() {
            words.push(format!("verifyhost {}", name.host()));
        }
        if tls.credential.is_some() {
            words.push(r#"crt "${REDIS_CERT_FILE}""#.to_owned());
        }
    }
    words.join(" ")
}

fn instance(address: &Address, speaks_tls: bool) -> String {
    let mut words = vec![format!("    server {0} {0}", plain(address))];
    if speaks_tls {
        words.push(r#"ssl verify required ca-file "${REEVE_CA_FILE}""#.to_owned());
        if address.has_name() {
            words.push(format!("verifyhost {}", address.host()));
        }
    }
    words.join(" ")
}

/// An address without brackets, which the name of a server cannot have.
fn plain(address: &Address) -> String {
    format!("{}:{}", address.host(), address.port())
}
