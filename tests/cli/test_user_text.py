# SPDX-License-Identifier: Apache-2.0
"""Text from scripts and scenarios stays intact and inert in every output."""

import base64
import gzip
import json
import re
from xml.etree import ElementTree

from test_outcomes import ScriptCase

WORD = "Köln 大阪"
SCRIPT = r'''local text = "Köln 大阪\27[2J\r\n ::error::a ##[error]\194\155\255</script>"
local spoke = event "spoke"
always("p", function(e) if e.event == "spoke" then return text .. ("é"):rep(400) end end)
sleep(5) redis("SET", text, text) print(text) spoke()'''


class UserText(ScriptCase):
    def check(self, text):
        """Invalid UTF-8 has already failed when the text was read."""
        self.assertIn(WORD, text)
        self.assertNotRegex(text, r"(?m)[\x00-\x08\x0b-\x1f\x7f-\x9f]|^\s*::error::|##\[")

    def test_commands_and_reports(self):
        self.model(SCRIPT, "always: [p]")
        text = self.said("run x.yaml --github --trace-dir . --json r.json --junit r.xml "
                         "--html r.html", 1)
        self.check(text)
        self.assertIn(WORD + r"\x1b[2J", text)
        self.assertIn("é…\n", text)
        self.assertIn(WORD + "\x1b[2J", json.loads(self.read("r.json"))[0]["runs"][0]["text"])
        self.assertIn(WORD, ElementTree.parse(self.path("r.xml")).findtext(".//failure"))
        packed = re.search(r'id="run-0">([^<]*)', self.read("r.html"))[1]
        self.assertIn("print " + WORD, str(json.loads(gzip.decompress(base64.b64decode(packed)))))
        self.check(self.said("replay x-1.jsonl --at 14"))
        self.check(self.said("export x-1.jsonl --mermaid"))
        self.assertIn(WORD, str(json.loads(self.said("export x-1.jsonl --perfetto -o -"))))

    def test_written_scenarios_still_load(self):
        self.model(SCRIPT, "always: [p]")
        self.check(self.said("shrink x.yaml -o shrunk.yaml"))
        self.check(self.said("explore x.yaml --jobs 1 -o explored.yaml", 1))
        self.said("fuzz x.yaml --runs 1 --shrink-time 0 -o found", 1)
        for path in "shrunk.yaml", "explored.yaml", "found":
            self.check(self.said("run " + path, 1))

    def test_paths_descriptions_and_source_lines(self):
        name = f"odd/{WORD}\x1b[2J\n::error::a.yaml"
        self.model("", "name: x", r'description: "\e[2J"', "env: {A: '##[error]'}", name=name)
        self.check(self.said("list odd"))
        self.check(self.said("run odd --strict --github", 2))
        self.write("x.yaml", f"::error::{WORD}: 1\n")
        self.check(self.said("run x.yaml", 65).split("unknown key")[1].split("\n", 1)[1])
