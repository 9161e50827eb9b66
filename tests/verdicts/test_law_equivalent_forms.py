# SPDX-License-Identifier: Apache-2.0
"""Equivalent forms of a scenario get one verdict: `config` or a single group, `--with` or an edit,
inline or included, .yml or .yaml."""
import json

import pytest
import yaml

from generated_scenarios import (KINDS, PROGRAMS, after_restart, chance, config, generate, lua,
                                 merged, searches)
from program_pairs import pair_names

pytestmark = pytest.mark.ci

OF_THE_CLUSTER = ('time', 'resolver', 'tcp', 'check')
# kind: (what the scenario needs, keys of its config that then fail it, a word of the failure)
SETTINGS = {
    'core': ({'expect': [{'leader': 'any', 'by': '30s'}]}, {'lease_ttl': '40s'}, 'expect'),
    'c': ({}, {'trouble': 'speak'}, 'silence'),
    'lua': (merged(lua('always("mine", function() return config.mode == 1, "no" end)'),
                   config(mode=1)), {'mode': 2}, 'mine'),
    **dict.fromkeys(PROGRAMS, (after_restart('true'), {'env': {'AGAIN': 'exit 3'}},
                               'service_runs')),
}


def as_group(keys):
    """The nodes of `config` become the first group, under the same names."""
    cluster = dict(keys['cluster'])
    group, others = dict(cluster.pop('config', {})), cluster.get('groups', {})
    if not {'run', 'image'} & set(group):
        return keys
    cluster['config'] = {key: group.pop(key) for key in OF_THE_CLUSTER if key in group}
    group['nodes'] = cluster.pop('nodes', 3)
    if others:
        group.setdefault('after', list(others))
    if 'configs' in cluster:
        group['configs'] = cluster.pop('configs')
    return keys | {'cluster': cluster | {'groups': {'n': group} | others}}


def assignments(keys, path=''):
    return ','.join(assignments(value, f'{path}{key}.') if isinstance(value, dict)
                    else f'{path}{key}={value}' for key, value in keys.items())


def split(keys, rng):
    """Two mappings that merge to the given one."""
    own, included = {}, {}
    for key, value in keys.items():
        if key in ('cluster', 'config'):
            own[key], included[key] = split(value, rng)
        else:
            (own if key == 'version' or rng.random() < 0.5 else included)[key] = value
    return own, included


def forms(project, keys, setting, rng):
    """Yields the arguments that name each form of the scenario with the setting."""
    edited = merged(keys, config(**setting))
    own, included = split(edited, rng)
    project.write('part.inc.yaml', included)
    project.write('setting.inc.yaml', setting)
    project.write('base.yaml', keys)
    yield [project.write('edited.yaml', edited).name]
    yield [project.write('including.yml', own | {'include': 'part.inc.yaml'}).name]
    yield ['base.yaml', '--with', rng.choice([assignments(setting), 'setting.inc.yaml'])]
    if as_group(keys) != keys:
        project.write('group.yaml', as_group(keys))
        yield [project.write('edited-group.yaml', as_group(edited)).name]
        yield ['group.yaml', '--with', assignments(setting, rng.choice(['', 'groups.n.']))]


def commands(kind):
    return {words[0]: words for words in (('run',), ('shrink',), *searches(kind))}


def tier(kind, *subject):
    """CI takes a program either with or without an image."""
    return pytest.mark.slow if kind == chance(*subject).choice(PROGRAMS) else ()


@pytest.mark.parametrize('kind, command', [pytest.param(kind, command, marks=tier(kind, command))
                                           for kind in KINDS for command in commands(kind)])
def test_every_form_fails(project, kind, command):
    needs, setting, word = SETTINGS[kind]
    rng = chance(kind, command)
    keys = merged(generate(project, kind, rng), needs)
    for number, form in enumerate(forms(project, keys, setting, rng)):
        if command == 'shrink':
            project.passes('shrink', *form, '-o', f'small-{number}.yaml')
            assert word in project.fails('run', f'small-{number}.yaml', '--fail-fast')
        else:
            assert word in project.fails(*commands(kind)[command], *form)


@pytest.mark.parametrize('kind', [pytest.param(kind, marks=tier(kind)) for kind in KINDS])
def test_every_form_passes(project, kind):
    """The setting repairs a scenario that fails without it."""
    needs, defect, _ = SETTINGS[kind]
    repair = {'core': {'lease_ttl': '15s'}, 'c': {'trouble': 'calm'},
              'lua': {'mode': 1}}.get(kind, {'env': {'AGAIN': 'echo'}})
    rng = chance(kind)
    keys = merged(merged(generate(project, kind, rng), needs), config(**defect))
    for form in forms(project, keys, repair, rng):
        project.passes('run', *form, '--strict')
        project.passes(*rng.choice(searches(kind)), *form)


@pytest.mark.parametrize('suffix', ['yaml', 'yml'])
def test_a_directory_has_both_suffixes(project, suffix):
    needs, setting, word = SETTINGS['lua']
    project.write('suite/a.yaml', merged(generate(project, 'lua', chance()), needs))
    project.write(f'suite/b.{suffix}', {'include': 'a.yaml'} | config(**setting))
    for command in ('run',), searches('lua')[0]:
        assert word in project.fails(*command, 'suite')


@pytest.mark.parametrize('pair', [
    pytest.param(name, marks=[] if name in chance('forms').sample(pair_names(), 4)
                 else pytest.mark.slow) for name in pair_names()], indirect=True)
def test_pair_as_a_group(pair):
    keys = yaml.safe_load(pair.read('scenario.yaml'))
    # To YAML 1.1, the key `on` is a boolean.
    pair.write('scenario.yaml', json.dumps(as_group(keys)).replace('"true":', '"on":'))
    pair.fails('run', 'faults.yaml', '--fail-fast')
    pair.fix()
    pair.passes('run', 'faults.yaml')
