# SPDX-License-Identifier: Apache-2.0
"""The scenario of an incident repeats the policy's recovery."""
import re
import shutil
import time

import pytest
import yaml

from build_directory import BUILD, ROOT, built
from live_checks import wait
from policy_cluster import PolicyCluster
from policy_program import build_daemon, build_simulator

pytestmark = pytest.mark.ci

EXAMPLE = ROOT / 'examples/policy'
RULE = """
local out = {}
always("drained_first", function(e)
  if e.event == "target_ended" and e.action == "drain" and e.result == "success" then
    out[e.subject] = true
  elseif e.event == "target_started" and e.action == "restart" then
    return out[e.subject] == true, e.subject .. " is restarted while in service"
  end
end)
"""


def record(project, *timeline):
    project.program = built('tests/musterd/policy/policy_sim')
    project.passes('run', project.write('s.yaml', {
        'version': 2, 'duration': '90s', 'timeline': timeline,
        'cluster': {'config': {'policy': {'name': 'rolling'}, 'poll_interval': '2s'}}}),
        '--seed', 1001, '--trace-dir', 't')
    return project.glob('t/*.jsonl')[0]


def without_leaders(project, name):
    return project.write('any.yaml', re.sub(r'  - \{leader.*\n', '', project.read(name)))


def test_commands_and_actions_survive_other_seeds_and_shrinking(project):
    trace = record(project, {'at': '25s', 'crash': 'leader', 'for': '30s'},
                   {'when': 'leader_elected', 'nth': 2, 'then': '200ms', 'request': 'restart',
                    'member': 'n2', 'reason': 'by ops@example'},
                   {'at': '70s', 'tell': 'abort', 'on': 'follower'}, {'at': '75s', 'tell': 'abort'})
    assert 'restart for n2, 2 accepted commands' in project.passes('new', '--recording', trace)
    project.passes('run', '--strict', 'incident.yaml')
    project.passes('run', without_leaders(project, 'incident.yaml'), '--seeds', '1..20')
    project.passes('shrink', 'incident.yaml')
    shrunk = yaml.safe_load(project.read('incident-shrunk.yaml'))
    assert [key for entry in shrunk['timeline'] for key in ('request', 'tell') if key in entry] == [
        'request', 'tell']


def test_the_same_leaders_without_the_action_are_no_reproduction(project):
    trace = record(project, {'at': '30s', 'request': 'restart', 'member': 'n2'})
    lines = project.read(trace).splitlines()[:-1]
    trace.write_text(''.join(re.sub(r'"k":"in.command".*', '"k":"ended"}', line) + '\n'
                             for line in lines))
    assert 'its recovery lacks restart for n2' in project.exits((2,), 'new', '--recording', trace)
    project.exits((2,), 'run', 'incident.yaml')


@pytest.mark.realtime
@pytest.mark.needs('musterd')
@pytest.mark.uninstrumented('b_sanitize', 'b_coverage')
def test_a_leader_dies_with_its_action_and_the_policy_goes_on(project, folder):
    """The daemons' drain policy has the guide's bug: it takes an unknown result for success."""
    daemon = build_daemon(BUILD, project.path / 'draind', EXAMPLE / 'drain.c', EXAMPLE / 'main.c')
    cluster = PolicyCluster(folder)
    hold = cluster.path / 'hold-drain'
    try:
        hold.touch()
        cluster.set_health('n2')
        cluster.start('policy: {name: drain, grace: 1s}\n'
                      'cooldowns: {drain: 5s, restart: 1m, undrain: 5s}\n',
                      times='lease_ttl: 4s\nheartbeat_every: 800ms\n', program=daemon)
        failed = min(set(cluster.daemons) - {wait(cluster.leader, 40)})
        cluster.set_health(failed, failed=3)
        assert wait(cluster.actions, 40) == [f'drain {failed}']
        time.sleep(2)  # the drain is well under way, and in the recording
        cluster.daemons[cluster.leader()].process.kill()
        cluster.kill_action()
        assert wait(lambda: cluster.actions()[1:], 40) == [f'restart {failed}']
        time.sleep(2)
        for name in cluster.daemons:
            shutil.copy(cluster.path / f'{name}.jsonl', project.path)
    finally:
        hold.unlink()
        cluster.close()

    project.program = build_simulator(BUILD, project.path / 'faulty', 'drain',
                                      (EXAMPLE / 'drain.c').read_text())
    recordings = [word for name in cluster.daemons for word in ('--recording', f'{name}.jsonl')]
    assert f'drain for {failed}, restart for {failed}' in project.passes('new', *recordings)
    project.passes('run', 'incident.yaml')
    # PyYAML would read the key `on` as true.
    scenario = yaml.safe_load(project.read('incident.yaml').replace(' on: ', ' "on": '))
    scenario['cluster']['script'] = RULE
    project.write('incident.yaml', scenario)
    assert 'is restarted while in service' in project.fails('run', 'incident.yaml')
    project.program = built('tests/musterd/policy/policy_sim')  # without the bug
    project.passes('run', 'incident.yaml')
