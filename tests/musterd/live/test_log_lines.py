# SPDX-License-Identifier: Apache-2.0
"""What musterd's log says, and how often.

A healthy sole voter warns only of its first start, numbers have names, and a lasting trouble is
told once. With --minute it also waits for the line that sums the first minute of a trouble up.
"""
import collections
import os
import sys

import pytest

from cluster import Redis
from one_daemon import HEALTHY, OPEN, Daemon, config, write_health
from live_checks import TOOLS, check, wait

pytestmark = pytest.mark.realtime

MUSTERD = TOOLS['musterd']
PATIENT = {'lease_ttl: 1500ms': 'lease_ttl: 6s\nstop_time: 2s', '1100ms': '3500ms',
           'request_timeout: 200ms': 'request_timeout: 2s'}
LEGACY = """
redis:
  host: ${REDIS_HOST:localhost}
  port: ${REDIS_PORT:6379}
  password: ${REDIS_PASSWORD:}
  db: ${REDIS_DB:0}
  url: redis://${REDIS_HOST:localhost}:${REDIS_PORT:6379}/${REDIS_DB:0}
logging: {level: INFO, format: "%(message)s", file: /nonexistent/astraguard.log}
services: {alert_webhook: none}
"""


def patient(text):
    """A busy machine shall be no trouble to tell of."""
    for old, new in PATIENT.items():
        text = text.replace(old, new)
    return text


def first(daemon, event):
    return wait(lambda: next((e for e in daemon.lines() if e['event'] == event), None)) or {}


def healthy(folder, redis):
    """Its Redis is named as in a file of the AstraGuard package."""
    write_health(folder, HEALTHY)
    text = patient(config(folder, LEGACY + 'seal_targets: false', '{}')).replace('store: {}', '')
    daemon = Daemon(MUSTERD, folder, text, env={
        **os.environ, 'REDIS_HOST': '127.0.0.1', 'REDIS_PORT': str(redis.port),
        'REDIS_PASSWORD': 'secret', 'REDIS_DB': '2'})
    check(daemon.wait_for('leader_elected', within=40)
          and redis.ask('-n', '2', 'EXISTS', '{muster:muster}:leader') == '1',
          "a member leads on the Redis and in the database under 'redis'")
    said = daemon.complaint()
    check(all(words in said for words in ("as 'store'", 'log: {file: PATH}', 'JSON', "'actions'")),
          'it says what the keys of the package are called here')
    code = daemon.stop()
    warnings = [e['event'] for e in daemon.lines() if e['level'] != 'info']
    check(code == 0 and 'NOSCRIPT' in redis.ask('INFO', 'errorstats')
          and warnings == ['started_from_nothing'],
          f'from a new Redis to an orderly stop it warns only of its blank start: {warnings}')


def names(folder):
    write_health(folder, {'circuit_breaker': {'state': 'CLOSED'}})
    daemon = Daemon(MUSTERD, folder, config(folder, 'orchestrator: enhanced\nlog: {level: debug}'))
    check(first(daemon, 'health').get('failed') == 'unknown', 'a count that is unknown says so')
    daemon.wait_for('leader_elected')
    for line in ('phase SAFE_MODE', 'work id=a action=b', 'trigger nothing', 'phase NONE'):
        daemon.tell(line)
    phase = first(daemon, 'phase')
    check((phase['phase_name'], phase['from_name'], phase['from']) == ('SAFE_MODE', 'LAUNCH', 0),
          'phases have their names, and keep their numbers')
    check('work_items is 0' in first(daemon, 'work_refused')['reason_name'], 'so has a refusal')
    check(first(daemon, 'phase_refused')['level'] == 'warning', 'a refused order is a warning')
    daemon.stop()
    odd = [e for e in daemon.lines() if {'0xffffffffffffffff', 0xffffffff} & set(e.values())]
    check(not odd, f'no line has a number that stands for nothing {odd[:1] or ""}')


def lasting_troubles(folder, redis):
    """A member whose command is missing, and whose connections are cut."""
    write_health(folder, OPEN)
    store = f'{{host: 127.0.0.1, port: {redis.port}, password: secret}}'
    daemon = Daemon(MUSTERD, folder, patient(config(folder, '', store)).replace('/true', '/none'))
    daemon.wait_for('leader_elected', within=40)
    for _ in range(5):
        wait(lambda: 'cmd=mget' in redis.ask('CLIENT', 'LIST'))
        redis.ask('CLIENT', 'KILL', 'TYPE', 'normal')
    wait(lambda: sum(e['event'] == 'action_ended' for e in daemon.lines()) >= 5)
    told = collections.Counter((e['event'], e['text']) for e in daemon.lines()
                               if e['event'] in ('store_disconnected', 'action_not_started'))
    starts = sum(event == 'action_not_started' for event, _ in told)
    check(set(told.values()) == {1} and starts == 1 and len(told) > starts,
          f'five cut connections and five failed starts are {len(told)} lines')
    if '--minute' in sys.argv:
        check(wait(lambda: any('repeated' in e for e in daemon.lines()), 70),
              'after a minute a line sums them up')
    daemon.stop()
    check(any(e['event'] == 'action_not_started' and e.get('repeated', 0) >= 4
              for e in daemon.lines()), 'what was held is counted, at the stop at the latest')


def test_log_lines(folder):
    redis = Redis(folder, 'redis').start()
    try:
        for name in ('healthy', 'names', 'troubles'):
            os.mkdir(f'{folder}/{name}')
        healthy(f'{folder}/healthy', redis)
        names(f'{folder}/names')
        lasting_troubles(f'{folder}/troubles', redis)
    finally:
        redis.kill()
