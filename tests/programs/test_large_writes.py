# SPDX-License-Identifier: Apache-2.0
"""Writes that exceed a page: the key `size`, and the inputs that have it."""
import json
import re

import pytest

pytestmark = pytest.mark.ci

# A record is a line. TRUSTING checks only its first page, so it takes a torn one for whole.
STORE = r'''import http.server, os, sys, zlib
mode = sys.argv[1]
def check(item):
    return b"%08x" % zlib.crc32(item[:4000] if mode == "trusting" else item)
log = os.open("log", os.O_RDWR | os.O_CREAT | os.O_APPEND)
os.fsync(os.open(".", os.O_RDONLY))
lines = open("log", "rb").read().split(b"\n")
items = [line[8:] for line in lines if line[:8] == check(line[8:])]
if any(not item.isalnum() for item in items if item):
    sys.exit("the log is corrupt")
os.write(log, b"\n")
os.fsync(log)
class Handler(http.server.BaseHTTPRequestHandler):
    def log_message(self, *_):
        pass
    def reply(self, body):
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)
    def do_POST(self):
        size = int(self.headers["Content-Length"])
        item = self.rfile.read(size)
        if mode == "small" and size > 20000:
            os._exit(3)
        if len(item) == size:
            os.write(log, check(item) + item + b"\n")
            os.fsync(log)
            items.append(item[:4096] if mode == "cutting" else item)
            print("stored", size, flush=True)
            self.reply(b"")
    def do_GET(self):
        self.reply(b"\n".join(items))
http.server.HTTPServer(("", 80), Handler).serve_forever()'''
REQUESTS = {'write': {'method': 'POST', 'url': 'http://app/', 'body': '$ID'},
            'read': {'url': 'http://app/'}}
LARGE = {'at': '2s', 'exec': 'client', 'run': 'workload.write', 'may_fail': True}


def write(project, mode='correct', load=REQUESTS, client='client', **keys):
    project.write('store.py', STORE)
    project.write('s.yaml', {
        'version': 2, 'seeds': 1, 'duration': '9s', 'prepare': True, **keys,
        'workload': {**load, 'clients': [client]},
        'cluster': {'process': 'command', 'groups': {
            'app': {'run': ['python3', '-S', 'store.py', mode], 'ready': {'port': 80}},
            'client': {'idle': True, 'after': ['app']}}}})


def fuzz(project, code, *words):
    said = project.exits(code, 'fuzz', 's.yaml', '--shrink-time', 0, '--json', 'out.json', *words)
    return said, json.loads(project.read('out.json'))


@pytest.mark.parametrize('size', [5000, 300000])
def test_a_request_has_that_size_and_its_item_is_checked(project, size):
    write(project, timeline=[{**LARGE, 'size': size}])
    assert len(re.findall(rf'stored {size}$', project.passes('logs', 's.yaml'), re.M)) == 1
    project.passes('run', 's.yaml', '--strict', '--check-determinism')


def test_a_write_that_is_cut_short_is_lost(project):
    write(project, 'cutting', timeline=[{**LARGE, 'size': 5000}])
    assert 'omits some' in project.fails('run', 's.yaml')


@pytest.mark.parametrize('limit, code', [(100000, 0), (4096, 2)])
def test_a_read_by_id_gets_the_same_id(project, limit, code):
    load = {'write': f'echo $ID | cut -c-{limit} >>items', 'read': 'grep -xF $ID items'}
    write(project, load=load, client='app', timeline=[{**LARGE, 'exec': 'app', 'size': 100000}])
    assert ('omits some' in project.exits([code], 'run', 's.yaml')) == (code != 0)


@pytest.mark.parametrize('keys, error', [
    ({'size': 100001}, "a command's $ID has at most 100000 bytes"),
    ({'size': 5000, 'run': ['true']}, "'size' needs 'run: workload.write'")])
def test_wrong_uses(project, keys, error):
    write(project, load={'write': 'echo $ID >>items', 'read': 'cat items'},
          timeline=[{**LARGE, **keys}])
    assert error in project.exits([65], 'run', 's.yaml')


def test_only_a_large_record_tears(project):
    only = {'nodes': ['app'], 'faults': ['torn_write_xfs', 'torn_write_ext4']}
    write(project, 'trusting', fuzz=only)
    fuzz(project, [0], '--runs', 2)
    only['faults'] = ['large_write']
    write(project, 'trusting', fuzz=only)
    said, report = fuzz(project, [1, 2], '--runs', 2, '--fail-fast')
    assert 'the log is corrupt' in said
    write(project, fuzz=only)
    project.passes('run', report['findings'][0]['path'], '--seed', report['findings'][0]['seed'])
    fuzz(project, [0], '--runs', 2, '--strict')


def test_a_system_that_cannot_take_a_size_gets_smaller_ones(project):
    write(project, 'small', fuzz={'nodes': ['app'], 'faults': ['large_write', 'pause']})
    said, report = fuzz(project, [0], '--runs', 40)
    assert 'gets smaller writes, because a large one fails it without faults' in said
    [excused] = report['excused']
    assert excused['reason'] == 'size' and excused['count'] <= 5
