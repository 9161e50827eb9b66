# SPDX-License-Identifier: Apache-2.0
"""`while_leading`, `on_change`, their guard and muster-lead, with real processes.

"""
import json
import os
import shutil
import signal
import subprocess

import pytest

from cluster import Redis
from installed_prefix import has_system_guard
from live_checks import TOOLS, check, wait
from written import Written, guard_of, is_gone

pytestmark = [pytest.mark.ci, pytest.mark.realtime]

MUSTERD, LEAD, WRITER = TOOLS['musterd'], TOOLS['muster-lead'], TOOLS['writer']
PATIENCE = 40
ALONE = 'coordinator: {type: local}\n'
IGNORES_TERM = 600000


class Member:
    """A config in a folder of its own, and the processes that were started with it."""
    started = []

    def __init__(self, folder, name, config):
        self.folder = os.path.join(folder, name)
        os.makedirs(self.folder)
        self.config = self.path('member.yaml')
        self.head = f'node: {name}\nstate: state\n'
        self.written = Written(self.path('written'))
        self.process = None
        self.configure(config)

    def configure(self, config):
        with open(self.config, 'w', encoding='utf-8') as file:
            file.write(self.head + config)

    def path(self, name):
        return os.path.join(self.folder, name)

    def start(self, program=MUSTERD, *arguments):
        with open(self.path('log'), 'ab') as log, open(self.path('errors'), 'ab') as errors:
            self.process = subprocess.Popen([program, '--config', self.config, *arguments],
                                            cwd=self.folder, stdout=log, stderr=errors)
        Member.started.append(self.process)
        return self

    def run(self, program, *arguments, text=''):
        return subprocess.run([program, '--config', self.config, *arguments], cwd=self.folder,
                              input=text, capture_output=True, text=True, timeout=PATIENCE,
                              check=False)

    def lines(self, name):
        if not os.path.exists(self.path(name)):
            return []
        with open(self.path(name), encoding='utf-8') as file:
            return file.read().split('\n')[:-1]

    def said(self, event):
        return [e for e in map(json.loads, self.lines('log')) if e['event'] == event]

    def end(self, number=signal.SIGTERM):
        self.process.send_signal(number)
        return self.process.wait(timeout=PATIENCE)


def writing(folder, name, command, more='lease_ttl: 3s\n'):
    """A member of its own cluster whose writer runs, and that run."""
    words = json.dumps(['sh', '-c', command], ensure_ascii=False)
    member = Member(folder, name, f'{ALONE}{more}while_leading: {words}\n').start()
    return member, wait(member.written.read, PATIENCE)


def killed_member(folder):
    member, old = writing(folder, 'killed', f'"{WRITER}" written {IGNORES_TERM}; exit')
    member.end(signal.SIGKILL)
    member.start()
    new = wait(lambda: member.written.read().pid != old.pid and member.written.read(), PATIENCE)
    check(new and new.epoch > old.epoch and is_gone(old.pid) and member.written.overlaps() == 0,
          'a member is killed and leads again at once: its program waits for the end of the old')
    check(member.end() == 0 and is_gone(new.pid), 'a shutdown ends a program that ignores TERM')


def paused_member(folder, name, with_guard):
    member, run = writing(folder, name, f'exec "{WRITER}" written {IGNORES_TERM}',
                          'lease_ttl: 3s\nlog: {level: debug}\n')
    guard = guard_of(run.pid, member.process.pid)
    member.process.send_signal(signal.SIGSTOP)
    if with_guard:
        os.kill(guard, signal.SIGSTOP)
    gone = wait(lambda: is_gone(run.pid), PATIENCE)
    leases = member.said('leader_elected') + member.said('lease_extended')
    late = member.written.read().last / 1e9 - max(float(e['until'][:-1]) for e in leases)
    # On a busy machine the guard is late, and the usual margin of the lease may not cover that.
    check(gone and late < 0.5, f'{name}: the last write is {late:+.3f} s from the end of the lease')
    member.process.send_signal(signal.SIGCONT)
    check(wait(lambda: member.written.read().pid != run.pid, PATIENCE) and
          not member.said('program_failed'), f'{name}: it starts again, and that was no failure')
    member.end()


def killed_guard(folder):
    member, run = writing(folder, 'guard', f'"{WRITER}" written {IGNORES_TERM}; exit')
    guard = guard_of(run.pid, member.process.pid)
    member.process.send_signal(signal.SIGSTOP)
    os.kill(guard, signal.SIGKILL)
    check(wait(lambda: is_gone(run.pid), PATIENCE),
          'the guard is killed while the member stands still: a child of the program dies, too')
    member.process.send_signal(signal.SIGCONT)
    check(wait(lambda: member.said('program_error') and member.written.read().pid != run.pid,
               PATIENCE), 'the member says so, and starts the program again')
    member.end()


def escaping_child(folder):
    member, run = writing(folder, 'escapes',
                          f'setsid -f "{WRITER}" written {IGNORES_TERM}; exec sleep 600')
    if not check(member.end() == 0 and is_gone(run.pid),
                 'a child in a session of its own is ended, too'):
        os.kill(run.pid, signal.SIGKILL)


def reloads(folder):
    more = 'lease_ttl: 15s\n'
    member, run = writing(folder, 'reload', f'exec "{WRITER}" written 0', more)
    member.configure(f'{ALONE}{more}health: {{file: h.json}}\n')
    member.process.send_signal(signal.SIGHUP)
    refused = wait(lambda: member.said('reload_refused'), PATIENCE)
    check(refused and 'while_leading' in refused[0]['text'], 'a reload cannot remove the program')
    member.configure(f'{ALONE}{more}while_leading: [sh, -c, "echo new >new; exec sleep 600"]\n')
    member.process.send_signal(signal.SIGHUP)
    check(wait(lambda: member.said('reloaded'), PATIENCE) and not is_gone(run.pid),
          'a reload with another command leaves the running program alone')
    os.kill(run.pid, signal.SIGKILL)
    check(wait(lambda: member.lines('new'), PATIENCE), 'the next start takes the new command')
    member.end()


def refusals(folder):
    member = Member(folder, 'refused', f'{ALONE}while_leading: [./missing]\n')
    result = member.run(MUSTERD)
    check(result.returncode == 74 and 'missing' in result.stdout, 'a missing program: exit 74')
    result = member.run(MUSTERD, '--check')
    check(result.returncode == 74 and 'missing' in result.stdout, '--check finds it, too')
    member.configure(f'{ALONE}while_leading: [sleep, 600]\n')
    check(member.run(MUSTERD, '--check').returncode == 0, '--check needs no health file')
    if has_system_guard():
        return
    result = member.run(shutil.copy(MUSTERD, member.folder))
    check(result.returncode == 74 and 'muster-guard' in result.stdout, 'a missing guard: exit 74')


def slow_on_change(folder):
    member = Member(folder, 'slow', f'{ALONE}on_change_timeout: 200ms\n'
                                    'on_change: [sleep, 600]\n').start()
    failed = wait(lambda: member.said('on_change_failed'), PATIENCE)
    check(failed and failed[0]['how'] == 'killed' and member.end() == 0,
          'an on_change that hangs is killed, and does not keep the member from stopping')


def lead_alone(folder):
    member = Member(folder, 'lead', ALONE)
    result = member.run(LEAD, '--', 'sh', '-c', 'cat; echo $MUSTER_ROLE $MUSTER_EPOCH; exit 7',
                        text='input\n')
    check((result.returncode, result.stdout, result.stderr) == (7, 'input\nleader 1\n', ''),
          'muster-lead: the program has standard input and output, and gives the exit code')
    check(member.run(LEAD, 'sh', '-c', 'kill -KILL $$').returncode == 137, 'a signal: 128 + N')
    result = member.run(LEAD, '--', './missing')
    check(result.returncode == 127 and 'missing' in result.stderr, 'a missing program: 127')
    check(member.run(LEAD).returncode == 64, 'no program: 64')
    member.start(LEAD, 'sh', '-c', 'trap "exit 9" TERM; echo >up; sleep 600 & wait')
    wait(lambda: member.lines('up'), PATIENCE)
    check(member.end(signal.SIGINT) == 9, 'Ctrl-C stops the program, which gives the exit code')


def in_cluster(folder, redis, cluster, more):
    config = (f'members: [{cluster}1, {cluster}2, {cluster}3]\ncluster: {cluster}\n'
              f'store: {{host: 127.0.0.1, port: {redis.port}, password: secret}}\n'
              f'bootstrap: all\nlease_ttl: 3s\nheartbeat_every: 500ms\n{more}')
    return [Member(folder, f'{cluster}{i}', config) for i in (1, 2, 3)]


def failing_program(folder, redis):
    members = in_cluster(folder, redis, 'f', (
        'restarts: {max: 2, pause: 50ms}\n'
        'while_leading: [sh, -c, "mkdir ../broken && touch broken; test -e broken || sleep 600"]\n'
        'on_change: [sh, -c, "echo $MUSTER_ROLE $MUSTER_EPOCH $MUSTER_LEADER >>told"]\n'))
    for member in members:
        member.start()
    old = wait(lambda: next((m for m in members if m.said('program_failed')), None), PATIENCE)
    new = wait(lambda: next((m for m in members if m is not old and m.said('program_runs')), None),
               PATIENCE)
    delays = [e['delay'] for e in old.said('program_failed')]
    check(new and delays == ['0.05s', '0.1s', '0.2s'] and
          old.said('leader_lost')[0]['reason'] == 'its program kept failing',
          f'a program that keeps failing: pauses of {delays[:2]}, then another member runs it')
    first, second = (m.said('leader_elected')[0] for m in (old, new))
    told = ['follower 0', f'leader {first["epoch"]} {first["node"]}',
            f'follower {first["epoch"]}', f'follower {second["epoch"]} {second["node"]}']
    check(wait(lambda: old.lines('told')[:4] == told, PATIENCE),
          f'on_change was told: {old.lines("told")}')
    new.end()
    check(new.lines('told')[-1] == f'follower {second["epoch"]}', 'also of the loss at a shutdown')
    for member in members:
        member.end()


def lead_in_turn(folder, redis):
    members = in_cluster(folder, redis, 'l', 'authority: store\n')
    for code, member in enumerate(members):
        member.start(LEAD, '--', 'sh', '-c',
                     f'mkdir ../alone || exit 99; sleep 0.3; rmdir ../alone; exit {code}')
    codes = [member.process.wait(timeout=PATIENCE) for member in members]
    check(codes == [0, 1, 2], f'three muster-lead run their programs in turn: exit {codes}')
    waits = in_cluster(folder, redis, 'w', 'log: {level: info}\n')[0].start(LEAD, 'true')
    wait(lambda: waits.lines('errors'), PATIENCE)
    check(waits.end() == 143, 'muster-lead that is stopped before its program ran: 143, not 0')


def test_while_leading(folder):
    redis = Redis(folder, 'redis').start()
    try:
        killed_member(folder)
        paused_member(folder, 'paused', with_guard=False)
        paused_member(folder, 'paused-with-guard', with_guard=True)
        for case in (killed_guard, escaping_child, reloads, refusals, slow_on_change, lead_alone):
            case(folder)
        failing_program(folder, redis)
        lead_in_turn(folder, redis)
    finally:
        for process in Member.started:
            process.kill()
            process.wait()
        redis.kill()
