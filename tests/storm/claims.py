"""What Reeve says is held against what the storm did: its findings, its plans and its marks."""

from collections.abc import Iterator
from datetime import datetime

from .control import Control
from .nodes import Deployment
from .record import clock

# The manual has these stay open for ten minutes after their cause.
LINGERING = ("slow_commands", "restarting_node", "lost_data", "archive_gap")
ABSENCES = ("unreachable_node", "isolated_node", "no_primary", "emptied_primary")
BLINDING = ("cut off", "cut off from nodes", "slow link")
WELL_SECONDS = 30
LATE_SECONDS = 120


def unsettled(control: Control, deployments: list[Deployment]) -> Iterator[str]:
    """None of this may be left at the end of a calm."""
    fleet = {topology["name"]: topology for topology in control.items("/v1/fleet")}
    for name in (deployment.name for deployment in deployments):
        if (topology := fleet.get(name, {"phase": "missing"}))["phase"] != "steady":
            yield f"{name} is {topology['phase']}: {topology.get('reason')}"
    for state in "queued", "running", "paused":
        for plan in control.items("/v1/plans", f"&state={state}"):
            yield f"{plan['topology']}: plan {plan['id']} ({plan['intent']['kind']}) does not end: {state}, {plan.get('waiting')}"
    for rollout in control.items("/v1/rollouts", "&open=true"):
        yield f"rollout {rollout['id']} does not end: {rollout['state']}, {rollout.get('why')}"
    for finding in control.items("/v1/findings", "&open=true"):
        if finding["severity"] != "info" and finding["rule"] not in LINGERING:
            yield f"{finding['topology']}: {finding['rule']} is still open: {finding['title']}. {finding['detail']}"
    for node, mark in control.sql("SELECT node, mark FROM marks WHERE mark->>'mark' IN ('setting', 'open_slots', 'paused')"):
        yield f"{node} still has the mark {mark}"


def untrue_findings(control: Control, deployments: list[Deployment], since: float) -> Iterator[str]:
    """A node that is said to be away was struck shortly before, unless an instance of Reeve could not see it."""
    nodes = {deployment.name: [*deployment.nodes] for deployment in deployments}
    instances = [instance.address for instance in control.instances]
    for finding in control.items("/v1/findings"):
        if datetime.fromisoformat(finding["opened_at"]).timestamp() < since:
            continue
        control.record.count("findings", rule := finding["rule"])
        about = nodes[finding["topology"]] if rule == "no_primary" else [finding["subject"].get("node")]
        # A shard may rightly stay without a primary, or without its keys, when all of its nodes are well again.
        for moment in ["opened_at"] + ["last_seen_at"] * (rule in ("unreachable_node", "isolated_node")) if rule in ABSENCES else []:
            at = datetime.fromisoformat(finding[moment]).timestamp()
            harms = control.record.between(at - WELL_SECONDS, at)
            is_blind = any(harm.server in instances and harm.kind in BLINDING for harm in harms)
            # Whoever takes a topology over opens and ends its findings only after some looks of its own.
            was_held_up = any(harm.server in (*instances, control.database.address) for harm in harms)
            was_struck = any(harm.server in about for harm in control.record.between(at - LATE_SECONDS, at))
            is_late = was_held_up and (moment == "last_seen_at" or was_struck)
            if not (is_blind or is_late or any(harm.server in about for harm in harms)):
                yield f"{finding['topology']}: {rule} has {moment} {clock(at)}, though all was well: {finding['detail']}"
