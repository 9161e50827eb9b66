# SPDX-License-Identifier: Apache-2.0
"""An unknown key or word gets valid choices. The cases are generated from the schemas."""

import functools
import json
import re

import pytest

from common import call

UNRELATED = 'qqqqqqq'
PLACE = 'PLACE'
# What no offered word may get. It may still need a value, or another key.
REFUSAL = r"unknown|there is no|list it under|needs a 'workload'"
SCENARIO = {'version': 2, 'duration': '1m', 'cluster': {'nodes': 3}}
CONFIG = {'node': 'n1', 'cluster': 'c', 'members': ['n1', 'n2', 'n3']}
# Parts of the scenario's schema that depend on the process.
CLUSTERS = {'config': {'process': 'muster'},
            'command': {'process': 'command', 'config': {'run': ['true']}}}
# Keys without which a place is not read: a pattern for its path, and the keys of the mapping that
# the pattern's group leads to.
CONTEXT = [
    (r'(health\.n1\.0)', {'at': '1s'}),
    (r'(targets\.t)', {'runs': 'safe_mode'}),
    (r'()(workload|finally|prepare)', {'cluster': CLUSTERS['command']}),
    (r'(workload)\.(write|read)', {'write': 'true', 'read': 'true'}),
    (r'(workload\.(write|read|commands\.0\.run))', {'url': 'n1:80'}),
    (r'(timeline\.0)\.(keeps|address)', {'crash': 'n1'}),
    (r'(timeline\.0)\.error', {'store': 'answer'}),
    (r'(timeline\.0)\.electorate', {'restart': 'n1'}),
    (r'(timeline\.0)\.tail', {'link': 'n1-n2'}),
    (r'(timeline\.0)\.(connection|reply)', {'reset': 'n1'}),
    (r'(timeline\.0)\.which', {'clock': 'n1'}),
    (r'(timeline\.0)\.(result|busy|on_crash)', {'target': 't'}),
    (r'()timeline\.0\.(result|busy|on_crash)', {'targets': {'t': {'runs': 'safe_mode'}}}),
    (r'(timeline\.0)\.fails', {'disk': 'error'}),
    (r'(timeline\.0)\.(call|point)', {'stall': 'n1'}),
    (r'(expect\.0)\.after', {'leader': 'any'}),
    (r'((schedule|luck)\.0)', {'at': '1s'}),
    (r'(cluster\.config|)\.?(global|advanced|blast_radius)', {'orchestrator': 'enhanced'}),
]
# These also take other kinds of values, and their errors describe those in prose.
MIXED = r'timeline\.0\.after|health\.max_age|cluster\.config\.(after|aliases)\.0'
# Keys whose words depend on the scenario, so that the schema cannot list them.
OPEN_WORDS = [
    {'timeline': [{'at': '9s', 'crash': PLACE}]},
    {'timeline': [{'at': '9s', 'partition': [['n1'], [PLACE]]}]},
    {'timeline': [{'at': '9s', 'dns': 'fail', 'error': PLACE}]},
    {'timeline': [{'at': '9s', 'trigger': PLACE}]},
    {'timeline': [{'when': PLACE, 'crash': 'leader'}]},
    {'expect': [{'by': '9s', 'action': PLACE, 'result': 'success'}]},
    {'expect': [{'by': '9s', 'action': 'safe_mode', 'result': PLACE}]},
    {'expect': [{'by': '9s', 'event': PLACE}]},
    {'expect': [{'by': '9s', 'leader': PLACE}]},
    {'always': [PLACE]}, {'eventually': [PLACE]}, {'never': [PLACE]}, {'must_reach': [PLACE]},
    {'expect_failure': PLACE}, {'health': {PLACE: []}},
    {'cluster': CLUSTERS['command'], 'tolerates': {PLACE: 1}},
    {'cluster': {'process': PLACE}},
]


def muster(*words, cwd='.'):
    return call(*map(str, words), cwd=cwd, program='muster')


@functools.cache
def schema_of(kind):
    return json.loads(muster('schema', kind).stdout)


def places(schema, path=()):
    """(path, words, is_key) of each mapping with fixed keys and of each key with fixed words."""
    for other in schema.get('anyOf', []):
        yield from places(other, path)
    if words := [word for word in schema.get('enum', []) if isinstance(word, str)]:
        yield path, words, False
    if schema.get('properties') and schema.get('additionalProperties') is False:
        yield path, list(schema['properties']), True
    for key, part in schema.get('properties', {}).items():
        yield from places(part, (*path, key))
    for part in *schema.get('patternProperties', {}).values(), schema.get('additionalProperties'):
        if isinstance(part, dict):
            yield from places(part, (*path, 't' if path == ('targets',) else 'n1'))
    if 'items' in schema:
        yield from places(schema['items'], (*path, '0'))


def planted(base, path, value):
    """A copy of a document that has a value at this path. Mappings are merged."""
    if path and path[0] == '0':
        return [planted(base[0] if isinstance(base, list) else None, path[1:], value)]
    base = base if isinstance(base, dict) else {}
    if not path:
        return {**base, **value} if isinstance(value, dict) else value
    key = path[0]
    return {**base, key: planted(base.get(key), path[1:], value)}


def in_context(base, path):
    for pattern, keys in CONTEXT:
        if found := re.match(pattern, '.'.join(path)):
            base = planted(base, found[1].split('.') if found[1] else (), keys)
    return base


def templates(kind):
    """(document with PLACE, words that it takes)."""
    schema = schema_of(kind)
    parts = [(SCENARIO if kind == 'scenario' else CONFIG, (), schema)]
    if kind == 'scenario':
        parts += [({**SCENARIO, 'cluster': cluster}, ('cluster', 'config'),
                   schema['definitions'][name]) for name, cluster in CLUSTERS.items()]
        yield from (({**SCENARIO, **more}, []) for more in OPEN_WORDS)
    for base, root, part in parts:
        for path, words, is_key in places(part, root):
            if re.fullmatch(MIXED, '.'.join(path)):
                continue
            value = {PLACE: None} if is_key else PLACE
            yield planted(in_context(base, path), path, value), words


def errors(folder, cases):
    """For each (document, word), the errors of `muster lint` at that word, with their notes."""
    folder.mkdir()
    marks = []
    for i, (document, word) in enumerate(cases):
        text = json.dumps(document, indent=1)
        before = text[:text.index(PLACE)]
        marks.append((before.count('\n') + 1, len(before.rpartition('\n')[2])))
        (folder / f'{i}.yaml').write_text(text.replace(PLACE, word))
    done = muster('lint', '.', cwd=folder)
    said = [''] * len(cases)
    for i, line, column, text, note in re.findall(
            r'^(?:\./)?(\d+)\.yaml:(\d+):(\d+): error: (.*)\n.*\n *\^(\n  note: .*)?',
            done.stdout + done.stderr, re.M):
        if (int(line), int(column)) == marks[int(i)]:
            said[int(i)] += text + note + '\n'
    return said


def choices(said):
    listed = re.search(r'expected one of (.*)', said)
    return listed[1].split(', ') if listed else guesses(said)


def guesses(said):
    return re.findall(r"did you mean '(.*?)'", said)


def misspelt(word):
    return word + 'q'


@pytest.mark.ci
@pytest.mark.parametrize('kind', ['scenario', 'config'])
def test_every_unknown_word_gets_valid_choices(kind, tmp_path):
    documents, words = zip(*templates(kind))
    said = errors(tmp_path / 'unrelated', [(document, UNRELATED) for document in documents])
    assert len(documents) > 30
    assert [(d, s) for d, s in zip(documents, said) if not choices(s)] == []
    assert [s for s in said if len(set(choices(s))) < len(choices(s))] == []
    offered = [(d, word) for d, s in zip(documents, said) for word in choices(s)]
    # An entry's keys depend on its verb.
    # `include` is resolved before keys are checked.
    missing = [(d, set(w) - {*choices(s), 'include'}) for d, w, s in zip(documents, words, said)]
    assert [(d, w) for d, w in missing if w and not {'timeline', 'expect'} & set(d)] == []

    # Lists such as that of the events recur, so each word is misspelt in one place.
    typos = list({word: (document, misspelt(word)) for document, word in offered}.values())
    said = errors(tmp_path / 'misspelt', typos)
    assert [(t, s) for t, s in zip(typos, said) if not choices(s)] == []
    guessed = [(d, word) for (d, _), s in zip(typos, said) for word in guesses(s)]
    assert len(guessed) > len(typos) * 0.8

    applied = offered + guessed
    said = errors(tmp_path / 'applied', applied)
    assert [(case, s) for case, s in zip(applied, said) if re.search(REFUSAL, s)] == []


@pytest.mark.parametrize('part, way_forward', [
    ('timeline: [{at: 9s, redis: down}]', 'store: crash(?s:.*)one of flushall, crash, '),
    ('timeline: [{at: 9s, redis: crsah}]', "did you mean 'store: crash'"),
    ('timeline: [{at: 9s, store: down}]', r'\n  note: expected one of flushall, .*stale_address\n'),
    ('timeline: [{at: 9s, loss: 30%}]', "'loss' needs the verb 'link', as in link: n1-store"),
    ('timeline: [{at: 9s, latency: 1s}]', "'latency' needs a verb; expected one of link, "),
    ('timeline: [{at: 9s, latency: 1s, loss: 30%}]', "needs the verb 'link'"),
    ('timeline: [{at: 9s}]', 'needs a verb(?s:.*)expected one of crash, .*, reload'),
    ('timeline: [{at: 9s, clock_skew: leader}]', "did you mean 'clock'"),
    ('timeline: [{at: 9s, clock: leader, skew: 5s}]', "did you mean 'step'"),
    ('timeline: [{at: 9s, crash: n1, kill: n2}]', r"unknown key 'kill'\n(?s:.*)expected one of"),
    ('timeline: [{when: elected, crash: leader}]', 'expected one of .*leader_elected'),
    ('timeline: [{at: 9s, target: valve}]', 'give the scenario targets: '),
    ('expect: [{by: 9s, action: safe_mode}]', "'action' needs .*; expected one of event, result"),
    ('expect: [{action: restart, node: n1}]', "'action' needs .*; expected one of event, result"),
    ('expect: [{action: restart, target: n1}]', "in place of 'target'; expected one of event, "),
    ('expect: [{after: 30s, by: 9s, leader: any}]', 'both count from the start'),
    ('store: redis', 'such as {replicas: 1}'),
])
def test_a_guess_from_memory_gets_a_way_forward(part, way_forward, tmp_path):
    (tmp_path / 's.yaml').write_text(f'version: 2\nduration: 1m\ncluster: {{nodes: 3}}\n{part}\n')
    done = muster('lint', 's.yaml', cwd=tmp_path)
    assert done.returncode == 65
    assert re.search(way_forward, done.stderr), done.stderr
