# SPDX-License-Identifier: Apache-2.0
"""musterd as a service.

The files in packaging/ go to the programs that read them, each in a folder of the test: the unit
must verify, and be rated at most 3 by `systemd-analyze security`. The daemon gets a socket of the
test as its service manager, and must use no system call that the unit forbids.
"""
import os
import re
import shlex
import shutil
import signal
import socket
import subprocess
import threading
import time

import pytest
import yaml

from cluster import Redis
from one_daemon import HEALTHY, OPEN, Daemon, config, write_health
from live_checks import TOOLS, check, wait

pytestmark = [pytest.mark.ci, pytest.mark.realtime]

MUSTERD = TOOLS['musterd']
PACKAGING = os.path.join(os.path.dirname(os.path.abspath(__file__)), '../../..', 'packaging')
EXPOSURE_MAX = 3.0


def read(*path):
    with open(os.path.join(*path), encoding='utf-8') as file:
        return file.read()


def write(path, text):
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with open(path, 'w', encoding='utf-8') as file:
        file.write(text)
    return path


def run(*words):
    return subprocess.run(words, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          timeout=120, check=False)


def rate(folder, text):
    """What systemd has against a unit, and its exposure."""
    path = write(f'{folder}/musterd.service', text.replace('/usr/bin/musterd', f'"{MUSTERD}"'))
    verified = run('systemd-analyze', 'verify', '--man=no', '--recursive-errors=no', path)
    rated = run('systemd-analyze', 'security', '--offline=true', path).stdout
    return verified.stdout, float(re.search(r'exposure level for \S+ ([0-9.]+)', rated).group(1))


def unit(folder):
    stock = read(PACKAGING, 'musterd.service')
    complaints, exposure = rate(folder, stock)
    check(not complaints, f'systemd understands all of the unit {complaints}')
    check(exposure <= EXPOSURE_MAX, f'its exposure is {exposure}, of at most {EXPOSURE_MAX}')
    complaints, more = rate(folder, stock + read(PACKAGING, 'musterd-actions.conf'))
    check(not complaints and more > exposure, f'with all of the drop-in it is {more} {complaints}')


def user_and_folders(folder):
    os.mkdir(f'{folder}/etc')
    done = run('systemd-sysusers', f'--root={folder}', f'{PACKAGING}/muster.sysusers')
    user = re.search(r'^muster:x:(\d+):', read(folder, 'etc/passwd'), re.M)
    check(done.returncode == 0 and user, 'sysusers creates the user')
    if os.geteuid() != 0:
        pytest.skip('not applicable: only root can give a folder away')
    run('systemd-tmpfiles', f'--root={folder}', '--create', f'{PACKAGING}/muster.tmpfiles')
    owners = {os.stat(f'{folder}/{name}/muster').st_uid for name in ('run', 'var/lib', 'var/log')}
    check(owners == {int(user.group(1))}, 'tmpfiles creates the folders for that user')


def rotated_log(folder):
    """The stock rule, with the test's folder, and kill in place of systemctl."""
    write_health(folder, HEALTHY)
    log = f'{folder}/musterd.log'
    daemon = Daemon(MUSTERD, folder, config(folder, f'log: {{file: {log}}}'))
    wait(lambda: os.path.exists(log) and 'leader_elected' in read(log))
    rule, found = re.subn(r'systemctl kill .*--signal=(\w+) musterd.service',
                          rf'kill -\1 {daemon.process.pid}',
                          read(PACKAGING, 'muster.logrotate').replace('/var/log/muster', folder))
    done = found and run('logrotate', '--force', '--state', f'{folder}/rotated',
                         write(f'{folder}/rule', rule))
    check(done and wait(lambda: os.path.exists(log) and 'log_reopened' in read(log))
          and 'leader_elected' in read(log + '.1'), 'logrotate begins a new log file')
    check(daemon.stop() == 0, 'the daemon stops in order')


class Manager:
    """Keeps what a daemon tells its service manager."""

    def __init__(self, name):
        self.lines = []
        self.socket = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
        self.socket.bind(name.replace('@', '\0'))
        self.environment = {**os.environ, 'NOTIFY_SOCKET': name, 'WATCHDOG_USEC': '300000'}
        threading.Thread(target=self.listen, daemon=True).start()

    def listen(self):
        while True:
            self.lines += self.socket.recv(4096).decode().splitlines()

    def hears(self, line, times=1):
        return wait(lambda: self.lines.count(line) >= times)


def notifications(folder):
    write_health(folder, OPEN)
    manager = Manager(f'{folder}/notify')
    text = config(folder, '').replace('/bin/true', f'/bin/sh, -c, "env >>{folder}/env"')
    daemon = Daemon(MUSTERD, folder, text, env=manager.environment)
    check(manager.hears('READY=1') and os.path.exists(f'{folder}/state/tell'),
          'it is ready once it takes commands')
    check(manager.hears('STATUS=leader, epoch 1'), 'its status says that it leads')
    check(manager.hears('WATCHDOG=1', 5), 'it feeds the watchdog')
    daemon.process.send_signal(signal.SIGSTOP)
    wait(lambda: read(f'/proc/{daemon.process.pid}/stat').rsplit(')', 1)[1].split()[0] == 'T')
    fed = manager.lines.count('WATCHDOG=1')
    time.sleep(0.6)
    check(manager.lines.count('WATCHDOG=1') <= fed + 1, 'and does not while it stands still')
    daemon.process.send_signal(signal.SIGCONT)
    daemon.reload(text + 'nonsense: 1\n')
    check(manager.hears('RELOADING=1') and manager.hears('READY=1', 2)
          and wait(lambda: any('reload was refused' in line for line in manager.lines)),
          'a reload is told, and its refusal stands in the status')
    daemon.wait_for('action_ended')
    check('MUSTER_ACTION' in read(folder, 'env') and 'NOTIFY_SOCKET' not in read(folder, 'env'),
          'actions do not get the socket')
    check(daemon.stop() == 0 and manager.hears('STOPPING=1'), 'it says that it stops')
    manager = Manager(f'@muster-test-{os.getpid()}')
    daemon = Daemon(MUSTERD, folder, text, env=manager.environment)
    check(manager.hears('READY=1') and daemon.stop() == 0, 'an abstract socket serves as well')
    manager = Manager(f'{folder}/unready')
    daemon = Daemon(MUSTERD, folder, text.replace('/state', '/none/state'), env=manager.environment)
    check(daemon.process.wait(timeout=30) == 74 and 'READY=1' not in manager.lines,
          'without its state folder it is never ready')


def setting(key):
    return re.search(f'^{key}=(.*)', read(PACKAGING, 'musterd.service'), re.M).group(1)


def exec_reload(folder, daemon):
    line = setting('ExecReload').replace('/usr/bin/musterd', shlex.quote(MUSTERD))
    return run('env', 'PATH=', setting('Environment').replace('/run/muster', folder),
               *shlex.split(line.replace('${MAINPID}', str(daemon.process.pid))))


def test_a_refused_reload_fails_even_without_the_api(folder):
    write_health(folder, HEALTHY)
    name, value = setting('Environment').replace('/run/muster', folder).split('=', 1)
    text = config(folder, 'api: {enabled: false}')
    daemon = Daemon(MUSTERD, folder, text, env={**os.environ, name: value})
    assert daemon.wait_for('started', within=60)
    for more, code, words in (('', 0, 'no key has changed'), ('lease_tll: 5s', 65, 'lease_tll'),
                              ('log: {level: info}', 0, 'changed: log'),
                              ('work_items: 1', 65, 'restart')):
        daemon.write(text + more)
        done = exec_reload(folder, daemon)
        assert done.returncode == code and words in done.stdout, done
    assert daemon.stop() == 0
    for words in ((), ('',), ('x',)):
        assert run(MUSTERD, '--reload', *words).returncode == 64


@pytest.mark.parametrize('is_journal', [True, False])
def test_only_the_journal_gets_priorities(folder, is_journal):
    write_health(folder, HEALTHY)
    path = write(f'{folder}/n1.yaml', config(folder, 'while_leading: [/bin/false]\n'
                                                     'stop_timeout: 200ms'))
    with open(f'{folder}/out', 'ab') as out:
        stream = os.stat(out.name if is_journal else folder)
        how = {'args': [MUSTERD, '--config', path], 'stdout': out, 'stderr': out,
               'env': {**os.environ, 'JOURNAL_STREAM': f'{stream.st_dev}:{stream.st_ino}'}}
        with subprocess.Popen(**how) as daemon:
            wait(lambda: 'program_ended' in read(out.name), 60)
            write(path, 'nonsense: 1\n')
            daemon.send_signal(signal.SIGHUP)
            wait(lambda: 'reload_refused' in read(out.name), 60)
            daemon.terminate()
        log = read(out.name)
        assert subprocess.run(**how, check=False).returncode == 65
    expected = {('<6>', 'info'), ('<4>', 'warning'), ('<3>', 'error')}
    assert set(re.findall(r'^(.*){"time":"[^"]*","level":"(\w+)', log, re.M)) == {
        (priority * is_journal, level) for priority, level in expected}
    errors = read(out.name)[len(log):].splitlines()
    assert {line.startswith('<3>') for line in errors} == {is_journal}


@pytest.mark.parametrize('step, calls', [('remove', 'stop musterd.service\n'), ('upgrade', '')])
def test_only_removing_the_package_stops_the_daemon(folder, step, calls):
    write(f'{folder}/calls', '')
    os.chmod(write(f'{folder}/deb-systemd-invoke', f'#!/bin/sh\necho "$@" >{folder}/calls'), 0o700)
    script = read(PACKAGING, 'debian/musterd.prerm').replace('/run/systemd/system', folder)
    assert run('env', f'PATH={folder}', '/bin/sh', '-c', script, 'prerm', step).returncode == 0
    assert read(folder, 'calls') == calls


@pytest.mark.skipif(not shutil.which('strace'), reason='needs strace')
def test_the_sandbox_allows_listing_addresses():
    calls = run('strace', '-e', 'trace=socket', 'hostname', '-I').stdout
    used = set(re.findall(r'socket\((AF_\w+)', calls))
    assert used and used <= set(setting('RestrictAddressFamilies').split())


def test_containers_return_after_a_graceful_stop_of_the_engine():
    services = yaml.safe_load(read(PACKAGING, 'container/compose.yaml'))['services']
    assert {service.get('restart') for service in services.values()} == {'unless-stopped'}


def reload_and_long_stop(folder):
    write_health(folder, OPEN)
    manager = Manager(f'{folder}/notify')
    text = config(folder, 'recovery_actions: {circuit_restart: {timeout: 600s}}')
    daemon = Daemon(MUSTERD, folder, text.replace('/bin/true', 'sleep, 60'),
                    env=manager.environment)
    daemon.wait_for('action_started', within=30)
    done = exec_reload(folder, daemon)
    check(done.returncode == 0 and 'only the log' in done.stdout and daemon.wait_for('reloaded'),
          'a daemon that reports no results, as before an upgrade, is still reloaded')
    daemon.process.terminate()
    asked = wait(lambda: re.search(r'EXTEND_TIMEOUT_USEC=(\d+)', ' '.join(manager.lines)))
    check(asked and 600e6 < int(asked[1]) <= 660e6, 'the stop timeout covers a running action')
    daemon.stop()


def container_config(folder):
    """The config of the compose file, with the test's Redis and folder."""
    redis = Redis(folder, 'redis').start()
    shutil.copytree(f'{PACKAGING}/container/etc', f'{folder}/etc')
    path = f'{folder}/etc/compose-member.yaml'
    store = f'host: 127.0.0.1, port: {redis.port}, password: secret'
    write(path, read(path).replace('/var/lib/muster', folder).replace('host: redis', store))
    done = run('env', 'MUSTER_NAME=n2', MUSTERD, '--config', path, '--check')
    redis.kill()
    check(done.returncode == 0, f'the config for containers passes --check: exit {done.returncode}')


def allowed_calls(group):
    lines = run('systemd-analyze', 'syscall-filter', '--no-pager', group).stdout.splitlines()[1:]
    names = {line.strip() for line in lines if line.strip() and not line.strip().startswith('#')}
    return names.union(*(allowed_calls(name) for name in names if name.startswith('@')))


def system_calls(folder):
    """A member under strace: Redis by a name, an action, a program, a reload, a recording."""
    write_health(folder, OPEN)
    redis = Redis(folder, 'redis').start()
    traced = write(f'{folder}/traced',
                   f'#!/bin/sh\nexec strace -D -f -qq -o {folder}/calls "{MUSTERD}" "$@"\n')
    os.chmod(traced, 0o700)
    try:
        store = f'{{host: localhost, port: {redis.port}, password: secret}}'
        more = 'recording: n1.jsonl\nwhile_leading: [/bin/sleep, "600"]\nstop_timeout: 200ms'
        daemon = Daemon(traced, folder, config(folder, more, store))
        lived = daemon.wait_for('program_started', within=60) and daemon.wait_for('action_ended')
        check(lived and daemon.reload() and daemon.stop() == 0,
              f'a member lives under strace {daemon.complaint()}')
    finally:
        redis.kill()
    stock, calls = read(PACKAGING, 'musterd.service'), read(folder, 'calls')
    used = set(re.findall(r'^\d+ +(\w+)\(', calls, re.M))
    forbidden = used - allowed_calls(re.search('^SystemCallFilter=(.*)', stock, re.M).group(1))
    check('fdatasync' in used or 'fsync' in used, f'it has used {len(used)} system calls')
    check(not forbidden, f'the unit forbids none of them {forbidden or ""}')


NEEDS = {unit: ['systemd-analyze'], user_and_folders: ['systemd-sysusers'],
         rotated_log: ['logrotate'], notifications: [], reload_and_long_stop: [],
         container_config: [], system_calls: ['systemd-analyze', 'strace']}


@pytest.mark.parametrize('case', NEEDS)
def test_service(folder, case):
    os.environ['PATH'] += ':/usr/sbin'
    for name in NEEDS[case]:
        if not shutil.which(name):
            pytest.skip(f'needs {name}')
    case(folder)
