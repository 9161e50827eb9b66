# SPDX-License-Identifier: Apache-2.0
"""A client names the member of a message explicitly, so no sentence names one by accident."""
import json
import subprocess

import pytest

from build_directory import built
from live_checks import TOOLS, wait
from policy_cluster import DAEMON

pytestmark = [pytest.mark.ci, pytest.mark.realtime, pytest.mark.needs('musterd', 'musterctl')]

CONFIG = '''
node: n1
coordinator: {type: local}
state: n1
policy: {name: roster}
actions: {default: ['true']}
health: {command: ['true']}
'''
REACHED = 'done'


def control(state, *words):
    return subprocess.run([TOOLS['musterctl'], '--api', state, 'tell', *words], text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False).stdout


@pytest.fixture(scope='module')
def state(tmp_path_factory):
    path = tmp_path_factory.mktemp('tell')
    (path / 'n1.yaml').write_text(CONFIG)
    with subprocess.Popen([DAEMON, '--config', path / 'n1.yaml'], stderr=subprocess.DEVNULL,
                          env={'PATH': built('tools') + ':/usr/bin:/bin'}) as daemon:
        wait(lambda: REACHED in control(path / 'n1', 'rejoin', 'n1'), 40)
        yield path / 'n1'
        daemon.kill()


@pytest.mark.parametrize('body, answer', [
    ({'message': 'retire', 'member': 'n1', 'text': 'bad disk'}, REACHED),
    ({'message': 'retire', 'member': 'n9', 'text': 'bad disk'}, 'no member'),
    ({'message': 'rejoin', 'text': 'n1'}, 'needs a member'),
    ({'message': 'retire', 'text': 'n1 takes over'}, 'needs a member'),
    ({'message': 'retire', 'member': None, 'text': 'n1'}, 'needs a member')])
def test_bodies(state, body, answer):
    assert answer in subprocess.check_output(
        ['curl', '-s', '--noproxy', '*', '--unix-socket', state / 'api.sock', 'localhost/tell',
         '-d', json.dumps(body)], text=True)


@pytest.mark.parametrize('operands', [['n1', 'bad', 'disk'], ['n1', 'bad disk'], ['n1 bad disk'],
                                      [' n1 bad', 'disk']])
def test_operands(state, operands):
    output = control(state, 'retire', *operands)
    assert 'retire n1 bad disk' in output and REACHED in output
