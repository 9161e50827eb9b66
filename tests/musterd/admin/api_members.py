# SPDX-License-Identifier: Apache-2.0
"""Daemons with the admin API, and a client that holds every answer against docs/openapi.yaml."""
import contextlib
import http.client
import json
import os
import re
import signal
import socket
import subprocess

import jsonschema
import yaml

from build_directory import built
from cluster import Redis
from live_checks import check, percentile, wait

__all__ = ['check', 'percentile', 'wait']

ROOT = os.path.normpath(os.path.join(os.path.dirname(os.path.abspath(__file__)), '../../..'))
PATIENCE = 60  # seconds for anything, on a busy machine
TOKEN = 'a-token-for-these-tests'
with open(os.path.join(ROOT, 'docs/openapi.yaml'), encoding='utf-8') as spec_file:
    SPEC = yaml.safe_load(spec_file)
CONFIG = """node: {name}
state: {name}
health: {{file: {name}.json}}
actions: {{default: [/bin/true], cache_purge: [/bin/false], safe_mode: [./held]}}
"""
PLACES = 'recovery_actions: {safe_mode: {runs_on: leader}}\n'
LOCAL = 'coordinator: {type: local}\n'
ON_A_PORT = "api: {listen: '127.0.0.1:0'}\n"
ENHANCED = f"""include: [{ROOT}/examples/config/policies.yaml, {ROOT}/examples/config/phases.yaml]
advanced: {{verify_recovery_success: false, max_actions_per_hour: 64}}
initial_phase: NOMINAL_OPS
poll_interval: 300ms
"""
# An action that runs for as long as a file `hold` lies beside it.
HELD = '#!/bin/sh\nwhile [ -e "$(dirname "$0")/hold" ]; do sleep 0.05; done\n'


def tool(name):
    return os.path.join(built('tools'), name)


def write(path, text, mode=0o644):
    with open(path + '.new', 'w', encoding='utf-8') as file:
        file.write(text)
    os.chmod(path + '.new', mode)
    os.rename(path + '.new', path)


def check_against_spec(method, path, status, body):
    """Raises unless the OpenAPI file allows this answer."""
    responses = SPEC['paths'].get(path.split('?')[0], {}).get(method.lower(), {}).get('responses')
    response = {'$ref': '/Error'}
    if responses and (status < 400 or str(status) in responses):
        response = responses[str(status)]
    if '$ref' in response:
        response = SPEC['components']['responses'][response['$ref'].split('/')[-1]]
    schema = response['content']['application/json']['schema']
    jsonschema.Draft202012Validator({**schema, 'components': SPEC['components']}).validate(body)


class Member:
    """One daemon. Its log goes to a file, so that nothing here holds it up."""

    def __init__(self, folder, name, more):
        self.folder, self.name, self.process = folder, name, None
        self.config = os.path.join(folder, name + '.yaml')
        self.socket = os.path.join(folder, name, 'api.sock')
        self.log = os.path.join(folder, name + '.log')
        os.makedirs(folder, exist_ok=True)
        write(os.path.join(folder, 'held'), HELD, 0o755)
        write(os.path.join(folder, 'token'), TOKEN + '\n')
        self.configure(more)
        self.set_health()

    def configure(self, more):
        places = '' if 'recovery_actions:' in more else PLACES
        write(self.config, CONFIG.format(name=self.name) + places + more)

    def set_health(self, failed=0, circuit='CLOSED', components=None):
        write(os.path.join(self.folder, self.name + '.json'), json.dumps({
            'system': {'status': 'FAILED' if failed else 'HEALTHY', 'failed_components': failed},
            'circuit_breaker': {'state': circuit, 'open_duration_seconds': 0},
            'retry': {'failures_1h': 0}, 'components': components or {}}))

    def start(self, launcher=(), may_fail=False):
        with open(self.log, 'wb') as log, open(self.log + '.errors', 'wb') as errors:
            self.process = subprocess.Popen([*launcher, tool('musterd'), '--config', self.config],
                                            stdout=log, stderr=errors)
        wait(lambda: self.said('started') or self.process.poll() is not None, PATIENCE)
        if not may_fail and not self.said('started'):
            raise RuntimeError(f'{self.name} does not start: {self.errors()}')
        return self

    def said(self, event):
        with open(self.log, encoding='utf-8') as file:
            return [json.loads(line) for line in file.read().split('\n')[:-1]
                    if f'"event":"{event}"' in line]

    def errors(self):
        with open(self.log + '.errors', encoding='utf-8', errors='replace') as file:
            return file.read()

    def port(self):
        return next(int(e['text'].split(':')[-1]) for e in self.said('api_listening')
                    if e['text'].startswith('http://'))

    def connect(self, tcp=False):
        if tcp:
            return socket.create_connection(('127.0.0.1', self.port()), timeout=PATIENCE)
        connection = socket.socket(socket.AF_UNIX)
        connection.connect(self.socket)
        connection.settimeout(PATIENCE)
        return connection

    def ask(self, method, path, body=None, headers=None, tcp=False):
        """(status, answer); an answer in JSON is parsed, and held against the OpenAPI file."""
        with contextlib.closing(http.client.HTTPConnection('localhost')) as client:
            client.sock = self.connect(tcp)
            client.request(method, path, json.dumps(body) if isinstance(body, dict) else body,
                           headers or {})
            response = client.getresponse()
            text = response.read().decode('ascii')
        if response.getheader('Content-Type') != 'application/json' or method == 'HEAD':
            return response.status, text
        check_against_spec('GET' if method == 'OPTIONS' else method, path, response.status,
                           json.loads(text))
        return response.status, json.loads(text)

    def get(self, path):
        return self.ask('GET', path)[1]

    def code(self, path):
        return self.ask('GET', path)[0]

    def post(self, path, **fields):
        status, answer = self.ask('POST', path, fields or None)
        return status, answer['message']

    def metrics(self):
        """{'name{labels}': value}"""
        lines = (line.rsplit(' ', 1) for line in self.get('/metrics').splitlines()
                 if not line.startswith('#'))
        return {series: float(value) for series, value in lines}

    def kill(self):
        if self.process:
            self.process.send_signal(signal.SIGCONT)
            self.process.kill()
            self.process.wait()
            self.process = None

    def stop(self):
        """Checks that it stops in order, and that no sanitizer has said anything."""
        self.process.terminate()
        code = self.process.wait(timeout=PATIENCE)
        self.process = None
        check(code == 0 and not self.errors() and not os.path.exists(self.socket),
              f'{self.name} stops in order, and removes its socket: {code} {self.errors()[:2000]}')


@contextlib.contextmanager
def alone(folder, more='', launcher=()):
    """A daemon that leads a cluster of its own."""
    member = Member(folder, 'n1', LOCAL + more)
    try:
        member.start(launcher)
        wait(lambda: member.said('leader_elected'), PATIENCE)
        yield member
        if member.process:
            member.stop()
    finally:
        member.kill()


class Trio:
    """Three daemons on a Redis of their own, for a `with` statement."""

    def __init__(self, folder, more='', times='lease_ttl: 5s\nheartbeat_every: 1s\nvote_ttl: 6s\n'):
        self.redis = Redis(folder, 'redis')
        self.common = ('members: [n1, n2, n3]\nbootstrap: all\n'
                       f'store: {{host: 127.0.0.1, port: {self.redis.port}, password: secret}}\n'
                       + times + more)
        self.members = [Member(folder, name, self.common) for name in ('n1', 'n2', 'n3')]

    def __enter__(self):
        with contextlib.ExitStack() as on_failure:
            on_failure.push(self)
            self.redis.start()
            for member in self.members:
                member.start()
            on_failure.pop_all()
        return self

    def __exit__(self, *_):
        for member in self.members:
            member.kill()
        self.redis.kill()

    def settled(self):
        """The leader, then the other members that run, once all are ready and know each other."""
        def agreed():
            running = [m for m in self.members if m.process]
            statuses = [m.get('/status') for m in running]
            ordered = sorted(running, key=lambda m: m.code('/leader'))
            return ordered[0].code('/leader') == 200 and all(
                s['ready'] and s['leader'] == ordered[0].name and s['voters_live'] == len(running)
                for s in statuses) and ordered
        found = wait(agreed, 2 * PATIENCE)
        if not found:
            raise TimeoutError('the members do not agree on a leader')
        return found


def expect(answer, status, pattern, what):
    """Check the (status, message) of a command."""
    return check(answer[0] == status and re.search(pattern, answer[1]), f'{what}: {answer!a:.300}')
