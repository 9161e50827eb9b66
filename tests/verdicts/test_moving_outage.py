# SPDX-License-Identifier: Apache-2.0
"""`until_progress` with `whenever`: an outage follows the leader while progress is owed."""
import json

import pytest

# An election by votes. The bug: after two wins, a candidate needs every vote, until
# all nodes have been connected for a moment.
MODEL = '''local voters = event "voters"
local term, votes, heard, leads, seen, calm = 0, 0, now(), false, {}, 0
local function tell(kind)
  for i = 1, 3 do if "n" .. i ~= me then send("n" .. i, {kind = kind, term = term}) end end
end
voters("n1 n2 n3")
if config.shrinks then task(function() sleep(config.shrinks) voters("n1 n2 | n2 n3") end) end
task(function() while true do
  local m, from = receive()
  seen[from] = now()
  if m.term > term then
    term, votes, leads, heard = m.term, -9, false, now()
    leading(false)
    if m.kind == "ask" then send(from, {kind = "vote", term = term}) end
  end
  if m.term == term and m.kind == "lead" then heard = now() end
  if m.term == term and m.kind == "vote" then votes = votes + 1 end
end end)
local timeout, wins = math.random(300, 600), 0
while true do
  sleep(20)
  local peers = 0
  for _, at in pairs(seen) do peers = peers + (at > now() - 100 and 1 or 0) end
  calm = peers == 2 and calm + 1 or 0
  if calm > 30 then wins = 0 end
  if not leads and votes >= (config.buggy and wins > 1 and 2 or 1) then
    leads, wins = true, wins + 1
    leading(true, term)
  end
  if not leads and now() > heard + timeout then
    term, votes, heard, timeout = term + 1, 0, now(), math.random(300, 600)
    tell("ask")
  end
  tell(leads and "lead" or "up")
end'''
HELD = {'until_progress': True}
ELECTED = {'whenever': 'leader_elected', 'then': '30ms', **HELD}
CUT = {'partition': [['leader'], ['all']]}


def write(project, timeline, config=None, **keys):
    project.write('s.yaml', {
        'version': 2, 'recovery': '2m',
        'seeds': 2, 'duration': '12s', 'tolerates': 1, 'timeline': timeline,
        'cluster': {'process': 'lua', 'nodes': 3, 'script': MODEL, 'config': config or {}}} | keys)


def outages(project):
    """The start and end of each, in seconds."""
    project.passes('run', 's.yaml', '--seed', 2, '--trace-dir', '.')
    records = [json.loads(line) for line in project.read('s-2.jsonl').splitlines()]
    ends = {r['c']: r['t'] / 1e9 for r in records if r.get('k') == 'ended'}
    return [(r['t'] / 1e9, ends[r['i']]) for r in records if r.get('k') == 'fired']


@pytest.mark.parametrize('fault', [CUT, {'crash': 'leader'}, {'pause': 'leader'}])
def test_each_outage_lasts_until_the_next(project, fault):
    write(project, [{'at': '2s', **CUT, **HELD}, ELECTED | fault | {'after': '2s'}],
          eventually=['majority_works'])
    spans = outages(project)
    assert len(spans) > 5 and spans[-1][1] >= 12
    assert [end for _, end in spans[:-1]] == pytest.approx([start for start, _ in spans[1:]])


@pytest.mark.ci
def test_an_election_that_never_succeeds_fails(project):
    write(project, [{'at': '9s', **CUT, **HELD}], {'buggy': True})
    project.passes('run', 's.yaml')
    write(project, [ELECTED | CUT], {'buggy': True})
    assert 'no other node leads' in ' '.join(project.fails('run', 's.yaml').split())


def test_it_ends_when_too_few_voters_remain(project):
    write(project, [ELECTED | CUT], {'shrinks': 5000}, tolerates={'nodes': 1, 'voters': True})
    assert max(end for start, end in outages(project) if start < 5) == pytest.approx(5, abs=0.2)
    assert 'not checked: `majority_works`' in project.passes('run', 's.yaml')


@pytest.mark.ci
def test_a_brief_second_outage_does_not_end_it(project):
    write(project, [ELECTED | CUT, {'at': '9s', 'pause': 'all', 'for': '50ms'}], {'buggy': True})
    assert 'majority_works' in project.fails('run', 's.yaml')


def test_a_node_that_returns_without_its_data_excuses_the_others(project):
    write(project, [ELECTED | {'crash': 'leader', 'disk': 'lost'}])
    assert 'not checked: `progress of a majority`' in project.passes('run', 's.yaml')


@pytest.mark.ci
def test_a_search_moves_an_outage(project):
    write(project, [], {'buggy': True})
    project.fails('fuzz', 's.yaml', '--runs', 200, '--fail-fast', '--json', 'r.json')
    finding, = json.loads(project.read('r.json'))['findings']
    assert finding['property'] == 'majority_works' and 'whenever' in project.read(finding['path'])
    write(project, [])
    project.passes('run', 'findings')
    project.passes('fuzz', 's.yaml', '--runs', 100)
