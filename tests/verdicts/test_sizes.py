# SPDX-License-Identifier: Apache-2.0
"""Sizes follow the input, and a limit that remains is never a violation."""
import pytest

from program_pairs import build_image

IDLE = 'exec sleep 999'
WORDS = [f'tests/test_{number}.py' for number in range(3000)]
COUNTS = ['sh', '-c', f'[ $# -ge {len(WORDS)} ]', 'sh', *WORDS]


def write(project, script=IDLE, top=(), **config):
    project.write('s.yaml', {'version': 2, 'seeds': 2, 'duration': '2s', 'cluster': {
        'process': 'command', 'nodes': 1, 'config': {'run': ['bash', '-c', script]} | config},
        **dict(top)})


def write_model(project, script, **keys):
    project.write('s.yaml', {'version': 2, 'duration': '3s', **keys, 'cluster': {
        'process': 'lua', 'nodes': 1, 'script': script, 'config': {'memory_kib': 8192}}})


def test_arguments_of_a_test(project):
    project.passes('test', '--seed', 1, '--', *COUNTS)


@pytest.mark.ci
def test_arguments_of_every_command(project):
    write(project, setup=COUNTS, check=COUNTS, ready={'command': COUNTS},
          post_start=[{'run': COUNTS}],
          top={'timeline': [{'at': '1s', 'exec': 'n1', 'run': COUNTS}],
               'fuzz': {'faults': ['pause']}, 'finally': [{'run': COUNTS}]})
    project.passes('run', 's.yaml', '--strict')
    project.passes('fuzz', 's.yaml', '--runs', 2)


def test_arguments_of_an_image(project):
    project.write('entrypoint.sh', f'[ $# = {len(WORDS)} ] && {IDLE}')
    build_image(project)
    write(project, run=None, image='./app.tar', args=WORDS)
    project.passes('run', 's.yaml')


def test_variables_mounts_and_patterns(project):
    write(project, f'[ -d /m99 ] && echo $V499 && {IDLE}',
          env={f'V{number}': WORDS[number] for number in range(500)},
          mounts={f'/m{number}': {'tmpfs': True} for number in range(100)},
          ready={'output': '|'.join(WORDS[200:500])})
    project.passes('run', 's.yaml', '--strict')


def test_a_burst_of_output_passes(project):
    write(project, f'seq 21000; {IDLE}')
    project.passes('run', 's.yaml', '--strict')


@pytest.mark.slow
def test_endless_output_is_a_limit(project):
    write(project, 'yes')
    output = project.exits([2], 'run', 's.yaml')
    assert 'limits' in output and 'floods its output' in output


@pytest.mark.parametrize('clock', ['virtual', 'real'])
def test_a_checker_sees_whole_redis_strings(project, clock):
    script = ('exec 3<>/dev/tcp/$REDIS_HOST/$REDIS_PORT; '
              f'echo ECHO $(printf %020000d 0)end >&3; {IDLE}')
    check = ['sh', '-c', '[ $(grep -c 000en[d] $0) = 2 ]']
    write(project, script, check=check, time=clock, root='shared')
    project.passes('run', 's.yaml')
    write(project, script, {'trace_payloads': 1000}, check=check)
    project.fails('run', 's.yaml')


def test_a_slow_checker_is_a_limit(project):
    write(project, check=['sh', '-c', 'sleep 30'], check_timeout='50ms')
    output = project.exits([2], 'run', 's.yaml')
    assert 'limits' in output and 'check_timeout' in output


def test_file_kib_sizes_the_file_of_a_model(project):
    script = '''local kept, data = event "kept", ("0123456789"):rep(50000)
        if disk.read() == data then kept() end
        task(function() for i = 1, 9 do local garbage = i .. data end end)
        assert(disk.write(data)) disk.sync()'''
    keys = {'timeline': [{'at': '1s', 'crash': 'n1', 'for': '1s'}],
            'expect': [{'event': 'kept', 'count': 1}]}
    write_model(project, script, **keys)
    assert 'file_kib' in project.exits([2], 'run', 's.yaml')
    write_model(project, script, disk={'file_kib': 512}, **keys)
    project.passes('run', 's.yaml', '--strict', '--trace-dir', 'traces')
    project.passes('replay', *project.glob('traces/*.jsonl'))


@pytest.mark.parametrize('command, warns', [
    ('"BLPOP", "empty", 1', True), ('"XREAD", "BLOCK", 9, "STREAMS", "s", "$"', True),
    ('"BLPOP", "full", 1', False), ('"XREAD", "STREAMS", "block", "$"', False)])
def test_a_model_cannot_block_in_redis(project, command, warns):
    write_model(project, f'redis("RPUSH", "full", 1) redis({command})')
    assert ('returned nil at once' in project.passes('run', 's.yaml')) == warns
