"""A shell that is logged in to a fresh Reeve, as the README leaves its reader."""

import os
import subprocess
import uuid
from pathlib import Path

from storm import sandbox

CHECKOUT = Path(__file__).resolve().parents[2]
VALKEY = CHECKOUT / "tests/tools/conda/valkey-server/bin"
START = """
reeve serve >reeve.log 2>&1 &
until reeve health >/dev/null 2>&1; do kill -0 $! || { cat reeve.log; exit 1; }; sleep 0.2; done
echo "$REEVE_ADMIN_TOKEN" | reeve login http://127.0.0.1:7380
"""


class Terminal:
    """This process moves into a network of its own, so the manual's ports are free, and no server outlives it."""

    def __init__(self, reeve: Path) -> None:
        sandbox.enter()
        self.folder = sandbox.FOLDER / "reader"
        self.folder.mkdir()
        environment = {
            "PATH": f"{reeve.parent}:{os.environ['PATH']}:{VALKEY}",
            "HOME": str(self.folder),
            "TMPDIR": str(self.folder),
            "LANG": "C.UTF-8",
            "TZ": "UTC",
            "REEVE_EMBEDDED": str(sandbox.FOLDER / "reeve"),
            "REEVE_ADMIN_TOKEN": uuid.uuid4().hex,
        }
        self._shell = subprocess.Popen(
            ["bash"],
            cwd=self.folder,
            env=environment,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
        self.run(START)

    def run(self, command: str) -> str:
        """What the command prints on both of its outputs. Variables that it sets stay."""
        assert self._shell.stdin and self._shell.stdout
        end = uuid.uuid4().hex
        self._shell.stdin.write(f"{{ {command}\n}} </dev/null; printf '\\n%s\\n' {end}\n")
        self._shell.stdin.flush()
        printed = ""
        for line in self._shell.stdout:
            if line.rstrip() == end:
                return printed.rstrip()
            printed += line
        raise RuntimeError(f"The shell ended at `{command}`:\n{printed}")
