# SPDX-License-Identifier: Apache-2.0
"""No output replaces an input, another output or a scenario. The options come from the help, so a
new one is tested, too."""
import re

import pytest

from generated_scenarios import KINDS, chance, generate, searches

pytestmark = pytest.mark.ci

READ = {'--progress'}  # it is also an input, and is only replaced if it is valid


def outputs_of(project, command):
    found = re.findall(r'(?m)^ +(?:-\w, )?(--[a-z]+) FILE ', project.passes('help', command))
    assert found
    return sorted(set(found) - READ)


def spellings(project, name):
    link = project.path / f'link-to-{name.replace(".", "-")}'
    if not link.exists():
        link.symlink_to(name)
    return [name, f'./{name}', f'../{project.path.name}/{name}', project.path / name, link.name]


def contents(project):
    return {path: path.read_bytes() for path in project.path.iterdir()
            if path.is_file() and not path.is_symlink()}


def check(project, rng, command, words, precious):
    before, options = contents(project), outputs_of(project, command)
    for option in options:
        for name in precious:
            code, _ = project.muster(command, option, rng.choice(spellings(project, name)), *words)
            assert contents(project) == before
            assert code == 64
        for other in options[:options.index(option)]:
            project.exits([64], command, option, 'out/r', other, 'out/../out/r', *words)
        said = project.exits([74], command, option, f'{precious[0]}/r', *words)
        assert said.count('\n') == 1, 'the work had begun'


@pytest.mark.parametrize('command', ['run', 'fuzz', 'explore', 'shrink'])
@pytest.mark.parametrize('kind', KINDS)
def test_a_command_that_takes_a_scenario(project, kind, command):
    rng = chance('outputs', kind, command)
    project.write('base.inc.yaml', generate(project, kind, rng))
    project.write('s.yaml', {'include': 'base.inc.yaml', 'expect': [
        {'by': '1s', 'event': 'pause', 'count': 9}]})
    project.write('other.yml', {'include': 's.yaml'})
    budget = {search[0]: search[1:] for search in searches(kind)}.get(command, ())
    code = {'program': ['entrypoint.sh'], 'image': ['app.tar']}.get(kind, [])
    check(project, rng, command, ['s.yaml', *budget],
          ['s.yaml', 'base.inc.yaml', 'other.yml', *code])


def test_a_test_suite(project):
    project.write('s.yaml', {'version': 2, 'duration': '1s'})
    project.write('suite.sh', 'true\n')
    check(project, chance('outputs'), 'test', ['--seed', 1, '--', 'sh', 'suite.sh'],
          ['s.yaml', 'suite.sh'])


@pytest.mark.parametrize('command, words',
                         [('report', []), ('export', ['--jsonl']), ('shrink', [])])
def test_a_command_that_takes_a_trace(project, command, words):
    project.write('s.yaml', {'version': 2, 'duration': '1s',
                             'expect': [{'at': '1s', 'leader': 'any'}]})
    project.fails('run', 's.yaml', '--trace-dir', '.')
    check(project, chance('outputs', command), command, ['s-1.jsonl', *words],
          ['s-1.jsonl', 's.yaml'])
    if command == 'shrink':  # its own trace would replace the input
        project.exits([64], 'shrink', 's-1.jsonl', '-o', 's-1.yaml')


def test_an_output_replaces_its_earlier_version(project):
    project.write('s.yaml', {'version': 2, 'duration': '1s',
                             'expect': [{'at': '1s', 'leader': 'any'}]})
    for _ in range(2):
        project.fails('run', 's.yaml', '--json', 'new/r.json', '--junit', '/dev/null',
                      '--html', '/dev/null')
        project.passes('shrink', 's.yaml', '-o', 'new/too/f.yaml')


@pytest.mark.parametrize('name, cluster, change', [
    ('a.lua', {'process': 'a.lua'}, ['--process', 'b.lua']),
    ('a.sh', {'process': 'command', 'config': {'run': ['sh', 'a.sh']}},
     ['--with', 'run=[sleep, 9]'])])
def test_a_file_that_an_option_has_replaced(project, name, cluster, change):
    for script in name, 'b.lua':
        project.write(script, 'sleep "9"\n')
    project.write('s.yaml', {'version': 2, 'duration': '1s', 'cluster': cluster})
    assert 'would replace' in project.exits([64], 'run', 's.yaml', *change, '--html', name)
    assert project.read(name) == 'sleep "9"\n'
