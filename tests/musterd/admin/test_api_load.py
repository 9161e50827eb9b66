# SPDX-License-Identifier: Apache-2.0
"""What the API costs, and that its clients do not delay the lease.

Three daemons on a real Redis. First nobody asks, then the leader gets 1,000 requests a second
beside 500 idle connections. The delay of a renewal is read from the leader's log: a lease ends a
fixed time after its renewal was sent. --measure takes the default times and a minute for each
part, and also demands the bound of idle processor time, which is for those times, and that the
machine keeps up with the rate.
"""
import collections
import contextlib
import glob
import os
import re
import selectors
import signal
import sys
import time

import pytest

from api_members import PATIENCE, Trio, check, percentile, wait

pytestmark = [pytest.mark.ci, pytest.mark.realtime]

MEASURE = '--measure' in sys.argv
SECONDS = 60 if MEASURE else 8
RENEW_EVERY = 3 if MEASURE else 1
RATE, IDLE_CONNECTIONS, CLIENTS = 1000, 500, 100
PATHS = ('/leader', '/status', '/members', '/metrics', '/readyz', '/why-not', '/consensus',
         '/livez', '/leader', '/history')


def private_mib(member):
    """What no other process can share. Clean pages are those of the program's files."""
    with open(f'/proc/{member.process.pid}/smaps_rollup', encoding='ascii') as file:
        return int(re.search(r'^Anonymous: +(\d+)', file.read(), re.M)[1]) / 1024


def cpu_seconds(member, thread='*'):
    total = 0
    for path in glob.glob(f'/proc/{member.process.pid}/task/{thread}/schedstat'):
        with open(path, encoding='ascii') as file:
            total += int(file.read().split()[0])
    return total / 1e9


def renewal_delays(leader, first):
    renewals = leader.said('lease_extended')[first:]
    return [float(b['until'][:-1]) - float(a['until'][:-1])
            - RENEW_EVERY * (b['counter'] - a['counter']) for a, b in zip(renewals, renewals[1:])]


class Client:
    """A connection that is kept, with one request at a time."""

    def __init__(self, member):
        self.socket = member.connect(tcp=True)
        self.data, self.due = b'', 0

    def ask(self, path, due):
        self.data, self.due = b'', due
        self.socket.sendall(f'GET {path} HTTP/1.1\r\nHost: localhost\r\n\r\n'.encode())

    def read(self):
        """The status once the answer is whole."""
        more = self.socket.recv(65536)
        if not more:
            raise ConnectionError('the daemon has closed the connection')
        self.data += more
        head, _, body = self.data.partition(b'\r\n\r\n')
        length = re.search(rb'Content-Length: (\d+)', head)
        return int(head[9:12]) if length and len(body) == int(length[1]) else None


def send_requests(member):
    """(status, seconds from when it was due) of each request, and the time that all took."""
    free = [Client(member) for _ in range(CLIENTS)]
    selector = selectors.DefaultSelector()
    for client in free:
        selector.register(client.socket, selectors.EVENT_READ, client)
    began, sent, answers = time.monotonic(), 0, []
    while len(answers) < RATE * SECONDS and time.monotonic() < began + SECONDS + PATIENCE:
        while free and sent < RATE * SECONDS and began + sent / RATE <= time.monotonic():
            free.pop(0).ask(PATHS[sent % len(PATHS)], began + sent / RATE)
            sent += 1
        for key, _ in selector.select(1 / RATE):
            if status := key.data.read():
                answers.append((status, time.monotonic() - key.data.due))
                free.append(key.data)
    return answers, time.monotonic() - began


def check_idle(members):
    before = [cpu_seconds(m) for m in members]
    time.sleep(SECONDS)
    shares = [(cpu_seconds(m) - b) / SECONDS * 100 for m, b in zip(members, before)]
    memory = max(map(private_mib, members))
    check(memory <= 4, f'idle: at most {memory:.1f} MiB of private memory')
    check(max(shares) <= (0.1 if MEASURE else 1),
          f'idle: {shares[0]:.3f} % of a core on the leader, {max(shares[1:]):.3f} % on a follower')


def check_load(leader):
    with contextlib.ExitStack() as stack:
        for _ in range(IDLE_CONNECTIONS):
            stack.enter_context(leader.connect(tcp=True))
        first = len(wait(lambda: leader.said('lease_extended'))) - 1
        cpu, own = cpu_seconds(leader), cpu_seconds(leader, leader.process.pid)
        answers, seconds = send_requests(leader)
        cpu, own = cpu_seconds(leader) - cpu, cpu_seconds(leader, leader.process.pid) - own
        delays, latencies = renewal_delays(leader, first), [a[1] * 1000 for a in answers]
        check(leader.metrics()['muster_api_connections'] > IDLE_CONNECTIONS,
              f'the idle connections are still open: {private_mib(leader):.1f} MiB')
    statuses = dict(collections.Counter(a[0] for a in answers))
    check(statuses == {200: RATE * SECONDS} and (seconds < SECONDS + 1 or not MEASURE),
          f'answers in {seconds:.1f} s: {statuses}, p50 {percentile(latencies, 0.5):.1f} ms, '
          f'p99 {percentile(latencies, 0.99):.1f} ms; {cpu / seconds:.0%} of a core, '
          f"{own / seconds:.1%} on the member's thread")
    check(len(delays) >= SECONDS / RENEW_EVERY - 2 and max(delays) < RENEW_EVERY / 2
          and not leader.said('leader_lost'),
          f'the longest delay of {len(delays)} renewals: {max(delays) * 1000:.1f} ms')


def check_delay_is_seen(leader):
    """The measurement can fail: a leader that stands still renews late."""
    count = len(leader.said('lease_extended'))
    wait(lambda: len(leader.said('lease_extended')) > count, PATIENCE)
    leader.process.send_signal(signal.SIGSTOP)
    time.sleep(RENEW_EVERY + 0.6)
    leader.process.send_signal(signal.SIGCONT)
    delays = wait(lambda: renewal_delays(leader, count), PATIENCE) or [0]
    metrics = leader.metrics()
    check(delays[0] >= 0.6 and metrics['muster_renewal_delay_seconds_count']
          > metrics['muster_renewal_delay_seconds_bucket{le="0.25"}'],
          f'log and metrics show the renewal of a stopped leader {delays[0] * 1000:.0f} ms late')


def test_api_load(folder):
    os.environ['MALLOC_PERTURB_'] = '0'  # filling every allocation would triple the memory
    times = '' if MEASURE else 'lease_ttl: 8s\nrenew_every: 1s\n'
    with Trio(folder, "api: {listen: '127.0.0.1:0', idle_timeout: 1h}\n", times) as trio:
        members = trio.settled()
        check_idle(members)
        members[0].post('/log-level', level='debug')
        check_load(members[0])
        check_delay_is_seen(members[0])
