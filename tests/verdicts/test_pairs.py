# SPDX-License-Identifier: Apache-2.0
"""Every command must fail each buggy program, and pass it once it is fixed. See README.md."""
import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

from image_case import saved, tar, tiny_layer

HERE = Path(__file__).parent
SWITCH = re.compile(r'^((?:\$|int )?FIXED ?= ?)0\b', re.MULTILINE)
HEADER_KEYS = {'failure', 'tier', 'no fuzz', 'no explore'}
RUNS_TO_FIND = 300
SHRINK_TIME = '10m'  # never reached, so that a busy machine gets the same finding


def header_of(directory):
    header = dict(re.findall(r'^# ([a-z ]+): (.+)', (directory / 'faults.yaml').read_text(), re.M))
    assert 'failure' in header and set(header) <= HEADER_KEYS, directory
    return header


def for_each_pair(command, is_slow=lambda header: False):
    def marks(header):
        if is_slow(header):
            return [pytest.mark.slow]
        is_quick = header.get('tier') == 'default' and command in ('run', 'fuzz')
        return [] if is_quick else [pytest.mark.ci]

    headers = {path.parent: header_of(path.parent) for path in sorted(HERE.glob('*/scenario.yaml'))}
    return pytest.mark.parametrize('pair', [
        pytest.param(directory, id=directory.name, marks=marks(header))
        for directory, header in headers.items() if f'no {command}' not in header], indirect=True)


class Pair:
    """A copy of a pair's directory, as a user's project. It starts out buggy."""

    def __init__(self, source, project):
        self.project = project
        self.failure = header_of(source)['failure']
        self.sources = [project / path.name for path in source.iterdir() if path.is_file()]
        shutil.copytree(source, project)
        shutil.copy(HERE / 'Pair.pm', project)
        self.build()

    def build(self):
        if (self.project / 'main.c').exists():
            subprocess.run(['cc', '-g', 'main.c', '-o', 'app'], cwd=self.project, check=True)
        script = self.project / 'entrypoint.sh'
        if script.exists():
            image = saved(tiny_layer(), tar({script.name: script.read_text()}),
                          Entrypoint=['sh', '/entrypoint.sh'])
            (self.project / 'app.tar').write_bytes(image)

    def fix(self):
        [buggy] = [path for path in self.sources if SWITCH.search(path.read_text())]
        buggy.write_text(SWITCH.sub(r'\g<1>1', buggy.read_text()))
        self.build()

    def muster(self, codes, *words):
        result = subprocess.run([os.environ['MUSTER'], *map(str, words), '--jobs', '1'],
                                cwd=self.project, text=True, timeout=900,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        print('$ muster', *words, '\n' + result.stdout)
        assert result.returncode in codes, words
        return result.stdout

    def passes(self, *words):
        self.muster({0}, *words)

    def fails(self, *words):
        output = self.muster({1, 2}, *words)
        # A message may be on the line after its property.
        assert re.search(self.failure, re.sub(r'\n {4}(?=\S)', ' ', output)), words
        assert '(not exercised)' not in output, words

    def fix_and_compare(self, pattern):
        """Each finding must fail before the fix, and pass after it."""
        findings = sorted(self.project.glob(pattern))
        assert findings
        for finding in findings:
            print(finding.read_text())
            self.fails('run', finding, '--fail-fast')
        self.fix()
        for finding in findings:
            self.passes('run', finding)


@pytest.fixture
def pair(request, tmp_path, monkeypatch):
    monkeypatch.delenv('MALLOC_PERTURB_', raising=False)  # it doubles the cost of short runs
    return Pair(request.param, tmp_path / 'project')


@for_each_pair('run')
def test_run(pair):
    pair.passes('run', 'scenario.yaml')
    pair.fix_and_compare('faults.yaml')


@for_each_pair('fuzz')
def test_fuzz_and_shrink(pair):
    """The fixed program gets the finding's own search, and the fuzzer's first tours of faults."""
    pair.fails('fuzz', 'scenario.yaml', '--first', '--runs', RUNS_TO_FIND,
               '--shrink-time', SHRINK_TIME)
    pair.fix_and_compare('findings/*.yaml')
    pair.passes('fuzz', 'scenario.yaml', '--first', '--runs', 16, '--shrink-time', 0)


@for_each_pair('explore')
def test_explore(pair):
    pair.fails('explore', 'scenario.yaml')
    pair.fix()
    pair.passes('explore', 'scenario.yaml')


@for_each_pair('shrink', is_slow=lambda header: 'no fuzz' not in header and 'tier' not in header)
def test_shrink_a_timeline(pair):
    pair.passes('shrink', 'faults.yaml', '--time', SHRINK_TIME, '-o', 'shrunk.yaml')
    pair.fix_and_compare('shrunk.yaml')


@for_each_pair('explore', is_slow=lambda header: True)
def test_shrink_a_crash_point(pair):
    pair.fails('explore', 'scenario.yaml', '-o', 'point.yaml')
    pair.passes('shrink', 'point.yaml', '--time', SHRINK_TIME, '-o', 'shrunk.yaml')
    pair.fix_and_compare('shrunk.yaml')
