# SPDX-License-Identifier: Apache-2.0
"""The benchmark of reverted fixes, and the edits that it shares with the consensus suite."""
import contextlib
import os
import random
import re
import runpy
import subprocess
import zlib
from pathlib import Path
from types import SimpleNamespace

import pytest
from build_directory import BUILD, ROOT
from packages import SUITE, BenchError
from reverted_build import GO_MODULES, edit_library, load_bugs, released_sources
from reverted_campaign import Result, Search, StageCounter
from reverted_timeline import reproduce

SOURCE = 'a\nb\nc\nd\n'


def heading(lines, text):
    return f'@@ x.go {lines} {zlib.crc32(text.encode()):08x}\n'


GOOD = '# bug: any\n' + heading(1, 'a\n') + 'new\n...\n' + heading('3-4', 'c\nd\n')


def apply_edits(directory, text):
    (directory / 'x.go').write_text(SOURCE)
    (directory / 'x.edit').write_text(text)
    done = subprocess.run([SUITE / 'apply-edits', '.', 'x.edit'], cwd=directory, text=True,
                          capture_output=True)
    return done.returncode, done.stderr, (directory / 'x.go').read_text()


def test_edits_use_the_numbers_of_the_unchanged_file(tmp_path):
    assert apply_edits(tmp_path, GOOD) == (0, '', 'new\na\nb\n')


@pytest.mark.parametrize('text, message', [
    (GOOD + heading(2, 'B\n'), 'x.edit:6: these lines of x.go have the checksum f6c7f2c4'),
    (GOOD + heading(4, 'd\n'), 'another edit also replaces line 4'),
    (GOOD + heading(5, ''), 'within lines 1-4'),
    (GOOD + '@@ x.go 2\n', 'x.edit:6: expected "@@ FILE'),
    (GOOD + '@@ ../x.go 1 00000000\n', 'not a path inside the library'),
    (GOOD + '@@ y.go 1 00000000\n', 'No such file'),
    ('# bug: none\n', 'there is no edit'),
])
def test_a_bad_edit_changes_nothing(text, message, tmp_path):
    code, error, source = apply_edits(tmp_path, text)
    assert (code, source) == (1, SOURCE) and message in error


def test_damaged_edits_never_touch_another_line(tmp_path):
    tool, generator = runpy.run_path(str(SUITE / 'apply-edits')), random.Random(1)
    for _ in range(500):
        text = bytearray(GOOD.encode())
        text[generator.randrange(len(text))] = generator.choice(b'\0\xff\n @-./0129')
        (tmp_path / 'x.go').write_text(SOURCE)
        (tmp_path / 'x.edit').write_bytes(text)
        with contextlib.suppress(tool['EditError'], OSError):
            tool['apply'](tmp_path, [tmp_path / 'x.edit'])
        assert b'b' in (tmp_path / 'x.go').read_bytes().splitlines()


def benchmark(*words, **env):
    return subprocess.run([ROOT / 'bench/reverted-bugs', BUILD, *words], text=True,
                          capture_output=True, env={**os.environ, **env})


def test_a_studied_bug_is_not_set_aside():
    assert 'with --set-aside, choose from' in benchmark('raft-94', '--set-aside').stderr


def test_each_bug_that_is_set_aside_has_a_timeline():
    assert [bug.name for bug in load_bugs() if not (bug.is_studied or bug.timeline.exists())] == []


def test_reproducing_needs_a_timeline_and_takes_no_campaign_option():
    assert 'with --reproduce, choose from' in benchmark('raft-94', '--reproduce').stderr
    assert '--range is for campaigns' in benchmark('--reproduce', '--range=1').stderr


@pytest.mark.parametrize('buggy, fixed, message', [
    (None, None, 'passes with the bug'),
    ((2, 'linearizable: x'), None, 'seed 2 has another symptom'),
    ((2, 'recovery: x'), (2, 'service_runs: y'), 'also fails with the fix: service_runs'),
])
def test_a_timeline_must_tell_the_bug_from_its_fix(buggy, fixed, message, monkeypatch):
    runs = {('buggy', '--fail-fast'): buggy, ('fixed', '--seed=2'): fixed}
    monkeypatch.setattr('reverted_timeline.run_timeline', lambda *words: runs[words[-2:]])
    with pytest.raises(BenchError, match=message):
        reproduce(Path(), Path(), load_bugs()[0]._replace(symptom='^recovery:'))


@pytest.mark.release
@pytest.mark.timeout(900)
@pytest.mark.parametrize('name', [bug.name for bug in load_bugs() if bug.timeline.exists()])
def test_a_timeline_shows_its_bug(name):
    done = benchmark('--reproduce', name)
    assert done.returncode == 0 and f'| {name} |' in done.stdout, done.stderr


def test_each_open_counts_for_its_bug_and_stage(tmp_path):
    with contextlib.closing(StageCounter(tmp_path, ['a', 'b'])) as counter:
        for stage in 'all.started', 'a.reached', 'a.reached', 'b.misbehaved':
            (tmp_path / stage).read_text()
        assert counter.read() == {'all.started': 1, 'a.reached': 2, 'a.misbehaved': 0,
                                  'b.reached': 0, 'b.misbehaved': 1}


@pytest.mark.parametrize('name, fixed, buggy, verdict', [
    ('recovery', ('', True), 'recovery', 'found'),
    ('raft_refusal', ('', True), 'raft_refusal', 'found'),
    ('recovery', ('service_runs', True), 'recovery', 'found; `service_runs` with the fix'),
    ('linearizable', ('', True), 'linearizable', 'another symptom'),
    ('raft_handover', ('', True), 'raft_handover', 'another symptom'),
    ('recovery', ('recovery', False), 'recovery', 'the bug played no part'),
    ('recovery', ('recovery', True), 'recovery', 'also fails with the fix'),
    ('recovery', ('majority_works', True), 'recovery', 'also fails with the fix'),
    ('recovery', ('', True), '', 'does not fail again'),
])
def test_a_finding_counts_only_if_the_fix_removes_it(name, fixed, buggy, verdict):
    bug = load_bugs()[0]._replace(symptom='^recovery:', library='hashicorp-raft')
    replays = {'fixed': fixed, 'buggy': (buggy, True)}
    campaign = SimpleNamespace(replay=lambda _path, _bug, version: replays[version])
    search = Search(campaign, bug, Result(misbehaved=1, finding='f.yaml'))
    assert (search.objection(Path(), f'{name}: x') or search.result.outcome(1)) == verdict


@pytest.mark.release
@pytest.mark.parametrize('library', [*GO_MODULES, 'openraft'])
def test_edits_fit_the_pinned_release(library, tmp_path):
    edit_library(library, tmp_path / 'all')
    for edit in SUITE.glob(f'{library}/planted/*.edit'):
        copy = tmp_path / edit.stem
        subprocess.run(['cp', '-R', '--no-preserve=mode', released_sources(library), copy],
                       check=True)
        subprocess.run([SUITE / 'apply-edits', copy, edit], check=True)


@pytest.mark.release
@pytest.mark.timeout(900)
def test_a_bug_is_found_and_its_result_is_kept(tmp_path):
    env = {'MUSTER_BENCH_CACHE': str(tmp_path)}
    first = benchmark('raft-229', **env)
    assert '| raft-229 | found |' in first.stdout, first.stderr
    log, = tmp_path.glob('reverted/results/*/log')
    log.unlink()
    assert benchmark('raft-229', **env).stdout == first.stdout and not log.exists()
    rows = benchmark('raft-229', 'raft-own-vote', '--count', '--limit=10', **env).stdout
    assert len(re.findall(r'counted .* [1-9]\d* \| 0 \|$', rows, re.M)) == 2
    assert len(list(tmp_path.glob('reverted/results/*/log'))) == 1
