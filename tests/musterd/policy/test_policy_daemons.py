# SPDX-License-Identifier: Apache-2.0
"""Three custom daemons on a real Redis, and their recordings in the custom simulator."""
import json
import signal
import subprocess
from pathlib import Path

import pytest

from live_checks import TOOLS, wait
from policy_cluster import CONFIG, DAEMON, DRAIN, PolicyCluster, replay, with_places

pytestmark = [pytest.mark.ci, pytest.mark.realtime, pytest.mark.needs('musterd', 'musterctl')]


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
    leader.set(policy='{name: budget}', cooldowns='{}',
               recovery_actions='{reboot: {runs_on: leader}, page: {runs_on: leader}}')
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


def test_an_operator_steers_the_policy(cluster):
    def answers(words, code, text):
        """A busy machine can depose the leader at any time."""
        def ask():
            answer = cluster.control(wait(cluster.leader, 40), *words.split())
            return 'lead' not in answer[1] and answer
        answer = wait(ask, 40)
        assert answer[0] == code and text in answer[1]

    cluster.start('policy: {name: rolling, soak: 0s}\ncooldowns: {restart: 100ms}\n'
                  'labels: {n1: {zone: a}, n2: {zone: b}, n3: {zone: a}}\n')
    answers('request restart n2 new kernel', 0, "accepted 'restart n2 new kernel'")
    assert wait(cluster.actions, 40) == ['restart n2']
    answers('request restart n1', 1, 'another zone is restarting')
    answers('request restart n9', 1, 'no member has that name')
    answers('tell strat', 1, 'it takes start, abort, skip')
    answers('tell start n1', 1, 'it takes no member or text')
    answers('tell skip n1', 1, 'has not accepted it')
    answers('trigger restart', 1, '`request` in place of `trigger`')
    follower = next(name for name in cluster.daemons if name != cluster.leader())
    assert 'lead' in cluster.control(follower, 'tell', 'abort')[1]
    cluster.daemons[follower].order('tell abort by the FIFO')
    assert wait(lambda: cluster.logged('policy_refused', 'abort by the FIFO'))

    for daemon in cluster.daemons.values():
        daemon.set(labels='{n1: {zone: b}, n2: {zone: b}, n3: {zone: a}}')
        assert cluster.control(daemon.name, 'reload')[0] == 0
        assert wait(lambda: cluster.logged('setting_differs', 'labels differ'))
    answers('request restart n1', 0, 'accepted')
    cluster.stop_and_replay()


def test_status_shows_the_numbers_and_the_log_names_a_bad_one(cluster):
    for name, position in ('n1', 2**53 - 1), ('n2', 0.5), ('n3', '7'):
        (cluster.path / f'{name}.json').write_text(json.dumps(
            {'status': 'UP', 'numbers': {'position': position, 'writable': 0, 'other': 1}}))
    cluster.start('policy: {name: failover}\n')
    for line in (f'n1: position {2**53 - 1}', 'n2: position unknown', 'n3: position 7'):
        assert wait(lambda: line + ', writable 0' in cluster.status('n1'), 40)
    assert cluster.logged('health_unknown', 'numbers.position is 0.5, not a whole number')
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
    ('{poke: [./act]}', 'policy: {name: faulty}\nrecovery_actions: {poke: {}}', 65,
     "'poke' can run for another member"),
    ('{default: [./act]}', '', 0, 'policy is not used')])
def test_check_knows_which_actions_need_commands(cluster, actions, keys, code, message):
    daemon = cluster.daemons['n1']
    Path(daemon.config).write_text(CONFIG.format(node='n1', port=cluster.master.port) +
                                   with_places(keys))
    daemon.set(actions=actions)
    done = subprocess.run([DAEMON, '--config', daemon.config, '--check'], env=cluster.environment,
                          text=True, check=False, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    assert done.returncode == code and message in done.stdout


@pytest.mark.parametrize('policy, numbers, warning', [
    ('failover', {'postion': 1}, 'numbers.position, which is missing, and ignores numbers.postion'),
    ('failover', {'position': 1, 'writable': 0, 'streaming': 1, 'commits': 1, 'paused': 0,
                  'load': 3}, None),
    ('failover', {}, None),
    ('rolling', {}, 'zone: the policy reads it')])
def test_check_names_what_the_policy_will_miss(cluster, policy, numbers, warning):
    config = Path(cluster.daemons['n1'].config)
    config.write_text(CONFIG.format(node='n1', port=cluster.master.port) +
                      with_places(f'policy: {{name: {policy}}}\n'))
    (config.parent / 'n1.json').write_text(json.dumps({'status': 'UP', 'numbers': numbers}))
    output = subprocess.check_output([DAEMON, '--config', config, '--check'], text=True,
                                     env=cluster.environment)
    assert warning in output if warning else 'the policy reads' not in output
