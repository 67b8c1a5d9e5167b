//! Where a server finds its files, and how much memory and disk it gets.

use crate::model::Address;

/// Where a server runs, and where its files are there.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Installation {
    /// The folder of the node's configuration, which the server may write to.
    pub config: String,
    /// The folder of its data.
    pub data: String,
    /// Whether it runs in a pod of Kubernetes. A pod has a network of its own, so that its server
    /// listens on all interfaces, and it makes `guard.conf` and `secrets.conf` when it starts.
    pub in_pod: bool,
}

impl Installation {
    /// The paths of a node that does not run in a pod.
    #[must_use]
    pub fn machine(node: &Address) -> Self {
        Self::on_port(&node.port().to_string())
    }

    /// On a machine, for the node with this port. Several nodes may run there, so the port tells
    /// their folders apart.
    #[must_use]
    pub fn on_port(port: &str) -> Self {
        let (config, data) = (format!("/etc/redis/{port}"), format!("/var/lib/redis/{port}"));
        Self { config, data, in_pod: false }
    }

    #[must_use]
    pub fn pod() -> Self {
        Self { config: "/data".to_owned(), data: "/data".to_owned(), in_pod: true }
    }
}

/// The name of a node's folder among the generated files.
#[must_use]
pub fn folder(node: &Address) -> String {
    format!("{}-{}", node.host().replace(':', "-"), node.port())
}

/// What each data node gets from systemd, compose or Kubernetes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Resources {
    pub memory_mb: u64,
    pub disk_gb: u64,
    /// The delay before a server is restarted.
    pub restart_seconds: u64,
}

impl Resources {
    /// Wraps a data node's container command so that every start but the first waits
    /// `restart_seconds`.
    pub(crate) fn delayed(&self, command: Vec<String>, data: &str) -> Vec<String> {
        let seconds = self.restart_seconds;
        if seconds <= 1 {
            return command;
        }
        let began = format!("{data}/.began");
        let script = format!(
            "trap exit TERM; if [ -f {began} ]; then sleep {seconds} & wait; fi; touch {began}; exec {}",
            command.join(" ")
        );
        ["sh", "-c", &script].map(str::to_owned).to_vec()
    }
}
