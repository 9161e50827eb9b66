# SPDX-License-Identifier: Apache-2.0
"""One simulation precedes the first input of real programs. The other runs without added faults
follow the search, and give the same verdicts there."""
import signal
import subprocess

import pytest

from run_log import RunLog

pytestmark = pytest.mark.ci

FUZZ = ('fuzz', 's.yaml', '--runs', 2, '--shrink-time', 0, '-j1')
ITEMS = {'write': 'echo $ID >> items', 'read': 'touch items; cat items', 'clients': ['n1'],
         'from': '1s'}
BLIND = {'finally': [{'on': 'n1', 'run': ['true']}]}
HOUR = ('--time', '1h')
BUSY = ['sh', '-c', 'while sleep 0.1; do :; done']


@pytest.fixture
def log(tmp_path, monkeypatch):
    return RunLog(tmp_path / 'runs.log', monkeypatch)


def write(project, config=None, nodes=1, **keys):
    project.write('s.yaml', {
        'version': 2, 'duration': '4s', 'fuzz': {'faults': ['pause']}, **keys,
        'cluster': {'process': 'command', 'nodes': nodes,
                    'config': {'run': ['sleep', 'infinity'], **(config or {})}}})


def purposes(log):
    return [run.purpose for run in log.take() if run.purpose not in ('repeats', 'controls')]


@pytest.mark.parametrize('config, keys', [
    ({}, {'workload': ITEMS}),
    ({}, {'workload': ITEMS, 'expect': [{'event': 'crash', 'count': 0}]}),
    ({'setup': ['sleep', '0.5']}, {'workload': ITEMS}),
    ({}, BLIND | {'fuzz': {'faults': ['pause'], 'try_checks': False}}),
], ids=['history', 'expect', 'setup', 'finally'])
def test_the_written_run_is_the_baseline(project, log, config, keys):
    write(project, config, **keys)
    project.passes(*FUZZ)
    assert purposes(log)[:3] == ['written', 'inputs', 'inputs']


def test_other_seeds_and_trials_follow_the_search(project, log):
    write(project, seeds='1..3', **BLIND)
    assert 'not seen it fail' in project.passes(*FUZZ)
    assert purposes(log) == ['written'] + 2 * ['inputs'] + 2 * ['written'] + 2 * ['baseline']


def test_a_finding_needs_no_trial(project, log):
    write(project, workload=ITEMS, fuzz={'faults': ['crash'], 'from': '2s', 'without': ['kill']})
    assert 'no_lost_items' in project.fails(*FUZZ)
    assert 'baseline' not in purposes(log)


@pytest.mark.parametrize('options', [(), ('--fail-fast',), ('--shard', '1/2'), ('--unguided',)])
@pytest.mark.parametrize('seed', [1, 3])
def test_each_seed_is_judged_as_written(project, seed, options):
    write(project, {'run': ['sh', '-c', f'[ $MUSTER_SEED = {seed} ] || : > f; exec sleep 99']},
          seeds='1..3', expect=[{'event': 'file.created', 'at_least': 1}], **BLIND)
    said = project.exits([2], *FUZZ, *options)
    assert 'fails as it is written' in said and f'--seed {seed}' in said


def test_a_run_and_a_campaign_both_demand_recovery(project):
    write(project, {'run': ['sh', '-c', ': > ok; sleep 2; rm ok; exec sleep infinity'],
                    'ready': {'command': ['test', '-e', 'ok']}})
    assert 'still unhealthy' in project.exits([2], 'run', 's.yaml')
    assert 'still unhealthy' in project.exits([2], *FUZZ, '--fail-fast')


def test_a_fatal_signal_fails_a_run_and_a_campaign_alike(project):
    crashes_once = '[ -e died ] || { : > died; kill -SEGV $$; }; exec sleep infinity'
    write(project, {'run': ['sh', '-c', crashes_once], 'restart_after': '100ms'}, workload=ITEMS)
    assert 'SIGSEGV' in project.fails('run', 's.yaml')
    assert 'SIGSEGV' in project.fails(*FUZZ, '--fail-fast')


def test_a_merge_repeats_the_notes_of_its_shards(project):
    write(project, **BLIND)
    for shard in 1, 2:
        project.passes(*FUZZ, '--shard', f'{shard}/2', '-o', f'shards/{shard}')
    assert 'not seen it fail' in project.passes('fuzz', 's.yaml', '--merge', 'shards', '--runs', 0)


def test_the_checks_are_tried_when_the_time_is_up(project, log):
    write(project, **BLIND)
    assert 'not seen it fail' in project.passes('fuzz', 's.yaml', '--cpu-time', '2s', '-j1')
    assert purposes(log)[-3:] == ['inputs', 'baseline', 'baseline']


FORMED = {'nodes': 2, 'timeline': [{'at': '100ms', 'exec': 'n1', 'run': ['touch', 'formed']}]}


def test_a_cluster_that_a_command_forms_keeps_its_disks(project, log):
    write(project, workload=ITEMS, **FORMED)
    assert 'because a command forms the cluster' in project.passes(*FUZZ, '-v')
    assert 'baseline' not in purposes(log)


def test_its_final_checks_are_still_doubted(project):
    write(project, **FORMED, **BLIND)
    assert 'test it, and passed when it stopped all servers' in project.passes(*FUZZ)


def first_line_with(project, text, *options):
    """Interrupts the campaign there, and returns the rest of its output."""
    with subprocess.Popen([project.program, 'fuzz', 's.yaml', '-j1', *options], cwd=project.path,
                          text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as fuzzer:
        assert any(text in line for line in fuzzer.stdout)
        fuzzer.send_signal(signal.SIGINT)
        rest = fuzzer.stdout.read()
    assert fuzzer.returncode == 130
    return rest


@pytest.mark.slow
def test_a_long_written_run_shows_progress_in_a_log(project):
    write(project, {'run': BUSY}, duration='100h')
    first_line_with(project, 'running s as it is written')


@pytest.mark.slow
def test_an_interrupt_says_that_the_checks_were_not_tried(project):
    write(project, **BLIND)
    assert 'before it could try the checks' in first_line_with(project, 'with faults', *HOUR)
