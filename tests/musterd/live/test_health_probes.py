# SPDX-License-Identifier: Apache-2.0
"""Health sources and failover on health.

With `-m tooling` it instead prints failover times with default settings, and the cost of an idle
daemon.
"""
import contextlib
import http.server
import os
import pathlib
import re
import socket
import subprocess
import tempfile
import threading
import time

import pytest

from cluster import Redis, free_port
from one_daemon import Daemon
from live_checks import TOOLS, check, wait
from written import is_gone

pytestmark = [pytest.mark.ci, pytest.mark.realtime]

MUSTERD, MUSTER = TOOLS['musterd'], TOOLS['muster']
PATIENCE = 40
ALONE = 'node: n1\nstate: state\ncoordinator: {type: local}\nheartbeat_every: 100ms\n'
QUICK = 'interval: 100ms, timeout: 10s'
UP, BELOW_THRESHOLD, UNKNOWN, DOWN = 1, 0.84, 0.5, 0.3  # scores


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.requests += 1
        if self.server.gate:
            self.server.gate.acquire()
        status, body = self.server.answer
        with contextlib.suppress(OSError):
            self.send_response(status)
            self.end_headers()
            self.wfile.write(body.encode('latin-1'))

    def log_message(self, *_):
        pass


class Endpoint(http.server.ThreadingHTTPServer):
    answer, requests, gate = (200, '{"status": "UP"}'), 0, None

    def __init__(self):
        super().__init__(('127.0.0.1', 0), Handler)
        self.url = f'http://127.0.0.1:{self.server_port}/health'
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def serve(self, count):
        goal = self.requests + count
        return wait(lambda: self.requests >= goal, PATIENCE)


class Member(Daemon):
    def __init__(self, folder, config, env=None):
        super().__init__(MUSTERD, tempfile.mkdtemp(dir=folder), config, env=env)

    def metrics(self):
        with contextlib.suppress(OSError), socket.socket(socket.AF_UNIX) as api:
            api.connect(f'{self.folder}/state/api.sock')
            api.sendall(b'GET /metrics HTTP/1.0\r\nHost: localhost\r\n\r\n')
            return api.makefile().read()
        return ''

    def scores(self, score):
        return wait(lambda: f'\nmuster_health_score {score}\n' in self.metrics(), PATIENCE)

    def count(self, event):
        return sum(e['event'] == event for e in self.lines())


def check_config(folder, text, base=ALONE):
    path = pathlib.Path(folder, 'check.yaml')
    path.write_text(base + text + '\n')
    done = subprocess.run([MUSTERD, '--config', path, '--check'], capture_output=True, text=True)
    return done.returncode, done.stdout + done.stderr


def test_errors(folder):
    for text, message in (('health: {file: h, tcp: 1}', 'exactly one of'),
                          ('health: {url: "localhost/health"}', 'needs an HTTP or HTTPS URL'),
                          ('health: {url: "http://localhost:99999"}', 'needs an HTTP or HTTPS URL'),
                          ('health: {tcp: localhost}', 'needs a port'),
                          ('health: {command: []}', 'needs a program'),
                          ('health: {command: [./missing]}', 'cannot be run'),
                          ('health: {command: [sh, -c, exit 3], timeout: 30s}', 'exit status 3'),
                          ('health: {file: h, interval: 1s}', "does not apply to 'file'"),
                          ('health: {file: h}\nhealth_failover: program', "needs 'while_leading'"),
                          ('while_leading: [sh]\nhealth_failover: node', "'health' is missing")):
        code, output = check_config(folder, text)
        check(code != 0 and message in output, f'--check: {message}')
    check(check_config(folder, 'health: {command: ["true"], timeout: 30s}')[0] == 0,
          'a probe needs no actions')


def test_bodies(folder):
    e = Endpoint()
    failure, unreadable = 'reports a failure', 'cannot be read'
    for rest, message in (('"system": {"cpu": 3}', failure), ('"system": "HEALTHY"', failure),
                          ('"retry": 5', 'retry is 5'), ('"circuit_breaker": "OPEN"', failure),
                          ('"x": "\xe9"', unreadable), ('"x": 1, "x": 2', failure),
                          ('"x": {', unreadable), (f'"x": "{"a" * 1_100_000}"', unreadable)):
        for status in ('DOWN', 'UP'):
            e.answer = 200, f'{{"status": "{status}", {rest}}}'
            code, output = check_config(folder, f'health: {{url: "{e.url}", {QUICK}}}')
            passes = status == 'UP' and message != unreadable
            check(code == 0 if passes else code == 74 and message in output,
                  f'{status} with {rest[:30]!a}: exit {code}')
    e.answer = 200, '{"status": "critical"}'
    check("'critical'" in check_config(folder, f'health: {{url: "{e.url}", {QUICK}}}')[1],
          'an unrecognized status is named')


def test_check(folder):
    for name, text in (('crlf', '#!/bin/sh\r\n'), ('env', '#!/usr/bin/env no-such-shell\n'),
                       ('lost', '#!/no/sh\n'), ('bom', '\ufeff' + 'a' * 32)):
        pathlib.Path(folder, name).write_bytes(text.encode())
        pathlib.Path(folder, name).chmod(0o700)
    program = 'while_leading: [sleep, "600"]\n'
    with socket.create_server(('127.0.0.1', 0)) as taken:
        for text, message in (
                ('log: {file: no/x}', 'No such file'), ('recording: no/x', 'No such file'),
                ('api: {socket: no/x}', 'No such file'), ('log: {file: .}', 'Is a directory'),
                (f'api: {{listen: "127.0.0.1:{taken.getsockname()[1]}"}}', 'in use'),
                ('recording: ./check.yaml', 'would overwrite'), ('on_change: [./crlf]', 'CRLF'),
                ('on_change: [./env]', 'interpreter'), ('on_change: [./]', 'not a regular file'),
                ('actions: {default: [./lost]}', 'interpreter'),
                ('health: {command: [./missing]}\nhealth_failover: program', 'cannot be run'),
                ('store: {host: 127.0.0.1, password: "a${Zq7xK}"}', 'has no value')):
            code, output = check_config(folder, program + text)
            check(code != 0 and message in output and 'Zq7xK' not in output, f'--check: {text!r}')
    check(check_config(folder, program + 'api: {listen: "127.0.0.1:0", token_file: bom}\n'
                       'log: {file: state/log}')[0] == 0, 'a token may have a byte-order mark')
    for text, message in (('  password: #x', 'password is empty'),
                          ('  password_file: bom', 'byte-order mark'),
                          ('request_timeout: 1us', 'below 1ms')):
        output = check_config(folder, f'{program}store:\n  path: no.sock\n{text}',
                              'node: n1\nmembers: [n1]\nstate: state\n')[1]
        check(message in output, f'--check: {message}')


def test_running(folder):
    pids = pathlib.Path(folder, 'detached')
    api = f'api: {{listen: "127.0.0.1:{free_port()}"}}\n'
    m = Member(folder, ALONE + api + 'health: {command: [sh, -c, "setsid sleep 30 & '
               f'echo $! >>{pids}; sleep 0.1"], interval: 1h, timeout: 10s}}')
    check(m.scores(UP) and is_gone(int(pids.read_text())), 'a passing command leaves no process')
    code, output = check_config(m.folder, api + 'while_leading: [sh]')
    check(code == 0 and output.count('in use') == 2, '--check only warns of a running daemon')
    missing = ALONE + api + 'health: {command: [./missing]}'
    check(m.reload(missing)['event'] == 'reload_refused', 'a reload refuses a missing command')
    m.stop()
    check(Member(folder, missing).process.wait(PATIENCE) == 74, 'and so does a start')


def test_slow_start(folder):
    with cluster(tempfile.mkdtemp(dir=folder), 'program', ', interval: 1h',
                 'lease_ttl: 3s\nheartbeat_every: 500ms') as ms:
        for m in ms:
            m.endpoint.answer = 503, ''
        m = running(ms)
        wait(lambda: m.endpoint.requests >= 2, PATIENCE)
        m.endpoint.answer = Endpoint.answer
        check(m.scores(UP), 'a starting program is probed again before a long interval ends')


def test_file(folder):
    path = pathlib.Path(folder, 'health.json')
    path.write_text('{"status": "UP", "components": {"disk space=9%": {"status": "UP"}}}')
    os.utime(path, (0, time.time() - 7200))
    m = Member(folder, ALONE + f'health: {{file: {path}, max_age: none}}')
    check(m.scores(UP), 'status UP is fully healthy, at any age without a limit')
    check('status{component_name="disk space=9%"} 0' in m.metrics(), 'a component keeps its name')
    m.reload(ALONE + f'health: {{file: {path}, max_age: 1h}}')
    check(m.scores(UNKNOWN) and m.said('health_unknown', 'max_age'), 'an old file is unknown')
    os.utime(path, (0, time.time() + 7200))
    check(wait(lambda: m.said('health_unknown', 'in the future'), PATIENCE), 'so is a future one')
    path.write_text('{"status": "DOWN"}')
    check(m.scores(DOWN), 'status DOWN has failed')
    check(m.reload(ALONE + 'health: {command: ["true"]}')['event'] == 'reload_refused',
          'a reload does not replace a file by a probe')
    m.stop()


def test_http(folder):
    e = Endpoint()
    e.gate = threading.Semaphore(1)
    url = e.url.replace('//', '//me:hidden@') + '?key=hidden'
    m = Member(folder, ALONE + f'health: {{url: "{url}", interval: 10ms, timeout: 60s}}',
               {**os.environ, 'no_proxy': '', 'http_proxy': f'http://127.0.0.1:{free_port()}'})
    check(m.scores(UP), 'an endpoint is probed directly, whatever the proxy')
    goal = 2  # one request is answered, the next one waits
    for status, body, times, score in ((503, '', 2, BELOW_THRESHOLD), (204, '', 1, UP),
                                       (503, '{"status": "UP"}', 2, BELOW_THRESHOLD),
                                       (503, '{"status": "UP"}', 1, DOWN),
                                       (200, '{"status": "running"}', 1, UP),
                                       (200, '{"status": "DOWN"}', 3, DOWN),
                                       (200, 'x' * 2_000_000, 1, UP), (404, '', 3, DOWN),
                                       (200, '{"status": "ok", "components": []}', 1, UP)):
        e.answer = status, body
        goal += times
        e.gate.release(times)
        wait(lambda goal=goal: e.requests >= goal, PATIENCE)
        check(m.scores(score), f'{times} times {status} {body[:40]}: score {score}')
    check(m.said('probe_failed', 'HTTP status 503') and 'hidden' not in str(m.lines()),
          'the log has the reason, and no secret')
    check(m.stop(PATIENCE) == 0, 'a hanging probe does not prevent a shutdown')


def test_tcp_and_command(folder):
    port = free_port()
    m = Member(folder, ALONE + f'health: {{tcp: "127.0.0.1:{port}", {QUICK}}}')
    check(m.scores(DOWN), 'a closed port has failed')
    with socket.create_server(('127.0.0.1', port)):
        check(m.scores(UP), 'an open port is healthy')
    m.reload(ALONE + f'health: {{command: [test, -e, {folder}/good], {QUICK}}}')
    check(m.scores(DOWN), 'a command fails')
    pathlib.Path(folder, 'good').touch()
    check(m.scores(UP), 'a command passes')
    m.reload(ALONE + f'health: {{command: [sh, -c, "setsid sleep 300 & echo $! >>{folder}/pids; '
             'wait"], interval: 100ms, timeout: 300ms}')
    pids = pathlib.Path(folder, 'pids')
    check(m.scores(DOWN) and m.said('probe_failed', 'timed out'), 'a command times out')
    check(wait(pids.exists, PATIENCE) and m.stop() == 0 and
          all(is_gone(int(pid)) for pid in pids.read_text().split()), 'and leaves no process')


@contextlib.contextmanager
def cluster(folder, mode, probe='', more=''):
    """Three members with a config of eight lines, and their endpoints."""
    redis = Redis(folder, mode).start()
    members = []
    try:
        for name in ('n1', 'n2', 'n3'):
            e = Endpoint()
            members.append(Member(folder, f"""node: {name}
members: [n1, n2, n3]
bootstrap: all
state: state
store: {{host: 127.0.0.1, port: {redis.port}, password: secret}}
while_leading: [sleep, "600"]
health: {{url: "{e.url}"{probe}}}
health_failover: {mode}
{more}"""))
            members[-1].endpoint = e
        yield members
    finally:
        for m in members:
            m.stop()
        redis.kill()


def running(members):
    """The one among these that runs the program."""
    return wait(lambda: next((m for m in members
                              if m.count('program_runs') > m.count('program_ended')), None), 60)


@pytest.mark.parametrize('mode', ['node', 'program'])
def test_failover(folder, mode):
    with cluster(folder, mode, ', interval: 200ms, timeout: 60s',
                 'lease_ttl: 6s\nheartbeat_every: 1s\nlog: {level: debug}\nrecording: trace\n'
                 + ('health_recovery_time: 1h' if mode == 'program' else '')) as members:
        first = running(members)
        others = [m for m in members if m is not first]
        first.scores(UP)
        gate = first.endpoint.gate = threading.Semaphore(0)
        goal = first.count('lease_extended') + 3
        check(wait(lambda: first.count('lease_extended') >= goal, PATIENCE),
              f'{mode}: the lease is renewed while a probe hangs')
        check(all((m.endpoint.requests > 0) == (mode == 'node') for m in others),
              f'{mode}: followers probe a node, but not a program')
        first.endpoint.answer, first.endpoint.gate = (503, ''), None
        gate.release()
        second = running(others)
        check(second and first.said('unhealthy', 'hands over'), f'{mode}: 503 moves the program')
        third = next(m for m in others if m is not second)
        second.scores(UP)
        second.endpoint.answer = 503, ''
        running([third]).scores(UP)
        third.endpoint.answer = 503, ''
        check(third.wait_for('unhealthy', 'keeps leading', PATIENCE) and third.endpoint.serve(8) and
              not third.said('handover'), f'{mode}: the last member keeps the program')
    replay = subprocess.run([MUSTER, 'replay', f'{first.folder}/trace'], capture_output=True)
    check(replay.returncode == 0, f'{mode}: the recording replays')


@pytest.mark.tooling
def test_measurements(folder, monkeypatch):
    monkeypatch.delenv('MALLOC_PERTURB_')  # filling allocations makes unused pages resident
    with cluster(folder, 'node') as members:
        m = running(members)
        clock = ~m.process.pid << 3 | 2  # as from clock_getcpuclockid(3)
        time.sleep(5)
        before = time.clock_gettime(clock)
        time.sleep(30)
        share = (time.clock_gettime(clock) - before) / 30
        status = pathlib.Path(f'/proc/{m.process.pid}/status').read_text()
        rss, private = (int(re.search(key + r':\s*(\d+)', status)[1]) * 1024 / 1e6
                        for key in ('VmRSS', 'RssAnon'))
        # About 13 MB are pages of shared libraries, of which the kernel maps a varying number.
        check(share <= 0.002 and private <= 3.5 and rss <= 20,
              f'idle leader: {share:.3%} of a core, {rss:.1f} MB resident, {private:.1f} private')
        for _ in range(5):
            m.endpoint.serve(1)
            time.sleep(0.05)  # the worst case: just after a probe
            m.endpoint.answer, start = (503, ''), time.monotonic()
            successor = running([other for other in members if other is not m])
            took = time.monotonic() - start
            check(took <= 3 * 2 + 2, f'the program runs elsewhere after {took:.2f} s')
            m.endpoint.answer, m = Endpoint.answer, successor
