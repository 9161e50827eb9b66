# SPDX-License-Identifier: Apache-2.0
"""examples/embed in scenarios, and embedded members under ThreadSanitizer."""
import json
import os
import shlex
import shutil
import subprocess
from pathlib import Path

import pytest

import test_embedding
from build_directory import BUILD, ROOT, built
from live_checks import wait

pytestmark = [pytest.mark.needs('musterd'), pytest.mark.uninstrumented('b_sanitize', 'b_coverage')]
NATIVE = pytest.mark.needs('muster-native')
EXAMPLE = ROOT / 'examples/embed'
NEEDS = 'yaml-0.1 libuv hiredis sqlite3 jansson openssl libmicrohttpd libcurl'.split()
ACTS = "acts: {output: 'sent report (.*)', after_lease: 1}"
GROUP = f"""
    version: 2
    duration: 24s
    cluster:
      process: command
      groups:
        app:
          nodes: [n1, n2, n3]
          run: [./reporter, /no/such/config.yaml]
          daemon: {{include: reporter.yaml}}
          embedded: true
          env: {{NODE: $(MUSTER_NODE)}}
          {ACTS}
    """


def libraries():
    return [*shlex.split(subprocess.check_output(['pkg-config', '--libs', *NEEDS], text=True)),
            '-lm', '-pthread']


@pytest.fixture
def example(project):
    shutil.copy(EXAMPLE / 'reporter.yaml', project.path)
    shutil.copy(built('tests/musterd/embed/reporter'), project.path)
    return project


@NATIVE
@pytest.mark.ci
def test_it_repairs_a_node_and_fails_over_with_the_daemons_events(example):
    example.write('s.yaml', GROUP + """timeline:
      - {at: 8s, exec: n2, run: [touch, n2.broken]}
      - {at: 14s, stop: leader}
    expect:
      - {event: action_ended, action: safe_mode, count: 1}
      - {action: safe_mode, result: success, count: 1}
      - {event: leader_elected, count: 2}
      - {after: 8s, by: 14s, mode: SAFE, of: n2}
    must_reach: [jobs_within_lease]
    """)
    assert 'never seen' not in example.passes('run', 's.yaml', '--strict', '--check-determinism')


@NATIVE
def test_a_scenario_refuses_what_production_would(example):
    config = example.read('reporter.yaml').replace('runs_on: subject, ', '')
    example.write('reporter.yaml', config)
    example.write('s.yaml', GROUP)
    assert "needs 'runs_on'" in example.fails('run', 's.yaml')


@pytest.mark.parametrize('keys, message', [
    ('daemon: {include: reporter.yaml}, embedded: true', "'embedded' needs the application"),
    ('run: [./reporter], embedded: true', "'embedded' needs the application"),
    (f'run: [./reporter], {ACTS}', "'after_lease' needs 'daemon', or 'leads'"),
])
def test_an_incomplete_group_is_refused(example, keys, message):
    example.write('s.yaml', 'version: 2\nduration: 5s\n'
                            f'cluster: {{process: command, groups: {{app: {{{keys}}}}}}}')
    assert message in example.exits((65,), 'lint', 's.yaml')


@NATIVE
@pytest.mark.slow
def test_a_campaign_passes_the_example_and_fails_it_without_its_check(example):
    example.passes('new', '--daemon', 'reporter.yaml', '--embedded', '--', './reporter')
    example.write('scenario.yaml', example.read('scenario.yaml').replace('# acts:', f'{ACTS} #'))
    assert 'passed     The busiest machine is cut off' in example.passes(
        'fuzz', 'scenario.yaml', '--runs', 20, '-v')
    source = (EXAMPLE / 'reporter.c').read_text()
    example.write('careless.c', source.replace(' && muster_instance_epoch(member) == epoch', ''))
    example.compile('careless.c', 'reporter', f'-I{ROOT}', str(BUILD / 'tools/libmusterd.a'),
                    *libraries())
    output = example.fails('fuzz', 'scenario.yaml', '--runs', 5, '--shrink-time', 0)
    assert 'jobs_within_lease' in output and 'after its leadership had ended' in output


def build_with_thread_sanitizer(path):
    """Only live/ has threads, so the other parts of the library are taken from the build."""
    objects = []
    for entry in json.loads((BUILD / 'compile_commands.json').read_text()):
        if 'libmuster-live.a' in entry['output']:
            objects.append(str(path / Path(entry['output']).name))
            options = [word for word in shlex.split(entry['command']) if word[:2] in ('-I', '-D')]
            subprocess.run(['cc', '-fsanitize=thread', '-g1', *options, '-c', entry['file'], '-o',
                            objects[-1]], cwd=BUILD, check=True)
    archives = [next(BUILD.glob(f'{part}/lib*{part}.a')) for part in ('trace', 'config', 'core')]
    here = Path(__file__).parent
    for source in EXAMPLE / 'reporter.c', here / 'embedding_cases.c':
        subprocess.run(['cc', '-fsanitize=thread', '-g1', '-D_GNU_SOURCE', f'-I{ROOT}', source,
                        here / 'visible_close.c', *objects, *archives, *libraries(), '-ldl', '-o',
                        path / source.stem], check=True)


@pytest.mark.slow
def test_thread_sanitizer_finds_no_race(tmp_path, folder):
    build_with_thread_sanitizer(tmp_path)
    local, cases = test_embedding.LOCAL, tmp_path / 'embedding_cases'
    for case in 'questions', 'stalled_loop', 'late_result':
        more = test_embedding.SHORT if case == 'late_result' else ''
        (tmp_path / case).mkdir()
        test_embedding.run(tmp_path / case, case, 'thread', local + more, program=cases)
    test_embedding.run_cluster(tmp_path, folder, 'thread', program=cases)
    (tmp_path / 'reporter.yaml').write_text(local + 'thresholds: {system_failed: true}\n')
    (tmp_path / 'n1.broken').touch()
    with subprocess.Popen(['./reporter'], cwd=tmp_path, env=os.environ | {'NODE': 'n1'}, text=True,
                          stdout=subprocess.PIPE) as reporter:
        wait(lambda: not (tmp_path / 'n1.broken').exists(), 30)
        reporter.terminate()
        output = reporter.stdout.read()
    assert reporter.returncode == 0  # 66 after a report
    assert 'sent report 1.1' in output and 'ended safe_mode for n1 success' in output
