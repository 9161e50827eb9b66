# SPDX-License-Identifier: Apache-2.0
"""Runs other programs, from several threads, and ends them all when the user stops the tool."""
import contextlib
import os
import shlex
import signal
import subprocess
import sys
import tempfile
import threading
from collections.abc import Callable, Iterable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Generic, NamedTuple, TypeVar

# Ends a program that waits for ever. One that computes for ever has a limit of processor time.
WAIT_SECONDS_MAX = 3600
OUTPUT_BYTES_MAX = 1 << 20
Item = TypeVar('Item')
Result = TypeVar('Result')

running: set[int] = set()  # process groups
stopping = threading.Event()


class Failure(Exception):
    """The tool cannot go on. The text is for the user."""


class Stopped(Exception):
    """The program was ended by stop_all(), so its exit status means nothing."""


class Exit(NamedTuple):
    status: int  # negative: the signal
    output: str  # standard output and standard error
    cpu_seconds: float


def say(text: str) -> None:
    sys.stderr.write(text + '\n')
    sys.stderr.flush()


def kill_group(group: int) -> None:
    with contextlib.suppress(ProcessLookupError):
        os.killpg(group, signal.SIGKILL)


def stop_all() -> None:
    stopping.set()
    for group in list(running):
        kill_group(group)


def run(words: Sequence[str | Path], folder: Path, env: Mapping[str, str] | None = None) -> Exit:
    """Run a program in a process group of its own. `env` adds to the environment."""
    with tempfile.TemporaryFile() as output:
        try:
            child = subprocess.Popen(words, cwd=folder, env={**os.environ, **(env or {})},
                                     stdin=subprocess.DEVNULL, stdout=output, stderr=output,
                                     start_new_session=True)
        except OSError as error:
            raise Failure(f"cannot run '{words[0]}': {error.strerror}") from error
        running.add(child.pid)
        timer = threading.Timer(0 if stopping.is_set() else WAIT_SECONDS_MAX, kill_group,
                                [child.pid])
        timer.daemon = True
        try:
            timer.start()
            os.waitid(os.P_PID, child.pid, os.WEXITED | os.WNOWAIT)
        finally:
            timer.cancel()
            kill_group(child.pid)  # before the wait below, after which the number is free again
            running.discard(child.pid)
            _, status, used = os.wait4(child.pid, 0)
            child.returncode = os.waitstatus_to_exitcode(status)
        if stopping.is_set():
            raise Stopped
        output.seek(0)
        return Exit(child.returncode, output.read(OUTPUT_BYTES_MAX).decode(errors='replace'),
                    used.ru_utime + used.ru_stime)


def run_checked(words: Sequence[str | Path], folder: Path) -> str:
    """The output of a program that must succeed."""
    done = run(words, folder)
    if done.status != 0:
        raise Failure(f"'{shlex.join(map(str, words))[:200]}' failed:\n{done.output[-3000:]}")
    return done.output


def in_parallel(work: Callable[[Item], Result], items: Iterable[Item], jobs: int) -> list[Result]:
    """The results in the order of the items. An exception or Ctrl-C stops all programs."""
    with ThreadPoolExecutor(jobs) as pool:
        futures = [pool.submit(work, item) for item in items]
        try:
            return [future.result() for future in futures]
        except BaseException as error:
            stop_all()
            pool.shutdown(cancel_futures=True)
            # Other threads see only Stopped, so the cause may be that of a later item.
            errors = [future.exception() for future in futures if not future.cancelled()]
            raise next((cause for cause in errors if isinstance(cause, Failure)), error)


class Once(Generic[Item, Result]):
    """A function that is computed once for each argument, whichever threads ask."""

    def __init__(self, compute: Callable[[Item], Result]) -> None:
        self.compute = compute
        self.results: dict[Item, Result] = {}
        self.locks: dict[Item, threading.Lock] = {}

    def __call__(self, item: Item) -> Result:
        with self.locks.setdefault(item, threading.Lock()):
            if item not in self.results:
                self.results[item] = self.compute(item)
            return self.results[item]
