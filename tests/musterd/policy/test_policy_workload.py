# SPDX-License-Identifier: Apache-2.0
"""What the fuzzer does to a policy. Each rule fails as soon as a run has had such inputs."""
import pytest

from build_directory import ROOT, built

pytestmark = pytest.mark.ci

RULES = {
    'many commands': '''
        if e.event == "policy_accepted" or e.event == "policy_refused" then n = n + 1 end
        if n >= 15 then return "reached" end''',
    'many numbers': '''
        if e.event == "health_set" then
          local value = e.data:match("position=(%d+)")
          if value and not seen[value] then seen[value], n = true, n + 1 end
        end
        if n >= 8 then return "reached" end''',
    'an illness as long as a setting': '''
        if e.event == "health_set" then
          local lasted = e.at - (seen[e.member] or e.at)
          seen[e.member] = e.data:find("system=FAILED") and (seen[e.member] or e.at)
          if not seen[e.member] and math.abs(lasted - 47000) < 3000 then return "reached" end
        end''',
    'rolling reboots': '''
        if e.event == "crash" then
          local gap = e.at - (seen.at or 0)
          n = gap > 0 and gap == seen.gap and e.member ~= seen.member and n + 1 or 0
          seen = {at = e.at, gap = gap, member = e.member}
        end
        if n >= 1 then return "reached" end''',
}


@pytest.mark.parametrize('name', RULES)
def test_inputs_have(project, name):
    project.program = built('tests/musterd/policy/policy_sim')
    script = f'local n, seen = 0, {{}}\nalways("goal", function(e) {RULES[name]} end)'
    project.write('s.yaml', {
        'version': 2, 'duration': '3m', 'lenient': True,
        'include': str(ROOT / 'tests/musterd/policy/scenarios/sentry.inc.yaml'),
        'cluster': {'script': script,
                    'config': {'poll_interval': '2s', 'policy': {'grace': '47s'}}}})
    assert 'reached' in project.fails('fuzz', 's.yaml', '--runs', 150, '--fail-fast',
                                      '--shrink-time', 0)
