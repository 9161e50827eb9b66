# SPDX-License-Identifier: Apache-2.0
"""Metrics, alert rules and dashboard."""
import json
import os
import re
import subprocess

import pytest
import yaml
from api_members import ENHANCED, PATIENCE, ROOT, Trio, alone, check, wait, write

pytestmark = [pytest.mark.tooling, pytest.mark.realtime]

ALERTS = os.path.join(ROOT, 'docs/monitoring/alerts.yaml')
LEGACY = """circuit_state circuit_failures_total circuit_successes_total circuit_trips_total
circuit_recoveries_total circuit_open_duration_seconds circuit_failure_ratio component_health_status
component_error_count_total component_warning_count_total mission_phase anomalies_by_type_total
recovery_actions_total recovery_success_rate mttr_seconds_count consensus_rate partition_detected
partition_healed leader_failover_time_seconds_count decision_latency_seconds_count""".split()
NAME = r'\b(?:muster|astraguard|process)_\w+'
MORE = """while_leading: [/bin/sleep, '1000']
action_breaker: {failure_threshold: 2}
recovery_actions: {cache_purge: {max_retries: 1}, safe_mode: {runs_on: leader}}
"""


def read(path):
    with open(os.path.join(ROOT, path), encoding='utf-8') as file:
        return file.read()


def promtool(*words, given=None):
    result = subprocess.run(['promtool', *words], input=given, capture_output=True, text=True,
                            check=False)
    return result.returncode, (result.stdout + result.stderr).strip()


def check_values(member):
    for circuit, state, radio in (('OPEN', 1, 'FAILED'), ('CLOSED', 0, 'DEGRADED')):
        member.set_health(circuit=circuit, components={'radio': radio})
        wait(lambda state=state: member.metrics().get(
            'astraguard_circuit_state{circuit_name="health"}') == state, PATIENCE)
    member.post('/trigger', action='circuit_restart')
    member.post('/trigger', action='cache_purge')
    member.post('/trigger', action='safe_mode')
    member.post('/anomaly', type='comm_fault', severity=0.1)
    member.post('/pause')
    metrics = member.metrics()
    for series, value in {
            'astraguard_circuit_trips_total{circuit_name="health"}': 1,
            'astraguard_circuit_recoveries_total{circuit_name="health"}': 1,
            'astraguard_circuit_state{circuit_name="action:cache_purge"}': 1,
            'astraguard_circuit_failures_total{circuit_name="action:cache_purge"}': 2,
            'astraguard_circuit_successes_total{circuit_name="action:circuit_restart"}': 1,
            'astraguard_component_health_status{component_name="radio"}': 1,
            'astraguard_component_error_count_total{component_name="radio"}': 1,
            'astraguard_component_warning_count_total{component_name="radio"}': 1,
            'astraguard_mission_phase{phase="NOMINAL_OPS"}': 1,
            'astraguard_mission_phase{phase="LAUNCH"}': 0,
            'astraguard_anomalies_by_type_total{type="comm_fault",severity="LOW"}': 1,
            'astraguard_recovery_actions_total{action="cache_purge"}': 1,
            'astraguard_recovery_success_rate': 2 / 3,
            'astraguard_mttr_seconds_bucket{le="300"}': 2,
            'astraguard_decision_latency_seconds_count': len(member.said('action_prepared')),
            'muster_action_results_total{action="cache_purge",result="failed"}': 1,
            'muster_leader': 1, 'muster_paused': 1, 'muster_program_running': 1}.items():
        check(metrics.get(series) == value and (value or 'LAUNCH' in series),
              f'{series} is {metrics.get(series)}')


def check_pages(texts, folder):
    names = {name for text in texts for name in re.findall('^' + NAME, text, re.M)}
    families = {name for text in texts for name in re.findall(r'^# TYPE (\w+)', text, re.M)}
    check({'astraguard_' + name for name in LEGACY} <= names, 'all legacy names are there')
    rules = yaml.safe_load(read(ALERTS))['groups'][0]['rules']
    panels = json.loads(read('docs/monitoring/dashboard.json'))['panels']
    queries = [target['expr'] for panel in panels for target in panel['targets']]
    used = ' '.join(queries + [rule['expr'] for rule in rules])
    unknown = set(re.findall(NAME, used)) - names - families  # some need a policy
    for label, values in re.findall(r'\b(event|result|le|code)=~?"([^"]+)"', used):
        unknown |= {v for v in values.split('|') if f'{label}="{v}"' not in texts[0]}
    check(not unknown, f'rules and dashboard use only what is served: {unknown or ""}')
    page = read('docs/musterd/musterctl.md') + read('docs/musterd/astraguard-migration.md')
    missing = families ^ set(re.findall(f'`({NAME})`', page))
    missing |= {rule['alert'] for rule in rules if f'\n### {rule["alert"]}\n' not in page
                or not rule['annotations']['runbook_url'].endswith('#' + rule['alert'].lower())
                or rule['alert'] not in read('tests/musterd/admin/alert-cases.yaml')}
    check(not missing, f'the page has every metric, and each alert its advice: {missing or ""}')
    write(folder + '/queries.yaml', yaml.safe_dump({'groups': [{'name': 'dashboard', 'rules': [
        {'record': f'query{i}', 'expr': query.replace('$__rate_interval', '1m')}
        for i, query in enumerate(queries)]}]}))
    for words in (('check', 'rules', ALERTS), ('check', 'rules', folder + '/queries.yaml'),
                  ('test', 'rules', os.path.join(ROOT, 'tests/musterd/admin/alert-cases.yaml'))):
        code, said = promtool(*words)
        check(code == 0, f'promtool {words[0]}: {" ".join(said.split())}')


def test_api_monitoring(folder):
    with alone(folder + '/enhanced', ENHANCED + MORE) as member:
        check_values(member)
        texts = [member.get('/metrics')]
    with Trio(folder) as trio:
        texts.append(trio.members[0].get('/metrics'))
    for text in texts:
        code, said = promtool('check', 'metrics', given=text)
        check(code == 0 and not said, f'promtool takes {len(text.splitlines())} lines {said}')
    check_pages(texts, folder)
