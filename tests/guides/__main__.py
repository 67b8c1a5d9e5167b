"""PYTHONPATH=tests python3 -m guides [--reeve PROGRAM] [PAGE...]"""

import argparse
import multiprocessing
import re
import signal
import subprocess
import sys
import time
from pathlib import Path

from guides.page import Command, File, tasks
from guides.terminal import CHECKOUT, VALKEY, Terminal

# A reader repeats a command that only looks until the nodes have got there. All others run once.
ONLY_LOOKS = re.compile(r"reeve (status|incident|backups|survives|fix|diff) |reeve pools$|redis-cli .* (get|dbsize)\b")
SECONDS_FOR_A_GUIDE = 900


def is_as_shown(terminal: Terminal, command: Command, patience: float) -> bool:
    deadline = time.monotonic() + (patience if ONLY_LOOKS.match(command.text) else 0)
    while not command.prints(printed := terminal.run(command.text)):
        if time.monotonic() >= deadline:
            print(f"$ {command.text}\n--- the page shows\n{command.output}--- it printed\n{printed}\n", flush=True)
            return False
        time.sleep(1)
    return True


def follow(page: Path, reeve: Path, patience: float) -> None:
    terminal = Terminal(reeve)
    signal.alarm(SECONDS_FOR_A_GUIDE)
    results = []
    for task in tasks(page.read_text()):
        if isinstance(task, File):
            (terminal.folder / task.name).write_text(task.text)
        else:
            results.append(is_as_shown(terminal, task, patience))
    print(f"{page.name}: {sum(results)} of {len(results)} commands print what it shows", flush=True)
    sys.exit(0 if results and all(results) else 1)


def main() -> int:
    parser = argparse.ArgumentParser(description="Run the guides of the manual, and compare what they print.")
    parser.add_argument("pages", nargs="*", type=Path, default=sorted((CHECKOUT / "docs/guides").glob("*.md")))
    parser.add_argument("--reeve", type=Path, default=CHECKOUT / "target/debug/reeve")
    parser.add_argument("--patience", type=float, default=90, help="seconds for which a look is repeated")
    arguments = parser.parse_args()
    if subprocess.call(["unshare", "--net", "--mount", "--pid", "--fork", "true"]):
        print("SKIPPED, since there are no namespaces: the guides", file=sys.stderr)
        return 0
    failed = []
    for page in arguments.pages:
        if "valkey-server" in page.read_text() and not VALKEY.exists():
            print(f"SKIPPED, since micromamba has not installed Valkey: {page.name}", file=sys.stderr)
            continue
        reader = multiprocessing.Process(target=follow, args=(page, arguments.reeve.resolve(), arguments.patience))
        reader.start()
        reader.join()
        if reader.exitcode:
            failed.append(page.name)
    if failed:
        print(f"FAILED: {', '.join(failed)}", file=sys.stderr)
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
