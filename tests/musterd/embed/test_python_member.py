# SPDX-License-Identifier: Apache-2.0
"""The module musterd, installed with pip: its operations, real Redis, and campaigns."""
import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

from build_directory import ROOT
from cluster import Redis
from live_checks import wait
from python_member import install_module
from test_embedding import LOCAL, SHORT, TIMES

pytestmark = [pytest.mark.ci, pytest.mark.needs('musterd'), pytest.mark.xdist_group('python'),
              pytest.mark.uninstrumented('b_sanitize', 'b_coverage')]
NATIVE = pytest.mark.needs('muster-native')
HERE, EXAMPLE = Path(__file__).parent, ROOT / 'examples/embed'
BREAK = {'at': '15s', 'exec': 'n2', 'run': ['touch', 'n2.broken']}


@pytest.fixture(scope='module')
def python(tmp_path_factory):
    return install_module(tmp_path_factory.mktemp('latest'), bundles=True)


@pytest.fixture(scope='module')
def oldest_python(tmp_path_factory):
    return install_module(tmp_path_factory.mktemp('debian'), '/usr/bin/python3')


def run_case(python, path, case, config=''):
    (path / 'times.yaml').write_text(TIMES)
    (path / 'n1.yaml').write_text(LOCAL + config)
    done = subprocess.run([python, '-I', '-X', 'dev', HERE / 'python_cases.py', case], cwd=path,
                          text=True, timeout=60, capture_output=True)
    assert done.returncode == 0 and 'Exception ignored' not in done.stderr, done.stderr
    return done.stderr


@pytest.mark.parametrize('case, config, said', [
    ('questions', '', []),
    ('results', 'work_items: 8\n', ['the disk is on fire', 'None or a Result, not False']),
    ('timeout', SHORT, []),
    ('seal', 'recovery_actions: {safe_mode: {scope: cluster, runs_on: leader}}\n', []),
    ('blocked_loop', '', ['member_blocked']),
    ('broken_health', '', ['ZeroDivisionError']),
    ('nothing_is_left', '', [])])
def test_operations(python, tmp_path, case, config, said):
    log = run_case(python, tmp_path, case, config)
    assert all(text in log for text in said), log
    assert 'action_abandoned' not in log and ('member_blocked' in log) == (case == 'blocked_loop')


def test_the_wheels_libraries_are_not_those_of_pythons_modules(python):
    maps = subprocess.check_output([python, '-I', '-c', 'import musterd, ssl, sqlite3; '
                                    'print(open("/proc/self/maps").read())'], text=True)
    ours = set(re.findall(r'/musterd/lib/(\S+)', maps))
    assert any(name.startswith('libmuster-ssl.') for name in ours)
    assert all(name.startswith('libmuster') for name in ours)
    assert not re.search(r'/lib(uv|hiredis|curl)\.so', maps)


def test_a_missing_library_is_explained(python, tmp_path):
    shutil.copytree(ROOT / 'packaging/python/musterd', tmp_path / 'musterd')
    for file in tmp_path.glob('musterd/_library.py'):
        file.write_text(file.read_text().replace('"libmusterd.so', '"libabsent.so'))
    done = subprocess.run([python, '-c', 'import musterd'], cwd=tmp_path, text=True,
                          capture_output=True)
    assert re.search('ImportError: cannot load .*muster docs installation', done.stderr)


@pytest.mark.realtime
def test_the_example_leads_fails_over_and_repairs_on_redis(python, tmp_path, folder):
    def has(name, pattern):
        return re.search(pattern, (tmp_path / f'{name}.out').read_text())

    def reporters(epoch):
        return [name for name in services if has(name, rf'sent report {epoch}\.')]

    shutil.copy(EXAMPLE / 'reporter.py', tmp_path)
    config = (EXAMPLE / 'reporter.yaml').read_text().replace('port:', 'password: secret, port:')
    (tmp_path / 'reporter.yaml').write_text(config)
    redis, services = Redis(folder, 'redis').start(), {}
    try:
        for name in 'n1', 'n2', 'n3':
            with open(tmp_path / f'{name}.out', 'w') as out:
                services[name] = subprocess.Popen(
                    [python, '-I', 'reporter.py'], cwd=tmp_path, stdout=out,
                    env=os.environ | {'NODE': name, 'REDIS_PORT': str(redis.port)})
        wait(lambda: reporters(r'\d+'), 60)
        first, = reporters(r'\d+')
        epoch = int(has(first, r'sent report (\d+)')[1])
        services.pop(first).kill()
        wait(lambda: reporters(r'\d+'), 60)
        second, = reporters(r'\d+')
        assert int(has(second, r'sent report (\d+)')[1]) > epoch
        follower, = set(services) - {second}
        (tmp_path / f'{follower}.broken').touch()
        wait(lambda: has(second, f'ended safe_mode for {follower} success'), 60)
        assert not (tmp_path / f'{follower}.broken').exists()
        for service in services.values():
            service.terminate()
        assert [service.wait(30) for service in services.values()] == [0, 0]
    finally:
        for service in services.values():
            service.kill()
        redis.kill()


def write_scenario(project, python, mistake, *timeline, **keys):
    shutil.copy(HERE / 'python_biller.py', project.path)
    shutil.copy(EXAMPLE / 'reporter.yaml', project.path)
    return project.write('s.yaml', {
        'version': 2, 'duration': '47s', 'seeds': 1, 'timeline': list(timeline), **keys,
        'fuzz': {'nodes': ['app'], 'from': '11s', 'until': '42s'},
        'cluster': {'process': 'command', 'groups': {'app': {
            'nodes': ['n1', 'n2', 'n3'], 'run': [str(python), 'python_biller.py', mistake],
            'daemon': {'include': 'reporter.yaml'}, 'embedded': True,
            'env': {'NODE': '$(MUSTER_MACHINE)'},
            'acts': {'output': r'sent invoice (\S+)', 'after_lease': 1}}}}})


@NATIVE
def test_only_an_action_that_blocks_fails(project, oldest_python):
    said = project.exits([1], 'run', write_scenario(project, oldest_python, 'blocks', BREAK))
    assert re.search(r"n2 blocked its member for \d{4} ms .* during the action 'safe_mode'",
                     ' '.join(said.split()))
    project.passes('run', write_scenario(project, oldest_python, 'blocks', BREAK,
                                         allow=[{'reason': 'blocked_member'}]))
    project.passes('run', write_scenario(project, oldest_python, 'none', BREAK,
                                         expect=[{'action': 'safe_mode', 'result': 'success'}]))


@NATIVE
@pytest.mark.parametrize('fault', [{'pause': 'leader', 'for': '8s'},
                                   {'stall': 'leader', 'call': 'write', 'by': '8s'},
                                   {'clock': 'leader', 'step': '8s'}], ids=lambda f: next(iter(f)))
def test_a_fault_that_holds_the_member_up_is_no_mistake(project, oldest_python, fault):
    project.passes('run', write_scenario(project, oldest_python, 'none', {'at': '15s', **fault}))


@NATIVE
@pytest.mark.slow
@pytest.mark.parametrize('mistake', ['asks_once', 'trusts_flag'])
def test_a_campaign_finds_a_cached_flag(project, oldest_python, mistake):
    said = project.fails('fuzz', write_scenario(project, oldest_python, mistake), '--runs', 12,
                         '--fail-fast', '--shrink-time', 0)
    assert 'after its leadership had ended' in said


@NATIVE
@pytest.mark.slow
def test_a_campaign_passes_the_correct_service(project, oldest_python):
    said = project.passes('fuzz', write_scenario(project, oldest_python, 'none', BREAK), '-v',
                          '--runs', 20)
    assert "passed     The leader's member stalls" in said
