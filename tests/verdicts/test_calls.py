# SPDX-License-Identifier: Apache-2.0
"""The trigger `calls` and the faults of one reply, as a client and its server see them."""
import json
import re

import pytest
import yaml

from program_pairs import PAIRS

pytestmark = pytest.mark.ci

SERVER = '''from http.server import *
class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    wbufsize = -1
    def log_message(self, *_):
        pass
    def do_POST(self):
        size = int(self.headers["Content-Length"])
        assert len(self.rfile.read(size)) == size
        print("executed", self.path, flush=True)
        self.send_response(200)
        self.send_header("Content-Length", "900")
        self.end_headers()
        self.wfile.write(b"x" * 900)
ThreadingHTTPServer(("", 80), Handler).serve_forever()'''
# Each request takes two writes. A second connection is used in between.
CLIENT = '''import http.client, sys, time
main, other = (http.client.HTTPConnection(sys.argv[1], timeout=2) for _ in range(2))
def post(connection, path):
    try:
        connection.request("POST", path, b"body")
        result = len(connection.getresponse().read())
    except (OSError, http.client.HTTPException) as error:
        result = type(error).__name__
        connection.close()
    print("got", path, result, flush=True)
for i in range(3):
    post(other, "/orders/new")
    post(main, f"/orders/{i}?token=hunter2")
    time.sleep(0.3)
time.sleep(99)'''
REDIS_CLIENT = r'''import socket, time
def connect():
    return socket.create_connection(("store", 6379), timeout=2)
def call(s, *words):
    try:
        s.sendall(b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%s\r\n" % (len(w), w) for w in words))
        return s.recv(99).strip().decode() or "EOF"
    except OSError as error:
        return type(error).__name__
main, other = connect(), connect()
print("got", call(main, b"incr", b"n"), flush=True)
time.sleep(0.5)
print("got", call(main, b"ping"), call(other, b"incrby", b"n", b"10"), flush=True)
time.sleep(99)'''
ORDER = {'when': 'net.sent', 'of': 'client', 'calls': 'POST /orders/*', 'nth': 2}


def write(project, *faults, is_local=False, client=CLIENT, **more):
    client = {'run': ['python3', '-c', client, 'localhost' if is_local else 'api'],
              'after': ['api'], **({'network': 'api'} if is_local else {})}
    project.write('s.yaml', {
        'version': 2, 'seeds': 1, 'duration': '8s', 'timeline': list(faults), **more,
        'cluster': {'process': 'command', 'groups': {
            'api': {'run': ['python3', '-c', SERVER], 'ready': {'port': 80}}, 'client': client}}})


def results(log):
    return re.findall(r'got /orders/\d\S* (\w+)', log)


@pytest.mark.parametrize('is_local', [False, True])
@pytest.mark.parametrize('keys, second, third', [
    ({'reply': 'lost'}, 'ConnectionResetError', '900'),
    ({'reply': 'closed'}, 'RemoteDisconnected', '900'),
    ({'reply': 'half'}, 'ConnectionResetError', '900'),
    ({'reply': 'half_closed'}, 'IncompleteRead', '900'),
    ({'reply': 'half_stalled'}, 'TimeoutError', '900'),
    ({'reply': 'half_stalled', 'for': '1s'}, '900', '900'),
    ({'reply': 'complete'}, '900', 'ConnectionResetError'),
    ({'reply': 'complete_closed'}, '900', 'BrokenPipeError|RemoteDisconnected'),
    ({'reply': 'never'}, 'TimeoutError', '900'),
    ({'reply': 'never', 'for': '1s'}, '900', '900')])
def test_only_one_connection_is_hit(project, keys, second, third, is_local):
    write(project, {**ORDER, 'reset': 'client', **keys}, is_local=is_local)
    log = project.passes('logs', 's.yaml')
    assert re.fullmatch(f'900 {second} ({third})', ' '.join(results(log)))
    assert log.count('got /orders/new 900') == 3
    assert 'executed /orders/1' in log
    assert "the reply to the call 'POST /orders/*' of client" in log
    project.passes('run', 's.yaml', '--strict')


WRITER = r'''import os, socket, sys, time
def attempt(step, *words):
    try:
        return step(*words)
    except OSError as error:
        return type(error).__name__
for _ in range(40):
    s = socket.create_connection((sys.argv[1], 80))
    parts = b"POST /orders/1 HTTP/1.1\r\nContent-Length: 8\r\n\r\n", b"12345678"
    print("got", *(attempt(os.write, s.fileno(), part) for part in parts), attempt(s.recv, 4),
          flush=True)
    s.close()
    time.sleep(0.05)
time.sleep(99)'''


@pytest.mark.parametrize('is_local', [False, True])
@pytest.mark.parametrize('reply, seen', [
    ('unsent', "ConnectionResetError BrokenPipeError b''"),
    ('half_sent', '46 4 ConnectionResetError')])
def test_a_write_itself_fails_and_the_server_executes_nothing(project, reply, seen, is_local):
    write(project, {'whenever': 'net.sent', 'of': 'client', 'calls': 'POST /orders/*',
                    'reset': 'client', 'reply': reply}, is_local=is_local, client=WRITER,
          recovery=False)
    log = project.passes('logs', 's.yaml')
    assert re.findall(r'\| got (.*)', log) == [seen] * 40 and 'executed' not in log


@pytest.mark.parametrize('is_local', [False, True])
def test_the_server_gets_the_half_of_a_request(project, is_local):
    write(project, {'when': 'net.sent', 'of': 'client', 'calls': 'POST /orders/*', 'nth': 2,
                    'reset': 'client', 'reply': 'half_sent'}, is_local=is_local, recovery=False,
          client=WRITER.replace('80))', '80)); s.setsockopt(6, socket.TCP_NODELAY, 1)'))
    whole, part = 'assert len(self.rfile.read(size)) == size', 'print(self.rfile.read1(), flush=1)'
    project.write('s.yaml', project.read('s.yaml').replace(whole, part))
    assert "b'1234'" in project.passes('logs', 's.yaml')


@pytest.mark.parametrize('reply, seen', [
    ('lost', ['ConnectionResetError', 'BrokenPipeError']), ('closed', ['EOF', 'EOF']),
    ('half', [':1', 'ConnectionResetError']), ('complete', [':1', 'ConnectionResetError']),
    ('never', ['TimeoutError', 'TimeoutError'])])
def test_the_simulated_redis(project, reply, seen):
    project.write('s.yaml', {
        'version': 2, 'seeds': 1, 'duration': '8s',
        'timeline': [{'when': 'net.sent', 'calls': 'INCR', 'reset': 'n1', 'reply': reply}],
        'cluster': {'process': 'command', 'nodes': 1,
                    'config': {'run': ['python3', '-c', REDIS_CLIENT]}}})
    assert ' '.join(re.findall(r'\| got (.*)', project.passes('logs', 's.yaml'))).split() == [
        *seen, ':11']


def test_a_kill_comes_after_the_last_write_of_the_call(project):
    write(project, {**ORDER, 'crash': 'client', 'disk': 'cached'})
    log = project.passes('logs', 's.yaml')
    assert results(log) == ['900']
    assert re.findall(r'executed /orders/(\d)', log) == ['0', '1']


def test_a_pause_holds_the_next_call(project):
    write(project, {**ORDER, 'pause': 'client', 'for': '1500ms'})
    log = project.passes('logs', 's.yaml')
    during = log[log.index('client is paused'):log.index('ended:')]
    assert re.findall(r'executed /orders/(\w+)', during) == ['1']


def test_logs_show_each_name_once(project):
    write(project)
    names = re.findall(r'\[calls: (.*)\]', project.passes('logs', 's.yaml', '--network'))
    assert names == ['POST /orders/new', 'POST /orders/*'] * 3


@pytest.mark.parametrize('glob, count', [
    ('POST /orders/*', 3), ('POST /orders/**', 6), ('POST *', 6), ('*new', 3), ('*', 6),
    ('POST', 0)])
def test_globs(project, glob, count):
    write(project, expect=[{'event': 'net.sent', 'calls': glob, 'count': count}])
    project.passes('run', 's.yaml')


# ---- each fault against a client with the matching bug ----

BUGS = [('lost', 'INCR', 'the count is wrong'), ('closed', 'GET', 'the count is wrong'),
        ('half', 'GET', 'the count is wrong'), ('complete', 'GET', 'the count is wrong'),
        ('never', 'SELECT', 'recovery not met(?s:.*)n1 is still not ready')]
NOISE = [{'at': '200ms', 'slow': 'n1', 'by': '1ms', 'for': '1s'},
         {'at': '2s', 'pause': 'n1', 'for': '100ms'}]


def counter(project, bug, *faults, **more):
    project.write('call_bugs.pl', (PAIRS / 'call_bugs.pl').read_text())
    project.write('bug', f'{bug} INCR')
    project.write('s.yaml', {
        'version': 2, 'seeds': 1, 'duration': '5s', 'recovery': True, 'timeline': list(faults),
        'cluster': {'process': 'command', 'nodes': 1,
                    'config': {'run': ['perl', 'call_bugs.pl'], 'ready': {'output': 'ready'}}},
        **more})


def fault(reply, call, **more):
    return {'when': 'net.sent', 'calls': call, 'reset': 'n1', 'reply': reply, **more}


@pytest.mark.parametrize('reply, call, failure', BUGS)
def test_a_finding_fails_on_the_bug_and_passes_on_the_fix(project, reply, call, failure):
    counter(project, reply)
    project.passes('run', 's.yaml', '--strict')
    counter(project, reply, fault(reply, call), *NOISE)
    assert re.search(failure, project.fails('run', 's.yaml'))
    project.muster('shrink', 's.yaml', '--seed', 1, '-o', 'f.yaml', '--time', '10s')
    assert yaml.safe_load(project.read('f.yaml'))['timeline'] == [fault(reply, call)]
    assert re.search(failure, project.fails('run', 'f.yaml'))
    project.write('bug', 'none INCR')
    assert 'tests nothing' not in project.passes('run', 'f.yaml', '--strict')


@pytest.mark.parametrize('shrink_time', ['0', '5s'])
def test_a_finding_says_that_its_call_is_gone(project, shrink_time):
    counter(project, 'never', fuzz={'faults': ['no_reply'], 'from': '1ms', 'until': '1s'})
    output = project.fails('fuzz', 's.yaml', '--runs', 9, '--fail-fast', '--shrink-time',
                           shrink_time)
    assert re.search(r'faults: .*reply: never.*calls: ', output)
    [finding] = project.glob('findings/*.yaml')
    project.write(finding, project.read(finding).replace("calls: '*'", 'calls: INCR'))
    project.write('bug', 'none INCRBY')
    assert re.search(r'not checked: .* never fired.*calls: INCR\b',
                     ' '.join(project.passes('run', finding).split()))


def test_no_reply_for_later_calls_needs_the_opt_in(project):
    counter(project, 'never')
    assert re.search(r"no_reply \(opt-in; list them under 'often' in 'fuzz'",
                     project.passes('fuzz', 's.yaml', '--left-out', '--runs', 1))


def test_mutated_entries_stay_valid(project):
    counter(project, 'none', fuzz={'faults': ['reset'], 'often': ['no_reply']})
    output = project.passes('fuzz', 's.yaml', '--runs', 60, '--corpus', 'corpus', '-v')
    assert re.search(r'no_reply [1-9]', output) and 'invalid' not in output
    assert any('calls' in project.read(path) for path in project.glob('corpus/**/*.yaml'))
    assert 'invalid' not in project.passes('fuzz', 's.yaml', '--runs', 20, '--corpus', 'corpus')


# ---- when a fault counts ----

BLOCKED = r'''import socket, sys, time
redis = socket.create_connection(("store", 6379))
redis.sendall(b"BLPOP list %s\r\n" % sys.argv[1].encode())
time.sleep(99)'''


@pytest.mark.parametrize('seconds, has_effect', [(3, True), (30, False)])
def test_only_a_reply_is_an_effect(project, seconds, has_effect):
    project.write('s.yaml', {
        'version': 2, 'seeds': 1, 'duration': '3500ms', 'recovery': True,
        'timeline': [fault('lost', 'BLPOP')],
        'cluster': {'process': 'command', 'nodes': 1,
                    'config': {'run': ['python3', '-c', BLOCKED, str(seconds)]}}})
    output = project.passes('run', 's.yaml', '--trace-dir', 'traces')
    assert ('its call got no reply' not in output) == has_effect
    last = json.loads(project.read(project.glob('traces/*')[0]).splitlines()[-2])
    assert (last['t'] > 4e9) == has_effect  # recovery is judged a second after the reset


@pytest.mark.parametrize('entry, error', [
    ({'at': '1s', 'reset': 'n1', 'reply': 'lost'}, "'reply' needs a call"),
    ({'when': 'net.sent', 'reset': 'n1', 'reply': 'lost'}, "'reply' needs a call"),
    ({'at': '1s', 'calls': 'GET', 'crash': 'n1'}, "'calls' needs 'when: EVENT'"),
    ({'when': 'net.received', 'calls': 'GET', 'crash': 'n1'}, "'calls' applies only to net.sent"),
    (fault('lost', 'x' * 80), 'no call has so long a name'),
    (fault('late', 'GET'), 'lost, unsent, closed, complete'),
    (fault('lost', 'GET', silent=True), "remove 'silent'"),
    (fault('lost', 'GET', then='1s'), "remove 'then'"),
    (fault('lost', 'GET', **{'for': '1s'}), "'for' has no effect")])
def test_wrong_uses(project, entry, error):
    counter(project, 'none', entry)
    assert error in project.muster('lint', 's.yaml').output


def test_models_and_real_time_have_no_calls(project):
    counter(project, 'none', fault('lost', 'GET'),
            cluster={'process': 'command', 'nodes': 1,
                     'config': {'run': ['true'], 'time': 'real', 'root': 'shared'}})
    assert "'reply' needs 'process: command' in virtual" in project.exits([65], 'lint', 's.yaml')
    project.write('m.yaml', {'version': 2, 'duration': '9s', 'cluster': {'nodes': 3},
                             'timeline': [{'at': '1s', 'reset': 'n1', 'reply': 'lost'}]})
    assert "'reply' needs 'process: command' in virtual" in project.exits([65], 'lint', 'm.yaml')
