# SPDX-License-Identifier: Apache-2.0
"""`model: exactly-once`: what counts as a duplicate, and when `muster new` writes that model."""
import json

import pytest

pytestmark = pytest.mark.ci

DUPLICATE = 'no_duplicate_items'
# Once the fault has come, the first id is stored a second time.
REPEAT = [{'at': '500ms', 'pause': 'app', 'for': '100ms'},
          {'at': '1s', 'crash': 'app', 'disk': 'cached', 'for': '100ms'}]
SERVER = '[ -e /ids ] && head -1 /ids >>/ids; touch /ids; exec sleep 999'
STORE = """
    import http.server, os, socket
    ids = []
    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            if self.path != '/':
                ids.extend([self.path] * COPIES)
            self.send_response(200)
            self.end_headers()
            self.wfile.write(' '.join(ids).encode())
    START
    http.server.HTTPServer(('', 8000), Handler).serve_forever()"""
HAS_QUEUE = 'set  # not exactly-once, because a queue'
CLIENT = ['--write', 'GET http://app:8000/$ID', '--read', 'GET http://app:8000/']


def scenario(project, read, timeline=REPEAT, **load):
    return project.write('s.yaml', {
        'version': 2, 'seeds': 1, 'duration': '4s', 'timeline': timeline,
        'cluster': {'process': 'command', 'groups': {'app': {'run': ['sh', '-c', SERVER]}}},
        'workload': {'model': 'exactly-once', 'write': 'echo $ID >>/ids', 'read': read,
                     'clients': ['app'], **load}})


@pytest.mark.parametrize('read', ['cat /ids', 'xargs </ids', 'grep $ID /ids'])
def test_only_that_model_fails_a_duplicate(project, read):
    assert DUPLICATE in project.exits([1], 'run', scenario(project, read))
    project.passes('run', scenario(project, read, timeline=REPEAT[:1]))
    project.passes('run', scenario(project, read, model='set'))


@pytest.mark.parametrize('timeline', [[], REPEAT])
@pytest.mark.parametrize('read', ['cat /ids /ids', 'grep $ID /ids && echo $ID'])
def test_a_read_that_always_repeats_ids_is_a_mistake(project, read, timeline):
    output = project.exits([2], 'run', scenario(project, read, timeline))
    assert 'twice even without faults' in output and 'model: set' in output


def test_only_the_last_attempt_counts(project):
    """The first attempt lacks the first id, and has the others twice."""
    read = 'if [ -e /read ]; then cat /ids; else : >/read; sed 1d /ids; sed 1d /ids; fi'
    project.passes('run', scenario(project, read, [], within='10s'))


@pytest.mark.parametrize('before', [3, 7, 20])
def test_an_id_at_the_seam_of_a_long_line_counts_once(project, before):
    """muster gets such a line in parts of 8 MiB."""
    read = f'head -c {2**23 - before} /dev/zero | tr "\\0" .; xargs </ids'
    project.passes('run', scenario(project, read, []))


def send_to_redis(*words):
    command = f'*{len(words)}\r\n' + ''.join(f'${len(w)}\r\n{w}\r\n' for w in words)
    return (f"redis = socket.create_connection((os.environ['REDIS_HOST'], 6379)); "
            f"redis.send({command.encode()})")


@pytest.mark.parametrize('copies, start, model', [
    (1, send_to_redis('get', 'jobs'), 'exactly-once'),
    (2, '', 'set  # not exactly-once, because `read` prints ids twice'),
    (1, "socket.socket().connect_ex(('127.0.0.1', 9092))", HAS_QUEUE),
    (1, send_to_redis('blpop', 'jobs', '0'), HAS_QUEUE)],
    ids=['store', 'repeats', 'broker', 'list'])
def test_new_program(project, copies, start, model):
    project.write('app.py', STORE.replace('COPIES', str(copies)).replace('START', start))
    project.passes('new', *CLIENT, '--', 'python3', 'app.py')
    assert f'model: {model}' in project.read('scenario.yaml')
    project.passes('run', 'scenario.yaml')


def test_new_procfile_with_a_worker(project):
    project.write('app.py', STORE.replace('COPIES', '1').replace('START', ''))
    project.write('Procfile', 'web: python3 app.py\nworker: sleep 999\n')
    project.passes('new', *CLIENT)
    assert f'model: {HAS_QUEUE}' in project.read('scenario.yaml')


@pytest.mark.parametrize('name, image, model', [
    ('db', 'postgres:17', 'exactly-once'), ('bus', 'rabbitmq:4', 'set'), ('worker', 'app', 'set')])
def test_new_compose(project, name, image, model):
    services = {'app': {'image': 'app'}, name: {'image': image}}
    project.write('compose.json', json.dumps({'name': 'shop', 'services': services}))
    project.passes('new', '--compose', 'compose.json', *CLIENT)
    assert f'model: {model} ' in project.read('scenario.yaml')
