# SPDX-License-Identifier: Apache-2.0
"""What Redis refuses, and who hears of it.

A full memory, replicas that are missing, a save that fails, a replica, an ACL: the daemon tells
each once, with what to do, and again when it is over. `--check` finds the same before, and leaves
nothing behind.
"""
import os
import re
import shutil
import socket
import subprocess
import time

import pytest

from cluster import Redis, free_port
from one_daemon import HEALTHY, Daemon, config, write_health
from live_checks import TOOLS, check, wait

pytestmark = [pytest.mark.ci, pytest.mark.realtime]

COMMANDS = ('+mget', '+get', '+pttl', '+set', '+eval', '+evalsha', '+publish', '+subscribe',
            '+info')
CHANNEL = '&{muster:muster}:*'
RULE = ('ACL', 'SETUSER', 'muster', 'reset', 'on', '>hidden', '~{muster:muster}:*')


def run_check(musterd, folder, text):
    path = os.path.join(folder, 'check.yaml')
    with open(path, 'w', encoding='utf-8') as file:
        file.write(text.replace('/state\n', '/other\n'))
    result = subprocess.run([musterd, '--config', path, '--check'], capture_output=True, text=True,
                            timeout=60, check=False)
    return result.returncode, result.stdout


def store(redis, login='password: secret'):
    return f'{{host: 127.0.0.1, port: {redis.port}, {login}}}'


def refused_writes(musterd, folder, redis):
    """Reads work, writes do not."""
    cases = (('OOM', 'maxmemory', ('CONFIG', 'SET', 'maxmemory', '1000'),
              ('CONFIG', 'SET', 'maxmemory', '0')),
             ('NOREPLICAS', 'min-replicas-to-write',
              ('CONFIG', 'SET', 'min-replicas-to-write', '1'),
              ('CONFIG', 'SET', 'min-replicas-to-write', '0')),
             ('MISCONF', 'disk space', ('CONFIG', 'SET', 'save', '3600 1'),
              ('CONFIG', 'SET', 'save', '')))
    text = config(folder, '', store(redis))
    for word, advice, forbid, allow in cases:
        redis.ask(*forbid)
        if word == 'MISCONF':
            fail_a_save(redis)
        code, said = run_check(musterd, folder, text)
        check(code == 74 and said.count(word) == 1 and advice in said,
              f'{word}: --check tells it once, with what to do: exit {code}')
        daemon = Daemon(musterd, folder, text)
        check(daemon.wait_for('store_error', word), f'{word}: a new member says so')
        time.sleep(2)
        told = [e for e in daemon.lines() if e['event'] == 'store_error']
        check(len(told) == 1 and advice in told[0]['advice'],
              f'{word}: told {len(told)} times in 2 s, with what to do')
        redis.ask(*allow)
        check(daemon.wait_for('store_error_over', word) and daemon.wait_for('leader_elected'),
              f'{word}: it says that it is over, and leads')
        check(daemon.stop() == 0, f'{word}: it stops')
        shutil.rmtree(os.path.join(folder, 'state'))
        redis.ask('FLUSHALL')


def fail_a_save(redis):
    """A folder in the place of the file that Redis would rename its dump to."""
    os.makedirs(os.path.join(redis.folder, 'dump.rdb', 'full'), exist_ok=True)
    redis.ask('SET', 'x', '1')
    redis.ask('BGSAVE')
    for _ in range(100):
        if 'rdb_last_bgsave_status:err' in redis.ask('INFO', 'persistence'):
            return
        time.sleep(0.05)


def replica(musterd, folder, redis):
    redis.ask('REPLICAOF', '127.0.0.1', '1')
    text = config(folder, '', store(redis))
    code, said = run_check(musterd, folder, text)
    check(code == 74 and 'a read-only replica' in said, f'a replica: --check says so: exit {code}')
    daemon = Daemon(musterd, folder, text)
    check(daemon.wait_for('store_refused', 'a read-only replica'), 'a replica: the member says so')
    time.sleep(2)
    told = [e for e in daemon.lines() if e['event'] == 'store_refused']
    check(len(told) == 1, f'a replica: told {len(told)} times in 2 s')
    redis.ask('REPLICAOF', 'NO', 'ONE')
    check(daemon.wait_for('leader_elected'), 'a replica that is promoted: it leads')
    check(daemon.stop() == 0, 'a replica: it stops')


def connections(redis):
    return int(re.search(r'total_connections_received:(\d+)', redis.ask('INFO', 'stats')).group(1))


def channels_forbidden(musterd, folder, redis):
    """The default of Redis 7 for a new user."""
    redis.ask(*RULE, *COMMANDS)
    text = config(folder, '', store(redis, 'user: muster, password: hidden'))
    code, said = run_check(musterd, folder, text)
    check(code == 0 and 'warn' in said and f'ACL SETUSER muster ~{{muster:muster}}:* {CHANNEL}'
          in said, f'no channels: --check warns, and prints the rule: exit {code}')
    before = connections(redis)
    daemon = Daemon(musterd, folder, text)
    check(daemon.wait_for('leader_elected'), 'no channels: the member leads without them')
    time.sleep(8)
    made = connections(redis) - before
    told = [e for e in daemon.lines() if e['event'] == 'store_error' and 'NOPERM' in e['text']]
    check(len(told) == 1 and 'ACL' in told[0]['advice'], f'no channels: told {len(told)} times')
    check(made <= 10, f'no channels: {made} connections in 8 s')
    redis.ask('ACL', 'SETUSER', 'muster', CHANNEL)
    end = time.monotonic() + 20
    while time.monotonic() < end and not redis.ask('PUBSUB', 'CHANNELS'):
        time.sleep(0.1)
    check(redis.ask('PUBSUB', 'CHANNELS'), 'channels allowed: it subscribes')
    check(daemon.stop() == 0, 'no channels: it stops')


def exact_rule(musterd, folder, redis):
    """No more is allowed than the manual says."""
    redis.ask(*RULE, *COMMANDS, CHANNEL)
    before = redis.ask('KEYS', '*')
    text = config(folder, '', store(redis, 'user: muster, password: hidden'))
    code, said = run_check(musterd, folder, text)
    check(code == 0 and 'warn' not in said, f'the exact ACL rule: --check finds nothing: {code}')
    check(wait(lambda: redis.ask('KEYS', '*') == before, 2), '--check leaves no keys')
    daemon = Daemon(musterd, folder, text)
    check(daemon.wait_for('leader_elected'), 'the exact ACL rule: the member leads')
    time.sleep(1)
    check(not daemon.said('store_error', 'NOPERM'), 'the exact ACL rule: nothing is refused')
    check(daemon.stop() == 0, 'the exact ACL rule: it stops')
    with socket.create_connection(('127.0.0.1', redis.port), timeout=20) as other:
        other.sendall(b'AUTH secret\r\nCONFIG SET maxclients 1\r\n')
        other.makefile('rb').read(2 * len(b'+OK\r\n'))
        code, said = run_check(musterd, folder, text)
        check(code == 74 and 'max number of clients reached' in said,
              f'too many clients: --check shows what Redis says: exit {code}')


def test_a_full_cluster_node_is_named(folder):
    write_health(folder, HEALTHY)
    path = f'{folder}/r.sock'
    redis = Redis(folder, 'redis')
    command = [redis.binary, '--bind', '127.0.0.1', '--port', str(redis.port), '--cluster-port',
               str(free_port()), '--unixsocket', path, '--cluster-enabled', 'yes',
               '--maxclients', '1']
    with subprocess.Popen(command, cwd=folder) as server, socket.socket(socket.AF_UNIX) as other:
        try:
            assert wait(lambda: other.connect_ex(path) == 0, 60)
            code, said = run_check(TOOLS['musterd'], folder, config(folder, '', '{path: r.sock}'))
        finally:
            server.kill()
    assert code == 74 and 'cluster connections reached; raise maxclients' in said


@pytest.mark.parametrize('case', [refused_writes, replica, channels_forbidden, exact_rule])
def test_refusal(folder, case):
    write_health(folder, HEALTHY)
    redis = Redis(folder, 'redis').start()
    try:
        case(TOOLS['musterd'], folder, redis)
    finally:
        redis.kill()
