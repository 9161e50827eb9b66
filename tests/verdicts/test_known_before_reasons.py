# SPDX-License-Identifier: Apache-2.0
"""A finding of 0.9.0 has only a message. It excuses the failure that it describes, and no other."""
import pytest

pytestmark = pytest.mark.needs('muster-native')
RESTARTED = '[ -e /ran ] && { touch /again; sh again.sh; }; touch /ran; sync; echo up; sleep 999'
CHECK = "'sh one.sh' on n1 exited with status 1"
UNREADY = 'waited 121 s after the last fault, and n1 is still not ready'


@pytest.mark.parametrize('name, message, scripts, code', [
    ('finally', CHECK, {'one': '[ ! -e /again ]'}, 0),
    ('finally', CHECK, {'two': '[ ! -e /again ]'}, 2),
    ('finally', CHECK, {'one': '[ ! -e /again ] || kill -9 $$'}, 2),
    ('recovery', UNREADY, {'again': 'sleep 9999'}, 0),
    ('recovery', UNREADY, {'again': 'kill $PPID'}, 2),
])
def test_it_excuses_only_its_own_failure(project, name, message, scripts, code):
    for script in 'one', 'two', 'again':
        project.write(f'{script}.sh', scripts.get(script, 'true'))
    scenario = {
        'version': 2, 'duration': '4s', 'recovery': '20s', 'fuzz': {'faults': ['crash']},
        'cluster': {'process': 'command', 'nodes': 1, 'config': {
            'run': ['sh', '-c', RESTARTED], 'ready': {'output': 'up'}, 'restart_after': '1s'}}}
    if name == 'finally':
        scenario[name] = [{'on': 'n1', 'run': ['sh', f'{check}.sh']} for check in ('one', 'two')]
    project.write('s.yaml', scenario)
    project.write('old.yaml', scenario | {
        'timeline': [{'at': '2s', 'for': '100ms', 'crash': 'n1', 'disk': 'cached'}],
        'finding': {'scenario': 's', 'property': name, 'message': message, 'format': 4}})
    output = project.exits([code], 'fuzz', 's.yaml', '-j1', '--runs', 2, '--shrink-time', 0,
                           '--known', 'old.yaml')
    assert ('now fails in another way' in output) == (code != 0)
