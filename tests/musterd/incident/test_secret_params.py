# SPDX-License-Identifier: Apache-2.0
"""An action gets the secrets in its `params`, but no output has them, and the outputs still run."""
import base64
import json
import os
import re
import subprocess
import time
import zlib

import pytest
import yaml
from build_directory import built

VARIABLES = {'PAGER_TOKEN': 'Zq81aaaa', 'HOOK_PASSWORD': 'Zq81%40bb'}
RULES = r"""
    poll_interval: 1s
    recovery_actions: {page: {}}
    recovery_policies:
      db_fault:
        escalation_chain:
          - action: page
            params: {channel: oncall, pager: '${PAGER_TOKEN}', password: 'Zq81 "cc\',
                     db_pin: 4821337, url: 'https://bot:${HOOK_PASSWORD}@hooks.example/x'}
    """
SCENARIO = {
    'version': 2, 'duration': '60s', 'env': VARIABLES,
    'cluster': {'nodes': 3, 'config': {'include': 'rules.yaml'}},
    'timeline': [{'at': '40s', 'anomaly': {'type': 'db_fault', 'severity': 1, 'confidence': 1}}]}
# Fails at a crash, but only if an action has got the real values.
SPY = """
    local seen
    always("blind", function(e)
      if e.event == "out.action" and e.data[4] then
        seen = seen or e.data[4]:lower():find("zq81aaaa")
      end
      return not (seen and e.event == "crash"), "it has seen the token"
    end)
    """


def texts(project, *patterns):
    for file in (file for pattern in patterns for file in project.glob(pattern)):
        data = file.read_bytes()
        for part in re.findall(rb'>\s*(H4sI[A-Za-z0-9+/=\s]{12,})<', data):
            data += zlib.decompress(base64.b64decode(part), 47)
        yield data.decode(errors='replace')


def assert_masked(*outputs):
    assert 'oncall' in ''.join(outputs)
    assert not re.findall('.{,40}(?:Zq81|4821337).{,10}', ''.join(outputs))


def test_a_simulated_run_has_masks_and_replays(project):
    project.write('rules.yaml', RULES)
    project.write('s.yaml', SCENARIO)
    output = project.passes('run', 's.yaml', '--seed', 1, '-v', '--trace-dir', 'out',
                            '--html', 'out/r.html', '--json', 'out/r.json')
    assert 'identical' in project.passes('replay', 'out/s-1.jsonl')
    output += project.passes('replay', 'out/s-1.jsonl', '--at', '41s')
    output += project.passes('new', '--recording', 'out/s-1.jsonl', 'out/incident.yaml')
    project.passes('run', 'out/incident.yaml')
    assert_masked(output, *texts(project, 'out/*'))
    project.write('rules.yaml', RULES.replace('oncall', 'offcall'))
    output = project.exits([3], 'replay', 'out/s-1.jsonl')
    assert 'DIVERGED' in output and 'Zq81' not in output


def test_a_trace_replays_although_a_checksum_covers_the_secret(project):
    project.write('s.yaml', {
        'version': 2, 'duration': '60s', 'cluster': {'nodes': 3, 'config': {'work_items': 8}},
        'timeline': [
            {'at': '40s', 'work': {'id': 'a', 'action': 'circuit_restart',
                                   'params': 'oncall token=Zq81aaaa'}},
            {'at': '41s', 'crash': 'all', 'for': '1s'}]})
    project.passes('run', 's.yaml', '--seed', 1, '--trace-dir', 'out')
    assert_masked(*texts(project, 'out/*'))
    for options in [], ['--from', '39s', '--node', 'n1']:
        assert 'identical' in project.passes('replay', 'out/s-1.jsonl', *options)
    project.passes('replay', 'out/s-1.jsonl', '--at', '59s')


@pytest.mark.ci
@pytest.mark.parametrize('is_inline', [False, True])
def test_rules_and_findings_get_the_real_values(project, is_inline):
    project.write('rules.yaml', RULES)
    project.write('spy.lua', SPY)
    scenario = SCENARIO | {'duration': '90s', 'fuzz': {'faults': ['crash']}}
    scenario['cluster'] = scenario['cluster'] | {'script': "require 'spy'"}
    if is_inline:
        scenario['cluster']['config'] = yaml.safe_load(RULES)
    project.write('s.yaml', scenario)
    fuzz = ['fuzz', 's.yaml', '--corpus', 'corpus', '--shrink-time', '200ms', '--runs', 40]
    output = project.fails(*fuzz)
    finding, = project.glob('findings/*.yaml')
    output += project.passes('shrink', finding, '--time', '200ms', '-o', 'small.yaml')
    for file in finding, 'small.yaml':
        assert 'it has seen the token' in project.fails('run', file)
    project.passes('replay', finding.with_suffix('.jsonl'))
    assert project.glob('corpus/*.yaml')
    project.passes('run', 'corpus')
    output += project.muster(*fuzz).output
    assert 'left out' not in output
    assert_masked(output, *texts(project, 'findings/*.*', 'corpus/*.*', 'small.*'))


@pytest.mark.ci
@pytest.mark.realtime
def test_a_recording_is_masked_for_whoever_reads_it(project):
    project.write('rules.yaml', RULES)
    project.write('health.json', json.dumps({'status': 'UP', 'anomalies': [
        {'anomaly_type': 'db_fault', 'severity_score': 0.9, 'confidence': 0.9}]}))
    project.write('n1.yaml', {
        'include': 'rules.yaml', 'node': 'n1', 'state': 'n1', 'coordinator': {'type': 'local'},
        'lease_ttl': '2s', 'heartbeat_every': '500ms', 'health': {'file': 'health.json'},
        'recording': 'n1.jsonl',
        'actions': {'default': ['sh', '-c', 'printenv MUSTER_PARAMS | tee x; mv x got; false']}})
    with subprocess.Popen([built('tools/musterd'), '--config', 'n1.yaml'], cwd=project.path,
                          env=os.environ | VARIABLES, text=True, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT) as daemon:
        deadline = time.monotonic() + 60
        while not project.glob('got') and time.monotonic() < deadline and daemon.poll() is None:
            time.sleep(0.1)
        daemon.terminate()
        log = daemon.communicate()[0]
    assert 'db_pin' in log and not re.findall('Zq81|4821337', log)
    assert json.loads(project.read('got'))['pager'] == 'Zq81aaaa'
    (project.path / 'out').mkdir()
    output = project.exits([0, 2], 'new', '--recording', 'n1.jsonl', 'out/incident.yaml')
    assert 'oncall' in project.read('out/incident.yaml')
    output += project.exits([0, 2], 'run', 'out/incident.yaml', '-v')
    output += project.passes('report', 'n1.jsonl', '-o', 'out/r.html')
    output += project.passes('export', 'n1.jsonl', '-o', 'out/copy.jsonl')
    output += project.passes('logs', 'n1.jsonl', '--network')
    assert 'identical' in project.passes('replay', 'n1.jsonl')
    assert_masked(output, *texts(project, 'out/*'))
