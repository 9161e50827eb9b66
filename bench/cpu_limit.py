# SPDX-License-Identifier: Apache-2.0
"""Runs a command within a budget of CPU time that includes all its descendants."""
import contextlib
import os
import subprocess
import time
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

POLL_SECONDS = 0.2


def tree_seconds(pid: int) -> float:
    """User and system time of a process and its descendants, living or reaped."""
    seconds = 0.0
    with contextlib.suppress(FileNotFoundError, ProcessLookupError):
        fields = Path(f'/proc/{pid}/stat').read_text().rpartition(')')[2].split()
        seconds = sum(map(int, fields[11:15])) / os.sysconf('SC_CLK_TCK')
        for thread in os.listdir(f'/proc/{pid}/task'):
            for child in Path(f'/proc/{pid}/task/{thread}/children').read_text().split():
                seconds += tree_seconds(int(child))
    return seconds


def run_limited(command: Sequence[str | Path], env: Mapping[str, str], log: Path, limit: float,
                is_done: Callable[[], bool] = lambda: False,
                poll: float = POLL_SECONDS) -> tuple[float, int | None]:
    """Sends SIGTERM after `limit` CPU seconds, or once is_done() returns true.

    Checks at most every `poll` seconds. Returns the CPU seconds until then, and the exit code if
    the command ended by itself."""
    with log.open('w') as out, subprocess.Popen(command, env=env, stdout=out, stderr=out) as child:
        try:
            while True:
                # On a busy machine the command advances slowly, and polling would compete with it.
                time.sleep(poll * max(1, os.getloadavg()[0] / (os.cpu_count() or 1)))
                seconds = tree_seconds(child.pid)
                if child.poll() is not None or is_done() or seconds >= limit:
                    return seconds, child.returncode
        finally:
            child.terminate()
