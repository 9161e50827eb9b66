# SPDX-License-Identifier: Apache-2.0
"""The JSON Schema and the reference have the keys of programs, and agree with the loader."""

import json
import re

import jsonschema
import pytest
import yaml

from real_case import ROOT, RealCase


class Loader(getattr(yaml, "CSafeLoader", yaml.SafeLoader)):
    """As in YAML 1.2, `on`, `no` and dates are strings."""


Loader.add_constructor("tag:yaml.org,2002:timestamp", lambda _, node: node.value)
Loader.add_constructor("tag:yaml.org,2002:bool", lambda _, node: {
    "true": True, "false": False}.get(node.value.lower(), node.value))

VALID = [{"ready": {"port": 80, "every": "1s"}}, {"env": {"A": 1, "B": {"default": "x"}}},
         {"files": {"/a": "x.yaml", "/b": {"text": "b"}}}, {"mounts": {"/d": {"volume": "d"}}},
         {"port": "auto"}, {"port": 80}, {"stop_signal": "SIGINT"}]
TYPOS = [{"raedy": {"port": 80}}, {"ready": {"prot": 80}}, {"ready": {"port": 65536}},
         {"mounts": {"/d": {"volum": "d"}}}, {"files": {"/b": {"txt": "b"}}}, {"port": "atuo"},
         {"leads": {"output": "a", "untill": "b"}}, {"acts": {}}, {"stop_signal": "SIGTREM"},
         {"restart_after": 5}, {"setup": "make all"}]


def clusters(keys):
    """The keys in each place that takes a program's config."""
    run = {"run": ["true"]}
    for cluster in ({"config": {**run, **keys}}, {"config": run, "configs": {"new": keys}},
                    {"groups": {"db": {**run, **keys}}},
                    {"groups": {"db": {**run, "configs": {"new": keys}}}}):
        yield {"process": "command", **cluster}


class Schema(RealCase):
    def setUp(self):
        super().setUp()
        self.schema = json.loads(self.muster(0, "schema", "scenario"))
        self.validator = jsonschema.Draft7Validator(self.schema)

    def agree(self, cluster, is_valid):
        scenario = {"version": 2, "duration": "1s", "cluster": cluster}
        self.assertEqual(self.validator.is_valid(scenario), is_valid, cluster)
        (self.folder / "x.yaml").write_text(json.dumps(scenario))
        self.muster(0 if is_valid else 65, "lint", "x.yaml")

    def test_every_example_is_valid(self):
        jsonschema.Draft7Validator.check_schema(self.schema)
        texts = [(path, path.read_text()) for path in ROOT.glob("examples/**/*.yaml")
                 if "node_modules" not in path.parts]
        for page in [ROOT / "README.md", *ROOT.glob("docs/guide/*"), *ROOT.glob("docs/how-to/*"),
                     *ROOT.glob("docs/reference/*"), ROOT / "docs/troubleshooting.md",
                     ROOT / "docs/musterd/simulated-members.md"]:
            texts += [(page, text)
                      for text in re.findall(r"(?s)```yaml\n(.*?)```", page.read_text())]
        scenarios = [(path, text) for path, text in texts
                     if re.search(r"(?m)^(duration|cluster|timeline|expect|fuzz):|\.inc\.", text)]
        self.assertGreater(len(scenarios), 90)
        self.assertEqual([f"{path}: {error.message}" for path, text in scenarios
                          for error in self.validator.iter_errors(yaml.load(text, Loader))], [])

    @pytest.mark.ci
    def test_schema_and_loader_reject_the_same_typos(self):
        for keys in VALID + TYPOS:
            for cluster in clusters(keys):
                self.agree(cluster, keys in VALID)

    def test_a_seed_of_64_bits_is_valid(self):
        self.validator.validate({"version": 2, "duration": "9s",
                                 "schedule": [{"at": "1s", "seed": 2 ** 64 - 1}]})

    def test_groups_have_keys_of_their_own(self):
        for keys, is_valid in (({"nodes": 2}, True), ({"nodes": ["a"]}, True),
                               ({"aliases": ["a", {"all": "b"}]}, True), ({"tcp": "ideal"}, False),
                               ({"aliases": [{"al": "b"}]}, False), ({"nodes": 0}, False)):
            self.agree({"process": "command", "groups": {"db": {"run": ["x"], **keys}}}, is_valid)

    def test_a_script_takes_any_key_but_checks_ours(self):
        for config, is_valid in ({"ttl": "1s", "run": 1}, True), ({"memory_kib": 1}, False):
            self.agree({"process": "lua", "script": "sleep(1)", "config": config}, is_valid)

    def test_a_program_is_recognized_if_an_included_file_names_the_process(self):
        for config, is_valid in ({"env": {"A": 1}}, True), ({"env": {}, "rn": []}, False):
            self.assertEqual(self.validator.is_valid({"cluster": {"config": config}}), is_valid)

    def test_the_reference_has_every_key(self):
        page = self.muster(0, "schema", "--markdown", "scenario")
        keys = self.schema["definitions"]["command"]["properties"]
        for key in [*keys, *keys["ready"]["properties"], "volume", "lua_steps"]:
            self.assertIn(f"\n| `{key}` | ", page)
