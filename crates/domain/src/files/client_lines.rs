//! Lines that connect the common clients to a topology.

use std::collections::BTreeMap;

use crate::model::text::{shell_word, with_commas};
use crate::model::{Address, Mode};

#[derive(Debug)]
pub struct ClientLines<'a> {
    pub mode: Mode,
    pub tls: bool,
    pub primary: &'a Address,
    /// The Sentinels, or the members of a cluster.
    pub addresses: &'a [Address],
    pub master_name: &'a str,
}

/// A node chooses the name that it announces, and it must not become code.
fn quoted(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}

impl ClientLines<'_> {
    #[must_use]
    pub fn url(&self) -> String {
        format!("{}://{}", if self.tls { "rediss" } else { "redis" }, self.primary)
    }

    #[must_use]
    pub fn by_client(&self) -> BTreeMap<String, String> {
        let all =
            [("redis-cli", self.shell()), ("redis-py", self.python()), ("ioredis", self.node())];
        all.into_iter().map(|(client, lines)| (client.to_owned(), lines)).collect()
    }

    fn each(&self, written: impl Fn(String, u16) -> String) -> String {
        with_commas(self.addresses.iter().map(|node| written(quoted(node.host()), node.port())))
    }

    fn shell(&self) -> String {
        let (url, follows) = (shell_word(&self.url()), self.mode == Mode::Cluster);
        let follows = if follows { " -c" } else { "" };
        format!(
            r#"REDISCLI_AUTH="$REDIS_PASSWORD" redis-cli{follows} -u {url} --user "$REDIS_USER""#
        )
    }

    fn python(&self) -> String {
        let tls = if self.tls { ", ssl=True" } else { "" };
        let client = match self.mode {
            Mode::Replication => format!("redis.Redis.from_url({}, **login)", quoted(&self.url())),
            Mode::Cluster => {
                let nodes =
                    self.each(|host, port| format!("redis.cluster.ClusterNode({host}, {port})"));
                format!("redis.RedisCluster(startup_nodes=[{nodes}]{tls}, **login)")
            }
            Mode::Sentinel => {
                let sentinels = self.each(|host, port| format!("({host}, {port})"));
                let options = if self.tls { r#", sentinel_kwargs={"ssl": True}"# } else { "" };
                let name = quoted(self.master_name);
                format!("redis.Sentinel([{sentinels}]{options}).master_for({name}{tls}, **login)")
            }
        };
        let login =
            r#"{"username": os.environ["REDIS_USER"], "password": os.environ["REDIS_PASSWORD"]}"#;
        format!("import os, redis\nlogin = {login}\nclient = {client}")
    }

    fn node(&self) -> String {
        let nodes = self.each(|host, port| format!("{{ host: {host}, port: {port} }}"));
        let client = match self.mode {
            Mode::Replication => format!("Redis({}, options)", quoted(&self.url())),
            Mode::Cluster => format!("Redis.Cluster([{nodes}], {{ redisOptions: options }})"),
            Mode::Sentinel => {
                let tls =
                    if self.tls { ", enableTLSForSentinelMode: true, sentinelTLS: {}" } else { "" };
                let name = quoted(self.master_name);
                format!("Redis({{ sentinels: [{nodes}], name: {name}{tls}, ...options }})")
            }
        };
        let login = "username: process.env.REDIS_USER, password: process.env.REDIS_PASSWORD";
        let tls = if self.tls { ", tls: {}" } else { "" };
        format!(
            "const Redis = require(\"ioredis\");\nconst options = {{ {login}{tls} }};\nconst client = new {client};"
        )
    }
}
