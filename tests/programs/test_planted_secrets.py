# SPDX-License-Identifier: Apache-2.0
"""A secret under any key that takes text reaches no output, whether or not the key accepts it."""
import copy
import json
import re
import shutil
import subprocess

import pytest
from test_secrets import unpacked

SECRET = 'zq81xw7k3m9vb2c5n8hj4t6r'
PIECES = [SECRET[i:i + 6].encode() for i in range(len(SECRET) - 5)]
REPORTS = ['-v', '--github', '--json', 'out/r.json', '--junit', 'out/r.xml', '--html', 'out/r.html',
           '--trace-dir', 'out']
# A node's name is an address, and an image's goes to the registry. The manual names these two.
NAMES = [('cluster', 'nodes', 0), ('cluster', 'groups', 'app', 'image')]

# These give many keys the neighbors and the form of value that they need. Both fail their `expect`.
SERVER = r'''use IO::Socket::INET; $| = 1; print "@ARGV $ENV{A} ", `cat /etc/a`, "\n";
$s = IO::Socket::INET->new(Listen => 9, LocalPort => 80);
while ($c = $s->accept) { sysread $c, $r, 9999; print $r; print $c "HTTP/1.0 200 OK\r\n\r\n1\n" }'''
REQUEST = {'url': 'http://app/a?b=', 'headers': {'A': 'a'}, 'body': 'a', 'method': 'POST'}
PROGRAMS = {
    'version': 2, 'duration': '1s',
    'cluster': {'process': 'command', 'commands': {'say': ['echo', 'a']}, 'groups': {
        'app': {'run': ['perl', 'server.pl', 'a'], 'env': {'A': 'a'}, 'setup': ['echo', 'a'],
                'files': {'/etc/a': {'text': 'a'}}, 'ready': {'port': 80}},
        'client': {'idle': True, 'after': ['app']}}},
    'prepare': [{'on': 'client', 'run': REQUEST}, {'on': 'client', 'run': ['echo', 'a']}],
    'workload': {'commands': [{'on': 'client', 'every': '500ms', 'run': REQUEST},
                              {'on': 'client', 'every': '500ms', 'run': ['echo', 'a']}]},
    'timeline': [{'at': '100ms', 'exec': 'client', 'run': ['echo', 'a']},
                 {'when': 'net.sent', 'calls': 'POST /a*', 'pause': 'app', 'for': '1ms'},
                 {'when': 'file.written', 'path': '/a', 'optional': True, 'crash': 'app'}],
    'finally': [{'on': 'client', 'run': ['echo', 'a']}],
    'expect': [{'event': 'net.sent', 'calls': 'GET /a'}, {'event': 'file.written', 'path': '/a'}]}
MUSTERD = {
    'version': 2, 'duration': '50s',
    'cluster': {'nodes': 3, 'config': {
        'work_items': 8, 'poll_interval': '1s', 'recovery_actions': {'page': {}},
        'recovery_policies': {
            'db': {'escalation_chain': [{'action': 'page', 'params': {'a': 'a'}}]}}}},
    'timeline': [{'at': '40s', 'anomaly': {'type': 'db', 'severity': 0.9, 'confidence': 0.9,
                                           'metadata': {'a': 'a'}}},
                 {'at': '41s', 'work': {'id': 'a', 'action': 'page', 'params': 'a'}},
                 {'at': '42s', 'trigger': 'page', 'reason': 'a'}],
    'expect': [{'event': 'action_started', 'action': 'page', 'count': 9}]}


def text_keys(schema, node, path=()):
    """The paths of the values that may be any text. 0 stands for an item, and '*' for a name."""
    if '$ref' in node:
        node = schema['definitions'][node['$ref'].split('/')[-1]]
    for other in node.get('anyOf', []):
        yield from text_keys(schema, other, path)
    for key, value in node.get('properties', {}).items():
        yield from text_keys(schema, value, (*path, key))
    for step, value in [(0, node.get('items')), ('*', node.get('additionalProperties')),
                        *(('*', one) for one in node.get('patternProperties', {}).values())]:
        if isinstance(value, dict):
            yield from text_keys(schema, value, (*path, step))
    if set(node) <= {'description'} or (
            'string' in node.get('type', []) and re.search(node.get('pattern', ''), SECRET)):
        yield path


def find(node, path):
    """The text at a path, with the steps that lead there; None if there is none."""
    if not path:
        return ((), node) if isinstance(node, str) else None
    steps = ([*range(len(node))][::-1] if path[0] == 0 and isinstance(node, list) else
             [key for key in node if path[0] in (key, '*')] if isinstance(node, dict) else [])
    for step in steps:
        if found := find(node[step], path[1:]):
            return (step, *found[0]), found[1]
    return None


def put(node, path, text):
    if not path:
        return text
    if isinstance(path[0], int):
        node = copy.copy(node) if isinstance(node, list) and node else [None]
        node[path[0]] = put(node[path[0]], path[1:], text)
        return node
    node = node if isinstance(node, dict) else {}
    key = next(iter(node), 'a') if path[0] == '*' else path[0]
    return node | {key: put(node.get(key), path[1:], text)}


def plantings(base, path):
    """The secret alone or after a valid value, and where a message would cut it."""
    steps, valid = find(base, path) or (path, None)
    return [put(base, steps, before + '${API_TOKEN}') for before in (valid or '', 'x' * 30)]


def outputs(project, scenario, runs_musterd):
    """Writes everything to out/, and returns whether the scenario is valid."""
    def muster(*words):
        with open(project.path / 'out/console', 'a') as console:
            return subprocess.run([project.program, *words], cwd=project.path, stdout=console,
                                  stderr=console, stdin=subprocess.DEVNULL, timeout=120).returncode

    shutil.rmtree(project.path / 'out', ignore_errors=True)
    (project.path / 'out').mkdir()
    (project.path / 'public.yaml').write_text(json.dumps(scenario))
    code = muster('run', '-j1', 's.yaml', '--seed', '1', *REPORTS)
    assert code in (0, 1, 2, 65, 74), project.read('out/console')
    for trace in project.glob('out/*.jsonl'):
        muster('logs', trace, '--network')
        muster('export', trace, '-o', 'out/full.jsonl')
        muster('list', 's.yaml')
        muster('lint', 's.yaml')
        muster('shrink', 's.yaml', '-j1', '--seed', '1', '--time', '10ms', '-o', 'out/small.yaml')
        if runs_musterd:
            muster('new', '--recording', trace, 'out/incident.yaml')
    return code <= 2


def leaks(project):
    for file in project.glob('out/*'):
        data = file.name.encode() + unpacked(file.read_bytes()).lower()
        for at in [at for piece in PIECES if (at := data.find(piece)) >= 0][:1]:
            yield f'{file.name}: {data[max(at - 70, 0):at + 30]}'


@pytest.mark.slow
@pytest.mark.parametrize('base, config, place, valid_min', [
    (PROGRAMS, 'command', ('cluster', 'groups', 'app'), 35),
    (MUSTERD, 'config', ('cluster', 'config'), 25)], ids=['programs', 'musterd'])
def test_no_output_has_a_secret_from_any_key(project, base, config, place, valid_min, monkeypatch):
    for tool in 'docker', 'podman', 'skopeo':  # so that no image is looked up
        project.write(f'bin/{tool}', '#!/bin/sh\nexit 1').chmod(0o755)
    monkeypatch.setenv('PATH', str(project.path / 'bin'), prepend=':')
    schema = json.loads(subprocess.check_output([project.program, 'schema', 'scenario']))
    paths = {*text_keys(schema, schema), *text_keys(schema, schema['definitions'][config], place)}
    project.write('server.pl', SERVER)
    project.write('s.yaml', {'include': 'public.yaml', 'env': {'API_TOKEN': SECRET}})
    assert outputs(project, base, base is MUSTERD), project.read('out/console')
    expected = {'small.yaml', 'full.jsonl'} | ({'incident.yaml'} if base is MUSTERD else set())
    assert expected <= {file.name for file in project.glob('out/*')}, project.read('out/console')
    found, valid = {}, set()
    for path in sorted(paths - {*NAMES}, key=str):
        for scenario in plantings(base, path):
            if outputs(project, scenario, base is MUSTERD):
                valid.add(path)
            for leak in leaks(project):
                found.setdefault('.'.join(map(str, path)), leak)
    print(f'{len(valid)} of {len(paths)} keys accept the secret')
    assert not found, '\n'.join(f'{key}  {leak}' for key, leak in found.items())
    assert len(valid) >= valid_min
