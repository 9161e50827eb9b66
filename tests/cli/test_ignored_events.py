# SPDX-License-Identifier: Apache-2.0
"""A Lua property is spared only the events that it provably ignores."""
import json

import pytest

# Each body may count its calls in `n`.
BODIES = [
    'if e.event == "crash" then n = n + 1 end',
    'if "crash" ~= e.event then return end n = n + 1',
    'if e.event ~= "crash" then n = n + 1 end',
    'if e.event == "crash" then return else n = n + 1 end',
    'if e.event == "crash" or e.member == "n2" then n = n + 1 end',
    'if e.member == "n2" and e.event == "in.reply" then n = n + 1 end',
    'local kind = e.event if kind == "crash" or kind == "restart" then n = n + 1 end',
    'local is = e.event == "crash" if not is then n = n + 1 end',
    'if e.event == wanted then n = n + 1 end',
    'if e.event == "re" .. "start" then n = n + 1 end',
    'if e.event:find("^leader") then n = n + 1 end',
    'if e.event == "crash" then armed = true elseif armed then n = n + 1 end',
    'if e.epoch then n = n + 1 end',
    'e = other if e.event == "crash" then n = n + 1 end',
]
SCRIPT = """
local n, wanted, other, armed = 0, "restart", {event = "crash"}
always("counts", function(e)
  %s
  if e.event == "end" then print(n) return true end
  %s
end)
"""


def calls(project, name, prefix, body):
    project.passes('run', '--trace-dir', name, project.write('s.yaml', {
        'version': 2, 'duration': '20s', 'cluster': {'script': SCRIPT % (prefix, body)},
        'timeline': [{'at': '17s', 'for': '1s', 'crash': 'n1'}]}))
    lines = project.read(*project.glob(f'{name}/*.jsonl')).splitlines()[1:]
    printed, = [json.loads(line)['data'] for line in lines if '"counts:' in line]
    return int(printed.split()[-1])


@pytest.mark.parametrize('body', BODIES)
def test_property_sees_what_it_would_see_with_every_event(project, body):
    assert calls(project, 'plain', '', body) == calls(project, 'all', 'now()', body) > 0
