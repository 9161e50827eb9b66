# SPDX-License-Identifier: Apache-2.0
"""Runs from a start-up snapshot equal runs from scratch, without root and in a container."""
import json
import os
import re
import shutil

import pytest

from supervised import HERE
from unprivileged import Unprivileged

CHECK = 'MUSTER_SNAPSHOTS=check muster '
FUZZ = 'fuzz x.yaml -j1 --shrink-time 0 --runs '
FAULTS = ['crash', 'crash_torn', 'stall', 'pause']
PROBE = {'run': ['python3', '-S', 'snapshot_probe.py']}
FALLBACK = 'runs are slower without a start-up snapshot: '
# Fails if it restarts while its file is empty.
REWRITE = {'run': ['sh', '-c', 'cd; [ ! -e f -o -s f ] || exit 7; sleep 1; for i in 1 2 3; do '
                   ': >f; sync f; sleep 0.9; echo x >>f; sync f; sleep 0.1; done; sleep 99']}
ROUNDING = r"""#include <fenv.h>
#include <pthread.h>
#include <stdio.h>
#include <unistd.h>
void *show(void *up) {
    for (fesetround(up ? FE_UPWARD : FE_DOWNWARD);; sleep(1)) dprintf(1, "%d\n", fegetround());
}
int main(void) { pthread_t t; pthread_create(&t, NULL, show, &t); show(NULL); }"""


def stall(node, at, call='write'):
    return {'at': at, 'for': '1s', 'stall': node, 'call': call, 'by': '70ms'}


class SnapshotCase(Unprivileged):
    def write(self, config, start='500ms', cluster=None, faults=FAULTS, **keys):
        shutil.copy(HERE / 'snapshot_probe.py', self.work)
        (self.work / 'x.yaml').write_text(json.dumps({
            'version': 2, 'duration': '8s', 'fuzz': {'from': start, 'faults': faults}, **keys,
            'cluster': {'process': 'command', 'nodes': 1, 'config': config, **(cluster or {})}}))

    def matching(self, command, code=0):
        """The number of runs from a snapshot, all of which must match."""
        output = self.sh(CHECK + command, code)
        self.assertNotIn(FALLBACK, output)
        counts = re.search(r'(\d+) runs started from a snapshot; \1 match', output)
        self.assertTrue(counts, output)
        return int(counts[1])


@pytest.mark.ci
class Quick(SnapshotCase):
    def test_state_that_fork_does_not_copy(self):
        self.write(PROBE, timeline=[stall('n1', '900ms')])
        self.assertGreaterEqual(self.matching(FUZZ + '5'), 3)

    @pytest.mark.ci
    def test_each_thread_keeps_its_rounding_mode(self):
        (self.work / 'round.c').write_text(ROUNDING)
        self.sh('cc -pthread round.c -lm -o round')
        self.write({'run': ['./round']}, faults=['pause'])
        self.assertGreaterEqual(self.matching(FUZZ + '5'), 3)

    def test_a_program_that_lowers_its_descriptor_limit(self):
        for start in 'ulimit -n 256; exec 9>>f', 'exec 9>>f; ulimit -Sn 8':
            script = f'cd; {start}; while ulimit -Sn; ulimit -Hn; do sleep 1; done'
            self.write({'run': ['sh', '-c', script]}, faults=['crash', 'pause'])
            self.assertGreaterEqual(self.matching(FUZZ + '5'), 3)

    def test_preallocated_zeros_are_not_copied(self):
        size = 64 << 20
        code = f"""import os, time
f = os.open('/var/log.bin', os.O_CREAT | os.O_RDWR); os.posix_fallocate(f, 0, {size})
os.pwrite(f, b'end', {size // 2})
while os.write(f, b'x' * 5000): os.fsync(f); print(os.pread(f, 4, {size // 2})); time.sleep(0.2)"""
        self.write({'run': ['python3', '-uSc', code]}, start='2s', faults=['pause'])
        self.assertGreaterEqual(self.matching(FUZZ + '5'), 3)
        # The counters of a process include the children that it has waited for.
        counters = self.sh(f'muster {FUZZ}5 && cat /proc/$$/io')
        self.assertLess(int(re.search(r'wchar: (\d+)', counters)[1]), size)

    def test_a_pending_aio_request(self):
        shutil.copy(HERE.parent / 'programs/disk/kernel_aio.py', self.work)
        code = """from kernel_aio import *
c, f = setup(), create('/var/f', os.O_DSYNC)
while submit(c, write(f, b'x', offset=os.fstat(f).st_size)): print(wait(c), os.pread(f, 99, 0))"""
        self.write({'run': ['python3', '-uSc', code]}, faults=['crash'], disk={'sync': '900ms'})
        self.assertGreaterEqual(self.matching(FUZZ + '5'), 3)

    def test_faults_and_commands_that_span_the_snapshot(self):
        self.write({'run': ['sh', '-c', 'while echo x >>~/f; do sleep 1; done'], 'root': 'shared',
                    'check': ['sh', '-c', 'cat "$0" | grep -c exec.started | grep -qx 1']},
                   faults=['pause', 'store_crash'], timeline=[
            {'at': '0s', 'exec': 'n1', 'run': ['sleep', '1']},
            {'at': '100ms', 'for': '900ms', 'store': 'crash'},
            {'at': '1s', 'for': '10ms', 'pause': 'n1'},
            {'when': 'file.written', 'nth': 3, 'for': '1s', 'pause': 'n1'}, stall('n1', '0s')])
        self.assertGreaterEqual(self.matching(FUZZ + '5'), 3)

    def test_a_call_before_the_snapshot(self):
        """Its name is read again in every run. tools/test-sanitizers sees whether it is valid."""
        shutil.copy(HERE.parent / 'programs/redis_caller.pl', self.work)
        self.write({'run': ['perl', 'redis_caller.pl']}, faults=['reset'],
                   timeline=[{'at': '0s', 'exec': 'n1', 'run': ['true']}])
        self.assertGreater(self.matching(FUZZ + '6'), 0)

    def test_a_campaign_is_the_same_without_snapshots_and_with_more_jobs(self):
        self.write(REWRITE, faults=['crash'])
        for setting, jobs in ('off', 1), ('', 3):
            self.sh(f'MUSTER_SNAPSHOTS={setting} muster fuzz x.yaml --runs 6 --shrink-time 0 '
                    f'-j{jobs} -o {jobs}/out --corpus {jobs}/corpus', 1)
        self.sh('diff -r -x "*.jsonl" 1 3 && grep -rq ^schedule: 1/out')
        self.assertIn('status 7', self.sh('muster run 3/out/*.yaml', 1))

    def test_shrinking_and_crash_points(self):
        self.write(REWRITE, timeline=[{'at': '700ms', 'pause': 'n1', 'for': '1ms'},
                                      {'at': '1500ms', 'crash': 'n1', 'for': '1s'}])
        self.assertGreaterEqual(self.matching('shrink x.yaml -j1 -o small.yaml'), 3)
        self.assertIn('status 7', self.sh('muster run small.yaml --seed 77', 1))
        self.write(REWRITE)
        self.sh('mkdir elsewhere; mv x.yaml elsewhere')
        self.assertGreaterEqual(self.matching('explore elsewhere/x.yaml -j1 --until 1950ms', 1), 4)

    def test_replaced_snapshots_leave_nothing_behind(self):
        self.write({'run': ['bash', '-c', 'for i in {1..600}; do exec {f}</dev/null; done; '
                            'exec sleep 99']}, faults=['pause'])
        self.assertNotIn(FALLBACK, self.sh('mkdir tmp; ulimit -n 1024; '
                                           f'TMPDIR=$PWD/tmp muster {FUZZ}70 && rmdir tmp'))

    def test_an_interrupt_removes_the_snapshots(self):
        self.write(REWRITE, faults=['pause'])
        self.sh(f'mkdir tmp; (TMPDIR=$PWD/tmp muster {FUZZ}9999 & '
                'until ls tmp/*/.snapshot; do sleep 0.1; done; kill $!) | cat; rmdir tmp')

    def on_host(self, script, **keys):
        self.write({'run': ['sh', '-ec', script + '; sleep 99'],
                    'mounts': {'/host': {'host': str(self.work), 'writable': True}}},
                   faults=['pause'], **keys)

    def test_snapshots_of_a_snapshot_match_and_give_ordinary_findings(self):
        setup = ['sh', '-c', 'exec 3>~/made; echo a >&3; sleep 0.2; echo b >&3']
        self.write({'setup': setup, 'run': ['sh', '-c', 'echo $MUSTER_SEED >>~/made; sleep 1; '
                                            'cat ~/made; rm ~/made; sleep 99']}, faults=['crash'])
        self.assertGreaterEqual(self.matching(FUZZ + '20'), 18)
        self.write({'setup': setup, **REWRITE}, faults=['crash'])
        # The inputs of the first seeds would continue the written run instead.
        self.sh(f'muster {FUZZ}6 --seeds 17..22 -o out', 1)
        self.assertIn('status 7', self.sh('muster run out/*.yaml', 1))

    def test_an_impossible_snapshot_is_reported_once(self):
        self.on_host('exec 3>/host/log')
        output = self.sh('muster ' + FUZZ + '4')
        self.assertEqual(output.count(f"{FALLBACK}a program writes to '{self.work}/log'"), 1)

    def test_a_diverging_snapshot_is_not_the_fault_of_the_program(self):
        (self.work / 'f').touch()
        (self.work / 'f').chmod(0o666)
        self.on_host(': >/host/f; sleep 1; [ ! -s /host/f ]; echo x >/host/f')
        self.assertRegex(self.sh('muster ' + FUZZ + '6'), FALLBACK + '.*a limit of muster')

    def test_shrinking_starts_again_if_only_a_snapshot_fails(self):
        """Three restarts fail. One is enough once two runs have shared a start-up."""
        (self.work / 'f').touch()
        (self.work / 'f').chmod(0o666)
        self.on_host('[ $MUSTER_SEED = 1 ] || exit 7; '  # or the failure rate would reveal it
                     'if [ -e ~/n ]; then read n <~/n; read runs </host/f; '
                     '[ $n -lt 3 -a $runs -lt 2 ] || exit 7; echo $((n + 1)) >~/n; '
                     'else echo 1 >~/n; echo 0 >/host/f; sleep 1.9; read runs </host/f; '
                     'echo $((runs + 1)) >/host/f; fi',
                     timeline=[{'at': at, 'crash': 'n1', 'disk': 'cached', 'for': '10ms'}
                               for at in ('2s', '2.1s', '2.2s')])
        self.assertIn('fails only from a start-up snapshot',
                      self.sh('muster shrink x.yaml -j1 -o small.yaml'))
        self.assertIn('status 7', self.sh('muster run small.yaml', 1))

    def test_a_process_in_vfork_is_reported_once(self):
        spawn = ("import os; os.posix_spawnp('true', ['true'], {}, "
                 "file_actions=[(os.POSIX_SPAWN_OPEN, 0, 'p', os.O_RDONLY, 0)])")
        config = {'run': ['sh', '-c', 'cd; mkfifo p; python3 -Sc "$0" & sleep 1; : >p; sleep 99',
                          spawn]}
        self.write(config, faults=['pause'])
        self.assertEqual(self.sh(f'muster {FUZZ}3').count(FALLBACK + 'a process was starting'), 1)
        self.write(config, '2s', faults=['pause'])
        self.assertGreater(self.matching(FUZZ + '2'), 0)

    def test_a_silent_start_is_reported_with_its_remedy(self):
        for script, fuzz, count in (('', {}, 1), ('', {'from': '0s'}, 0), ('', {'from': '1s'}, 0),
                                    ('sleep 0.1; echo up;', {}, 0)):
            self.write({'run': ['sh', '-c', script + 'sleep 99']},
                       fuzz={'faults': ['pause'], **fuzz})
            self.assertEqual(self.sh(f'muster {FUZZ}2').count('set `from: TIME`'), count)


@pytest.mark.release
class Systems(SnapshotCase):
    """Findings are allowed here: only the hashes matter."""

    def compare(self):
        wanted, matched, first = int(os.environ.get('SNAPSHOT_INPUTS', 200)), 0, 1
        while matched < wanted:
            runs = min(wanted - matched + 2, 50)
            more = self.matching(f'{FUZZ}{runs} --seeds {first}..{first + 99}', None)
            self.assertGreater(more, 0)
            matched, first = matched + more, first + 100
            print(f'{self.id()}: {matched} inputs match', flush=True)

    def test_python(self):
        self.write(PROBE, timeline=[stall('n1', '900ms')])
        self.compare()

    def test_etcd(self):
        config = {'run': ['etcd', '--data-dir=$(MUSTER_STATE)/data', '--election-timeout=500'],
                  'ready': {'output': 'ready to serve client requests'}}
        put = {'at': '600ms', 'every': '300ms', 'count': 3, 'exec': 'n1', 'may_fail': True,
               'run': ['bash', '-c', r'exec 3<>/dev/tcp/127.0.0.1/2379; printf "POST /v3/kv/put '
                       r'HTTP/1.0\r\nContent-Length: 14\r\n\r\n{\"key\":\"YQ==\"}" >&3; cat <&3']}
        self.write(config, '700ms', duration='3s', timeline=[put, stall('n1', '800ms', 'sync')])
        self.compare()

    def test_postgres(self):
        self.sh('PATH=$(ls -d /usr/lib/postgresql/*/bin | tail -n 1); '
                'initdb -U postgres --no-locale --no-sync --wal-segsize=1 data; '
                '/bin/ln -s $PATH bin')
        config = {'run': ['bin/postgres', '-D', 'data', '-k', '/tmp', '--shared_buffers=2MB',
                          '--recovery_init_sync_method=syncfs'],
                  'ready': {'output': 'ready to accept connections'}}
        insert = {'at': '300ms', 'exec': 'n1', 'may_fail': True, 'run': [
            'bin/psql', '-h/tmp', '-Upostgres', '-f', 'x.sql']}
        (self.work / 'x.sql').write_text('create table t (x float); insert into t '
                                         'values (random()) returning x \\watch 0.2')
        self.write(config, duration='3s', timeline=[insert, stall('n1', '800ms', 'sync')])
        self.compare()
