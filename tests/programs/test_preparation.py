# SPDX-License-Identifier: Apache-2.0
"""`prepare`: the phase before the load, and the inputs that hit the first start."""
import json
import re
import shutil

import pytest
import yaml

from build_directory import ROOT

pytestmark = pytest.mark.ci

SECOND = 10 ** 9
STEP = {'on': 'client', 'run': {'method': 'POST', 'url': 'http://app:3000/project'}}
POST = ['bash', '-c', r'''exec 3<>/dev/tcp/app/3000 && printf 'POST /project\r\n\r\n' >&3 &&
        read -u3 _ status _ && [ $status = 200 ]''']
FAST = ('--shrink-time', 0)
ON = True  # as YAML 1.1 reads that key
FIRST_START = 'during the first start'


@pytest.fixture(autouse=True)
def server(project):
    shutil.copy(ROOT / 'tests/programs/project_server.pl', project.path)


def write(project, *traits, app=None, workload=None, name='s.yaml', **keys):
    groups = {'app': {'run': ['perl', 'project_server.pl', *traits], 'ready': {'port': 3000},
                      **(app or {})},
              'client': {'idle': True}}
    load = {'write': {'method': 'POST', 'url': 'http://app:3000/put/$ID'},
            'read': {'url': 'http://app:3000/list'}, 'clients': ['client']}
    document = {'version': 2, 'seeds': 1, 'duration': '13s', 'prepare': [STEP],
                'cluster': {'process': 'command', 'groups': groups},
                'workload': workload or load, 'fuzz': {'nodes': ['app']}, **keys}
    return project.write(name, {key: value for key, value in document.items() if value is not None})


def trace(project, *words):
    project.passes('run', 's.yaml', '--trace-dir', 'traces', *words)
    return [json.loads(line) for line in project.read('traces/s-1.jsonl').splitlines()]


def times(records, kind):
    return [r['t'] / SECOND for r in records if r.get('k') == kind]


def failure(project, *words):
    return ' '.join(project.fails(*words).split())


# ---- a run ----

def test_steps_are_retried_and_the_load_follows_the_preparation(project):
    write(project, 'warm=2', prepare=[STEP, {'on': 'client', 'run': ['true']}])
    records = trace(project, '--strict')
    [done], [works] = times(records, 'prepare.done'), times(records, 'prepare.works')
    first, second = times(records, 'prepare.succeeded')
    assert len(times(records, 'prepare.failed')) > 2 and 2 < first < second < works
    assert 2 <= done - works < 2.2
    probe, *load = times(records, 'op_invoke')
    assert second < probe < works and done < min(load) and len(load) > 8


@pytest.mark.parametrize('nodes, gap, settled', [(1, 1, 5), (1, 5, 2), (2, 5, 21)])
def test_it_waits_while_the_nodes_do_new_things(project, nodes, gap, settled):
    write(project, 'stages=3', f'gap={gap}', app={'nodes': nodes}, duration='40s', prepare=True,
          workload={'commands': [{'on': 'client', 'run': ['true'], 'every': '9s'}]})
    [done] = [r for r in trace(project) if r.get('k') == 'prepare.done']
    assert done['t'] // SECOND == settled
    assert ("first printed 'stage c'" in done['data']) == (settled > 2)


def test_a_system_that_never_settles_is_tested_all_the_same(project):
    write(project, 'stages=99', 'gap=1', duration='40s')
    assert 'did not settle in 30 s' in project.passes('run', 's.yaml', '--strict')


@pytest.mark.parametrize('at, is_lost', [('1s', True), ('3s', False)])
def test_the_disks_are_written_back_at_its_end(project, at, is_lost):
    write(project, 'config=fatal', timeline=[
        {'at': at, 'crash': 'app', 'disk': 'torn', 'keeps': 'metadata', 'for': '1s'}])
    if is_lost:
        output = failure(project, 'run', 's.yaml')
        assert 'the config is empty' in output and f'came at 1.000 s, {FIRST_START}' in output
    else:
        project.passes('run', 's.yaml', '--strict')


@pytest.mark.parametrize('traits, keys, reason', [
    (['warm=99'], {}, r"step 1 of `prepare` still fails: 'POST http://app:3000/project' .*503"),
    (['slow=99'], {}, 'step 1 of `prepare` has not ended'),
    ([], {'prepare': True}, 'no write has succeeded: `write` .*404'),
    ([], {'app': {'ready': {'port': 1}}}, 'app is not ready.*steps wait for every node'),
    (['stages=99', 'gap=1'], {}, "do nothing new for 2 s, .* app first printed 'stage .'"),
    ([], {'workload': {'commands': [{'run': ['true']}, {'run': ['false']}]}},
     "no run of workload command 2 has succeeded: 'false' on app exited"),
    ([], {'workload': {'model': 'kv', 'write': 'true', 'read': 'false', 'clients': ['client']}},
     'no read has succeeded'),
])
@pytest.mark.parametrize('command', [['run'], ['fuzz', '--runs', 2]], ids=['run', 'fuzz'])
def test_one_that_does_not_end_says_why_and_is_no_finding(project, command, traits, keys, reason):
    write(project, *traits, **keys)
    output = failure(project, *command, 's.yaml')
    assert re.search(f'was not prepared after .*{reason}.* raise `duration`', output), output
    assert not project.glob('findings/**/*.yaml')


@pytest.mark.parametrize('at', [0.001, 1, 4])
def test_a_written_fault_keeps_its_time(project, at):
    write(project, 'slow=2', duration='20s',
          timeline=[{'at': f'{at * 1000:.0f}ms', 'crash': 'app', 'for': '1s'}])
    records = trace(project, '--strict')
    assert times(records, 'crash') == [at] and len(times(records, 'op_ok')) > 8
    assert not [t for t in times(records, 'prepare.started') if at < t < at + 1]


def test_a_timeline_can_count_from_its_end(project):
    write(project, 'warm=2', timeline=[
        {'when': 'prepare.done', 'then': '1s', 'crash': 'app', 'for': '1s'}])
    records = trace(project, '--strict')
    assert times(records, 'crash') == [pytest.approx(times(records, 'prepare.done')[0] + 1)]


@pytest.mark.parametrize('traits, fault, verdict', [
    (['config=installer', 'warm=2'], {'disk': 'torn', 'keeps': 'metadata'},
     'recovery .*step 1 of `prepare` still fails.*' + FIRST_START),
    (['once=1', 'slow=2'], {}, 'prepare .*interrupted a step that may not be repeatable.*409'),
    (['warm=999'], {}, 'prepare .*even without faults'),
])
def test_a_step_that_fails_after_a_fault_gets_the_right_blame(project, traits, fault, verdict):
    write(project, *traits, timeline=[{'at': '1s', 'crash': 'app', 'for': '1s', **fault}])
    assert re.search(verdict, failure(project, 'run', 's.yaml'))


@pytest.mark.parametrize('value, error', [
    ('yes please', 'a list of steps'), ({'run': ['true']}, 'a list of steps'),
    (['true'], 'a mapping such as'), ([{'on': 'leader', 'run': ['true']}], 'not on a role'),
    ([{'on': 'app'}], "'run' is missing"), ([{'run': 'echo 1'}], 'write a command as a list')])
def test_a_wrong_value_is_refused(project, value, error):
    write(project, prepare=value)
    assert error in project.exits([65], 'lint', 's.yaml')


# ---- a campaign ----

WRITTEN_STEP = {'prepare': None, 'duration': '8s', 'fuzz': {'nodes': ['app'], 'from': '0s'},
                'timeline': [{'at': '1s', 'exec': 'client', 'run': POST}]}


@pytest.mark.parametrize('keys', [{}, WRITTEN_STEP], ids=['prepare', 'exec'])
def test_a_correct_server_with_a_step_that_cannot_be_repeated_has_no_finding(project, keys):
    write(project, 'once=1', **keys)
    project.passes('fuzz', 's.yaml', '--runs', 40, '--strict', *FAST)


@pytest.mark.parametrize('trait, keys', [('config=fatal', {}), ('config=installer', {}),
                                         ('migrates=1', {}), ('migrates=1', WRITTEN_STEP)])
def test_a_bug_of_the_first_start_is_found_and_labeled(project, trait, keys):
    write(project, trait, **keys)
    output = failure(project, 'fuzz', 's.yaml', '--runs', 7, '--fail-fast')
    assert 'needs a first start' in output
    assert all(int(seconds) >= 120 for seconds in re.findall(r'waited (\d+) s', output))
    [finding] = project.glob('findings/*.yaml')
    assert 'needs a first start' in finding.read_text()
    assert FIRST_START in failure(project, 'run', finding, '--fail-fast')
    write(project, **keys)
    project.passes('run', finding, '--strict')


def test_ordinary_inputs_begin_after_it_however_long_it_takes(project):
    write(project, 'config=fatal', 'stages=5', 'gap=1', duration='20s',
          fuzz={'nodes': ['app'], 'from': '1ms'})
    project.passes('fuzz', 's.yaml', '--runs', 24, '--corpus', 'corpus', *FAST)
    entries = [entry for path in project.path.glob('corpus/*.yaml')
               for entry in yaml.safe_load(path.read_text())['timeline']]
    starts = [float(entry.get('at', entry.get('after')).removesuffix('s')) for entry in entries]
    assert len(starts) > 10 and min(starts) > 7


def test_an_ordinary_bug_is_not_blamed_on_the_first_start(project):
    write(project, 'unsynced=1', timeline=[{'at': '1s', 'crash': 'app', 'for': '100ms'}])
    assert FIRST_START in failure(project, 'run', 's.yaml')
    project.passes('shrink', 's.yaml', '-o', 'small.yaml', '--jobs', 1)
    output = failure(project, 'run', 'small.yaml', '--fail-fast')
    assert 'no_lost_items' in output and FIRST_START not in output


def test_a_campaign_says_if_no_time_is_left_for_faults(project):
    write(project, 'warm=6')
    assert 'leaves no time for faults' in failure(project, 'fuzz', 's.yaml', '--runs', 2)
    assert not project.glob('findings/**/*.yaml')


# ---- muster new ----

def new(project, *words, traits=(), host='app:3000'):
    output = project.passes('new', *words, '--write', f'POST http://{host}/put/$ID', '--read',
                            f'GET http://{host}/list', '--', 'perl', 'project_server.pl', *traits)
    return ' '.join(output.split()), yaml.safe_load(project.read('scenario.yaml'))


@pytest.mark.parametrize('is_synced', [True, False])
def test_one_command_tests_a_server_with_a_first_step_and_a_login(project, is_synced):
    host = 'me:pass@app:3000'
    traits = ['login=bWU6cGFzcw', 'warm=1', 'once=1', f'unsynced={int(not is_synced)}']
    output, keys = new(project, '--init', f'POST {host}/project', traits=traits, host=host)
    assert 'warning' not in output and keys['fuzz'] == {'nodes': ['app'], 'proxied': ['app']}
    code, output = project.muster('fuzz', 'scenario.yaml', '--runs', 12, '--strict', *FAST)
    assert (code, 'no_lost_items  ' in output) == ((0, False) if is_synced else (1, True))


@pytest.mark.parametrize('steps, nodes', [
    (['touch $MUSTER_STATE/project', 'touch /tmp/unused'], ['app', 'app']),
    (['touch $MUSTER_STATE/project', 'echo put >/tmp/verb'], ['app', 'client']),
    (['echo put >/tmp/verb', 'POST app:3000/project'], ['client', 'client'])])
def test_a_step_runs_on_the_server_unless_the_client_needs_its_files(project, steps, nodes):
    verb = '$(cat /tmp/verb)' if 'client' in nodes else 'put'
    project.write('put', POST[2].replace('/project', "/'$1/$2' HTTP/1.1"))
    output = project.passes('new', '--init', steps[0], '--init', steps[1], '--write',
                            f'verb={verb} && bash put $verb $ID', '--read', 'GET app:3000/list',
                            '--', 'perl', 'project_server.pl')
    written = yaml.safe_load(project.read('scenario.yaml'))['prepare']
    assert 'warning' not in output and [step[ON] for step in written] == nodes


@pytest.mark.parametrize('step, note', [('POST app:1/$ID', "no item's $ID"),
                                        ('a | b', 'has a pipe')])
def test_a_doubtful_step_gets_a_note(project, step, note):
    assert note in project.passes('new', '--init', step, '--', 'absent')


def test_the_duration_allows_for_a_slow_cluster(project):
    output, keys = new(project, '--nodes', 2, '--init', 'POST localhost:3000/project',
                       traits=['warm=20', 'stages=6', 'gap=5'], host='app1:3000')
    assert 'warning' not in output and re.search(r"prepared after 36\.\d s: .*'stage f'", output)
    assert keys['duration'] == '61s' and keys['prepare'][0][ON] == 'client1'


@pytest.mark.parametrize('seconds, timeout', [(0.1, None), (0.6, '3s'), (1.6, '7s')])
def test_the_timeout_allows_for_slow_reads(project, seconds, timeout):
    output, keys = new(project, '--init', 'POST app:3000/project', traits=[f'reads={seconds}'])
    assert 'warning' not in output and keys['workload'].get('timeout') == timeout


def test_a_step_that_never_works_is_named(project):
    output, _ = new(project, '--init', 'POST app:3000/projekt')
    assert re.search('does not pass yet: .*step 1 of `prepare` still fails: .*404', output)


@pytest.mark.parametrize('words', [['--init', 'true'], ['--init', ' ', '--', 'true'],
                                   ['--init', 'POST app:1/ -v', '--', 'true'],
                                   ['--init', 'true', '--daemon', 'd.yaml']])
def test_a_step_that_cannot_run_is_refused(project, words):
    assert '--init' in project.exits([64], 'new', *words)


def test_the_login_of_a_step_is_masked(project):
    step = {'on': 'client', 'run': {'url': 'http://me:hunter2x@app:3000/absent'}}
    write(project, prepare=[step])
    output = failure(project, 'run', 's.yaml', '--trace-dir', 'traces')
    assert 'step 1' in output and 'hunter2x' not in output + project.read('traces/s-1.jsonl')
