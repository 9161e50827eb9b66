# SPDX-License-Identifier: Apache-2.0
"""A daemon keeps its recording to a size.

Orders fill it, so that it begins anew again and again. Every part then replays by itself, tells the
member's state, and stands in a report.
"""
import glob
import os
import subprocess
import time

import pytest

from one_daemon import HEALTHY, Daemon, config, write_health
from live_checks import TOOLS, check

pytestmark = [pytest.mark.ci, pytest.mark.realtime]

MAX_SIZE = 1 << 20


def parts(folder):
    return glob.glob(os.path.join(folder, 'n1.jsonl*'))


def size(folder):
    total = 0
    for path in parts(folder):
        try:
            total += os.path.getsize(path)
        except FileNotFoundError:  # it has just got another name
            pass
    return total


def order(folder, lines):
    """Give the member so many orders; at most 4 KiB at a time fit into its FIFO."""
    fifo = os.open(os.path.join(folder, 'state/tell'), os.O_WRONLY)
    for i in range(lines):
        os.write(fifo, f'trigger safe_mode {"as the test says " * 12}{i}\n'.encode())
    os.close(fifo)


def fill(musterd, folder):
    write_health(folder, HEALTHY)
    recording = f'recording: {{path: {folder}/n1.jsonl, max_size: 1MiB}}'
    daemon = Daemon(musterd, folder, config(folder, recording))
    check(daemon.wait_for('leader_elected'), 'the member leads')
    end = time.monotonic() + 90
    while len(parts(folder)) < 8 and time.monotonic() < end:
        order(folder, 200)
    order(folder, 2000)
    time.sleep(0.5)
    check(len(parts(folder)) >= 6, f'the recording has {len(parts(folder))} parts')
    check(size(folder) <= MAX_SIZE, f'it has {size(folder)} bytes, of {MAX_SIZE}')
    check(not daemon.said('recording_failed'), 'nothing was lost')
    check(daemon.stop() == 0, 'the member stops in order')


def read(muster, folder):
    names = sorted(parts(folder))
    result = subprocess.run([muster, 'replay', *names], capture_output=True, text=True, timeout=120,
                            check=False)
    check(result.returncode == 0 and result.stdout.count('identical') == len(names),
          f'every part replays: exit {result.returncode} {result.stdout[-300:]}')
    result = subprocess.run([muster, 'replay', names[-1], '--at', '1'], capture_output=True,
                            text=True, timeout=120, check=False)
    check('lease=leading' in result.stdout, 'the oldest part begins with a member that leads')
    page = os.path.join(folder, 'report.html')
    result = subprocess.run([muster, 'report', *names, '-o', page], capture_output=True, text=True,
                            timeout=120, check=False)
    check(result.returncode == 0 and os.path.getsize(page) > 10000,
          f'a report of all parts: exit {result.returncode} {result.stderr[-300:]}')


def test_recording(folder):
    fill(TOOLS['musterd'], folder)
    read(TOOLS['muster'], folder)
