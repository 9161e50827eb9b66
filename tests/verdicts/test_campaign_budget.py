# SPDX-License-Identifier: Apache-2.0
"""What a command simulates for real programs, and what it leaves out to stay within its limit."""
import json
import os
import re
import shutil
import subprocess
import time

import pytest

from run_log import RunLog

pytestmark = pytest.mark.ci

FUZZ = ('fuzz', 's.yaml', '--shrink-time', 0, '-j1')
ITEMS = {'write': 'echo $ID >> items', 'read': 'touch items; cat items', 'clients': ['n1'],
         'from': '1s'}
PAUSES = {'faults': ['pause'], 'try_checks': False}
# The shell counts for a few tenths of a second, as a framework would to import its modules.
SLOW = 'i=0; while [ $i -lt 200000 ]; do i=$((i+1)); done; '


@pytest.fixture
def log(tmp_path, monkeypatch):
    return RunLog(tmp_path / 'runs.log', monkeypatch)


def write(project, config=None, **keys):
    project.write('s.yaml', {
        'version': 2, 'duration': '4s', 'fuzz': PAUSES, **keys,
        'cluster': {'process': 'command', 'nodes': 1,
                    'config': {'run': ['sleep', 'infinity'], **(config or {})}}})


def purposes(log):
    return [run.purpose for run in log.take()]


def reads_of(project, *words):
    """The read calls of a command that passes, and of all its descendants."""
    if not os.path.exists('/proc/self/io'):
        pytest.skip('the kernel does not count read calls')
    io = subprocess.check_output(['sh', '-ec', '"$0" "$@"; cat /proc/$$/io', project.program,
                                  *map(str, words)], cwd=project.path, text=True)
    return int(re.search(r'syscr: (\d+)', io)[1])


# ---- repeats ----

def test_a_pass_runs_once_and_says_so(project, log):
    write(project)
    assert 'no seed ran twice' in project.passes('run', 's.yaml')
    assert purposes(log) == ['written']


@pytest.mark.parametrize('options', [('--check-determinism',), ('--seed', 20)])
def test_a_pass_can_be_repeated(project, log, options):
    write(project)
    assert 'no seed ran twice' not in project.passes('run', 's.yaml', *options)
    assert purposes(log) == ['written', 'repeats']


def test_a_failure_is_repeated(project, log):
    write(project, {'run': ['false']})
    project.exits([1, 2], 'run', 's.yaml')
    assert purposes(log) == ['written', 'repeats']


def test_a_scenario_that_fails_as_written_runs_once_more(project, log):
    write(project, **{'finally': [{'on': 'n1', 'run': ['false']}]})
    assert 'fails without added faults' in project.fails(*FUZZ, '--fail-fast')
    assert purposes(log) == ['written', 'inputs']


@pytest.mark.parametrize('runs, repeated', [(3, 3), (10, 8)])
def test_the_first_inputs_do_not_wait_for_a_repeat(project, log, runs, repeated):
    write(project, workload=ITEMS)
    assert 'determinism' not in project.passes(*FUZZ, '--runs', runs)
    seen = [one for one in purposes(log) if one != 'controls']
    assert seen.count('repeats') == 1 and seen.index('repeats') == 1 + repeated


def test_a_short_budget_goes_to_inputs(project, log):
    write(project, {'run': ['sh', '-c', SLOW + 'exec sleep infinity']}, workload=ITEMS,
          fuzz={'faults': ['pause']})
    said = project.passes(*FUZZ, '--cpu-time', '500ms')
    assert 'determinism was not checked' in said and 'no time was left to try the checks' in said
    assert set(purposes(log)) == {'written', 'inputs'}


def test_the_baseline_counts_towards_the_limit_and_the_reported_time(project):
    write(project, {'run': ['sh', '-c', SLOW + 'exec sleep infinity']}, workload=ITEMS)
    project.passes(*FUZZ, '--runs', 1, '--json', 'out.json')
    baseline = json.loads(project.read('out.json'))['costs']['written']['cpu_ns']
    project.passes(*FUZZ, '--cpu-time', f'{baseline // 2 * 3 // 10**6}ms', '--json', 'out.json')
    report = json.loads(project.read('out.json'))
    inputs = report['costs']['inputs']
    assert report['wall_ns'] > 0.8 * (report['costs']['written']['cpu_ns'] + inputs['cpu_ns'])
    assert report['runs'] == 1 or (
        report['cpu_ns'] < baseline * 1.5 + 2 * inputs['cpu_ns'] / inputs['runs'] + 10**8)


# ---- costly inputs ----

def test_a_restart_loop_waits_for_the_cheap_cells(project):
    """After any restart, the program keeps exiting until the run's faults are over."""
    loops = ('[ -e up ] && [ $(($(date +%s) - $(cat up))) -lt 40 ] && exit 1; date +%s > up; sync; '
             'exec sleep infinity')
    write(project, {'run': ['sh', '-c', SLOW + loops], 'restart_after': '500ms'}, duration='60s',
          fuzz={'faults': ['crash', 'pause'], 'try_checks': False})
    said = project.exits([0, 1, 2], *FUZZ, '--cpu-time', '20s', '--runs', 2, '--json', 'out.json')
    assert 'its faults wait until the cheaper ones are done' in said
    assert json.loads(project.read('out.json'))['postponed'] > 0


# ---- shards ----

def run_shard(project, number):
    return project.passes(*FUZZ, '--runs', 1, '--shard', f'{number}/2', '-o', f'out/{number}')


def merge(project, code):
    return project.exits([code], 'fuzz', 's.yaml', '--runs', 0, '--merge', 'out')


@pytest.mark.parametrize('name', ['serve.sh', 'tools/repair.sh', 'lib/libstore.so.1', 'app.conf'])
def test_a_merge_refuses_shards_of_different_programs(project, name):
    (project.path / name).parent.mkdir(exist_ok=True)
    project.write('serve.sh', 'exec sleep infinity\n')
    project.write(name, 'exec sleep infinity\n')
    write(project, {'run': ['sh', 'serve.sh', 'app.conf']}, workload=ITEMS)
    run_shard(project, 1)
    project.write('notes.txt', 'This is no code.')
    run_shard(project, 2)
    merge(project, 0)
    project.write(name, 'exec sleep infinity # version 2\n')
    run_shard(project, 2)
    assert 'have tested different versions of s' in merge(project, 2)


def test_a_merge_refuses_shards_of_different_lua_models(project):
    model = 'always("p", function() return true end) while sleep(%d) do end'
    project.write('m.lua', model % 100)
    project.write('s.yaml', {'version': 2, 'duration': '4s',
                             'cluster': {'process': 'm.lua', 'nodes': 2}})
    run_shard(project, 1)
    run_shard(project, 2)
    merge(project, 0)
    project.write('m.lua', model % 200)
    run_shard(project, 2)
    assert 'have tested different versions of s' in merge(project, 2)


def test_a_merge_refuses_shards_of_different_c_models(project, tmp_path_factory):
    """The members of musterd are a C model, and another byte makes it another executable."""
    project.write('s.yaml', {'version': 2, 'duration': '30s', 'cluster': {'nodes': 3}})
    run_shard(project, 1)
    run_shard(project, 2)
    merge(project, 0)
    other = shutil.copy(project.program, tmp_path_factory.mktemp('other'))
    with open(other, 'ab') as file:
        file.write(b'\0')
    project.program = other
    run_shard(project, 2)
    assert 'have tested different versions of s' in merge(project, 2)


@pytest.mark.parametrize('change', ['file', 'option', 'unknown'])
def test_a_merge_counts_no_cells_of_another_program_than_its_own(project, change):
    def passed_cells(code, runs, *words):
        said = project.exits([code], *FUZZ, '--runs', runs, '--merge', 'out', '--json', 'm.json',
                             *words)
        assert ('has tested another version of s' in said) == (change != 'unknown' and has_changed)
        return sum(one['done'] for one in json.loads(project.read('m.json'))['search']['matrices'])

    project.write('serve.sh', 'exec sleep infinity\n')
    write(project, {'run': ['sh', 'serve.sh']}, workload=ITEMS, clocks={'date': 'now'})
    run_shard(project, 1)
    run_shard(project, 2)
    has_changed = False
    time.sleep(1)  # `now` moves on
    assert passed_cells(0, 0) > 0
    has_changed = True
    if change == 'unknown':  # as in a shard of 0.9.0
        for path in project.glob('out/*/shard-*.txt'):
            path.write_text(re.sub(r'(?m)^program\t.*\n', '', path.read_text()))
        assert passed_cells(0, 0) == 0
    elif change == 'option':
        assert passed_cells(2, 0, '--with', 'env.BUG=1') == 0
    else:
        project.write('serve.sh', 'exec sleep infinity # version 2\n')
        assert passed_cells(2, 0) == 0
        passed_cells(0, 1)


def test_the_summary_counts_the_stored_inputs(project):
    write(project, workload=ITEMS)
    project.passes(*FUZZ, '--runs', 2, '--corpus', 'corpus')
    count = len(project.glob('corpus/*.yaml'))
    said = project.passes(*FUZZ, '--runs', 0, '--merge', 'corpus')
    assert re.search(rf'(?m)^{count} runs?, [1-9]', said) and 'planned faults' not in said
    write(project, workload=ITEMS, **{'finally': [{'on': 'n1', 'run': ['false']}]})
    said = project.fails(*FUZZ, '--runs', 1, '--corpus', 'corpus')
    assert re.search(rf'(?m)^1 run, .*: {count + 1} failed .*including {count} of {count} ', said)


@pytest.mark.parametrize('has_changed', [False, True])
def test_an_interrupted_shard_keeps_its_cells_only_for_the_same_program(project, has_changed):
    project.write('serve.sh', 'exec sleep infinity\n')
    write(project, {'run': ['sh', 'serve.sh']}, workload=ITEMS)
    run_shard(project, 1)
    state = project.read('out/1/shard-1-of-2.txt')
    assert '\tpassed\t' in state
    project.write('out/1/shard-1-of-2.txt', re.sub(r'(?m)^(finished\W+)1', r'\g<1>0', state))
    project.write('serve.sh', 'exec sleep infinity' + ' # version 2' * has_changed + '\n')
    said = run_shard(project, 1)
    assert ('begins again' in said, 'resumes after' in said) == (has_changed, not has_changed)


def test_shards_from_other_directories_are_merged(project, tmp_path_factory):
    elsewhere = type(project)(tmp_path_factory.mktemp('another-workspace'))
    for one in project, elsewhere:
        one.write('serve.sh', f'# installed in {one.path.resolve()}\nexec sleep infinity\n')
        write(one, {'run': ['sh', 'serve.sh']}, workload=ITEMS)
    run_shard(project, 1)
    elsewhere.passes(*FUZZ, '--runs', 1, '--shard', '2/2', '-o', 'out/2', '--strict')
    shutil.copytree(elsewhere.path / 'out/2', project.path / 'out/2')
    assert 'program\t' in project.read('out/2/shard-2-of-2.txt')
    assert 'merged 2 shards' in merge(project, 0)


# ---- project files ----

OPENER = '''for (1 .. shift) { fork or sleep 99 }
select undef, undef, undef, 0.1;
open my $file, "+<", "data/$_" or die for 1 .. shift;
sleep 99;
'''


def count_reads(project, sleepers, files):
    write(project, {'run': ['perl', 'open.pl', str(sleepers), str(files)]}, duration='1s')
    return reads_of(project, 'run', 's.yaml')


def test_sleeping_processes_add_no_cost_to_a_first_write(project):
    project.write('open.pl', OPENER)
    (project.path / 'data').mkdir()
    for number in range(1, 101):
        project.write(f'data/{number}', 'x')
    alone, crowded = (count_reads(project, n, 100) - count_reads(project, n, 0) for n in (0, 12))
    assert 0 < crowded < 2 * alone


def test_a_reader_that_was_searched_before_it_opened_a_file_sees_the_write(project):
    project.write('first', 'old')
    project.write('second', 'old')
    project.write('read.sh', '''
        (sleep 0.2; echo new > first; sleep 0.4; echo new > second) &
        sleep 0.4; exec 3< second; sleep 0.4; read text <&3
        [ "$text" = new ] && exec sleep infinity
    ''')
    write(project, {'run': ['sh', 'read.sh']})
    project.passes('run', 's.yaml')


# ---- one start ----

SETUP_READS = 100_000


def write_prepared(project, write_item='echo $ID >> items; sync', setup=('sleep', '0.3'), **keys):
    write(project, {'setup': list(setup)}, prepare=[{'on': 'n1', 'run': ['true']}],
          workload={'write': write_item, 'read': 'touch items; cat items', 'clients': ['n1']},
          **{'duration': '6s', 'fuzz': {'faults': ['pause', 'crash'], 'try_checks': False}, **keys})


def test_inputs_begin_at_the_snapshot_of_the_written_run(project):
    """The setup makes far more read calls than all else, so those show how often it has run."""
    write_prepared(project, setup=['perl', 'setup.pl'], fuzz=PAUSES, duration='12s')
    project.write('setup.pl', f'open F, $0; sysread F, $x, 1 for 1 .. {SETUP_READS};\n'
                              '# MUSTER_SEED keeps this from being recorded')
    # The written run, and the repeat of the last input.
    assert reads_of(project, *FUZZ, '--runs', 3) // SETUP_READS == 2


@pytest.mark.parametrize('write_item, code', [('echo $ID >> items; sync', 0),
                                              ('echo $ID >> items', 1), ('true', 1)])
def test_that_snapshot_changes_no_run(project, log, monkeypatch, write_item, code):
    write_prepared(project, write_item)
    seen = []
    for setting in '', 'off':
        monkeypatch.setenv('MUSTER_SNAPSHOTS', setting)
        project.exits([code] if write_item != 'true' else [1, 2], *FUZZ, '--runs', 4, '--fail-fast')
        seen.append([run for run in log.take() if run.purpose in ('written', 'inputs')])
    assert seen[0] == seen[1]


def test_a_suite_stops_running_first_seeds_at_its_limit(project, log):
    write(project, {'run': ['sh', '-c', SLOW + 'exec sleep infinity']})
    for number in range(30):
        project.write(f'suite/s{number}.yaml', project.read('s.yaml'))
    output = project.fails('fuzz', 'suite', '--cpu-time', '1s')
    ran = int(re.search(r'the time was up when (\d+) of 30 scenarios had run once', output)[1])
    assert purposes(log) == ['written'] * ran and ran < 30


# ---- failures ----

def write_late(project, delay):
    """The check fails until `delay` seconds have passed, and for ever after a restart."""
    run = 'test -e started && : >broken; : >started; sync; exec sleep infinity'
    check = f'echo attempt; ! test -e broken && test $(($(date +%s) - 1767225600)) -ge {delay}'
    write(project, {'run': ['sh', '-c', run]}, fuzz={'from': '1s', 'try_checks': False},
          **{'finally': [{'on': 'n1', 'run': ['sh', '-c', check], 'within': '1m'}]})


def test_a_failing_check_starts_seven_times_in_a_minute(project):
    write_late(project, 99)
    assert project.passes('logs', 's.yaml').count('| attempt') == 7
    write_late(project, 63)
    project.passes('run', 's.yaml')


def test_only_the_tries_of_the_shrinker_have_short_waits(project, log):
    write_late(project, 0)
    project.fails('fuzz', 's.yaml', '--runs', 9, '--fail-fast')
    runs = log.take()
    assert {run.purpose for run in runs if 10_000 < run.length < 60_000} == {'shrinking'}
    assert {run.purpose for run in runs if run.length > 60_000} == {
        'inputs', 'repeats', 'rates', 'reports'}


def test_a_check_that_is_only_slow_does_not_mislead_the_shrinker(project):
    write_late(project, 40)
    project.fails('fuzz', 's.yaml', '--runs', 9, '--fail-fast')
    [finding] = project.glob('findings/*.yaml')
    project.fails('run', finding, '--seed', 1)
    assert 'crash' in project.read(finding) or 'stop' in project.read(finding)


def test_a_summary_counts_the_runs_that_are_no_inputs(project, log):
    write_late(project, 0)
    output = project.fails('fuzz', 's.yaml', '--runs', 9, '--fail-fast')
    counted = re.search(r'(\d+) other runs .*\n(\d+) runs?, ', output).groups()
    assert sum(map(int, counted)) == len(log.take())
