"""Stock clients that write to whichever of two deployments takes that, and check what is there in the end.

Usage: migrating_clients.py HOST:PORT,... HOST:PORT,...

It says `ready`, and writes counters, queues, streams and expiring sessions until its standard input ends. Then it prints
one line of JSON: how many writes each deployment has acknowledged, and what is lost or there twice.
"""

import json
import sys
import threading
import time
from collections import Counter
from collections.abc import Callable

from redis import Redis, RedisCluster, exceptions
from redis.backoff import NoBackoff
from redis.retry import Retry

Client = Redis | RedisCluster
LANES = 6
# A library that tried again by itself could write twice.
OPTIONS = {"decode_responses": True, "retry": Retry(NoBackoff(), 0), "socket_timeout": 30}
WRITES: dict[str, Callable[[Client, str, int], object]] = {
    "counter": lambda client, key, _number: client.incr(key),
    "queue": lambda client, key, number: client.rpush(key, number),
    "stream": lambda client, key, number: client.xadd(key, {"number": number}),
    "session": lambda client, key, number: client.set(key, number, ex=600),
}


def clients_of(nodes: str) -> list[Client]:
    addresses = [(host, int(port)) for host, port in (node.split(":") for node in nodes.split(","))]
    if Redis(*addresses[0]).info("cluster")["cluster_enabled"]:
        return [RedisCluster(*addresses[0], **OPTIONS)]
    return [Redis(*address, **OPTIONS) for address in addresses]


class Application:
    def __init__(self) -> None:
        ends = enumerate(sys.argv[1:])
        self.clients = [(end, client) for end, nodes in ends for client in clients_of(nodes)]
        self.taken = [0, 0]
        self.acknowledged: dict[str, list[int]] = {}
        self.unanswered: dict[str, list[int]] = {}

    def write(self, kind: str, key: str, number: int) -> None:
        for _ in self.clients:
            end, client = self.clients[0]
            try:
                WRITES[kind](client, key, number)
            except exceptions.ResponseError:
                self.clients.append(self.clients.pop(0))
                continue
            except (exceptions.RedisError, exceptions.RedisClusterException):
                self.unanswered.setdefault(key, []).append(number)
                return
            self.taken[end] += 1
            self.acknowledged.setdefault(key, []).append(number)
            return

    def is_right(self, key: str) -> bool:
        client = self.clients[0][1]
        sure, unsure = self.acknowledged[key], self.unanswered.get(key, [])
        if key.startswith("counter"):
            return len(sure) <= int(client.get(key)) <= len(sure) + len(unsure)
        if key.startswith("session"):
            return int(client.get(key)) >= sure[-1] and 0 < client.ttl(key) <= 600
        if key.startswith("queue"):
            found = [int(number) for number in client.lrange(key, 0, -1)]
        else:
            found = [int(fields["number"]) for _, fields in client.xrange(key)]
        is_once = max(Counter(found).values()) == 1
        return is_once and [number for number in found if number not in unsure] == sure


def main() -> None:
    application, done = Application(), threading.Event()

    def work() -> None:
        number = 0
        while not done.is_set():
            number += 1
            for kind in WRITES:
                application.write(kind, f"{kind}:{number % LANES}", number)
            time.sleep(0.05)

    worker = threading.Thread(target=work)
    worker.start()
    print("ready", flush=True)
    sys.stdin.read()
    done.set()
    worker.join()
    wrong = [key for key in application.acknowledged if not application.is_right(key)]
    print(json.dumps({"taken": application.taken, "wrong": wrong}))


if __name__ == "__main__":
    main()
