"""What is asked of Reeve is chosen here: the spec of a deployment, and random intents that fit its mode."""

import random
from datetime import datetime

from .control import Json
from .nodes import Deployment
from .sandbox import FOLDER

SETTINGS = {"maxmemory": ["200mb", "300mb"], "slowlog-max-len": ["64", "256"], "repl-backlog-size": ["1mb", "2mb"]}


def placed(address: str) -> Json:
    return {"address": address, "zone": "abc"[int(address.split(":")[0].split(".")[3]) % 3]}


def members(topology: Json) -> list[str]:
    return [*(member for shard in topology["layout"]["shards"] for member in shard["members"]), *topology["layout"]["sentinels"]]


def moment(text: str) -> float:
    return datetime.fromisoformat(text).timestamp()


def etag(topology: Json) -> str:
    return f'"{topology["version"]}-{topology["revision"]}"'


def access(deployment: Deployment) -> Json:
    tls = {"tls": {"ca": (FOLDER / "ca.crt").read_text(), "verify": "ca"}} if deployment.tls else {}
    return {"credentials": {"replication": "replica-0"}, **tls}


def backup(deployment: Deployment) -> Json:
    return {"schedule": "*/5 * * * *", "continuous": deployment.number % 4 < 3}


def first_spec(deployment: Deployment) -> Json:
    nodes = [placed(node.address) for node in deployment.data]
    spec = {"mode": deployment.mode, "failover": {"mode": "auto", "cooldown_seconds": 30}, **access(deployment)}
    spec["backup"] = backup(deployment)
    if deployment.mode == "cluster":
        return spec | {"nodes": nodes[:6], "shards": 3, "replicas_per_shard": 1}
    if deployment.mode == "sentinel":
        spec |= {"sentinels": [placed(node.address) for node in deployment.sentinels[:3]], "master_name": deployment.name}
        spec |= {"down_after_ms": 4000, "failover_timeout_ms": 15000}
    return spec | {"nodes": nodes[:3], "replicas": 2}


def for_any_mode(dice: random.Random) -> list[Json]:
    """These name no node, so that a rollout takes them too."""
    setting = dice.choice(list(SETTINGS))
    return [
        {"kind": "apply_settings", "settings": {setting: dice.choice(SETTINGS[setting])}},
        {"kind": "rolling_restart", "how": dice.choice(["shutdown", "wait_for_operator"])},
        {"kind": "rotate_credential", "role": "replication", "to": f"replica-{dice.randrange(2)}", "watch_seconds": 2},
        {"kind": "move_primaries"},
        {"kind": "repair"},
    ]


def choose(deployment: Deployment, topology: Json, dice: random.Random) -> Json:
    spec, shards, sentinels = topology["spec"], topology["layout"]["shards"], topology["layout"]["sentinels"]
    index = dice.randrange(len(shards))
    shard, node = shards[index]["id"], dice.choice(shards[index]["members"])
    free = [placed(node.address) for node in deployment.data if node.address not in members(topology)]
    dice.shuffle(free)
    settings = spec.get("settings", {}) | {"slowlog-max-len": dice.choice(SETTINGS["slowlog-max-len"])}
    drained = (spec.get("overrides") or {}).get("drained")
    intents = [
        *for_any_mode(dice),
        *[{"kind": "failover", "node": node}] * 2,
        {"kind": "failover", "node": node, "method": dice.choice(["force", "force", "takeover"])},
        {"kind": "drill", "shard": shard, "how": dice.choice(["hand_over", "freeze"])},
        {"kind": "undrain", "node": drained[0]} if drained else {"kind": "drain", "zone": dice.choice("abc")},
        {"kind": "replace_spec", "spec": spec | {"settings": settings}},
        {"kind": "revert", "version": max(1, topology["version"] - dice.randint(1, 2))},
        {"kind": "accept_drift"},
    ]
    if len(shards[index]["members"]) > 2:
        intents += [{"kind": "remove_replica", "node": node}] * 2
    if free:
        intents += [{"kind": "add_replica", "shard": shard, "node": free[0]}]
        intents += [{"kind": "replace_node", "node": node, "with": free[0]}] * 2
    if deployment.tls:
        files = f"{FOLDER}/{dice.randrange(2)}"
        intents += [{"kind": "rotate_certificates", "cert_file": f"{files}.crt", "key_file": f"{files}.key"}]
    if sentinels:
        idle = [placed(node.address) for node in deployment.sentinels if node.address not in sentinels]
        intents += [{"kind": "add_sentinel", "node": idle[0]} if idle else {"kind": "remove_sentinel", "node": dice.choice(sentinels)}] * 2
    if deployment.mode == "cluster":
        move = {"from": shard, "to": shards[index - 1]["id"], "count": dice.randint(1, 1500)}
        intents += [{"kind": "reshard", "moves": [move]}] * 2 + [{"kind": "rebalance", "by": dice.choice(["slots", "keys"])}]
        intents += [{"kind": "remove_shard", "shard": shard}] * 3 * (len(shards) > 3)
        if len(free) > 1:
            intents += [{"kind": "add_shard", "nodes": free[:2]}] * 2 + [{"kind": "replace_shard", "shard": shard, "with": free[:2]}]
    return dice.choice(intents)
