"""The control plane is one PostgreSQL and two instances of Reeve, which are asked as through a load balancer."""

import base64
import http.client
import json
import os
import pwd
import random
import secrets
import shutil
import subprocess
from contextlib import closing
from pathlib import Path
from typing import Any

from . import network
from .record import Record
from .sandbox import FOLDER
from .servers import Server, wait_for

Json = dict[str, Any]


class Away(Exception):
    """Reeve or PostgreSQL gave no answer, which is to be expected in a storm."""


class Control:
    def __init__(self, record: Record, reeve: Path) -> None:
        self.record, self._token = record, secrets.token_hex(24)
        self._tools = Path(shutil.which("initdb") or max(Path("/usr/lib/postgresql").glob("*/bin/initdb"))).resolve().parent
        self.database = Server(record, "127.0.2.1", 5432, pwd.getpwnam("nobody").pw_uid, megabytes=1024)
        self._url, data = f"postgres://reeve@{self.database.address}/postgres", self.database.folder / "data"
        initdb = [f"{self._tools}/initdb", "-D", str(data), "-U", "reeve", "-A", "trust", "-E", "UTF8", "--locale=C"]
        subprocess.run(initdb, check=True, capture_output=True, user=self.database.user, cwd="/")
        (data / "pg_hba.conf").write_text(f"host all all {network.EVERYBODY} trust\n")
        options = ["-h", self.database.host, "-k", "", "-c", "max_wal_size=128MB"]
        self.database.start(f"{self._tools}/postgres", "-D", str(data), *options)
        settings = {"database_url": self._url, "admin_token": self._token, "node_allow_cidrs": network.NODES}
        settings |= {"secret_key": base64.b64encode(os.urandom(32)).decode(), "data_dir": str(FOLDER / "data")}
        settings |= {f"keep_{what}": "1h" for what in ("events", "incidents", "plans", "findings", "audit")}
        (FOLDER / "reeve.toml").write_text("".join(f'{name} = "{value}"\n' for name, value in settings.items()))
        # The instances run as other users, who may not be able to reach the program where it was built.
        program = str(shutil.copy(reeve, FOLDER / "reeve"))
        self.instances = [Server(record, f"127.0.1.{number}", 7380) for number in (1, 2)]
        # They share the folder of backups, which each closes to other users.
        setpriv = [shutil.which("setpriv") or "setpriv", "--inh-caps=+dac_override", "--ambient-caps=+dac_override"]
        for user, instance in enumerate(self.instances, 60001):
            network.send_from(user, instance.host)
            instance.start(*setpriv, f"--reuid={user}", program, "serve", "--config", f"{FOLDER}/reeve.toml", "--listen", instance.address)
        if not wait_for(60, self.ready):
            raise RuntimeError("Reeve does not become ready.")

    def ready(self) -> bool:
        try:
            return all(self.call("GET", "/readyz", instance=instance)[0] == 200 for instance in self.instances)
        except Away:
            return False

    def call(self, method: str, path: str, body: Json | None = None, etag: str = "", instance: Server | None = None) -> tuple[int, Json]:
        headers = {"Authorization": f"Bearer {self._token}", "Content-Type": "application/json"}
        headers |= {"If-Match": etag} if etag else {}
        address = (instance or random.choice(self.instances)).address
        try:
            with closing(http.client.HTTPConnection(address, timeout=3 if method == "GET" else 15)) as connection:
                connection.request(method, path, None if body is None else json.dumps(body), headers)
                answer = connection.getresponse()
                text = answer.read()
        except (OSError, http.client.HTTPException) as error:
            raise Away(f"{method} {path}: {error!r}") from error
        if answer.status == 500:
            self.record.count("answers of 500", method)
            self.record.note(f"{address} answers {method} {path} with {text.decode()}")
        if answer.status >= 500:
            raise Away(f"{method} {path}: {text.decode()}")
        return answer.status, json.loads(text) if text.startswith(b"{") else {}

    def items(self, path: str, query: str = "") -> list[Json]:
        found: list[Json] = []
        cursor = ""
        while True:
            page = self.call("GET", f"{path}?limit=200{query}{cursor}")[1]
            found += page["items"]
            if not page.get("next_cursor"):
                return found
            cursor = f"&cursor={page['next_cursor']}"

    def sql(self, query: str) -> list[list[str]]:
        try:
            psql = [f"{self._tools}/psql", "-XAtc", query, self._url]
            rows = subprocess.run(psql, check=True, capture_output=True, text=True, timeout=5).stdout
        except subprocess.SubprocessError as error:
            raise Away(query) from error
        return [row.split("|") for row in rows.splitlines()]
