# SPDX-License-Identifier: Apache-2.0
"""The daemon on a real Redis.

Three daemons with short leases. Leaders are killed, stopped and continued; Redis loses everything,
is replaced by a lagging replica, flushed, made to kick its clients and to stand still. Then the
simulator's properties are judged over the recordings and what the target accepted, and every
recording replays.
"""
import os
import signal
import subprocess
import time

import pytest

from cluster import BOUND, LEASE_TTL, POLL_EVERY, RENEW_EVERY, Cluster, boottime
from live_checks import TOOLS, check, percentile, wait

pytestmark = [pytest.mark.ci, pytest.mark.virtual_time]

SLACK = 0.25  # for the machine: reading a log through a pipe, one core too few
SETTLED = LEASE_TTL + 2 * RENEW_EVERY + 2 * POLL_EVERY + 0.2  # a restarted voter counts again


def wait_for_leader(cluster, within):
    return wait(cluster.leader, within)


def restart(cluster, name):
    """The voter's waiting time counts from when it runs, which takes a while on a busy machine."""
    mark = time.monotonic()
    cluster.daemons[name].start()
    wait(lambda: any(e['node'] == name and e['event'] == 'joined' and e['seen'] > mark
                     for e in list(cluster.events)))
    time.sleep(SETTLED)


def back_after(cluster, what, fault, within=BOUND + SLACK):
    """Does a fault to the cluster; a leader must be there again, and the target be served."""
    mark = time.monotonic()
    fault()
    done = time.monotonic()
    before = len(cluster.accepted())
    end = done + within + 2
    while time.monotonic() < end and not (cluster.leader() and len(cluster.accepted()) > before):
        time.sleep(0.02)
    leader, served = cluster.leader(), len(cluster.accepted()) > before
    check(leader and served, f'{what}: {leader or "nobody"} leads and the target is served '
          f'{time.monotonic() - mark:.2f} s later')
    time.sleep(SETTLED)


def kill_leaders(cluster, kills):
    times, missed = [], 0
    for _ in range(kills):
        victim = wait_for_leader(cluster, BOUND + SLACK)
        if not victim:
            missed += 1
            continue
        mark = time.monotonic()
        cluster.daemons[victim].kill()
        took = cluster.elected_since(mark, BOUND + SLACK, other_than=victim)
        missed += took is None
        times.append(took if took is not None else BOUND + SLACK)
        restart(cluster, victim)
    check(missed == 0 and times and max(times) <= BOUND,
          f'leader killed {kills} times, another within {BOUND:.2f} s each time: '
          f'p50 {percentile(times, 0.5):.3f} s, p99 {percentile(times, 0.99):.3f} s')


def stop_and_continue(cluster):
    victim = wait_for_leader(cluster, BOUND + SLACK)
    if not check(victim, 'somebody leads before it is stopped'):
        return
    daemon = cluster.daemons[victim]
    mark = time.monotonic()
    daemon.pause()
    took = cluster.elected_since(mark, LEASE_TTL + BOUND, other_than=victim)
    time.sleep(1)
    daemon.resume()
    lost = wait(lambda: any(e['node'] == victim and e['event'] == 'leader_lost' and e['seen'] > mark
                            for e in list(cluster.events)))
    check(took is not None,
          f'leader stopped past its lease: another leads after {took or 0:.2f} s')
    check(lost, 'the stopped leader says that it has lost its lease when it goes on')
    time.sleep(SETTLED)


def lagging_replica(cluster):
    """The replica stands still, misses the newest writes, and is promoted."""
    cluster.replica.signal(signal.SIGSTOP)
    time.sleep(2 * RENEW_EVERY)
    cluster.master.kill()
    cluster.replica.signal(signal.SIGCONT)
    cluster.replica.ask('REPLICAOF', 'NO', 'ONE')
    cluster.relay.lead_to(cluster.replica.port)
    cluster.master, cluster.replica = cluster.replica, cluster.master
    cluster.master.options = ()  # it follows nobody any more, also after a restart


def restart_empty(cluster):
    cluster.master.kill()
    cluster.master.start()
    cluster.relay.lead_to(cluster.master.port)


def store_faults(cluster):
    back_after(cluster, 'FLUSHALL', lambda: cluster.master.ask('FLUSHALL'))
    back_after(cluster, 'CLIENT KILL',
               lambda: cluster.master.ask('CLIENT', 'KILL', 'TYPE', 'normal'))
    back_after(cluster, 'CLIENT PAUSE 2000',
               lambda: (cluster.master.ask('CLIENT', 'PAUSE', '2000', 'ALL'), time.sleep(2)))
    back_after(cluster, 'lagging replica promoted', lambda: lagging_replica(cluster))
    back_after(cluster, 'Redis restarted empty', lambda: restart_empty(cluster))
    back_after(cluster, 'SCRIPT FLUSH', lambda: cluster.master.ask('SCRIPT', 'FLUSH'))


def hand_over(cluster):
    victim = wait_for_leader(cluster, BOUND + SLACK)
    if not check(victim, 'somebody leads before the hand-over'):
        return
    mark = time.monotonic()
    code = cluster.daemons[victim].stop()
    took = cluster.elected_since(mark, BOUND, other_than=victim)
    check(code == 0 and took is not None and took < RENEW_EVERY + POLL_EVERY + SLACK,
          f'SIGTERM to the leader: exit {code}, another leads after {took or -1:.3f} s')
    restart(cluster, victim)


def ask_judge(cluster, tools, recordings, target):
    return subprocess.run(
        [tools['judge'], *recordings, '--target', target,
         '--events', os.path.join(cluster.folder, 'events')],
        capture_output=True, text=True, timeout=120, check=False)


def judge(cluster, tools):
    recordings = [r for d in cluster.daemons.values() for r in d.recordings]
    target = os.path.join(cluster.folder, 'target.log')
    result = ask_judge(cluster, tools, recordings, target)
    print(result.stdout, end='')
    check(result.returncode == 0, f'properties over {len(recordings)} recordings and the target: '
          f'exit {result.returncode} {result.stderr.strip()[:300]}')
    with open(target, encoding='utf-8') as file:
        lines = file.readlines()
    with open(target + '.stale', 'w', encoding='utf-8') as file:
        # What a target without a fence would have taken: the first effect, once more, at the end.
        file.writelines(lines + [str(boottime()) + lines[0][lines[0].index(' '):]])
    fired = ask_judge(cluster, tools, recordings, target + '.stale')
    check(fired.returncode == 1 and 'no_stale_effect' in fired.stdout,
          f'an effect of an old epoch would have been seen: exit {fired.returncode}')
    result = subprocess.run([tools['muster'], 'replay', *recordings], capture_output=True,
                            text=True, timeout=300, check=False)
    check(result.returncode == 0, f'every recording replays: exit {result.returncode} '
          + '\n'.join(line for line in result.stdout.splitlines()
                      if not line.startswith(('identical', 'truncated')))[:600])
    return recordings


def change_one_input(recordings, tools, folder):
    """A renewal whose answer is not what it was ends the lease: that is the first difference."""
    for path in sorted(recordings, key=os.path.getsize, reverse=True):
        with open(path, encoding='utf-8') as file:
            lines = file.readlines()
        renewals = [i for i, line in enumerate(lines) if '"k":"in.reply"' in line and
                    '"data":"H ' in line]
        if renewals:
            break
    lines[renewals[-1]] = lines[renewals[-1]].replace('"H ', '"X ', 1)
    changed = os.path.join(folder, 'changed.jsonl')
    with open(changed, 'w', encoding='utf-8') as file:
        file.writelines(lines)
    result = subprocess.run([tools['muster'], 'replay', changed], capture_output=True, text=True,
                            timeout=120, check=False)
    check(result.returncode == 3 and 'DIVERGED' in result.stdout,
          f'a changed input is found: exit {result.returncode}, '
          + ' '.join(result.stdout.split()[2:6]))


@pytest.mark.parametrize('kills', [3, pytest.param(20, marks=pytest.mark.slow)])
def test_real_redis(folder, kills):
    cluster = Cluster(folder, TOOLS)
    try:
        for daemon in cluster.daemons.values():
            daemon.start()
        if not check(wait_for_leader(cluster, LEASE_TTL + BOUND + 3),
                     'three daemons elect a leader'):
            return
        time.sleep(SETTLED)
        kill_leaders(cluster, kills)
        stop_and_continue(cluster)
        store_faults(cluster)
        hand_over(cluster)
        codes = [d.stop() for d in cluster.daemons.values()]
        check(codes == [0, 0, 0], f'SIGTERM stops all of them in order: {codes}')
        epochs = [e for e, _, _ in cluster.accepted()]
        check(len(epochs) > kills and epochs == sorted(epochs),
              f'epochs at the target never decrease: {len(epochs)} effects, '
              f'{len(set(epochs))} epochs')
        pairs = [p[1:] for p in cluster.accepted()]
        check(len(pairs) == len(set(pairs)), 'no attempt of an intent was begun twice')
        check(os.path.getsize(os.path.join(folder, 'stderr')) == 0,
              'the daemons had nothing to say on standard error')
        recordings = judge(cluster, TOOLS)
        change_one_input(recordings, TOOLS, folder)
    finally:
        cluster.close()
