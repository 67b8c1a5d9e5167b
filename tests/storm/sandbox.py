"""The storm has a network, mounts and processes of its own, so that it harms nothing else and leaves nothing behind."""

import ctypes
import os
import signal
import subprocess
import sys
from pathlib import Path

FOLDER = Path("/dev/shm")
NEW_MOUNTS, NEW_IPC, NEW_PIDS, NEW_NETWORK = 0x20000, 0x8000000, 0x20000000, 0x40000000
SET_PARENT_DEATH_SIGNAL = 1


def run(command: str) -> None:
    done = subprocess.run(command.split(), capture_output=True, text=True)
    if done.returncode:
        raise RuntimeError(f"`{command}` failed: {done.stderr.strip()}")


def enter() -> None:
    """This returns in a grandchild. When that or the caller ends, the kernel ends every server and every mount."""
    libc = ctypes.CDLL(None, use_errno=True)
    if libc.unshare(NEW_MOUNTS | NEW_IPC | NEW_PIDS | NEW_NETWORK):
        sys.exit(f"This needs root, for namespaces of its own: {os.strerror(ctypes.get_errno())}.")
    _go_on_in_child()
    libc.prctl(SET_PARENT_DEATH_SIGNAL, signal.SIGKILL)
    # The first process of the namespace stays behind, since it has to reap the children of servers that were killed.
    _go_on_in_child()
    run("mount --make-rprivate /")
    run("mount -t proc proc /proc")
    run(f"mount -t tmpfs storm {FOLDER}")
    run("ip link set lo up")


def _go_on_in_child() -> None:
    if child := os.fork():
        signal.signal(signal.SIGINT, signal.SIG_IGN)
        while (ended := os.wait())[0] != child:
            pass
        os._exit(abs(os.waitstatus_to_exitcode(ended[1])))
