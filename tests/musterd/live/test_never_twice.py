# SPDX-License-Identifier: Apache-2.0
"""Faults at random strike three members whose `while_leading` writes to one file.

Options: [--count N] [--seed N]

Never may two copies of the program run at once. Prints the gaps in which none ran.
"""
import collections
import contextlib
import os
import random
import signal
import subprocess
import time

import pytest

from cluster import Cluster, Redis, Relay, boottime
from live_checks import TOOLS, check, percentile, wait
from written import Written, guard_of

pytestmark = pytest.mark.realtime

LEASE_TTL = 2
PATIENCE = 60
# The writer is a child of a shell, which TERM ends at once. Every second writer ignores TERM.
TIMES = """
lease_ttl: 2s
heartbeat_every: 400ms
stop_timeout: 400ms
restarts: {{pause: 100ms}}
while_leading: [sh, -c, '"{writer}" {file} $((MUSTER_EPOCH % 2 * 60000 + 50)); exit']
"""


def send(pid, number):
    if pid:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, number)


class Faults:
    """Each method does one fault to a member and ends it. guard: its pid, or None."""

    def __init__(self, relays, chance):
        self.relays, self.chance = relays, chance

    def last_a_while(self):
        time.sleep(self.chance.uniform(0.1, 1.5 * LEASE_TTL))

    def kill(self, daemon, _guard):
        daemon.kill()
        self.last_a_while()
        daemon.start()

    def kill_with_guard(self, daemon, guard):
        daemon.pause()  # so that it cannot end the program for the guard
        send(guard, signal.SIGKILL)
        self.kill(daemon, guard)

    def pause(self, daemon, _guard):
        daemon.pause()
        self.last_a_while()
        daemon.resume()

    def pause_with_guard(self, daemon, guard):
        send(guard, signal.SIGSTOP)
        self.pause(daemon, guard)
        send(guard, signal.SIGCONT)

    def cut(self, daemon, _guard):
        self.relays[daemon.name].hold()
        self.last_a_while()
        self.relays[daemon.name].let_through()

    def reload(self, daemon, _guard):
        daemon.set(restarts=f'{{pause: {self.chance.randrange(100, 200)}ms}}',
                   stop_timeout=f'{self.chance.randrange(300, 500)}ms')
        daemon.process.send_signal(signal.SIGHUP)
        time.sleep(self.chance.uniform(0, 0.3))

    def stop(self, daemon, _guard):
        daemon.stop()
        daemon.start()


KINDS = ('kill', 'pause', 'cut', 'reload') * 2 + ('kill_with_guard', 'pause_with_guard', 'stop')


def has_started(cluster, daemon):
    return daemon.lives == sum(e['event'] == 'starting' and e['node'] == daemon.name
                               for e in list(cluster.events))


def strike(cluster, faults, written, count):
    """Returns the gaps in seconds by the kind of fault, and how often each kind struck."""
    kinds = []
    while len(kinds) < count:
        kinds += faults.chance.sample(KINDS, len(KINDS))
    gaps = collections.defaultdict(list)
    for kind in kinds[:count]:
        run, before = written.read(), len(written.runs)
        hits_leader = faults.chance.random() < 0.85
        daemon = cluster.daemons[run.node if hits_leader else f'n{faults.chance.randint(1, 3)}']
        wait(lambda daemon=daemon: has_started(cluster, daemon), PATIENCE)
        getattr(faults, kind)(daemon, guard_of(run.pid, daemon.process.pid))
        # A program that is being stopped writes, too: wait until that must be over.
        if not wait(lambda over=boottime() + 600 * 10**6: written.after(over), PATIENCE):
            check(False, f'the program runs again after {kind} of {daemon.name}')
            break
        runs = written.runs[before - 1:]
        gaps[kind] += [(b.first - a.last) / 1e9 for a, b in zip(runs, runs[1:])]
    return gaps, collections.Counter(kinds[:count])


def print_gaps(gaps, struck):
    rows = {**dict(sorted(gaps.items())), 'all': [g for some in gaps.values() for g in some]}
    print(f'{"fault":18} {"times":>5} {"gaps":>5} {"least":>7} {"p50":>7} {"p99":>7}')
    for kind, some in rows.items():
        times = ''.join(f' {percentile(some, share):6.3f}s' for share in (0, 0.5, 0.99) if some)
        print(f'{kind:18} {struck.get(kind, sum(struck.values())):5} {len(some):5}{times}')


def play(cluster, relays, written, options):
    for daemon in cluster.daemons.values():
        daemon.start()
    if not check(wait(written.read, PATIENCE), 'the program runs on the first leader'):
        return
    print_gaps(*strike(cluster, Faults(relays, random.Random(options.seed)), written,
                       options.count))
    for daemon in cluster.daemons.values():
        wait(lambda daemon=daemon: has_started(cluster, daemon), PATIENCE)
    check([d.stop() for d in cluster.daemons.values()] == [0, 0, 0], 'the members stop in order')
    overlaps, epochs = written.overlaps(), [run.epoch for run in written.runs]
    check(overlaps == 0 and len(epochs) > 1,
          f'{options.count} faults, seed {options.seed}: {len(epochs)} runs, {overlaps} overlap')
    check(epochs == sorted(epochs), f'their epochs never go back, up to {max(epochs)}')
    said = collections.Counter(e['event'] for e in cluster.events)
    check(said['reloaded'] > 0 and said['reload_refused'] == 0, 'every reload was taken')
    recordings = [r for d in cluster.daemons.values() for r in d.recordings]
    differ = [r for r in recordings if subprocess.run(
        [TOOLS['muster'], 'replay', r], capture_output=True, check=False).returncode != 0]
    check(not differ, f'{len(recordings)} recordings replay to the same decisions {differ or ""}')


def test_never_twice(folder, options):
    options.count = options.count or len(KINDS)
    written = Written(os.path.join(folder, 'written'))
    cluster = Cluster(folder, {'musterd': TOOLS['musterd'], 'muster-fence': 'true', 'target': 'x'},
                      store='{}', times=TIMES.format(writer=TOOLS['writer'], file=written.path))
    try:
        cluster.master = Redis(folder, 'master').start()
        relays = {name: Relay(cluster.master.port) for name in cluster.daemons}
        for name, daemon in cluster.daemons.items():
            daemon.set(store=f'{{host: 127.0.0.1, port: {relays[name].port}, password: secret}}',
                       stop_time='100ms')
            cluster.set_health(name)
        play(cluster, relays, written, options)
    finally:
        cluster.close()
