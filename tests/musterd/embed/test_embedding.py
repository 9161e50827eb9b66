# SPDX-License-Identifier: Apache-2.0
"""The API of live/instance.h, through the cases in embedding_cases.c."""
import subprocess

import pytest

from build_directory import BUILD, built
from cluster import Redis

pytestmark = [pytest.mark.needs('musterd'), pytest.mark.realtime]
BOTH = pytest.mark.parametrize('how', ['loop', 'thread'])
TIMES = """
lease_ttl: 1500ms
renew_every: 300ms
renew_deadline: 1100ms
request_timeout: 200ms
poll_every: 150ms
heartbeat_every: 300ms
poll_interval: 200ms
"""
LOCAL = 'node: n1\nstate: state\ncoordinator: {type: local}\ninclude: times.yaml\n'
SHORT = 'recovery_actions: {safe_mode: {timeout: 200ms, cooldown: 1ms, max_retries: 0}}\n'


def run(path, case, how, *configs, code=0, program=None):
    (path / 'times.yaml').write_text(TIMES)
    names = [f'n{i + 1}.yaml' for i in range(len(configs))]
    for name, config in zip(names, configs):
        (path / name).write_text(config)
    done = subprocess.run([program or built('tests/musterd/embed/embedding_cases'), case, how,
                           *names], cwd=path, text=True, timeout=120, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT)
    print(done.stdout)
    assert done.returncode == code
    return done.stdout


def run_cluster(path, folder, how, program=None):
    redis = Redis(folder, 'redis').start()
    try:
        run(path, 'cluster', how, *(f"""
            node: {name}
            members: [n1, n2, n3]
            bootstrap: all
            state: state-{name}
            store: {{host: 127.0.0.1, port: {redis.port}, password: secret}}
            include: times.yaml
            work_items: 4
            recovery_actions: {{safe_mode: {{runs_on: subject}}}}
            """ for name in ('n1', 'n2', 'n3')), program=program)
    finally:
        redis.kill()


@BOTH
def test_questions_health_and_events(tmp_path, how):
    run(tmp_path, 'questions', how, LOCAL)


def test_the_listener_gets_the_phase_and_dry_run_starts_no_task(tmp_path):
    run(tmp_path, 'phases', 'loop', LOCAL + 'orchestrator: enhanced\n')


@pytest.mark.ci
def test_a_task_outlasts_renewals_and_delays_a_stop(tmp_path):
    run(tmp_path, 'long_task', 'thread', LOCAL)


@BOTH
def test_a_task_is_cancelled_at_its_timeout(tmp_path, how):
    run(tmp_path, 'timeout', how, LOCAL + SHORT)


@pytest.mark.ci
@BOTH
def test_a_late_result_is_only_logged(tmp_path, how):
    output = run(tmp_path, 'late_result', how, LOCAL + SHORT)
    for text in 'action_abandoned', 'action_finished_late', 'not finished an earlier attempt':
        assert text in output


@BOTH
def test_the_lease_ends_while_the_loop_is_stalled(tmp_path, how):
    run(tmp_path, 'stalled_loop', how, LOCAL)


@pytest.mark.ci
@BOTH
def test_three_members_in_one_process_on_redis(tmp_path, folder, how):
    run_cluster(tmp_path, folder, how)


def test_the_state_directory_is_locked_until_the_member_stops(tmp_path):
    assert 'in use by another' in run(tmp_path, 'state_lock', 'loop', LOCAL)


@BOTH
def test_signals_stay_the_applications(tmp_path, how, monkeypatch):
    monkeypatch.setenv('PATH', str(BUILD / 'tools'), prepend=':')
    run(tmp_path, 'signals', how, LOCAL + "actions: {cache_purge: ['true']}\n")


@pytest.mark.parametrize('keys, message', [
    ('members: [n1, n2, n3]', "'safe_mode' can run for another member, so it needs 'runs_on'"),
    ('members: [n1, n2]', "two voters must state 'authority'"),
    ('members: [n1]\nlease_tl: 3s', "n1.yaml:5:1: error: unknown key 'lease_tl'"),
])
def test_a_config_is_refused_as_by_musterd(tmp_path, keys, message):
    config = f'node: n1\nstate: state\nstore: {{path: redis.sock}}\n{keys}\n'
    assert message in run(tmp_path, 'questions', 'loop', config, code=3)
    assert not (tmp_path / 'state').exists()
