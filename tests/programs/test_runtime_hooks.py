# SPDX-License-Identifier: Apache-2.0
"""Failpoints, stalls, stacks and coverage in Java and Python; the JVM's flags; deadlocks."""
import json
import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

pytestmark = pytest.mark.ci

JAVA = Path(__file__).parent / 'java'
QUICK = '-J-XX:TieredStopAtLevel=1'
PYTHON = '''import itertools, time
def save(round):
    print("debit")
    print("credit")  # between
def unused():
    pass
def main():
    for round in itertools.count():
        save(round)
        time.sleep(1)
main()
'''


def tool(*words, **options):
    if not shutil.which(words[0]):
        pytest.skip(f'{words[0]} is not installed')
    return subprocess.run(words, check=True, text=True, stdout=subprocess.PIPE, **options).stdout


@pytest.fixture(scope='module')
def classes(tmp_path_factory):
    directory = tmp_path_factory.mktemp('classes')
    tool('javac', QUICK, '-g', '-d', directory, *JAVA.glob('*.java'))
    return directory


@pytest.fixture
def java(project, classes):
    shutil.copytree(classes, project.path, dirs_exist_ok=True)
    project.write('src/main/java/Ledger.java', (JAVA / 'Ledger.java').read_text())
    return ['java', 'Ledger']


def line_of(text, mark):
    return text[:text.index(f' {mark}\n')].count('\n') + 1


@pytest.fixture(params=['java', 'python'])
def program(request, project):
    """Its command, and the line between its debit and its credit."""
    if request.param == 'java':
        line = line_of((JAVA / 'Ledger.java').read_text(), 'between')
        return request.getfixturevalue('java'), f'Ledger.java:{line}'
    project.write('ledger.py', PYTHON)
    return ['python3', 'ledger.py'], f'ledger.py:{line_of(PYTHON, "between")}'


def write(project, command, *timeline, **config):
    project.write('s.yaml', {
        'version': 2, 'seeds': 2, 'duration': '4500ms', 'timeline': list(timeline),
        'recovery': False,
        'cluster': {'process': 'command', 'nodes': 1, 'config': {'run': command, **config}}})


def steps(project):
    return ''.join(re.findall(r' ([dc])(?:ebit|redit)$', project.passes('logs', 's.yaml'), re.M))


def test_failpoints(project, program):
    command, between = program
    entered = {'when': 'code.entered', 'after': '1500ms'}
    write(project, command, {**entered, 'line': between, 'stack': 'save < main', 'crash': 'n1'})
    assert steps(project) == 'dcdcd'
    project.passes('run', 's.yaml', '--strict', '--check-determinism')
    write(project, command, {**entered, 'function': 'save', 'nth': 2, 'crash': 'n1'})
    assert steps(project) == 'dcdcdc'
    write(project, command, {**entered, 'line': between, 'stall': 'n1', 'by': '2s'})
    assert steps(project) == 'dcdcdc'
    write(project, command, {**entered, 'function': 'sve', 'crash': 'n1'})
    assert re.search(r'did you mean \S*save', project.fails('run', 's.yaml'))


def test_a_stall_at_a_line_that_has_run_before(project, java):
    write(project, java, {'at': '1500ms', 'stall': 'n1', 'place': 'Ledger.save+1', 'by': '9s',
                          'for': '2s'})
    assert steps(project) == 'dcdcdc'


def test_a_sync_has_a_stack(project, java):
    write(project, java, {'when': 'file.synced', 'stack': 'Ledger.save < main', 'crash': 'n1'})
    assert steps(project) == 'd'


def test_coverage_survives_a_crash(project, java):
    write(project, java, {'when': 'file.synced', 'crash': 'n1'})
    project.passes('run', 's.yaml', '--code-coverage', 'lines')
    source, lcov = (JAVA / 'Ledger.java').read_text(), project.read('lines/lcov.info')
    assert 'src/main/java/Ledger.java' in lcov and 'FNDA:0,Ledger.deadlock' in lcov
    assert f'DA:{line_of(source, "between")},1' in lcov
    assert f'DA:{line_of(source, "never") - 2},0' in lcov


def test_a_method_that_cannot_be_rewritten_runs_and_is_named(project):
    project.write('Big.java', 'class Big { public static void main(String[] w) { int i = 0;\n' +
                  'i++;\n' * 4000 + 'System.exit(i - 4000); } }')
    tool('javac', QUICK, project.path / 'Big.java')
    write(project, ['java', 'Big'], test=True)
    assert 'class Big has no stalls' in project.passes('run', 's.yaml', '--strict')


def test_rewritten_classes_pass_the_verifier(project, java):
    jar = '/usr/share/java/guava.jar'
    if not os.path.exists(jar):
        pytest.skip('libguava-java is not installed')
    write(project, ['java', '-cp', f'.:{jar}', 'VerifyJars'], test=True)
    project.passes('run', 's.yaml', '--strict', '--code-coverage', 'lines')
    assert project.read('lines/lcov.info').count('\nDA:') > 20000


@pytest.mark.parametrize('words, env, level', [
    ([], {}, '1'), (['-XX:TieredStopAtLevel=3'], {}, '3'),
    ([], {'JAVA_TOOL_OPTIONS': '-XX:TieredStopAtLevel=2'}, '2')])
def test_the_users_flags_win(project, java, words, env, level):
    write(project, ['java', '-XX:+PrintFlagsFinal', *words, 'Ledger'], env=env)
    flags = dict(re.findall(r'(\w+) += (\w+)', project.passes('logs', 's.yaml')))
    assert (flags['TieredStopAtLevel'], flags['BytecodeVerificationRemote']) == (level, 'true')


def test_a_hot_loop_is_compiled(project, java):
    write(project, ['java', '-XX:+PrintCompilation', 'Ledger', 'compute'], test=True)
    log = project.passes('logs', 's.yaml')
    assert re.search(r'% +b.*Ledger::compute', log) and 'Picked up' not in log


def test_the_users_class_archive_is_valid(project, java):
    archive = ['-XX:SharedArchiveFile=app.jsa', '-XX:+UseSerialGC', '-cp', 'app.jar']
    project.write('list', 'java/lang/Object\nLedger\n')
    tool('jar', 'cf', 'app.jar', 'Ledger.class', cwd=project.path)
    tool('java', '-Xshare:dump', '-XX:SharedClassListFile=list', *archive, cwd=project.path)
    write(project, ['java', '-Xshare:on', *archive, 'Ledger', 'nothing'], test=True)
    project.passes('run', 's.yaml')


def verdict(project):
    project.fails('run', 's.yaml', '--json', 'r.json')
    return json.loads(project.read('r.json'))[0]['runs'][0]['text']


def test_a_java_deadlock_is_named_even_if_the_output_is_hidden(project, java):
    write(project, ['sh', '-c', 'java Ledger deadlock | cat >/dev/null'], test=True)
    assert re.search("deadlock: 'main' waits for a Class that 'auditor' holds; 'auditor' waits for "
                     "a ReentrantLock.* that 'main' holds", verdict(project))
    write(project, java, test=True)
    assert 'deadlock' not in verdict(project)


def test_a_deadlocked_java_server_fails(project, java):
    write(project, [*java, 'deadlock'])
    assert verdict(project).startswith("n1 is in a deadlock: 'main' waits for a Class")
    write(project, [*java, 'deadlock'], ready={'port': 80})
    assert re.search('never became ready.*; n1 is in a deadlock', verdict(project))
    write(project, [*java, 'timed'])
    project.passes('run', 's.yaml')
    write(project, ['java', '-Xrs', 'Ledger', 'deadlock'])
    assert 'note: -Xrs hides' in project.passes('run', 's.yaml', '--strict')


def test_a_stop_hides_no_deadlock_and_no_output(project, java):
    write(project, [*java, 'deadlock'], {'at': '1s', 'stop': 'n1'})
    assert verdict(project).startswith("n1 is in a deadlock: 'main' waits for a Class")
    write(project, [*java, 'timed'], {'at': '1s', 'stop': 'n1'})
    log = project.passes('logs', 's.yaml')
    assert re.findall(r'n1 \|(.*)', log) == [' closed'] and 'failed' not in log


def test_a_missing_method_of_a_loaded_class_fails(project, java):
    entry = {'when': 'code.entered', 'optional': True, 'crash': 'n1'}
    write(project, java, {**entry, 'function': 'Ledger.sve'})
    assert 'did you mean Ledger.save' in verdict(project)
    write(project, java, {**entry, 'function': 'Unloaded.save'})
    project.passes('run', 's.yaml')


def test_a_go_deadlock_is_named(project):
    project.write('main.go', '''package main
import ("os"; "sync"; "time")
func both(a, b *sync.Mutex) { a.Lock(); time.Sleep(time.Second); b.Lock() }
func main() {
    var a, b sync.Mutex
    go both(&a, &b)
    if len(os.Args) > 1 { go both(&b, &a) } else { b.Lock() }
    time.Sleep(time.Hour)
}''')
    tool('go', 'build', 'main.go', cwd=project.path)
    write(project, ['./main', 'cycle'], test=True)
    waiter = r'goroutine \d+ waits for the mutex 0x\w+ in main.both \(main.go:3\)'
    assert re.search(f'deadlock: {waiter}; {waiter}', verdict(project))
    write(project, ['./main'], test=True)
    assert 'deadlock' not in verdict(project)
    write(project, ['./main', 'cycle'], {'at': '1s', 'pause': 'n1', 'for': '1s'},
          ready={'output': 'ready'})
    project.write('s.yaml', project.read('s.yaml').replace('recovery: false', 'recovery: true'))
    assert re.search(f'not ready; n1 is in a deadlock: {waiter}', verdict(project))
