# SPDX-License-Identifier: Apache-2.0
"""Options and inputs that work alike in every command."""
import json
import subprocess

import pytest

from build_directory import built

MODEL = {'version': 2, 'duration': '5s', 'always': ['calm'], 'cluster': {
    'process': 'lua', 'nodes': 2, 'config': {'word': 'no'}, 'script': '''
        always("calm", function(e) return e.event ~= "loud", "too loud" end)
        local loud = event "loud"
        print("hello from " .. me) sleep(500)
        if config.word == "yes" then loud() end sleep(9000)'''}}
PROGRAM = {'version': 2, 'duration': '5s', 'cluster': {
    'process': 'command', 'nodes': 1, 'config': {
        'time': 'real', 'root': 'shared',
        'run': ['sh', '-c', ': >$MUSTER_STATE/f; exec sleep 99']}}}
SEARCHES = [('fuzz', '--seed', '3'), ('explore', '--memory', '16')]


@pytest.mark.parametrize('search', SEARCHES)
def test_reports_of_a_search(project, search):
    project.write('s.yaml', MODEL)
    project.passes(*search, 's.yaml', '--html', 'none.html')
    done = subprocess.run([built('tools/muster'), *search, '-j1', 's.yaml', '--with', 'word=yes',
                           '--json', '-', '--github', '--html', 'r.html'],
                          cwd=project.path, text=True, capture_output=True)
    assert [f['text'] for f in json.loads(done.stdout)['findings']] == ['too loud']
    assert '::error file=' in done.stderr
    assert len(project.read('r.html')) > len(project.read('none.html')) + 500


def test_explore_stops_after_its_cpu_time(project):
    project.write('s.yaml', {'version': 2, 'duration': '60s', 'cluster': {'nodes': 3}})
    assert 'not exhausted' in project.exits([2], 'explore', 's.yaml', '--cpu-time', '300ms',
                                            '--memory', 16)


@pytest.mark.needs('muster-native')
def test_crash_points_take_a_clock_and_cpu_time(project):
    project.write('s.yaml', PROGRAM)
    project.exits([64], 'explore', 's.yaml')
    project.passes('explore', 's.yaml', '--clock', 'virtual')
    assert 'were not tried' in project.exits([2], 'explore', 's.yaml', '--clock', 'virtual',
                                             '--cpu-time', '1ms')


@pytest.mark.parametrize('words', ['run --real', 'fuzz --real', 'shrink --real',
                                   'run --clock real', 'lint --clock real'])
def test_a_model_has_no_real_processes(project, words):
    project.write('s.yaml', MODEL)
    assert 'skipped' in project.exits([64], *words.split(), 's.yaml')


def test_a_model_has_logs(project):
    project.write('s.yaml', MODEL | {'seeds': 2})
    assert 'n2 | hello from n2' in project.passes('run', 's.yaml', '--logs')
    project.passes('run', 's.yaml', '--trace-dir', '.')
    for source in 's.yaml', 's-2.jsonl':
        assert project.passes('logs', source, '--node', 'n1').endswith('n1 | hello from n1\n')


def test_a_yml_file_that_includes_a_scenario_runs(project):
    project.write('all/a.yaml', MODEL)
    project.write('all/ci.yml', {'include': 'templates.yml', 'version': 2})
    project.passes('run', 'all', '--strict')
    project.write('all/b.yml', {'include': 'a.yaml', 'cluster': {'config': {'word': 'yes'}}})
    project.exits([1], 'run', 'all')


@pytest.mark.needs('muster-native')
def test_a_suite_takes_a_time_and_strict_and_names_the_files_that_it_loses(project):
    suite = ('--', 'sh', '-c', 'echo >junit.xml; echo >a; mv a lcov.info; echo >b; rm b')
    said = project.passes('test', '--time', '100ms', *suite)
    assert said.count('note: discarded junit.xml, lcov.info, which') == 1
    said = project.exits([2], 'test', '--seeds', '1..2', '--strict', '--github', '--html', 'r.html',
                         '--junit', 'r.xml', *suite)
    assert '::error' in said and project.read('r.html')
    assert 'no thread was stalled' in project.read('r.xml')
