"""A tenant orders a topology from a pool of its own, fills it with the data of a deployment, and gives it back."""

import random
import time
from collections.abc import Iterator
from contextlib import closing, suppress
from threading import Event

from . import intents, losses
from .control import Away, Control, Json
from .nodes import KEYS, Connection, Deployment
from .operators import Operator
from .servers import wait_for
from .writer import Writer

# Deployments of these numbers have the mode replication, no TLS, and other addresses than any that Reeve is to manage.
FIRST_NUMBER, NUMBERS_APART = 100, 6
PATIENCE_SECONDS = 120


class Tenant(Operator):
    """A standby follows one source through the whole storm. Any other tenant restores from one backup after another."""

    def __init__(self, control: Control, number: int, owners: list[Operator], dice: random.Random, calm: Event) -> None:
        nodes = Deployment(control.record, FIRST_NUMBER + NUMBERS_APART * number)
        super().__init__(control, nodes, Writer(control.record, nodes, dice), dice, calm)
        self.owners, self.is_standby, self.pool = owners, number % 2 == 0, f"pool-{number}"

    def make_pool(self) -> None:
        labels = {"pool": self.pool}
        for address in self.deployment.nodes:
            self.deployment.ask(address, "ACL", "DELUSER", "replica")
            self.deployment.ask(address, "CONFIG", "REWRITE")
            self.control.call("POST", "/v1/nodes", intents.placed(address) | {"labels": labels})
        pool = {"name": self.pool, "labels": labels, "node_memory": "512mb", "replace_after": "20s", "min_free": 0}
        self._post("make a pool", "/v1/pools", pool)

    def step(self) -> float:
        for node in self.control.call("GET", f"/v1/pools/{self.pool}")[1].get("unavailable", []):
            answer = self._post("release", f"/v1/pools/{self.pool}/release", {"address": node["address"]}) if node["held"] else {}
            if "run a repair" in answer.get("detail", ""):
                self._ask({"kind": "repair"})
        status, topology = self.control.call("GET", self.path)
        if status == 404:
            self._order()
        elif topology["status"]["active_plan"]:
            return 1
        elif (last := self._last_plan()).get("state") == "failed" and last["intent"]["kind"] in ("create", "dissolve"):
            self._post("retry", f"/v1/plans/{last['id']}/retry", {})
        elif self.calm.is_set() or topology["status"]["phase"] != "steady":
            self._follow_advice(topology)
            return 8
        elif not self.is_standby:
            self._restore_or_give_back()
        elif not topology["spec"].get("source"):
            self._follow(topology, self._choose_owner())
        return self.dice.uniform(1, 8)

    def _last_plan(self) -> Json:
        return next(iter(self.control.call("GET", f"/v1/plans?limit=1&topology={self.deployment.name}")[1].get("items", [])), {})

    def _choose_owner(self) -> Operator:
        return self.dice.choice([owner for owner in self.owners if not owner.dissolving] or self.owners)

    def _order(self) -> Json:
        spec = {"pool": self.pool, "size": "128mb", "purpose": self.dice.choice(["cache", "store"])}
        return self._post("order", "/v1/topologies", {"name": self.deployment.name, "spec": spec, "plan": {}})

    def _follow(self, topology: Json, owner: Operator) -> Json:
        spec = topology["spec"] | {"source": {"topology": owner.deployment.name}}
        return self._post("import", self.path, {"spec": spec, "plan": {}}, intents.etag(topology))

    def _restore_or_give_back(self) -> None:
        owner, luck = self._choose_owner(), self.dice.random()
        if luck < 0.2:
            self._ask({"kind": "dissolve"})
        elif luck < 0.5:
            self._post("backup", f"{owner.path}/backups", {})
        else:
            self._ask({"kind": "restore", "from": owner.deployment.name} | ({"keys": ["storm:1*"]} if luck < 0.6 else {}))

    def _follow_advice(self, topology: Json) -> None:
        for finding in self.control.items("/v1/findings", f"&open=true&topology={self.deployment.name}"):
            intent, source = finding["remedy"].get("intent"), topology["status"].get("source") or {}
            if finding["rule"] == "unfinished_restore" or (finding["rule"] == "lagging_copy" and self._source_is_lost(topology, source)):
                self._ask({"kind": "dissolve"})
            elif finding["severity"] != "info" and intent and (self.calm.is_set() or intent.get("method") != "force"):
                self._ask(intent)

    def _source_is_lost(self, topology: Json, source: Json) -> bool:
        """A copy rightly stops when its source has lost data, or was forgotten and adopted as another topology."""
        name = (topology["spec"].get("source") or {}).get("topology")
        return source.get("state") == "diverged" or any(o.was_forgotten for o in self.owners if o.deployment.name == name)

    def check(self) -> Iterator[str]:
        """The writers have stopped. What the tenant gets has to equal what the deployment has, and then it leaves."""
        topology = self.control.call("GET", self.path)[1]
        source = (topology.get("spec", {}).get("source") or {}).get("topology")
        owner = next((each for each in self.owners if each.deployment.name == source), self._choose_owner())
        try:
            if self.is_standby and not source:
                self._finish(self._follow(topology, owner))
            self._cut_over() if self.is_standby else self._restore_the_present(owner)
            theirs, ours = losses.lists(owner.deployment), self._lists()
            if different := [key for key in KEYS if theirs[key] != ours[key]]:
                yield f"{len(different)} lists differ from those of {owner.deployment.name}, such as {different[0]}"
            self.record.count("elements compared", "standby" if self.is_standby else "restore", sum(map(len, ours.values())))
            self._finish(self._ask({"kind": "dissolve"}))
            if not wait_for(PATIENCE_SECONDS, self._are_all_free):
                yield f"the nodes do not come back: {self.control.call('GET', f'/v1/pools/{self.pool}')[1]}"
            yield from (f"{address} keeps keys" for address in self.deployment.nodes if self.deployment.ask(address, "DBSIZE"))
        except (OSError, KeyError, Away) as error:
            yield f"the data of {owner.deployment.name} cannot be compared: {error!r}"

    def _cut_over(self) -> None:
        """By force, since the source has to go on taking writes, and since Reeve is not to compare and mend beforehand."""
        stopped = time.time()

        def has_all() -> bool:
            source = self.control.call("GET", self.path)[1]["status"].get("source") or {}
            return source.get("state") == "following" and time.time() - source["lag_seconds"] > stopped + 5

        if not wait_for(PATIENCE_SECONDS, has_all):
            raise OSError("The copy does not catch up.")
        self._finish(self._ask({"kind": "cut_over", "method": "force"}))

    def _restore_the_present(self, owner: Operator) -> None:
        """With an archive, that is a backup from the storm and the writes since. An idle one advances every five seconds."""
        stopped = time.time()
        intent: Json = {"kind": "restore"}

        def find_open_ends() -> list[str]:
            windows = self.control.call("GET", f"{owner.path}/recovery")[1].get("windows", [])
            return [window["to"] for window in windows if intents.moment(window["to"]) > stopped + 2]

        wait_for(15, find_open_ends)
        if open_ends := find_open_ends():
            intent |= {"from": owner.deployment.name, "at": open_ends[0]}
        else:
            intent["backup"] = self._post("backup", f"{owner.path}/backups", {})["id"]
            wait_for(PATIENCE_SECONDS, lambda: self.control.call("GET", f"/v1/backups/{intent['backup']}")[1]["finished_at"])
        self.record.count("restores compared", "from the archive" if open_ends else "from a new backup")
        self._finish(self._ask(intent))

    def _finish(self, plan: Json) -> None:
        path = f"/v1/plans/{plan['id']}"
        wait_for(PATIENCE_SECONDS, lambda: self.control.call("GET", path)[1]["finished_at"])
        if (plan := self.control.call("GET", path)[1])["state"] != "succeeded":
            raise OSError(f"The plan to {plan['intent']['kind']} is {plan['state']}: {plan['error']}")

    def _lists(self) -> dict[str, list[str]]:
        login = self.control.call("POST", f"{self.path}/users", {"name": "checker", "access": "read_only"})[1]
        self._finish(login["plan"])
        primary = self.control.call("GET", self.path)[1]["status"]["shards"][0]["primary"]
        with closing(Connection(primary, None, 5)) as connection:
            connection.ask("AUTH", login["username"], login["password"])
            return {key: connection.ask("LRANGE", key, 0, -1) for key in KEYS}

    def _are_all_free(self) -> bool:
        with suppress(Away):
            zones = self.control.call("GET", f"/v1/pools/{self.pool}")[1]["zones"]
            return bool(sum(zone["free"] for zone in zones) == len(self.deployment.nodes))
        return False
