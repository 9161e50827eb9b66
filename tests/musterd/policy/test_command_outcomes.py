# SPDX-License-Identifier: Apache-2.0
"""An operator learns whether a command to a policy was applied, refused, or neither for sure."""
import json
import re
import signal
import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from build_directory import built
from live_checks import TOOLS, wait
from policy_cluster import CONFIG, DRAIN, PolicyCluster, with_places

ROLLING = 'policy: {name: rolling}\nlabels: {n1: {zone: a}, n2: {zone: b}, n3: {zone: a}}\n'
LONG_TIMES = 'lease_ttl: 10s\nstop_time: 2s\nheartbeat_every: 1s\npoll_every: 300ms\n'
ABORT = {'tell': 'abort'}  # the policy always accepts it
APPLIED, REFUSED, UNKNOWN = 0, 1, 3
PATIENCE = 40


def simulate(project, timeline, **counts):
    project.program = built('tests/musterd/policy/policy_sim')
    project.passes('run', project.write('s.yaml', {
        'version': 2, 'duration': '70s', 'seeds': '1..5', 'timeline': timeline,
        'cluster': {'config': {'policy': {'name': 'rolling'}, 'poll_interval': '100ms'}},
        'expect': [{'event': 'policy_' + name, 'count': counts.get(name, 0)}
                   for name in ('stored', 'refused', 'unconfirmed')]}))


def test_a_leader_queues_32_commands(project):
    simulate(project, [{'at': '30s', **ABORT}] * 33, stored=32, refused=1)


def test_a_command_waits_out_a_stall(project):
    simulate(project, [{'at': '30s', 'pause': 'leader', 'for': '300ms', 'as': 'slow'},
                       {'at': '30.1s', 'on': 'slow', **ABORT}], stored=1)


@pytest.mark.parametrize('handover', [{'switchover': 'follower'}, {'stop': 'leader'}])
def test_a_handover_waits_for_the_accepted_command_and_refuses_the_rest(project, handover):
    simulate(project, [{'at': '30s', **ABORT}] * 3 + [{'when': 'policy_accepted', **handover}],
             stored=1, refused=2)


def test_a_step_down_leaves_one_outcome_unknown(project):
    simulate(project, [{'at': '30s', **ABORT}] * 3 +
             [{'when': 'policy_accepted', 'step_down': 'leader'}], unconfirmed=1, refused=2)


def test_a_handover_gives_up_on_a_ledger_that_is_not_stored(project):
    simulate(project, [{'at': '29s', 'disk': 'slow', 'on': 'followers', 'for': '8s'},
                       {'at': '30s', **ABORT}, {'at': '31s', 'stop': 'leader'}], unconfirmed=1)


def real(test):
    marks = pytest.mark
    return marks.ci(marks.realtime(marks.needs('musterd', 'musterctl')(test)))


@pytest.fixture
def cluster(folder):
    cluster = PolicyCluster(folder)
    yield cluster
    for hold in cluster.path.glob('hold-*'):
        hold.unlink()
    cluster.close()


def start(cluster):
    """Returns the leader. On a busy machine, it keeps its lease and notices no stall: after a
    delay of more than `stop_time`, it would decide nothing until a majority has answered."""
    for name, daemon in cluster.daemons.items():
        config = CONFIG.format(node=name, port=cluster.master.port)
        Path(daemon.config).write_text(re.sub('stop_time: .*\n', LONG_TIMES, config) +
                                       with_places(ROLLING))
        daemon.start()
    leader = wait(cluster.leader, PATIENCE)
    assert cluster.control(leader, 'tell', 'abort')[0] == APPLIED
    return leader


def curl(cluster, name, path, *more):
    return subprocess.run(['curl', '-s', '--noproxy', '*', '--unix-socket',
                           cluster.path / name / 'api.sock', 'localhost' + path, *more],
                          capture_output=True, text=True, check=False).stdout


def history(cluster, name):
    rows = json.loads(curl(cluster, name, '/history?kind=command&limit=100'))['history']
    return [(row['action'], row['result'], row['reason']) for row in rows]


@real
def test_each_concurrent_caller_gets_its_own_outcome(cluster):
    leader = start(cluster)
    commands = [('abort', f'caller {i}') if i % 3 else ('skip', 'n1') for i in range(18)]
    with ThreadPoolExecutor(len(commands)) as pool:
        answers = list(pool.map(lambda words: cluster.control(leader, 'tell', *words), commands))
    for (name, operand), (code, text) in zip(commands, answers):
        assert code == (APPLIED if name == 'abort' else REFUSED) and f'{name} {operand}' in text
    assert wait(lambda: len(history(cluster, leader)) == 1 + len(commands))
    assert {('abort', 'applied', 'abort caller 1'),
            ('skip', 'refused', 'skip n1: the policy has not accepted it')} <= \
        set(history(cluster, leader))

    for body, why in (({'message': 'skip'}, 'needs a member'),
                      ({'message': 'abort', 'member': 'n1'}, 'takes no member')):
        answer = json.loads(curl(cluster, leader, '/tell', '-d', json.dumps(body)))
        assert answer['outcome'] == 'refused' and why in answer['message']
    cluster.stop_and_replay()


@real
@pytest.mark.parametrize('end', ['step-down', 'kill'])
def test_an_unknown_outcome_has_its_own_exit_code(cluster, end):
    leader = start(cluster)
    for name in set(cluster.daemons) - {leader}:
        cluster.daemons[name].process.send_signal(signal.SIGSTOP)
    with subprocess.Popen([TOOLS['musterctl'], '--api', cluster.path / leader, 'tell', 'abort',
                           'late']) as caller:
        assert wait(lambda: cluster.logged('policy_accepted', 'late'), PATIENCE)
        if end == 'kill':
            cluster.daemons[leader].kill()
        else:
            cluster.control(leader, end)
    assert caller.returncode == UNKNOWN
    assert end == 'kill' or wait(
        lambda: ('abort', 'unknown', 'abort late') in history(cluster, leader))


def gauge(cluster, name, series):
    found = re.search(f'^{re.escape(series)} (.*)', curl(cluster, name, '/metrics'), re.M)
    return float(found[1]) if found else None


@real
def test_the_age_of_unfinished_work_outlives_a_failover(cluster):
    def age(at, member='n2'):
        return gauge(cluster, at, f'muster_policy_unfinished_seconds{{member="{member}"}}')

    cluster.start(DRAIN)
    assert wait(lambda: all((age(name) or 0) > 2 for name in cluster.daemons), PATIENCE)
    old = cluster.daemons[wait(cluster.leader, PATIENCE)]
    old.kill()
    leader = wait(cluster.leader, PATIENCE)
    assert wait(lambda: age(leader)) > 2 and age(leader, 'n1') == 0 and age(leader, '') == 0
    old.start()
    cluster.set_health('n2')
    assert wait(lambda: age(leader) == 0, PATIENCE)


@real
def test_metrics_have_the_known_health_numbers(cluster):
    def position(member):
        return gauge(cluster, 'n1', f'muster_health_number{{member="{member}",name="position"}}')

    (cluster.path / 'n3.json').write_text('{"status": "UP", "numbers": {"position": 7}}')
    cluster.start('policy: {name: failover}\n')
    assert wait(lambda: position('n3') == 7, PATIENCE) and position('n2') is None
    cluster.daemons['n3'].kill()
    assert wait(lambda: position('n3') is None, PATIENCE)
