# SPDX-License-Identifier: Apache-2.0
"""Neither a container, real time nor the processor's randomness changes a run."""
import os
import pathlib
import re
import resource
import shutil
import subprocess
import unittest

import pytest

from architecture import IS_ARM64, SYS
from supervised import HERE, Compiled, Run, python

pytestmark = pytest.mark.ci

CONTAINED = (os.environ['CONTAINED'],)


class Layout(Compiled):
    def assert_same_in_a_container(self, step):
        self.assert_same_success(Run(step, 'wait', wrapper=CONTAINED), Run(step, 'wait'))

    def test_the_container_keeps_aslr_on(self):
        done = subprocess.run([*CONTAINED, 'setarch', '-R', 'true'], capture_output=True)
        self.assertEqual(done.returncode, 1)

    def test_each_kind_of_executable(self):
        for kind in ('-pie', '-no-pie', '-static', '-static-pie'):
            with self.subTest(kind):
                probe = self.build(HERE / 'layout_probe.c', '-fPIE', kind)
                self.assert_same_in_a_container(('start', 'a', probe))

    def test_calls_that_containers_refuse(self):
        self.assert_same_in_a_container(python('a', f'''
            import ctypes; libc = ctypes.CDLL(None, use_errno=True)
            for _ in range(99): os.getpid(); libc.syscall(425, 0, 0)  # io_uring_setup
            print(libc.syscall({SYS['get_mempolicy']}, 0, 0, 0, 0, 0), ctypes.get_errno(), id([]))
            '''))

    @unittest.skipIf(IS_ARM64, 'not applicable: test_arm64.py tests that layout')
    def test_sanitizers(self):
        source = self.work / 'main.c'
        source.write_text('#include <stdio.h>\nint main(int n, char **v) { printf("%p", stdout); }')
        for sanitizer in ('memory', 'thread'):
            with self.subTest(sanitizer):
                try:
                    probe = self.build(source, f'-fsanitize={sanitizer}', compiler=['clang-22'])
                except (OSError, subprocess.CalledProcessError):
                    self.skipTest('needs clang and its runtime libraries')
                maps = subprocess.getoutput('for i in 1 2 3 4; do grep vdso /proc/self/maps; done')
                if min(maps.splitlines()) < '7ef':
                    self.skipTest('not applicable: vm.mmap_rnd_bits is above 28')
                self.assert_same_in_a_container(('start', 'a', probe))

    def test_limits_set_by_a_shell(self):
        script = 'ulimit -v 99000; ulimit -s 999; [ $(sh -c "ulimit -v") = 99000 ]'
        self.assert_same_in_a_container(('start', 'a', 'sh', '-c', script))

    def test_limit_on_the_supervisor(self):
        if b'__asan_init' in pathlib.Path(os.environ['SUPERVISE']).read_bytes():
            self.skipTest('not applicable: AddressSanitizer needs unlimited address space')
        steps = python('a', 'print(len({os.getpid() for _ in range(5000)}))'), 'wait'
        limit = lambda: resource.setrlimit(resource.RLIMIT_AS, (4 << 30, 4 << 30))
        run = Run(*steps, before=limit, wrapper=CONTAINED)
        self.assertEqual(run.texts('printed', 'ended'), ['1', '0'])
        self.assertRegex(run.texts('warned')[0], "ASLR.*'ulimit -v'.*docker-seccomp.json")
        if subprocess.run(['setarch', '-R', 'true']).returncode == 0:
            self.assertLess(self.assert_repeats(*steps, before=limit).stops, 2000)


class Watchdog(Compiled):
    def assert_undisturbed(self, step):
        fast, usual = (Run(step, 'wait', environment={'MUSTER_WATCHDOG_RATE': rate})
                       for rate in ('100', '001'))  # programs see the variable
        self.assert_same_success(fast, usual)
        return fast.stops - usual.stops

    def test_a_hundred_times_as_often(self):
        probe = self.build(HERE / 'busy_probe.c')
        for name in ('flags', 'fast_path', 'traps', 'reads', 'counting_loop', 'long_loop',
                     'handshakes'):
            with self.subTest(name):
                self.assert_undisturbed(('start', 'a', probe, name))

    def test_interpreter(self):
        # The loop must outlast several ticks of the watchdog on a fast machine, too.
        self.assertGreater(self.assert_undisturbed(python('a', 'print(sum(range(5000000)))')), 100)

    @unittest.skipUnless(shutil.which('strace'), 'needs strace')
    def test_loop_that_only_reads_is_found_without_hashing_memory(self):
        log = self.work / 'opened'
        run = Run(('start', 'a', self.build(HERE / 'busy_probe.c'), 'handshakes'), 'wait',
                  wrapper=('strace', '-e', 'open,openat', '-o', log),
                  environment={'ASAN_OPTIONS': 'detect_leaks=0'})
        self.assertEqual(run.texts('printed'), ['5'])
        self.assertEqual(set(re.findall(r'\d/(maps|pagemap)"', log.read_text())), {'maps'})


@unittest.skipUnless(shutil.which('c++'), 'needs a C++ compiler')
class RandomDevice(Compiled):
    def test_follows_the_seed(self):
        source = self.work / 'main.cc'
        source.write_text('#include <cstdio>\n#include <random>\n'
                          'int main() { printf("%u", std::random_device{}()); fflush(stdout); }')
        code = self.build(source, '-c', '-fPIC', compiler=['c++']).rename(self.work / 'main.o')
        for kind in ('-pie', '-static-libstdc++', '-shared'):
            with self.subTest(kind):
                probe = self.build(code, kind, compiler=['c++'])
                step = ('start', 'a', probe) if kind != '-shared' else python(
                    'a', f'import ctypes; ctypes.CDLL("{probe}").main()')
                self.assertNotEqual(self.assert_repeats(step, 'wait').texts('printed'),
                                    Run(step, 'wait', seed=2).texts('printed'))
