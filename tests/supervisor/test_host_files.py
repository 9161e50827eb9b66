# SPDX-License-Identifier: Apache-2.0
"""A reader of a host file sees another's changes as on Linux, although those go to a copy."""
import json
import os
import re
import shutil
import subprocess

import pytest

import host_file_probes
from host_file_probes import OLD, PROBES, prepare

from build_directory import SYSTEM_PYTHON

PYTHON = [SYSTEM_PYTHON, '-S']
KEEP_RUNNING = ['sh', '-c', '"$@" && exec sleep 999', '-']
READER = r"""#include <fcntl.h>
#include <stdio.h>
#include <sys/wait.h>
#include <unistd.h>
int main(void)
{
    char seen[4] = "";
    int fd = open("prepared", O_RDONLY);
    if (fork() == 0)
        _exit(pwrite(open("prepared", O_RDWR), "new", 3, 0) != 3);
    wait(NULL);
    if (pread(fd, seen, 3, 0) == 3)
        dprintf(1, "saw %s\n", seen);
    pause();
}"""


def write(project, run, config=(), **keys):
    project.write('s.yaml', {'version': 2, 'duration': '30s', **keys, 'cluster': {
        'process': 'command', 'nodes': 1, 'config': {'run': run, **dict(config)}}})


def printed(project, seed, *options):
    project.passes('run', 's.yaml', '--strict', '--seed', seed, '--trace-dir', 't', *options)
    records = map(json.loads, project.read(f't/s-{seed}.jsonl').splitlines())
    return [record['data'] for record in records if record.get('k') == 'printed']


def probe(project, name, *pause, **keys):
    """Writes the scenario, and returns the lines that Linux gives."""
    command = [*PYTHON, '../host_file_probes.py', name]
    shutil.copy(host_file_probes.__file__, project.path)
    for directory in 'native', 'private':
        prepare(project.path / directory)
    write(project, [*KEEP_RUNNING, *command, *pause], {'directory': 'private'}, **keys)
    return subprocess.check_output(command, cwd=project.path / 'native', text=True).splitlines()


def test_pread_sees_the_write_of_another_process(project):
    project.compile(project.write('reader.c', READER).name, 'reader')
    project.write('prepared', 'old')
    write(project, ['./reader'])
    assert printed(project, 2) == ['saw new']
    assert project.read('prepared') == 'old'


def test_a_thread_that_spins_on_a_mapping_sees_the_write(project):
    project.write('spin.c', """
        #include <fcntl.h>
        #include <sys/mman.h>
        #include <unistd.h>
        int main(void)
        {
            volatile char *seen = mmap(0, 1, PROT_READ, MAP_SHARED, open("f", O_RDONLY), 0);
            while (*seen == 'o')
                continue;
            return write(1, (char *)seen, 4) != 4;
        }""")
    project.compile('spin.c', 'spin', '-O2')
    project.write('f', 'old\n')
    write(project, ['sh', '-c', './spin & sleep 0.005; echo new 1<>f; exec sleep 999'])
    assert printed(project, 1) == ['new']


@pytest.mark.ci
@pytest.mark.parametrize('name', PROBES)
def test_a_probe_prints_the_same_as_on_linux(project, name):
    expected = probe(project, name)
    assert printed(project, 1, '--check-determinism') == expected
    assert printed(project, 2) == expected
    assert {path.read_bytes() for path in project.glob('private/**/*') if path.is_file()} == {OLD}


@pytest.mark.ci
@pytest.mark.parametrize('name', ['changed_twice', 'inherited', 'mappings', 'passed', 'threads'])
def test_a_change_after_a_snapshot_is_seen(project, name, monkeypatch):
    """Each run from the snapshot must equal one from scratch, whose lines are those of Linux."""
    expected = probe(project, name, '2', fuzz={'from': '1s', 'faults': ['pause']}, duration='9s')
    assert printed(project, 1) == expected
    monkeypatch.setenv('MUSTER_SNAPSHOTS', 'check')
    output = project.passes('fuzz', 's.yaml', '--runs', 4)
    assert re.search(r'([1-9]\d*) runs started from a snapshot; \1 match', output)


def test_a_file_in_two_mounts_is_followed_under_either_name(project):
    for name in 'data/a', 'data/b':
        project.write(name, 'old\n')
    script = """exec 3<data/a 4</data/b; echo new 1<>data/a; echo new 1<>/data/b
        cat <&3; cat <&4; exec sleep 999"""
    write(project, ['sh', '-c', script], {'mounts': {'/data': {'host': 'data'}}})
    assert printed(project, 1) == ['new', 'new']


def test_overwriting_a_loaded_library_is_a_warning_but_chmod_is_not(project):
    project.compile(project.write('l.c', 'int f(void) { return 1; }').name, 'l.so', '-shared')
    script = 'LD_PRELOAD=./l.so sleep 999 & sleep 1; {}; wait'
    write(project, ['sh', '-c', script.format('chmod 700 l.so; echo done')])
    assert printed(project, 1) == ['done']
    write(project, ['sh', '-c', script.format('cp l.c l.so')])
    assert 'warning: unlike on Linux, a loaded library keeps' in project.passes('run', 's.yaml')


def test_a_write_through_a_hard_link_is_a_warning_if_another_link_is_open(project):
    os.link(project.write('a', 'old\n'), project.path / 'b')
    script = 'exec 3<{}; echo new >a; cat <&3; exec sleep 999'
    write(project, ['sh', '-c', script.format('a')])
    assert printed(project, 1) == ['new']
    write(project, ['sh', '-c', script.format('b')])
    assert 'warning: unlike on Linux, an open host file' in project.passes('run', 's.yaml')


def test_a_reader_without_a_free_descriptor_is_a_warning(project):
    project.write('f', 'old\n')
    write(project, ['perl', '-e', 'open F, "f"; fork or do { sleep 1; open W, ">f"; exit };'
                                  'system "prlimit", "-n4", "-p$$"; sleep'])
    assert 'warning: unlike on Linux, a process with no free' in project.passes('run', 's.yaml')
