# SPDX-License-Identifier: Apache-2.0
"""Follow the README, the guide and the how-to pages as a reader would."""

import os
import re
import shutil
import subprocess
import tempfile
from pathlib import Path

import pytest

from build_directory import BUILD, ROOT
from image_case import python_image
from installed_prefix import install
from python_member import install_module
from transcripts import differences, steps_of

PAGES = {page.stem: page for page in [ROOT / 'README.md', *ROOT.glob('docs/*/*.md'),
                                      ROOT / 'docs/troubleshooting.md',
                                      ROOT / 'docs/will-it-work.md']}
CI, SLOW = pytest.mark.ci, pytest.mark.slow
NATIVE, DAEMON = pytest.mark.needs('muster-native'), pytest.mark.needs('musterd')
PLAIN = pytest.mark.uninstrumented('b_sanitize', 'b_coverage')


@pytest.fixture
def home(monkeypatch):
    """An empty directory, whose path is short enough for sockets. `../bin` is on the PATH."""
    monkeypatch.delenv('MALLOC_PERTURB_', raising=False)
    with tempfile.TemporaryDirectory() as top:
        for name in 'home', 'bin', 'tmp':
            Path(top, name).mkdir()
        monkeypatch.setenv('TMPDIR', f'{top}/tmp')
        yield Path(top, 'home')


def checkout(home):
    for name in 'examples', 'scenarios':
        shutil.copytree(ROOT / name, home / name)
    (home / 'build').mkdir()
    (home / 'build/tools').symlink_to(BUILD / 'tools')
    (home / 'tools').symlink_to(ROOT / 'tools')


def libraries(home):
    if not any(BUILD.glob('packaging/libmuster.[sd]*')):
        pytest.skip('the build is configured without the shared library')
    install(home.parent)


def both_languages(home):
    libraries(home)
    python = home.parent / 'bin/python3'
    python.write_text(f'#!/bin/sh\nexec {install_module(home.parent, "/usr/bin/python3")} "$@"\n')
    python.chmod(0o755)


def redis_server(home):
    """Called by that name, this program of redis-tools is the server."""
    (home.parent / 'bin/redis-server').symlink_to(shutil.which('redis-check-rdb'))


def go(home):
    (home.parent / 'bin/go').symlink_to(shutil.which('go'))


def minio(home):
    if not shutil.which('micromamba'):
        pytest.skip('not applicable: MinIO needs micromamba, which Debian lacks')
    prefix = home.parent / 'minio'
    subprocess.run(['micromamba', 'create', '-qy', '-p', prefix, '--override-channels', '-c',
                    'conda-forge', 'minio-server=2025.01.20.14.49.07'], check=True)
    (home.parent / 'bin/minio').symlink_to(prefix / 'bin/minio')


def container_engine(home):
    (home.parent / 'image').write_bytes(python_image())
    docker = home.parent / 'bin/docker'
    docker.write_text(f"""#!/bin/sh
        case $1 in
        build) ;;
        compose) cat '{ROOT}/tests/fuzz/corpus/compose/test-service' ;;
        image) echo "$5" ;;
        save) cp '{home.parent}/image' "$3" ;;
        *) exit 1 ;;
        esac""")
    docker.chmod(0o755)


def row(name, *marks, setup=None, programs=(), exact=False, start=''):
    skips = [pytest.mark.skipif(not shutil.which(program), reason=f'needs {program}')
             for program in programs]
    return pytest.param(name, setup, exact, start, id=name, marks=[*marks, *skips])


ROWS = [
    row('install'),
    row('concepts'),
    row('test-the-coordinator', CI),
    row('write-a-policy', CI, DAEMON, PLAIN, setup=libraries, programs=['make']),
    row('ship-a-policy', CI, DAEMON, PLAIN, pytest.mark.realtime, setup=libraries,
        programs=['make']),
    row('embed-a-member', SLOW, NATIVE, DAEMON, PLAIN, setup=both_languages),
    row('tutorial', CI, NATIVE),
    row('run-your-service', SLOW, NATIVE, programs=['curl']),
    row('check-your-rules', CI, NATIVE, programs=['curl']),
    row('inject-faults', CI, NATIVE, programs=['curl']),
    row('fix-and-keep', SLOW, NATIVE, programs=['curl']),
    row('lua-models', CI, exact=True),
    row('find-races', SLOW, NATIVE),
    row('test-containers', SLOW, NATIVE, setup=container_engine, programs=['curl']),
    row('troubleshooting', CI, NATIVE, programs=['curl']),
    row('will-it-work', CI, NATIVE),
    row('aim-a-fault', CI, NATIVE, pytest.mark.needs('muster-serve'), setup=redis_server,
        programs=['curl', 'redis-check-rdb', 'redis-cli']),
    row('crash-recovery', CI, NATIVE, setup=checkout),
    # tests/supervisor/test_inspection.py runs the sections before it, in each language.
    row('debuggers', CI, NATIVE, start='## Report a bug upstream'),
    row('test-a-raft-library', SLOW, NATIVE, setup=go, programs=['go']),
    row('test-a-clustered-server', SLOW, NATIVE, PLAIN, setup=redis_server,
        programs=['etcd', 'redis-check-rdb']),
    row('test-a-web-application', SLOW, NATIVE, setup=minio, programs=['curl']),
    row('test-a-deployment', CI, NATIVE, DAEMON, PLAIN),
    row('measure-coverage', SLOW, NATIVE),
    row('ci', CI),
    row('c-libraries', SLOW, PLAIN, pytest.mark.needs('libraft'), setup=libraries),
]


def follow(text, home, path, exact=False):
    if found := differences(text, home, path, exact):
        pytest.fail('\n'.join(found), pytrace=False)


@pytest.mark.parametrize('name, setup, exact, start', ROWS)
def test_page(name, setup, exact, start, home):
    if setup:
        setup(home)
    text = PAGES[name].read_text()
    follow(text[text.index(start):], home, f'{BUILD}/tools:{home.parent}/bin:{os.defpath}', exact)


@CI
@NATIVE
@DAEMON
@PLAIN
@pytest.mark.skipif(not shutil.which('gcovr'), reason='needs gcovr')
def test_readme(home):
    checkout(home)
    text = (ROOT / 'README.md').read_text()
    export = re.search(r'^export PATH=.*', text, re.M)[0]
    for name in 'cc', 'gcov':  # a reader who has built muster has its compiler
        (home.parent / 'bin' / name).write_text(f'#!/bin/sh\nexec {shutil.which(name)} "$@"\n')
        (home.parent / 'bin' / name).chmod(0o755)
    follow(f'```console\n$ {export}\n```\n{text}', home, f'{home.parent}/bin:{os.defpath}')


def test_every_task_has_a_transcript_that_is_run():
    tasks = {name for name, page in PAGES.items() if page.parent.name in ('guide', 'how-to')}
    assert tasks <= {each.id for each in ROWS}
    assert all(steps_of(PAGES[name].read_text()) for name in tasks)


def test_files_on_pages_are_the_examples():
    shown = [block for page in PAGES.values() for block in re.findall(
        r'^```\w+\n(?:#|//) (examples/\S+)\n(.*?)^```', page.read_text(),
        re.M | re.S)]
    assert len(shown) > 10
    for name, text in shown:
        file = re.sub(r'^(#!.*\n)?(.*SPDX.*\n)?', '', (ROOT / name).read_text())
        assert text == file, name


@pytest.mark.parametrize('command, shown, agrees', [
    ('echo passed in 3.5 s 19d5e673aa6cba67', 'passed in  82 ms 2b4d8c6fae61d309', True),
    ('echo 12 runs: 3 failed; false muster fuzz x', '1 run: 1 failed', True),
    ('echo 12 runs: 10 failed; : muster fuzz x', '12 runs: 0 failed', False),
    ('echo 12 runs: 0 failed; false muster fuzz x', '12 runs: 1 failed', False),
    ('echo FAILED x', 'passed x', False),
    ('echo FAILED x', 'FAILED x', False),
    ('false', '…', False),
    ('echo 3 nodes', '2 nodes', False),
    ('seq 3', '…\n2', False),
    ('seq 3', '1\n…\n3', True),
])
def test_comparison_tolerates_noise_but_no_other_verdict(command, shown, agrees, home):
    assert agrees != bool(differences(f'```console\n$ {command}\n{shown}\n```', home, os.defpath))
