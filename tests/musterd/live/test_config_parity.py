# SPDX-License-Identifier: Apache-2.0
"""One config behaves alike as the simulated core and as real daemons in virtual time."""
import json
import os
import random
import re
from collections import Counter

import pytest
import yaml

from build_directory import ROOT

pytestmark = [pytest.mark.ci, pytest.mark.needs('musterd'),
              pytest.mark.uninstrumented('b_sanitize', 'b_coverage')]

# The scenario supplies these.
OF_THE_MACHINE = {'node', 'members', 'voters', 'state', 'store', 'health', 'actions', 'recording',
                  'log', 'api', 'labels'}
SIMULATED_SEEDS = 40
TOLERANCE = 0.5e9  # ns
GENERATED = 24
IN_CI = {'examples/three/member.yaml', 'generated-0', 'two-hosts'}
ENHANCED = {'orchestrator': 'enhanced'}
POLICY = {'policy': {'name': 'self_test'}, 'cooldowns': {'isolate': '5s', 'repair': '5s'}}
TWO_HOSTS = {**ENHANCED, 'witness': True, 'blast_radius': {'share': '34%'}}
CHOICES = [
    [{}, {'witness': True}],
    [{}, {'lease_ttl': '6s'}, {'lease_ttl': '9s', 'heartbeat_every': '2s'}],
    [{}, {'authority': 'voters'}, {'authority': 'store'}],
    [{}, ENHANCED, {**ENHANCED, 'blast_radius': {'share': '34%'}}, POLICY,
     {'cooldowns': {'safe_mode': '20s'}}],
    [{'poll_interval': '2s'}, {'poll_interval': '10s'}],
    [{}, {}, {'while_leading': ['service']}],
    [{}, {}, {'seal_targets': False}, {'store_lost': 'freeze'}, {'bootstrap': 'all'}],
]


def load(text, directory):
    config = yaml.safe_load(re.sub(r'\$\{.*?\}', 'x', text))
    included = config.pop('include', [])
    for name in [included] if isinstance(included, str) else included:
        config = load((directory / name).read_text(), directory) | config
    return config


def shipped():
    """Each daemon config among the examples, the packages and the operator's manual."""
    for path in sorted([*ROOT.glob('examples/*/*.yaml'), *ROOT.glob('packaging/**/*.yaml'),
                        *ROOT.glob('docs/musterd/*.md')]):
        text = path.read_text()
        texts = [text]
        if path.suffix == '.md':
            texts = re.findall(r'```yaml\n(.*?)```', text, re.S)
        elif 'kind: ConfigMap' in text:
            texts = [file for part in yaml.safe_load_all(text)
                     for file in part.get('data', {}).values()]
        configs = [load(one, path.parent) for one in texts
                   if re.search('^node:', one, re.M) or path.parent.name == 'config']
        for i, config in enumerate(configs):
            yield str(path.relative_to(ROOT)) + (f'-{i + 1}' if i else ''), config


def generated():
    chance = random.Random(int(os.environ.get('MUSTER_TEST_SEED', 1)))
    for i in range(GENERATED):
        yield f'generated-{i}', {key: value for options in CHOICES
                                 for key, value in chance.choice(options).items()}


def scenario(config):
    """`witness` applies to n3. Members fail twice, around a failover and a Redis outage."""
    config = {key: value for key, value in config.items() if key not in OF_THE_MACHINE}
    if config.get('bootstrap') is False:  # nobody would lead until an operator steps in
        del config['bootstrap']
    if 'policy' in config:
        config |= POLICY | {'recovery_actions': {}}
    if 'phases' in config:
        config |= ENHANCED
    is_local = config.get('coordinator', {}).get('type') == 'local'
    cluster = {'nodes': 1 if is_local else 3, 'config': config}
    timeline = [
        {'at': '25s', 'health': {'n1': {'failed_components': 3}}},
        {'at': '70s', 'for': '20s', 'crash': 'leader', 'disk': 'cached'},
        {'at': '125s', 'target': 't', 'result': 'fail', 'for': '30s'},
        {'at': '125s', 'health': {'n1': {'failed_components': 3}}}]
    if not is_local:
        timeline.append({'at': '110s', 'for': '2s', 'store': 'crash'})
    if config.pop('witness', False):
        cluster['configs'] = {'witness': {'witness': True, 'while_leading': None}}
        timeline += [{'at': '0s', 'crash': 'n3'},
                     {'at': '0s', 'restart': 'n3', 'config': 'witness'}]
    return {'version': 2, 'duration': '190s', 'cluster': cluster, 'timeline': timeline, 'targets': {
        't': {'runs': 'default', 'takes': '1500ms', 'heals': 'subject', 'busy': 'always'}}}


def actions_in(trace):
    lines = trace.read_text().splitlines()
    trace.unlink()
    ends = [json.loads(line) for line in lines if '"k":"target_ended"' in line]
    return Counter((end['action'], end['subject'], end.get('result', 0)) for end in ends)


def observe(project, *options):
    """Returns the numbers and the actions of each run."""
    output = project.passes('run', 's.yaml', '--json', 'out.json', '--trace-dir', 't', *options)
    assert '1 passed' in output
    numbers = [run['numbers'] for run in json.loads(project.read('out.json'))[0]['runs']]
    return numbers, [actions_in(trace) for trace in project.glob('t/*.jsonl')]


@pytest.mark.parametrize('config', [
    pytest.param(config, id=name, marks=[] if name in IN_CI else [pytest.mark.slow])
    for name, config in [*shipped(), *generated(), ('two-hosts', TWO_HOSTS)]])
def test_daemons_behave_like_the_core(project, config):
    project.write('s.yaml', scenario(config))
    numbers, actions = observe(project, '--seeds', f'1..{SIMULATED_SEEDS}')
    (real_numbers,), (real_actions,) = observe(project, '--seed', 2, '--real', '--clock', 'virtual')
    assert real_actions and real_actions in actions
    for key in 'first_leader_ns', 'leaderless_ns':
        simulated = [run[key] for run in numbers]
        assert min(simulated) - TOLERANCE <= real_numbers[key] <= max(simulated) + TOLERANCE, key
