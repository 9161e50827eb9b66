# SPDX-License-Identifier: Apache-2.0
"""Results, waiting, processes and disk faults for the reproductions in Python."""
import atexit
import contextlib
import multiprocessing
import re
import resource
import signal
import socket
import subprocess
import sys
import threading
import time
from pathlib import Path

PATIENCE_SECONDS = 60


def reproduce(steps, bug, correct):
    """Calls steps(fault), and prints which of the two patterns its result matches."""
    seen = steps('--control' not in sys.argv)
    kind = ('bug' if re.fullmatch(bug, seen) else
            'correct' if re.fullmatch(correct, seen) else 'unexpected')
    print(f'{kind}: {seen}', flush=True)


def until(condition):
    """Returns the first true result. Running out of time is an error, never a symptom."""
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise TimeoutError
        time.sleep(0.03)
    return result


def reserve_port():
    """Returns a loopback port that stays reserved for servers with SO_REUSEADDR."""
    holder = socket.socket()
    holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    holder.bind(('127.0.0.1', 0))
    atexit.register(holder.close)
    return holder.getsockname()[1]


class Process(subprocess.Popen):
    """A program that ends with the script. Its output goes to `lines`, and to our log."""

    def __init__(self, label, *command, **options):
        super().__init__(list(map(str, command)), stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                         stderr=subprocess.STDOUT, bufsize=0, **options)
        self.lines = []
        self.ended = False  # and all its output has been read
        atexit.register(self.kill)
        threading.Thread(target=self._collect, args=[label], daemon=True).start()

    def _collect(self, label):
        with open(self.stdout.fileno(), errors='replace', closefd=False) as output:
            for line in output:
                self.lines.append(line.rstrip('\n'))
                sys.stderr.write(f'{label}: {line}')
        self.wait()
        self.ended = True

    def count(self, text):
        return sum(text in line for line in self.lines)


def run_until_killed(function, *arguments):
    """Calls the function in a child process, where it must end in SIGKILL."""
    child = multiprocessing.get_context('fork').Process(target=function, args=arguments)
    child.start()
    child.join()
    assert child.exitcode == -signal.SIGKILL, child.exitcode


@contextlib.contextmanager
def exhausted(limit, pid=0):
    """Sets a resource limit to zero. With RLIMIT_FSIZE, writes fail as on a full disk."""
    before = resource.prlimit(pid, limit)
    resource.prlimit(pid, limit, (0, before[1]))
    try:
        yield
    finally:
        with contextlib.suppress(ProcessLookupError):
            resource.prlimit(pid, limit, before)


class CallFault:
    """Injects one fault into the processes that work in the directory. See call_faults.c."""

    def __init__(self, action, call, pattern, directory='.'):
        self.hit = Path(directory, 'call-fault.hit')
        self.release()
        Path(directory, 'call-fault').write_text(f'{action} {call} {pattern}')

    def wait(self):
        until(self.hit.exists)

    def release(self):
        self.hit.unlink(missing_ok=True)
