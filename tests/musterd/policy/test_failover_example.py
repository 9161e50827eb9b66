# SPDX-License-Identifier: Apache-2.0
"""The failover example, judged by what clients see: in its model, and with real PostgreSQL."""
import os
import shutil
from pathlib import Path

import pytest

from build_directory import BUILD, ROOT, built
from policy_program import build_simulator

FAILS = {'at': '40s', 'health': {'n1': {'system': 'FAILED'}}}


@pytest.fixture
def example(project):
    shutil.copytree(ROOT / 'examples/failover', project.path, dirs_exist_ok=True)
    project.program = built('tests/musterd/policy/policy_sim')
    return project


def health(second, lasts=None, **members):
    return {'at': f'{second}s', 'health': members} | ({'for': lasts} if lasts else {})


def started(action, **keys):
    return {'event': 'target_started', 'action': action, **keys}


@pytest.mark.parametrize('timeline, expect', [
    ([health(20, n2={'numbers': {'position': 1}}), FAILS,
      health(45, '20s', n3={'system': 'FAILED'})],
     [started('promote', subject='n2', count=0), started('promote', subject='n3')]),
    ([health(30, '100s', n2={'system': 'FAILED'}), FAILS,
      health(90, n3={'numbers': {'position': 900}}), health(110, n3={'system': 'FAILED'})],
     [started('promote', count=0)]),
    ([FAILS, health(100, n1={'numbers': {'writable': 1}})],
     [started('fence', subject='n1', after='100s', by='160s')]),
    ([{'at': '30s', 'request': 'fence', 'member': 'n1'},
      {'when': 'target_ended', 'action': 'fence', 'crash': 'n3'}],
     [started('promote', subject='n1', count=1)]),
    ([{'at': '30s', 'request': 'fence', 'member': 'n1'},
      {'when': 'action_prepared', 'action': 'promote', 'crash': 'n3'}],
     [started('promote', subject='n1', count=1)]),
    ([FAILS, {'at': '41s', 'pause_recovery': True},
      {'at': '150s', 'trigger': 'cache_purge', 'on': 'n1'}], [started('promote', count=0)])],
    ids=['stale-standby', 'absent-standby', 'second-primary', 'switchover-loses-a-standby',
         'switchover-loses-the-successor', 'paused'])
def test_model(example, timeline, expect):
    example.passes('run', example.write('s.yaml', {
        'version': 2, 'include': 'model.yaml', 'timeline': timeline, 'expect': expect}))


def plant_bug(example, old, new):
    source = example.read('failover.c')
    assert source.count(old) == 1
    example.program = build_simulator(BUILD, example.path / 'sim', 'failover',
                                      source.replace(old, new))


@pytest.mark.ci
@pytest.mark.uninstrumented('b_sanitize', 'b_coverage')
@pytest.mark.parametrize('rule, report, old, new', [
    ('no_commit_lost', 'isolated-primary', 'position(s, best) >= needed)\n        promote(s, best',
     'true)\n        promote(s, 1'),
    ('one_writer', 'isolated-primary', 'keep_fenced(s, i, "it must stop acknowledging");',
     'promote(s, 2, "without a fence");'),
    ('writes_resume', 'unknown-health', '!stays_broken(s, primary, !works)',
     '!stays_broken(s, primary, p->status == MUSTER_IS_FAILED)'),
    ('standbys_follow', 'diverged-standby', 'reports(m, STREAMING, 0)', 'false')],
    ids=['no_commit_lost', 'one_writer', 'writes_resume', 'standbys_follow'])
def test_each_rule_fails_a_buggy_policy(example, rule, report, old, new):
    plant_bug(example, old, new)
    scenario = example.read(f'reports/{report}.yaml').partition('expect:')[0]
    assert f'seed 1: {rule} ' in example.fails('run', example.write('reports/s.yaml', scenario))


@pytest.mark.ci
@pytest.mark.uninstrumented('b_sanitize', 'b_coverage')
def test_the_fuzzer_loses_a_member_permanently(example):
    plant_bug(example, '!stays_broken(s, primary, !works)',
              '!stays_broken(s, primary, p->status == MUSTER_IS_FAILED)')
    assert 'the primary is not replaced' in example.fails(
        'fuzz', 'model.yaml', '--runs', 300, '--fail-fast', '--shrink-time', 0)


@pytest.mark.ci
@pytest.mark.uninstrumented('b_sanitize', 'b_coverage')
def test_shrinking_removes_changes_of_health_that_repair_nothing(example):
    plant_bug(example, '!stays_broken(s, primary, !works)',
              '!stays_broken(s, primary, p->status == MUSTER_IS_FAILED)')
    timeline = [health(20, n1={'system': 'UNKNOWN'}), health(22, '2s', n2={'system': 'DEGRADED'}),
                health(25, n1={'numbers': {'position': 450}}),
                health(27, '1s', n1={'system': 'UNKNOWN'})]
    example.write('s.yaml', {'include': 'model.yaml', 'duration': '40s', 'timeline': timeline})
    assert 'entries 4 -> 1' in example.passes('shrink', 's.yaml', '-o', 'small.yaml')


def on_database(second, node, command):
    return {'at': f'{second}s', 'exec': node, 'run': ['sh', '-c', command]}


def kill(second, node, lasts):
    return {'at': f'{second}s', 'crash': node, 'disk': 'cached', 'for': lasts}


def ended(action, **keys):
    return {'event': 'action_ended', 'action': action, **keys}


DEPLOYED = {
    'stale-standby': ([kill(20, 'n2', '14s'), kill(32, 'n1', '50s'), kill(32, 'n3', '25s')],
                      [ended('promote', subject='n2', count=0), ended('promote', subject='n3')]),
    'old-primary-boots-writable': (
        [{'at': '20s', 'crash': 'n1', 'for': '40s'},
         {'at': '60.1s', 'pause': 'daemon1', 'for': '10s'},
         on_database(66, 'client', 'pg_isready -h n1 && psql -Xc "\\conninfo" | grep "n[23]"')],
        [ended('promote'), ended('follow', subject='n1')]),
    'clients-reach-an-isolated-primary': (
        [{'at': '20s', 'partition': [['n1'], ['n2', 'n3', 'store']], 'until_progress': True}],
        [ended('promote')]),
    'primary-restarts': ([kill(20, 'n1', '1s')], [ended('fence', count=0)]),
    'hung-postmaster': (
        [on_database(20, 'n1', 'kill -STOP $(head -n 1 db-n1/data/postmaster.pid)')],
        [ended('promote'), ended('follow', subject='n1')]),
    'diverged-standby': ([on_database(20, 'n2', 'sh postgres.sh sql "SELECT pg_promote()" && '
                                                'touch db-n2/data/standby.signal')],
                         [ended('promote', count=0), ended('fence', subject='n2'),
                          ended('follow', subject='n2', after='25s')]),
    'manager-dies': ([kill(20, 'daemon1', '40s')], [ended('fence', count=0)]),
    'switchover': ([on_database(20, 'leader', 'musterctl request fence n1')],
                   [ended('promote', subject='n1', count=0), ended('follow', subject='n1')]),
}


@pytest.mark.release
@pytest.mark.needs('musterd', 'musterctl')
@pytest.mark.uninstrumented('b_sanitize')
@pytest.mark.parametrize('name', DEPLOYED)
def test_deployment(example, monkeypatch, name):
    if not any(Path('/usr/lib/postgresql').glob('*/bin/postgres')):
        pytest.skip('needs postgresql')
    monkeypatch.setenv('PATH', built('tools'), prepend=os.pathsep)
    shutil.copy(built('tests/musterd/policy/policy_daemon'), example.path / 'failoverd')
    example.program = built('tools/muster')
    timeline, expect = DEPLOYED[name]
    example.passes('run', example.write('s.yaml', {
        'include': 'deployment.yaml', 'recovery': True, 'timeline': timeline, 'expect': expect}))
