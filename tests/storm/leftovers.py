"""After the calm, the nodes themselves are asked whether anything temporary is left on them."""

from collections.abc import Iterator
from contextlib import closing

from .intents import SETTINGS
from .nodes import Connection, Deployment

# The storm has Reeve change these for good.
LASTING = {*SETTINGS, "replicaof", "slaveof", "masterauth", "masteruser", "tls-cert-file", "tls-key-file"}


def settings(deployment: Deployment, address: str) -> dict[str, str]:
    words = deployment.ask(address, "CONFIG", "GET", "*")
    return {name: value for name, value in zip(words[::2], words[1::2], strict=True) if name not in LASTING}


def on_nodes(deployment: Deployment, blank: dict[str, dict[str, str]]) -> Iterator[str]:
    """Settings are compared with those that each node had while it was blank."""
    primaries = {*deployment.primaries(timeout=5).values()}
    for address in (node.address for node in deployment.data):
        try:
            for name, value in settings(deployment, address).items():
                if value != blank[address][name]:
                    yield f"{address} has {name} {value!r} in place of {blank[address][name]!r}"
            # A replica of nobody has left, and is empty, or is a member that Reeve has to attach again.
            role = deployment.ask(address, "ROLE")
            if role[0] == "slave" and int(role[2]) == 0 and (keys := deployment.ask(address, "DBSIZE")):
                yield f"{address} follows nobody with {keys} keys"
            with closing(Connection(address, deployment.tls, 5)) as connection:
                for key in connection.ask("KEYS", "*") if address in primaries else []:
                    if not key.startswith("storm:") and connection.ask("TTL", key) == -1:
                        yield f"{address} keeps the key {key} for good"
            for line in deployment.ask(address, "CLUSTER", "NODES").splitlines() if deployment.mode == "cluster" else []:
                if address in primaries and any(sign in line for sign in ("[", "handshake", "noaddr", "fail")):
                    yield f"{address} has an open slot or knows a node that is gone: {line[:200]}"
            if address in primaries:
                # This write changes nothing, but it waits while writes are paused, and is refused where others are.
                deployment.ask(address, "PUBLISH", "storm", "")
        except OSError as error:
            yield f"{address} does not serve: {error!r}"
