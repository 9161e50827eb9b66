# SPDX-License-Identifier: Apache-2.0
"""What is special about arm64, and whole programs there. tools/test-arm64 runs these."""
import json
import os
import pathlib
import re
import shutil
import subprocess

import pytest

from architecture import IS_ARM64
from supervised import CC, CFLAGS, HERE, Compiled, Run, build_go
from test_snapshots import FUZZ, SnapshotCase
from unprivileged import Unprivileged

pytestmark = [pytest.mark.tooling,
              pytest.mark.skipif(not IS_ARM64, reason='not applicable: this is not arm64')]

# Puts the end of the stack where a kernel with 39-bit addresses has it.
SMALL_KERNEL = """unsigned long __getauxval(unsigned long);
unsigned long getauxval(unsigned long type) { return __getauxval(type) & 0x7fffffffff; }"""


def needs_feature(name):
    features = pathlib.Path('/proc/cpuinfo').read_text().split() if IS_ARM64 else ()
    return pytest.mark.skipif(name not in features,
                              reason=f'not applicable: the processor lacks {name}')


def build_probe(path, *flags):
    subprocess.run([*CC, *CFLAGS, '-g', '-O1', '-pthread', '-march=armv8-a', '-mno-outline-atomics',
                    '-mbranch-protection=standard', *flags, HERE / 'arm64_probe.c', '-o', path],
                   check=True)
    return path


@pytest.fixture(scope='module')
def built_probe(tmp_path_factory):
    return build_probe(tmp_path_factory.mktemp('arm64') / 'probe', '-static')


@pytest.fixture
def probe(request, built_probe):
    request.instance.probe = built_probe


@pytest.mark.usefixtures('probe')
class Processor(Compiled):
    def repeat(self, name, seed=1):
        fast, usual = (Run(('start', 'a', self.probe, name), 'wait', seed=seed,
                           environment={'MUSTER_WATCHDOG_RATE': rate}) for rate in ('100', '001'))
        self.assert_same_success(fast, usual)
        return usual

    def test_the_counter_is_virtual_and_pointers_are_not_signed(self):
        self.assertEqual(self.repeat('values').texts('printed'), ['100', '1000000000', '4096', '0'])

    @needs_feature('rng')
    def test_random_numbers_follow_the_seed(self):
        self.assertNotEqual(*(self.repeat('random_number', n).texts('printed') for n in (1, 2)))

    def test_a_warning_says_whether_generated_code_reads_the_real_counter(self):
        first, second = (Run(('start', 'a', self.probe, 'generated'), 'wait') for _ in range(2))
        self.assertEqual(first.texts('ended'), ['0'])
        self.assertEqual(first.has_old_kernel, first.events != second.events)

    def test_exclusive_stores_are_preempted_only_if_they_spin(self):
        self.assertEqual(self.repeat('increments').texts('printed'), ['100', '1000001'])
        self.repeat('spin_lock')

    def test_the_fast_path_keeps_registers_and_flags(self):
        self.assertLess(self.repeat('registers').stops, 300)

    def test_a_small_address_space_is_refused(self):
        (self.work / 'small.c').write_text(SMALL_KERNEL)
        run = Run('start a true', 'wait',
                  environment={'LD_PRELOAD': str(self.build(self.work / 'small.c', '-shared'))})
        self.assertRegex(run.texts('error')[0], '39-bit addresses.*CONFIG_ARM64_VA_BITS=48')

    def test_thread_sanitizer(self):
        source = self.work / 'main.c'
        source.write_text('int printf(const char *, ...); int main(void) { printf("%p", printf); }')
        steps = ('start', 'a', self.build(source, '-fsanitize=thread')), 'wait'
        if subprocess.getoutput('grep vdso /proc/self/maps') < 'ffff7':
            self.skipTest('not applicable: it needs 48-bit addresses and vm.mmap_rnd_bits=18')
        self.assert_same_success(Run(*steps, wrapper=[os.environ['CONTAINED']]), Run(*steps))


@pytest.mark.usefixtures('probe')
class Code(SnapshotCase):
    def test_breakpoints_spare_constants_and_exclusive_stores(self):
        build_probe(self.work / 'probe')  # without the C library, the sample has all its places
        self.scenario('./probe', 'literal', nodes=2,
                      timeline=[{'at': '0s', 'stall': 'n1', 'places': 999, 'by': '1ms'}])
        self.sh('muster run app.yaml --trace-dir t && grep -q "at literal" t/*')

    @needs_feature('sve')
    def test_a_snapshot_keeps_scalable_registers(self):
        shutil.copy(self.probe, self.work)
        self.write({'run': ['./probe', 'scalable']}, start='5ms', faults=['pause'])
        self.assertGreater(self.matching(FUZZ + '3'), 0)


class Programs(Unprivileged):
    def assert_repeats(self, **scenario):
        """The second run has a faster watchdog, and the third another seed."""
        (self.work / 'x.yaml').write_text(json.dumps({'version': 2, **scenario}))
        first, second, other = (
            re.search(r'\b[0-9a-f]{16}\b',
                      self.sh(f'MUSTER_WATCHDOG_RATE={rate} muster run x.yaml --seed {seed}'))[0]
            for rate, seed in ((1, 1), (5, 1), (1, 2)))
        self.assertEqual(first, second)
        self.assertNotEqual(first, other)

    def worker(self, *command):
        for path in HERE.glob('workers/*.*'):
            shutil.copy(path, self.work)
        self.assert_repeats(include='workers.inc.yaml', cluster={'config': {'run': command}})

    def test_python_repeats(self):
        self.worker('python3', 'threads.py')

    def test_go_repeats(self):
        build_go('go', pathlib.Path(shutil.copy(HERE / 'workers/worker.go', self.work)))
        self.worker('./worker')

    def test_node_repeats(self):
        shutil.copy(shutil.which('node'), self.work)
        self.worker('./node', 'callbacks.js')

    def test_redis_repeats(self):
        shutil.copy(shutil.which('redis-check-rdb'), self.work / 'redis-server')  # the same program
        ask = "printf 'sadd s a b c d\\nspop s\\ntime\\nbgsave\\n' | redis-cli"
        self.assert_repeats(
            duration='5s', cluster={'process': 'command', 'nodes': 1, 'config': {
                'run': ['./redis-server'], 'ready': {'port': 6379}}},
            timeline=[{'at': '1s', 'exec': 'n1', 'run': ['sh', '-c', ask]},
                      {'at': '2s', 'crash': 'n1', 'for': '1s'},
                      {'at': '4s', 'exec': 'n1',
                       'run': ['sh', '-c', 'redis-cli scard s | grep -x 3']}])

    def test_the_fuzzer_finds_the_bug_of_the_tutorial(self):
        shutil.copytree(HERE / '../../examples/tutorial', self.work / 'shop')
        self.sh('muster fuzz shop/shop.yaml --fail-fast --runs 30 --shrink-time 0 -j1 -o findings',
                1)
        finding, = self.work.glob('findings/no_job_twice-*.yaml')
        self.assertIn('architecture: arm64', finding.read_text())
