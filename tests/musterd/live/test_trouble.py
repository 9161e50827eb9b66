# SPDX-License-Identifier: Apache-2.0
"""What musterd says and does when its surroundings are wrong.

Each case: a clear line, the right exit, no busy loop, nothing lost.
"""
import contextlib
import os
import signal
import sqlite3
import subprocess
import time

import pytest

from cluster import Redis, Relay, free_port
from one_daemon import HEALTHY, OPEN, Daemon, config, write_health
from live_checks import TOOLS, check, wait

pytestmark = [pytest.mark.ci, pytest.mark.realtime]


def stays_calm(daemon, what, seconds=2.0):
    time.sleep(0.5)
    before = daemon.cpu()
    time.sleep(seconds)
    used = daemon.cpu() - before
    check(used < 0.1 * seconds,
          f'{what}: no busy loop, {1000 * used / seconds:.0f} ms of CPU a second')


def redis_gone(musterd, folder):
    write_health(folder, HEALTHY)
    port = free_port()
    daemon = Daemon(musterd, folder, config(folder, '', f'{{host: 127.0.0.1, port: {port}}}'))
    check(daemon.wait_for('store_refused', 'connection refused'), 'Redis gone at start: it says so')
    check(daemon.wait_for('store_lost'), 'Redis gone at start: the store is lost')
    stays_calm(daemon, 'Redis gone at start')
    check(daemon.stop() == 0, 'Redis gone at start: it can be stopped in order')
    result = subprocess.run([musterd, '--config', os.path.join(folder, 'musterd.yaml'), '--check'],
                            capture_output=True, text=True, timeout=20, check=False)
    check(result.returncode == 74 and f'127.0.0.1:{port}' in result.stdout,
          '--check says that nobody answers, and ends with 74')


def wrong_password(musterd, folder):
    write_health(folder, HEALTHY)
    redis = Redis(folder, 'redis').start()
    store = f'{{host: 127.0.0.1, port: {redis.port}, password: '
    daemon = Daemon(musterd, folder, config(folder, '', store + 'wr0ng}'))
    check(daemon.wait_for('store_auth_refused', 'WRONGPASS'), 'wrong password: it says so')
    check(daemon.wait_for('store_error', 'WRONGPASS'), 'wrong password: the core hears of it')
    stays_calm(daemon, 'wrong password')
    daemon.log.seek(0)
    check('wr0ng' not in daemon.log.read(), 'wrong password: the log does not tell it')
    check(daemon.stop() == 0, 'wrong password: it can be stopped in order')
    daemon = Daemon(musterd, folder, config(folder, '', store + 'secret}'))
    check(daemon.wait_for('leader_elected'), 'right password: it leads')
    check(daemon.stop() == 0, 'right password: it stops')
    redis.kill()


def dead_subscription(musterd, folder):
    """As behind a firewall that has forgotten the connection."""
    write_health(folder, HEALTHY)
    redis = Redis(folder, 'redis').start()
    relay = Relay(redis.port)
    daemon = Daemon(musterd, folder, config(
        folder, '', f'{{host: 127.0.0.1, port: {relay.port}, password: secret}}'))
    daemon.wait_for('leader_elected')
    relay.silence_subscriptions()
    began = time.monotonic()
    found = daemon.wait_for('store_disconnected', 'subscription at', within=15)
    check(found, f'dead subscription: found after {time.monotonic() - began:.1f} s')
    subscribed = lambda: [e for e in daemon.lines() if e['event'] == 'store_connected'
                          and 'subscription' in e['text']]
    check(wait(lambda: len(subscribed()) == 2), 'dead subscription: there is a new one')
    check(not daemon.said('leader_lost'), 'dead subscription: the member leads on')
    check(daemon.stop() == 0, 'dead subscription: it stops in order')
    redis.kill()


def bad_state_folder(musterd, folder):
    write_health(folder, HEALTHY)
    cases = {'its parent is not there': '/nonexistent/muster/n1',
             'it is a file': os.path.join(folder, 'health.json')}
    for what, state in cases.items():
        text = config(folder, '').replace(f'{folder}/state', state)
        daemon = Daemon(musterd, folder, text)
        code = daemon.process.wait(timeout=10)
        check(code == 74 and daemon.said('state_unusable', state),
              f'state folder, {what}: exit {code}, and a line that names it')
    first = Daemon(musterd, folder, config(folder, ''))
    first.wait_for('leader_elected')
    second = Daemon(musterd, folder, config(folder, ''))
    code = second.process.wait(timeout=10)
    check(code == 74 and second.said('state_unusable'), f'state folder in use: exit {code}')
    check(first.stop() == 0, 'state folder in use: the first one goes on and stops in order')


def full_disk(musterd, folder):
    small = os.path.join(folder, 'small')
    os.mkdir(small)
    if subprocess.run(['mount', '-t', 'tmpfs', '-o', 'size=1m', 'muster', small],
                      capture_output=True, check=False).returncode != 0:
        pytest.skip('not applicable: no file system can be mounted')
    try:
        write_health(folder, HEALTHY)
        text = config(folder, '').replace(f'{folder}/state', f'{small}/state')
        daemon = Daemon(musterd, folder, text)
        daemon.wait_for('leader_elected')
        filler = os.path.join(small, 'filler')
        with open(filler, 'wb', buffering=0) as file:
            try:
                while True:
                    file.write(bytes(1024))
            except OSError:
                pass
        write_health(folder, OPEN)
        check(daemon.wait_for('action_ended'), 'full disk: actions go on')
        stays_calm(daemon, 'full disk')
        check(not daemon.said('history_durable'), 'full disk: nothing is called durable')
        check(daemon.said('disk_failed'), 'full disk: it says so')
        ended = [e['intent'] for e in daemon.lines() if e['event'] == 'action_ended']
        os.unlink(filler)
        write_health(folder, HEALTHY)
        daemon.wait_for('history_durable')
        check(daemon.stop() == 0, 'full disk: it stops in order')
        with contextlib.closing(sqlite3.connect(f'{small}/state/history.db')) as database:
            kept = [row[0] for row in database.execute(
                "select intent from history where kind = 'ended'")]
        check(set(ended) <= set(kept), f'full disk: nothing is lost once there is space: '
              f'{len(set(ended) - set(kept))} of {len(ended)} missing')
    finally:
        subprocess.run(['umount', '-l', small], check=False)


def odd_health(musterd, folder):
    path = os.path.join(folder, 'health.json')

    def huge():
        with open(path, 'wb') as file:
            file.write(b' ' * (2 << 20))

    def malformed():
        with open(path, 'w', encoding='utf-8') as file:
            file.write('{"system": {"status": "HEALTHY"')

    cases = {'missing': lambda: None, 'huge': huge, 'malformed': malformed,
             'a FIFO': lambda: os.mkfifo(path), 'a folder': lambda: os.mkdir(path)}
    for what, make in cases.items():
        if os.path.isdir(path):
            os.rmdir(path)
        elif os.path.exists(path):
            os.unlink(path)
        make()
        daemon = Daemon(musterd, folder, config(folder, ''))
        check(daemon.wait_for('health_unknown', path), f'health file {what}: it says so')
        stays_calm(daemon, f'health file {what}', 1.0)
        check(not any(e['event'] == 'health' and e.get('class') == 'healthy'
                      for e in daemon.lines()), f'health file {what}: that is not healthy')
        check(daemon.stop() == 0, f'health file {what}: it stops in order')


def bad_config(musterd, folder):
    for what, text, code in (('empty', '', 65), ('misspelt', config(folder, 'lease_tll: 3s'), 65),
                             ('binary', '\x01\x02\x03', 65)):
        daemon = Daemon(musterd, folder, text)
        got = daemon.process.wait(timeout=10)
        check(got == code and 'error' in daemon.complaint(), f'config {what}: exit {got}')
    result = subprocess.run([musterd, '--config', '/nonexistent.yaml'], capture_output=True,
                            text=True, timeout=10, check=False)
    check(result.returncode == 74 and '/nonexistent.yaml' in result.stderr,
          f'config missing: exit {result.returncode}')
    result = subprocess.run([musterd, '--confg', 'x'], capture_output=True, text=True, timeout=10,
                            check=False)
    check(result.returncode == 64 and '--confg' in result.stderr,
          f'unknown option: exit {result.returncode}')


def marking_config(folder):
    """For a daemon whose log cannot be read: its action leaves a file."""
    return config(folder, '').replace('[/bin/true]', f'[/bin/sh, -c, ": >{folder}/acted"]')


def has_acted(folder):
    return os.path.exists(os.path.join(folder, 'acted'))


def closed_descriptors(musterd, folder):
    """With 0, 1 and 2 closed, nothing may end up in a file that got their numbers."""
    write_health(folder, OPEN)
    path = os.path.join(folder, 'musterd.yaml')
    with open(path, 'w', encoding='utf-8') as file:
        file.write(marking_config(folder))
    process = subprocess.Popen(['/bin/sh', '-c', f'exec "{musterd}" --config {path} <&- >&- 2>&-'])
    check(wait(lambda: has_acted(folder)), 'closed descriptors: it leads and acts')
    links = {fd: os.readlink(f'/proc/{process.pid}/fd/{fd}') for fd in (0, 1, 2)}
    check(set(links.values()) == {'/dev/null'}, f'closed descriptors: they lead to {links[1]}')
    process.terminate()
    check(process.wait(timeout=10) == 0, 'closed descriptors: it stops in order')
    with open(os.path.join(folder, 'state', 'slots'), 'rb') as file:
        check(b'leader_elected' not in file.read(), 'closed descriptors: no log in the slots')


def log_unread(musterd, folder):
    """A pager, a terminal at ^S, a log shipper that hangs: a pipe that is full."""
    write_health(folder, OPEN)
    path = os.path.join(folder, 'musterd.yaml')
    with open(path, 'w', encoding='utf-8') as file:
        file.write(marking_config(folder))
    reader, writer = os.pipe()
    os.set_blocking(writer, False)
    with contextlib.suppress(BlockingIOError):
        while True:
            os.write(writer, bytes(4096))
    os.set_blocking(writer, True)
    process = subprocess.Popen([musterd, '--config', path], stdout=writer)
    check(wait(lambda: has_acted(folder)), 'a log that nobody reads: it leads and acts')
    process.terminate()
    try:
        code = process.wait(timeout=10)
    except subprocess.TimeoutExpired:
        process.kill()
        code = process.wait()
    check(code == 0, f'a log that nobody reads: it goes on, and stops in order: exit {code}')
    os.close(reader)
    os.close(writer)


def signals(musterd, folder):
    write_health(folder, OPEN)
    text = config(folder, 'recovery_actions: {circuit_restart: {timeout: 30s}}')
    text = text.replace('[/bin/true]', '[/bin/sleep, "20"]')
    daemon = Daemon(musterd, folder, text)
    check(daemon.wait_for('action_started'), 'an action runs')
    daemon.process.send_signal(signal.SIGHUP)
    check(daemon.wait_for('reloaded') and not daemon.said('action_ended'),
          'SIGHUP: it reloads, and the action goes on')
    daemon.process.terminate()
    time.sleep(1)
    check(daemon.process.poll() is None, 'SIGTERM: it waits for the action')
    daemon.process.send_signal(signal.SIGTERM)
    check(daemon.process.wait(timeout=10) == 1, 'a second SIGTERM ends it at once, with 1')


@pytest.mark.parametrize('case', [bad_config, redis_gone, wrong_password, dead_subscription,
                                  bad_state_folder, full_disk, odd_health, closed_descriptors,
                                  log_unread, signals])
def test_trouble(folder, case):
    case(TOOLS['musterd'], folder)
