# SPDX-License-Identifier: Apache-2.0
"""Two crashes are two findings, and one crash is one: on any node, and after an edit."""
import json
import re
import shutil
import subprocess
from pathlib import Path
from typing import Any

import pytest

from user_project import Project

# Each program crashes at its second start, in the way that $BUG names. Its last line varies.
C = r'''
#include <assert.h>
#include <setjmp.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#define IS(name, value) (getenv(name) && strcmp(getenv(name), value) == 0)
static sigjmp_buf resume;
static int *volatile nowhere;
static void jump_out(int number) { siglongjmp(resume, number); }
static void report(int number)
{
    for (int i = 0; i < 30; i++)
        dprintf(2, "register %d\n", i), usleep(30000);
    dprintf(2, "end of the report\n");
    if (IS("HANDLER", "exits"))
        _exit(1);
    if (IS("HANDLER", "crashes"))
        *nowhere = 0;
    signal(number, SIG_DFL);
    if (IS("HANDLER", "aborts"))
        signal(SIGABRT, SIG_DFL), abort();
    kill(getpid(), number);
}
static void load_snapshot(void) { *nowhere = 1; }
static void parse_reply(void) { *nowhere = 2; }
static void stop_here(void) { abort(); }
static void on_panic(void) { stop_here(); }
static void crash(void)
{
    assert(!IS("BUG", "assert a"));
    assert(!IS("BUG", "assert b"));
    if (IS("BUG", "fault a"))
        load_snapshot();
    if (IS("BUG", "fault b"))
        parse_reply();
    if (IS("BUG", "abort a"))
        on_panic();
    on_panic();
}
int main(void)
{
    struct sigaction action = {.sa_handler = jump_out};
    sigaction(SIGSEGV, &action, NULL); /* as the JVM does, it survives a fault */
    if (!sigsetjmp(resume, 1))
        *nowhere = 3;
    action = (struct sigaction){.sa_handler = getenv("HANDLER") ? report : SIG_DFL,
                                .sa_flags = SA_NODEFER | SA_RESETHAND};
    sigaction(SIGSEGV, &action, NULL), sigaction(SIGABRT, &action, NULL);
    FILE *f = fopen("/muster/state/starts", "a");
    fputc('x', f), fflush(f), sync();
    dprintf(1, "%s\n", strcmp(getenv("MUSTER_NODE"), "n1") ? "follows" : "leads");
    if (ftell(f) == 2)
        crash();
    dprintf(1, "ready\n");
    pause();
}
'''
PYTHON = '''
import os, time
def load(table):
    return table[{"n1": "apple", "n2": "pear"}[os.environ["MUSTER_NODE"]]]
def parse(table):
    return table[{"n1": "apple", "n2": "pear"}[os.environ["MUSTER_NODE"]]]
with open("/muster/state/starts", "a") as f:
    f.write("x"), f.flush(), os.sync()
    if f.tell() == 2:
        (load if os.environ["BUG"] == "a" else parse)({})
print("ready", flush=True)
time.sleep(999)
'''
GO = '''
package main
import ("os"; "syscall"; "time")
var nowhere *int
func survive() { defer func() { recover() }(); *nowhere = 3 }
func load() { *nowhere = 1 }
func parse() { *nowhere = 2 }
func main() {
    survive()
    _, err := os.Stat("/muster/state/started")
    os.WriteFile("/muster/state/started", nil, 0600)
    syscall.Sync()
    if err == nil && os.Getenv("BUG") == "a" { load() }
    if err == nil { parse() }
    println("ready")
    time.Sleep(time.Hour)
}
'''
RUST = '''
use std::{env, fs, thread, time};
fn load(entry: Option<u8>) -> u8 { entry.unwrap() }
fn parse(entry: Option<u8>) -> u8 { entry.unwrap() }
fn main() {
    if fs::metadata("/muster/state/started").is_ok() {
        if env::var("BUG").unwrap() == "a" { load(None) } else { parse(None) };
    }
    fs::File::create("/muster/state/started").unwrap().sync_all().unwrap();
    fs::File::open("/muster/state").unwrap().sync_all().unwrap();
    println!("ready");
    thread::sleep(time::Duration::from_secs(999));
}
'''
SOURCES = {'main.c': C, 'main.py': PYTHON, 'main.go': GO, 'main.rs': RUST}
COMPILERS = {'main.c': ['cc', '-g', '-o', 'app'], 'main.go': ['go', 'build', '-o', 'app'],
             'main.rs': ['rustc', '-o', 'app']}
RESTART = {'restart': 'always'}
OLD_FINDINGS = Path(__file__).with_name('crash-findings')  # written by 0.7.0


def build(project: Project, source: str = 'main.c', *flags: str, edit: str = '') -> None:
    project.write(source, edit + SOURCES[source])
    if source in COMPILERS:
        subprocess.run([*COMPILERS[source], *flags, source], cwd=project.path, check=True)


def write(project: Project, bug: str, handler: str = '', keys: dict[str, Any] | None = None,
          **config: Any) -> None:
    env = {'BUG': bug} | ({'HANDLER': handler} if handler else {})
    run = ['python3', '-S', 'main.py'] if project.glob('main.py') else ['./app']
    project.write('s.yaml', {
        'version': 2, 'name': 'server', 'duration': '6s',
        'fuzz': {'faults': ['crash'], 'from': '1s'}, **(keys or {}),
        'cluster': {'process': 'command', 'nodes': 2,
                    'config': {'run': run, 'ready': {'output': 'ready'}, 'env': env} | config}})


def campaign(project: Project, out: str, *words: object,
             scenario: str = 's.yaml') -> dict[str, Any]:
    project.exits((0, 1, 2), 'fuzz', scenario, '--runs', 4, '--shrink-time', 0, '-o', out,
                  '--json', 'totals.json', *words)
    totals: dict[str, Any] = json.loads(project.read('totals.json'))
    return totals


def crash_of(node: str) -> dict[str, Any]:
    return {'recovery': True, 'timeline': [{'at': '2s', 'crash': node, 'for': '500ms'}]}


def identity_of(project: Project, node: str, bug: str, *more: Any, **config: Any) -> str:
    write(project, bug, *more, keys=crash_of(node), **config)
    found = re.search(r'identity: (.*)', project.fails('run', 's.yaml'))
    assert found
    return found[1]


def check_two_findings(project: Project, kind: str, *more: Any, **config: Any) -> None:
    write(project, f'{kind}a', *more, **config)
    assert len(campaign(project, 'known')['findings']) == 1
    first = project.read('s.yaml')
    write(project, f'{kind}b', *more, **config)
    (project.path / 's.yaml').rename(project.path / 'b.yaml')
    project.write('s.yaml', first)
    totals = campaign(project, 'new', '--known', 'known', scenario='b.yaml')
    assert len(totals['findings']) == 1 and totals['known'][0]['still_fails']


@pytest.mark.parametrize('config', [{}, RESTART], ids=['no restart', 'restart'])
@pytest.mark.parametrize('handler', ['', *(pytest.param(each, marks=pytest.mark.ci)
                                           for each in ('raises', 'aborts', 'crashes'))])
@pytest.mark.parametrize('bug, identity', [
    ('assert a', r'''main.c:32: crash: Assertion `!IS\("BUG", "assert a"\)' failed.'''),
    ('fault a', r'SIG\w+ in load_snapshot \(main.c:26\) < crash( \(main.c:35\))?'),
    ('abort a', r'SIG\w+ in stop_here \(main.c:28\) < on_panic \(main.c:29\) '
                r'< crash \(main.c:39\)')], ids=['assert', 'fault', 'abort'])
def test_a_crash_has_one_identity_on_all_nodes(project: Project, bug: str, identity: str,
                                               handler: str, config: dict[str, str]) -> None:
    build(project)
    [found] = {identity_of(project, node, bug, handler, **config) for node in ('n1', 'n2')}
    if (bug, handler) == ('assert a', 'crashes'):  # only an abort confirms a printed assertion
        identity = r'SIGSEGV in crash \(main.c:32\) < main'
    assert re.fullmatch(identity, found)


def test_a_handler_may_exit(project: Project) -> None:
    build(project)
    assert 'in parse_reply (main.c:27)' in identity_of(project, 'n1', 'fault b', 'exits')


def test_a_handler_may_send_the_signal_to_another_thread(project: Project) -> None:
    source = C.replace('kill(getpid(), number);', 'kill(getpid(), number), sleep(1);')
    source = source.replace('        crash();', '        pthread_create(&(pthread_t){0}, NULL, '
                            '(void *(*)(void *))crash, NULL);')
    project.write('main.c', source)
    project.compile('main.c', 'app', '-include', 'pthread.h', '-pthread')
    assert 'in parse_reply (main.c:27)' in identity_of(project, 'n1', 'fault b', 'raises')


def test_a_wrapper_passes_its_childs_crash_on(project: Project) -> None:
    build(project)
    run = ['sh', '-c', './app; code=$?; /bin/false; exit $code']
    assert identity_of(project, 'n1', 'fault b', run=run, **RESTART) == \
        'SIGSEGV in parse_reply (main.c:27) < crash'


@pytest.mark.ci
@pytest.mark.parametrize('kind, handler, config', [
    ('assert ', '', RESTART), ('assert ', 'raises', {}), ('abort ', '', RESTART),
    ('fault ', '', {}), ('fault ', 'raises', RESTART), ('fault ', 'exits', {})])
def test_a_known_crash_excuses_no_other(project: Project, kind: str, handler: str,
                                        config: dict[str, str]) -> None:
    build(project)
    check_two_findings(project, kind, handler, **config)


@pytest.mark.ci
@pytest.mark.parametrize('flag', ['-g0', '-s'])
def test_crashes_differ_without_lines_or_symbols(project: Project, flag: str) -> None:
    build(project, 'main.c', flag)
    check_two_findings(project, 'fault ', 'raises', **RESTART)


@pytest.mark.ci
@pytest.mark.parametrize('kind', ['assert ', 'fault '])
def test_no_fatal_signal_tells_the_crashes_of_children_apart(project: Project, kind: str) -> None:
    build(project)
    check_two_findings(project, kind, '', {'always': ['no_fatal_signal']},
                       run=['sh', '-c', './app; exec ./app'])


@pytest.mark.ci
@pytest.mark.parametrize('source, identity', [
    ('main.py', 'KeyError in load at main.py:3'),
    ('main.go', 'panic: runtime error in main.load at main.go:5'),
    ('main.rs', 'error at main.rs:2; see the message')])
def test_panics_and_exceptions_differ_by_place(project: Project, source: str,
                                               identity: str) -> None:
    build(project, source)
    assert {identity_of(project, node, 'a') for node in ('n1', 'n2')} == {identity}
    check_two_findings(project, '')


@pytest.mark.parametrize('output, identity', [
    ("1:M 01 Jan 10:00:00.000 # ==> rdb.c:17 'len > 0' is not true\nMEMORY TEST",
     "rdb.c:17 'len > 0' is not true"),
    ('Assertion failed: a < b (log.c: append: 17)', 'Assertion failed: a < b (log.c: append:17)'),
    ("app: /src/log.cc:17: void Log::append(): Assertion `a / b' failed.",
     "log.cc:17: void Log::append(): Assertion `a / b' failed."),
    ('Exception in thread "main" java.io.IOException: bad\n\tat java.base/X.y(X.java:1)\n'
     '\tat app.Log.read(Log.java:17)\n\tat app.Main.main(Main.java:3)',
     'error in app.Log.read at Log.java:17; see the message'),
    ('Error: x\n    at read (/app/log.js:17:3)', 'error in read at log.js:17; see the message')],
    ids=['redis', 'musl', 'c++', 'java', 'node'])
def test_other_reports(project: Project, output: str, identity: str) -> None:
    project.write('report', output + '\n')
    assert identity_of(project, 'n1', '', run=['sh', '-c', 'cat report; exit 134']) == identity


@pytest.mark.ci
@pytest.mark.parametrize('source, bug, flags', [
    ('main.c', 'assert a', []), ('main.c', 'fault a', []), ('main.c', 'fault a', ['-s']),
    ('main.py', 'a', [])])
def test_a_shrunk_finding_stays_known_after_an_edit(project: Project, source: str, bug: str,
                                                    flags: list[str]) -> None:
    config = RESTART if source == 'main.c' else {}
    build(project, source, *flags)
    write(project, bug, 'raises', **config)
    project.fails('fuzz', 's.yaml', '--fail-fast', '--runs', 4, '-o', 'known')
    build(project, source, *flags, edit='int moves_the_code(int x) { return x * x; }\n'
          if source == 'main.c' else '# moves the code\n')
    totals = campaign(project, 'new', '--known', 'known')
    assert totals['findings'] == [] and totals['known'][0]['count'] > 0


@pytest.mark.realtime
def test_a_restarted_crash_in_real_time(project: Project) -> None:
    project.write('report', "app: log.c:3: append: Assertion `n' failed.\n")
    project.write('s.yaml', {'version': 2, 'duration': '5s', 'recovery': True, 'cluster': {
        'process': 'command', 'nodes': 1, 'config': {
            'run': ['sh', '-c', 'cat report; sleep .3; kill -ABRT $$'], 'time': 'real',
            'root': 'shared', 'restart_after': '1s'}}})
    assert 'identity: log.c:3: append' in project.fails('run', 's.yaml')


def test_a_lost_run_ends_at_the_crash(project: Project) -> None:
    build(project)
    write(project, 'assert a', keys=crash_of('n1') | {'duration': '100s'}, **RESTART)
    assert 'restarts it; its last error: Assertion `' in project.fails('run', 's.yaml')
    assert project.muster('logs', 's.yaml').output.count('n1 | ready') == 1


@pytest.mark.parametrize('expected, codes', [('service_runs', (0,)), ('once', (0,)),
                                             ('no_job_twice', (1, 2))])
def test_an_expected_failure_may_follow_the_crash(project: Project, expected: str,
                                                  codes: tuple[int, ...]) -> None:
    build(project)
    write(project, 'assert a', keys=crash_of('n1') | {'expect_failure': expected}, **RESTART,
          events={'up': 'ready'}, acts={'output': 'job (.+)'})
    if expected == 'once':
        script = json.dumps('local n = 0 always("once", function(e) '
                            'n = n + (e.event == "up" and 1 or 0) return n < 3 end)')
        scenario = project.read('s.yaml').replace('"nodes": 2', f'"nodes": 2, "script": {script}')
        project.write('s.yaml', scenario + 'always: [once]\n')
    project.exits(codes, 'run', 's.yaml')


@pytest.mark.ci
@pytest.mark.parametrize('name, kind, handler, config', [
    ('restarted', 'assert ', '', RESTART), ('reported', 'fault ', 'raises', {}),
    ('looping-assertion', 'assert ', '', RESTART | {
        'run': ['sh', '-c', '[ -s /muster/state/starts ] && printf x >/muster/state/starts; '
                            'exec ./app']})])
def test_a_finding_of_0_7_0_excuses_only_its_crash(project: Project, name: str, kind: str,
                                                   handler: str, config: dict[str, Any]) -> None:
    build(project)
    write(project, f'{kind}a', handler, **config)
    (project.path / 'known').mkdir()
    shutil.copy(OLD_FINDINGS / f'{name}.yaml', project.path / 'known')
    totals = campaign(project, 'none', '--known', 'known')
    assert totals['findings'] == [] and totals['known'][0]['count'] > 0
    # From now on, n1 has the other crash. The finding crashes n2.
    project.write('main.c', C.replace('    struct sigaction action =', f'''\
    if (IS("MUSTER_NODE", "n1"))
        setenv("BUG", "{kind}b", 1);
    struct sigaction action ='''))
    project.compile('main.c', 'app')
    totals = campaign(project, 'new', '--known', 'known')
    assert len(totals['findings']) == 1 and totals['known'][0]['still_fails']
