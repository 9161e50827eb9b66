# SPDX-License-Identifier: Apache-2.0
"""No descendant outlives its lease or timeout.

Every case runs without a cgroup, and again in a delegated one if the test may create it.
"""
import contextlib
import os
import pathlib
import signal
import tempfile

import pytest

from one_daemon import HEALTHY, Daemon, write_health
from live_checks import TOOLS, check, wait
from written import is_gone, status

pytestmark = [pytest.mark.ci, pytest.mark.realtime]

MUSTERD = TOOLS['musterd']
PATIENCE = 30
ALL = ('group', 'timeout', 'session')
# A worker notes TERM and carries on. Its output is discarded, or SIGPIPE could end it.
WORKER = """exec >/dev/null 2>&1
trap ': >$1.term' TERM
echo $$ >$1.new; mv $1.new $1.pid
for i in 1 2 3 4 5 6 7 8 9 10 11 12; do sleep 10 & wait $!; done
"""
# The first run closes what it has inherited and starts three workers. Later runs look for them.
JOB = """cd "$(dirname "$0")"
if ! mkdir once; then
    for pid in $(cat *.pid); do grep -s ') [^ZX]' /proc/$pid/stat; done >found
    mv found overlap; exit
fi
for fd in $(seq 3 64); do eval "exec $fd>&-"; done
echo $PPID >reaper
sh worker group &
timeout 100 sh worker timeout &
setsid -f sh worker session
until [ -e group.pid -a -e timeout.pid -a -e session.pid ]; do sleep 0.02; done
[ "$1" = exits ] || wait
"""
PROGRAM = 'while_leading: [bash, JOB]\nstop_timeout: 1s\nrestarts: {pause: 10ms}\n'
ACTION = ('actions: {default: [bash, JOB, %s]}\nstop_time: 2s\n'
          'recovery_actions: {safe_mode: {timeout: %s}}\n')


class Run:
    """A daemon whose command has started its workers."""

    def __init__(self, folder, cgroup, config):
        self.folder, self.cgroup = pathlib.Path(folder), cgroup
        enter = f'echo 0 >"{cgroup}/cgroup.procs"\n' if cgroup else ''
        for name, text in (('worker', WORKER), ('job', JOB),
                           ('start', f'#!/bin/sh -e\n{enter}exec "{MUSTERD}" "$@"\n')):
            (self.folder / name).write_text(text)
        (self.folder / 'start').chmod(0o700)
        write_health(folder, HEALTHY)
        self.daemon = Daemon(f'{folder}/start', folder,
                             'node: n1\nstate: state\ncoordinator: {type: local}\nlease_ttl: 60s\n'
                             'health: {file: health.json}\n'
                             + config.replace('JOB', f'"{folder}/job"'))
        if config.startswith('actions'):
            wait(self.trigger, PATIENCE)
        self.pids = {name: int(self.read(f'{name}.pid')) for name in ALL}

    def trigger(self):
        if self.daemon.said('leader_elected'):
            self.daemon.tell('trigger safe_mode')
        return self.daemon.wait_for('action_started', within=0.3)

    def read(self, name):
        wait((self.folder / name).exists, PATIENCE)
        return (self.folder / name).read_text()

    def alive(self):
        return [name for name, pid in self.pids.items() if not is_gone(pid)]

    def was_stopped(self):
        return not self.alive() and all((self.folder / f'{name}.term').exists() for name in ALL)

    def kill(self, *names):
        """At one instant: none of them acts on the death of another."""
        reaper = int(self.read('reaper'))
        pids = {'daemon': self.daemon.process.pid, 'guard': status(reaper)[2], 'reaper': reaper}
        for number in (signal.SIGSTOP, signal.SIGKILL):
            for name in names:
                os.kill(pids[name], number)

    def ended(self, event):
        self.daemon.wait_for(event, within=PATIENCE)
        return next(e for e in self.daemon.lines() if e['event'] == event)

    def close(self):
        for name in self.alive():
            with contextlib.suppress(ProcessLookupError):
                os.killpg(os.getpgid(self.pids[name]), signal.SIGKILL)
        self.daemon.stop()


def shutdown_stops_all(run):
    return run.daemon.stop(PATIENCE) == 0 and run.was_stopped()


def restart_waits_after_killing(run, *names):
    run.kill(*names)
    return run.read('overlap') == '' and run.was_stopped() and run.daemon.said('program_error')


def all_stop_after_killing(run, *names):
    run.kill(*names)
    return wait(run.was_stopped, PATIENCE)


def daemon_kills_what_both_guards_leave(run):
    """Without a cgroup, the daemon finds another session only until the kernel reparents it."""
    run.kill('reaper', 'guard')
    may_survive = set() if run.cgroup else {'session'}
    return run.ended('program_ended') and set(run.alive()) <= may_survive


def kernel_kills_the_group_if_all_die(run):
    run.kill('reaper', 'guard', 'daemon')
    return wait(lambda: run.alive() == ['timeout', 'session'], PATIENCE)


def action_is_gone_when_it_times_out(run):
    return 'timed_out' in run.ended('action_not_done')['text'] and run.was_stopped()


def detached_processes_survive_an_action(run):
    return (run.ended('action_ended')['result'] == 'success' and run.daemon.stop() == 0
            and run.alive() == ['timeout', 'session'] and run.read('group.term') == ''
            and not (run.cgroup and list(run.cgroup.glob('muster-*'))))


def hook_is_gone_when_it_times_out(run):
    return run.ended('on_change_failed')['how'] == 'killed' and run.was_stopped()


def all_survive_a_hook_that_exits(run):
    return run.read('overlap') and run.daemon.stop() == 0 and run.alive() == list(ALL)


CASES = (
    (PROGRAM, shutdown_stops_all),
    (PROGRAM, restart_waits_after_killing, 'guard'),
    (PROGRAM, restart_waits_after_killing, 'reaper'),
    (PROGRAM, all_stop_after_killing, 'guard', 'daemon'),
    (PROGRAM, all_stop_after_killing, 'reaper', 'daemon'),
    (PROGRAM, daemon_kills_what_both_guards_leave),
    (ACTION % ('waits', '3s'), action_is_gone_when_it_times_out),
    (ACTION % ('waits', '4s'), all_stop_after_killing, 'daemon'),
    (ACTION % ('exits', '60s'), detached_processes_survive_an_action),
    ('on_change: [bash, JOB]\non_change_timeout: 3s\n', hook_is_gone_when_it_times_out),
    ('on_change: [bash, JOB, exits]\n', all_survive_a_hook_that_exits),
    (PROGRAM, kernel_kills_the_group_if_all_die),  # last, because it leaves its cgroup behind
)


def run_cases(cgroup):
    for config, case, *names in CASES:
        with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder, \
                contextlib.closing(Run(folder, cgroup, config)) as run:
            check(case(run, *names), ' '.join(['cgroup:' if cgroup else 'subreaper:',
                                               case.__name__.replace('_', ' '), *names]))


def remove_cgroup(path):
    with contextlib.suppress(OSError):
        (path / 'cgroup.kill').write_text('1')
    wait(lambda: 'populated 0' in (path / 'cgroup.events').read_text())
    for one in (*path.glob('muster-*'), path):
        one.rmdir()


def create_cgroup(cleanup):
    """A new cgroup below the test's own, marked as systemd marks a delegated one; or None."""
    own = pathlib.Path('/proc/self/cgroup').read_text().rpartition('0::')[2].strip()
    for mount in ('/sys/fs/cgroup', '/sys/fs/cgroup/unified'):
        path = pathlib.Path(f'{mount}{own}/muster-test-{os.getpid()}')
        with contextlib.suppress(OSError):
            (path.parent / 'cgroup.controllers').stat()
            path.mkdir()
            cleanup.callback(remove_cgroup, path)
            (path / 'cgroup.kill').stat()
            os.setxattr(path, 'user.delegate', b'1')
            return path
    return None


def test_without_a_cgroup():
    run_cases(None)


def test_in_a_cgroup():
    with contextlib.ExitStack() as cleanup:
        if not (cgroup := create_cgroup(cleanup)):
            pytest.skip('not applicable: no cgroup v2 with cgroup.kill can be created here')
        run_cases(cgroup)
