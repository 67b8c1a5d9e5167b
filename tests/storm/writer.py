"""A writer appends numbers to lists, and notes each one that a node acknowledged. It knows nothing of Reeve."""

import itertools
import random
import threading
import time
from dataclasses import dataclass

from .nodes import KEYS, Connection, Deployment, Refused
from .record import Record


@dataclass(slots=True)
class Write:
    key: str
    number: int
    node: str
    at: float
    copies: int = 0


class Writer:
    def __init__(self, record: Record, deployment: Deployment, dice: random.Random) -> None:
        self.record, self.deployment, self.dice = record, deployment, dice
        self.writes: list[Write] = []
        self.on, self.busy = False, threading.Lock()
        self._numbers, self._asked = itertools.count(1), 0.0
        self._primaries: dict[str, str] = {}
        self._connections: dict[str, Connection] = {}

    def begin(self) -> bool:
        """All lists are made anew, so that neither they nor the notes grow from round to round."""
        self._primaries = self.deployment.primaries(timeout=2)
        try:
            for key in KEYS:
                self._send(key, "EVAL", "redis.call('DEL', KEYS[1]) return redis.call('RPUSH', KEYS[1], 0)", 1, key)
            self.writes, self.on = [], True
        except OSError:
            self._hang_up()
        return self.on

    def step(self) -> float:
        with self.busy:
            try:
                if self.on:
                    self._write()
            except OSError:
                self._hang_up()
                return 0.3
        return 0.1

    def _write(self) -> None:
        if time.time() > self._asked + 5:
            self._primaries, self._asked = self.deployment.primaries(), time.time()
        cluster, key, number = self.deployment.mode == "cluster", self.dice.choice(list(KEYS)), next(self._numbers)
        # Outside of clusters a blank node is a primary too, on which RPUSHX writes nothing.
        node, length = self._send(key, "RPUSH" if cluster else "RPUSHX", key, number)
        if not length:
            raise Refused("The node does not have the lists.")
        self.writes.append(write := Write(key, number, node, time.time()))
        self.record.count("writes", self.deployment.mode)
        write.copies = self._connections[node].ask("WAIT", 1, 100)

    def _send(self, key: str, *command: object) -> tuple[str, int]:
        node, asking = self._primaries.get(key), False
        for _ in range(4):
            if not node:
                break
            if node not in self._connections:
                self._connections[node] = Connection(node, self.deployment.tls, 3)
            try:
                if asking:
                    self._connections[node].ask("ASKING")
                return node, self._connections[node].ask(*command)
            except Refused as error:
                if not str(error).startswith(("MOVED ", "ASK ")):
                    raise
                node, asking = str(error).split()[2], str(error).startswith("ASK ")
        raise Refused("No node serves the key.")

    def _hang_up(self) -> None:
        self._asked = 0
        while self._connections:
            self._connections.popitem()[1].close()
