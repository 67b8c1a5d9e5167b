//! The commands that `cli.rs` does not come by on its way, each on the deployments that are there.

use std::fs;
use std::sync::Arc;

use reeve::servers::{Port, free_port};
use serde_json::Value;
use tokio::io::copy_bidirectional;
use tokio::net::{TcpListener, TcpStream};
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::ServerConfig;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer};
use tokio_util::task::AbortOnDropHandle;

use crate::support::certificates::Authority;
use crate::support::person::{Person, REEVE, Said};
use crate::support::receiver::Receiver;
use crate::support::world::World;

/// Every change shows its steps, or why it cannot be, before anything happens. `spare` belongs to nobody.
pub fn are_shown_first(person: &Person, spare: &str) {
    let before = person.says("versions orders").ends(0).out;
    let replica = "status orders -o jsonpath=$.status.shards[0].replicas[0].address";
    let replica = person.says(replica).ends(0).out;
    let replica = replica.trim();
    for (words, status, told) in [
        ("failover orders --shard 1", 0, "primary of shard 1 in place of"),
        ("drill orders", 0, "primary of shard 0 in place of"),
        ("drain orders --zone a", 0, "write_pause:"),
        ("undrain orders --zone a", 1, "no node in zone `a` is drained"),
        ("reshard orders --from 0 --to 1 --count 100", 0, "Moves 100 slots"),
        ("rebalance orders", 0, "nothing to do"),
        (&format!("add-replica orders {spare}=a"), 0, &format!("Make {spare} a replica")),
        (&format!("remove-replica orders {replica}"), 0, "redundancy:shard-0"),
        (&format!("add-shard orders {spare}=a"), 0, "Moves 4,096 slots"),
        ("remove-shard orders 2", 1, "majority of at least 3"),
        (&format!("replace-shard orders 1 {spare}=a"), 1, "its keys may not be lost"),
        (&format!("replace orders {replica} --with {spare}=a"), 0, "out of the topology"),
        ("set orders maxmemory=200mb", 0, "Set maxmemory to 200mb on"),
        ("set orders maxmemory=200mb", 0, "more like it)"),
        ("set orders maxmemory=200mb -o wide", 0, "CONFIG SET maxmemory"),
        ("repair orders", 0, "nothing to do"),
        ("accept-drift orders", 0, "nothing to do"),
        ("revert orders 1", 0, "becomes another version"),
        ("dissolve orders", 0, "Empty"),
        ("add-sentinel orders 127.0.0.1:1=a", 1, "mode sentinel"),
        ("failover orders --shard 9", 1, "there is no shard `9`"),
        ("failover orders 10.0.0.1", 64, "none of its nodes"),
    ] {
        person.says(&format!("{words} --dry-run")).ends(status).tells(&[told]);
    }
    assert_eq!(person.says("versions orders").ends(0).out, before);
    person.says("drills orders").ends(0).tells(&["No failover was rehearsed yet"]);
    person.says("decisions orders").ends(0).tells(&["nothing to decide"]);
}

/// Advice with its files, manual pages, completion, and the schema for editors.
pub fn need_no_deployment(person: &Person) {
    let nodes = "--node 127.0.0.1:7201=a --node 127.0.0.1:7202=b --node 127.0.0.1:7203=c";
    let needs = "--data-size-gb 4 --ops-per-second 20000 --name advised";
    person
        .says(&format!("advise {needs} {nodes} --write-to advised"))
        .ends(0)
        .tells(&["architecture", "reeve apply -f advised/topology.yaml"]);
    person.says("diff -f advised/topology.yaml").ends(1).tells(&["reeve credentials add"]);
    person.says("man pages").ends(0);
    let page = fs::read_to_string(person.home.join("pages/reeve-apply.1")).unwrap();
    assert!(page.contains("reeve apply \\-f"), "{page}");
    for shell in ["bash", "zsh", "fish"] {
        person.says(&format!("completion {shell}")).ends(0).tells(&["reeve"]);
    }
    person.says("automation").ends(0).tells(&["on: ", "at most 50 a minute"]);
    person.says("automation off --reason night").ends(0).tells(&["off: ", "night"]);
    person.says("automation on").ends(0);
    let schema: Value = serde_json::from_str(&person.says("schema").ends(0).out).unwrap();
    assert!(schema["$schema"].is_string() && schema.to_string().contains("replicas_per_shard"));
}

/// A plan is proposed, started, cancelled and tried again; whoever follows it sees how it ends.
pub fn plans_are_steered(person: &Person) {
    let propose =
        "{intent: {kind: apply_settings, settings: {maxmemory: 90mb}}, plan: {start: false}}";
    let path = "/v1/topologies/cache/plans";
    person.runs(&["api", "POST", path, "-d", propose]).ends(0).tells(&["proposed"]);
    person.says("plans cache --state proposed").ends(0).tells(&["apply_settings"]);
    person.says("start cache --dry-run").ends(0).tells(&["Set maxmemory to 90mb"]);

    person.says("start cache").ends(3).tells(&["add --yes"]);
    person.says("start cache --yes").ends(0).tells(&["Set maxmemory to 90mb", "Done."]);
    person.says("retry cache").ends(1).tells(&["plan_state"]);

    person.runs(&["api", "POST", path, "-d", &propose.replace("90mb", "80mb")]).ends(0);
    person.says("cancel cache").ends(0);
    person.says("watch cache").ends(4).tells(&["was cancelled", "reeve retry"]);
    // It never began, and its version is not wanted any more.
    person.says("retry cache").ends(1).tells(&["send its request again"]);
}

/// Logins, tokens and webhooks come and go; what is secret is shown once, or never.
pub async fn secrets_are_kept(person: &Person) {
    person.writes("password", "s3cret-of-nodes");
    let mut store = person.command(REEVE);
    let password = fs::File::open(person.home.join("password")).unwrap();
    store.args(["credentials", "add", "night", "--username", "reeve"]).stdin(password);
    Said::of(&store.output().unwrap()).ends(0).tells(&["night is stored"]);
    person.says("credentials allow night 127.0.0.0/8").ends(0);
    let listed = person.says("credentials").ends(0);
    listed.tells(&["night", "127.0.0.0/8"]);
    assert!(!listed.out.contains("s3cret"), "{}", listed.out);
    person.says("credentials remove night").ends(0);
    person.says("credentials").ends(0).tells(&["reeve credentials add"]);

    let token = person.says("tokens add night --topology cache").ends(0).out;
    let mut other = Person { home: person.home.clone(), variables: person.variables.clone() };
    other.set("REEVE_TOKEN", token.trim());
    other.says("ls -o jsonpath=$[*].name").ends(0).tells(&["cache\n"]);
    other.says("tokens").ends(1).tells(&["forbidden"]);
    person.says("tokens").ends(0).tells(&["night", "viewer"]);
    person.says("tokens revoke night").ends(0);
    other.says("ls").ends(1);

    let receiver = Receiver::start().await;
    let add = format!("webhooks add {} --event topology.*", receiver.url());
    assert!(person.says(&add).ends(0).out.starts_with("whsec_"));
    let id = person.says("webhooks -o jsonpath=$[0].id").ends(0).out;
    let id = id.trim();
    person.says("webhooks").ends(0).tells(&["enabled", id]);
    for (verb, told) in [
        ("test", "reeve webhooks deliveries"),
        ("deliveries", ""),
        ("rotate-secret", "whsec_"),
        ("disable", "reeve webhooks enable"),
        ("enable", "again"),
        ("remove", "removed"),
    ] {
        person.says(&format!("webhooks {verb} {id}")).ends(0).tells(&[told]);
    }
}

/// A server stands behind a proxy that adds TLS, as `docs/install.md` recommends.
pub async fn speaks_tls(person: &mut Person, world: &World) {
    let authority = Authority::new(world.folder.join("authority"));
    let identity = authority.with_name("proxy", 10);
    let certificate = CertificateDer::from_pem_file(&identity.certificate).unwrap();
    let key = PrivateKeyDer::from_pem_file(&identity.key).unwrap();
    let config = ServerConfig::builder().with_no_client_auth();
    let config = config.with_single_cert(vec![certificate], key).unwrap();
    let (port, _proxy) = proxy(config, world.server.address().port()).await;
    let url = format!("https://localhost:{}", port.number());
    person.set("REEVE_URL", &url);
    person.says("ls").ends(1).tells(&[&url]);
    person.set("SSL_CERT_FILE", authority.file().to_str().unwrap());
    person.says("ls").ends(0).tells(&["orders"]);
}

async fn proxy(config: ServerConfig, to: u16) -> (Port, AbortOnDropHandle<()>) {
    let port = free_port().unwrap();
    let listener = TcpListener::bind(("127.0.0.1", port.number())).await.unwrap();
    let acceptor = TlsAcceptor::from(Arc::new(config));
    let proxying = tokio::spawn(async move {
        while let Ok((outside, _)) = listener.accept().await {
            let acceptor = acceptor.clone();
            tokio::spawn(async move {
                if let Ok(mut outside) = acceptor.accept(outside).await
                    && let Ok(mut inside) = TcpStream::connect(("127.0.0.1", to)).await
                {
                    let _ = copy_bidirectional(&mut outside, &mut inside).await;
                }
            });
        }
    });
    (port, AbortOnDropHandle::new(proxying))
}

#[tokio::test]
async fn a_profile_counts_before_and_after_a_verb() {
    let world = World::new().await;
    let person = Person::of(&world);
    for line in [
        "rollout --profile staging repair --all --yes",
        "rollout repair --all --yes --profile staging",
        "rollout pause --profile staging",
        "rollout rebalance --by keys --all --yes --profile staging",
        "webhooks add http://127.0.0.1:1 --event node.down --profile staging",
    ] {
        person.says(line).ends(64).tells(&["no profile `staging`"]);
    }
}
