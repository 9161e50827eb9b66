# SPDX-License-Identifier: Apache-2.0
"""Campaigns raise no false alarm on correct services with limits by design.

One that cannot survive a burst or a long outage gets the line that excludes it, and then passes.
See tests/released/README.md.
"""
import re
import shutil
import subprocess

import pytest

from build_directory import ROOT
from program_pairs import header_of
from releases import CORRECTIONS, RELEASED

SERVICES = RELEASED / 'services'
NAMES = sorted(path.stem for path in SERVICES.glob('*.yaml'))
CORRECTED = {row['name']: row for row in CORRECTIONS['service']}
RUNS = 60


@pytest.fixture(scope='module')
def services_program(tmp_path_factory):
    program = tmp_path_factory.mktemp('services') / 'app'
    # A static program starts faster, and commands start one for each request.
    subprocess.run(['cc', '-O1', '-static', '-pthread', '-I', ROOT, *SERVICES.glob('*.c'),
                    '-o', program], check=True)
    return program


@pytest.fixture
def services(project, services_program):
    shutil.copytree(SERVICES, project.path, dirs_exist_ok=True)
    shutil.copy(services_program, project.path)
    return project


def campaign(name, runs):
    return 'fuzz', f'{name}.yaml', '--runs', runs, '--shrink-time', 0, '--fail-fast'


@pytest.mark.ci
@pytest.mark.parametrize('name', ['breaker', 'seats', 'window'])
def test_first_inputs_pass(services, name):
    """These recover slowly or fail without faults, so a plain crash already tests the verdict."""
    services.passes(*campaign(name, 4))


@pytest.mark.slow
@pytest.mark.parametrize('name', [name for name in NAMES if name not in CORRECTED])
def test_campaign_passes(services, name):
    services.passes(*campaign(name, RUNS))


@pytest.mark.slow
@pytest.mark.parametrize('name', CORRECTED)
def test_campaign_passes_after_its_advice(services, name):
    row = CORRECTED[name]
    code, output = services.muster(*campaign(name, RUNS))
    if code == 0 and row.get('may_pass'):
        return
    assert code == 2
    [line] = re.findall(f'it needs {row["advice"]}; .*, set (.*)', output)
    services.write('advised.yaml', f'include: {name}.yaml\n{line}\n')
    services.passes(*campaign('advised', RUNS))


def test_every_entry_names_its_change_and_its_program():
    rows = CORRECTIONS['service'] + CORRECTIONS['pair']
    assert {row['stricter_campaign'] for row in rows} == set(CORRECTIONS['stricter_campaigns'])
    assert set(CORRECTED) <= set(NAMES)
    for row in CORRECTIONS['pair']:
        assert header_of(row['name'])['failure'].startswith('recovery')
