# SPDX-License-Identifier: Apache-2.0
"""A key changes the run, or gets a message.

Each line of keys/probes.txt runs with and without its key. Runs are deterministic, so an equal
trace shows that the key did nothing."""
import functools
import json
import re
import shutil
from typing import NamedTuple

import pytest
import yaml

from build_directory import built
from generated_scenarios import KINDS, chance, generate, merged, searches
from image_case import saved, tar
from program_pairs import PAIRS
from user_project import Project

pytestmark = pytest.mark.ci

PROBES = [line for line in (PAIRS / 'keys/probes.txt').read_text().splitlines() if line[0] != '#']
SAMPLE = 15  # of each kind in CI, besides ALWAYS; the slow tier has the others
ALWAYS = 'lag|voters|electorate|<health|trace_payloads|grace|expect:|<command|links|datagram'
PROGRAM = ('leads: {output: leading, until: stepping}, '
           'env: {REDIS_HOST: $(REDIS_HOST), REDIS_PORT: $(REDIS_PORT)}')
CLUSTERS = {
    'core': 'nodes: 3, config: {lease_ttl: 1s, heartbeat_every: 100ms, poll_interval: 500ms}',
    'c': 'process: raft, nodes: 3',
    'lua': 'process: node.lua, nodes: 2',
    'program': 'process: command, nodes: 2, config: {run: [NODE], %s}' % PROGRAM,
    'image': 'process: command, nodes: 2, config: {image: ./image.tar, %s}' % PROGRAM,
    'group': 'process: command, groups: {n: {nodes: 2, run: [NODE], %s}}' % PROGRAM,
}
# Keys that do apply, but to something that this node or this short run does not use.
UNUSED = {
    'core': 'clock_offset|<drift: 5%|file_kib',
    'lua': 'file_kib|<recovery: true|<redis: real',  # it has that word, so it may read the key
    # muster cannot know which inputs a C process reads, and which events it emits.
    'c': 'store(?!: {<lag)|n1-n2: |file_kib|health|targets|voter|electorate|expect:|<trigger|'
         'anomaly|phase|dry_run|acknowledge|step_down|switchover|pause_recovery|<work:|'
         '<request|<tell',
    **dict.fromkeys(['program', 'image', 'group'], 'events_max|<recovery: true'),
}
# These records only say that a fault or command was issued.
ECHOES = {'fired', 'ended', 'link', 'partition', 'heal', 'clock', 'slow', 'store', 'disk_fault',
          'health_set', 'reset', 'dns.changed', 'in.command'}


class Outcome(NamedTuple):
    code: int
    messages: frozenset
    behavior: int


def parse(text):
    return yaml.load('{%s}' % text, yaml.BaseLoader)


def flow(value):
    """YAML in which numbers, times and booleans have no quotes."""
    if isinstance(value, dict):
        return '{%s}' % ', '.join(f'{key}: {flow(item)}' for key, item in value.items()
                                  if item != {})
    if isinstance(value, list):
        return '[%s]' % ', '.join(map(flow, value))
    return value if re.fullmatch(r'[-+\w./%]+', value) else json.dumps(value)


def scenario(kind, probe):
    keys = parse('version: 2, seeds: 2, duration: 4s, cluster: {%s}' % CLUSTERS[kind])
    if kind == 'core':
        keys |= parse('health: {n2: [{at: 1s, failed_components: 2}]}')
    for part in probe.split(' && '):
        more = parse(re.sub('^[-c] ', '', part))
        if part.startswith('- ') and more:
            more = {'timeline': [more if 'when' in more else {'at': '2s'} | more]}
        elif part.startswith('c '):
            more = {'cluster': {'groups': {'n': more}} if kind == 'group' else {'config': more}}
        keys = merged(keys, more)
    return flow(keys).replace('NODE', '/node' if kind == 'image' else './node')


@pytest.fixture(scope='module')
def outcome(tmp_path_factory):
    project = Project(tmp_path_factory.mktemp('keys'))
    shutil.copytree(PAIRS / 'keys', project.path, dirs_exist_ok=True)
    project.compile('busy_node.c', 'node', '-w', '-static')
    layer = tar({'node': (project.path / 'node').read_bytes()})
    (project.path / 'image.tar').write_bytes(saved(layer, Entrypoint=['/node'], Env=['X=image']))

    @functools.cache
    def run(text):
        project.program = built('examples/raft/raft' if 'raft' in text else 'tools/muster')
        project.write('s.yaml', text)
        shutil.rmtree(project.path / 'traces', ignore_errors=True)
        code, output = project.muster('run', 's.yaml', '--trace-dir', 'traces')
        trace = ''.join(map(project.read, project.glob('traces/*.jsonl')))
        records = [line for line, name in re.findall(r'^({"i".*?"k":"(.*?)".*)', trace, re.M)
                   if name not in ECHOES]
        messages = re.findall(r'(?:warning|error|note|not checked): (.*)', output)
        behavior = hash(re.sub(r'"[icm]":\d+', '', ''.join(records)))
        return Outcome(code, frozenset(messages), behavior)

    return lambda kind, probe: run(scenario(kind, probe))


@pytest.mark.parametrize('kind', CLUSTERS)
def test_a_key_without_an_effect_would_show(outcome, kind):
    assert outcome(kind, '').code == 0
    assert outcome(kind, '') == outcome(kind, 'tags: [a]')


def cells():
    for kind in CLUSTERS:
        sample = chance('keys', kind).sample(PROBES, SAMPLE)
        for probe in PROBES:
            is_quick = probe in sample or (re.search(ALWAYS, probe) and kind != 'image')
            if not re.search(UNUSED[kind], probe):
                yield pytest.param(kind, probe, marks=[] if is_quick else pytest.mark.slow)


@pytest.mark.parametrize('kind, probe', list(cells()))
def test_key(outcome, project, kind, probe):
    tried = outcome(kind, re.sub('[<>]', '', probe))
    assert tried.code in (0, 1, 2, 64, 65)
    if tried.code < 64:
        control = outcome(kind, re.sub('<.*>,?', '', probe))
        # A warning about an entry as a whole covers its keys.
        assert tried != control or any(re.search('effect|{', text) for text in tried.messages)


@pytest.mark.parametrize('kind', KINDS)
def test_every_command_gives_the_message(project, kind):
    project.write('s.yaml', generate(project, kind, chance(kind)) | {'store': {'lag': '1s'}})
    for command in ('run',), *searches(kind):
        code, output = project.muster(*command, 's.yaml', '--strict')
        assert code != 0 and "'lag' has no effect without 'replicas'" in output


@pytest.mark.parametrize('probe', [
    'disk: {sync: 30ms}', 'clocks: {n1: {offset: 5s}}', 'allow: [{reason: child_crash}]',
    'c may_stay: [silent]', 'must_reach: [one_leader]', 'network: {datagram: {loss: 5%}}',
    'network: {links: {n1-n2: {latency: 1s}}}'])
def test_real_time(project, probe):
    """Its runs vary, so only a message can show."""
    project.write('s.yaml', scenario('program', f'{probe} && c root: shared'))
    assert 'no effect' not in project.passes('lint', 's.yaml')
    assert re.search('no effect .*in real time',
                     project.muster('lint', 's.yaml', '--clock', 'real').output)
