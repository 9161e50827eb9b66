# SPDX-License-Identifier: Apache-2.0
"""`muster replay` with a debugger, and backtraces in failures."""
import json
import os
import re
import shutil
import subprocess
import unittest
from pathlib import Path

import pytest

from image_case import ImageCase, libraries
from supervised import build_go, current
from unprivileged import Unprivileged

pytestmark = pytest.mark.ci

LIBRARY = r'''
#include <signal.h>
#include <stdlib.h>
void again(int number) { raise(number); }
void culprit(char how) {
    if (how == 'a') abort();
    if (how == 'r') sigaction(SIGSEGV, &(struct sigaction){again, .sa_flags = SA_RESETHAND}, 0);
    *(volatile int *)0 = 0;
}'''
THREADS = r'''
#include <pthread.h>
#include <unistd.h>
__thread int mine;
void culprit(char how);
void *run(void *how) { mine = 77; sleep(2); culprit(*(char *)how); return 0; }
int main(int n, char **v) { pthread_t t; pthread_create(&t, 0, run, v[1]); pause(); }'''
TICKS = 'sh', '-c', '''trap 'echo "got $i"' USR1; echo began
for i in 1 2 3 4 5 6 7 8 9; do echo $i >$MUSTER_STATE/tick; sleep 1; done'''
DAMAGED = '''cd $MUSTER_STATE; echo began
[ -e data ] && [ -z "$(cat data)" ] && echo again >data && exit 1
touch data; sync; echo new >data; sleep 99'''


@unittest.skipUnless(shutil.which('gdb'), 'needs gdb')
class Debuggers(Unprivileged):
    def build(self):
        (self.work / 'library.c').write_text(LIBRARY)
        (self.work / 'app.c').write_text(THREADS)
        self.sh('cc -g -shared -fPIC library.c -o libown.so && '
                "cc -g -pthread app.c -L. -lown '-Wl,-rpath,$ORIGIN' -o app")

    def test_guide(self):
        self.follow('Attaching a debugger')

    def test_gdb_starts_in_the_crashing_thread_and_finds_libraries(self):
        self.build()
        self.scenario('sh', '-c', './app fault; exit 1')
        self.assertRegex(self.sh('echo p mine | muster replay app.yaml --gdb'),
                         r'(?s)#0 .*culprit \(how=102.*\$1 = 77')

    def test_backtrace_of_each_kind_of_death(self):
        self.build()
        for how in ('abort', 'reraise'):
            self.scenario('./app', how)
            self.assertRegex(self.sh('muster run app.yaml', 1), r'(?s)Backtrace.*culprit.*app.c:6')

    def test_a_backtrace_needs_no_other_tool(self):
        self.build()
        self.scenario('./app', 'fault')
        self.assertIn('#1  run (app.c:6)', self.sh(f'PATH={self.bin} muster run app.yaml', 1))


class Commands(Unprivileged):
    def replay(self, options, code=0):
        return self.sh('muster replay app.yaml ' + options, code)

    def test_instants(self):
        for version in (1, 2):
            self.scenario(*TICKS, version=version)
            self.sh('muster run app.yaml --trace-dir t')
            records = map(json.loads, (self.work / 't/app-1.jsonl').read_text().splitlines())
            second = [r['i'] for r in records if r.get('k') == 'file.written'][1]
            for at, tick in (('--at 3.5s', 4), (f'--at {second}', 2), ('', 8)):
                self.replay(at + ' --exec \'exit $(cat "$MUSTER_STATE/tick")\'', tick)

    def test_copy_holds_only_what_the_node_wrote(self):
        self.scenario('sh', '-c', 'echo >/etc/a; echo >/run/b; echo >c; ln -s /usr /d; sleep 99')
        self.replay('--at 1s --copy files')
        self.assertEqual(self.sh('cd files; find * ! -type d | sort').split(),
                         ['d', 'etc/a', 'muster/project/c', 'run/b'])

    def damage(self, name='app.yaml', **keys):
        """n2 fails after a power failure and an immediate restart, which changes its disk."""
        self.scenario('sh', '-c', DAMAGED, name=name, nodes=2, disk={'model': 'xfs'},
                      timeline=[{'at': '2s', 'crash': 'n2', 'for': '1ns'}], **keys)

    def assert_damaged_disk(self, directory):
        self.assertEqual(self.sh(f'cd {directory}/muster/state; ls; cat data'), 'data\n')

    def copy_as_printed(self, command):
        """Runs a failing command and the one that it prints. Returns the latter."""
        printed = re.search(r'to copy the disk of n2 after the crash at 2.0s.*:\n +(.*)',
                            self.sh(command, 1))[1]
        if 'muster run' in printed:
            return self.copy_as_printed(printed)
        self.sh(printed)
        self.assert_damaged_disk('disk-*')
        self.sh('rm -r disk-*')
        return printed

    def test_at_crash_is_between_a_power_failure_and_the_restart(self):
        self.damage()
        self.assertIn('n2 is stopped at 2.0s', self.replay('--at crash --copy files'))
        self.assert_damaged_disk('files')
        self.assertIn('no such process', self.replay('--at crash --node n1 --copy other', 64))

    def test_a_failure_prints_a_command_that_copies_the_damaged_disk(self):
        self.damage("it's $a.yaml")
        for options, expected in (('', ".yaml' --at"), ('--seed 5', ' --seed 5 --at'),
                                  ("--trace-dir 'a b'", "replay 'a b/"),
                                  ('--max-events 99999', 'replay traces/')):
            self.assertIn(expected, self.copy_as_printed(f'muster run it*.yaml {options}'))

    def test_a_finding_prints_that_command(self):
        self.damage()
        self.assertIn('replay findings/',
                      self.copy_as_printed('muster fuzz -j1 app.yaml --runs 1 --shrink-time 0'))

    def test_seed_of_a_scenario(self):
        self.scenario('sh', '-c', 'od -N8 /dev/urandom >$MUSTER_STATE/id; sleep 99', seeds='4..5')
        first, four, five = (self.replay(f"{seed} --exec 'cat $MUSTER_STATE/id' 2>/dev/null")
                             for seed in ('', '--seed 4', '--seed 5'))
        self.assertEqual(first, four)
        self.assertNotEqual(four, five)
        self.assertIn("'--seed' needs", self.replay('--seed 5', 64))

    def test_signals(self):
        self.scenario(*TICKS)
        for name in ('USR1', 'sigusr1', '10'):
            self.assertIn('got 3\n', self.replay(f'--at 2.5s --pid 5000000 --signal {name}'))

    def test_node_that_goes_down(self):
        self.scenario(*TICKS, timeline=[{'at': '2s', 'crash': 'n1'}])
        self.replay('--at 2s --exec \'grep "^$PID " "$THREADS"\'')
        self.assertIn('has no process', self.replay('--at 3s --exec \'test -z "$PID"\''))
        self.assertIn('no such process', self.replay('--at 3s --gdb', 64))

    def test_ctrl_c_is_left_to_the_command_and_no_process_remains(self):
        self.scenario(*TICKS)
        pids = re.findall(r'real (\d+)', self.replay("--exec 'kill -INT $PPID; exit 7'", 7))
        self.assertEqual([os.path.exists(f'/proc/{pid}') for pid in pids], [False, False])

    def test_changed_program_runs_no_command(self):
        self.scenario('sh', 'app.sh')
        self.sh('echo "echo began; sleep 99" >app.sh; muster run app.yaml --trace-dir t')
        output = self.sh('echo "sleep 9" >app.sh; muster replay t/app-1.jsonl --exec ">ran"', 3)
        self.assertIn('name the scenario', output)
        self.assertFalse((self.work / 'ran').exists())

    def test_mistakes(self):
        self.scenario('sleep', '99', nodes=2)
        for options, message in (
                ('--gdb', "'--node n1'"), ('--gdb --node n3', "no process 'n3'"),
                ('--gdb --at 9s', 'after the end'), ('--gdb --at 99999', 'after the end'),
                ('--gdb --at soon', 'not a time'), ('--gdb --at crash', 'dies of a signal'),
                ('--gdb --exec true', 'either'), ('--gdb --step', 'leave out'),
                ('--signal QUIT', "needs '--at'"), ('--signal QUITE', 'expected a signal'),
                ('--node n1 --pid 7', 'no such process'), ('--gdb app.yaml', 'exactly one')):
            self.assertIn(message, self.replay(options, 64))
        self.assertIn('new directory', self.replay('--node n1 --copy .', 74))
        (self.work / 'app.yaml').write_text('version: 2\nduration: 1s\n')
        self.assertIn('only unmodified programs', self.replay('--gdb', 64))


@pytest.mark.tooling
class Languages(Unprivileged):
    def test_go(self):
        (self.work / 'app.go').write_text('package main\nimport "time"\nvar counter int\n'
                                          'func main() { for { time.Sleep(1e9); counter++ } }')
        self.scenario(build_go('go', self.work / 'app.go'))
        self.follow('Go')

    def test_python(self):
        shutil.copy(current('py-spy'), self.bin)
        self.scenario('python3', '-c',
                      'import time\ndef f():\n for counter in range(99): time.sleep(1)\nf()')
        self.follow('Python')

    def test_java(self):
        (self.work / 'App.java').write_text('class App { public static void main(String[] a) '
                                            'throws Exception { Thread.sleep(99000); } }')
        subprocess.run(['javac', self.work / 'App.java'], check=True)
        (self.bin / 'java').symlink_to(shutil.which('java'))
        self.scenario('java', 'App')
        self.follow('Java')

    def test_node(self):
        shutil.copy(shutil.which('node'), self.bin)
        self.scenario('node', '--report-on-signal', '--report-directory=/tmp', '-e',
                      'setInterval(() => {}, 1000)')
        self.follow('Node')


@pytest.mark.tooling
@pytest.mark.needs('muster-images')
class Images(ImageCase):
    def test_py_spy_finds_a_python_without_libpython(self):
        python = Path('/usr/bin/python3').resolve()
        files = [python, *(Path('/usr/lib', python.name, name) for name in ('os.py', 'encodings'))]
        self.image({**{str(path): path for path in files}, **libraries(python),
                    'a.py': 'import time; time.sleep(99)'}, Cmd=[str(python), '/a.py'])
        self.write()
        self.assertIn('(a.py:1)', self.muster(0, 'replay', 'x.yaml', '--at', '1s', '--exec',
                                              f'{current("py-spy")} dump --nonblocking --pid $PID'))
