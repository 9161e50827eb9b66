# SPDX-License-Identifier: Apache-2.0
"""A node's `setup` is recorded once, and replayed until something that it depends on changes."""
import json
import os
import shutil

import pytest

SHOWS = 'cat $MUSTER_STATE/data; exec sleep 99'


@pytest.fixture(autouse=True)
def own_cache(project, tmp_path_factory, monkeypatch):
    project.cache = tmp_path_factory.mktemp('cache')
    project.out = tmp_path_factory.mktemp('out')
    monkeypatch.setenv('XDG_CACHE_HOME', str(project.cache))


def write(project, setup, run=SHOWS, group=None, others=None, **keys):
    app = {'setup': setup if isinstance(setup, list) else ['sh', '-ec', setup],
           'run': ['sh', '-c', run], **(group or {})}
    (project.path / 's.yaml').write_text(json.dumps({
        'version': 2, 'duration': '5s', 'seeds': 1, **keys,
        'cluster': {'process': 'command', 'groups': {'app': app, **(others or {})}}}))


def logs(project, *options):
    return project.passes('logs', 's.yaml', *options)


def recordings(project):
    """Making a recording again gives its file another inode or time."""
    return {path.name: (path.stat().st_ino, path.stat().st_ctime_ns)
            for path in project.cache.glob('muster/setups/*')}


def is_replayed(project):
    listed = [line for line in project.passes('cache').splitlines() if ' KiB ' in line]
    return bool(listed) and not any('must run each time' in line for line in listed)


def test_later_runs_and_commands_share_one_recording_and_give_the_same_trace(project):
    write(project, 'echo preparing; sleep 1; od -N8 -An /dev/urandom >$MUSTER_STATE/data')
    first = logs(project)
    made = recordings(project)
    assert len(made) == 1 and is_replayed(project) and 'preparing' in first
    assert logs(project) == first
    project.passes('run', 's.yaml', '--seeds', '1..4', '--check-determinism')
    assert recordings(project) == made
    assert f'app in {project.path}' in project.passes('cache')
    project.passes('cache', '--clear')
    assert not recordings(project)
    assert logs(project) == first


def test_the_program_finds_what_the_setup_has_left(project):
    setup = '''cd $MUSTER_STATE; mkdir -p d/e; echo one >d/f; ln d/f hard; ln -s d/f soft
        mkfifo pipe; truncate -s 3M sparse; echo end >>sparse; touch -d @1234567890 d/f
        chmod 400 d/f; chmod 500 d; echo two >/dev/shm/x; echo three >/etc/added
        rm /muster/project/removed; echo more >>/muster/project/edited'''
    run = '''cd $MUSTER_STATE; stat -c "%n %F %a %h %s" d d/e d/f hard soft pipe sparse
        stat -c %Y hard; cksum sparse; cat soft /dev/shm/x /etc/added /muster/project/edited
        ls /muster/project; exec sleep 99'''
    for name in 'removed', 'edited':
        (project.path / name).write_text('first\n')

    def output(**keys):
        write(project, setup, run, **keys)
        return [line.split('app', 1)[1] for line in logs(project).splitlines() if 'app' in line]
    real = output(group={'env': {'UNUSED': '$(MUSTER_SEED)'}})
    assert not recordings(project) and any('1234567890' in line for line in real)
    assert output() == real and is_replayed(project)


def edit_in_place(path, old, new):
    """The file keeps its size, inode and modification time."""
    before = path.stat()
    with path.open('r+b') as file:
        text = file.read().replace(old, new)
        file.seek(0)
        file.write(text)
    os.utime(path, ns=(before.st_atime_ns, before.st_mtime_ns))


def relink(path):
    (path / 'link').unlink()
    (path / 'link').symlink_to('b')


CHANGES = {
    'script': ('sh init.sh', lambda p: edit_in_place(p / 'init.sh', b'old', b'new')),
    'input file': ('cat a/text', lambda p: edit_in_place(p / 'a/text', b'old', b'new')),
    'binary': ('./tool old', lambda p: shutil.copy(p / 'newer', p / 'tool')),
    'interpreter': ('./script', lambda p: shutil.copy(p / 'newer', p / 'tool')),
    'missing file': ('cat later 2>/dev/null || echo old',
                     lambda p: (p / 'later').write_text('new\n')),
    'listing': ('echo old a/*', lambda p: (p / 'a/new').touch()),
    'link': ('cat link/text', relink),
    'mode': ('test -x init.sh && echo new || echo old', lambda p: (p / 'init.sh').chmod(0o755)),
    'variable': ('echo $WORD', lambda p: edit_in_place(p / 's.yaml', b'"old"', b'"new"')),
    'template': ('cat /etc/x', lambda p: edit_in_place(p / 's.yaml', b'"old\\n"', b'"new\\n"')),
    'inherited variable': ('echo old $PYTHONPATH', lambda p: os.environ.update(PYTHONPATH='new')),
}


@pytest.mark.parametrize('change', CHANGES)
def test_a_change_to_what_it_has_read_makes_a_new_recording(project, change, monkeypatch):
    command, apply = CHANGES[change]
    path = project.path
    monkeypatch.setenv('PYTHONPATH', 'old')
    for directory, word in ('a', 'old'), ('b', 'new'):
        (path / directory).mkdir()
        (path / directory / 'text').write_text(word + '\n')
    (path / 'link').symlink_to('a')
    (path / 'init.sh').write_text('echo old\n')
    for name, text in ('script', '#!./tool old\n'), ('newer', '#!/bin/sh\necho new\n'):
        (path / name).write_text(text)
        (path / name).chmod(0o755)
    shutil.copy('/bin/echo', path / 'tool')
    write(project, f'({command}) >$MUSTER_STATE/data',
          group={'env': {'WORD': 'old'}, 'files': {'/etc/x': {'text': 'old\n'}}})
    before = logs(project)
    assert 'old' in before and 'new' not in before and is_replayed(project)
    apply(path)
    assert 'new' in logs(project)


def test_other_changes_keep_the_recording(project):
    (project.path / 'app.sh').write_text(SHOWS)
    write(project, 'echo ready >$MUSTER_STATE/data', 'sh app.sh')
    logs(project)
    made = recordings(project)
    (project.path / 'app.sh').write_text('echo edited; ' + SHOWS)
    write(project, 'echo ready >$MUSTER_STATE/data', 'sh app.sh', duration='9s',
          timeline=[{'at': '2s', 'crash': 'app', 'for': '1s'}])
    assert logs(project).count('edited') == 2 and recordings(project) == made


@pytest.mark.parametrize('damage', [b'', b'garbage\n' * 9, None])
def test_a_damaged_recording_is_made_again(project, damage):
    write(project, 'echo payload >$MUSTER_STATE/data')
    first = logs(project)
    [file] = project.cache.glob('muster/setups/*')
    file.write_bytes(file.read_bytes().replace(b'payload', b'damaged') if damage is None
                     else damage)
    assert logs(project) == first


def test_a_setup_that_reads_its_seed_gets_it(project):
    (project.path / 'init.sh').write_text('echo seed $MUSTER_SEED >$MUSTER_STATE/data\n')
    write(project, ['sh', 'init.sh'])
    for seed in 3, 4:
        assert f'seed {seed}' in logs(project, '--seed', seed)


@pytest.mark.parametrize('host', ['store', '$REDIS_HOST'])
def test_a_setup_that_uses_the_network_really_runs(project, host):
    write(project, f'(bash -c ": >/dev/tcp/{host}/6379" && echo up || echo down) >~/data')
    assert ' up' in logs(project) and not is_replayed(project)


def test_a_process_that_the_setup_leaves_goes_on(project):
    write(project, '(sleep 2; echo late >$MUSTER_STATE/data) &', 'sleep 3; ' + SHOWS)
    assert 'late' in logs(project) and not is_replayed(project)


def test_a_setup_writes_once_to_a_directory_of_the_host(project):
    write(project, 'echo line >>/out/log', 'exec sleep 99',
          group={'mounts': {'/out': {'host': str(project.out), 'writable': True}}})
    project.passes('run', 's.yaml')
    assert (project.out / 'log').read_text() == 'line\n' and not recordings(project)


def test_a_setup_that_meets_a_fault_really_runs(project):
    setup = 'sleep 2; date +%s >$MUSTER_STATE/data'
    write(project, setup)
    plain = int(logs(project).split()[-1])
    write(project, setup,
          timeline=[{'at': '1s', 'clock': 'app', 'which': 'wall', 'step': '1h'}])
    assert int(logs(project).split()[-1]) == plain + 3600


def test_a_lost_disk_gets_another_identity(project):
    write(project, 'od -N8 -An -tx8 /dev/urandom >$MUSTER_STATE/data',
          timeline=[{'at': '1s', 'crash': 'app', 'disk': 'lost', 'for': '1s'}])
    first, second = (line.split()[-1] for line in logs(project).splitlines() if '|' in line)
    assert first != second and len(recordings(project)) == 2


def test_a_setup_after_a_lost_disk_waits_until_its_dependency_is_ready_again(project):
    listens = 'sleep 1; exec perl -MIO::Socket::INET -e "$0"'
    program = '$s = IO::Socket::INET->new(LocalPort => 80, Listen => 9) or die; sleep 99'
    write(project, 'bash -c ": </dev/tcp/db/80"; echo migrated >$MUSTER_STATE/data',
          group={'after': ['db']},
          others={'db': {'run': ['sh', '-c', listens, program], 'ready': {'port': 80}}},
          timeline=[{'at': '2s', 'crash': ['app', 'db'], 'disk': 'lost', 'for': '100ms'}])
    assert logs(project).count('migrated') == 2


def test_a_setup_after_a_move_sees_the_new_address(project):
    write(project, 'echo $MUSTER_ADDRESS >$MUSTER_STATE/data', timeline=[
        {'at': '1s', 'crash': 'app', 'disk': 'lost', 'for': '1s', 'address': 'new'}])
    assert logs(project).split()[-1] == '10.0.1.1'


def test_a_failure_is_confirmed_with_a_setup_that_has_really_run(project):
    write(project, 'echo ready >$MUSTER_STATE/data')
    project.passes('run', 's.yaml')
    made = recordings(project)
    write(project, 'echo ready >$MUSTER_STATE/data', 'exit 3')
    project.fails('run', 's.yaml')
    assert recordings(project).keys() == made.keys() and recordings(project) != made


@pytest.mark.ci
def test_a_campaign_with_a_finding_needs_one_recording(project, monkeypatch):
    write(project, 'sleep 1; echo 1 >$MUSTER_STATE/data',
          'cd $MUSTER_STATE; test -s data || exit 3; sleep 1; echo 2 >data; exec sleep 99',
          fuzz={'often': ['power_loss']})
    monkeypatch.setenv('MUSTER_SNAPSHOTS', 'check')
    project.passes('run', 's.yaml')
    before = recordings(project)
    output = project.fails('fuzz', 's.yaml', '--runs', 30, '--fail-fast', '-o', project.out)
    assert 'ran differently' not in output
    assert recordings(project).keys() == before.keys()
