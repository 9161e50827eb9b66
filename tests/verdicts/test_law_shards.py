# SPDX-License-Identifier: Apache-2.0
"""Law: a merge judges the sum of its shards, as one campaign would."""
import pytest

MODEL = """
    local late = event "late"
    always("rule", function(e) if e.event == "late" then return true end end)
    always("calm", function(e) return true end)
    %s
    while true do
      local t = now(); sleep(100)
      if now() - t > %d then late() end
    end"""
DEMANDS = {
    'property': ({'always': ['rule']}, ''),
    'entry': ({'always': ['calm'], 'timeline': [{'when': 'late', 'crash': 'n1'}]}, ''),
    'goal': ({'always': ['calm']}, 'sometimes("pause", function(e) return e.event == "late" end)'),
}


@pytest.mark.ci
@pytest.mark.parametrize('demand', DEMANDS)
@pytest.mark.parametrize('pause_ms, code', [(2000, 0), (10**9, 2)])
def test_the_merge_has_the_verdict_of_one_campaign(project, demand, pause_ms, code):
    keys, line = DEMANDS[demand]
    project.write('m.lua', MODEL % (line, pause_ms))
    project.write('s.yaml', {'version': 2, 'duration': '10s', **keys,
                             'cluster': {'process': 'm.lua', 'nodes': 1}})
    fuzz = 'fuzz', 's.yaml', '--strict', '--runs'
    whole = project.exits([code], *fuzz, 80)
    shards = [project.passes(*fuzz, 10, '--shard', f'{i}/8', '-o', f'shards/{i}')
              for i in range(1, 9)]
    assert any('in this shard' in said for said in shards)
    merged = project.exits([code], *fuzz, 0, '--merge', 'shards')
    assert all(line in merged for line in whole.splitlines() if line.startswith('FAILED'))
