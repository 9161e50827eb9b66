# SPDX-License-Identifier: Apache-2.0
"""Groups with `machine`: several services with one address, disk, clock and power supply."""
import re

import pytest

TICK = 'echo up; while sleep 1; do echo tick; done'
REACH = ('while sleep 1; do timeout 0.5 bash -c ": </dev/tcp/$REDIS_HOST/$REDIS_PORT" && '
         'echo reached; done')


def write(project, timeline=(), db=TICK, agent=TICK, agent_keys=None, db_keys=None, **keys):
    groups = {'agent': {'machine': 'db', 'run': ['bash', '-c', agent]} | (agent_keys or {}),
              'db': {'nodes': ['n1', 'n2'], 'run': ['bash', '-c', db]} | (db_keys or {})}
    return project.write('s.yaml', {'version': 2, 'duration': '9500ms', 'timeline': list(timeline),
                                    'cluster': {'process': 'command', 'groups': groups}} | keys)


def printed(project, file):
    """Whole seconds, by node and line. The run must pass."""
    project.passes('run', file, '--strict', '--check-determinism')
    lines = {}
    for at, node, text in re.findall(r'(\d+)\.\d+ s +(\w+) +\| (.*)', project.passes('logs', file)):
        lines.setdefault((node, text), []).append(int(at))
    return lines


def test_services_share_files_processes_and_localhost(project):
    db = ('echo $$ >pid; trap "echo signaled" USR1; '
          """perl -MIO::Socket::INET -e '$s = IO::Socket::INET->new(LocalPort => 80, Listen => 5);
             sleep 99' & while :; do wait; done""")
    agent = ('sleep 1; kill -USR1 $(cat pid); : </dev/tcp/127.0.0.1/80 && '
             'echo $MUSTER_NODE $MUSTER_MACHINE $(hostname) $MUSTER_ADDRESS; sleep 99')
    lines = printed(project, write(project, db=db, agent=agent))
    assert lines == {('n1', 'signaled'): [1], ('agent1', 'agent1 n1 n1 10.0.0.1'): [1],
                     ('n2', 'signaled'): [1], ('agent2', 'agent2 n2 n2 10.0.0.2'): [1]}


@pytest.mark.ci
@pytest.mark.parametrize('victim, other', [('n1', 'agent1'), ('agent1', 'n1')])
@pytest.mark.parametrize('verb, more', [('crash', {'disk': 'cached'}), ('stop', {}), ('pause', {})])
def test_one_service_fails_alone(project, victim, other, verb, more):
    lines = printed(project, write(project, [{'at': '2500ms', verb: victim, 'for': '4s'} | more]))
    assert not {3, 4, 5} & set(lines[victim, 'tick']) and max(lines[victim, 'tick']) >= 8
    assert len(lines[victim, 'up']) == (1 if verb == 'pause' else 2)
    assert lines[other, 'tick'] == list(range(1, 10))


@pytest.mark.ci
@pytest.mark.parametrize('victim', ['n1', 'agent1'])
@pytest.mark.parametrize('ends', [[{'for': '4s'}], [{}, {'at': '6500ms', 'restart': 'n1'}]])
def test_a_power_failure_hits_the_whole_machine(project, victim, ends):
    agent = 'cat note; echo unsynced >note; ' + TICK
    timeline = [{'at': '2500ms', 'crash': victim} | ends[0], *ends[1:]]
    lines = printed(project, write(project, timeline, agent=agent))
    assert lines['n1', 'up'] == lines['agent1', 'up'] == [0, 6]
    assert lines['agent2', 'up'] == [0] and ('agent1', 'unsynced') not in lines


def test_a_killed_service_keeps_the_page_cache(project):
    timeline = [{'at': '2s', 'crash': 'agent1', 'disk': 'cached', 'for': '1s'}]
    lines = printed(project, write(project, timeline, agent='cat n; echo unsynced >n; sleep 99'))
    assert lines['agent1', 'unsynced'] == [3]


def test_restart_starts_no_service_that_was_killed_alone(project):
    timeline = [{'at': '2s', 'crash': ['n1', 'agent1'], 'disk': 'cached'},
                {'at': '3s', 'restart': 'n1'}]
    lines = printed(project, write(project, timeline))
    assert (lines['n1', 'up'], lines['agent1', 'up']) == ([0, 3], [0])


def test_a_lost_disk_is_set_up_before_any_service_starts(project):
    file = write(project, [{'at': '4s', 'crash': 'agent1', 'disk': 'lost', 'for': '1s'}],
                 agent='cat made; sleep 99',
                 db_keys={'setup': ['sh', '-c', 'sleep 2; echo made >made']})
    assert printed(project, file)['agent1', 'made'] == [2, 7]


@pytest.mark.ci
@pytest.mark.parametrize('sides', [[['agent1'], ['store']], [['n1'], ['store']],
                                   [['n1', 'n2', 'agent2', 'store'], ['agent1']]])
def test_a_partition_cuts_off_the_machine(project, sides):
    timeline = [{'at': '2500ms', 'partition': sides, 'for': '4s'}]
    lines = printed(project, write(project, timeline, db=REACH, agent=REACH))
    for node in 'n1', 'agent1':
        assert not {3, 4, 5} & set(lines[node, 'reached'])
    assert {3, 4, 5} <= set(lines['n2', 'reached']) & set(lines['agent2', 'reached'])


def test_the_clock_is_shared(project):
    timeline = [{'at': '1s', 'clock': 'agent1', 'which': 'wall', 'step': '40d'}]
    month = 'sleep 2; date +%m; sleep 99'
    lines = printed(project, write(project, timeline, db=month, agent=month))
    assert set(lines) == {('n1', '02'), ('agent1', '02'), ('n2', '01'), ('agent2', '01')}


def test_a_failure_names_its_service(project):
    output = project.fails('run', write(project, agent='sleep 1; echo broken; exit 3'))
    assert re.search(r'agent\d exited with status 3', output) and 'broken' in output


@pytest.mark.ci
@pytest.mark.parametrize('cleanup, code', [('', 2), ('rm -f /dev/shm/lock;', 0)])
def test_the_fuzzer_kills_one_service(project, cleanup, code):
    """Only a kill leaves the lock: a power failure empties /dev/shm, and a stop removes it."""
    agent = (f'{cleanup} [ -e /dev/shm/lock ] && sleep 9999; trap "rm /dev/shm/lock; exit" TERM; '
             ': >/dev/shm/lock; echo ready; sleep 9999 & wait')
    file = write(project, db='exec sleep 9999', agent=agent,
                 agent_keys={'ready': {'output': 'ready'}})
    output = project.exits([code, 1] if code else [0], 'fuzz', file, '--runs', 24, '--fail-fast')
    assert ('disk: cached' in project.read(project.glob('findings/*.yaml')[0]) if code
            else '0 failed' in output)


@pytest.mark.parametrize('keys, message', [
    ({'machine': 'agent'}, 'names another group'),
    ({'nodes': 3}, "more nodes than 'db' has machines"),
    ({'setup': ['true']}, "move it to 'db'"),
    ({'network': 'db'}, "move it to 'db'")])
def test_bad_keys(project, keys, message):
    assert message in project.exits([65], 'lint', write(project, agent_keys=keys))
