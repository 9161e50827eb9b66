# SPDX-License-Identifier: Apache-2.0
"""The numbers that a policy gets from a probe by command."""
import signal
import subprocess
import time
from pathlib import Path

import pytest

from build_directory import built
from live_checks import TOOLS, wait
from policy_cluster import DAEMON

pytestmark = [pytest.mark.ci, pytest.mark.realtime, pytest.mark.needs('musterd', 'musterctl')]

PATIENCE = 40
CONFIG = '''
node: n1
coordinator: {type: local}
state: n1
policy: {name: sentry}
labels: {n1: {zone: a}}
actions: {default: ['true']}
health: {command: [sh, -c, '. "$0"', PROBE], KEYS}
'''
ENVIRONMENT = {'PATH': built('tools') + ':/usr/bin:/bin'}


class Member:
    def __init__(self, folder):
        self.path, self.process = Path(folder), None

    def set_probe(self, script):
        (self.path / 'new').write_text(script + '\n')
        (self.path / 'new').rename(self.path / 'probe')

    def command(self, keys):
        text = CONFIG.replace('PROBE', str(self.path / 'probe')).replace('KEYS', keys)
        (self.path / 'n1.yaml').write_text(text)
        return [DAEMON, '--config', self.path / 'n1.yaml']

    def start(self, keys):
        with open(self.path / 'log', 'wb') as log:
            self.process = subprocess.Popen(self.command(keys), env=ENVIRONMENT, stdout=log,
                                            stderr=log)

    def ask(self):
        return subprocess.run([TOOLS['musterctl'], '--api', self.path / 'n1', 'tell', 'ask', 'n1'],
                              text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              check=False).stdout

    def has(self, position):
        return wait(lambda: f'position {position}' in self.ask(), PATIENCE)


@pytest.fixture
def member(folder):
    member = Member(folder)
    yield member
    if member.process:
        member.process.kill()
        member.process.wait()


def report(position, more=''):
    return f'''echo '{{{more}"numbers": {{"position": {position}}}}}\''''


def test_a_failed_probe_drops_the_numbers_at_once(member):
    member.set_probe(report(400, '"status": "UP", '))
    member.start('interval: 100ms, timeout: 1h, failure_threshold: 1000')
    assert member.has(400)
    for position, failure in enumerate(('exit 1', report(7) + '; exit 1', report(''))):
        member.set_probe(failure)
        assert member.has('unknown')
        member.set_probe(report(position))
        assert member.has(position)


def test_a_broken_report_leaves_the_verdict_to_the_exit_status(member):
    member.set_probe(report(400))
    member.start('interval: 100ms, timeout: 1h, failure_threshold: 1')
    assert member.has(400)
    member.set_probe(report('', '"status": "DOWN", '))
    assert member.has('unknown')
    log = member.path / 'log'
    assert wait(lambda: 'its numbers are unknown' in log.read_text(), PATIENCE)
    assert 'probe_failed' not in log.read_text()
    member.set_probe(report(1, '"status": "DOWN", '))
    assert wait(lambda: 'probe_failed' in log.read_text(), PATIENCE)


def test_numbers_from_before_a_stall_are_unknown(member):
    member.set_probe(report(400))
    member.start('interval: 500ms, timeout: 1s, failure_threshold: 1000')
    assert member.has(400)
    member.set_probe(f'touch {member.path}/hangs; sleep 600')
    assert wait((member.path / 'hangs').exists, PATIENCE)
    member.process.send_signal(signal.SIGSTOP)
    time.sleep(1.6)
    member.process.send_signal(signal.SIGCONT)
    assert 'position 400' not in member.ask() and member.has('unknown')


@pytest.mark.parametrize('script, complaint', [
    (report(1), None),
    (report(1, '"status": "DOWN", '), 'reports a failure'),
    (report(1) + '; exit 3', 'exit status 3'),
    (report(''), 'cannot be read, so its numbers are unknown'),
    (report(0.5), 'numbers.position is 0.5'),
    ('''echo '{"numbers": {"postion": 1}}\'''', 'ignores numbers.postion'),
    (report(1) + '; sleep 600', 'timed out'),
    ('yes', 'timed out'),
    # Without `numbers`, only the exit status counts.
    ('''echo '{"status": "DOWN", "of": {"numbers": 1}}\'''', None),
    ("echo '{'", None),
    ('''echo '{"table": "users"}'; echo '{"table": "numbers"}\'''', None),
    ('head -c 3000000 /dev/zero', None),
])
def test_what_the_output_means(member, script, complaint):
    member.set_probe(script)
    timeout = '300ms' if complaint == 'timed out' else '30s'
    done = subprocess.run([*member.command(f'timeout: {timeout}'), '--check'], env=ENVIRONMENT,
                          text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    assert complaint in done.stdout if complaint else done.returncode == 0, done.stdout
