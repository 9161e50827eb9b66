# SPDX-License-Identifier: Apache-2.0
"""The wheel with its pytest plugin, and the npm package, around the muster of this build."""
import json
import os
import re
import runpy
import shutil
import signal
import subprocess
import sys
import sysconfig
import time
from pathlib import Path

import pytest

from build_directory import ROOT, built
from process_handles import ends, open_process

pytestmark = [pytest.mark.ci, pytest.mark.xdist_group('language-packages')]

GOOD = 'version: 2\nduration: 30s\nseeds: 1\nexpect: [{at: 29s, leader: any}]\n'
BAD = GOOD.replace('any', 'none')


def run(directory, *words, code=0):
    done = subprocess.run(words, cwd=directory, encoding='utf-8', timeout=300, check=False,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    assert done.returncode == code, done.stdout
    return done.stdout


def write(directory, files):
    for name, text in files.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_bytes(text if isinstance(text, bytes) else text.encode())


def pack(directory):
    """A script stands in for the binary, which would take seconds to compress."""
    write(directory, {'muster': f'#!/bin/sh\nexec "{built("tools/muster")}" "$@"\n'})
    (directory / 'muster').chmod(0o700)
    return [Path(line) for line in run(ROOT / 'packaging/release', sys.executable, '-c', '''
import sys
from language_packages import *
out = Path(sys.argv[1])
print(write_wheel(out, [out / "muster"], [], {}, ["any"]))
print(write_npm_package(out, out / "muster", {}))''', directory).splitlines()]


@pytest.fixture(scope='module')
def python(tmp_path_factory):
    top = tmp_path_factory.mktemp('wheel')
    run(top, sys.executable, '-m', 'venv', '--without-pip', 'venv')
    packages, = top.glob('venv/lib/*/site-packages')
    (packages / 'ours.pth').write_text(sysconfig.get_path('purelib'))  # for pip and pytest
    run(top, 'venv/bin/python', '-m', 'pip', 'install', '--no-index', pack(top)[0])
    return top / 'venv/bin/python'


@pytest.fixture
def project(python, tmp_path):
    def run_pytest(files, *options, code):
        write(tmp_path, {'pytest.ini': '', **files})
        return run(tmp_path, python, '-m', 'pytest', '--strict-markers', '-v', *options, code=code)
    return run_pytest


def outcomes(output):
    return dict(re.findall(r'(?m)^(.+?)::.* (PASSED|FAILED|SKIPPED|ERROR) ', output))


def test_scenarios_are_collected_and_other_files_are_not(project):
    passing = {
        'top.yaml': GOOD, '-dash.yml': GOOD, 'a b/é.yaml': '\ufeff' + GOOD.replace('\n', '\r\n'),
        'flow.json': '{"version": 2, "duration": "30s", "seeds": 1}',
        'indented.yaml': '# note\n---\n  ' + GOOD.replace('\n', '\n  '),
        'scenarios/deep/é short.yaml': 'include: ../base.inc.yaml\n',
        'derived.yaml': 'include: top.yaml\ntimeline: []\n'}
    failing = {
        'findings/unmet.yaml': BAD, 'typo.yaml': GOOD.replace('duration', 'duraton'),
        'syntax.yml': GOOD + 'x: [', 'wide.yaml': BAD.encode('utf-16'),
        'extra.yaml': GOOD + 'cluster: {process: command}\nowner: me\n',
        'scenarios/garbage.yaml': ': [{', 'scenarios/empty.yaml': '',
        'scenarios/include.yaml': 'inclde: x.yaml\ntimeline: []\n',
        'scenarios/typo.yaml': 'version: 2\nduraton: 1s\n',
        'scenarios/typo.yml': 'version: 2\nduraton: 1s\nalways: []\n'}
    others = {
        'scenarios/base.inc.yaml': GOOD, 'scenarios/compose.yaml': 'version: "3"\nservices: {}\n',
        'scenarios/data.json': '{"version": 1}', 'scenarios/config.yaml': 'port: 1\n',
        'logging.yaml': 'version: 1\n', 'dbt_project.yml': 'version: 2\nseeds: {}\n',
        'video.yaml': 'version: 1\nduration: 30s\n', 'ci.yaml': 'include: other.yaml\n',
        'load/scenarios/empty.yaml': '', 'load/scenarios/cloud.yaml': 'a: !Ref x\n',
        'load/scenarios/users.yaml': 'duration: 60\nusers: 3\n',
        'cassandra.yaml': 'version: 2\ncluster: main\nseeds: [10.0.0.1]\n',
        'clip.json': '{"version": 1, "duration": 30, "timeline": []}',
        'bench.yaml': 'version: 1\nduration: 30s\nworkload: read\nthreads: 4\n',
        'pipeline.yml': 'include: a.yml\ntasks: []\nfinally: []\n',
        'load/scenarios/ramp.yaml': 'version: 1.4\nduration: 5m\n',
        'template.yaml': '{{ if x }}', 'node_modules/x/bad.yaml': BAD,
        'nested.json': '{"version": 2, "x": {"duration": 1, "cluster": 2}, "y": "seeds: always:"}',
        'nested.yaml': 'x:\n  ' + BAD.replace('\n', '\n  ')}
    output = project({**passing, **failing, **others}, '-m', 'muster', code=1)
    assert outcomes(output) == {**dict.fromkeys(passing, 'PASSED'),
                                **dict.fromkeys(failing, 'FAILED')}, output
    assert 'FAILED  unmet' in output and 'muster run findings/unmet.yaml' in output
    assert "did you mean 'duration'" in output and '-p no:muster' in output


@pytest.mark.parametrize('options', ['--help', '--filter nothing', '--no-such-option'])
def test_running_nothing_fails(project, options):
    output = project({'good.yaml': GOOD}, f'--muster-args={options}', code=1)
    assert outcomes(output) == {'good.yaml': 'FAILED'}


@pytest.mark.parametrize('options, error', [('--junit=j.xml', 'overwrite'), ("'", 'quotation')])
def test_unusable_options_are_refused(project, options, error):
    assert error in project({'good.yaml': GOOD}, f'--muster-args={options}', code=4)


def test_broken_link_is_an_error(python, tmp_path):
    write(tmp_path, {'scenarios/good.yaml': GOOD})
    (tmp_path / 'scenarios/link.yaml').symlink_to('gone.yaml')
    assert 'link.yaml is a broken link' in run(tmp_path, 'sh', '-c', '! "$0" -m pytest', python)


def test_muster_ends_with_pytest(python, tmp_path):
    write(tmp_path, {'long.yaml': GOOD.replace('seeds: 1', 'seeds: 1..100000')})
    with subprocess.Popen([python, '-m', 'pytest', '--muster-args=-j1 --trace-dir traces'],
                          cwd=tmp_path) as parent:
        while parent.poll() is None and not (tmp_path / 'traces').exists():
            time.sleep(0.05)
        pid = int(run(tmp_path, 'pgrep', '-P', str(parent.pid)))
        child = open_process(pid)
        parent.kill()
    has_ended = ends(child)
    if not has_ended:
        os.kill(pid, signal.SIGKILL)
    assert has_ended


def test_warnings_fail_unless_configured(project):
    files = {'idle.yaml': GOOD + 'timeline: [{at: 1s, heal: true}]\n'}
    assert 'warning' in project(files, code=1)
    assert '1 passed' in project({'pytest.ini': '[pytest]\nmuster_args =\n'}, code=0)


def test_the_plugin_knows_every_top_level_key():
    known = runpy.run_path(ROOT / 'packaging/pytest_muster.py')['ALL_KEYS']
    schema = json.loads(run(ROOT, built('tools/muster'), 'schema', 'scenario'))
    assert set(schema['properties']) <= known


def test_named_file_is_collected_anywhere(project):
    assert '1 passed' in project({'s.yaml': 'version: 2\nduration: 30s\n'}, 's.yaml', code=0)


@pytest.mark.skipif(not shutil.which('npm'), reason='needs npm')
def test_npm_test_runs_the_scenarios(tmp_path):
    manifest = re.search(r'(?s)```json\n(.*?)```', (ROOT / 'docs/how-to/ci.md').read_text())[1]
    write(tmp_path, {'package.json': manifest, 'scenarios/good.yaml': GOOD})
    npm = 'npm', '--offline', '--no-update-notifier', '--cache=cache'
    run(tmp_path, *npm, 'install', '--ignore-scripts', '--no-audit', pack(tmp_path)[1])
    assert '1 passed' in run(tmp_path, *npm, 'test')
    write(tmp_path, {'scenarios/bad.yaml': BAD})
    assert 'FAILED  bad' in run(tmp_path, *npm, 'test', code=2)


def test_pip_names_all_missing_build_dependencies(python, tmp_path):
    output = run(tmp_path, 'env', f'PKG_CONFIG_LIBDIR={os.devnull}', 'CC=no-such-cc', python, '-m',
                 'pip', 'install', '--no-index', ROOT, code=1)
    assert re.search('apt-get install gcc libyaml-dev .*libuv1-dev', output), output
