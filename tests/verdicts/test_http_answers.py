# SPDX-License-Identifier: Apache-2.0
"""`answer`, between Python's own HTTP client and server."""
import re

import pytest

pytestmark = pytest.mark.ci

SERVER = '''from http.server import *
class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    def do_POST(self):
        size = int(self.headers["Content-Length"])
        assert len(self.rfile.read(size)) == size
        print("executed", self.path, flush=True)
        self.send_response(200)
        self.send_header("Content-Length", "2")
        self.end_headers()
        self.wfile.write(b"ok")
ThreadingHTTPServer(("", 80), Handler).serve_forever()'''
CLIENT = '''import http.client, sys, time
connection = http.client.HTTPConnection("api")
for i in range(3):
    connection.request("POST", f"/{i}", b"x" * int(sys.argv[1]))
    response = connection.getresponse()
    print("got", response.status, len(response.read()), flush=True)
    time.sleep(2)
time.sleep(99)'''


def write(project, client, *faults):
    project.write('s.yaml', {
        'version': 2, 'seeds': 2, 'duration': '6s', 'timeline': list(faults),
        'cluster': {'process': 'command', 'groups': {
            'api': {'run': ['python3', '-c', SERVER], 'ready': {'port': 80}},
            'client': {'run': ['python3', '-c', *client], 'after': ['api']}}}})


@pytest.mark.parametrize('status, size', [(429, 5), (503, 900000), (504, 5), (504, 900000)])
def test_one_request_of_a_connection(project, status, size):
    write(project, [CLIENT, str(size)], {'at': '0s', 'short_reads': 'all'},
          {'at': '1500ms', 'answer': 'api', 'error': status, 'for': '2s'})
    log = project.passes('logs', 's.yaml')
    assert re.findall(r'got (\d+ \d+)', log) == ['200 2', f'{status} 0', '200 2']
    assert re.findall(r'executed /(\d)', log) == list('012' if status == 504 else '02')
    assert 'Traceback' not in log


@pytest.mark.parametrize('start, name', [(b'\x16\x03\x01', 'TLS'),
                                         (b'PRI * HTTP/2.0\r\n', 'HTTP/2')])
def test_other_protocols_get_a_message(project, start, name):
    client = f'import socket, time; socket.create_connection(("api", 80)).send({start!r})'
    write(project, [client + '; time.sleep(99)'], {'at': '0s', 'answer': 'api', 'for': '5s'})
    assert f'that use {name}' in ' '.join(project.fails('run', 's.yaml', '--strict').split())


def test_a_search_needs_the_opt_in(project):
    write(project, [CLIENT, '1'])
    assert "under 'proxied'" in ' '.join(
        project.exits([0, 1], 'fuzz', 's.yaml', '--left-out', '--runs', 1, '--shrink-time',
                      0).split())
    write(project, [CLIENT, '1'], {'at': '0s', 'answer': 'api', 'error': 500})
    assert '429, 503 or 504' in project.exits([65], 'lint', 's.yaml')


def test_a_search_tries_every_status_before_a_fault_that_blocks_the_client(project):
    client = """import http.client, time
seen = set()
while not {429, 503, 504} <= seen:
    time.sleep(.2)
    try:
        connection = http.client.HTTPConnection("api")
        connection.request("POST", "/", b"")
        seen.add(connection.getresponse().status)
    except (OSError, http.client.HTTPException):
        time.sleep(999)
exit("all three")"""
    write(project, [client])
    project.write('s.yaml', project.read('s.yaml') + 'recovery: false\n'  # it blocks on purpose
                  'fuzz: {proxied: [api], faults: [answer, reset], from: 1s}')
    assert 'all three' in project.fails('fuzz', 's.yaml', '--runs=20', '--shrink-time=0',
                                        '--fail-fast')


RAW_SERVER = """import socket, sys, time
connection = socket.create_server(("", 80)).accept()[0]
def send(data):
    for i in range(0, len(data), %(piece)d):
        connection.sendall(data[i:i + %(piece)d]); time.sleep(.001)
stream = connection.makefile("rb")
for _ in range(2):
    head = stream.read(len(%(head)r))
    if head: send(%(early)r)
    print("server read", len(head + stream.read(len(%(body)r))), flush=True)
    if head: send(%(late)r)
time.sleep(99)"""
RAW_CLIENT = """import socket, time
time.sleep(.1)
connection = socket.create_connection(("api", 80))
for _ in range(2):
    for data in %(head)r, %(body)r:
        for i in range(0, len(data), %(piece)d):
            connection.sendall(data[i:i + %(piece)d]); time.sleep(.001)
        time.sleep(1)
    print("client read", connection.recv(999).hex(), flush=True)
connection.close()
time.sleep(99)"""
LENGTH = b'POST / HTTP/1.1\r\ncontent-length: 18\r\n\r\n', b'GET / HTTP/1.1\r\n\r\n'
CHUNKS = (b'PUT / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n12\r\n',
          LENGTH[1] + b'\r\n0\r\nSum: 1\r\n\r\n')
INTERIM = b'HTTP/1.1 102 Processing\r\n\r\nHTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n'
FINAL = b'HTTP/1.1 204 No Content\r\n\r\n'


@pytest.mark.parametrize('piece', [1, 999])
@pytest.mark.parametrize('status, message, early, late', [
    (503, LENGTH, b'', FINAL), (503, CHUNKS, b'', FINAL), (504, LENGTH, INTERIM, FINAL),
    (504, CHUNKS, INTERIM + FINAL, b'')], ids=['length', 'chunks', 'interim', 'early'])
def test_an_answer_does_not_depend_on_writes(project, piece, status, message, early, late):
    """The second of two requests gets it. Both have a body that looks like a request."""
    values = {'piece': piece, 'head': message[0], 'body': message[1], 'early': early, 'late': late}
    project.write('s.yaml', {
        'version': 2, 'seeds': 1, 'duration': '6s',
        'timeline': [{'at': '1800ms', 'answer': 'api', 'error': status}],
        'cluster': {'process': 'command', 'groups': {
            'api': {'run': ['python3', '-c', RAW_SERVER % values]},
            'client': {'run': ['python3', '-c', RAW_CLIENT % values], 'after': ['api']}}}})
    log = project.passes('logs', 's.yaml')
    size = str(len(b''.join(message)))
    assert re.findall(r'server read (\d+)', log) == [size, size if status == 504 else '0']
    first, second = map(bytes.fromhex, re.findall(r'client read (\w+)', log))
    assert first == early + late
    assert second.startswith(early.removesuffix(FINAL) + b'HTTP/1.1 %d' % status)
