# SPDX-License-Identifier: Apache-2.0
"""Campaigns raise no false alarm on correct services with limits by design.

One that cannot survive a burst or a long outage gets the line that excludes it, and then passes.
See limited-services/README.md.
"""
import re
import shutil
import subprocess

import pytest

from build_directory import ROOT
from program_pairs import header_of

SERVICES = ROOT / 'tests/programs/limited-services'
NAMES = sorted(path.stem for path in SERVICES.glob('*.yaml'))
# The input that a service cannot survive, as its finding names it.
LIMITS = {'stock': 'a burst of requests',  # it buys more than the stock for the written load
          'idle': 'a long outage',  # its session expires after ten minutes
          'ttl': 'a long outage'}  # it drops a message after ten minutes
# Only bursts of 24, or a long outage of the backend, show these. A campaign may have none.
MAY_PASS = ('stock', 'ttl')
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


@pytest.mark.ci
def test_the_wait_for_recovery_meets_every_phase_of_a_regular_refusal(services):
    """After this restart, a client may send no write before the first compaction."""
    services.write('s.yaml', 'include: compaction.yaml\nseeds: 21..31\n'
                             'timeline: [{at: 9700ms, for: 300ms, crash: app}]\n')
    services.passes('run', 's.yaml')


@pytest.mark.slow
@pytest.mark.parametrize('name', [name for name in NAMES if name not in LIMITS])
def test_campaign_passes(services, name):
    services.passes(*campaign(name, RUNS))


@pytest.mark.slow
@pytest.mark.parametrize('name', LIMITS)
def test_campaign_passes_after_its_advice(services, name):
    code, output = services.muster(*campaign(name, RUNS))
    if code == 0 and name in MAY_PASS:
        return
    assert code == 2
    [line] = re.findall(f'it needs {LIMITS[name]}\n.*, set (.*)', output)
    if inside := re.fullmatch(r'`(.*)` inside your `(\w+)` key', line):
        line = f"{inside[2]}: {{{inside[1].replace('` and `', ', ')}}}"
    services.write('advised.yaml', f'include: {name}.yaml\n{line}\n')
    services.passes(*campaign('advised', RUNS))


@pytest.mark.parametrize('name', ['load-half-still-fail', 'load-retry-storm'])
def test_a_service_that_stays_degraded_fails_its_recovery(name):
    """test_pairs.py checks the verdict that the header states."""
    assert header_of(name)['failure'].startswith('recovery')
