# SPDX-License-Identifier: Apache-2.0
"""A program that exits because of what the simulation lacks gets no verdict."""
import pytest

RAW_SOCKET = 'socket(S, 2, 3, 1)'
IO_URING = 'syscall(425, 1, 0) >= 0'
REDIS = ('''socket R, 2, 1, 0; connect R, pack "Sna4x8", 2, $ENV{REDIS_PORT},
                scalar gethostbyname $ENV{REDIS_HOST};
            sub ask { syswrite R, "@_\\r\\n"; <R> !~ /^-/ }''')


def write(project, code, config=None, **keys):
    config = {'run': ['perl', '-e', code + '; sleep']} | (config or {})
    return project.write('s.yaml', {
        'version': 2, 'seeds': 1, 'duration': '20s',
        'cluster': {'process': 'command', 'nodes': 2, 'config': config}} | keys)


@pytest.mark.parametrize('code, feature', [
    (f'{RAW_SOCKET} or die', 'system call socket'),
    (f'{IO_URING} or die', 'system call io_uring_setup'),
    (f'{REDIS} ask("PFADD k v") or die', 'the simulated Redis lacks what this PFADD needs')])
@pytest.mark.parametrize('config', [None, {'restart_after': '1s'}])
def test_an_exit_after_a_missing_feature_has_no_verdict(project, code, feature, config):
    said = ' '.join(project.exits((70,), 'run', write(project, code, config)).split())
    assert feature in said and 'This may have caused the failure' in said


def test_a_final_check_that_needs_one_has_no_verdict(project):
    check = {'on': 'n1', 'run': ['perl', '-e', f'{RAW_SOCKET} or die']}
    project.exits((70,), 'run', write(project, '', **{'finally': [check]}))


@pytest.mark.parametrize('code', [
    f'{RAW_SOCKET}; sleep 9; die',
    f'{IO_URING}; pipe R, W; die',
    f'{REDIS} ask("PFADD k v"); ask("PING"); die'])
def test_a_program_that_does_without_it_keeps_its_failure(project, code):
    assert 'service_runs' in project.exits((1,), 'run', write(project, code))


def test_so_does_one_that_meets_it_again_after_a_crash(project):
    code = f'{RAW_SOCKET}; mkdir "$ENV{{MUSTER_STATE}}/lock" or die'
    crash = {'at': '1s', 'crash': 'n1', 'disk': 'cached', 'for': '1s'}
    assert 'service_runs' in project.exits((1,), 'run', write(project, code, timeline=[crash]))
