# SPDX-License-Identifier: Apache-2.0
"""Nothing depends on the words of muster's messages, whether muster or a program writes them."""
import json
import os
import shutil

import pytest
import yaml

from build_directory import ROOT, built
from program_pairs import header_of, pair_names

SWITCH = 'MUSTER_TEST_SCRAMBLE'
CAMPAIGN = ('fuzz', 'scenario.yaml', '--json', 'out.json')
EVIDENCE = ('property', 'identity', 'reason', 'detail', 'node', 'wait_status', 'subject')


def decisions(project, *words):
    """Everything that a command has decided, and its messages."""
    shutil.rmtree(project.path / 'findings', ignore_errors=True)
    project.exits([0, 1, 2], *words)
    report = json.loads(project.read('out.json'))
    findings = report.get('findings', [])
    files = [yaml.safe_load(path.read_text()) for path in sorted(project.glob('findings/*.yaml'))]
    return {'code': report['exit_code'],
            'findings': [(f['id'], f.get('reason'), f['count'], f['faults']) for f in findings],
            'excused': [(each['reason'], each['count']) for each in report.get('excused', [])],
            'cells': [cell['state'] for matrix in report.get('search', {}).get('matrices', [])
                      for row in matrix['rows'] for cell in row['cells']],
            'files': [(file.get('timeline'), [file['finding'].get(key) for key in EVIDENCE])
                      for file in files]}, [f['text'] for f in findings + report.get('excused', [])]


def compare(project, monkeypatch, *words):
    plain, messages = decisions(project, *words)
    monkeypatch.setenv(SWITCH, '1')
    scrambled, other_messages = decisions(project, *words)
    monkeypatch.delenv(SWITCH)
    assert scrambled == plain
    assert messages and not set(messages) & set(other_messages)
    return plain


def over(names, part):
    return [pytest.param(name, marks=getattr(pytest.mark, part)) for name in names]


def failure_of(pair):
    pair.exits([1, 2], 'run', 'faults.yaml', '--fail-fast', '--trace-dir', 'traces')
    end = json.loads(sorted(pair.glob('traces/*.jsonl'))[-1].read_text().splitlines()[-1])
    assert end['failed']['reason']
    return {key: end[key] for key in ('verdict', 'hash', 'property', 'failed')}, end['text']


@pytest.mark.parametrize('pair', over(pair_names(), 'slow'), indirect=True)
def test_each_bug_has_a_reason_and_fails_alike(pair, monkeypatch):
    plain, message = failure_of(pair)
    monkeypatch.setenv(SWITCH, '1')
    scrambled, other_message = failure_of(pair)
    assert scrambled == plain and message != other_message


QUICK = [name for name in pair_names()
         if header_of(name).get('tier') == 'default' and 'no fuzz' not in header_of(name)]


@pytest.mark.parametrize('pair', QUICK[:1] + over(QUICK[1:], 'slow'), indirect=True)
def test_a_campaign_groups_and_shrinks_alike(pair, monkeypatch):
    compare(pair, monkeypatch, *CAMPAIGN, '--runs', 300, '--fail-fast', '--shrink-time', '10m')


@pytest.mark.slow
@pytest.mark.needs('musterd')
@pytest.mark.uninstrumented('b_sanitize')
def test_drills_end_alike(project, monkeypatch):
    monkeypatch.setenv('PATH', f'{os.path.dirname(built("tools/musterd"))}:{os.defpath}')
    shutil.copytree(ROOT / 'examples/restart', project.path, dirs_exist_ok=True)
    project.passes('new', '--daemon', 'restarts.yaml', '--', 'python3', '-S', 'web.py')
    plain = compare(project, monkeypatch, *CAMPAIGN, '--runs', 9, '--shrink-time', 0)
    assert {'passed', 'failed'} <= set(plain['cells'])
    assert 'not_repaired' in [finding[1] for finding in plain['findings']]


# ---- a program that ends after a minute, which only a stretched input reaches ----

DB = """use IO::Socket; $SIG{PIPE} = 'IGNORE';
    $server = IO::Socket::INET->new(LocalPort => 80, Listen => 9, ReuseAddr => 1);
    while (1) { $peer = $server->accept or next; <$peer>; print $peer "ok\\n"; close $peer }"""
APP = """use IO::Socket; ($status, $words) = @ARGV;
    while (time - $^T < 60) {
        $SIG{PIPE} = 'IGNORE'; $peer = IO::Socket::INET->new(PeerAddr => 'db:80', Timeout => 1);
        if ($peer) { print $peer "hi\\n"; <$peer> }
        sleep 1 }
    print STDERR "$words\\n"; $status eq 'SEGV' ? kill SEGV => $$ : exit $status"""
LATE_END = (*CAMPAIGN, '--runs', 20, '--fail-fast', '--shrink-time', 0)


def ends_with(project, status, words):
    groups = {'db': {'run': ['perl', '-e', DB], 'ready': {'port': 80}},
              'app': {'run': ['perl', '-e', APP, str(status), words], 'after': ['db']}}
    project.write('scenario.yaml', {
        'version': 2, 'duration': '10s', 'cluster': {'process': 'command', 'groups': groups}})


def test_a_program_that_finishes_is_excused_alike(project, monkeypatch):
    ends_with(project, 0, 'done')
    plain = compare(project, monkeypatch, *LATE_END)
    assert plain['code'] == 0 and plain['excused'][0][0] == 'length'


IMITATIONS = ['n1 is in a crash loop', 'died of signal 31 (Bad system call)',
              'the final read by app lacks 1 of 2 acknowledged items, such as "x"',
              'waited 9 s after the last fault, and the service stays degraded']


@pytest.mark.parametrize('status, words', [
    (1, 'fatal: worker exited with status 0 but its job is not done'),
    *[pytest.param(status, words, marks=pytest.mark.ci) for status, words in [
        ('SEGV', 'worker exited with status 0'), (1, '; '.join(IMITATIONS)),
        (0, '; '.join(['worker exited with status 1', *IMITATIONS]))]]])
def test_the_last_words_of_a_program_change_no_verdict(project, status, words):
    def verdict(words):
        ends_with(project, status, words)
        found, _ = decisions(project, *LATE_END)
        return found['code'], found['excused'], [each[1:] for each in found['findings']]
    imitating = verdict(words)
    assert imitating == verdict('it has ended')
    assert imitating[0] == (0 if status == 0 else 1)
    assert all(each[0] == 'exited' for each in imitating[2])
