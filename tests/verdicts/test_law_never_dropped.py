# SPDX-License-Identifier: Apache-2.0
"""A campaign that has seen a run fail does not exit with 0, and keeps its input, wherever a limit
or a signal falls. The tests stop the worker at a stage of the judgment, so that they decide where.
"""
import os
import signal
import subprocess
import time
from pathlib import Path

import pytest

pytestmark = [pytest.mark.ci, pytest.mark.realtime]

# A crash does no harm, and the first input has only those. A pause loses the items.
STORE = r'''
    use Time::HiRes qw(time sleep);
    sub mark { open my $log, '>>', '/marks/log'; print $log @_ }
    unless (-e 'started') { mark 'R'; open my $file, '>', 'started' }
    for (;;) {
        my $before = time;
        sleep 0.02;
        if (time - $before > 0.5) { truncate 'items', 0; mark 'L' }
    }
'''
STAGES = {'control': 1, 'repeat': 2, 'shrinking': 4}  # runs that have begun after the failing one


class Campaign:
    def __init__(self, project, *words):
        self.project = project
        project.write('marks/log', '')
        project.write('store.pl', STORE)
        project.write('s.yaml', {
            'version': 2, 'seeds': 2, 'duration': '6s', 'disk': {'model': 'durable'},
            'cluster': {'process': 'command', 'nodes': 1, 'config': {
                'run': ['perl', 'store.pl'],
                'mounts': {'/marks': {'host': str(project.path / 'marks'), 'writable': True}}}},
            'workload': {'write': 'echo $ID >> items', 'read': 'touch items; cat items',
                         'clients': ['n1']},
            'fuzz': {'faults': ['crash', 'pause'], 'from': '1s', 'until': '4s',
                     'length': '1s..2s', 'try_checks': False}})
        self.process = subprocess.Popen(
            [project.program, 'fuzz', '-j1', 's.yaml', *words], cwd=project.path, text=True,
            env=os.environ | {'MUSTER_SNAPSHOTS': 'off'}, stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT)
        self.stopped = []

    def stop_workers_at(self, stage):
        """False if the campaign has ended before that."""
        while self.project.read('marks/log').partition('L')[2].count('R') < STAGES[stage]:
            if self.process.poll() is not None:
                return False
            time.sleep(0.002)
        pid = self.process.pid
        self.stopped = Path(f'/proc/{pid}/task/{pid}/children').read_text().split()
        self.signal_workers(signal.SIGSTOP)
        return True

    def signal_workers(self, number):
        for pid in self.stopped:
            try:
                os.kill(int(pid), number)
            except ProcessLookupError:
                pass

    def saved(self):
        return self.project.glob('findings/**/*.yaml')

    def finish(self):
        self.signal_workers(signal.SIGCONT)
        output = self.process.communicate(timeout=300)[0]
        print(output)
        return self.process.returncode


@pytest.mark.parametrize('stage', STAGES)
def test_a_time_limit_lets_the_judgment_finish(project, stage):
    for limit in 4, 16, 64:  # a busy machine needs longer to get there
        began = time.monotonic()
        campaign = Campaign(project, '--time', f'{limit}s', '--fail-fast')
        if campaign.stop_workers_at(stage):
            break
        campaign.finish()
    time.sleep(max(0, began + limit + 2.5 - time.monotonic()))
    assert campaign.finish() == 1
    assert any('no_lost_items' in path.name for path in campaign.saved())
    assert not project.glob('findings/unshrunk/suspected-*')


@pytest.mark.parametrize('stage, number, words', [
    ('control', signal.SIGINT, ()),
    ('repeat', signal.SIGTERM, ('--shard', '1/1')),
    ('control', signal.SIGKILL, ('--shard', '1/1')),
    ('shrinking', signal.SIGINT, ())])
def test_a_signal_leaves_the_input(project, stage, number, words):
    campaign = Campaign(project, '--runs', '20', *words)
    assert campaign.stop_workers_at(stage)
    deadline = time.monotonic() + 20
    while not campaign.saved() and time.monotonic() < deadline:
        time.sleep(0.02)
    campaign.process.send_signal(number)
    assert campaign.finish() != 0
    assert 'no_lost_items' in project.fails('fuzz', 's.yaml', '--runs', 0, '--merge', 'findings',
                                            '--shrink-time', 0, '-o', 'merged')
