//! `reeve haproxy`: the configuration of an HAProxy in front of a topology.

use std::net::IpAddr;

use clap::Args;

use super::answers::{path, text, with_query};
use super::failure::Failure;
use super::server::ServerArgs;
use super::terminal::print;
use super::topology::TopologyArg;

/// Print a haproxy.cfg that gives plain clients one address
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  reeve haproxy orders > haproxy.cfg
  reeve haproxy orders --bind 10.0.0.50 --port 7000")]
pub struct HaproxyArgs {
    #[command(flatten)]
    name: TopologyArg,
    /// The address on which HAProxy takes clients; without it, 127.0.0.1
    #[arg(long, value_name = "IP")]
    bind: Option<IpAddr>,
    /// The port for writes; without it, 6379. The next is for reads, and HAProxy uses a third itself
    #[arg(long)]
    port: Option<u16>,
    /// Where HAProxy reaches Reeve's discovery port; without it, where the running instances announce it
    #[arg(long, value_name = "HOST:PORT,...")]
    discovery: Option<String>,
    #[command(flatten)]
    server: ServerArgs,
}

impl HaproxyArgs {
    pub async fn run(self) -> Result<(), Failure> {
        let client = self.server.connect()?;
        let bind = self.bind.map(|ip| ip.to_string());
        let port = self.port.map(|port| port.to_string());
        let parameters = [
            ("bind", bind.as_deref()),
            ("port", port.as_deref()),
            ("discovery", self.discovery.as_deref()),
        ];
        let route = path(&["topologies", &self.name.topology, "haproxy"]);
        let file = client.get(&with_query(&route, &parameters)).await?;
        print(text(&file["content"]))
    }
}
