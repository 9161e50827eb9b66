# SPDX-License-Identifier: Apache-2.0
"""URLs, logins, Sentinels, ACLs and eviction, in the daemon and in --check."""
import contextlib
import os
import pathlib
import re
import socket
import subprocess
import urllib.parse

import pytest

from cluster import Redis, Relay, documented_acl, free_port
from one_daemon import Daemon, check_config, config
from live_checks import TOOLS, check, wait

pytestmark = [pytest.mark.ci, pytest.mark.realtime]

MUSTERD, MUSTERCTL = TOOLS['musterd'], TOOLS['musterctl']
GOOD = 'accepts every command'
WORK = 'work_items: 4\nwork_remembered: 60s\n'
cleanup = contextlib.ExitStack()


def expect(folder: str, what: str, store: str, code: int, pattern: str, extra: str = '') -> str:
    got, said = check_config(MUSTERD, folder, store, extra)
    said = re.sub(r'(?m)^new .*\n', '', said)  # these lines are about changed defaults
    if not check(got == code and re.search(pattern, said, re.S), f'--check, {what}: exit {got}'):
        print(said)
    return str(said)


def leader(folder: str, what: str, store: str, extra: str = '') -> Daemon:
    daemon = Daemon(MUSTERD, folder, config(folder, extra, store))
    cleanup.callback(daemon.stop)
    check(daemon.wait_for('leader_elected', within=40), f'{what}: the member leads')
    return daemon


def ctl(folder: str, *words: str) -> str:
    return subprocess.check_output([MUSTERCTL, '--api', f'{folder}/state', *words], text=True)


def start_replica(folder: str, primary: Redis) -> Redis:
    replica = Redis(folder, 'replica', '--replicaof', '127.0.0.1', str(primary.port))
    cleanup.callback(replica.kill)
    replica.start()
    return replica


def start_sentinel(folder: str, name: str, monitored: Redis) -> int:
    port = int(free_port())
    path = pathlib.Path(folder, f'sentinel-{port}.conf')
    path.write_text(f'bind 127.0.0.1\nport {port}\ndir {folder}\nlogfile sentinel-{port}.log\n'
                    f'sentinel monitor {name} 127.0.0.1 {monitored.port} 2\n'
                    'user default off\nuser asker on >pw +sentinel|get-master-addr-by-name\n')
    process = cleanup.enter_context(subprocess.Popen([monitored.binary, path, '--sentinel']))
    cleanup.callback(process.kill)
    log = path.with_suffix('.log')
    wait(lambda: log.exists() and '+monitor' in log.read_text())
    return port


def addresses(*ports: int) -> str:
    return f"addresses: {[f'127.0.0.1:{port}' for port in ports]}"


def urls(folder: str, redis: Redis) -> None:
    password = 'Zq7x@/:%#?+é'
    redis.ask('ACL', 'SETUSER', 'me', 'on', '>' + password, '~*', '&*', '+@all')
    login, store = 'me:' + urllib.parse.quote(password, safe=''), '{url: "${REDIS_URL}"}'
    said = ''
    for what, url, code, pattern in (
            ('unix://', f'unix://{login}@{folder}/r.sock?db=3', 0, GOOD),
            ('a wrong password', f'redis://{login}x@127.0.0.1:{redis.port}', 74, 'WRONGPASS'),
            ('no encoding', f'redis://me:{password}@127.0.0.1:{redis.port}', 65, 'percent-encoded'),
            ('redis://', f'redis://{login}@127.0.0.1:{redis.port}/3', 0, GOOD)):
        os.environ['REDIS_URL'] = url
        said += expect(folder, what, store, code, pattern)
        said += check_config(MUSTERD, folder, f"{{url: '{url}', oops: 1}}")[1]
    os.remove(f'{folder}/check.yaml')
    daemon = leader(folder, 'a URL', store, 'recording: r.jsonl\nlog: {level: debug}')
    check(redis.ask('-n', '3', 'GET', '{muster:muster}:epoch'), "it uses the URL's database")
    check(daemon.reload()['event'] == 'reloaded', 'it reloads')
    said += ctl(folder, 'status', '--json')
    daemon.stop()
    leaks = [path for path in pathlib.Path(folder).rglob('*')
             if path.is_file() and b'Zq7x' in path.read_bytes()]
    check(not leaks and 'Zq7x' not in said, f'the password is in no output and no file {leaks}')


def refused_login(folder: str, redis: Redis) -> None:
    replica = start_replica(folder, redis)
    silent = cleanup.enter_context(socket.create_server(('127.0.0.1', 0))).getsockname()[1]
    redis.ask('ACL', 'SETUSER', 'muster', *documented_acl('muster'))
    store = f'{{{addresses(replica.port, redis.port)}, user: muster, password: PASSWORD}}'
    expect(folder, 'a replica lacks the user', store, 0, f'warn .*WRONGPASS.*{redis.port}: {GOOD}')
    expect(folder, 'all refuse the login', store.replace('PASSWORD', 'zz'), 74, 'wrong .*WRONGPASS')
    expect(folder, 'a silent address', store.replace(str(replica.port), str(silent)), 0, GOOD)
    check(leader(folder, 'a replica lacks the user', store).reload(
        config(folder, '', store.replace('muster, password: PASSWORD', 'default, password: secret'))
    )['event'] == 'reloaded', 'it reloads another login')
    redis.ask('CONFIG', 'SET', 'requirepass', '')
    expect(folder, 'only a replica wants a password',
           f'{{{addresses(replica.port, redis.port)}}}', 0, GOOD)


def sentinels(folder: str, redis: Redis) -> None:
    def store(*ports: int) -> str:
        return (f'{{sentinel: {{master: m, {addresses(*ports)}, user: asker, password: pw}}, '
                'password: secret}')
    ignorant = start_sentinel(folder, 'other', redis)
    stale = start_sentinel(folder, 'm', start_replica(folder, redis))
    right = start_sentinel(folder, 'm', redis)
    expect(folder, 'no Sentinel knows the name', store(ignorant), 74, 'knows no primary')
    expect(folder, 'no Sentinel is up', store(free_port()), 74, 'no Sentinel answers')
    expect(folder, 'a URL names a Sentinel', f'{{url: "redis://asker:pw@127.0.0.1:{right}"}}', 74,
           "list it under 'sentinel'\n$")
    expect(folder, 'only the last Sentinel is right', store(ignorant, stale, right), 0, GOOD)
    far = Relay(right, delay=0.14)
    expect(folder, 'a round trip of 280 ms', store(far.port), 0, GOOD)
    leader(folder, 'a Sentinel 280 ms away', store(ignorant, stale, far.port))


def acl_rule(folder: str, redis: Redis) -> None:
    store = f"{{url: 'redis://muster:PASSWORD@127.0.0.1:{redis.port}/2'}}"
    extra = WORK + 'coordinator: {type: redis, wire: bridge}\n'
    rule = documented_acl('muster', 'work_items', 'work_remembered', 'database', 'wire')
    redis.ask('ACL', 'SETUSER', 'muster', *rule)
    expect(folder, 'the documented rule with every feature', store, 0, GOOD, extra)
    daemon = leader(folder, 'the documented rule', store, extra)
    ctl(folder, 'work', 'job', 'safe_mode')
    check(daemon.wait_for('work_ended', within=30), 'a work item runs')
    check(daemon.stop() == 0 and not redis.ask('ACL', 'LOG'), 'the ACL denied nothing')
    redis.ask('ACL', 'SETUSER', 'muster', '-get')
    names_command = 'redis_version:7.0.' not in redis.ask('INFO', 'server')
    said = expect(folder, 'a command denied inside a script', store, 74,
                  ("'get'.*" if names_command else '') + 'ACL SETUSER', extra)
    printed = said.partition('ACL SETUSER muster')[2].split()
    check({*printed, 'on', '>PASSWORD'} == set(rule), 'the printed rule is the documented one')
    daemon = Daemon(MUSTERD, folder, config(folder, extra, store))
    cleanup.callback(daemon.stop)
    check(wait(lambda: any('ACL rule' in e.get('advice', '') for e in daemon.lines()), 30),
          'the log points to the rule')


def eviction(folder: str, redis: Redis) -> None:
    store = f"{{url: 'redis://:secret@127.0.0.1:{redis.port}'}}"
    for limit, policy, pattern in (('0', 'volatile-lru', r'\A(?!.*maxmemory)'),
                                   ('64mb', 'noeviction', r'\A(?!.*maxmemory)'),
                                   ('64mb', 'volatile-lru', 'warn .*volatile-lru.*noeviction')):
        redis.ask('CONFIG', 'SET', 'maxmemory', limit, 'maxmemory-policy', policy)
        expect(folder, f'maxmemory {limit} with {policy}', store, 0, pattern)
    check(leader(folder, 'volatile-lru', store).said('store_may_evict', 'volatile-lru'),
          'the log names the policy')
    redis.ask('ACL', 'SETUSER', 'default', '-info')
    expect(folder, 'INFO is denied', store, 0, r'cannot warn about eviction.*\+info')


@pytest.mark.parametrize('case', [urls, refused_login, sentinels, acl_rule, eviction])
def test_connection(folder, case):
    with cleanup:
        redis = Redis(folder, 'redis', '--unixsocket', f'{folder}/r.sock')
        cleanup.callback(redis.kill)
        case(folder, redis.start())
