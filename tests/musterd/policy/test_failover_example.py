# SPDX-License-Identifier: Apache-2.0
"""The failover example, judged by what clients see: in its model, and with real PostgreSQL."""
import os
import re
import shutil
from pathlib import Path

import pytest

from build_directory import BUILD, ROOT, built
from policy_program import build_simulator
from releases import extract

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


def numbers(second, member, lasts=None, **values):
    return health(second, lasts, **{member: {'numbers': values}})


STUCK = numbers(40, 'n1', commits=0)
STREAMING = [numbers(30, member, streaming=1) for member in ('n2', 'n3')]
STUCK_OR_PAUSED = {
    'replaced': ([STUCK], [started('promote', subject='n3', by='90s')]),
    'it-has-unacknowledged-commits': (
        [numbers(40, 'n1', commits=0, position=900),
         {'when': 'target_ended', 'action': 'fence', 'for': '20s',
          'health': {'n2': {'system': 'FAILED'}}}],
        [started('promote', subject='n3')]),
    'its-fence-would-hang': (
        [STUCK], [started('fence', subject='n1', by='80s', count=0), started('promote', by='80s')]),
    'follow-helps': (
        [STUCK, {'when': 'target_ended', 'action': 'follow', 'after': '40s', 'then': '3s',
                 'health': {'n1': {'numbers': {'commits': 1}}}}], [started('fence', count=0)]),
    'follow-fails': (
        [STUCK, {'at': '40s', 'target': 'replication', 'result': 'fail', 'for': '40s'}],
        [started('promote', subject='n3', by='80s')]),
    'both-standbys-are-down': (
        [health(40, '60s', n2={'system': 'FAILED'}, n3={'system': 'FAILED'}),
         numbers(41, 'n1', '63s', commits=0)], [started('fence', count=0)]),
    'one-standby-is-down': (
        [health(30, '90s', n2={'system': 'FAILED'}), STUCK],
        [started('fence', by='120s', count=0), started('promote', subject='n3')]),
    'its-daemon-is-down': (
        [*STREAMING, {'at': '35s', 'crash': 'n1', 'for': '2m'},
         *(numbers(60, member, '20s', commits=0) for member in ('n2', 'n3'))],
        [started('fence', by='60s', count=0), started('promote', subject='n3')]),
    'no-database-can-commit': (
        [numbers(30, member, commits=0) for member in ('n1', 'n2', 'n3')],
        [started('promote', count=3)]),
    'paused-replay': ([numbers(30, 'n3', paused=1, position='UNKNOWN'), FAILS,
                       {'when': 'target_ended', 'action': 'fence', 'subject': 'n3',
                        'health': {'n3': {'numbers': {'position': 500}}}}],
                      [started('promote', subject='n3')]),
    'paused-after-the-fence': (
        [FAILS, {'when': 'target_ended', 'action': 'fence', 'subject': 'n3', 'then': '1s',
                 'health': {'n3': {'numbers': {'paused': 1}}}}],
        [started('fence', subject='n3', count=2), started('promote', subject='n3')]),
}


@pytest.mark.parametrize('name', STUCK_OR_PAUSED)
def test_a_primary_that_cannot_commit_or_a_paused_standby(example, name):
    timeline, expect = STUCK_OR_PAUSED[name]
    example.passes('run', example.write('s.yaml', {
        'include': 'model.yaml', 'duration': '4m', 'timeline': timeline, 'expect': expect}))


def find_a_bug(example):
    return example.fails('fuzz', 'model.yaml', '--runs', 3000, '--fail-fast', '--shrink-time', 0)


@pytest.mark.ci
@pytest.mark.uninstrumented('b_sanitize', 'b_coverage')
def test_the_model_finds_that_the_policy_of_0_8_0_keeps_a_stuck_primary(example):
    path = 'examples/failover/failover.c'
    source = (extract('0.8.0', example.path, path) / path).read_text()
    last = 'another database */\n'  # the fuzzer varies only the numbers that a policy declares
    repaired = example.program
    example.program = build_simulator(BUILD, example.path / 'sim', 'failover', source.replace(
        last, last + '{"commits", .fuzz_max = 1}, {"paused", .fuzz_max = 1},'))
    assert 'the primary cannot commit, and is not replaced' in find_a_bug(example)
    example.program = repaired
    example.passes('run', 'findings')


@pytest.mark.ci
@pytest.mark.parametrize('now, before, symptom', [
    ('streaming: 0, paused: 0', 'streaming: 0', 'not replay its log|most recently fence'),
    ('harms: subject', 'harms: none', 'a copy has replaced them')],
    ids=['fence-leaves-replay-paused', 'server-runs-during-the-copy'])
def test_the_model_finds_the_bugs_of_the_script_of_0_8_0(example, now, before, symptom):
    model = example.read('model.yaml')
    assert model.count(now) == 1
    example.write('model.yaml', model.replace(now, before))
    assert re.search(symptom, find_a_bug(example))
    example.write('model.yaml', model)
    example.passes('run', 'findings')


def plant_bug(example, old, new):
    source = example.read('failover.c')
    assert source.count(old) == 1
    example.program = build_simulator(BUILD, example.path / 'sim', 'failover',
                                      source.replace(old, new))


@pytest.mark.ci
@pytest.mark.uninstrumented('b_sanitize', 'b_coverage')
@pytest.mark.parametrize('rule, report, old, new', [
    ('no_commit_lost', 'isolated-primary', 'promote(s, best,', 'promote(s, 1,'),
    ('one_writer', 'isolated-primary', 'keep_fenced(s, i, "it must stop acknowledging");',
     'promote(s, 2, "without a fence");'),
    ('writes_resume', 'unknown-health', 'stays_broken(s, primary, !works)',
     'stays_broken(s, primary, !works && (is_up || p->status == MUSTER_IS_FAILED))'),
    ('standbys_follow', 'diverged-standby', 'reports(m, STREAMING, 0)', 'false')],
    ids=['no_commit_lost', 'one_writer', 'writes_resume', 'standbys_follow'])
def test_each_rule_fails_a_buggy_policy(example, rule, report, old, new):
    plant_bug(example, old, new)
    scenario = example.read(f'reports/{report}.yaml').partition('expect:')[0]
    assert f'seed 1: {rule} ' in example.fails('run', example.write('reports/s.yaml', scenario))


@pytest.mark.ci
@pytest.mark.uninstrumented('b_sanitize', 'b_coverage')
def test_the_fuzzer_loses_a_member_permanently(example):
    plant_bug(example, 'stays_broken(s, primary, !works)',
              'stays_broken(s, primary, !works && (is_up || p->status == MUSTER_IS_FAILED))')
    assert 'the primary is not replaced' in example.fails(
        'fuzz', 'model.yaml', '--runs', 300, '--fail-fast', '--shrink-time', 0)


@pytest.mark.ci
@pytest.mark.uninstrumented('b_sanitize', 'b_coverage')
def test_shrinking_removes_changes_of_health_that_repair_nothing(example):
    plant_bug(example, 'stays_broken(s, primary, !works)',
              'stays_broken(s, primary, !works && (is_up || p->status == MUSTER_IS_FAILED))')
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


def writes(second):
    return on_database(second, 'client', 'timeout 5 psql -Xc "CREATE TABLE resumed AS SELECT 1"')


def cut(first, second, **keys):
    return {'partition': [first, second], 'until_progress': True, **keys}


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
    'primary-cannot-send': ([cut(['n1'], ['n2', 'n3'], at='20s', one_way=True), writes(72)],
                            [ended('promote')]),
    'primary-cannot-receive': ([cut(['n2', 'n3'], ['n1'], at='20s', one_way=True), writes(72)],
                               [ended('promote')]),
    'read-only-disk': ([{'at': '22s', 'disk': 'read_only', 'on': 'n1', 'for': '56s'}, writes(72)],
                       [ended('promote')]),
    'hung-disk-and-no-daemon': (
        [kill(20, 'daemon1', '58s'), {'at': '22s', 'disk': 'slow', 'on': 'n1', 'for': '56s'},
         writes(72)], [ended('promote')]),
    'both-standbys-down': ([kill(20, 'n2', '30s'), kill(20, 'n3', '30s'), writes(68)],
                           [ended('fence', count=0)]),
}


@pytest.fixture
def deployed(example, monkeypatch):
    if not any(Path('/usr/lib/postgresql').glob('*/bin/postgres')):
        pytest.skip('needs postgresql')
    monkeypatch.setenv('PATH', built('tools'), prepend=os.pathsep)
    shutil.copy(built('tests/musterd/policy/policy_daemon'), example.path / 'failoverd')
    example.program = built('tools/muster')
    return example


def run_deployed(deployed, timeline, expect):
    deployed.passes('run', deployed.write('s.yaml', {
        'include': 'deployment.yaml', 'recovery': True, 'timeline': timeline, 'expect': expect}))


@pytest.mark.release
@pytest.mark.needs('musterd', 'musterctl')
@pytest.mark.uninstrumented('b_sanitize')
@pytest.mark.parametrize('name', DEPLOYED)
def test_deployment(deployed, name):
    run_deployed(deployed, *DEPLOYED[name])


@pytest.mark.needs('musterd', 'musterctl')
@pytest.mark.uninstrumented('b_sanitize')
@pytest.mark.parametrize('name', [
    pytest.param(path.stem, marks=pytest.mark.slow if path.stem == 'standbys-unreachable' else
                 pytest.mark.release)
    for path in sorted(ROOT.glob('examples/failover/outages/*.yaml'))])
def test_outage(deployed, name):
    deployed.passes('run', f'outages/{name}.yaml')
