//! A login, and where it may be sent. `Debug` masks the password, and there is no `Serialize`.
//!
//! A credential is sent only to the address ranges that an admin configured, or else to the
//! networks in which nodes already use it. Otherwise anyone allowed to add nodes could add their
//! own server and capture other people's passwords.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::net::IpAddr;
use std::sync::Arc;

use ipnet::IpNet;
use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use super::text::with_commas;
use super::words::words;

/// What a topology uses a credential for.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, IntoStaticStr,
)]
#[strum(serialize_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum CredentialRole {
    /// Reeve logs in to data nodes with it, and so do Sentinels.
    Admin,
    /// Replicas log in to their primary with it.
    Replication,
    /// Reeve logs in to Sentinels with it.
    Sentinel,
}

words!(CredentialRole);

#[derive(Clone, PartialEq, Eq)]
pub struct Credential {
    /// The ACL user; the default user when left out.
    pub username: Option<String>,
    password: String,
    /// Renamed commands (`rename-command`): upper-case standard name to the name on the nodes.
    commands: BTreeMap<String, String>,
    /// Where it may be sent; `None` means anywhere.
    networks: Option<CredentialNetworks>,
    /// The credential that this one replaces, which some nodes may still expect.
    former: Option<Arc<Credential>>,
}

/// The networks to which one credential may be sent.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CredentialNetworks {
    /// The name of the credential.
    pub credential: String,
    pub ranges: BTreeSet<IpNet>,
    pub basis: NetworkBasis,
}

/// How a credential's networks were determined.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NetworkBasis {
    /// An admin stated them.
    Stated,
    /// Nodes use the credential there.
    InUse,
    /// No node uses the credential yet, so it may be sent to the nodes of the first request that
    /// names it.
    FirstUse,
}

/// The network that a node's address stands for: /16 of IPv4, /48 of IPv6.
#[must_use]
pub fn network_of(ip: IpAddr) -> IpNet {
    let ip = ip.to_canonical();
    let length = if ip.is_ipv4() { 16 } else { 48 };
    IpNet::new(ip, length).map_or_else(|_| IpNet::from(ip), |network| network.trunc())
}

impl CredentialNetworks {
    #[must_use]
    pub fn contain(&self, ip: IpAddr) -> bool {
        let ip = ip.to_canonical();
        self.ranges.iter().any(|range| range.contains(&ip))
    }

    /// Why the credential may not be sent to `ip`, including the API call that would allow it;
    /// `None` if it may.
    #[must_use]
    pub fn refusal(&self, ip: IpAddr) -> Option<String> {
        if self.contain(ip) {
            return None;
        }
        let (name, ip) = (&self.credential, ip.to_canonical());
        let belongs = match (self.ranges.is_empty(), self.basis) {
            (true, _) => "no node that answers uses it yet".to_owned(),
            (false, NetworkBasis::Stated) => {
                format!("it is allowed for {}", with_commas(&self.ranges))
            }
            (false, NetworkBasis::InUse | NetworkBasis::FirstUse) => {
                format!("nodes use it in {}", with_commas(&self.ranges))
            }
        };
        let mut wanted = self.ranges.clone();
        wanted.insert(network_of(ip));
        let wanted: Vec<String> = wanted.iter().map(|range| format!("\"{range}\"")).collect();
        Some(format!(
            "the credential `{name}` may not be sent to {ip}: {belongs}. An admin allows it with PATCH /v1/credentials/{name} {{\"allowed\": [{}]}}",
            wanted.join(", ")
        ))
    }
}

impl Credential {
    /// The ACL user of a new connection.
    pub const DEFAULT_USER: &'static str = "default";

    /// The ACL user name, or `default`.
    #[must_use]
    pub fn user(&self) -> &str {
        self.username.as_deref().unwrap_or(Self::DEFAULT_USER)
    }

    #[must_use]
    pub fn new(username: Option<String>, password: String) -> Self {
        Self { username, password, commands: BTreeMap::new(), networks: None, former: None }
    }

    /// Whether the user name or the password can stand in a config file only within quotes.
    #[must_use]
    pub fn needs_quotes(&self) -> bool {
        let is_special =
            |c: char| c.is_ascii_whitespace() || c.is_ascii_control() || "\"'".contains(c);
        self.user().contains(is_special) || self.password.contains(is_special)
    }

    /// Sets the renamed commands.
    #[must_use]
    pub fn with_commands(self, commands: BTreeMap<String, String>) -> Self {
        let commands = commands.into_iter().map(|(name, now)| (name.to_ascii_uppercase(), now));
        Self { commands: commands.collect(), ..self }
    }

    #[must_use]
    pub fn commands(&self) -> &BTreeMap<String, String> {
        &self.commands
    }

    /// All secret parts as one string, for encryption: the password, then the command names,
    /// separated by NUL (which no password contains).
    #[must_use]
    pub fn secrets(&self) -> String {
        let commands = self.commands.iter().flat_map(|(name, now)| ["\0", name, "\0", now]);
        std::iter::once(self.password.as_str()).chain(commands).collect()
    }

    /// Reads what [`Credential::secrets`] wrote.
    #[must_use]
    pub fn of_secrets(username: Option<String>, secrets: &str) -> Self {
        let mut parts = secrets.split('\0').map(str::to_owned);
        let password = parts.next().unwrap_or_default();
        let names: Vec<String> = parts.collect();
        let commands = names.chunks_exact(2).map(|pair| (pair[0].clone(), pair[1].clone()));
        Self { commands: commands.collect(), ..Self::new(username, password) }
    }

    /// A copy restricted to these networks.
    #[must_use]
    pub fn within(&self, networks: CredentialNetworks) -> Self {
        Self { networks: Some(networks), ..self.clone() }
    }

    /// A copy with a fallback for nodes that reject this credential.
    #[must_use]
    pub fn in_place_of(&self, former: Option<Arc<Self>>) -> Self {
        Self { former, ..self.clone() }
    }

    #[must_use]
    pub fn former(&self) -> Option<&Self> {
        self.former.as_deref()
    }

    /// The plaintext password, for authenticating.
    #[must_use]
    pub fn reveal(&self) -> &str {
        &self.password
    }

    #[must_use]
    pub fn networks(&self) -> Option<&CredentialNetworks> {
        self.networks.as_ref()
    }

    /// Why the credential may not be sent to `ip`; `None` if it may.
    #[must_use]
    pub fn refusal(&self, ip: IpAddr) -> Option<String> {
        self.networks.as_ref()?.refusal(ip)
    }

    /// Why a node may not use the credential to log in to a peer that it knows as `ip`.
    ///
    /// Nodes may reach each other over a private network, by other addresses than Reeve uses. Reeve
    /// has already logged in to that peer, so only ranges configured by an admin are enforced.
    #[must_use]
    pub fn refusal_among_nodes(&self, ip: IpAddr) -> Option<String> {
        let stated = |networks: &&CredentialNetworks| networks.basis == NetworkBasis::Stated;
        self.networks.as_ref().filter(stated)?.refusal(ip)
    }
}

impl fmt::Debug for Credential {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Credential({:?}, ***)", self.username)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn networks(basis: NetworkBasis, ranges: &[&str]) -> CredentialNetworks {
        let ranges = ranges.iter().map(|range| range.parse().unwrap()).collect();
        CredentialNetworks { credential: "orders".to_owned(), ranges, basis }
    }

    #[test]
    fn its_secrets_are_one_text() {
        let commands =
            [("config".to_owned(), "b840".to_owned()), ("FLUSHALL".to_owned(), "x y".to_owned())];
        let credential = Credential::new(Some("reeve".to_owned()), "pass\nword".to_owned());
        for credential in [credential.clone(), credential.with_commands(commands.into())] {
            let read = Credential::of_secrets(Some("reeve".to_owned()), &credential.secrets());
            assert_eq!(read, credential);
        }
    }

    #[test]
    fn a_node_stands_for_its_network() {
        for (ip, network) in [
            ("10.7.3.9", "10.7.0.0/16"),
            ("127.0.0.1", "127.0.0.0/16"),
            ("::ffff:10.7.3.9", "10.7.0.0/16"),
            ("fd12:3456:789a:1::5", "fd12:3456:789a::/48"),
            ("::1", "::/48"),
        ] {
            assert_eq!(network_of(ip.parse().unwrap()).to_string(), network, "{ip}");
        }
    }

    #[test]
    fn a_credential_stays_within_its_networks() {
        let used = networks(NetworkBasis::InUse, &["10.7.0.0/16", "fd12::/48"]);
        for (ip, may) in [
            ("10.7.200.1", true),
            ("::ffff:10.7.0.1", true),
            ("fd12::7", true),
            ("10.8.0.1", false),
            ("::ffff:10.8.0.1", false),
            ("fd12:0:1::7", false),
            ("169.254.169.254", false),
            ("192.0.2.1", false),
        ] {
            assert_eq!(used.refusal(ip.parse().unwrap()).is_none(), may, "{ip}");
        }
    }

    #[test]
    fn a_refusal_names_the_call_that_allows_it() {
        let told = |networks: CredentialNetworks| networks.refusal("10.9.1.1".parse().unwrap());
        let call = "PATCH /v1/credentials/orders {\"allowed\": [\"10.7.0.0/16\", \"10.9.0.0/16\"]}";
        let used = told(networks(NetworkBasis::InUse, &["10.7.0.0/16"])).unwrap();
        assert!(used.contains("nodes use it in 10.7.0.0/16") && used.ends_with(call), "{used}");
        let stated = told(networks(NetworkBasis::Stated, &["10.7.0.0/16"])).unwrap();
        assert!(stated.contains("allowed for 10.7.0.0/16") && stated.ends_with(call), "{stated}");
        assert!(told(networks(NetworkBasis::InUse, &[])).unwrap().contains("\"10.9.0.0/16\""));
    }

    #[test]
    fn nodes_may_know_each_other_by_addresses_of_their_own() {
        let credential = Credential::new(None, "s3cret".to_owned());
        let ip: IpAddr = "172.18.0.3".parse().unwrap();
        assert_eq!(credential.refusal(ip), None);
        let used = credential.within(networks(NetworkBasis::InUse, &["127.0.0.0/16"]));
        assert!(used.refusal(ip).is_some() && used.refusal_among_nodes(ip).is_none());
        let stated = credential.within(networks(NetworkBasis::Stated, &["127.0.0.0/16"]));
        assert!(stated.refusal_among_nodes(ip).is_some());
    }

    proptest! {
        #[test]
        fn the_call_that_is_named_is_enough(ip in any::<IpAddr>(), used in any::<IpAddr>()) {
            let networks = |ips: &[IpAddr]| CredentialNetworks {
                credential: "orders".to_owned(),
                ranges: ips.iter().map(|ip| network_of(*ip)).collect(),
                basis: NetworkBasis::Stated,
            };
            if let Some(why) = networks(&[used]).refusal(ip) {
                let named = why.contains(&network_of(ip).to_string());
                prop_assert!(named && networks(&[used, ip]).refusal(ip).is_none());
            }
        }
    }
}
