# SPDX-License-Identifier: Apache-2.0
"""Malformed, oversized and slow requests, wrong tokens, and odd text in every field, for daemons
that this test starts."""
import concurrent.futures
import contextlib
import json
import os
import random
import re
import select
import time

import pytest

from api_members import (ENHANCED, ON_A_PORT, PATIENCE, SPEC, TOKEN, alone, check, expect,
                         wait, write)

pytestmark = [pytest.mark.ci, pytest.mark.realtime]

HEAD = b'POST /pause HTTP/1.1\r\nHost: localhost\r\n'
MALFORMED = (
    b'\x00\xff\xfe\r\n\r\n', b'GET\r\n\r\n', b'GET /status HTTP/9.9\r\n\r\n',
    b'GET /status HTTP/1.1\r\nno colon\r\n\r\n', b'GET /%zz%ff%0a HTTP/1.0\r\n\r\n',
    b'GET /../history.db HTTP/1.0\r\n\r\n', b'DELETE /status HTTP/1.0\r\n\r\n',
    b'GET /' + b'a' * 40000 + b' HTTP/1.0\r\n\r\n', HEAD + b'X: ' + b'a' * 40000 + b'\r\n\r\n',
    HEAD + b'X: y\r\n' * 5000 + b'\r\n', HEAD + b'Content-Length: -1\r\n\r\n',
    HEAD + b'Content-Length: 99999999999999999999999\r\n\r\n',
    HEAD + b'Transfer-Encoding: chunked\r\n\r\nzz\r\n',
    HEAD + b'Transfer-Encoding: chunked\r\n\r\n' + (b'1000\r\n' + b'a' * 4096 + b'\r\n') * 400)
ODD_TEXTS = ('', ' ', 'a\nphase SAFE_MODE', 'a\r', 'a\x00b', '\x1b[2J', '\x7f', '\x9b2J', '"', '\\',
             '%s%n', "'; DROP TABLE history; --", '<b>x</b>', '$(x)', 'é' * 16, 'x' + '😀' * 60,
             '\ud800', 'a' * 256, 'a idempotent=yes', 'x"} 1\n', 'a:b,')
ODD_VALUES = (-1, 1.5, 1e308, 2**63 - 1, 2**64, True, [], {}, {'a': 'é' * 200}, {'a': '\n'})
GOOD = {'key': 'a1',
        'action': 'circuit_restart', 'type': 'comm_fault', 'id': 'w', 'name': 'NOMINAL_OPS',
        'enabled': False, 'floor': 1, 'level': 'info', 'seconds': 60, 'member': 'n1',
        'message': 'start'}


def send(member, data):
    """The status that comes back for these bytes; None if the connection is only closed."""
    with member.connect() as connection, contextlib.suppress(ConnectionError):
        connection.sendall(data)
        status = re.match(rb'HTTP/1\.\d (\d+)', connection.recv(4096))
        return int(status[1]) if status else None
    return None


def is_closed(connection):
    with contextlib.suppress(ConnectionError):
        return bool(select.select([connection], [], [], 0)[0]) and connection.recv(4096) == b''
    return True


def check_malformed(member):
    statuses = [send(member, data) for data in MALFORMED]
    check(all(s is None or s >= 400 for s in statuses) and not member.said('api_command'),
          f'malformed and oversized requests are refused: {statuses}')
    chunks = HEAD + b'Transfer-Encoding: chunked\r\n\r\n' + b'1001\r\n' + b' ' * 4097
    check(send(member, HEAD + b'Content-Length: 4097\r\n\r\n') == 413
          and send(member, chunks + b'\r\n0\r\n\r\n') == 413
          and member.ask('POST', '/resume', '{}'.ljust(4096))[0] == 200, 'a body has 4096 bytes')
    for body, words in ((b'{', 'line 1, column 1'), (b'[]', 'no JSON object'), (b'\xff', 'no JSON'),
                        (b'[' * 4000, 'no JSON'), (b'{"reason":"a","reason":"b"}', 'duplicate'),
                        (b'{"reson":"a"}', "mean 'reason'"), (b'{"reason":1}', "'reason' must be")):
        status, answer = member.ask('POST', '/pause', body)
        expect((status, answer['message']), 400, words, ascii(body[:30]))
    expect(member.post('/trigger'), 400, "'action' is missing", 'no body')
    expect(member.post('/pause?reason=a'), 400, 'into the body', 'a field in the query')
    expect(member.post('/pause?wait=301'), 400, 'from 0 to 300', 'too long a wait')
    expect(member.post('/status'), 405, 'GET', 'the wrong method')
    expect(member.post('/step_down'), 404, "'/step-down'", 'a misspelt path')
    queries = ('limit=0', 'limit=1001', 'limit', 'before=x', 'kind=%27', 'action=' + 'a' * 32, 'x')
    check([member.code('/history?' + q) for q in queries] == [400] * len(queries)
          and member.get('/history?action=%27%20OR%201=1')['history'] == [], 'odd queries')


def check_random_bytes(member):
    draw = random.Random(1)
    good = (b'POST /anomaly?wait=0 HTTP/1.1\r\nHost: localhost\r\nContent-Length: 48\r\n\r\n'
            b'{"type":"t","severity":0.1,"metadata":{"a":[1]}}')
    check(send(member, good) == 200, 'a good request')
    for _ in range(1000):
        data = bytearray(good[:draw.choice((len(good), draw.randrange(1, len(good))))])
        for _ in range(draw.randrange(3)):
            data[draw.randrange(len(data))] = draw.randrange(256)
        with member.connect() as connection, contextlib.suppress(ConnectionError):
            connection.sendall(data)
    check(member.code('/leader') == 200 and
          wait(lambda: member.metrics()['muster_api_connections'] == 1, PATIENCE),
          '1000 damaged copies of it, whose clients leave at once, leave nothing behind')


def command_fields():
    for path, item in SPEC['paths'].items():
        if content := item.get('post', {}).get('requestBody', {}).get('content'):
            schema = content['application/json']['schema']
            for field in schema['properties']:
                yield path, field, {name: GOOD[name] for name in schema.get('required', ())}


def check_every_field(member):
    wrong, count = [], 0
    for path, field, good in command_fields():
        for value in ODD_TEXTS + ODD_VALUES:
            status, _ = member.ask('POST', path + '?wait=0', {**good, field: value})
            must_fail = isinstance(value, str) and re.search('[\0-\x1f\x7f\ud800]|a{256}', value)
            count += 1
            if status not in ((400,) if must_fail else (200, 202, 400, 409)):
                wrong.append((path, field, value, status))
    check(count > 400 and not wrong, f'{count} odd values are refused or taken as text: {wrong!a}')
    check(not member.said('phase'), 'none has passed for another command')
    expect(member.post('/work', id='x', action='y', parameters='idempotent=yes'), 409, 'needs id=',
           'nor does one pass for another field')
    check(any(e['text'].endswith(': pause %s%n') for e in member.said('api_command')),
          'the log has them as text')
    member.post('/resume')
    member.post('/trigger', action='cache_purge', reason='<b>"' + 'é' * 40)
    rows = wait(lambda: member.get('/history?action=cache_purge')['history'])
    check(rows and '<b>' in rows[0]['reason'], f'so has the history: {rows!a:.300}')
    for number in range(60):
        member.post('/anomaly', type=f'type{number}', severity=0.1)
    member.set_health(components={**dict.fromkeys(ODD_TEXTS[:4] + ODD_TEXTS[5:16], 'FAILED'),
                                  **{f'c{n}': 'HEALTHY' for n in range(100)}})
    series = wait(lambda: 'component_name="c0"' in str(m := member.metrics()) and m, PATIENCE)
    label = r'\w+="([^"\\\n]|\\["\\])*"'
    types = {s.split('"')[1] for s in series if s.startswith('astraguard_anomalies')}
    check(all(re.fullmatch(rf'\w+(\{{{label}(,{label})*\}})?', s) for s in series)
          and len(types) == 33 and 'a:b,' in types
          and sum(s.startswith('astraguard_component_health') for s in series) == 64,
          'labels from outside are well-formed, and bounded in number')


def check_browsers(member):
    codes = [member.ask('GET', '/status', headers=headers, tcp=True)[0] for headers in (
        {'Origin': 'http://page.example'}, {'Host': 'page.example:8008'},
        {'Host': '127.0.0.1.page.example'}, {'Host': '[::1]:8008'}, {})]
    check(codes == [403, 403, 403, 200, 200], f'a port without a token is not for pages: {codes}')


def check_read_only(member):
    def codes(method):
        return {member.ask(method.upper(), path, tcp=True)[0]
                for path, item in SPEC['paths'].items() if method in item}
    before = len(member.said('api_command'))
    check(codes('post') == {403} and len(member.said('api_command')) == before,
          'a port without a token takes no command')
    check(codes('get') == {200}, 'it answers every query')


def check_tokens(member, folder):
    def code(authorization, path='/status', method='GET'):
        headers = {'Authorization': authorization} if authorization else {}
        return member.ask(method, path, headers=headers, tcp=True)[0]
    wrong = (None, 'Bearer', 'Bearer ', TOKEN, f'Basic {TOKEN}', f'Bearer {TOKEN[:-1]}',
             f'Bearer {TOKEN}x', f'Bearer {TOKEN.upper()}', 'Bearer ' + 'a' * 5000, 'Bearer \xff')
    check({code(a) for a in wrong} == {401} and code(f'Bearer {TOKEN}') == 200, 'wrong tokens')
    is_open = [path for path, item in SPEC['paths'].items()
               if code(None, path, next(iter(item)).upper()) != 401]
    check(is_open == ['/livez', '/readyz', '/leader', '/metrics']
          and not member.said('api_command')
          and member.code('/status') == 200, f'only the socket and {is_open} need none')
    write(folder + '/token', 'another-token-for-these-tests')
    check(wait(lambda: code(f'Bearer {TOKEN}') == 401)
          and code('bearer another-token-for-these-tests') == 200, 'the file may change')
    write(folder + '/token', '')
    check(wait(lambda: code('Bearer another-token-for-these-tests') == 401)
          and code('Bearer ') == 401, 'an empty file lets nobody in')


def check_slow_clients(member):
    slow = {'nothing': b'', 'first line': b'GET /', 'headers': HEAD + b'X: ',
            'body': HEAD + b'Content-Length: 4000\r\n\r\n'}
    began, connections, ended = time.monotonic(), {}, {}
    for name, start in slow.items():
        connections[name] = member.connect(tcp=True)
        connections[name].sendall(start)
    deaf = member.connect()
    deaf.sendall(b'GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n' * 200)
    while len(ended) < len(slow) and time.monotonic() < began + PATIENCE:
        for name in slow.keys() - ended.keys():
            if is_closed(connections[name]):
                ended[name] = round(time.monotonic() - began, 1)
            elif slow[name]:
                with contextlib.suppress(ConnectionError):
                    connections[name].sendall(b'a')
        time.sleep(0.05)
    check(len(ended) == len(slow) and min(ended.values()) >= 1 and ended['nothing'] >= 3,
          f'clients that send a byte now and then are dropped, after seconds: {ended}')
    check(wait(lambda: member.metrics()['muster_api_connections'] == 1, PATIENCE),
          'so is one that does not read')


def check_many_connections(member):
    """The daemon may open 300 files."""
    connections = [member.connect(tcp=True) for _ in range(400)]
    check(member.ask('GET', '/leader', tcp=True)[0] == 200 and member.code('/leader') == 200
          and wait(lambda: is_closed(connections[0])) and not is_closed(connections[-1]),
          'with more connections than it has descriptors the oldest go, and it still serves')
    expect(member.post('/trigger', action='circuit_restart'), 200, 'success', 'and runs actions')
    for connection in connections:
        connection.close()


def check_stop_under_requests(member, folder):
    write(folder + '/hold', '')
    with concurrent.futures.ThreadPoolExecutor() as pool:
        trigger = pool.submit(member.post, '/trigger', action='safe_mode')
        wait(lambda: len(member.said('action_started')) == 2, PATIENCE)
        burst = [member.connect() for _ in range(8)]
        for connection in burst:
            connection.sendall(b'GET /history HTTP/1.1\r\nHost: localhost\r\n\r\n' * 100)
        member.process.terminate()
        check(wait(lambda: 'shutting down' in str(member.get('/readyz')))
              and member.code('/leader') == 503, 'a daemon that drains is not ready')
        os.remove(folder + '/hold')
        expect(trigger.result(), 200, 'success', 'a command that waits still gets its answer')
    check(member.process.wait(PATIENCE) == 0 and not member.errors(),
          f'and it stops in order, with requests under way {member.errors()[:2000]}')
    member.process = None


def test_api_bad_requests(folder):
    api = "api: {listen: '127.0.0.1:0', idle_timeout: 5s}\n"
    with alone(folder + '/odd', ENHANCED + api + 'work_items: 8\n') as member:
        check_malformed(member)
        check_browsers(member)
        check_read_only(member)
        check_every_field(member)
        check_random_bytes(member)
        with open(member.log, encoding='utf-8') as log:
            check(all(json.loads(line)['event'] for line in log.read().split('\n')[:-1])
                  and len(member.said('leader_elected')) == 1, 'the log is whole; it still leads')
    with alone(folder + '/token', "api: {listen: '127.0.0.1:0', token_file: token}\n") as member:
        check_tokens(member, folder + '/token')
    with alone(folder + '/slow',
               "api: {listen: '127.0.0.1:0', request_timeout: 1s, idle_timeout: 3s}\n") as member:
        check_slow_clients(member)
    with alone(folder + '/many', ON_A_PORT, ('prlimit', '--nofile=300')) as member:
        check_many_connections(member)
        check_stop_under_requests(member, folder + '/many')
