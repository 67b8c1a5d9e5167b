//! The packages, as somebody gets them who has neither Rust nor the source: installed, started as systemd would, used
//! from the shell, and removed.

use std::fs;
use std::os::unix::fs::{MetadataExt, PermissionsExt};
use std::os::unix::net::UnixDatagram;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use reeve::servers::{Folder, Redis, RedisOptions, free_port};

use crate::support::machine::Machine;
use crate::support::person::{REEVE, Said};
use crate::support::until_so;
use crate::support::world::World;

const UNIT: &str = "/usr/lib/systemd/system/reeve.service";
const SECRETS: &str = "/etc/reeve/secrets.env";

/// The package and the archive.
fn packages(folder: &Path) -> [PathBuf; 2] {
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("scripts/package.sh");
    let mut command = Command::new(script);
    command.args(["--binary", REEVE, "--pack", "1", "--to"]).arg(folder);
    let said = Said::of(&command.output().unwrap()).ends(0);
    let files: Vec<PathBuf> = said.out.lines().map(PathBuf::from).collect();
    files.try_into().unwrap()
}

impl Machine {
    #[track_caller]
    fn says(&self, line: &str) -> Said {
        Said::of(&self.runs(line))
    }

    /// The values of a setting of the unit.
    fn unit(&self, name: &str) -> Vec<String> {
        let text = fs::read_to_string(self.file(UNIT)).unwrap();
        let values = text.lines().filter_map(|line| line.strip_prefix(name)?.strip_prefix('='));
        values.map(str::to_owned).collect()
    }

    /// A command of the unit, as systemd runs it.
    fn service(&self, command: &str) -> Command {
        let of = |name: &str| self.unit(name).join(" ");
        let user = of("User");
        self.command(&format!(
            "echo $$ >/run/reeve.pid; set -a; . {}; exec setpriv --reuid {user} --regid {user} --init-groups env {} {}",
            of("EnvironmentFile"),
            of("Environment"),
            of(command)
        ))
    }
}

#[tokio::test]
async fn systemd_is_told_when_it_serves() {
    let folder = Folder::fresh("reeve-test").unwrap();
    let path = folder.join("notify");
    let socket = UnixDatagram::bind(&path).unwrap();
    socket.set_read_timeout(Some(Duration::from_secs(10))).unwrap();
    let _world = World::with(&[("NOTIFY_SOCKET", path.to_str().unwrap())]).await;
    let mut said = [0; 64];
    let length = socket.recv(&mut said).unwrap();
    assert_eq!(&said[..length], b"READY=1");
}

#[tokio::test]
async fn long_from_the_package_to_a_cluster_without_rust() {
    let folder = Folder::fresh("reeve-test").unwrap();
    let [package, archive] = packages(folder.path());
    let machine = Machine::start();
    machine.says("reeve || cargo --version").ends(127);
    fs::copy(&package, machine.file("/tmp/reeve.deb")).unwrap();
    fs::copy(&archive, machine.file("/tmp/reeve.tar.gz")).unwrap();

    // There is no database yet, which keeps nobody from installing.
    machine.says("dpkg --no-triggers -i /tmp/reeve.deb").ends(0).tells(&["/etc/reeve/reeve.toml"]);
    let missing = machine.says("reeve serve").ends(1);
    assert_eq!(missing.err.lines().count(), 3, "{}", missing.err);
    missing.tells(&["--database-url", "reeve serve --embedded"]);
    assert_eq!(machine.service("ExecCondition").status().unwrap().code(), Some(1));
    let secrets = fs::metadata(machine.file(SECRETS)).unwrap();
    assert_eq!((secrets.permissions().mode() & 0o777, secrets.uid()), (0o600, 0));
    let key = fs::read_to_string(machine.file(SECRETS)).unwrap();
    assert!(key.contains("\nREEVE_SECRET_KEY="), "{key}");
    machine.says(&format!("systemd-analyze verify {UNIT}")).ends(0);

    let port = free_port().unwrap();
    let url = format!("http://127.0.0.1:{}", port.number());
    machine
        .says(&format!(
            "sed -i 's/^#embedded/embedded/; s/:7380\"/:{}\"/' /etc/reeve/reeve.toml",
            port.number()
        ))
        .ends(0);
    assert!(machine.service("ExecCondition").status().unwrap().success());
    a_mistake_in_the_settings_fails_the_start(&machine);
    let service = start(&machine, &url).await;
    creates_a_cluster(&machine, &folder, &url).await;
    machine.says("cd && reeve doctor").ends(0).tells(&["an instance listens"]);
    let user = "setpriv --reuid nobody --regid nogroup --clear-groups";
    machine.says(&format!("{user} reeve doctor")).ends(1).tells(&["sudo"]);
    machine
        .says("cd && reeve database backup /var/lib/reeve/reeve.dump")
        .ends(0)
        .tells(&["1 topology"]);
    stop(&machine, service);
    restores_the_private_database(&machine, &url).await;

    // Another version, and the way back, leave key and data alone.
    machine.says("dpkg --no-triggers -i /tmp/reeve.deb").ends(0);
    machine.says("dpkg --no-triggers --remove reeve && ! reeve").ends(0);
    machine.says("dpkg --no-triggers --purge reeve").ends(0).tells(&[SECRETS]);
    assert_eq!(fs::read_to_string(machine.file(SECRETS)).unwrap(), key);
    assert!(machine.file("/var/lib/reeve/postgres/data").exists());

    let unpacked = machine
        .says("cd /tmp && tar -xzf reeve.tar.gz && cd reeve-* && bin/reeve --version && find .")
        .ends(0);
    unpacked.tells(&[
        "completions/reeve",
        "_reeve",
        "reeve.fish",
        "man1/reeve-apply.1",
        "deploy/reeve.service",
        "deploy/reeve.path",
        "docs/install.md",
    ]);
}

async fn start(machine: &Machine, url: &str) -> Child {
    let service = machine.service("ExecStart").stdout(Stdio::null()).spawn().unwrap();
    let said = async || machine.says(&format!("reeve health --url {url}"));
    until_so("it serves", Duration::from_secs(60), said, |now| now.status == 0).await;
    service
}

fn stop(machine: &Machine, mut service: Child) {
    machine.says("kill $(cat /run/reeve.pid)").ends(0);
    assert!(service.wait().unwrap().success());
}

/// systemd takes any other status for a start that is skipped, and tells nobody.
fn a_mistake_in_the_settings_fails_the_start(machine: &Machine) {
    machine.says("echo 'keep_event = \"30d\"' >>/etc/reeve/reeve.toml").ends(0);
    assert_eq!(machine.service("ExecCondition").status().unwrap().code(), Some(255));
    machine.says("sed -i '/^keep_event =/d' /etc/reeve/reeve.toml").ends(0);
}

/// As the manual says, while the service is stopped.
async fn restores_the_private_database(machine: &Machine, url: &str) {
    let restore = "cd && reeve database restore /var/lib/reeve/reeve.dump";
    machine.says(restore).ends(1).tells(&["move its folder `postgres` away"]);
    machine.says("cd /var/lib/reeve && mv postgres before").ends(0);
    let said = machine.says(restore).ends(0);
    said.tells(&["1 topology is back"]);
    let revoke = said.out.lines().find(|line| line.contains("revoke-tokens")).unwrap();
    machine.says(revoke).ends(0);
    machine.says("reeve doctor || true").tells(&["migrations are there"]);
    let service = start(machine, url).await;
    machine.says(&format!("reeve login {url} < /var/lib/reeve/admin-token")).ends(0);
    machine.says("reeve ls").ends(0).tells(&["orders"]);
    stop(machine, service);
}

async fn creates_a_cluster(machine: &Machine, folder: &Folder, url: &str) {
    machine
        .says(&format!("reeve login {url} < /var/lib/reeve/admin-token"))
        .ends(0)
        .tells(&["admin"]);
    let mut nodes = vec![];
    for number in 0..3 {
        let options = RedisOptions::cluster(folder.join(&format!("node-{number}")));
        nodes.push(Redis::start(options).await.unwrap());
    }
    let lines =
        nodes.iter().map(|node| format!("  - {{address: \"{}\", zone: a}}\n", node.address()));
    let spec = format!(
        "name: orders\nspec:\n  mode: cluster\n  shards: 3\n  replicas_per_shard: 0\n  nodes:\n{}",
        lines.collect::<String>()
    );
    fs::write(machine.file("/root/orders.yaml"), spec).unwrap();
    machine.says("cd && reeve apply -f orders.yaml --yes").ends(0).tells(&["Done."]);
    machine.says("reeve status orders").ends(0).tells(&["5461-10921", &nodes[1].address()]);
}

#[tokio::test]
async fn long_the_service_goes_on_with_the_data_of_a_trial_by_root() {
    let folder = Folder::fresh("reeve-test").unwrap();
    let [package, _] = packages(folder.path());
    let machine = Machine::start();
    fs::copy(&package, machine.file("/tmp/reeve.deb")).unwrap();
    machine.says("dpkg-deb --extract /tmp/reeve.deb /tmp/trial").ends(0);
    let port = free_port().unwrap();
    let (listen, token) = (format!("127.0.0.1:{}", port.number()), "t".repeat(32));
    let url = format!("http://{listen}");
    let mut trial = machine.command(&format!(
        "echo $$ >/run/reeve.pid; REEVE_ADMIN_TOKEN={token} exec /tmp/trial/usr/bin/reeve serve --embedded --listen {listen}"
    ));
    let trial = trial.stdout(Stdio::null()).spawn().unwrap();
    let store = r#"/tmp/trial/usr/bin/reeve api POST /v1/credentials -d '{"name": "shop", "password": "x"}'"#;
    let said = async || machine.says(&format!("REEVE_URL={url} REEVE_TOKEN={token} {store}"));
    until_so("it stores a password", Duration::from_secs(60), said, |now| now.status == 0).await;
    machine.says("dpkg --no-triggers -i /tmp/reeve.deb").ends(1).tells(&["Stop it"]);
    stop(&machine, trial);

    machine.says("dpkg --no-triggers --configure reeve").ends(0).tells(&["To go on with it"]);
    let settings = format!("s/^#embedded/embedded/; s/127.0.0.1:7380/{listen}/");
    machine.says(&format!("sed -i '{settings}' /etc/reeve/reeve.toml")).ends(0);
    let service = start(&machine, &url).await;
    machine.says("cd && reeve doctor").ends(0).tells(&["opens the stored secret"]);
    stop(&machine, service);
}
