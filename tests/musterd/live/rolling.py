# SPDX-License-Identifier: Apache-2.0
"""Three daemons whose members are restarted one by one, with another lease_ttl or version."""
import json
import os
import subprocess
import time

from cluster import Cluster, Relay
from live_checks import wait

TIMES = """
lease_ttl: {lease_ttl}s
renew_deadline: {renew_deadline}s
renew_every: 400ms
request_timeout: 400ms
poll_every: 200ms
heartbeat_every: 400ms
vote_ttl: 2500ms
health_ttl: 5s
"""
RENEW_EVERY = 0.4
FAULTS = ('stopped with SIGSTOP', 'cut off', 'killed')
SLACK = 2.0  # for the machine: one core too few


def lease_times(lease_ttl):
    """A leader that hears nothing goes on for as long as it may."""
    return {'lease_ttl': lease_ttl, 'renew_deadline': 0.75 * lease_ttl}


class RollingCluster(Cluster):
    """Each member has a relay of its own to Redis, so that it can be cut off."""

    def __init__(self, folder, tools, lease_ttl, times=TIMES, renew_every=RENEW_EVERY):
        super().__init__(folder, tools, times=times.format(**lease_times(lease_ttl)))
        self.longest = lease_ttl  # that a voter may have to wait for
        self.renew_every = renew_every
        for daemon in self.daemons.values():
            daemon.relay = Relay(self.master.port)
            daemon.set(store=f'{{host: 127.0.0.1, port: {daemon.relay.port}, password: secret}}')

    def bound(self):
        """Seconds within which somebody leads again after a fault; a voter may have just begun."""
        return 2 * self.longest + 2 * self.renew_every + SLACK

    def said(self, event, node, since=0.0, text=''):
        return next((e for e in list(self.events) if e['event'] == event and e['node'] == node
                     and e['seen'] > since and text in e.get('text', '')), None)

    def ctl(self, names, *words, musterctl=None):
        """Run musterctl against these members, as in 'n1,n2'; its exit code and output."""
        api = ','.join(os.path.join(self.folder, name) for name in names.split(','))
        done = subprocess.run([musterctl or self.tools['musterctl'], '--api', api, *words],
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                              timeout=90, check=False)
        return done.returncode, done.stdout

    def recovery(self, name):
        """The part of a member's status that has its phase, dry run and pause."""
        code, text = self.ctl(name, 'status', '--json')
        assert code == 0, text
        return json.loads(text)['recovery']

    def wait_for_leader(self):
        return wait(self.leader, self.bound())

    def set_lease(self, name, lease_ttl):
        """It counts from the member's next start."""
        self.daemons[name].set(**{key: f'{t}s' for key, t in lease_times(lease_ttl).items()})
        self.longest = max(self.longest, lease_ttl)

    def restart(self, name, musterd=None, lease_ttl=None):
        """Stop a member in order, if it runs, and start it so; whether it takes part again."""
        daemon = self.daemons[name]
        if daemon.process and daemon.stop() != 0:
            return False
        daemon.musterd = musterd or daemon.musterd
        if lease_ttl:
            self.set_lease(name, lease_ttl)
        mark = time.monotonic()
        daemon.start()
        return wait(lambda: self.said('joined', name, mark), self.bound()) is not None

    def make_leader(self, name, within=None):
        """Have the leader hand over to this member, once it can; whether it leads then."""
        end = time.monotonic() + (within or 2 * self.bound())
        while time.monotonic() < end and self.leader() != name:
            if leader := self.leader():
                self.daemons[leader].order(f'switchover {name}')
            wait(lambda: self.leader() == name, 3 * self.renew_every)
        return self.leader() == name

    def strike(self, name, fault):
        """One of FAULTS happens to the leader, and Redis loses its record."""
        daemon = self.daemons[name]
        if fault == 'killed':
            daemon.kill()
        elif fault == 'cut off':
            daemon.relay.hold()
        else:
            daemon.pause()
        self.master.ask('DEL', '{muster:live}:leader')

    def recover(self, name, fault):
        daemon = self.daemons[name]
        if fault == 'killed':
            self.restart(name)
        elif fault == 'cut off':
            daemon.relay.let_through()
        else:
            daemon.resume()
