"""A run is made of rounds: a storm of at most ten minutes, a calm in which all has to settle, and the checks."""

import json
import math
import random
import threading
import time
import traceback
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from pathlib import Path

from . import claims, faults, leftovers, losses, network, nodes
from .control import Away, Control
from .growth import Growth
from .operators import Operator, roll_out
from .record import Record
from .servers import wait_for
from .tenants import Tenant
from .writer import Writer

# A rollout that began just before the calm restarts several deployments, one after the other.
CALM_SECONDS = 300


class Storm:
    def __init__(self, record: Record, reeve: Path, deployments: int, seed: int) -> None:
        network.prepare()
        nodes.make_certificates()
        self.record, self.seed, self.began = record, seed, time.time()
        self.calm, self.over = threading.Event(), threading.Event()
        self.deployments = [nodes.Deployment(record, number) for number in range(deployments)]
        self.control = Control(record, reeve)
        self.blank = {node.address: leftovers.settings(each, node.address) for each in self.deployments for node in each.data}
        for number, password in enumerate(nodes.PASSWORDS):
            self.control.call("POST", "/v1/credentials", {"name": f"replica-{number}", "username": "replica", "password": password})
        self.writers = [Writer(record, each, self._dice(f"writer {each.name}")) for each in self.deployments]
        self.operators = [Operator(self.control, w.deployment, w, self._dice(w.deployment.name), self.calm) for w in self.writers]
        self.tenants = [Tenant(self.control, n, self.operators, self._dice(f"tenant {n}"), self.calm) for n in range(2 + deployments // 5)]
        self.all_deployments = self.deployments + [tenant.deployment for tenant in self.tenants]
        time.sleep(1)
        for tenant in self.tenants:
            self.blank |= {address: leftovers.settings(tenant.deployment, address) for address in tenant.deployment.nodes}
            tenant.make_pool()

    def _dice(self, name: str) -> random.Random:
        """Each thread has its own, so that the seed fixes what it chooses, though not how it interleaves with others."""
        return random.Random(f"{self.seed} {name}")

    def _repeat(self, step: Callable[[], float], until: threading.Event) -> threading.Thread:
        """A thread takes the step again and again, and rests for as many seconds as it returns."""

        def loop() -> None:
            pause = 0.0
            while not until.wait(pause):
                try:
                    pause = step()
                except Away:
                    pause = 1
                except Exception:
                    return self.record.violation(f"The storm itself failed: {traceback.format_exc()}")

        thread = threading.Thread(target=loop, daemon=True)
        thread.start()
        return thread

    def _revive(self) -> float:
        for server in [self.control.database, *self.control.instances, *(n for d in self.all_deployments for n in d.nodes.values())]:
            server.revive()
        return 1

    def _tell(self) -> float:
        totals = ", ".join(f"{self.record.total(group)} {group}" for group in ("operations", "faults", "writes"))
        print(f"{time.time() - self.began:5.0f} s, {'calm' if self.calm.is_set() else 'storm'}: {totals}", flush=True)
        return 30

    def run(self, minutes: float) -> None:
        self.calm.set()
        for step in [self._revive, self._tell] + [writer.step for writer in self.writers]:
            self._repeat(step, self.over)
        self._settle(self._operate(0), 0)
        growth, rounds, spared_from = Growth(self.control), math.ceil(minutes / 10), time.time() + minutes * 15
        self._repeat(growth.measure, self.over)
        for number in range(1, rounds + 1):
            # Lost writes and untrue findings fail the run, but only what has not settled would spoil the next round.
            if self.is_well:
                self._round(number, minutes * 60 / rounds, spared_from)
        for text in growth.judge(len(self.deployments)) if time.time() > growth.began + 30 else []:
            self.record.violation(text)
        self.over.set()
        # An instance that has crashed is started again like one that was killed, so only its log tells.
        for log in sorted(self.record.logs.glob("*.log")):
            if b"panicked" in log.read_bytes():
                self.record.violation(f"{log.name} tells of a panic")
        # If Reeve or PostgreSQL is still away, that is a violation already.
        with suppress(Away):
            self._keep_records()

    def _keep_records(self) -> None:
        for state, number_of_plans in self.control.sql("SELECT state, count(*) FROM plans GROUP BY state"):
            self.record.count("plans on record", state, int(number_of_plans))
        for what in ("topologies", "plans", "findings", "events") if self.record.violations else ():
            (self.record.logs / f"{what}.jsonl").write_text("".join(f"{json.dumps(i)}\n" for i in self.control.items(f"/v1/{what}")))

    def _operate(self, number: int) -> list[threading.Thread]:
        self.settled = threading.Event()
        names = [deployment.name for deployment in self.deployments]
        steps: list[Callable[[], float]] = [operator.step for operator in (*self.operators, *self.tenants)]
        steps.append(partial(roll_out, self.control, names, self._dice(f"rollouts {number}"), self.calm))
        return [self._repeat(step, self.settled) for step in steps]

    def _round(self, number: int, seconds: float, spared_from: float) -> None:
        began = time.time()
        for operator in self.operators:
            # A deployment is dissolved only before its writer begins, so that this loss hides no other.
            operator.dissolving, operator.given_up, operator.was_forgotten = operator.dice.random() < 0.15, {}, False
            if not operator.dissolving and not wait_for(20, operator.writer.begin):
                self.record.violation(f"{operator.deployment.name} takes no writes in the calm")
        self.calm.clear()
        operators, strikers = self._operate(number), []
        for twin in "ab":
            dice = self._dice(f"faults {number} {twin}")
            strikers += [partial(faults.strike_control, self.control, dice, self.calm, spared_from)]
            for deployment in self.all_deployments:
                kinds = faults.OF_NODES if deployment in self.deployments else faults.OF_LENT_NODES
                dice = self._dice(f"faults {number} {twin} {deployment.name}")
                strikers += [partial(faults.strike_node, self.record, deployment, kinds, dice, self.calm)]
        threads = [self._repeat(striker, self.calm) for striker in strikers]
        time.sleep(seconds)
        self.calm.set()
        self.record.note("The calm begins.")
        for thread in threads:
            thread.join()
        self._settle(operators, 15)
        for operator in self.operators:
            losses.check(self.record, operator.writer, operator.given_up)
            for text in leftovers.on_nodes(operator.deployment, self.blank):
                self.record.violation(f"{operator.deployment.name}: {text}")
        for tenant in self.tenants if self.is_well else []:
            for text in (*tenant.check(), *leftovers.on_nodes(tenant.deployment, self.blank)):
                self.record.violation(f"{tenant.deployment.name}: {text}")
        for text in claims.untrue_findings(self.control, self.all_deployments, began):
            self.record.violation(text)

    def _settle(self, operators: list[threading.Thread], quiet_seconds: float) -> None:
        """All has to stay well for a while, since a finding opens only when its fault has lasted for ten seconds."""
        end, troubled = time.time() + CALM_SECONDS, time.time()
        while True:
            left = ["Reeve is not ready after the calm"]
            with suppress(Away):
                left = [*claims.unsettled(self.control, self.all_deployments)] if self.control.ready() else left
            if left:
                troubled = time.time()
                self.record.note(f"{len(left)} things have not settled, such as: {left[0]}")
            if time.time() > (end if left else troubled + quiet_seconds):
                break
            time.sleep(2)
        self.settled.set()
        for thread in operators:
            thread.join()
        self.is_well = not left
        for text in left:
            self.record.violation(text)
