# SPDX-License-Identifier: Apache-2.0
"""Names, values and files with any characters reach programs, findings and summaries unchanged."""
import hashlib
import json
import os
import re
import subprocess

import pytest

FILES = {'line ends': b'a\r\nb\rc\n\r\n', 'mark': b'\xef\xbb\xbfa\n', 'latin-1': b'caf\xe9 ${X}\n',
         'utf-16': 'a\r\n'.encode('utf-16'), 'binary': bytes(range(256)) + b'$(MUSTER_NODE)',
         'long line': b'x' * 100_000}
ECHO = ('$s = IO::Socket::INET->new(Listen => 1, LocalPort => 80); $| = 1;'
        'while ($c = $s->accept) { sysread($c, $r, 9999); print $r =~ /([^\\n]*)$/, "\\n";'
        'print $c "HTTP/1.0 200 OK\\r\\n\\r\\n"; close $c }')


def muster(project, code, *words):
    done = subprocess.run([project.program, *words], cwd=project.path, capture_output=True,
                          timeout=300, check=False)
    output = (done.stdout + done.stderr).decode(errors='replace')
    assert done.returncode == code, output
    return output


def fuzz_and_replay(project, name, message):
    """The scenario fails after a crash. Its finding is shrunk, runs, and replays."""
    muster(project, 0, 'run', '-j1', name)
    muster(project, 1, 'fuzz', '-j1', name, '--runs', '12', '--json', 'r.json')
    report = json.loads(project.read('r.json'))
    assert report['invalid'] == 0 and message in report['findings'][0]['text']
    assert report['findings'][0]['shrunk']
    finding = project.glob('findings/*.yaml')[0]
    assert message in muster(project, 1, 'run', '-j1', finding)
    muster(project, 0, 'replay', finding.with_suffix('.jsonl'))


@pytest.mark.parametrize('stem', [
    'scenario (1)', "café: it's #1 ${X}", '日' * 80, os.fsdecode(b'caf\xe9\n\x1b')],
    ids=['blank', 'syntax', 'long', 'bytes'])
def test_a_scenario_with_any_file_name_is_fuzzed(project, stem):
    (project.path / 'm.lua').write_bytes(
        b'\xef\xbb\xbf-- caf\xe9\r\n'
        b'assert(not disk.read(), "started again")\r\ndisk.write("x") disk.sync()\r\n'
        b'while sleep(1000) do end\r\n')
    (project.path / f'{stem}.yaml').write_text(
        '{version: 2, duration: 30s, cluster: {process: m.lua}, fuzz: {faults: [crash]}}')
    fuzz_and_replay(project, f'{stem}.yaml', 'started again')


def test_files_and_values_reach_a_node_byte_for_byte_also_from_a_finding(project):
    value = '\x1b[32m \x7f\x85\u2028\ufeff\r\t"\'\\ \U0001f600'
    for name, content in FILES.items():
        (project.path / name).write_bytes(content)
    digest = hashlib.md5(b''.join(FILES.values()) + f'{value}||'.encode()).hexdigest()
    script = (f'(cat /etc/f?; printf "%s|%s|" "$VALUE" "$1") | md5sum | grep {digest} || exit 3\n'
              'test -e seen && { echo started again; exit 4; }; touch seen; sync; exec sleep 1000')
    project.write('s.yaml', {
        'version': 2, 'duration': '8s', 'fuzz': {'faults': ['crash']},
        'cluster': {'process': 'command', 'groups': {'app': {
            'run': ['sh', '-c', script, 'sh', '${EMPTY:}'], 'env': {'VALUE': value},
            'files': {f'/etc/f{i}': name for i, name in enumerate(FILES)}}}}})
    fuzz_and_replay(project, 's.yaml', 'status 4')


def test_only_a_tag_keeps_a_variable_in_a_body_a_string(project):
    project.write('s.yaml', f"""
        version: 2
        duration: 2s
        env: {{ZIP: '123456', ON: 'true', NODES: 1}}
        cluster:
          process: command
          groups:
            app:
              nodes: "${{NODES}}"
              run: {json.dumps(['perl', '-MIO::Socket::INET', '-e', ECHO])}
              ready: {{port: 80}}
            client: {{idle: true, after: [app]}}
        workload:
          commands:
            - on: client
              every: 1s
              run:
                url: http://app/
                body: {{a: "${{ZIP}}", b: !!str "${{ZIP}}", c: [!!str "${{ON}}", !!str "${{NO:}}"]}}
        """)
    assert '{"a":123456,"b":"123456","c":["true",""]}' in muster(project, 0, 'logs', 's.yaml')


def test_a_summary_has_all_of_an_entry(project):
    group = 'payments-replica-east'
    project.write('s.yaml', {
        'version': 2, 'duration': '3s',
        'cluster': {'process': 'command', 'groups': {group: {'nodes': 12, 'idle': True}}},
        'timeline': [{'at': '1s', 'exec': f'{group}1', 'run': ['echo', "it's"]},
                     {'at': '2s', 'crash': [f'{group}{i}' for i in range(1, 13)], 'disk': 'lost',
                      'for': '500ms'}]})
    summary = muster(project, 0, 'run', '-j1', 's.yaml', '-v', '--trace-dir', '.')
    for output in summary, muster(project, 0, 'logs', project.glob('*.jsonl')[0]):
        assert re.search(r"1\.000.*echo it's", output) and re.search(r'2\.000.*crash.*lost', output)


def test_a_secret_is_masked_in_all_of_an_entry(project):
    secret = "it's a\tsecret"
    project.write('s.yaml', {
        'version': 2, 'duration': '2s',
        'cluster': {'process': 'command', 'secrets': [secret], 'groups': {'app': {'idle': True}}},
        'timeline': [{'at': '1s', 'exec': 'app', 'run': ['true', 'x' * 300, secret]}]})
    output = muster(project, 0, 'run', '-j1', 's.yaml', '-v', '--trace-dir', '.')
    trace = project.glob('*.jsonl')[0].read_text()
    assert 'whole_entry' in trace and 'secret' not in output + trace
