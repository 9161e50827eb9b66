# SPDX-License-Identifier: Apache-2.0
"""A finding fails on the bug, passes --strict on the fix without edits, and under --known excuses
no second bug. test_pairs.py and test_races.py check the first two on realistic programs."""
import json

import pytest

from build_directory import built
from generated_scenarios import KINDS, PROGRAMS, chance
from program_pairs import build_image

ONCE = 'always("once", function(e) return e.event ~= "again", "work was repeated" end)\n'
# Each repeats its work after a crash. The second bug has the same message, but needs no fault.
MODEL = ONCE + '''local again = event "again"
if %s then again() end
disk.write("x") disk.sync()
while sleep(700) do end
'''
MODEL_STATES = {'bug': 'disk.read() == "x"', 'fixed': 'me == "nobody"', 'second': 'sleep(1)'}
PROGRAM = '%s && echo again\necho up; sleep 1; : >/ran; sync; exec sleep 9999\n'
PROGRAM_STATES = {'bug': '[ -e /ran ]', 'fixed': 'false', 'second': 'true'}


class Bug:
    """s.yaml is for searches, and faults.yaml for `shrink`."""

    def __init__(self, project, kind, command):
        rng = chance('findings', kind, command)
        self.project, self.kind = project, kind
        self.keys = {'version': 2, 'seeds': rng.randint(2, 18), 'duration': f'{rng.randint(5, 7)}s',
                     'fuzz': {'faults': ['crash']}}
        self.nodes = rng.randint(1, 3)
        project.write('faults.yaml', {'include': 's.yaml', 'timeline': [
            {'at': f'{rng.randint(2100, 2900)}ms', 'crash': 'n1', 'for': '500ms'}]})
        self.become('bug')

    def become(self, state):
        write = self.program if self.kind in PROGRAMS else getattr(self, self.kind)
        self.project.write('s.yaml', self.keys | write(state))

    def core(self, state):
        """With Redis as the authority, a split of Redis makes two leaders."""
        return {'duration': '60s', 'store': {'replicas': 1},
                'fuzz': {'faults': ['pause'], 'length': '1ms..9ms'},
                'assumptions': {'consistent_store': True},
                'timeline': [{'at': '15s', 'store': 'failover', 'stay': 'leader'},
                             {'at': '40s', 'store': 'rejoin'}],
                'events_max': 20 if state == 'second' else 10 ** 6,
                'cluster': {'nodes': 3, 'config': {
                    'lease_ttl': '10s', 'authority': 'voters' if state == 'fixed' else 'store'}}}

    def c(self, state):
        self.project.program = built('tests/cli/trouble')
        trouble = {'bug': 'speak', 'fixed': 'calm', 'second': 'crash'}[state]
        return {'duration': '20s', 'always': ['silence'],
                'cluster': {'process': 'trouble', 'nodes': 2, 'config': {'trouble': trouble}}}

    def lua(self, state):
        self.project.write('model.lua', MODEL % MODEL_STATES[state])
        return {'always': ['once'], 'cluster': {'process': 'model.lua', 'nodes': self.nodes}}

    def program(self, state):
        self.project.write('entrypoint.sh', PROGRAM % PROGRAM_STATES[state])
        start = {'run': ['sh', 'entrypoint.sh']}
        if self.kind == 'image':
            build_image(self.project)
            start = {'image': './app.tar'}
        return {'always': ['once'], 'cluster': {
            'process': 'command', 'nodes': 1, 'script': ONCE,
            'config': start | {'ready': {'output': 'up'}, 'events': {'again': 'again'}}}}

    def find(self, command):
        """Returns the finding, and the scenario that it comes from."""
        bound = [] if self.kind in PROGRAMS else (
            '--faults 1 --kinds crash --late 0 --until 4500ms --memory 16'.split())
        bound += ['--from', '40s', '--until', '41s'] if self.kind == 'core' else []
        (self.project.path / 'findings').mkdir()
        if command == 'shrink':
            self.project.passes('shrink', 'faults.yaml', '-o', 'findings/f.yaml')
        elif command == 'explore':
            self.project.fails('explore', 's.yaml', *bound, '-o', 'findings/f.yaml')
        else:
            shard = ['--shard', '1/1', '--shrink-time', 0] if command == 'shard' else []
            self.project.fails('fuzz', 's.yaml', '--fail-fast', '--runs', 200, *shard)
        [finding] = self.project.glob('findings/*.yaml')
        print(finding.read_text())
        return finding, 'faults.yaml' if command == 'shrink' else 's.yaml'


@pytest.mark.parametrize('command', ['fuzz', 'shard', 'explore', 'shrink'])
@pytest.mark.parametrize('kind', [
    pytest.param(k, marks=[pytest.mark.ci] * (k in (*PROGRAMS, 'core'))) for k in KINDS])
def test_a_finding_follows_its_bug(project, kind, command):
    bug = Bug(project, kind, command)
    finding, scenario = bug.find(command)
    campaign = ('fuzz', scenario, '--runs', 3, '--shrink-time', 0, '-o', 'new', '--known', finding)
    project.fails('run', finding, '--fail-fast')
    project.passes(*campaign)
    if command != 'shrink' or kind in ('core', 'c'):  # faults.yaml has no run without faults
        bug.become('second')
        project.fails(*campaign)
    bug.become('fixed')
    assert 'did not show the failure either' in project.passes('run', finding, '--strict')
    assert ('\ninclude: ' in finding.read_text()) == (command != 'shard')


RACE = '''#include <pthread.h>
#include <stdlib.h>
int n;
void *add(void *unused) {
    %s
    return unused;
}
int main(void) {
    pthread_t a, b;
    pthread_create(&a, 0, add, 0), pthread_create(&b, 0, add, 0);
    pthread_join(a, 0), pthread_join(b, 0);
    return getenv("CHECK_SUM") && n != 2;
}
'''


@pytest.mark.ci
def test_a_finding_of_a_test_suite(project, monkeypatch):
    def build(statement):
        project.write('p.c', RACE % statement)
        project.compile('p.c', 'p', '-pthread')

    build('n++;')
    monkeypatch.setenv('CHECK_SUM', 'a-secret-value')
    project.fails('test', '--', './p')
    project.fails('run', 'findings', '--fail-fast')
    build('__atomic_fetch_add(&n, 1, __ATOMIC_SEQ_CST);')
    project.passes('run', 'findings', '--strict')
    assert 'variables: [CHECK_SUM]' in project.read('findings/p.yaml')
    assert 'a-secret-value' not in project.read('findings/p.yaml')
    monkeypatch.delenv('CHECK_SUM')
    assert 'is not set:' in project.fails('run', 'findings', '--strict', '--seed', 1)


REGISTER = '''value=null; [ -e /ran ] && value=%s; : >/ran; sync
while read -r op; do
    id=${op#*'"id":'}; id=${id%%%%[,\\}]*}
    case $op in *write*) value=${op#*'"value":'}; value=${value%%%%[,\\}]*} ;; esac
    echo "{\\"id\\": $id, \\"type\\": \\"ok\\", \\"value\\": $value}"
done
'''


@pytest.mark.ci
def test_a_lost_write_excuses_no_garbage(project):
    project.write('p.sh', REGISTER % 'null')
    project.write('s.yaml', {
        'version': 2, 'duration': '4s', 'fuzz': {'faults': ['crash']},
        'cluster': {'process': 'command', 'nodes': 1, 'config': {'run': ['sh', 'p.sh']}},
        'workload': {'model': 'register', 'clients': 'all', 'every': '100ms',
                     'operations': {'read': 3, 'write': 1}}})
    campaign = ('fuzz', 's.yaml', '--runs', 8, '--fail-fast', '--shrink-time', 0)
    project.fails(*campaign, '-o', 'known')
    said = project.passes(*campaign, '--known', 'known')
    project.write('p.sh', REGISTER % '999999')
    project.fails(*campaign, '--known', 'known', '--json', 'r.json')
    [finding] = json.loads(project.read('r.json'))['findings']
    assert "identity: 'garbage read'" in project.read(finding['path'])
    assert 'cannot tell these failures apart, so this excuses any stale read' in said
