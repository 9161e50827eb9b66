# SPDX-License-Identifier: Apache-2.0
"""A campaign tells scenario files apart, although they have the same name and symptom."""
import json
import shutil

import pytest

pytestmark = pytest.mark.ci

API, WORKER = 'api/scenario.yaml', 'worker/scenario.yaml'
BUGGY = '[ -e up ] && exit 7; touch up; sync; exec sleep infinity\n'
FIXED = 'exec sleep infinity\n'


def write(project, api=BUGGY):
    (project.path / '.git').mkdir(exist_ok=True)
    for name, script in ('api', api), ('worker', BUGGY):
        (project.path / name).mkdir(exist_ok=True)
        project.write(f'{name}/serve.sh', script)
        project.write(f'{name}/scenario.yaml', {
            'version': 2, 'duration': '4s', 'fuzz': {'faults': ['crash'], 'try_checks': False},
            'cluster': {'process': 'command', 'nodes': 1, 'config': {'run': ['sh', 'serve.sh']}}})


def fuzz(project, code, *words, runs=4):
    said = project.exits([code], 'fuzz', '-j1', '--runs', runs, '--shrink-time', 0, '--json',
                         'out.json', *words)
    findings = json.loads(project.read('out.json'))['findings']
    return said, [project.read(one['path']).split('  file: ')[1].split()[0] for one in findings]


def test_each_has_its_own_finding(project):
    write(project)
    said, files = fuzz(project, 1, API, WORKER, '--junit', 'out.xml')
    assert sorted(files) == [API, WORKER]
    assert project.read('out.xml').count('<failure') == 2
    assert f'{API}: planned faults' in said and f'{WORKER}: planned faults' in said
    assert '\nscenario:' not in said
    fuzz(project, 0, API, WORKER, '--known', 'findings')


@pytest.mark.parametrize('options', [(), ('--shard', '1/1')], ids=['short', 'copy'])
def test_a_known_finding_excuses_only_its_own_file(project, tmp_path_factory, options):
    write(project)
    fuzz(project, 1, WORKER, '-o', 'found', *options)
    said, files = fuzz(project, 1, API, '--known', 'found')
    assert files == [API] and 'not used: it is from another scenario file' in said
    clone = type(project)(tmp_path_factory.mktemp('clone'))
    shutil.copytree(project.path, clone.path, dirs_exist_ok=True)
    shutil.move(clone.path / 'found', clone.path / 'tests/known')
    fuzz(clone, 0, WORKER, '--known', 'tests/known')
    assert fuzz(clone, 1, API, WORKER, '--known', 'tests/known')[1] == [API]


def test_stored_inputs_run_on_their_own_scenario(project):
    write(project, api=FIXED)
    assert fuzz(project, 1, API, WORKER, '--shard', '1/1', '-o', 'out')[1] == [WORKER]
    said, files = fuzz(project, 1, API, WORKER, '--merge', 'out', runs=0)
    assert files == [WORKER] and 'passes here' not in said
