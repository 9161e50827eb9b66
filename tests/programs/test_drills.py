# SPDX-License-Identifier: Apache-2.0
"""The drills of a deployment, the repairs that it owes, and what is said about its actions."""
import json
import os
import re
import shutil

import pytest

from build_directory import ROOT, built

pytestmark = [pytest.mark.ci, pytest.mark.needs('musterd'),
              pytest.mark.uninstrumented('b_sanitize')]

ON_SUBJECT = ('restarts.yaml', 'runs_on: leader', 'runs_on: subject')
HANG = {'at': '22s', 'pause': 'standby', 'until_progress': True}
KILL = 'kill -KILL "$(cat /var/lib/app/pid)" || true'
URL = 'url: "http://127.0.0.1:8080/health"'
NOT_REPAIRED = 'note: the repair of a service that hangs was not judged: '


@pytest.fixture(autouse=True)
def daemon_on_path(monkeypatch):
    monkeypatch.setenv('PATH', f'{os.path.dirname(built("tools/musterd"))}:{os.defpath}')


def edit(project, *edits):
    for name, old, new in edits:
        assert old in project.read(name)
        (project.path / name).write_text(project.read(name).replace(old, new))


def restarts(project, *edits):
    """The example, whose action runs on the leader."""
    shutil.copytree(ROOT / 'examples/restart', project.path, dirs_exist_ok=True)
    edit(project, *edits)
    project.passes('new', '--daemon', 'restarts.yaml', '--', 'python3', '-S', 'web.py')


def fails_over(project):
    shutil.copytree(ROOT / 'tests/programs/redis-failover', project.path, dirs_exist_ok=True)
    assert 'warning' not in project.passes(
        'new', '--daemon', 'replicas.yaml', '--write', 'sh client.sh put $ID', '--read',
        'sh client.sh list', '--', 'sh', 'start.sh')


def run(project, code, *timeline, **keys):
    file = project.write('t.yaml', {'include': 'scenario.yaml', 'seeds': 1,
                                    'timeline': list(timeline)} | keys)
    return ' '.join(project.exits([code], 'run', file, '--strict').split())


def fuzz(project, code, runs, *words):
    """Returns the output, and the state of each drill."""
    output = project.exits([code], 'fuzz', 'scenario.yaml', '--runs', runs, '--json', 'out.json',
                           *words)
    [matrix] = json.loads(project.read('out.json'))['search']['matrices']
    return ' '.join(output.split()), {
        cell['column']: cell['state'] for row in matrix['rows'] for cell in row['cells']
        if row['kind'] in ('deployment', 'action')}


def test_drills_come_first_and_a_correct_repair_passes_them(project):
    restarts(project, ON_SUBJECT)
    output, drills = fuzz(project, 0, 11, '--strict', '-v')
    assert set(drills.values()) == {'passed'} and len(drills) == 9
    assert 'passed The busiest machine fails as the action safe_mode ends' in output
    assert 'note:' not in output and not project.glob('findings/**/*.yaml')
    assert json.loads(project.read('out.json'))['first_inputs'][:6] == list(drills)[:6]


def test_a_short_campaign_says_what_it_has_not_run_and_the_next_goes_on(project):
    restarts(project, ON_SUBJECT)
    output, drills = fuzz(project, 0, 2, '--corpus', 'corpus')
    assert list(drills.values()) == ['passed'] * 2 + ['not_run'] * 7
    assert re.search(r'drills: the rules handled 2 of \d+', output) and 'loses power' not in output
    drills = fuzz(project, 0, 2, '--corpus', 'corpus')[1]
    assert list(drills.values())[:4] == ['not_run'] * 2 + ['passed'] * 2


def test_a_repair_on_the_wrong_machine_is_found_and_its_fix_passes(project):
    restarts(project)
    output, drills = fuzz(project, 2, 2, '--shrink-time', 0)
    assert drills['standby_hangs'] == 'failed'
    assert re.search(r"repair of (n\d): 'safe_mode' stops the service on (?!\1)n\d instead", output)
    assert re.search(r"'safe_mode' for n\d: success \(\d+ times\)", output)
    edit(project, ON_SUBJECT)
    project.passes('run', *project.glob('findings/*.yaml'), '--strict')


@pytest.mark.parametrize('change, message', [
    (('restart.sh', '-KILL', '-TERM'), 'send SIGKILL'),
    (('restart.sh', KILL, KILL.replace('KILL', 'TERM') + '; sleep 999'), 'reached its `timeout`'),
    (('restart.sh', 'app/pid', 'pid'), "still hangs, although 'safe_mode' has run for it"),
    (('restart.sh', KILL, 'echo no such unit; exit 5'), 'exit code 5: no such unit'),
    (('restarts.yaml', URL, 'command: [test, -e, /var]'),
     'its health probe does not notice that; probe something that needs an answer'),
    (('restart.sh', KILL, '[ -e /ran ] && exit; : >/ran; sed -i s/200/500/ web.py; ' + KILL),
     'it was killed, but is not healthy again')])
def test_a_repair_that_does_not_repair(project, change, message):
    handler = 'import signal, sys\nsignal.signal(15, lambda *_: sys.exit())\n'
    restarts(project, ON_SUBJECT, change, ('web.py', 'while True:', handler + 'while True:'))
    assert message in run(project, 2, HANG)


@pytest.mark.parametrize('edits, note', [
    ([('restart.sh', KILL, 'true')], NOT_REPAIRED + 'the config promises only a failover'),
    ([ON_SUBJECT, ('restarts.yaml', 'system_failed: true', 'failed_components: 2')],
     NOT_REPAIRED + 'no action starts for it'),
    ([ON_SUBJECT, ('restarts.yaml', 'poll_interval', 'dry_run_mode: true\npoll_interval')],
     NOT_REPAIRED + 'a rule of the config holds back its action'),
    ([ON_SUBJECT, ('restarts.yaml', URL, 'tcp: "127.0.0.1:8080"')],
     'health takes more than a minute to show that a service hangs')])
def test_a_repair_that_is_not_promised_is_not_judged(project, edits, note):
    restarts(project, *edits)
    assert note in run(project, 0, HANG)


def test_systemctl_is_a_warning(project):
    restarts(project, ON_SUBJECT, ('restart.sh', KILL, 'systemctl restart app'))
    assert 'warning: an action calls systemctl' in run(project, 2, HANG)


GREETS_ITS_PEERS = '''import _thread, os, socket, time
def greet():
    while not time.sleep(3):
        for peer in sorted({"n1", "n2", "n3"} - {os.environ["MUSTER_NODE"]}):
            try:
                with socket.create_connection((peer, 8080), 1) as s:
                    s.sendall(b"GET /peer HTTP/1.0\\r\\n\\r\\n"), s.recv(99)
            except OSError:
                pass
_thread.start_new_thread(greet, ())
'''


@pytest.mark.parametrize('path, code', [('app/pid', 0), ('pid', 2)])
def test_a_promised_repair_is_owed_among_peers(project, path, code):
    restarts(project, ON_SUBJECT, ('restart.sh', 'app/pid', path),
             ('web.py', 'while True:', GREETS_ITS_PEERS + 'while True:'))
    assert ('still hangs' in run(project, code, HANG)) == bool(code)


def test_a_blind_probe_fails_even_if_no_repair_is_promised(project):
    restarts(project, ('restarts.yaml', URL, 'command: [test, -e, /var]'))
    assert 'its health probe does not notice that' in run(project, 2, HANG)


def test_a_drill_without_a_promise_is_not_judged(project):
    restarts(project, ('restart.sh', KILL, 'true'))
    output, drills = fuzz(project, 0, 2)
    assert (drills['service_killed'], drills['standby_hangs']) == ('passed', 'not_judged')
    assert 'until something kills it (the config promises only a failover)' in output


@pytest.mark.parametrize('edits, code', [([ON_SUBJECT], 0), ([], 2)])
@pytest.mark.parametrize('hang', [HANG, {'at': '22s', 'pause': 'standby'}])
def test_a_repair_is_judged_without_tolerates(project, edits, code, hang):
    restarts(project, *edits)
    assert ('repair of' in run(project, code, hang, tolerates=None, recovery=True)) == bool(code)


def test_a_pause_that_ends_by_itself_needs_no_repair(project):
    restarts(project)
    assert 'repair' not in run(project, 0, {'at': '22s', 'pause': 'standby', 'for': '30s'})


def test_a_cooldown_is_waited_out(project):
    restarts(project, ON_SUBJECT, ('restarts.yaml', 'cooldown: 15s, cooldown_per: member',
                                   'cooldown: 10m'))
    first = {'at': '20s', 'crash': 'n1', 'disk': 'cached', 'for': '15s'}
    assert ' 10m' in run(project, 0, first, HANG | {'at': '50s'})


def test_each_repair_may_wait_for_a_cooldown_and_a_long_one_is_a_note(project):
    restarts(project, ON_SUBJECT, ('restarts.yaml', 'cooldown: 15s, cooldown_per: member',
                                   'cooldown: 11m'))
    hangs = [{'at': '22s', 'pause': node} for node in ('n1', 'n2', 'n3')]
    assert 'note: a cooldown of over 10 minutes' in run(project, 0, *hangs)


def test_a_repair_that_works_only_once_is_found(project):
    restarts(project, ON_SUBJECT, ('restart.sh', KILL, 'mkdir /lock || exit 0; ' + KILL))
    drills = fuzz(project, 2, 7, '--shrink-time', 0)[1]
    assert (drills['standby_hangs'], drills['repeated_hang']) == ('passed', 'failed')


def test_a_service_that_an_action_kills_has_not_died_by_itself(project):
    restarts(project, ON_SUBJECT)
    edit(project, ('scenario.yaml', 'restart_after:', '# restart_after:'))
    assert 'after a signal from another service on its machine' in run(project, 1, HANG)


def test_drills_of_spared_services_are_not_run(project):
    restarts(project, ON_SUBJECT)
    project.write('scenario.yaml', re.sub(r'(?m)^fuzz:.*', 'fuzz: {nodes: [daemon]}',
                                          project.read('scenario.yaml')))
    output = fuzz(project, 0, 1)[0]
    assert 'not run The busiest service is killed (add n1 to `fuzz.nodes`)' in output


def test_a_useless_action_is_named_with_an_input(project):
    restarts(project, ('restart.sh', KILL, 'true'))
    output, _ = fuzz(project, 0, 3, '--strict')
    note = "the action 'safe_mode' has succeeded, but never helped"
    path = re.search(f"note: {note}[^;]*; see (\\S+)", output)[1]
    assert note in ' '.join(project.passes('run', path).split())


def test_an_action_has_time_to_help_only_in_a_complete_run(project):
    restarts(project, ('restart.sh', KILL, 'true'))
    assert 'never helped' in run(project, 0, HANG)
    ends_early = [{'event': 'action_ended', 'count': 0}]
    assert 'never helped' not in run(project, 2, HANG, expect=ends_early)


def test_an_action_that_always_fails_is_a_warning(project):
    restarts(project, ('restart.sh', KILL, 'echo not allowed; exit 1'))
    assert "warning: the action 'safe_mode' never succeeded" in run(project, 2, HANG)


def test_an_action_that_no_fault_starts_has_drills_that_are_not_run(project):
    restarts(project, ON_SUBJECT, ('restarts.yaml', '  default', '  cache_purge: [ls]\n  default'))
    assert ("not run The leader's machine fails as the action cache_purge starts (no passing run"
            in fuzz(project, 0, 1)[0])


def test_only_a_deployment_has_its_selectors(project):
    file = project.write('s.yaml', '{duration: 9s, timeline: [{at: 1s, crash: busiest}]}')
    output = project.exits([65], 'lint', file)
    assert "'busiest'" in output and 'standby' not in output


needs_redis = pytest.mark.skipif(not shutil.which('redis-server'), reason='needs redis-server')


@needs_redis
def test_the_promotion_of_a_lone_stale_replica_is_found_early(project):
    fails_over(project)
    edit(project, ('failover.py', 'if len(servers) < 2', 'if not servers'))
    output, drills = fuzz(project, 1, 8, '--fail-fast', '--shrink-time', 0)
    assert 'no_lost_items' in output and drills['lone_stale_replica'] == 'failed'


@needs_redis
def test_no_replica_stands_in_for_a_spared_primary(project):
    fails_over(project)
    edit(project, ('scenario.yaml', 'nodes: [app, daemon]', 'nodes: [n2, n3, daemon]'))
    drills = fuzz(project, 0, 1)[1]
    assert (drills['service_powered_off'], drills['standby_hangs']) == ('off', 'not_judged')


@needs_redis
@pytest.mark.slow
def test_a_correct_failover_passes_all_drills(project):
    fails_over(project)
    output, drills = fuzz(project, 0, 15, '--strict')
    assert [drills.pop(name) for name in ('standby_hangs', 'repeated_hang')] == ['not_judged'] * 2
    assert set(drills.values()) == {'passed'} and len(drills) == 11
    assert NOT_REPAIRED + 'the config promises only' in output and 'never helped' not in output


@needs_redis
@pytest.mark.slow
@pytest.mark.parametrize('fault', [{'disk': 'slow', 'on': 'busiest'},
                                   {'partition': [['busiest'], ['n1', 'n2', 'n3']]}])
def test_a_primary_that_cannot_commit_must_be_replaced(project, fault):
    fails_over(project)
    entry = {'at': '25s', 'until_progress': True} | fault
    # The leader runs the repair, so it must not be on the primary's machine.
    run(project, 0, entry, seeds='3..3')
    edit(project, ('failover.py', "'WAIT 1 1000') != '0'", "'WAIT 0 1') != ''"),
         ('failover.py', 'if not primary:', 'if not primary and len(servers) == len(HOSTS):'))
    assert re.search("majority_works.* n1.* away.*'safe_mode' for n.: (success|failed)",
                     run(project, 2, entry, seeds='3..3'))
