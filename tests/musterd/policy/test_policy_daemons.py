# SPDX-License-Identifier: Apache-2.0
"""Three custom daemons on a real Redis, and their recordings in the custom simulator."""
import json
import signal
import subprocess
from pathlib import Path

import pytest

from build_directory import built
from cluster import SHORT_TIMES, Cluster
from live_checks import TOOLS, wait

pytestmark = [pytest.mark.ci, pytest.mark.realtime, pytest.mark.needs('musterd', 'musterctl')]

DAEMON, SIMULATOR = (built('tests/musterd/policy/policy_' + name) for name in ('daemon', 'sim'))
ACTION = '''#!/bin/sh
cd "$(dirname "$0")"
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
DRAIN = '''policy: {name: drain, grace: 0s}
cooldowns: {drain: 200ms, restart: 500ms, undrain: 200ms}
'''


class PolicyCluster(Cluster):
    def __init__(self, folder):
        super().__init__(folder, {**TOOLS, 'musterd': DAEMON},
                         environment={'PATH': built('tools') + ':/usr/bin:/bin'})
        self.path = Path(folder)
        (self.path / 'act').write_text(ACTION)
        (self.path / 'act').chmod(0o755)
        (self.path / 'actions').touch()

    def start(self, keys, *names, program=DAEMON):
        for name in names or self.daemons:
            text = CONFIG.format(node=name, port=self.master.port) + SHORT_TIMES + keys
            Path(self.daemons[name].config).write_text(text)
            self.daemons[name].musterd = program
            self.daemons[name].start()

    def actions(self):
        return (self.path / 'actions').read_text().splitlines()

    def logged(self, event, text=''):
        return [e for e in list(self.events) if e['event'] == event and text in e.get('text', '')]

    def status(self, name, *options):
        return subprocess.run([TOOLS['musterctl'], '--api', self.path / name, 'status', *options],
                              capture_output=True, text=True, check=False).stdout

    def drained(self):
        """According to the leader; None while there is none, or its state is lost."""
        answer = self.status(self.leader() or 'n1', '--json')
        state = json.loads(answer)['policy']['state'] if answer else None
        if state and not state['lost']:
            return [name for name, fields in state['members'].items() if fields['drained']]

    def stop_and_replay(self):
        assert [daemon.stop() for daemon in self.daemons.values()] == [0, 0, 0]
        recordings = sorted(self.path.glob('n*.jsonl*'))
        done = replay(SIMULATOR, *recordings)
        assert done.returncode == 0 and done.stdout.count('identical') == len(recordings) >= 3


def replay(program, *paths):
    done = subprocess.run([program, 'replay', *paths], text=True, check=False,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    print(done.stdout)
    return done


@pytest.fixture
def cluster(folder):
    """Its member n2 has failed."""
    cluster = PolicyCluster(folder)
    yield cluster
    for hold in cluster.path.glob('hold-*'):
        hold.unlink()
    cluster.close()


def test_state_survives_a_failover_a_restart_and_a_reload(cluster):
    def still_repairs_n2():
        before = cluster.actions().count('restart n2')
        assert wait(lambda: cluster.actions().count('restart n2') > before + 1, 40)
        assert wait(lambda: cluster.drained() == ['n2'])
        assert 'drain n1' not in cluster.actions()

    (cluster.path / 'hold-drain').touch()
    cluster.start(DRAIN)
    assert wait(cluster.actions, 40) == ['drain n2']
    cluster.set_health('n1', failed=1)  # with an empty state, it would come first
    leader = cluster.daemons[wait(cluster.leader)]
    leader.kill()
    (cluster.path / 'hold-drain').unlink()
    leader.start()
    still_repairs_n2()
    assert cluster.actions()[:2] == ['drain n2'] * 2  # the first result was unknown

    for daemon in cluster.daemons.values():
        daemon.kill()
    cluster.master.ask('FLUSHALL')
    cluster.start(DRAIN)
    still_repairs_n2()

    assert wait(lambda: all(map(cluster.status, cluster.daemons)))
    for daemon in cluster.daemons.values():
        daemon.set(policy='{name: drain, grace: 1s}')
        daemon.process.send_signal(signal.SIGHUP)
        assert wait(lambda: cluster.logged('setting_differs', 'the settings under policy'))
    assert wait(lambda: len(cluster.logged('reloaded')) == 3)
    still_repairs_n2()
    assert wait(lambda: 'n2: drained true' in cluster.status(cluster.leader() or 'n1'))
    leader.set(policy='{name: budget}', cooldowns='{}')
    leader.process.send_signal(signal.SIGHUP)
    assert wait(lambda: cluster.logged('reload_refused', 'policy.name'))

    cluster.set_health('n2')
    assert wait(lambda: 'drain n1' in cluster.actions(), 40)
    assert cluster.actions()[cluster.actions().index('drain n1') - 1] == 'undrain n2'
    cluster.stop_and_replay()
    refused = replay(TOOLS['muster'], leader.recordings[0])
    assert refused.returncode != 0 and "no policy 'drain'" in refused.stdout


def test_rolling_upgrade_from_the_stock_daemon(cluster, options):
    cluster.start('', program=options.old_musterd or TOOLS['musterd'])
    assert wait(cluster.actions, 40) == ['safe_mode n2']
    for name, daemon in cluster.daemons.items():
        assert daemon.stop() == 0
        cluster.start(DRAIN, name)
        assert wait(lambda: name == 'n3' or 'DIFFERS at n3' in cluster.status(name), 40)
    assert cluster.logged('setting_differs', 'policy is drain version 0 here and none at n3')
    assert wait(lambda: cluster.drained() == ['n2'], 40)
    assert {'undrain n1', 'undrain n3'} <= set(cluster.actions())  # the state was lost, not empty
    assert wait(lambda: 'DIFFERS' not in cluster.status('n1'))
    cluster.stop_and_replay()


def test_faulty_decisions_are_dropped_logged_and_counted(cluster):
    cluster.start('policy: {name: faulty, mistake: member}\n')
    fault = wait(lambda: cluster.logged('policy_fault', 'does not exist'), 40)[0]
    assert fault['level'] == 'error'
    assert wait(lambda: json.loads(cluster.status(fault['node'], '--json'))['policy']['faults'])
    cluster.stop_and_replay()
    assert not cluster.actions()


@pytest.mark.parametrize('name', ['fixed_leader', 'watcher'])
def test_replaced_part_runs_in_both_programs(cluster, name):
    cluster.start(f'policy: {{name: {name}}}\nthresholds: {{system_failed: true}}\n')
    assert wait(cluster.actions, 40) == ['safe_mode n2']
    assert wait(lambda: all(f'policy    {name}' in cluster.status(n) for n in cluster.daemons))
    assert cluster.master.ask('EXISTS', 'fixed:epoch') == str(int(name == 'fixed_leader'))
    cluster.stop_and_replay()


@pytest.mark.parametrize('actions, keys, code, message', [
    ('{poke: [./act]}', 'policy: {name: faulty}', 0, 'poke'),
    ('{safe_mode: [./act]}', 'policy: {name: faulty}', 65, "'poke' needs a command"),
    ('{default: [./act]}', '', 0, 'policy is not used')])
def test_check_knows_which_actions_need_commands(cluster, actions, keys, code, message):
    daemon = cluster.daemons['n1']
    Path(daemon.config).write_text(CONFIG.format(node='n1', port=cluster.master.port) + keys)
    daemon.set(actions=actions)
    done = subprocess.run([DAEMON, '--config', daemon.config, '--check'], env=cluster.environment,
                          text=True, check=False, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    assert done.returncode == code and message in done.stdout
