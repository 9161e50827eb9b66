# SPDX-License-Identifier: Apache-2.0
"""A filter, property or trigger that misses what its author meant must not pass in silence."""
import json

import pytest

from real_case import RealCase

pytestmark = pytest.mark.ci

PROGRAM = "mkdir /data; sleep 1; echo >/data/x; rm /data/x; echo acked; exec sleep 99"


class MissedEvents(RealCase):
    def strict(self, code, script="", config=None, **keys):
        cluster = {"process": "command", "nodes": 1, **({"script": script} if script else {}),
                   "config": {"run": ["sh", "-c", PROGRAM], **(config or {})}}
        (self.folder / "x.yaml").write_text(json.dumps(
            {"version": 2, "seeds": 1, "duration": "5s", "cluster": cluster, **keys}))
        return self.play(code, "--strict")

    def test_a_directory_without_a_slash_gets_a_warning(self):
        for event in "file.written", "file.removed":
            for path in "/data", "data":
                output = self.strict(2, expect=[{"event": event, "path": path, "count": 0}])
                self.assertIn(f"path '{path}' is a directory; append '/'", output)
        self.assertIn("is a directory", self.strict(
            2, 'always("p", function() return true end, {event = "file.*", path = "/data"})'))

    def test_a_path_can_mean_the_directory_itself(self):
        self.strict(0, expect=[{"event": "file.removed", "path": "/data/.", "count": 0},
                               {"event": "file.created", "path": "/data/.", "count": 1},
                               {"event": "file.created", "path": "/data", "count": 1}])

    def test_a_file_may_have_the_name_of_its_directory(self):
        self.strict(0, config={"run": ["sh", "-c", PROGRAM.replace("sleep 1", "echo >/data/data")]},
                    expect=[{"event": "file.removed", "path": "data", "count": 0}])

    def test_a_property_gets_the_events_that_it_names(self):
        for top, test in (("", 'e.event == "file.written"'), ("", 'e.event:find("^file%.")'),
                          ("", 'e.event:sub(1, 8) == "process."'),
                          ('local bad = {["file.removed"] = 1}; bad.bad = bad', "bad[e.event]"),
                          ('function bad(e) return e.event == "file.written" end', "bad(e)")):
            script = f'{top}\nalways("p", function(e) return not ({test}), "seen" end)'
            self.assertIn("p violated", self.strict(1, script))

    def test_a_property_does_not_get_what_another_names(self):
        self.strict(0, """always("p", function(e) return e.event ~= "file.written" or true end)
                          always("q", function(e) return not e.path, "file" end)""")

    def test_filters_that_keep_out_a_tested_event_get_a_warning(self):
        script = 'always("p", function(e) return e.event ~= "acked", "seen" end, %s)'
        config = {"events": {"acked": "acked"}}
        self.assertIn("tests for 'acked', which its filters keep out",
                      self.strict(2, script % '{event = "file.*"}', config))
        self.assertNotIn("keep out", self.strict(1, script % '{event = "a*"}', config))

    def test_a_warning_about_an_included_property_points_into_that_file(self):
        (self.folder / "rules.yaml").write_text(
            'cluster:\n  script: |\n    -- rules\n    always("p", function() return {} end)\n')
        output = self.strict(2, include="rules.yaml")
        self.assertIn("rules.yaml:4:5: warning", output)

    def test_a_fault_that_is_spent_on_the_setup_gets_a_warning(self):
        config = {"setup": ["sh", "-c", "echo >/db; sleep 0.5"]}
        crash = {"when": "file.written", "crash": "n1", "for": "1s"}
        for entry in (crash, {"at": "100ms", "crash": "n1", "for": "1s"},
                      {"when": "file.written", "pause": "n1", "for": "1s"}):
            self.assertIn("hit a node's setup", self.strict(2, config=config, timeline=[entry]))
        for keys in {"after": "1s"}, {"optional": True}:
            self.strict(0, config=config, timeline=[{**crash, **keys}])


def test_a_warning_about_a_model_names_its_place(project):
    project.write('m.lua', 'function start() end\nalways("p", function(e) '
                  'return e.event ~= "crash", "seen" end, {event = "restart"})')
    project.write('s.yaml', 'version: 2\nduration: 1s\ncluster: {process: m.lua, nodes: 1}\n')
    assert "s.yaml:3:20: warning: a property tests for 'crash'" in project.passes('run', 's.yaml')
