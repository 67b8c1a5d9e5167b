#!/usr/bin/env python3
"""Records a release for tests/it/released.rs: what it stores, and what it answers from that.

    tests/released/record.py REEVE NAME

REEVE is the program of the release, and NAME the folder to make. The program runs on servers of its
own, looks after a small fleet for two minutes, and is killed in the middle of its plans. README.md
tells what is kept.
"""

import json
import os
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import time
import urllib.error
import urllib.request
from pathlib import Path

# Secrets that were made for this alone.
TOKEN = "a-token-for-recordings-alone"
KEY = "QSBrZXkgZm9yIHJlY29yZGluZ3MgYW5kIG5vIG1vcmU="
PASSWORD = "a-password-for-recordings-alone"
# What is due then does not happen while the database is read.
FAR = "2999-01-01T00:00:00Z"
# Their rows are passing notes, or need another configuration of the server.
MAY_BE_EMPTY = {"forks", "latest_observations", "latest_sightings", "outdated_haproxies", "revoked_settings_tokens"}
# These answers are worked out anew each time, and later releases may judge better.
NOT_STORED = ("/checklist", "/config-files", "/fleet", "/haproxy", "/openid", "/predictions", "/survivability")


def run(*words, **options):
    return subprocess.run(words, check=True, capture_output=True, text=True, **options).stdout


def until(what, ask, within=60):
    deadline = time.monotonic() + within
    while not (answer := ask()):
        if time.monotonic() > deadline:
            sys.exit(f"{what}: not within {within} s")
        time.sleep(0.02)
    return answer


class Ports:
    """Ports in a row, each with the one of its cluster bus. The tests claim theirs in the same way, by
    the UDP port of that number, so neither takes one from the other."""

    def __init__(self, count):
        for first in range(11_001, 20_000, 1_000):
            self.free, self.claims = list(range(first, first + count)), []
            try:
                for port in self.free:
                    self.claim(port)
                    self.claim(port + 10_000)
                return
            except OSError:
                continue
        sys.exit("no ports are free")

    def claim(self, port):
        self.claims.append(socket.socket(socket.AF_INET, socket.SOCK_DGRAM))
        self.claims[-1].bind(("127.0.0.1", port))
        with socket.socket() as listener:
            listener.bind(("127.0.0.1", port))


class Server:
    """A process that ends with this program."""

    def start(self, *words, **options):
        self.process = subprocess.Popen(words, **options)

    def kill(self):
        self.process.kill()
        self.process.wait()


class Postgres(Server):
    def __init__(self, folder, port):
        programs = sorted(Path("/usr/lib/postgresql").glob("*/bin"))[-1]
        # It refuses to run as root.
        options = {"cwd": folder} | ({"user": "postgres"} if os.geteuid() == 0 else {})
        folder.mkdir()
        shutil.chown(folder, options.get("user", os.geteuid()))
        data, ways = folder / "data", ["-U", "reeve", "-A", "trust", "-E", "UTF8", "--no-locale"]
        run(programs / "initdb", "-D", data, *ways, **options)
        settings = ["listen_addresses=127.0.0.1", "unix_socket_directories=", "fsync=off"]
        settings = [word for setting in settings for word in ("-c", setting)]
        log = open(folder / "log", "w")
        words = [programs / "postgres", "-D", data, "-p", str(port), *settings]
        self.start(*words, stdout=log, stderr=log, **options)
        self.programs, self.url = programs, f"postgres://reeve@127.0.0.1:{port}/postgres"
        ready = [programs / "pg_isready", "-q", "-d", self.url]
        until("PostgreSQL", lambda: subprocess.run(ready).returncode == 0)

    def sql(self, statements):
        options = ["-XqAt", "-v", "ON_ERROR_STOP=1"]
        return run(self.programs / "psql", self.url, *options, "-c", statements)

    def dump(self):
        """One row a line, without the commands that only psql understands."""
        options = ["--rows-per-insert=1000", "--no-owner", "--no-privileges"]
        text = run(self.programs / "pg_dump", self.url, *options)
        return re.sub(r"^\\(un)?restrict .*\n", "", text, flags=re.MULTILINE)


class Node(Server):
    """A Redis server with a config file, which it can rewrite."""

    def __init__(self, folder, port, *config, sentinel=False):
        self.port, self.address, self.folder = port, f"127.0.0.1:{port}", folder / str(port)
        self.folder.mkdir()
        self.config, self.words = self.folder / "redis.conf", ["--sentinel"] if sentinel else []
        here = [f"dir {self.folder}", f"logfile {self.folder}/log"]
        self.config.write_text("\n".join([f"port {port}", "bind 127.0.0.1", *here, *config, ""]))
        self.restart()

    def restart(self):
        self.start("redis-server", self.config, *self.words)
        until(f"node {self.port}", lambda: self.ask("PING") == "PONG")

    def ask(self, *words):
        login = ["-a", PASSWORD] if PASSWORD in self.config.read_text() else []
        words = ["redis-cli", "-p", str(self.port), "--no-auth-warning", *login, *words]
        return subprocess.run(words, capture_output=True, text=True).stdout.strip()

    def keep(self, folder):
        """What it needs to start again elsewhere."""
        folder.mkdir(parents=True)
        lines = self.config.read_text().splitlines(True)
        here = ("dir ", "logfile ")
        (folder / "redis.conf").write_text("".join(l for l in lines if not l.startswith(here)))
        for name in ("nodes.conf", "dump.rdb"):
            if (self.folder / name).exists():
                shutil.copy(self.folder / name, folder)


class Reeve(Server):
    def __init__(self, program, database, log, **more):
        settings = {
            "REEVE_DATABASE_URL": database,
            "REEVE_LISTEN": "127.0.0.1:0",
            "REEVE_ADMIN_TOKEN": TOKEN,
            "REEVE_SECRET_KEY": KEY,
            "REEVE_NODE_ALLOW_CIDRS": "127.0.0.0/8",
            "REEVE_WEBHOOK_ALLOW_CIDRS": "127.0.0.0/8",
            "REEVE_LOG_FORMAT": "json",
            "REEVE_DATA_DIR": str(log.parent / "data"),
        } | more
        with open(log, "w") as out:
            self.start(program, "serve", env=settings, stdout=out, stderr=out)
        listening = re.compile(r'listening on (http://[0-9.:]+)"')
        self.url = until("Reeve", lambda: listening.search(log.read_text()))[1]
        # No proxy stands between this program and its own servers.
        self.http = urllib.request.build_opener(urllib.request.ProxyHandler({}))

    def ask(self, method, path, body=None, token=TOKEN, **headers):
        headers = {name.replace("_", "-"): value for name, value in headers.items()}
        headers |= {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(self.url + path, data, headers, method=method)
        try:
            with self.http.open(request, timeout=70) as answer:
                return json.loads(answer.read() or "null")
        except urllib.error.HTTPError as error:
            sys.exit(f"{method} {path} {json.dumps(body)}: {error.read().decode()}")

    def get(self, path, token=TOKEN):
        return self.ask("GET", path, token=token)

    def post(self, path, body, **headers):
        return self.ask("POST", path, body, **headers)


class World:
    """All servers, and short words for what is asked of them."""

    def __init__(self, program, folder):
        self.program, self.folder, self.nodes = program, folder, []
        self.ports = Ports(36)
        self.postgres = Postgres(folder / "postgres", self.port())
        # Nobody listens there.
        self.webhook = self.port()
        self.discovery, self.second = self.port(), None
        discovery = f"127.0.0.1:{self.discovery}"
        self.start_reeve(REEVE_DISCOVERY_LISTEN=discovery)

    def port(self):
        return self.ports.free.pop(0)

    def start_reeve(self, **settings):
        self.reeve = Reeve(self.program, self.postgres.url, self.folder / "reeve.log", **settings)

    def end(self):
        for server in filter(None, [self.reeve, self.second, *reversed(self.nodes), self.postgres]):
            server.kill()

    def add(self, count, *config, **options):
        new = [Node(self.folder, self.port(), *config, **options) for _ in range(count)]
        self.nodes += new
        return new

    def create(self, name, mode, nodes, labels=None, **spec):
        spec |= {"mode": mode, "nodes": zoned(nodes)}
        body = {"name": name, "labels": labels or {}, "spec": spec}
        self.becomes("succeeded", self.reeve.post("/v1/topologies", body))

    def topology(self, name):
        """Its path, its ETag and its spec."""
        path = f"/v1/topologies/{name}"
        now = self.reeve.get(path)
        return path, f'"{now["version"]}-{now["revision"]}"', now["spec"]

    def put(self, name, **changes):
        path, etag, spec = self.topology(name)
        return self.reeve.ask("PUT", path, {"spec": spec | changes}, If_Match=etag)

    def plan(self, topology, kind, start=True, **intent):
        options = {"start": start, "accept_hazard": "outage"}
        body = {"intent": {"kind": kind, **intent}, "plan": options}
        return self.reeve.post(f"/v1/topologies/{topology}/plans", body)

    def propose(self, topology, kind, **intent):
        self.plan(topology, kind, start=False, **intent)

    def carry_out(self, topology, kind, **intent):
        self.becomes("succeeded", self.plan(topology, kind, **intent))

    def becomes(self, state, plan):
        def is_there():
            now = self.reeve.get(f"/v1/plans/{plan['id']}")
            if now["state"] != state and now["finished_at"]:
                sys.exit(f"not {state}: {json.dumps(now, indent=1)}")
            return now["state"] == state

        until(f"{plan['intent']['kind']} to be {state}", is_there)

    def keep_marks(self, *kinds):
        """The database forgets no marks of these kinds any more. So they are there when Reeve is
        killed, as if that had been right before it took them away."""
        kinds = ", ".join(f"'{kind}'" for kind in kinds)
        self.postgres.sql(
            f"""CREATE OR REPLACE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                RETURN CASE WHEN old.mark->'what'->>'mark' IN ({kinds}) THEN NULL ELSE old END;
                END $$;
                CREATE OR REPLACE TRIGGER keep BEFORE DELETE ON marks
                FOR EACH ROW EXECUTE FUNCTION keep()"""
        )

    def has(self, rows, within=60):
        until(rows, lambda: self.postgres.sql(f"SELECT 1 FROM {rows} LIMIT 1"), within)

    def finding(self, topology, rule):
        """The path of the rule's open finding, once there is one."""
        path = f"/v1/findings?topology={topology}&rule={rule}&open=true"
        found = until(rule, lambda: self.reeve.get(path)["items"])
        return f"/v1/topologies/{topology}/findings/{found[0]['id']}"

    def marks(self):
        return self.postgres.sql("SELECT DISTINCT mark->'what'->>'mark' FROM marks").split()


def zoned(nodes):
    """As a spec lists them."""
    return [{"address": node.address, "zone": "abc"[i % 3]} for i, node in enumerate(nodes)]


def story(world):
    """What happens until Reeve is killed. Returns what was shown only once."""
    shown = access(world)
    retired(world)
    cache(world)
    failovers(world)
    orders = cluster(world)
    sessions = replication(world)
    carts, watching = sentinels(world)
    rollouts(world)
    shown |= backups(world)
    standby(world)
    pool(world)

    world.keep_marks("hold", "identity")
    world.carry_out("orders", "failover", shard="0")
    world.carry_out("orders", "remove_replica", node=orders[0].address)
    paused = world.plan("sessions", "add_replica", node=zoned(sessions)[2])
    world.becomes("running", paused)
    world.reeve.post(f"/v1/plans/{paused['id']}/pause", {})
    world.becomes("paused", paused)

    kept = ("hold", "identity", "deposed", "paused", "setting", "unwritten")
    world.keep_marks(*kept)
    world.plan("carts", "failover")
    named, new = ("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "queue"), str(carts[1].port)
    until("Sentinels to switch", lambda: all(new in node.ask(*named) for node in watching))
    until("the old primary to follow", lambda: new in carts[0].ask("ROLE"))
    # Keys cannot be copied to a node that takes no writes, so their slots stay half-way.
    orders[1].ask("CLIENT", "PAUSE", "60000", "WRITE")
    world.plan("orders", "reshard", moves=[{"from": "2", "to": "1", "slots": "14300-14399"}])
    until("a slot half-way", lambda: "-<-" in orders[1].ask("CLUSTER", "NODES"))
    until("each kind of mark", lambda: set(world.marks()) >= {*kept, "emptied", "open_slots"})
    world.reeve.kill()
    orders[1].ask("CLIENT", "UNPAUSE")
    return shown


def access(world):
    """Who may ask, who is told, and what Reeve logs in with."""
    reeve = world.reeve
    reeve.post("/v1/credentials", {"name": "sessions", "password": PASSWORD})
    url = f"http://127.0.0.1:{world.webhook}/reeve"
    webhook = reeve.post("/v1/webhooks", {"url": url, "events": ["topology.deleted"]})
    reeve.post("/v1/webhooks", {"url": url, "events": ["finding.*"], "topologies": ["queue"]})
    reeve.post("/v1/stream-tickets", {})
    reeve.post("/v1/session-codes", None)
    limited = {"name": "limited", "role": "viewer", "topologies": {"labels": {"team": "web"}}}
    # A repeat is told by its very text.
    request = {"path": "/v1/tokens", "key": "the-limited-token", "body": json.dumps(limited)}
    answer = reeve.post(request["path"], limited, Idempotency_Key=request["key"])
    return {"webhook_secret": webhook["secret"], "repeated": request | {"answer": answer}}


def retired(world):
    """A topology that is gone, and its findings with it."""
    nodes = world.add(2, "repl-diskless-sync-delay 0")
    world.create("retired", "replication", nodes, replicas=1, settings={"maxmemory": "64mb"})
    nodes[0].ask("CONFIG", "SET", "maxmemory", "32mb")
    world.finding("retired", "drift")
    nodes[1].kill()
    world.finding("retired", "unreachable_node")
    path, etag, _ = world.topology("retired")
    world.reeve.ask("DELETE", path, If_Match=etag)
    free = world.reeve.get("/v1/nodes")["items"][0]["id"]
    world.reeve.ask("PATCH", f"/v1/nodes/{free}", {"tls": {"verify": "ca"}})
    # What retention does, but only in a much longer journal.
    world.postgres.sql(
        """WITH gone AS (DELETE FROM events WHERE id = 1 RETURNING *)
           INSERT INTO deleted_events SELECT coalesce(topology, ''), false, id, at FROM gone"""
    )


def cache(world):
    """A topology in trouble: a plan failed, and then its primary lost its keys."""
    nodes = world.add(2, 'save ""')
    world.create("cache", "replication", nodes, labels={"team": "web"}, replicas=1)
    world.becomes("failed", world.put("cache", settings={"maxmemory-policy": "nonsense"}))
    world.propose("cache", "accept_drift")
    nodes[0].ask("SET", "page", "1")
    # Reeve looks each second.
    time.sleep(2)
    nodes[0].kill()
    nodes[0].restart()
    until("its loss to be seen", lambda: "emptied" in world.marks())
    world.propose("cache", "repair")


def failovers(world):
    """Two primaries die before a witness. Reeve replaces one, and only says so of the other."""
    queue, legacy = (world.add(3, "repl-diskless-sync-delay 0") for _ in range(2))
    world.create("queue", "replication", queue, replicas=2, failover={"mode": "auto"})
    world.create("legacy", "replication", legacy[:2], replicas=1)
    world.propose("legacy", "add_replica", node=zoned(legacy)[2])
    world.carry_out("queue", "drill", how="hand_over")
    world.second = Reeve(world.program, world.postgres.url, world.folder / "second.log")
    world.has("leases HAVING count(DISTINCT holder) = 2")
    for node in queue + legacy[:2]:
        if node.ask("ROLE").startswith("master"):
            node.kill()
    for verdict in ("acted", "would_act"):
        world.has(f"decisions WHERE verdict = '{verdict}'")
    later = time.strftime("%FT%TZ", time.gmtime(time.time() + 3600))
    mute = {"until": later, "reason": "its disk is being replaced"}
    world.reeve.post(world.finding("queue", "unreachable_node") + "/mute", mute)
    # An instance that is stopped writes the history of its nodes.
    world.second.process.terminate()
    world.second.process.wait()
    world.has("leases HAVING bool_and(holder IS NOT NULL)")


def rollouts(world):
    for start, samples in ((True, "7"), (False, "9")):
        intent = {"kind": "apply_settings", "settings": {"maxmemory-samples": samples}}
        body = {"intent": intent, "select": {"topologies": ["carts"]}, "plan": {"start": start}}
        world.reeve.post("/v1/rollouts", body)
        world.has("rollouts WHERE finished_at IS NOT NULL")


def backups(world):
    """Backups, an archive with a flush, and a safety copy. Returns restores, each with the keys that it gives."""
    reeve, (node,) = world.reeve, world.add(1, "repl-diskless-sync-delay 0")
    path, recovery = "/v1/topologies/ledger", "/v1/topologies/ledger/recovery"
    world.create("ledger", "replication", [node], {"team": "web"}, replicas=0, backup={"continuous": True})
    until("a window", lambda: reeve.get(recovery)["windows"])
    node.ask("SET", "in-backup", "1")
    backup = reeve.post(f"{path}/backups", {}, Prefer="wait=60")["id"]
    node.ask("SET", "in-archive", "2")
    # The archive is stored about once a second.
    time.sleep(3)
    node.ask("FLUSHALL")
    until("the flush", lambda: reeve.get(recovery)["points"])
    node.ask("SET", "in-safety-copy", "3")
    body = {"intent": {"kind": "restore", "backup": backup}}
    accept = reeve.post(f"{path}/plans/preview", body)["consent_needed"]
    world.becomes("succeeded", reeve.post(f"{path}/plans", body | {"plan": {"accept": accept}}))
    (copy,) = [it["id"] for it in reeve.get("/v1/backups")["items"] if it["kind"] == "safety"]
    reeve.post(f"{path}/key-reports", {}, Prefer="wait=60")
    restores = [
        ({"backup": backup}, {"in-backup": "1"}),
        ({"from": "ledger", "before": "flush"}, {"in-backup": "1", "in-archive": "2"}),
        ({"backup": copy}, {"in-safety-copy": "3"}),
    ]
    return {"restores": [{"intent": intent, "keys": keys} for intent, keys in restores]}


def standby(world):
    world.create("mirror", "replication", world.add(1), replicas=0)
    world.becomes("succeeded", world.put("mirror", source={"topology": "ledger"}))
    world.has("copies WHERE status ->> 'state' = 'following'")
    world.reeve.post("/v1/topologies/mirror/comparisons", None)
    world.has("comparisons WHERE differences IS NOT NULL")


def pool(world):
    """An order with a generated password."""
    reeve, labels = world.reeve, {"pool": "shared"}
    for node in zoned(world.add(2, "repl-diskless-sync-delay 0")):
        reeve.post("/v1/nodes", node | {"labels": labels})
    reeve.post("/v1/pools", {"name": "shared", "labels": labels, "node_memory": "136mb"})
    until("free nodes", lambda: sum(zone["free"] for zone in reeve.get("/v1/pools/shared")["zones"]) == 2)
    order = {"name": "tenant", "spec": {"pool": "shared", "size": "64mb"}}
    world.becomes("succeeded", reeve.post("/v1/topologies", order))
    reeve.post("/v1/topologies/tenant/users", {"name": "app"})
    world.has("topologies WHERE NOT EXISTS (SELECT FROM backups WHERE backup ->> 'state' = 'running')")


def cluster(world):
    config = ["cluster-enabled yes", "cluster-node-timeout 1000", "repl-diskless-sync-delay 0"]
    nodes = world.add(5, *config)
    world.create("orders", "cluster", nodes[:3], shards=3)
    for number in range(30):
        nodes[0].ask("-c", "SET", f"order:{number}", "paid")
    world.carry_out("orders", "add_replica", shard="0", node=zoned(nodes)[3])
    world.carry_out("orders", "add_shard", nodes=zoned(nodes)[4:])
    world.propose("orders", "remove_shard", shard="3")
    world.propose("orders", "rebalance", weights={"0": 2})
    return nodes


def replication(world):
    login = [f"requirepass {PASSWORD}", f"masterauth {PASSWORD}"]
    # While a replica waits for its copy there is time to pause.
    nodes = world.add(3, "repl-diskless-sync-delay 2", *login)
    logins = {"admin": "sessions", "replication": "sessions"}
    spec = {"replicas": 1, "credentials": logins, "failover": {"mode": "auto"}}
    world.create("sessions", "replication", nodes[:2], **spec)
    nodes[0].ask("SET", "session:1", "open")
    world.becomes("succeeded", world.put("sessions", settings={"maxmemory": "64mb"}))
    world.propose("sessions", "revert", version=1)
    new = {"node": nodes[1].address, "with": zoned(nodes)[2]}
    world.propose("sessions", "replace_node", **new)
    world.propose("sessions", "remove_replica", node=nodes[1].address)
    world.propose("sessions", "dissolve")
    world.propose("sessions", "rolling_restart", how="wait_for_operator")
    world.carry_out("sessions", "drain", zone="b")
    world.propose("sessions", "undrain", zone="b")
    return nodes


def sentinels(world):
    nodes, (*watching, other) = world.add(2), world.add(4, sentinel=True)
    spec = {"master_name": "queue", "sentinels": zoned(watching), "down_after_ms": 1000}
    world.create("carts", "sentinel", nodes, replicas=1, **spec)
    # Clients know another topology by that name, too.
    ask = ["redis-cli", "-p", str(world.discovery), "-a", TOKEN, "SENTINEL", "MASTERS"]
    until("the name", lambda: run(*ask) and world.postgres.sql("SELECT 1 FROM ambiguous_names"))
    world.propose("carts", "add_sentinel", node=zoned([other])[0])
    world.propose("carts", "remove_sentinel", node=watching[2].address)
    return nodes, watching


def answers(reeve, unlisted):
    """What it answers to GET, on each path of its OpenAPI document that has JSON. `unlisted` has an id for
    each kind of item that has no list."""
    found = {}
    since, now = (time.strftime("%FT%TZ", time.gmtime(time.time() - ago)) for ago in (3600, 0))
    last_hour = f"since={since}&until={now}"

    def paths(pattern):
        """Below a list, one path for each of its items."""
        parent, parameter, rest = pattern.partition("/{")
        if not parameter:
            return [pattern]
        name, _, rest = rest.partition("}")
        name = {"n": "version"}.get(name, name)
        if parent in ("/v1/comparisons", "/v1/key-reports"):
            return [f"{parent}/{unlisted[parent]}"]
        items = reeve.get(f"{parent}?limit=200")["items"]
        # Of what a list shows in full, one item is enough.
        if pattern != "/v1/plans/{id}" and parent != "/v1/topologies":
            items = items[:1]
        return [path for i in items for path in paths(f"{parent}/{i[name]}{rest}")]

    def read(path, parameters):
        query = {"limit": "?limit=200", "key": "?key=order:1", "points": f"?{last_hour}"}
        path += next((query[name] for name in parameters if name in query), "")
        found[path] = reeve.get(path)
        while cursor := found[path].get("next_cursor"):
            path = f"{path.partition('&')[0]}&cursor={cursor}"
            found[path] = reeve.get(path)

    for pattern, methods in reeve.get("/openapi.json")["paths"].items():
        get = methods.get("get", {"responses": {}})
        if pattern.endswith(NOT_STORED):
            continue
        if "application/json" in get["responses"].get("200", {}).get("content", {}):
            for path in paths(pattern):
                read(path, [parameter["name"] for parameter in get.get("parameters", [])])
    # The process that answers is another one each time.
    instances = found["/v1/instances"]
    instances["items"] = [i for i in instances["items"] if not i["this"]]
    return found


def text(value, levels):
    """JSON with a line for each item of the outer levels."""
    if not levels or not value or not isinstance(value, (dict, list)):
        return json.dumps(value)
    if isinstance(value, list):
        return "[\n" + ",\n".join(text(item, levels - 1) for item in value) + "\n]"
    lines = (f"{json.dumps(name)}: {text(item, levels - 1)}" for name, item in value.items())
    return "{\n" + ",\n".join(lines) + "\n}"


def anonymous(recorded):
    """Without this machine's folders, and without its name, which witnesses go by."""
    recorded = re.sub(r"/[\w/]*reeve-record-\w+", "/recorded", recorded)
    recorded = recorded.replace(f'"host": "{socket.gethostname()}"', '"host": "recorded"')
    return recorded.replace(f"reeve {socket.gethostname()}:", "reeve recorded:")


def record(world, target):
    shown = story(world)
    for node in world.nodes:
        # A Sentinel knows no such command.
        node.ask("SAVE")
    for node in reversed(world.nodes):
        node.kill()
    world.postgres.sql(
        f"""DROP TRIGGER keep ON marks; DROP FUNCTION keep;
            UPDATE leases SET expires_at = '{FAR}';
            UPDATE instances SET expires_at = '{FAR}', host = 'recorded';
            UPDATE backups SET backup = jsonb_set(backup, '{{expires_at}}', '"{FAR}"');
            UPDATE generated_credentials SET kept_until = '{FAR}';
            TRUNCATE latest_observations, latest_sightings;
            UPDATE mutes SET until = '{FAR}';
            UPDATE idempotency_keys SET created_at = '{FAR}';
            UPDATE deliveries SET next_attempt_at = '{FAR}' WHERE state = 'pending';
            DELETE FROM observations o WHERE at < (SELECT max(at) FROM observations n
                                                   WHERE n.topology_id = o.topology_id)"""
    )
    tables = world.postgres.sql("SELECT tablename FROM pg_tables WHERE schemaname = 'public'")
    for table in set(tables.split()) - MAY_BE_EMPTY:
        world.has(table, within=0)
    shutil.rmtree(target, ignore_errors=True)
    target.mkdir()
    (target / "database.sql").write_text(anonymous(world.postgres.dump()))
    shutil.copytree(world.folder / "data/backups", target / "backups", ignore=shutil.ignore_patterns(".spool"))
    world.start_reeve()
    ids = {kind: world.postgres.sql(f"SELECT id FROM {kind}").strip() for kind in ("comparisons", "key_reports")}
    found = answers(world.reeve, {f"/v1/{kind.replace('_', '-')}": id for kind, id in ids.items()})
    token = shown["repeated"]["answer"]["secret"]
    lists = [f"/v1/{name}?limit=200" for name in ("topologies", "plans", "events", "nodes")]
    limited = {path: world.reeve.get(path, token) for path in ["/v1/me", *lists]}
    answered = anonymous(text({"admin": found, "limited": limited}, 4))
    (target / "answers.json").write_text(answered + "\n")
    for topology in found["/v1/topologies?limit=200"]["items"]:
        spec, unfinished = topology["spec"], topology["status"]["active_plan"]
        needed = [n["address"] for n in spec["nodes"] + spec.get("sentinels", [])]
        for node in world.nodes:
            if unfinished and node.address in needed:
                node.keep(target / "nodes" / str(node.port))
    settings = {"token": TOKEN, "secret_key": KEY, "webhook": world.webhook}
    settings["ports"] = [node.port for node in world.nodes]
    (target / "settings.json").write_text(text(settings | shown, 1) + "\n")


def main():
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    program, target = Path(sys.argv[1]).resolve(), Path(__file__).parent / sys.argv[2]
    with tempfile.TemporaryDirectory(prefix="reeve-record-") as folder:
        # PostgreSQL passes through as another user.
        Path(folder).chmod(0o711)
        world = World(program, Path(folder))
        try:
            record(world, target)
        finally:
            world.end()


if __name__ == "__main__":
    main()
