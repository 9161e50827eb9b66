# SPDX-License-Identifier: Apache-2.0
"""An embedded member in a program that forks, uses libuv's pool or runs out of memory."""
import os
import signal
import subprocess
from pathlib import Path

import pytest

from build_directory import BUILD, ROOT
from cluster import Redis
from live_checks import wait
from test_embedded_example import libraries
from test_embedding import BOTH

pytestmark = [pytest.mark.needs('musterd'), pytest.mark.realtime,
              pytest.mark.uninstrumented('b_sanitize', 'b_coverage')]
CONFIG = """
node: n1
state: state
health: {file: health.json}
actions: {cache_purge: ['true']}
recording: n1.recording
log: {file: n1.log}
"""
LOCAL = 'coordinator: {type: local}\nlease_ttl: 30s\npoll_interval: 200ms\n'


@pytest.fixture(scope='module')
def program(tmp_path_factory):
    path = tmp_path_factory.mktemp('guest') / 'guest_cases'
    subprocess.run(['cc', '-D_GNU_SOURCE', f'-I{ROOT}', Path(__file__).with_name('guest_cases.c'),
                    BUILD / 'tools/libmusterd.a', *libraries(), '-o', path], check=True)
    return path


@pytest.fixture
def run(program, tmp_path, monkeypatch):
    monkeypatch.setenv('PATH', str(BUILD / 'tools'), prepend=':')
    monkeypatch.chdir(tmp_path)
    Path('health.json').write_text('{"status": "UP", "note": "more than sixteen bytes"}')

    def run_case(case, how, keys, stride=0, stdin=subprocess.DEVNULL):
        Path('n1.yaml').write_text(CONFIG + keys)
        return subprocess.run([program, case, how], stdin=stdin, timeout=280,
                              env=os.environ | {'STRIDE': str(stride)}).returncode
    return run_case


@pytest.fixture
def on_redis(folder):
    redis = Redis(folder, 'redis').start()
    yield ('lease_ttl: 6s\nheartbeat_every: 300ms\npoll_every: 150ms\npoll_interval: 200ms\n'
           'members: [n1]\nauthority: store\n'
           f'store: {{host: localhost, port: {redis.port}, password: secret}}\n')
    redis.kill()


@pytest.mark.ci
@BOTH
def test_a_forked_child_has_nothing_of_the_member_and_exits(run, on_redis, how):
    assert run('child_has_nothing', how, on_redis + "while_leading: [sleep, '60']\n") == 0


def test_a_child_exits_after_the_close_and_keeps_the_programs_descriptors(run):
    assert run('child_exits_after_close', 'thread', LOCAL) == 0


def test_a_crash_stops_the_service_and_allows_a_restart_beside_a_forked_worker(run):
    keys = LOCAL + "while_leading: [sh, -c, 'echo $$$$ >p; mv p service.pid; exec sleep 60']\n"
    reader, writer = os.pipe()
    try:
        assert run('crash_beside_worker', 'thread', keys, stdin=reader) == -signal.SIGKILL
        service = Path('/proc', Path('service.pid').read_text().strip())
        assert wait(lambda: not service.exists(), 10), 'it runs until the end of the lease'
        assert run('restart', 'thread', keys) == 0
    finally:
        os.close(reader)
        os.close(writer)


def test_health_and_history_need_no_thread_of_libuvs_pool(run):
    assert run('busy_pool', 'thread', LOCAL) == 0


@pytest.mark.parametrize('how, stride', [
    ('loop', 151), pytest.param('thread', 67, marks=pytest.mark.ci),
    pytest.param('loop', 5, marks=pytest.mark.slow)])
def test_a_failed_allocation_stops_only_the_member(run, how, stride):
    assert run('short_while_running', how, LOCAL, stride) == 0
    assert '"event":"out_of_memory"' in Path('n1.log').read_text()


@pytest.mark.slow
def test_a_failed_allocation_stops_only_the_member_on_redis(run, on_redis):
    assert run('short_while_running', 'thread', on_redis, 97) == 0


@pytest.mark.parametrize('stride', [1 << 20, pytest.param(16 << 10, marks=pytest.mark.slow)])
def test_a_start_without_enough_memory_fails(run, stride):
    assert run('short_at_the_start', 'loop', LOCAL, stride) == 0
