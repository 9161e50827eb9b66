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


def test_an_invariant_that_is_never_called_fails(project):
    write(project, "")
    for command in ("run",), ("fuzz", "--runs", 3):
        assert "small was never exercised: no property" in project.exits([2], *command, "s.yaml")
    write(project, "", lenient=True)
    assert "not checked: `small`, which no property" in project.passes("run", "s.yaml", "--strict")
    write(project, "small(true)")
    assert "`small`" not in project.passes("run", "s.yaml", "--strict")
    write(project, "", always=["small"])
    assert "never exercised" in project.fails("run", "s.yaml")


def test_an_always_that_is_never_exercised_fails(project):
    write(project, "small(true) if true then return end")
    assert "ticks was never exercised" in project.exits([2], "run", "s.yaml")
    write(project, "small(true) if true then return end", lenient=True)
    assert "'ticks' was never exercised" in project.passes("run", "s.yaml")


def test_the_invariant_of_a_module_need_not_apply(project):
    write(project, "small(true)")
    project.write("rules.lua", 'local rare = invariant "rare"')
    project.write("m.lua", 'require "rules"\n' + project.read("m.lua"))
    assert "not checked: `rare`" in project.passes("run", "s.yaml", "--strict")


def test_a_remark_is_a_note_unless_it_is_refuted(project):
    write(project, 'remark("no third tick", e[1] == 3) remark("no fourth tick", e[1] == 4)',
          lenient=True)
    output = project.passes("run", "s.yaml", "--strict")
    assert "note: no fourth tick" in output and "third" not in output


@pytest.mark.parametrize("call", ["small(true)", 'remark("x")'])
def test_a_node_cannot_call_them(project, call):
    write(project, "", node=call)
    assert "only be called inside a property" in project.fails("run", "s.yaml")
