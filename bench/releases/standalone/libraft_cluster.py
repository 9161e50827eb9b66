# SPDX-License-Identifier: Apache-2.0
"""Controls processes of libraft/reproductions/scripted_replica.c. Each command is one letter."""
import contextlib
import os
import re
import shutil
import signal
import subprocess
from pathlib import Path

from faulty_proxy import Proxy
from reproduction import CallFault, Process, reserve_port, until


class Node:
    """Receives all messages through `inbound`. Elections and snapshots occur only on demand."""

    def __init__(self, cluster, number):
        self.cluster, self.id, self.port = cluster, number, reserve_port()
        self.inbound = Proxy(self.port)
        self.directory = Path(f'n{number}')
        (self.directory / 'data').mkdir(parents=True)

    def start(self):
        self.process = Process(
            self.directory, self.cluster.program, self.id, f'127.0.0.1:{self.port}',
            self.cluster.voters, *(node.inbound.address for node in self.cluster),
            cwd=self.directory,
            env={**os.environ, 'LIBRAFT_TRACE': '1', 'ASAN_OPTIONS': 'verify_asan_link_order=0'})
        until(lambda: self.status('applied') is not None or self.process.ended)

    def restart(self):
        """Also makes the node forget its leader, so that it grants votes."""
        self.process.kill()
        self.process.wait()
        self.start()

    def send(self, command):
        with contextlib.suppress(BrokenPipeError):  # outcome() reports the death
            self.process.stdin.write(f'{command}\n'.encode())

    def status(self, key):
        for line in reversed(self.process.lines):
            if line.startswith('status '):
                return dict(word.split('=') for word in line.split()[1:])[key]
        return None

    def is_leader(self):
        return self.status('role') == 'leader'

    def logs(self, text, times=1):
        """Returns a condition: from now on, the node has logged the text that often."""
        goal = self.process.count(text) + times
        return lambda: self.process.count(text) >= goal

    def inject(self, action, call, pattern):
        return CallFault(action, call, pattern, self.directory)

    def campaign(self):
        self.send('timeout')
        until(self.is_leader)

    def step_down(self):
        self.send('timeout')
        until(lambda: not self.is_leader())

    def append(self, letters, size=8):
        for letter in letters:
            self.send(f'apply {letter} {size}')

    def commit(self, letters, *followers, size=8):
        """Waits until this leader and the given followers have stored and applied the commands."""
        self.append(letters, size)
        until(lambda: all(node.status('applied').endswith(letters) and
                          node.status('stored') == node.status('last')
                          for node in (self, *followers)))

    def assign(self, node, role):
        """Returns whether the change was 'accepted', or else the error."""
        answered = self.logs('assign: ')
        self.send(f'{role} {node.id}')
        until(answered)
        return re.findall('assign: (.*)', '\n'.join(self.process.lines))[-1]

    def snapshot(self):
        done = self.logs('new snapshot')
        self.send('snapshot')
        until(done)

    def outcome(self, count, is_stuck=lambda: False):
        """Describes the node once it has applied `count` commands, is stuck, or has died."""
        until(lambda: self.process.ended or len(self.status('applied')) >= count or is_stuck())
        return self._death() if self.process.ended else f'applied {self.status("applied")}'

    def _death(self):
        log = '\n'.join(self.process.lines)
        if error := re.search(r'AddressSanitizer: (\S+)', log):
            cause, stack = error[1], re.findall(r'#\d+ \S+ in (\w+)', log)
        elif self.process.returncode < 0:
            cause = signal.Signals(-self.process.returncode).name
            stack = subprocess.check_output(
                ['addr2line', '-fe', shutil.which(self.cluster.program)], text=True,
                input='\n'.join(re.findall(r'^scripted-node.*\[(\w+)]', log, re.M))).split()[::2]
        else:
            return self.process.lines[-1]
        return f'{cause} in {" < ".join(stack[1:4])}'  # the first frame is the reporter's


class Cluster(list):
    """Nodes of which the first is the leader, and those after `voters` are standbys."""

    def __init__(self, size=3, voters=3, program='scripted-node'):
        super().__init__(Node(self, number + 1) for number in range(size))
        self.voters, self.program = voters, program
        for node in self:
            node.start()
        if not self[0].is_leader():
            self[0].campaign()

    def leave_behind(self):
        """Cuts off the third node, and commits and compacts 'cdefgh' without it."""
        leader, follower, late = self
        late.inbound.partition()
        leader.commit('cdefgh', follower)
        leader.snapshot()

    def depose(self, uncommitted):
        """Elects the second node, and leaves the first cut off with entries that only it has."""
        old, new, other = self
        for node in self:
            node.inbound.partition()
        last = int(old.status('last')) + len(uncommitted)
        old.append(uncommitted)
        until(lambda: int(old.status('stored')) == last)
        old.step_down()
        for node in new, other:
            node.restart()
            node.inbound.heal()
        new.campaign()

    def elect(self):
        """Lets all nodes time out, and describes the result of up to five elections."""
        gave_up = self[0].logs('stay candidate, start election', 5)
        for node in self:
            node.send('timeout')
        until(lambda: gave_up() or any(map(Node.is_leader, self)))
        if any(map(Node.is_leader, self)):
            return 'a leader is elected'
        refusals = re.findall(r":\d+ +(.*) -> (?:reject|don't grant)",
                              '\n'.join(self[1].process.lines))
        return f'no leader after 5 elections: {refusals[-1]}'
