"""Run random operations and faults against Reeve, and exit with 1 if anything that must hold does not.

It needs Linux, root, iproute2, util-linux, openssl, PostgreSQL and redis-server 7 or later.
"""

import argparse
import random
import shutil
import sys
import tempfile
from pathlib import Path

from . import sandbox
from .record import Record
from .storm import Storm


def main() -> int:
    parser = argparse.ArgumentParser(prog="storm", description=__doc__)
    parser.add_argument("--minutes", type=float, default=10, help="how long the storm lasts, without its calms (10)")
    parser.add_argument("--deployments", type=int, default=20, help="six have each mode with TLS and without (20)")
    parser.add_argument("--seed", type=int, default=random.randrange(10**6), help="fixes the choices, not their timing")
    parser.add_argument("--reeve", type=Path, default=Path("target/release/reeve"), metavar="PATH", help="the program")
    options = parser.parse_args()
    if options.minutes <= 0 or not 1 <= options.deployments <= 100 or not options.reeve.is_file():
        parser.error("it takes some minutes, 1 to 100 deployments, and a program that is there")
    sandbox.enter()
    # What lies in the sandbox's own folder ends with the run, and the logs have to outlast it.
    outside = "/tmp" if Path(tempfile.gettempdir()).is_relative_to(sandbox.FOLDER) else None
    record = Record(Path(tempfile.mkdtemp(prefix=f"reeve-storm-{options.seed}-", dir=outside)))
    print(f"seed {options.seed}, logs in {record.logs}", flush=True)
    Storm(record, options.reeve, options.deployments, options.seed).run(options.minutes)
    for group, counts in sorted(record.counts.items()):
        print(f"{counts.total()} {group}: {', '.join(f'{what} {number}' for what, number in counts.most_common())}")
    if record.violations:
        print(f"FAILED with {len(record.violations)} violations; begin with {record.logs}/storm.log")
        return 1
    shutil.rmtree(record.logs)
    print("PASSED")
    return 0


sys.exit(main())
