# SPDX-License-Identifier: Apache-2.0
"""A restarted daemon releases its old lease only on the evidence of its own kernel."""
import os
import re
import shutil
import signal
import subprocess
import time
from pathlib import Path

import pytest

from cluster import Cluster, Daemon
from live_checks import TOOLS, wait
from written import Written, is_gone

pytestmark = [pytest.mark.ci, pytest.mark.realtime]

# The lease outlasts each test. With Redis as the authority, the first leader need not wait for it.
TIMES = 'lease_ttl: 60s\nrequest_timeout: 1s\npoll_every: 200ms\nheartbeat_every: 300ms\n' \
        'authority: store\n'
PATIENCE = 40
STOP_MS = 1500


@pytest.fixture
def cluster(folder):
    service = f'while_leading: [{TOOLS["writer"]}, {folder}/written, "{STOP_MS}"]\n'
    cluster = Cluster(folder, TOOLS, times=TIMES, more=service)
    cluster.set_health('n2')
    cluster.written = Written(f'{folder}/written')
    for daemon in cluster.daemons.values():
        daemon.start()
    assert wait(cluster.written.read, PATIENCE) and wait(cluster.leader, PATIENCE)
    assert wait(lambda: len(logged(cluster, 'joined')) == 3, PATIENCE)
    yield cluster
    cluster.close()
    assert wait(lambda: is_gone(cluster.written.read().pid), PATIENCE)


def logged(cluster, event):
    return [e for e in list(cluster.events) if e['event'] == event]


def starts_without_a_release(cluster, daemon):
    joined = len(logged(cluster, 'joined'))
    daemon.start()
    assert wait(lambda: len(logged(cluster, 'joined')) > joined, PATIENCE)
    time.sleep(STOP_MS / 1000)
    assert not logged(cluster, 'predecessor_released')
    assert len(logged(cluster, 'leader_elected')) == 1


def test_the_service_moves_as_soon_as_it_has_stopped(cluster):
    old, leader = cluster.written.read(), cluster.daemons[cluster.leader()]
    leader.kill()
    leader.start()
    assert wait(lambda: cluster.written.read().pid != old.pid, PATIENCE)
    assert logged(cluster, 'predecessor_released') and cluster.written.overlaps() == 0
    assert leader.stop() == 0
    replay = subprocess.check_output([TOOLS['muster'], 'replay', *leader.recordings], text=True)
    assert replay.count('identical') == 2


def test_a_copied_state_directory_releases_nothing(cluster):
    """The original is paused, so it neither renews nor answers."""
    original = cluster.daemons[cluster.leader()]
    original.process.send_signal(signal.SIGSTOP)
    state = Path(cluster.folder, original.name)
    shutil.copytree(state, f'{state}-copy', ignore=shutil.ignore_patterns('tell', 'api.sock'))
    copy = cluster.daemons['copy'] = Daemon(cluster, 'copy')
    shutil.copy(original.config, copy.config)
    copy.set(state=f'{state}-copy', recording=f'{state}-copy.jsonl')
    starts_without_a_release(cluster, copy)


def change_the_boot(state):
    mark = state / 'program.lock'
    mark.write_text(re.sub(r'^\w', 'x', mark.read_text()))


def replace(name):
    """The old inode stays in use, as by a process that holds the lock."""
    def change(state):
        os.rename(state / name, state / 'old')
        shutil.copy(state / 'old', state / name)
    return change


@pytest.mark.parametrize('change', [change_the_boot, replace('lock'), replace('program.lock')],
                         ids=['boot', 'lock', 'program.lock'])
def test_other_locks_are_no_evidence(cluster, change):
    leader = cluster.daemons[cluster.leader()]
    leader.kill()
    change(Path(cluster.folder, leader.name))
    starts_without_a_release(cluster, leader)
