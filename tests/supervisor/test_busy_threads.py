# SPDX-License-Identifier: Apache-2.0
"""Loops without system calls are preempted at the same point in every run, or else named."""
import os
import shutil
import subprocess

import pytest

from supervised import HERE, Compiled, Run

COUNTING = 'volatile long n;\nvoid count(void) { for (;;) n++; }\nint main(void) { count(); }\n'


class Goroutines(Compiled):
    @pytest.mark.ci
    @pytest.mark.skipif(not shutil.which('go'), reason='needs Go')
    def test_each_loop_ends_after_the_same_number_of_iterations(self):
        probe = self.work / 'probe'
        subprocess.run(['go', 'build', '-ldflags=-s -w', '-o', probe, HERE / 'busy_loops.go'],
                       env={**os.environ, 'CGO_ENABLED': '0'}, check=True)
        for loop in 'mutex', 'rwmutex', 'atomic', 'context', 'closed', 'default':
            for processors in '12':
                with self.subTest(loop, processors=processors):
                    usual, watched = (Run(('start', 'a', probe, loop), 'wait', environment={
                        'GOMAXPROCS': processors, 'MUSTER_WATCHDOG_RATE': rate})
                        for rate in ('01', '50'))
                    self.assertEqual(usual.texts('error', 'ended'), ['0'])
                    self.assertGreater(int(usual.texts('stderr')[0]), 20000)
                    self.assertEqual(usual.events, watched.events)


class Threads(Compiled):
    def test_a_static_program_that_polls_under_a_mutex(self):
        probe = self.build(HERE / 'busy_probe.c', '-static')
        run = self.assert_repeats(('start', 'a', probe, 'counting_loop'), 'wait')
        self.assertEqual(run.texts('stderr', 'ended'), ['0'])

    def test_a_loop_that_only_counts_is_named(self):
        (self.work / 'my loop.c').write_text(COUNTING)
        for flags, place in (
                (['-g'], r'in count \(my loop.c:2\)'),
                (['-no-pie'], r'in count, at 0x4\w{5} of probe'),
                (['-s'], r'at 0x\w+ of probe')):
            with self.subTest(place):
                run = Run(('start', 'a', self.build(self.work / 'my loop.c', '-O0', *flags)),
                          'wait', environment={'SPIN_LIMIT_NS': '50000000'})
                self.assertRegex(run.texts('error')[0], f'^a: no verdict: .* call, {place}; if')
                if '-g' in flags:
                    self.assertIn('< main (my loop.c:3)', run.texts('error')[0])
