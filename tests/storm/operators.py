"""An operator is the person in charge of one deployment: restless in the storm, and following Reeve's advice in the calm."""

import json
import math
import random
import re
import signal
import time
from contextlib import ExitStack, suppress
from datetime import datetime
from threading import Event

from . import intents
from .control import Control, Json
from .nodes import KEYS, PASSWORDS, Deployment
from .servers import wait_for
from .writer import Writer

# No node of the storm has a reason to evict keys, and each has a folder of its own.
NEEDLESS_HAZARDS = ("evict", "snapshot")


class Operator:
    def __init__(self, control: Control, deployment: Deployment, writer: Writer, dice: random.Random, calm: Event) -> None:
        self.control, self.deployment, self.writer, self.dice, self.calm = control, deployment, writer, dice, calm
        self.record, self.path = control.record, f"/v1/topologies/{deployment.name}"
        self.dissolving = self.was_forgotten = False
        self.forgotten: list[str] = []
        self.credentials: Json = {}
        self.split_since = math.inf
        self.rival_since: dict[str, float] = {}
        self.given_up: dict[str, float] = {}

    def step(self) -> float:
        status, topology = self.control.call("GET", self.path)
        if status == 404 or topology["status"]["phase"] == "steady":
            self.split_since = math.inf
        if status != 404 and topology["status"]["phase"] == "steady":
            for member in intents.members(topology):
                self.rival_since.pop(member, None)
        if status == 404:
            self._bring_back()
        elif active := topology["status"]["active_plan"]:
            self._tend(topology, self.control.call("GET", f"/v1/plans/{active}")[1])
        elif self.dissolving:
            self.forgotten = []
            self._ask({"kind": "dissolve"})
        elif topology["status"]["phase"] == "creating":
            for last in self.control.call("GET", f"/v1/plans?limit=1&topology={self.deployment.name}")[1].get("items", []):
                self._post("retry", f"/v1/plans/{last['id']}/retry", {})
        elif self.calm.is_set() or (topology["status"]["phase"] != "steady" and self.dice.random() < 0.5):
            self._mend(topology)
            # A finding closes five seconds after its cure, and is not to be followed twice.
            return 8
        elif returned := self._returned_primaries():
            # This finding pages a person, who does not wait for the calm: clients may write to such a node.
            self._empty_former_members(topology, returned[0])
            return 8
        elif not self.writer.on:
            self.writer.begin()
        else:
            self.forgotten = []
            self._change(topology)
            return self.dice.uniform(1, 8)
        return 1.5

    def _post(self, what: str, path: str, body: Json, etag: str = "") -> Json:
        """Whatever consent is asked for is given, and losses that are accepted by id are noted for the checker."""
        options = body.get("plan", body)
        status, answer = self.control.call("PUT" if etag else "POST", path, body, etag)
        if answer.get("code") == "consent_required":
            options["accept"] = [hazard["id"] for hazard in answer["hazards"]]
            for kind, _, about in (accepted.partition(":") for accepted in options["accept"]):
                if kind in NEEDLESS_HAZARDS:
                    self.record.violation(f"{self.deployment.name}: {what} asks for consent to {kind}:{about}")
                if kind in ("lost_writes", "discard", "flush"):
                    harm = self.record.harm("accepted loss", about, 60)
                    # Of two primaries, all is given up that the one took since they parted.
                    harm.start = min(harm.start, self.split_since)
            status, answer = self.control.call("PUT" if etag else "POST", path, body, etag)
        self.record.count("operations" if status < 300 else "refusals", what)
        outcome = answer.get("id") if status < 300 else f"{answer.get('code')}: {answer.get('detail')}"
        self.record.note(f"{self.deployment.name}: {what} {json.dumps(body)[:300]} -> {outcome}")
        return answer

    def _ask(self, intent: Json, supersede: bool = False) -> Json:
        return self._post(intent["kind"], f"{self.path}/plans", {"intent": intent, "plan": {"supersede": supersede}})

    def _bring_back(self) -> None:
        name, self.dissolving = self.deployment.name, False
        if self.forgotten:
            zones = {address: intents.placed(address)["zone"] for address in self.forgotten}
            body = {"name": name, "seeds": self.forgotten[:1], "zones": zones, **intents.access(self.deployment)}
            body["credentials"] = self.credentials
            errors = self._post("adopt", "/v1/adoptions", body).get("errors", [])
            # A Sentinel whose plan was cancelled stood in the spec, and has never watched.
            if strangers := [error["detail"].split()[0] for error in errors if ":26379 is no node" in error["detail"]]:
                body["zones"] = {address: zone for address, zone in zones.items() if address not in strangers}
                self._post("adopt", "/v1/adoptions", body)
            return
        # The first spec names a password that a rotation may have revoked since.
        for node in self.deployment.data:
            self._admit_passwords(node.address)
        if "id" not in self._post("create", "/v1/topologies", {"name": name, "spec": intents.first_spec(self.deployment), "plan": {}}):
            for address in self.deployment.nodes:
                self._reinstall(address)

    def _admit_passwords(self, address: str) -> None:
        with suppress(OSError):
            self.deployment.ask(address, "ACL", "SETUSER", "replica", *(f">{word}" for word in PASSWORDS))
            self.deployment.ask(address, "CONFIG", "REWRITE")

    def _give_up(self, address: str, finding: Json) -> None:
        """A person who follows a remedy by hand accepts the loss that it names: what the node took since it is back."""
        harm = self.record.harm("accepted loss", address, 1)
        # Most findings open ten seconds after their fault began.
        harm.start = datetime.fromisoformat(finding["opened_at"]).timestamp() - 10
        # A second primary that was removed while it was down still holds what it took as a member.
        harm.start = min(harm.start, self.rival_since.pop(address, math.inf))

    def _reinstall(self, address: str) -> None:
        self.record.harm("reinstall", address, 1)
        with self.deployment.nodes[address].killed():
            self.deployment.install(self.deployment.nodes[address])

    def _has_returned_node(self) -> bool:
        """Its finding would go with the topology, and the node would take writes for good."""
        return bool(self.control.items("/v1/findings", f"&open=true&rule=returned_node&topology={self.deployment.name}"))

    def _returned_primaries(self) -> list[Json]:
        findings = self.control.items("/v1/findings", f"&open=true&rule=returned_node&topology={self.deployment.name}")
        return [finding for finding in findings if finding["severity"] == "critical" and self.deployment.mode != "cluster"]

    def _empty_former_members(self, topology: Json, finding: Json) -> None:
        named = {address for address in self.deployment.nodes if address in json.dumps(finding)} - {*intents.members(topology)}
        # Sentinels may have promoted a former member, which has the data then.
        promoted = self.deployment.primaries(timeout=5).values() if self.deployment.sentinels else ()
        # A node whose removal is unfinished may still be the primary, and the status says so.
        leading = {shard.get("primary") for shard in topology["status"]["shards"]}
        for address in named - {*promoted} - leading:
            if finding["rule"] == "returned_node" and finding["severity"] == "critical":
                self._give_up(address, finding)
            if finding["rule"] == "strange_replica" and finding["severity"] == "warning":
                self._have_sentinels_forget(address)
            self._reinstall(address)

    def _have_sentinels_forget(self, address: str) -> None:
        """The node stays down until a repair has ended, or the Sentinels would make it a replica again."""
        self.record.harm("reinstall", address, 90)
        with self.deployment.nodes[address].killed():
            time.sleep(12)
            self._ask({"kind": "repair"})
            wait_for(70, lambda: not self.control.call("GET", self.path)[1]["status"]["active_plan"])

    def _change(self, topology: Json) -> None:
        luck, intent = self.dice.random(), intents.choose(self.deployment, topology, self.dice)
        # An adopted topology has no backups until somebody asks for them.
        if not topology["spec"].get("backup"):
            intent = {"kind": "replace_spec", "spec": topology["spec"] | {"backup": intents.backup(self.deployment)}}
        if luck < 0.02 and topology["status"]["phase"] == "steady" and not self._has_returned_node():
            self.forgotten, self.was_forgotten = intents.members(topology), True
            self.credentials = {"replication": topology["spec"]["credentials"]["replication"]}
            self.control.call("DELETE", self.path, etag=intents.etag(topology))
        elif luck < 0.2 and (last := self.control.call("GET", f"/v1/plans?limit=1&topology={self.deployment.name}")[1].get("items")):
            if last[0]["state"] in ("failed", "cancelled") and last[0]["intent"]["kind"] not in ("replace_shard", "dissolve"):
                self._post("retry", f"/v1/plans/{last[0]['id']}/retry", {})
        elif intent["kind"] == "replace_spec":
            self._post("replace_spec", self.path, {"spec": intent["spec"], "plan": {}}, intents.etag(topology))
        elif intent["kind"] != "replace_shard":
            self._ask(intent)
        elif topology["status"]["phase"] == "steady":
            self._lose_shard(topology, intent)

    def _lose_shard(self, topology: Json, intent: Json) -> None:
        """All members of a shard are killed, and come back after the request to replace them."""
        members = next(shard["members"] for shard in topology["layout"]["shards"] if shard["id"] == intent["shard"])
        keys = [key for key, primary in self.deployment.primaries().items() if primary in members]
        harms = [self.record.harm("kill", member) for member in members]
        self.record.count("faults", "kill of a shard")
        dead = ExitStack()
        try:
            for member in members:
                dead.enter_context(self.deployment.nodes[member].killed())
            time.sleep(12)
            before, self.given_up = self.given_up, self.given_up | dict.fromkeys(keys or KEYS, time.time() + 60)
            if "id" not in self._ask(intent):
                self.given_up = before
            time.sleep(10)
        finally:
            dead.close()
            for harm in harms:
                harm.end = time.time()

    def _tend(self, topology: Json, plan: Json) -> None:
        luck, path, waiting = 1 if self.calm.is_set() else self.dice.random(), f"/v1/plans/{plan['id']}", plan.get("waiting") or {}
        if plan["state"] == "paused" and plan.get("waiting_for") != "preempted":
            self._post("resume", f"{path}/resume", {})
        elif plan["state"] == "running" and waiting.get("for") == "operator":
            for address in waiting["nodes"]:
                self.deployment.nodes[address].send(signal.SIGTERM)
                time.sleep(4)
        elif luck < 0.04:
            what = "pause" if luck < 0.025 else "cancel"
            self._post(what, f"{path}/{what}", {})
        elif luck < 0.055 and not self.dissolving:
            if (intent := intents.choose(self.deployment, topology, self.dice))["kind"] not in ("replace_shard", "replace_spec"):
                self._ask(intent, supersede=True)

    def _mend(self, topology: Json) -> None:
        """Only what a finding proposes is done, and what the manual says to do by hand about former members."""
        by_hand = self.deployment.mode != "cluster" and self.calm.is_set()
        for finding in self.control.call("GET", f"/v1/findings?open=true&topology={self.deployment.name}")[1].get("items", []):
            actions = finding["remedy"]["actions"]
            commands = [action["command"] for action in actions if "command" in action]
            offered = [action["intent"] for action in actions if "intent" in action]
            force = next((intent for intent in offered if intent.get("method") == "force"), None)
            if finding["rule"] in ("strange_replica", "returned_node", "drift") and by_hand:
                self._empty_former_members(topology, finding)
            if finding["rule"] == "split_brain" and by_hand:
                # Only a person can settle it among more than two. Sentinels do so by themselves.
                each = re.sub(r"redis-cli -h ([\d.]+) -p (\d+) (REPLICAOF .*)", r"for n in \1:\2; do redis-cli \3;", "\n".join(commands))
                for nodes, *primary in re.findall(r"for n in ([^;]+); do .* REPLICAOF ([\d.]+) (\d+);", each):
                    for address in nodes.split():
                        self._give_up(address, finding)
                        with suppress(OSError):
                            self.deployment.ask(address, "REPLICAOF", *primary)
            if finding["rule"] == "drained_primary" and self.calm.is_set():
                self._ask({"kind": "undrain", "node": finding["subject"]["node"]})
            if finding["rule"] == "refused_replication_login":
                # A node misses the passwords that were introduced while it was no member.
                self._admit_passwords(finding["subject"]["node"])
            if finding["rule"] == "crowded_primaries" and offered and offered[0]["kind"] == "undrain":
                self._ask(offered[0])
            if finding["rule"] == "split_brain":
                self.split_since = min(self.split_since, datetime.fromisoformat(finding["opened_at"]).timestamp())
                for rival in finding["evidence"]["claims"]:
                    self.rival_since.setdefault(rival["node"], self.split_since)
            if finding["rule"] == "split_brain" and by_hand:
                # Where the evidence conflicts, the remedy leaves the choice open.
                if any(action.get("template", {}).get("method") == "force" for action in actions):
                    fullest = max(finding["evidence"]["claims"], key=lambda rival: rival["keys"])
                    force = {"kind": "failover", "method": "force", "to": fullest["node"]}
                if force and "id" in self._ask(force):
                    return
            # In the calm all nodes run, so members that still wait for each other will do so for good.
            is_circle = finding["rule"] == "no_primary" and finding["remedy"]["text"].startswith("All that answer wait")
            if is_circle and by_hand and force and "id" in self._ask(force):
                return
            if self.calm.is_set() and (retry := re.search(r"reeve retry (\S+)", "\n".join(commands))):
                if "id" in self._post("retry", f"/v1/plans/{retry[1]}/retry", {}):
                    return
            # A primary that the storm has killed comes back, so nobody replaces it by force.
            intent = finding["remedy"].get("intent")
            if finding["severity"] != "info" and intent and intent != force and "id" in self._ask(intent):
                return
            back = next((intent for intent in offered if intent["kind"] == "revert"), None)
            if self.calm.is_set() and back and "id" in self._ask(back):
                return


def roll_out(control: Control, names: list[str], dice: random.Random, calm: Event) -> float:
    """One rollout at a time goes over a few deployments, and is resumed or cancelled where it stops."""
    if rollouts := control.items("/v1/rollouts", "&open=true"):
        if rollouts[0]["state"] == "paused":
            what = "cancel" if calm.is_set() else dice.choice(["resume", "cancel"])
            control.call("POST", f"/v1/rollouts/{rollouts[0]['id']}/{what}", {})
    elif not calm.is_set():
        body = {"select": {"topologies": dice.sample(names, min(3, len(names)))}, "intent": dice.choice(intents.for_any_mode(dice))}
        status, answer = control.call("POST", "/v1/rollouts", body | {"pause_seconds": 2, "plan": {"accept_hazard": "outage"}})
        control.record.count("operations" if status < 300 else "refusals", "rollout")
        control.record.note(f"rollout {json.dumps(body)} -> {answer.get('detail') or answer.get('id')}")
    return 5
