# SPDX-License-Identifier: Apache-2.0
"""Check the manual's links and tables against the program and the source tree."""

import glob
import os
import re
import subprocess
import unittest

import pytest

from common import PROGRAMS, Case

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))


def read(*path):
    with open(os.path.join(ROOT, *path), encoding="utf-8") as file:
        return file.read()


class Guarantees(unittest.TestCase):
    def setUp(self):
        page = read("tests/known-bugs/README.md")
        tables = re.findall(r"Scenarios \| Known bugs \|\n((?:\|.*\n)+)", page)
        rows = [line.strip("| ").split(" | ") for table in tables for line in table.splitlines()]
        self.rows = [row for row in rows if "`" in "".join(row)]
        self.scenarios = {os.path.basename(path)[:-len(".yaml")]: path for path in glob.glob(
            os.path.join(ROOT, "scenarios", "**", "*.yaml"), recursive=True)}

    def names(self, row, column):
        text = row[column] if column < len(row) else ""
        return [name for name in re.findall(r"`([^`]+)`", text) if "/" not in name]

    def test_the_named_scenarios_and_known_bugs_exist(self):
        self.assertGreater(len(self.rows), 10)
        for row in self.rows:
            for name in self.names(row, 1):
                self.assertIn(name, self.scenarios)
            for name in self.names(row, 2):
                self.assertIn("# bug: ", read("tests", "known-bugs", f"{name}.patch"))

    def test_every_safety_guarantee_names_properties_that_catch_a_known_bug(self):
        section = read("docs/musterd/guarantees.md").split("## Safety\n")[1].split("\n## ")[0]
        guarantees = re.findall(r"^- .*(?:\n  .*)*", section, re.M)
        self.assertGreater(len(guarantees), 10)
        header = read("sim/musterd/check/check.h").split("MUSTER_LIVENESS_PROPERTIES")[0]
        patches = "".join(map(read, glob.glob(os.path.join(ROOT, "tests/known-bugs/*.patch"))))
        proven = re.findall(r"\w+", " ".join(re.findall(r"^# property: (.*)", patches, re.M)))
        for guarantee in guarantees:
            names = re.findall(r"`(\w+)`", guarantee.partition("Checked by ")[2])
            self.assertTrue(names, f"end this with 'Checked by `PROPERTY`.':\n{guarantee}")
            for name in names:
                self.assertTrue(f"X({name})" in header, f"{name} is not a safety property")
                self.assertTrue(name in proven, f"no patch in tests/known-bugs names {name}")

    def test_every_lease_rule_has_a_scenario_and_a_known_bug(self):
        rules = re.findall(r"\*\*(R\d+)\*\*", read("docs/internals/lease-protocol.md"))
        self.assertEqual(rules, [f"R{n}" for n in range(1, 25)])
        patches = glob.glob(os.path.join(ROOT, "tests", "known-bugs", "*.patch"))
        for key, paths in (("(?:defends|description)", self.scenarios.values()),
                           ("# rule", patches)):
            lines = re.findall(f"^{key}: .*", "".join(map(read, paths)), re.M)
            self.assertEqual(set(re.findall(r"\bR\d+\b", " ".join(lines))), set(rules), key)


class YamlExamples(Case):
    def lint(self, pages, first, head=""):
        """The pages' first example, saved as `first`, is valid, alone and beneath each other."""
        base, *others = re.findall(r"^```yaml\n(.*?)^```", "".join(map(read, pages)), re.M | re.S)
        self.write(first, base)
        self.assertTrue(others)
        for text in ["", *others]:
            include = "" if text.startswith("include:") else f"include: {first}\n"
            self.write("example.yaml", head + include + text)
            done = subprocess.run([PROGRAMS["muster"], "lint", "example.yaml"], cwd=self.dir,
                                  capture_output=True, text=True, check=False)
            self.assertEqual(done.returncode, 0, text + done.stdout + done.stderr)

    def test_scenarios(self):
        self.lint(["docs/reference/scenarios.md"], "failover.yaml")

    def test_recovery(self):
        self.lint(["docs/musterd/recovery.md", "docs/musterd/anomalies.md"], "member.yaml",
                  "node: n1\n")


def source_files():
    for directory, children, names in os.walk(ROOT):
        children[:] = [name for name in children
                       if not re.match(r"build|node_modules|__pycache__|\.(?!ci$)", name)
                       and not os.path.isdir(os.path.join(directory, name, "meson-private"))]
        yield from (os.path.relpath(os.path.join(directory, name), ROOT) for name in names)


def prose(page):
    return re.sub(r"^ *```.*?^ *```", "", read(page), flags=re.M | re.S)


def anchors(page):
    """The anchors that GitHub generates for a page's headings."""
    slugs = [re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")
             for heading in re.findall(r"^#+ (.*)", prose(page), re.M)]
    return set(slugs) | {f"{slug}-{n}" for slug in slugs for n in range(1, slugs.count(slug))}


def links(page):
    """A page's local links, as (path from the root, anchor)."""
    for target in re.findall(r"\]\(([^):\s]+)\)", re.sub(r"`[^`\n]*`", "", prose(page))):
        path, _, anchor = target.partition("#")
        yield os.path.normpath(os.path.join(os.path.dirname(page), path)) if path else page, anchor


class Links(unittest.TestCase):
    def setUp(self):
        self.pages = [name for name in source_files() if name.endswith(".md")]

    def assert_resolve(self, references):
        self.assertTrue(references)
        broken = [f"{source}: {path}#{anchor}" for source, path, anchor in references
                  if not os.path.exists(os.path.join(ROOT, path))
                  or (anchor and anchor not in anchors(path))]
        if broken:
            self.fail("broken links:\n" + "\n".join(broken))

    def test_links_in_pages(self):
        self.assert_resolve([(page, *link) for page in self.pages for link in links(page)])

    def test_paths_in_sources_and_alert_rules(self):
        references = []
        for name in source_files():
            if name == "tests/style/selftest":  # builds imaginary trees
                continue
            with open(os.path.join(ROOT, name), encoding="utf-8", errors="replace") as file:
                found = re.findall(r"(docs/[\w/-]+\.(?:md|yaml|json|png))(?:#([\w-]+))?",
                                   re.sub(r"https?://\S+", "", file.read()))
            references += [(name, *link) for link in found]
        self.assertIn(("docs/monitoring/alerts.yaml", "docs/musterd/musterctl.md",
                       "musternoleader"),
                      references)
        self.assert_resolve(references)

    def test_the_index_lists_every_page(self):
        listed = {"docs/README.md"} | {path for path, _ in links("docs/README.md")}
        self.assertEqual({page for page in self.pages if page.startswith("docs/")} - listed, set())


class Troubleshooting(unittest.TestCase):
    def test_it_has_every_reason_of_a_failure(self):
        reasons = re.findall(r'X\(\w+, "(\w+)"', read("trace/reasons.h"))
        page = read("docs/troubleshooting.md")
        self.assertIn("lost_items", reasons)
        self.assertEqual([reason for reason in reasons if f"`{reason}`" not in page], [])


class Figures(unittest.TestCase):
    def test_they_name_releases_and_not_builds(self):
        """A commit that repeats a first try belongs in the READMEs under bench."""
        for page in "README.md", "docs/results.md":
            text = re.sub(r"(?s)https?://\S+|```.*?```", "", read(page))
            builds = re.findall(r"\b(?=\d*[a-f])(?=[a-f]*\d)[0-9a-f]{7,40}\b|\d-dev\b", text)
            self.assertEqual(builds, [], page)


class ReferencePages(unittest.TestCase):
    def test_they_are_what_the_program_prints(self):
        programs = os.path.dirname(PROGRAMS["muster"])
        for page in ("config-keys", "scenario-keys", "properties", "fault-kinds", "cli"):
            with self.subTest(page):
                if page == "cli" and not os.path.exists(os.path.join(programs, "musterctl")):
                    self.skipTest("the daemon's programs are not built")
                printed = subprocess.check_output(
                    [os.path.join(ROOT, "tools", "reference-pages"), programs, page],
                    encoding="utf-8")
                self.assertEqual(read("docs/reference", f"{page}.md"), printed,
                                 "not current: run tools/reference-pages")


class LockTable(unittest.TestCase):
    @pytest.mark.ci
    def test_it_says_what_the_program_finds(self):
        done = subprocess.run([os.path.join(ROOT, "tools", "lock-table")], text=True, check=True,
                              capture_output=True, env={**os.environ, "MUSTER": PROGRAMS["muster"]})
        self.assertIn(done.stdout, read("docs/how-to/lua-models.md"))
