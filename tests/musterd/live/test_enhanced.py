# SPDX-License-Identifier: Apache-2.0
"""The enhanced orchestrator in the daemon.

Three daemons on a real Redis, with the policies and phases of examples/config: rules, phase
restrictions, verification, the limit of actions an hour; a power fault in the health files,
answered as its policy demands; a phase and a dry run that outlive daemons and leaders. Every
recording replays, policies and phases in it.
"""
import os
import shutil
import subprocess
import time

import pytest

from cluster import Cluster
from live_checks import TOOLS, check, wait

pytestmark = [pytest.mark.ci, pytest.mark.virtual_time]

EXAMPLES = os.path.join(os.path.dirname(os.path.abspath(__file__)), '../../../examples/config')
MORE = """
include: [policies.yaml, phases.yaml]
blast_radius: {share: 100%, min_healthy: 1, min_healthy_share: 10%, clear_after: 0s}
advanced: {verification_delay_seconds: 0.5, max_verification_attempts: 2, max_actions_per_hour: 4}
action_breaker: false
"""


def seen(cluster, event, within=10, **fields):
    """The first such event of the daemons' logs, waited for; None when it does not come."""
    end = time.monotonic() + within
    while time.monotonic() < end:
        for e in list(cluster.events):
            if e['event'] == event and all(str(e.get(k)) == v for k, v in fields.items()):
                return e
        time.sleep(0.02)
    return None


def stop_and_replay(cluster, tools):
    running = [d for d in cluster.daemons.values() if d.process]
    codes = [d.stop() for d in running]
    check(codes == [0] * len(running), f'SIGTERM stops all of them in order: {codes}')
    for name, daemon in cluster.daemons.items():
        replay = subprocess.run([tools['muster'], 'replay', *daemon.recordings],
                                capture_output=True, text=True, timeout=120, check=False)
        check(replay.returncode == 0, f'the recording of {name} replays: '
              f'{replay.stdout.strip()[:100]}{replay.stderr.strip()[:200]}')


def wait_for_leader(cluster):
    return wait(cluster.leader)


def run_rules(folder, tools):
    cluster = Cluster(folder, tools, MORE)
    try:
        config = cluster.daemons['n1'].config
        checked = subprocess.run([tools['musterd'], '--config', config, '--check'],
                                 capture_output=True, text=True, timeout=20, check=False)
        check(checked.returncode == 0, f'musterd --check takes it: {checked.stderr.strip()[:200]}')
        cluster.set_health('n2')
        for daemon in cluster.daemons.values():
            daemon.start()
        check(seen(cluster, 'leader_elected'), 'three daemons elect a leader')
        cluster.set_health('n3', circuit='OPEN', open_seconds=900)
        check(seen(cluster, 'action_skipped', node='n3', result='skipped_phase_restriction'),
              'in LAUNCH an open circuit is not answered by a restart: the phase forbids it')
        cluster.set_health('n3')
        cluster.set_health('n2', failed=3)
        check(seen(cluster, 'action_ended', result='unverified'),
              'safe_mode that does not help is no success: unverified')
        cluster.set_health('n2')
        time.sleep(1)
        before = len(cluster.accepted())
        cluster.set_health('n2', failed=3)
        wait(lambda: len(cluster.accepted()) > before)
        cluster.set_health('n2')
        check(seen(cluster, 'action_ended', result='success'),
              'safe_mode after which the fault is gone is verified: success')
        cluster.set_health('n2', failed=3)
        check(seen(cluster, 'action_skipped', result='skipped_rate_limit', within=20),
              'no more actions start in an hour than advanced.max_actions_per_hour')
        stop_and_replay(cluster, tools)
    finally:
        cluster.close()


def run_orders(folder, tools):
    cluster = Cluster(folder, tools, MORE.replace('max_actions_per_hour: 4',
                                                  'max_actions_per_hour: 60'))
    fault = {'anomaly_type': 'power_fault', 'severity_score': 0.75, 'confidence': 0.9}
    try:
        cluster.set_health('n2')
        for daemon in cluster.daemons.values():
            daemon.start()
        wait_for_leader(cluster)
        for phase in ('DEPLOYMENT', 'NOMINAL_OPS'):
            for daemon in cluster.daemons.values():
                daemon.order(f'phase {phase}')
        check(seen(cluster, 'orders_held', text='NOMINAL_OPS'),
              'what the leader is told of the phase is held by a majority')
        for name in cluster.daemons:
            cluster.set_health(name, anomalies=[fault])
        first = seen(cluster, 'action_started', action='reduce_power_load')
        second = seen(cluster, 'action_started', action='alert_ground')
        check(first and second and first['seen'] < second['seen'],
              'a power fault in the health file: the steps that its policy demands, in their order')
        check(seen(cluster, 'action_ended', action='reduce_power_load', result='unverified'),
              'it stands in the file: the action is no success')
        reports = [e for e in cluster.events if e['event'] == 'anomaly']
        check(len(reports) == 3, f'each member has counted it once: {len(reports)}')
        old = cluster.leader()
        cluster.daemons[old].order('dry_run on')
        check(seen(cluster, 'orders_held', dry_run='1'), 'a dry run is held, too')
        cluster.daemons[old].kill()
        new = wait_for_leader(cluster)
        check(new and seen(cluster, 'orders_kept', node=new, dry_run='1'),
              f'{new} follows {old}, which was killed, and goes on with its dry run')
        for _ in range(10):  # it refuses as a follower until it has caught up
            cluster.daemons[new].order('trigger safe_mode by hand')
            if skipped := seen(cluster, 'action_skipped', 1, node=new, action='safe_mode',
                               result='skipped_dry_run'):
                break
        check(skipped and not seen(cluster, 'action_started', 0.1, action='safe_mode'),
              'it runs nothing')
        cluster.daemons[old].start()
        check(seen(cluster, 'phase', node=old, text='NOMINAL_OPS', **{'from': '0'}),
              f'{old} starts again, in the phase that it was in')
        stop_and_replay(cluster, tools)
    finally:
        cluster.close()


@pytest.mark.parametrize('part', [run_rules, run_orders])
def test_enhanced(folder, part):
    for file in ('policies.yaml', 'phases.yaml'):
        shutil.copy(os.path.join(EXAMPLES, file), folder)
    part(folder, TOOLS)
