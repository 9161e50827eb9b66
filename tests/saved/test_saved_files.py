# SPDX-License-Identifier: Apache-2.0
"""Files as people save them.

Sample files are written again in other encodings, layouts and spellings. Each must mean what the
original does, for the loaders, `muster lint` and the JSON Schema alike; or the refusal names the
cause. With ALL_SAMPLES=1, every scenario and config of the tree is a sample, not only a few.
"""
import copy
import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

import pytest
import jsonschema
import yaml

from build_directory import built

pytestmark = pytest.mark.ci

ROOT = pathlib.Path(__file__).resolve().parents[2]
MUSTER = built('tools/muster')
MUSTERD = built('tools/musterd')
EVERYTHING = bool(os.environ.get('ALL_SAMPLES'))

SAMPLE = """version: 2
name: sample
description: caf\u00e9 \U0001f600
seeds: 3
duration: 20s
lenient: false
cluster:
  nodes: 3
  config:
    orchestrator: enhanced
    bootstrap: true
    quorum_threshold: 0.5
    poll_interval: 2
    recovery_actions: {safe_mode: {timeout: 5s}}
    cooldowns: {safe_mode: 9s}
    recovery_policies:
      power_fault:
        severity_threshold: 0.5
        escalation_chain:
          - action: enter_safe_mode
            params:
              keep: false
  configs: {other: {lease_ttl: 20s}}
network:
  latency: 0.5ms..2ms
  links: {n1-store: {latency: 2ms}}
targets:
  modes: {runs: safe_mode}
clocks:
  n1: {drift: 0.0001}
health:
  n2:
    - {at: 5s, retry: 6, components: {radio: FAILED}}
timeline:
  - {at: 18s, anomaly: {type: power_fault, severity: 0.9}}
"""


class CoreSchema(yaml.SafeLoader):
    """Reads as editors do, by YAML 1.2; PyYAML itself follows 1.1."""
    yaml_implicit_resolvers = {}


for tag, pattern in (('null', r'~|null|Null|NULL|'), ('merge', '<<'),
                     ('bool', 'true|True|TRUE|false|False|FALSE'),
                     ('int', r'[-+]?[0-9]+|0o[0-7]+|0x[0-9a-fA-F]+'),
                     ('float', r'[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?')):
    CoreSchema.add_implicit_resolver(f'tag:yaml.org,2002:{tag}', re.compile(f'(?:{pattern})$'),
                                     None)
CoreSchema.add_constructor('tag:yaml.org,2002:int',
                           lambda _, n: int(n.value, 0 if n.value[1:2] in ('x', 'o') else 10))

ENCODINGS = {
    'a byte-order mark': lambda t: t.encode('utf-8-sig'),
    'a byte-order mark and CR LF': lambda t: t.replace('\n', '\r\n').encode('utf-8-sig'),
    'CR LF': lambda t: t.replace('\n', '\r\n').encode(),
    'CR': lambda t: t.replace('\n', '\r').encode(),
    'no last line end': lambda t: t.rstrip('\n').encode(),
    'blank lines around': lambda t: f'\n{t}\n  \n'.encode(),
}
WIDE = 'utf-16', 'utf-16-le', 'utf-16-be', 'utf-32', 'utf-32-be'


def as_json(text):
    """With an escape for every character beyond ASCII, as Python writes it."""
    return json.dumps(yaml.load(text, CoreSchema), indent='\t') + '\n'


def respell(text):
    """Every plain boolean and number in another spelling."""
    for token in reversed(list(yaml.scan(text))):
        if isinstance(token, yaml.ScalarToken) and token.plain and \
                text[:token.start_mark.index].endswith(': '):
            other = {'true': 'True', 'false': 'FALSE', 'null': 'Null'}.get(token.value, token.value)
            other = re.sub(r'^0(\.\d+)$', r'\1', re.sub(r'^(\d+)$', r'+\1', other))
            if other != token.value:
                text = text[:token.start_mark.index] + other + text[token.end_mark.index:]
    return text


def paths_of(value, path=()):
    """The way to every value that has a key."""
    children = value.items() if isinstance(value, dict) else \
        enumerate(value) if isinstance(value, list) else ()
    for key, child in children:
        if isinstance(key, str):
            yield (*path, key)
        yield from paths_of(child, (*path, key))


class Files(unittest.TestCase):
    schemas = {}

    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix='muster-saved.')
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name) / 'jos\u00e9 \u65e5\u672c'
        self.folder.mkdir()

    def muster(self, *words, given=None):
        done = subprocess.run([MUSTER, *map(str, words)], cwd=self.folder, input=given, timeout=240,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        return done.returncode, done.stdout.decode(errors='replace')

    def save(self, content, name='sample.yaml'):
        content = content if isinstance(content, bytes) else content.encode()
        (self.folder / name).parent.mkdir(exist_ok=True)
        (self.folder / name).write_bytes(content)
        return self.folder / name

    def trace(self, content, name='sample.yaml'):
        code, words = self.muster('run', self.save(content, name), '--trace-dir', 'traces')
        self.assertEqual(code, 0, words)
        return (self.folder / 'traces/sample-3.jsonl').read_text(), words

    def meaning(self, content, name='sample.yaml'):
        """All settings, and every record but for the words of the entries."""
        lines = self.trace(content, name)[0].splitlines()
        return [json.loads(lines[0])['settings']] + [x for x in lines[1:-1] if '"fired"' not in x]

    def fits_schema(self, value, kind='scenario'):
        if kind not in self.schemas:
            self.schemas[kind] = jsonschema.Draft7Validator(
                json.loads(self.muster('schema', kind)[1]))
        return self.schemas[kind].is_valid(value)

    def changed(self, old, new):
        self.assertIn(old, SAMPLE)
        return SAMPLE.replace(old, new, 1)


class SameMeaning(Files):
    def test_encodings(self):
        original = self.meaning(SAMPLE)
        for name, encode in ENCODINGS.items():
            with self.subTest(name):
                self.assertEqual(self.meaning(encode(SAMPLE)), original)
                self.assertEqual(self.meaning(encode(as_json(SAMPLE)), 'x.json'), original)
                self.assertEqual(self.muster('lint', '-', given=encode(SAMPLE))[0], 0)

    def test_spellings(self):
        original = self.meaning(SAMPLE)
        for old, new in (
                ('nodes: 3', 'nodes: +3'), ('nodes: 3', 'nodes: 3.0'), ('nodes: 3', 'nodes: 0x3'),
                ('nodes: 3', 'nodes: 30e-1'), ('nodes: 3', 'nodes: 0o3'), ('seeds: 3', 'seeds: +3'),
                ('lenient: false', 'lenient: FALSE'), ('lenient: false', 'lenient: Null'),
                ('bootstrap: true', 'bootstrap: True'), ('bootstrap: true', 'bootstrap: "true"'),
                ('m_threshold: 0.5', 'm_threshold: .5'), ('m_threshold: 0.5', 'm_threshold: 5E-1'),
                ('m_threshold: 0.5', 'm_threshold: +50.%'), ('interval: 2', 'interval: 2.'),
                ('interval: 2', 'interval: +2e3ms'), ('0.5ms..2ms', '.5ms..+2ms'),
                ('drift: 0.0001', 'drift: 1e-4'), ('retry: 6', 'retry: +6'),
                ('keep: false', 'keep: False'), ('name: sample', 'name: sample\ntags: [2024]'),
                ('n1: {drift: 0.0001}', 'n1: {<<: [&a {drift: 0.0001}, {drift: 0.1}]}'),
                ('n1: {drift: 0.0001}', 'n1: {drift: 0.0001, <<: {drift: 0.1}}'),
                ('  nodes: 3', '  <<: {nodes: 3}')):
            with self.subTest(new):
                self.assertEqual(self.meaning(self.changed(old, new)), original)
                self.assertTrue(self.fits_schema(yaml.load(self.changed(old, new), CoreSchema)))

    def test_odd_blanks_around_a_value(self):
        original = self.meaning(SAMPLE)
        for old, new in (('keep: false', 'keep: false\u00a0'), ('nodes: 3', 'nodes: \u200b3'),
                         ('{at: 5s, retry', '{at: 5s,\u00a0retry')):
            with self.subTest(new):
                self.assertEqual(self.meaning(self.changed(old, new)), original)

    def test_an_empty_value_is_one_that_is_left_out(self):
        whole = yaml.load(SAMPLE, CoreSchema)
        schema = json.loads(self.muster('schema', 'scenario')[1])
        sections = [(key,) for key in schema['properties']]
        keys = [('cluster', 'config', key) for key in schema['definitions']['config']['properties']]
        paths = sorted({*paths_of(whole), *sections, *keys}, key=str)
        for number, (*way, last) in enumerate(paths):
            parent = value = copy.deepcopy(whole)
            for step in way:
                parent = parent[step]
            parent.pop(last, None)
            self.save(json.dumps(value), f'{number}-without.yaml')
            parent[last] = None
            self.assertTrue(self.fits_schema(value), last)
            self.save(yaml.safe_dump(value, sort_keys=False).replace(': null', ':'),
                      f'{number}-empty.yaml')
        words = self.muster('lint', *sorted(path.name for path in self.folder.iterdir()))[1]
        for number, path in enumerate(paths):
            with self.subTest(path):
                empty, without = (re.findall(rf'^{number}-{how}.yaml\S* error: (.*)', words, re.M)
                                  for how in ('empty', 'without'))
                self.assertEqual(bool(empty), bool(without), empty or without)

    def samples(self):
        """Copies of scenarios and configs, each beside the files that it includes."""
        for top in ('scenarios', 'examples'):
            shutil.copytree(ROOT / top, self.folder / top)
        scenarios = [path for path in sorted((self.folder / 'scenarios').rglob('*.yaml'))
                     if not path.name.endswith('.inc.yaml')]
        return scenarios[::1 if EVERYTHING else 40] + sorted(self.folder.glob('examples/config/*'))

    def test_the_samples_of_the_tree(self):
        forms = {**ENCODINGS, 'JSON': lambda t: as_json(t).encode(),
                 'other spellings': lambda t: respell(t).encode()}
        samples = {path: path.read_text() for path in self.samples()}
        original = self.muster('lint', *samples)
        self.assertEqual(original[0], 0, original[1])
        for name, write in forms.items():
            with self.subTest(name):
                ending = '.json' if name == 'JSON' else '.yaml'
                files = [self.save(write(text), path.with_suffix(ending))
                         for path, text in samples.items()]
                code, words = self.muster('lint', *files)
                self.assertEqual((code, words.splitlines()[-1]),
                                 (0, original[1].splitlines()[-1]), words)
        for path, text in samples.items():
            kind = 'config' if path.parent.name == 'config' else 'scenario'
            with self.subTest(path.name):
                self.assertTrue(self.fits_schema(yaml.load(respell(text), CoreSchema), kind))


@pytest.mark.needs('musterd')
class DaemonConfig(Files):
    LOCAL = {'node': 'n1', 'coordinator': {'type': 'local'}, 'state': 'state',
             'health': {'file': 'health.json'}, 'actions': {'default': ['true']}}
    # Its error ends musterd before it connects to anything.
    MEMBER = {'node': 'n1', 'members': ['n1', 'n2', 'n3'], 'state': 'state',
              'health': {'file': 'health.json'}, 'store': {'path': 'redis.sock'},
              'electorate': {'generation': 1}, 'recording': {'path': 'n1.jsonl'}, 'wrong': 1}
    SENTINEL = {**MEMBER, 'store': {'sentinel': {'master': 'm', 'addresses': ['127.0.0.1:1']},
                                    'tls': {'ca_file': 'ca.pem'}}}

    def check(self, content):
        done = subprocess.run([MUSTERD, '--config', self.save(content), '--check'], timeout=60,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        return done.returncode, re.findall(r' error: (.*)', done.stdout.decode())

    def keys(self, schema, value, path=()):
        """The way to every key that the mappings of a config have, or may have."""
        inner = {}
        for form in schema.get('anyOf', [schema]):
            inner.update(form.get('properties', {}))
        for key in {**inner, **value}:
            yield (*path, key)
            if isinstance(value.get(key, {}), dict) and (key in value or key in ('log', 'api')):
                yield from self.keys(inner.get(key, {}), value.get(key, {}), (*path, key))

    def test_an_empty_value_is_one_that_is_left_out(self):
        schema = json.loads(self.muster('schema', 'config')[1])
        for whole in (self.MEMBER, self.SENTINEL, {**self.LOCAL, 'actions': {}, 'wrong': 1}):
            for *way, last in self.keys(schema, whole):
                if last == 'wrong':
                    continue
                parent = value = copy.deepcopy(whole)
                for step in way:
                    parent = parent.setdefault(step, {})
                parent.pop(last, None)
                wanted = self.check(json.dumps(value))
                parent[last] = None
                got = self.check(yaml.safe_dump(value, sort_keys=False).replace(': null', ':'))
                del value['wrong']
                with self.subTest(way=way, key=last):
                    self.assertEqual(self.fits_schema(value, 'config'), last != 'tls')
                    if last == 'tls':
                        self.assertIn("'tls' has no value", ' '.join(got[1]))
                    else:
                        self.assertEqual(got, wanted)

    def test_encodings(self):
        self.save((ROOT / 'examples/local/health.json').read_bytes(), 'health.json')
        text = yaml.safe_dump(self.LOCAL)
        for name, encode in ENCODINGS.items():
            with self.subTest(name):
                self.assertEqual(self.check(encode(text)), (0, []))
        self.assertEqual(self.check(text.encode('utf-16')),
                         (65, ['this is UTF-16 or UTF-32; save it as UTF-8']))

    def test_check_says_why_a_health_file_cannot_be_read(self):
        config = self.save(yaml.safe_dump(self.LOCAL))
        for content, cause in (('{"status": "UP"}'.encode('utf-16'), 'save it as UTF-8'),
                               ('// by hand\n{"status": "UP"}', 'JSON has no comments'),
                               ('{"status": "UP",}', 'no comma before a closing bracket')):
            with self.subTest(cause):
                self.save(content, 'health.json')
                done = subprocess.run([MUSTERD, '--config', config, '--check'], timeout=60,
                                      capture_output=True, text=True, check=False)
                self.assertNotEqual(done.returncode, 0)
                self.assertIn(cause, done.stdout + done.stderr)


class Parameters(Files):
    def passed_on(self, value):
        trace, words = self.trace(self.changed('keep: false', f'keep: {value}'))
        action = json.loads(re.search(r'^.*"out.action".*keep.*', trace, re.M)[0])
        return action['data'][3].encode('latin-1').decode(), words

    def test_values_reach_the_action_as_what_they_are(self):
        for value, wanted in (
                ('False', 'false'), ('TRUE', 'true'), ('NULL', 'null'), ('.5', '0.5'), ('+5', '5'),
                ('-5.', '-5.0'), ('1e3', '1e3'), ('"False"', '"False"'), ('!!str 5', '"5"'),
                ('1.2.3', '"1.2.3"'), ('"\\ud83d\\ude00"', '"\U0001f600"'),
                ('["\\ud83d\\ude00", \'\\ud83d\\ude00\', "\\\\ud83d"]',
                 '["\U0001f600","\\\\ud83d\\\\ude00","\\\\ud83d"]'),
                ('{<<: {a: 1}, "<<": 2}', '{"<<":2,"a":1}'), ('"a\u00a0"', '"a\u00a0"')):
            with self.subTest(value):
                text, words = self.passed_on(value)
                self.assertEqual(text, f'{{"keep":{wanted}}}')
                self.assertNotIn('warning', words)

    def test_what_may_be_meant_otherwise_is_warned_of(self):
        for value, cause in (('no', 'write true or false'), ('Off', 'write true or false'),
                             ('007', 'a plain decimal number'), ('1_000', 'a plain decimal number'),
                             ('{share: 0,5}', 'write 0.5 with a point'),
                             ('{a: one, two}', "with a ',' in quotes"),
                             ('{a:1}', "a blank behind the ':'"),
                             ('\u201cword\u201d', 'a typographic quote')):
            with self.subTest(value):
                self.assertIn(cause, self.passed_on(value)[1])

    def test_a_script_gets_booleans(self):
        self.save('\ufeffassert(config.a == false and config.b == 0.5 and config.c == 500)\r\n'
                  'while sleep(1000) do end\r\n', 'member.lua')
        self.trace('version: 2\nseeds: 3\nduration: 1s\n'
                   'cluster: {process: member.lua, config: {a: False, b: .5, c: .5s}}\n')


class Refusals(Files):
    def test_each_names_its_line_and_cause(self):
        for old, new, cause in (
                ('description: caf', 'description: R5: caf', 'put a text that has one in quotes'),
                ('nodes: 3', 'nodes:\u00a03', 'a non-breaking space'),
                ('seeds: 3', 'seeds:\u00a03', 'a non-breaking space'),
                ('  nodes', '\u00a0\u00a0nodes', 'a non-breaking space'),
                ('seeds: 3', 'seeds:3', "with a blank behind the ':'"),
                ('  nodes', '\tnodes', 'a tab'),
                ('seeds: 3', '// a comment\nseeds: 3', "a comment begins with '#'"),
                ('version: 2', '```yaml\nversion: 2', 'a fence of Markdown'),
                ('name: sample', 'name: "C:\\dir"', 'or use single quotes'),
                ('name: sample', 'name: "\\ud83d"', 'come in pairs'),
                ('name: sample', 'name: @home', 'put it in quotes'),
                ('name: sample', 'name: a\x1b[0m', 'a control character (U+001B)'),
                ('at: 5s', 'at: ${T}', 'a variable needs quotes'),
                ('m_threshold: 0.5', 'm_threshold: 0,5', "has ',' between its digits"),
                ('m_threshold: 0.5', 'm_threshold: "0.5"', 'it is in quotes'),
                ('nodes: 3', 'nodes: 1_000', "has '_' between its digits"),
                ('nodes: 3', 'nodes: 2.5', 'not a whole number'),
                ('nodes: 3', 'nodes: 1e99', 'out of range'),
                ('nodes: 3', 'nodes: \uff13', 'a full-width character'),
                ('drift: 0.0001', 'drift: \u22125ppm', 'a typographic minus'),
                ('drift: 0.0001', 'drift: ++5ppm', 'is not a share'),
                ('lenient: false', 'lenient: no', 'not true or false'),
                ('  nodes: 3', '  <<: 3', "'<<' merges a mapping")):
            with self.subTest(new):
                text = self.changed(old, new)
                line = SAMPLE[:SAMPLE.index(old)].count('\n') + 1
                code, words = self.muster('lint', self.save(text))
                self.assertEqual(code, 65, words)
                self.assertRegex(words, rf'sample.yaml:{line}:\d+: \w+: .*{re.escape(cause)}')
                try:
                    self.assertFalse(self.fits_schema(yaml.load(text, CoreSchema)) and
                                     'ud83d' not in new)
                except yaml.YAMLError:
                    pass

    def test_latin_1(self):
        words = self.muster('lint', self.save(SAMPLE.encode('latin-1', errors='ignore')))[1]
        self.assertRegex(words, 'sample.yaml:3:17: error: .* save the file as UTF-8')

    def test_utf_16_and_utf_32(self):
        trace = self.trace(SAMPLE)[0]
        model = self.save('{version: 2, duration: 1s, cluster: {process: m.lua}}', 'model.yaml')
        for encoding in WIDE:
            self.save('sleep(1)\n'.encode(encoding), 'm.lua')
            for words in (('lint', self.save(SAMPLE.encode(encoding), 'wide/a.yml').parent),
                          ('lint', model),
                          ('replay', self.save(trace.encode(encoding), 'copy.jsonl'))):
                with self.subTest(encoding=encoding, words=words):
                    code, output = self.muster(*words)
                    self.assertEqual(code, 65, output)
                    self.assertIn('this is UTF-16 or UTF-32; save it as UTF-8', output)

    def test_a_comment_in_json_never_becomes_text(self):
        text = as_json(SAMPLE)
        for old, new in (('{\n', '// first\n{\n'), ('{\n', '{ // first\n'),
                         ('"keep": false', '"keep": false // why\n'),
                         ('"keep": false', '/* why */ "keep": false'),
                         ('"keep": false', '"keep": [1, // why\n2]'),
                         ('"sample",', '"sample" /* why */,')):
            with self.subTest(new):
                code, words = self.muster('lint', self.save(text.replace(old, new, 1), 'x.json'))
                self.assertEqual(code, 65, words)
                self.assertIn('JSON has none', words)

    def test_the_quoted_line_is_the_same_however_the_file_was_saved(self):
        for text in ('{version: 2, duration: 1s, nodez: 3}\n', self.changed('nodes:', 'nodez:'),
                     self.changed('name: sample', 'name: @home'),
                     self.changed('name: sample', 'name: a\x1b')):
            original = self.muster('lint', self.save(text))
            self.assertRegex(original[1], r'(nodez|name).*\n +\^')
            for name in 'a byte-order mark and CR LF', 'CR':
                with self.subTest(name):
                    self.assertEqual(self.muster('lint', self.save(ENCODINGS[name](text))),
                                     original)

    def test_a_folder_passes_over_no_scenario(self):
        self.save(SAMPLE, 'A.YAML')
        self.save(self.changed('description: caf', 'description: R5: caf'), 'b.yml')
        self.save('{"broken": ', 'package.json')
        self.assertIn('2 scenarios, 1 invalid', self.muster('lint', '.')[1])


class Traces(Files):
    def test_a_trace_replays_however_it_was_copied(self):
        self.save('network: {latency: 1ms}\n', 'th\u00e9.inc.yaml')
        trace = self.trace(SAMPLE + 'include: th\u00e9.inc.yaml\n')[0]
        original = self.muster('replay', self.save(trace, 'copy.jsonl'))
        self.assertEqual(original[0], 0, original[1])
        for name, encode in ENCODINGS.items():
            with self.subTest(name):
                code, words = self.muster('replay', self.save(encode(trace), 'copy.jsonl'))
                self.assertEqual(code, 0, words)
                self.assertEqual(self.muster('replay', '-', given=encode(trace))[0], 0)
                if name != 'blank lines around':
                    self.assertEqual(words, original[1])
