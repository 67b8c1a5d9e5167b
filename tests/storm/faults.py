"""Faults come at random, last for some seconds, and are then taken back."""

import random
import signal
import time
from collections.abc import Callable
from contextlib import AbstractContextManager, suppress
from threading import Event

from .control import Control
from .network import EVERYBODY, INSTANCES, NODES, hindered
from .nodes import Deployment
from .record import Record
from .servers import Server

FAULTS: dict[str, Callable[[Server], AbstractContextManager[None]]] = {
    "kill": Server.killed,
    "stop": lambda server: server.killed(signal.SIGTERM),
    "freeze": Server.frozen,
    "full disk": Server.disk_full,
    "slow link": lambda server: hindered(server.host, [EVERYBODY], kilobits=200),
    "cut off": lambda server: hindered(server.host, [EVERYBODY]),
    "cut off from all but clients": lambda server: hindered(server.host, [NODES, INSTANCES]),
    "cut off from Reeve": lambda server: hindered(server.host, [INSTANCES]),
    "cut off from nodes": lambda server: hindered(server.host, [NODES]),
    "cut off from PostgreSQL": lambda server: hindered(server.host, ["127.0.2.1"]),
}
OF_ALL = ["kill", "kill", "freeze", "slow link", "cut off"]
OF_NODES = [*OF_ALL, "full disk", "cut off from all but clients", "cut off from Reeve"]
# After a full disk the storm has to log in to the node, and only Reeve knows the password of one that a pool has lent.
OF_LENT_NODES = [kind for kind in OF_NODES if kind != "full disk"]
OF_INSTANCES = [*OF_ALL, "stop", "cut off from nodes", "cut off from PostgreSQL"]


def inflict(record: Record, server: Server, kind: str, seconds: float, calm: Event) -> None:
    harm = record.harm(kind, server.address)
    record.count("faults", kind)
    with FAULTS[kind](server):
        calm.wait(seconds)
    harm.end = time.time()
    record.note(f"{server.address}: {kind} is over")


def strike_node(record: Record, deployment: Deployment, kinds: list[str], dice: random.Random, calm: Event) -> float:
    """Half of the faults are aimed at a primary. Two threads do this to each deployment, so that some faults overlap."""
    if not calm.wait(dice.expovariate(1 / 90)):
        primaries = sorted({*deployment.primaries().values()} & {*deployment.nodes})
        node = deployment.nodes[dice.choice(primaries if dice.random() < 0.5 and primaries else list(deployment.nodes))]
        inflict(record, node, kind := dice.choice(kinds), dice.choice([0.5, 3, 8, 20, 35]), calm)
        if kind == "full disk":
            # Redis 7.0 leaves a hole in its append-only file after a short write, and would not start from that.
            with suppress(OSError):
                deployment.ask(node.address, "BGREWRITEAOF", timeout=40)
    return 0


def strike_control(control: Control, dice: random.Random, calm: Event, spared_from: float) -> float:
    """The second instance is not ended after the given time, since a leak shows only in a process that lives for long."""
    if not calm.wait(dice.expovariate(1 / 35)):
        server = dice.choice([control.database, *control.instances])
        kinds = [*OF_ALL, "full disk"] if server is control.database else OF_INSTANCES
        if server is control.instances[1] and time.time() > spared_from:
            kinds = [kind for kind in kinds if kind not in ("kill", "stop")]
        inflict(control.record, server, dice.choice(kinds), dice.choice([0.5, 4, 12, 20]), calm)
    return 0
