"""Stock cluster clients with commands that a half-moved slot would refuse or answer wrongly.

Usage: moving_clients.py HOST:PORT TAG...

It says `ready`, works on the keys of each hash tag until its standard input ends, and prints one line of JSON: how many
rounds were done, and what went wrong.
"""

import json
import sys
import threading
import time
from collections.abc import Callable

from redis.cluster import LoadBalancingStrategy, RedisCluster

SWAP = "redis.call('SET', KEYS[2], redis.call('INCR', KEYS[1])) return redis.call('GET', KEYS[2])"


def expect(what: str, got: object, wanted: object) -> None:
    if got != wanted:
        raise AssertionError(f"{what}: {got!r} instead of {wanted!r}")


def write(client: RedisCluster, tag: str, number: int) -> None:
    def key(name: str) -> str:
        return f"{{{tag}}}{name}"

    text = str(number)
    client.mset({key("a"): text, key("b"): text})
    expect("MGET", client.mget(key("a"), key("b"), key("none")), [text, text, None])
    expect("a script", client.eval(SWAP, 2, key("count"), key("copy")), text)
    client.rename(key("copy"), key("renamed"))
    client.rpush(key("queue"), text)
    expect("LMOVE", client.lmove(key("queue"), key("work")), text)
    expect("BLPOP", client.blpop([key("work")], 1), (key("work"), text))
    expect("a renewed session", client.incr(key("session")), number)
    client.pexpire(key("session"), 20_000)
    with client.pipeline(transaction=True) as both:
        expect("MULTI", both.incr(key("x")).incr(key("y")).execute(), [number, number])


def read(client: RedisCluster, tag: str, _number: int) -> None:
    expect("a replica", client.mget(f"{{{tag}}}old", f"{{{tag}}}older"), ["kept", "kept"])


def main() -> None:
    host, port = sys.argv[1].rsplit(":", 1)
    tags, done = sys.argv[2:], threading.Event()
    wrong: list[str] = []
    rounds: dict[str, int] = {}
    writer = RedisCluster(host, int(port), decode_responses=True)
    strategy = LoadBalancingStrategy.ROUND_ROBIN_REPLICAS
    reader = RedisCluster(host, int(port), decode_responses=True, load_balancing_strategy=strategy)
    for tag in tags:
        writer.mset({f"{{{tag}}}old": "kept", f"{{{tag}}}older": "kept"})

    def repeat(work: Callable[[RedisCluster, str, int], None], client: RedisCluster) -> None:
        while not wrong and not done.is_set():
            time.sleep(0.01)
            number = rounds[work.__name__] = rounds.get(work.__name__, 0) + 1
            try:
                for tag in tags:
                    work(client, tag, number)
            except Exception as error:  # noqa: BLE001
                wrong.append(repr(error))

    time.sleep(0.2)
    threads = [threading.Thread(target=repeat, args=it) for it in ((write, writer), (read, reader))]
    for thread in threads:
        thread.start()
    print("ready", flush=True)
    sys.stdin.read()
    done.set()
    for thread in threads:
        thread.join()
    print(json.dumps({"rounds": min(rounds.values()), "wrong": wrong}))


if __name__ == "__main__":
    main()
