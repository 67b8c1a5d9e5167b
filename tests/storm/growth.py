"""Memory, open files and rows are measured throughout, and the last third of the run is compared with the middle one."""

import os
import time
from collections import defaultdict
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from statistics import median

from .control import Control

# These are kept for days or as long as their topology, so no storm is long enough to see them level off.
KEPT_FOR_DAYS = {"observations", "history", "topology_versions", "instances", "former_topologies", "rollouts", "backups"}
# These are kept for an hour, and so they are flat from the second one on.
KEPT_FOR_AN_HOUR = {"events", "plans", "steps", "plan_shapes", "findings", "audit", "decisions", "drills"}
ROWS = """SELECT tablename, (xpath('//count/text()', query_to_xml('SELECT count(*) FROM ' || tablename, false, false, '')))[1]
          FROM pg_tables WHERE schemaname = 'public'"""


class Growth:
    def __init__(self, control: Control) -> None:
        self.control, self.began = control, time.time()
        self.series: defaultdict[str, list[tuple[float, int]]] = defaultdict(list)

    def measure(self) -> float:
        process, now = Path(f"/proc/{self.control.instances[1].process.pid}"), time.time() - self.began
        with suppress(OSError):
            self.series["megabytes"].append((now, int((process / "statm").read_text().split()[1]) * os.sysconf("SC_PAGE_SIZE") >> 20))
            self.series["open files"].append((now, len(os.listdir(process / "fd"))))
        for table, rows in self.control.sql(ROWS):
            self.series[table].append((now, int(rows)))
        return 5

    def judge(self, deployments: int) -> Iterator[str]:
        """What grows steadily is two thirds more in the last third. The slack is for topologies that change their keeper."""
        third, told = (time.time() - self.began) / 3, []
        for name, series in self.series.items():
            middle, last = ([value for at, value in series if at // third == part] for part in (1, 2))
            if not middle or not last:
                yield f"{name} could not be measured"
                continue
            before, after = median(middle), median(last)
            told += [f"{name} {before:.0f} to {after:.0f}"] * (after >= 20)
            may_grow = name in KEPT_FOR_DAYS or (name in KEPT_FOR_AN_HOUR and third < 3600)
            if after > 1.3 * before + 10 + deployments * (1 if name == "megabytes" else 8) and not may_grow:
                yield f"{name} of Reeve grew from {before:.0f} to {after:.0f}"
        print(f"growth: {', '.join(told)}")
