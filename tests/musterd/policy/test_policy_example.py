# SPDX-License-Identifier: Apache-2.0
"""Custom builds outside the source tree, against the installed files."""
import os
import re
import subprocess

import pytest

from build_directory import BUILD
from cluster import Redis
from installed_prefix import install
from live_checks import wait
from user_project import Project

pytestmark = [pytest.mark.ci, pytest.mark.uninstrumented('b_sanitize', 'b_coverage'),
              pytest.mark.needs('musterd'), pytest.mark.xdist_group('policy-example')]


@pytest.fixture(scope='module', autouse=True)
def prefix(tmp_path_factory):
    if not any(BUILD.glob('packaging/libmuster.[sd]*')):
        pytest.skip('the build is configured without the shared library')
    return install(tmp_path_factory.mktemp('installed'))


@pytest.fixture
def example(project):
    project.passes('new', '--example', 'policy', '.')
    example = Project(project.path / 'policy')
    example.program = './drain-sim'
    return example


def shell(project, command):
    return subprocess.run(command, shell=True, cwd=project.path, check=False).returncode


def test_fuzz_finds_the_bug_and_passes_the_fix(example):
    assert sum(len(example.read(file).splitlines()) for file in example.glob('*')) < 160
    assert shell(example, 'make') == 0
    example.passes('run', 'drain.yaml', '--strict')
    for first in 1, 1001, 2001:
        assert 'drained' in example.fails('fuzz', 'drain.yaml', '--fail-fast',
                                          '--seeds', f'{first}..{first + 299}')
    findings = example.glob('findings/*.yaml')
    for finding in findings:
        example.fails('run', finding)
    assert shell(example, 'sed -i /BUG/d drain.c && make -B') == 0
    example.passes('run', *findings, '--strict')
    example.passes('fuzz', 'drain.yaml', '--runs', 150)


@pytest.mark.realtime
def test_three_daemons_repair_a_member(example, folder):
    assert shell(example, 'make draind') == 0
    example.write('n2.broken', '')
    example.write('log', '')
    example.write('draind.yaml', example.read('draind.yaml').replace(
        'store: {', 'store: {password: secret, ').replace('state: ', f'state: {folder}/'))
    redis = Redis(folder, 'redis').start()
    daemons = [subprocess.Popen(['./draind', '--config', 'draind.yaml'], cwd=example.path,
                                env={**os.environ, 'NODE': node, 'REDIS_PORT': str(redis.port)})
               for node in ('n1', 'n2', 'n3')]
    try:
        assert wait(lambda: example.read('log') == 'drain n2\nundrain n2\n', 120)
    finally:
        for daemon in daemons:
            daemon.terminate()
            daemon.wait()
        redis.kill()
    assert not example.glob('*.broken')


def test_coverage_counts_the_runs_of_all_workers(example):
    assert shell(example, "sed -i /BUG/d drain.c && make CFLAGS=--coverage drain-sim") == 0

    def calls():
        assert shell(example, 'gcov drain.c && rm drain.gcda') == 0
        return int(re.search(r'(\d+):.*static void decide', example.read('drain.c.gcov'))[1])
    example.passes('run', 'drain.yaml')
    once = calls()
    example.passes('fuzz', 'drain.yaml', '--runs', 20, '--jobs', 2)
    assert calls() > 10 * once > 0


def test_failover_example_builds_and_passes(project):
    project.passes('new', '--example', 'failover', '.')
    example = Project(project.path / 'failover')
    example.program = './failover-sim'
    assert shell(example, 'make CFLAGS="-Wall -Werror" && test -f postgres.sh') == 0
    example.passes('fuzz', 'primary-fails.yaml', '--runs', 50, '--strict')


def test_impure_policy_does_not_compile(example):
    example.write('drain.c', example.read('drain.c').replace('busy = false', 'busy = rand()'))
    assert shell(example, 'make drain.o') != 0


def test_renamed_core_keeps_its_properties(project):
    project.write('main.c', '''
        #include "sim/process.h"
        int main(int argc, char **argv)
        {
            struct muster_process mine = muster_process_node;
            mine.name = "mine";
            const struct muster_process *const all[] = {&mine, NULL};
            return muster_main(argc, argv, &(struct muster_registry){all, NULL});
        }''')
    assert shell(project, 'cc -o mine main.c $(pkg-config --cflags --libs muster)') == 0
    project.program = './mine'
    project.write('s.yaml', {'version': 2, 'duration': '60s', 'cluster': {'process': 'mine'}})
    assert 'lease_has_majority' in project.passes('fuzz', 's.yaml', '--runs', 10, '--json', '-')
