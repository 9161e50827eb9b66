# SPDX-License-Identifier: Apache-2.0
"""Daemons with the test policies on a real Redis."""
import json
import os
import re
import signal
import subprocess
from pathlib import Path

from build_directory import built
from cluster import SHORT_TIMES, Cluster
from live_checks import TOOLS

DAEMON, SIMULATOR = (built('tests/musterd/policy/policy_' + name) for name in ('daemon', 'sim'))
ACTION = '''#!/bin/sh
cd "$(dirname "$0")"
echo $$ >action.pid
echo "$MUSTER_ACTION $MUSTER_SUBJECT" >>actions
while [ -e "hold-$MUSTER_ACTION" ]; do sleep 0.05; done
'''
CONFIG = '''
node: {node}
members: [n1, n2, n3]
bootstrap: true
state: {node}
store: {{host: 127.0.0.1, port: {port}, password: secret}}
health: {{file: {node}.json}}
actions: {{default: [./act]}}
recording: {node}.jsonl
stop_time: 50ms
poll_interval: 200ms
'''
ACTIONS = {'drain': ['drain', 'restart', 'undrain'], 'failover': ['fence', 'promote', 'follow'],
           'faulty': ['poke'], 'rolling': ['restart']}
DRAIN = '''policy: {name: drain, grace: 0s}
cooldowns: {drain: 200ms, restart: 500ms, undrain: 200ms}
'''


def with_places(keys):
    """Unless the keys configure the actions, those of their policy run on the leader."""
    policy = re.search(r'policy: \{name: (\w+)', keys)
    actions = ACTIONS.get(policy and policy[1], ['safe_mode'])
    places = json.dumps(dict.fromkeys(actions, {'runs_on': 'leader'}))
    return keys if 'recovery_actions:' in keys else f'recovery_actions: {places}\n{keys}'


class PolicyCluster(Cluster):
    def __init__(self, folder):
        super().__init__(folder, {**TOOLS, 'musterd': DAEMON},
                         environment={'PATH': built('tools') + ':/usr/bin:/bin'})
        self.path = Path(folder)
        (self.path / 'act').write_text(ACTION)
        (self.path / 'act').chmod(0o755)
        (self.path / 'actions').touch()

    def start(self, keys, *names, program=DAEMON, times=SHORT_TIMES):
        for name in names or self.daemons:
            text = CONFIG.format(node=name, port=self.master.port) + times + with_places(keys)
            Path(self.daemons[name].config).write_text(text)
            self.daemons[name].musterd = program
            self.daemons[name].start()

    def actions(self):
        return (self.path / 'actions').read_text().splitlines()

    def kill_action(self):
        """The one that started last, which must still run."""
        os.kill(int((self.path / 'action.pid').read_text()), signal.SIGKILL)

    def logged(self, event, text=''):
        return [e for e in list(self.events) if e['event'] == event and text in e.get('text', '')]

    def status(self, name, *options):
        return subprocess.run([TOOLS['musterctl'], '--api', self.path / name, 'status', *options],
                              capture_output=True, text=True, check=False).stdout

    def control(self, name, *words):
        """The exit code and output of musterctl."""
        done = subprocess.run([TOOLS['musterctl'], '--api', self.path / name, *words], text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        return done.returncode, done.stdout

    def drained(self):
        """According to the leader; None while there is none, or its state is lost."""
        answer = self.status(self.leader() or 'n1', '--json')
        state = json.loads(answer)['policy']['state'] if answer else None
        if state and not state['lost']:
            return [name for name, fields in state['members'].items() if fields['drained']]

    def stop_and_replay(self):
        assert {daemon.stop() for daemon in self.daemons.values()} == {0}
        recordings = sorted(path for name in self.daemons
                            for path in self.path.glob(f'{name}*.jsonl*'))
        done = replay(SIMULATOR, *recordings)
        assert done.returncode == 0 and done.stdout.count('identical') == len(recordings) >= 3


def replay(program, *paths):
    done = subprocess.run([program, 'replay', *paths], text=True, check=False,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    print(done.stdout)
    return done
