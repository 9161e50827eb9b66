# SPDX-License-Identifier: Apache-2.0
"""invariant() and remark() in Lua properties."""
import pytest


def write(project, check, node="", **keys):
    project.write("m.lua", f"""
        local tick, small = event "tick", invariant "small"
        always("ticks", function(e)
          if e.event ~= "tick" then return end
          {check}
          return true
        end)
        for i = 1, 3 do sleep(100) tick(i) {node} end
        """)
    project.write("s.yaml", {"version": 2, "duration": "1s", "seeds": 1,
                             "cluster": {"process": "m.lua", "nodes": 1}, **keys})


def test_a_failure_has_its_own_name_and_shows_its_lines(project):
    write(project, 'small(e[1] < 3, "too large", "a", "b  c", "\\27[31m", "e")')
    output = project.fails("run", "s.yaml")
    assert "small violated" in output and "too large" in output
    assert "\n    a\n    b  c\n" in output and "\33" not in output


def test_an_unused_invariant_fails_only_if_it_is_named(project):
    write(project, "")
    assert "not checked: `small`, which no property" in project.passes("run", "s.yaml", "--strict")
    write(project, "small(true)")
    assert "`small`" not in project.passes("run", "s.yaml", "--strict")
    write(project, "", always=["small"])
    assert "never exercised" in project.fails("run", "s.yaml")


def test_a_remark_is_a_note_unless_it_is_refuted(project):
    write(project, 'remark("no third tick", e[1] == 3) remark("no fourth tick", e[1] == 4)')
    output = project.passes("run", "s.yaml", "--strict")
    assert "note: no fourth tick" in output and "third" not in output


@pytest.mark.parametrize("call", ["small(true)", 'remark("x")'])
def test_a_node_cannot_call_them(project, call):
    write(project, "", node=call)
    assert "only be called inside a property" in project.fails("run", "s.yaml")
