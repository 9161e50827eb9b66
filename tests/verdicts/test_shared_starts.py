# SPDX-License-Identifier: Apache-2.0
"""A campaign starts its system a few times, however many simulations a finding takes."""
import json
import re

import pytest

from run_log import RunLog

pytestmark = pytest.mark.ci

FUZZ = ('fuzz', 's.yaml', '-j1', '--runs', 6, '--fail-fast', '--json', 'j')
# A cheap setup would rightly be repeated rather than shared.
SETUP = 'echo >>/host/starts; i=0; while [ $i -lt 150000 ]; do i=$((i+1)); done; '
UNSYNCED = {'write': 'echo $ID >>items', 'read': 'touch items; cat items', 'clients': ['app'],
            'from': '1s'}
SYNCED = {**UNSYNCED, 'write': 'echo $ID >>items && sync items .'}
# It leaves a lock behind if it is killed, and then never opens again.
LOCKS = 'rm -f open; if mkdir lock; then touch open; fi; sync; exec sleep 9999'
ASKS = {'from': '1s', 'commands': [{'on': 'app', 'run': ['test', '-e', 'open'], 'every': '1s'}]}


@pytest.fixture
def log(tmp_path, monkeypatch):
    return RunLog(tmp_path / 'runs.log', monkeypatch)


def write(project, workload, run='exec sleep 9999', setup=SETUP, nodes=1):
    project.write('host/starts', '')
    (project.path / 'host/starts').chmod(0o666)
    app = {'setup': ['sh', '-c', setup], 'run': ['sh', '-c', run], 'nodes': nodes,
           'mounts': {'/host': {'host': str(project.path / 'host'), 'writable': True}}}
    project.write('s.yaml', {
        'version': 2, 'duration': '4s', 'workload': workload,
        'fuzz': {'from': '1500ms', 'faults': ['crash'], 'try_checks': False},
        'cluster': {'process': 'command', 'groups': {'app': app}}})


def starts(project):
    return project.read('host/starts').count('\n')


def rate(project):
    return json.loads(project.read('j'))['findings'][0]['rate']


@pytest.mark.parametrize('pause', ['', pytest.param('sleep 0.5', marks=pytest.mark.slow)])
def test_a_lost_write_takes_four_starts(project, log, pause):
    """Those of the written run, the controls, the repeat, and the last run of the finding."""
    write(project, UNSYNCED, setup=SETUP + pause)
    output = project.fails(*FUZZ)
    runs = log.take_purposes()
    assert all(runs[purpose] for purpose in ('controls', 'shrinking', 'rates', 'reports'))
    assert starts(project) <= 4
    assert 'the run fails like this if only that file is damaged' in output
    assert '6 of 6 fresh seeds fail after the same setup' in output
    assert rate(project) == {'failed': 6, 'runs': 6, 'seeds': 7, 'same_setup': True}
    project.fails('run', *project.glob('findings/*.yaml'), '--seed', 1)


def test_a_correct_store_starts_once_and_for_its_repeat(project):
    write(project, SYNCED)
    project.passes(*FUZZ)
    assert starts(project) == 2


@pytest.mark.slow
def test_controls_of_requests_share_a_start(project, log):
    """The last run of this finding needs another control, and its long trace another run."""
    write(project, ASKS, LOCKS)
    project.fails(*FUZZ)
    assert log.take_purposes()['controls'] > 0
    assert starts(project) <= 6


@pytest.mark.slow
def test_snapshots_change_no_finding(project, monkeypatch):
    write(project, UNSYNCED, setup='sleep 0.5')
    findings = []
    for setting in 'off', 'check':
        monkeypatch.setenv('MUSTER_SNAPSHOTS', setting)
        output = project.fails(*FUZZ)
        assert 'without a start-up snapshot' not in output
        assert setting != 'check' or re.search(r'(\d+) runs started from a .*; \1 match', output)
        findings.append([path.read_text() for path in project.glob('findings/*.yaml')])
        for path in project.glob('findings/*.*'):
            path.unlink()
    assert findings[0] == findings[1]


def test_replicas_get_a_rate_for_their_own_starts(project):
    write(project, {**UNSYNCED, 'clients': ['app1']}, setup='true', nodes=2)
    assert 'same setup' not in project.fails(*FUZZ)
    assert rate(project)['percent'] >= 95
