"""The checker reads the lists from the nodes, and looks for the reason of each acknowledged write that is missing."""

from contextlib import closing

from .nodes import KEYS, Connection, Deployment
from .record import Record, clock
from .writer import Write, Writer

# These can make a primary lose its place while it has writes that its replicas lack.
DEPOSING = ("kill", "crash", "freeze", "slow link", "cut off", "cut off from all but clients")


def lists(deployment: Deployment) -> dict[str, list[str]]:
    primaries, found = deployment.primaries(timeout=5), {}
    for node in {primaries[key] for key in KEYS}:
        with closing(Connection(node, deployment.tls, 5)) as connection:
            found |= {key: connection.ask("LRANGE", key, 0, -1) for key in KEYS if primaries[key] == node}
    return found


def check(record: Record, writer: Writer, given_up: dict[str, float]) -> None:
    """What was written to a key of `given_up` before the time there went with a shard whose loss was accepted."""
    deployment = writer.deployment
    with writer.busy:
        writes, writer.writes, writer.on = writer.writes, [], False
    try:
        present = {key: {*elements} for key, elements in lists(deployment).items()}
    except (OSError, KeyError) as error:
        return record.violation(f"{deployment.name}: the lists cannot be read after the calm: {error!r}")
    if writes and not any(present.values()):
        return record.violation(f"{deployment.name}: no primary has the lists after the calm; see whether replicas do")
    runs: list[list[Write]] = []
    for write in sorted((w for w in writes if str(w.number) not in present[w.key]), key=lambda w: (w.node, w.at)):
        if write.at < given_up.get(write.key, 0):
            record.count("lost writes", "accepted by id")
        elif runs and runs[-1][-1].node == write.node and write.at < runs[-1][-1].at + 10:
            runs[-1].append(write)
        else:
            runs.append([write])
    for run in runs:
        reason = _reason(record, run, [*deployment.nodes], deployment.mode == "sentinel")
        copied = sum(write.copies > 0 for write in run)
        record.count("lost writes", reason or "without a reason", len(run))
        text = f"{deployment.name}: {len(run)} writes are lost ({copied} confirmed by WAIT) that {run[0].node} acknowledged"
        text += f" from {clock(run[0].at)} to {clock(run[-1].at)}"
        record.note(f"{text}: {reason}; {[(write.key, write.number) for write in run[:10]]}")
        if not reason:
            record.violation(text)


def _reason(record: Record, run: list[Write], nodes: list[str], is_watched: bool) -> str | None:
    """Replication loses the last writes of a primary, around a fault of it. What a replica had takes a second fault."""
    node, first, last = run[0].node, run[0].at, run[-1].at
    own = [harm for harm in record.between(first - 20, last + 5) if harm.server == node]
    # Sentinels also depose a primary whose disk is full, and it takes writes again before they have demoted it.
    deposing = (*DEPOSING, "full disk") if is_watched else DEPOSING
    struck = min((harm.start for harm in own if harm.kind in deposing), default=None)
    copied = [write.at for write in run if write.copies]
    if struck and (not copied or copied[0] > struck - 1):
        return "asynchronous"
    if any(harm.kind == "accepted loss" for harm in own):
        return "accepted by id"
    others = [harm for harm in record.between(first, last + 15) if harm.server != node and harm.server in nodes]
    if struck and any(harm.kind in DEPOSING and harm.start > copied[-1] - 5 for harm in others):
        return "asynchronous, with the replica struck too"
    # Redis acknowledges the writes at which its append-only file fails, and refuses later ones. If it is killed before it
    # has room again, it starts without them, and its replicas replicate that.
    for full in (harm for harm in own if harm.kind == "full disk" and harm.start <= first and last - first < 0.1):
        if any(harm.server == node and harm.kind in ("kill", "crash") for harm in record.between(last, full.end)):
            return "unsaved on a full disk, then killed"
    return None
