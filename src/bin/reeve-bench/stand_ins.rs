//! Nodes that are simulated at the wire, for fleets that no machine has room for. They answer what one real server
//! answers, with their own names and roles put in. Each is at an address of its own in 127.0.0.0/8.

use std::collections::HashMap;
use std::fmt::Write as _;
use std::io;
use std::process::Stdio;
use std::sync::Arc;

use reeve::discovery::requests::{Requests, Words};
use reeve::domain::model::slot::SlotSet;
use serde::{Deserialize, Serialize};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::process::{Child, Command};
use tokio::sync::Mutex;

use super::bench::Error;

const OK: &[u8] = b"+OK\r\n";

/// Nodes in shards of equal size, of which the first node is the primary.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub struct StandIns {
    /// The port of the real server, and of each of these nodes.
    pub port: u16,
    pub first: usize,
    pub shards: usize,
    pub shard_size: usize,
    /// Whether the shards make one cluster.
    pub is_cluster: bool,
}

/// What the real server answered to each request.
type Recorded = Arc<Mutex<HashMap<Words, Arc<[u8]>>>>;

impl StandIns {
    /// Starts a process for them, since one process may not have the sockets of all.
    pub async fn start(self) -> Result<Child, Error> {
        let mut command = Command::new(std::env::current_exe()?);
        command.args(["--stand-ins", &serde_json::to_string(&self)?]).kill_on_drop(true);
        let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn()?;
        child.stdout.as_mut().ok_or("it has no output")?.read_u8().await?;
        Ok(child)
    }

    /// Answers until the process that started this one has ended.
    pub async fn serve(self) -> Result<bool, Error> {
        let (recorded, table) = (Recorded::default(), Arc::<str>::from(self.table()));
        for node in self.nodes() {
            let listener = TcpListener::bind(self.address(node)).await?;
            let (recorded, table) = (recorded.clone(), table.clone());
            tokio::spawn(async move {
                while let Ok((stream, _)) = listener.accept().await {
                    tokio::spawn(self.converse(node, stream, recorded.clone(), table.clone()));
                }
            });
        }
        println!();
        tokio::task::spawn_blocking(|| io::stdin().read_line(&mut String::new())).await??;
        Ok(true)
    }

    pub fn primaries(self) -> impl Iterator<Item = String> {
        self.nodes().step_by(self.shard_size).map(move |node| self.address(node))
    }

    pub fn address(self, node: usize) -> String {
        format!("{}:{}", host(node), self.port)
    }

    fn nodes(self) -> std::ops::Range<usize> {
        self.first..self.first + self.shards * self.shard_size
    }

    fn primary_of(self, node: usize) -> usize {
        node - (node - self.first) % self.shard_size
    }

    async fn converse(
        self,
        node: usize,
        mut stream: TcpStream,
        recorded: Recorded,
        table: Arc<str>,
    ) -> io::Result<()> {
        stream.set_nodelay(true)?;
        let (mut requests, mut heard) = (Requests::default(), Vec::with_capacity(4096));
        // Each look asks the same, and is answered without being read again.
        let mut answered: HashMap<Vec<u8>, Vec<u8>> = HashMap::new();
        while stream.read_buf(&mut heard).await? > 0 {
            if !answered.contains_key(&heard) {
                let mut answers = Vec::new();
                requests.received(&heard);
                while let Some(words) = requests.next_request().map_err(io::Error::other)? {
                    let real = self.real_answer(&words, &recorded).await?;
                    match self.own_answer(node, &words, &real, &table) {
                        Some(own) => answers.extend(format!("${}\r\n{own}\r\n", own.len()).bytes()),
                        None => answers.extend_from_slice(&real),
                    }
                }
                answered.insert(heard.clone(), answers);
            }
            stream.write_all(&answered[&heard]).await?;
            heard.clear();
        }
        Ok(())
    }

    async fn real_answer(self, words: &Words, recorded: &Recorded) -> io::Result<Arc<[u8]>> {
        // Reeve sends this to see whether new connections are accepted. Below, it marks the end of an answer.
        if words.first().is_some_and(|word| word.eq_ignore_ascii_case(b"QUIT")) {
            return Ok(OK.into());
        }
        let mut recorded = recorded.lock().await;
        if !recorded.contains_key(words) {
            let mut real = TcpStream::connect(("127.0.0.1", self.port)).await?;
            real.write_all(&redis::Cmd::new().arg(words).get_packed_command()).await?;
            real.write_all(b"QUIT\r\n").await?;
            let mut answer = Vec::new();
            real.read_to_end(&mut answer).await?;
            let answer = answer.strip_suffix(OK).unwrap_or_default();
            recorded.insert(words.clone(), answer.into());
        }
        Ok(recorded[words].clone())
    }

    fn own_answer(self, node: usize, words: &Words, real: &[u8], table: &str) -> Option<String> {
        let (address, epoch) = (self.address(node), self.primary_of(node) + 1);
        Some(match &words.join(&b' ')[..] {
            b"INFO" | b"INFO server" | b"INFO all" | b"INFO default commandstats" => {
                self.info(node, &String::from_utf8_lossy(real))
            }
            b"CLIENT INFO" => format!("id=1 addr=127.0.0.1:1 laddr={address}"),
            b"CLUSTER MYID" if self.is_cluster => id(node),
            b"CLUSTER NODES" if self.is_cluster => {
                let own = format!("{address}@{} ", self.port);
                table.replace(&own, &format!("{own}myself,"))
            }
            b"CLUSTER INFO" if self.is_cluster => format!(
                "cluster_state:ok\r\ncluster_slots_ok:16384\r\ncluster_known_nodes:{}\r\ncluster_current_epoch:{}\r\ncluster_my_epoch:{epoch}\r\n",
                self.nodes().len(),
                self.nodes().end
            ),
            _ => return None,
        })
    }

    fn info(self, node: usize, real: &str) -> String {
        let own = ["$", "run_id:", "role:", "connected_slaves:", "master_replid:"];
        let kept = real.lines().filter(|line| !own.iter().any(|name| line.starts_with(name)));
        let mut lines: Vec<String> = kept.map(str::to_owned).collect();
        let (primary, port) = (self.primary_of(node), self.port);
        lines.push(format!("run_id:{}\r\nmaster_replid:{}", id(node), id(primary)));
        if node == primary {
            lines.push(format!("role:master\r\nconnected_slaves:{}", self.shard_size - 1));
            lines.extend((1..self.shard_size).map(|n| {
                let ip = host(node + n);
                format!("slave{}:ip={ip},port={port},state=online,offset=0,lag=0", n - 1)
            }));
        } else {
            lines.push(format!(
                "role:slave\r\nmaster_host:{}\r\nmaster_port:{port}\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:1\r\nslave_priority:100\r\nslave_read_only:1",
                host(primary)
            ));
        }
        lines.join("\r\n")
    }

    /// The answer to `CLUSTER NODES`, but for who is asked.
    fn table(self) -> String {
        let (mut table, mut shares) = (String::new(), SlotSet::shares(self.shards).into_iter());
        for node in self.nodes().filter(|_| self.is_cluster) {
            let primary = self.primary_of(node);
            let (role, slots) = match node == primary {
                true => ("master -".to_owned(), shares.next().unwrap_or_default()),
                false => (format!("slave {}", id(primary)), SlotSet::empty()),
            };
            let (id, address, epoch) = (id(node), self.address(node), primary + 1);
            let _ = writeln!(
                table,
                "{id} {address}@{} {role} 0 0 {epoch} connected {slots}",
                self.port
            );
        }
        table
    }
}

fn host(node: usize) -> String {
    format!("127.1.{}.{}", node / 250, node % 250 + 1)
}

/// As scattered as real ids.
fn id(node: usize) -> String {
    format!("{:016x}{node:024x}", (node as u64 + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15))
}
