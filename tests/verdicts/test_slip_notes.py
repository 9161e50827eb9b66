# SPDX-License-Identifier: Apache-2.0
"""What may explain an idle check is a note, which changes no exit code."""
import re

import pytest

from build_directory import ROOT

FORBIDS = {'events': {'corrupt': 'index is corrupt'}}
SILENT = "note: .*group 'db' printed nothing"
MISPLACED = "note: .*group 'app' printed a line that matches `events.corrupt`.*for group 'db'"


def program(script):
    return {'run': ['sh', '-c', script + '; exec sleep 99']}


def write(project, groups, **keys):
    return project.write('s.yaml', {'version': 2, 'duration': '3s', **keys,
                                    'cluster': {'process': 'command', 'groups': groups}})


def says(project, note, *command):
    said = project.passes(*(command or ['run']), '--strict', 's.yaml')
    return bool(re.search(note, ' '.join(said.split())))


@pytest.mark.parametrize('script, is_noted', [
    ('echo index is corrupt', True), (r'printf "index is \33[1mcorrupt\n"', True),
    ('echo index is fine', False)])
def test_a_forbidden_pattern_in_the_wrong_group(project, script, is_noted):
    write(project, {'db': program('echo up') | FORBIDS, 'app': program(script)}, never=['corrupt'])
    assert says(project, MISPLACED) == is_noted
    assert says(project, MISPLACED, 'fuzz', '--runs', 2) == is_noted


def test_a_group_may_have_its_own_pattern_for_the_event(project):
    app = program('echo index is corrupt') | {'events': {'corrupt': 'cache is corrupt'}}
    write(project, {'db': program('echo up') | FORBIDS, 'app': app}, never=['corrupt'])
    assert not says(project, 'printed a line')


@pytest.mark.parametrize('script, is_noted', [
    ('echo index is fine >$HOME/log', True), ('echo up >&2', False), ('printf up', False),
    ('[ $MUSTER_SEED = 1 ] || echo up', False)])
def test_a_forbidden_pattern_that_sees_no_line(project, script, is_noted):
    write(project, {'db': program(script) | FORBIDS, 'app': program('echo up')},
          never=['corrupt'], seeds='1..2')
    assert says(project, SILENT) == is_noted


def test_a_group_without_a_forbidden_pattern_may_be_silent(project):
    write(project, {'db': program('echo up') | FORBIDS, 'app': program(':')}, never=['corrupt'])
    assert not says(project, 'printed nothing')


def test_the_example_of_never_survives_a_search(project):
    page = (ROOT / 'docs/reference/scenario-keys.md').read_text()
    name, = re.findall(r'(?m)^\| `never` \|[^|]*`\[(\w+)]`', page)
    write(project, {'db': program('echo up') | FORBIDS}, never=[name],
          fuzz={'faults': ['crash']})
    project.passes('fuzz', 's.yaml', '--runs', 4)


@pytest.mark.parametrize('words, is_noted', [
    (['true', '&&', 'false'], True), (['echo', 'a', '|', 'grep', 'b'], True),
    (['echo', 'a', '>', 'file'], True), (['sh', '-c', 'true', '||', 'false'], True),
    (['sh', '-c', 'true && true'], False), (['cut', '-d', '|', '-f1', '/dev/null'], False),
    (['echo', 'STREAMS', 'jobs', '>'], False), (['expr', '2', '>', '1'], False),
    (['find', '/dev/null', '-exec', 'true', ';', '-print'], False)])
def test_a_shell_operator_as_an_argument(project, words, is_noted):
    write(project, {'app': program(':')}, **{'finally': [{'on': 'app', 'run': words}]})
    assert says(project, 'note: .*is only an argument') == is_noted


def test_each_kind_of_command_is_searched_for_operators(project):
    words = ['true', '&&', 'false']
    for config, keys in (({'run': words}, {}), ({'setup': words}, {}),
                         ({}, {'timeline': [{'at': '1s', 'exec': 'app', 'run': words}]}),
                         ({}, {'workload': {'commands': [{'on': 'app', 'run': words}]}})):
        path = write(project, {'app': program(':') | config}, **keys)
        assert "'&&' is only an argument of 'true'" in project.passes('lint', path)


@pytest.mark.parametrize('cluster, error', [
    ({'process': 'comand'}, "unknown process 'comand'"), ({'proces': 'command'}, "'proces'"),
    ({'nodes': 1}, "'stretch' needs")])
def test_stretch_is_not_blamed_for_a_misspelled_process(project, cluster, error):
    project.write('s.yaml', {'version': 2, 'duration': '3s', 'stretch': {'at': '1s', 'by': '1m'},
                             'cluster': cluster})
    assert error in project.exits([65], 'run', 's.yaml').splitlines()[0]
