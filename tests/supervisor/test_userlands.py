# SPDX-License-Identifier: Apache-2.0
"""The fast path works with each C library. A call that misses it adds 300 stops."""
import shutil

import pytest

from architecture import IS_ARM64
from supervised import HERE, Compiled

STOPS_MAX = 290
# The last instruction before the call in wrappers that Debian 12 does not have.
NEWER_GLIBC = {'2.41': 'mov 16(%rsp), %rax', '2.43': 'mov 32(%rsp), %rax',
               'with threads': 'mov %r11, 8(%rsp)'}
WRAPPER = """.globl close; close: mov $3, %eax; sub $40, %rsp; mov %rax, 16(%rsp)
mov %rax, 32(%rsp); {}; syscall; add $40, %rsp; ret
.section .note.GNU-stack
"""


class Libraries(Compiled):
    def assert_seldom_stops(self, *flags, modes=((), ('threads',)), **options):
        probe = self.build(HERE / 'libc_probe.c', *flags, **options)
        for arguments in modes:
            with self.subTest(flags=flags, arguments=arguments):
                run = self.assert_repeats(('start', 'a', probe, *arguments), 'wait')
                self.assertEqual(run.texts('stderr', 'ended'), ['0'])
                self.assertLess(run.stops, STOPS_MAX)

    def test_glibc(self):
        self.assert_seldom_stops()
        self.assert_seldom_stops('-static')

    @pytest.mark.ci
    @pytest.mark.skipif(IS_ARM64, reason='not applicable: arm64 needs no list of wrappers')
    def test_wrappers_of_newer_glibc(self):
        for version, instruction in NEWER_GLIBC.items():
            with self.subTest(version):
                (self.work / 'close.s').write_text(WRAPPER.format(instruction))
                library = self.build(self.work / 'close.s', '-shared').rename(self.work / 'lib.so')
                self.assert_seldom_stops(library, modes=[()])

    @pytest.mark.ci
    @pytest.mark.skipif(not shutil.which('musl-gcc'), reason='needs musl-gcc')
    def test_musl(self):
        for flags in (), ('-static',), ('-static', '-DNO_CANCEL'):
            self.assert_seldom_stops(*flags, compiler=['musl-gcc'])
