# SPDX-License-Identifier: Apache-2.0
"""Check the manual's commands, links and tables against the program and the source tree."""

import glob
import os
import re
import shutil
import subprocess
import tempfile
import unittest

import pytest

from common import PROGRAMS, Case

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))


def read(*path):
    with open(os.path.join(ROOT, *path), encoding="utf-8") as file:
        return file.read()


class Guarantees(unittest.TestCase):
    def setUp(self):
        page = read("docs/musterd/astraguard-migration.md")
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

    def test_every_lease_rule_has_a_scenario_and_a_known_bug(self):
        rules = re.findall(r"\*\*(R\d+)\*\*", read("docs/internals/lease-protocol.md"))
        self.assertEqual(rules, [f"R{n}" for n in range(1, 22)])
        patches = glob.glob(os.path.join(ROOT, "tests", "known-bugs", "*.patch"))
        for key, paths in (("(?:defends|description)", self.scenarios.values()),
                           ("# rule", patches)):
            lines = re.findall(f"^{key}: .*", "".join(map(read, paths)), re.M)
            self.assertEqual(set(re.findall(r"\bR\d+\b", " ".join(lines))), set(rules), key)


def output_pattern(shown):
    """`…` matches any text within a line or, on a line of its own, any number of lines."""
    return "".join(r"(?:.*\n)*" if line == "…"
                   else ".*".join(map(re.escape, line.split("…"))) + "\n"
                   for line in shown.splitlines())


class Transcripts(unittest.TestCase):
    def follow(self, page, directories=("examples", "scenarios"), prelude=""):
        """Run the page's `console` blocks in one shell, in a stand-in for a built checkout."""
        blocks = "".join(re.findall(r"^```console\n(.*?)^```", read(page), re.M | re.S))
        steps = [step.split("\n", 1) for step in re.split(r"^\$ ", blocks, flags=re.M)[1:]]
        self.assertTrue(steps)
        # A NUL ends each command's output. The exit status is preserved for `echo $?`.
        script = "".join(f"{command}\n(s=$?; printf '\\0'; exit $s)\n" for command, _ in steps)
        with tempfile.TemporaryDirectory() as checkout:
            for name in directories:
                shutil.copytree(os.path.join(ROOT, name), os.path.join(checkout, name))
            tools = os.path.join(checkout, "build", "tools")
            os.mkdir(os.path.dirname(tools))
            os.symlink(os.path.dirname(PROGRAMS["muster"]), tools)
            os.symlink(os.path.join(ROOT, "tools"), os.path.join(checkout, "tools"))
            # Only the guides may assume that muster is already on the PATH.
            path = f"{tools}:{os.defpath}" if page.startswith("docs/") else os.defpath
            done = subprocess.run(["sh", "-c", prelude + script], cwd=checkout, encoding="utf-8",
                                  env={**os.environ, "PATH": path, "LC_ALL": "C.UTF-8"},
                                  check=False,
                                  stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=300)
        outputs = done.stdout.split("\0")[:-1]
        self.assertEqual(len(outputs), len(steps), done.stdout)
        for (command, shown), output in zip(steps, outputs):
            self.assertTrue(re.fullmatch(output_pattern(shown), output),
                            f"{page}: $ {command}\nthe page shows:\n{shown}it prints:\n{output}")

    @pytest.mark.ci
    @pytest.mark.needs("musterd", "muster-native")
    @pytest.mark.uninstrumented("b_sanitize", "b_coverage")
    @pytest.mark.skipif(not shutil.which("gcovr"), reason="needs gcovr")
    def test_readme(self):
        path = re.search(r"^export PATH=.*\n", read("README.md"), re.M)[0]
        with tempfile.TemporaryDirectory() as temporary:
            self.follow("README.md", prelude=f"{path}export TMPDIR='{temporary}'\n")

    def test_readme_shows_the_example_file(self):
        self.assertIn(read("examples/three-faults.yaml").split("\n", 1)[1], read("README.md"))

    @pytest.mark.ci
    def test_tutorial(self):
        self.follow("docs/tutorial.md", directories=())

    def test_comparing_settings(self):
        self.follow("docs/testing/comparing-settings.md")

    @pytest.mark.ci
    def test_model_checking(self):
        self.follow("docs/testing/model-checking.md")

    @pytest.mark.ci
    def test_lua_guide(self):
        self.follow("docs/testing/lua-models.md")

    def test_tutorial_shows_the_example_files(self):
        page = read("docs/tutorial.md")
        self.assertIn(read("examples/tutorial/shop.yaml"), page)
        self.assertIn(re.search(r"^```python\n(.*?)^```", page, re.M | re.S)[1],
                      read("examples/tutorial/shop.py"))


class YamlExamples(Case):
    def lint(self, page, first, head=""):
        """The page's first example, saved as `first`, is valid, alone and beneath each other."""
        base, *others = re.findall(r"^```yaml\n(.*?)^```", read(page), re.M | re.S)
        self.write(first, base)
        self.assertTrue(others)
        for text in ["", *others]:
            include = "" if text.startswith("include:") else f"include: {first}\n"
            self.write("example.yaml", head + include + text)
            done = subprocess.run([PROGRAMS["muster"], "lint", "example.yaml"], cwd=self.dir,
                                  capture_output=True, text=True, check=False)
            self.assertEqual(done.returncode, 0, text + done.stdout + done.stderr)

    def test_scenarios(self):
        self.lint("docs/testing/scenarios.md", "failover.yaml")

    def test_recovery(self):
        self.lint("docs/musterd/recovery.md", "member.yaml", "node: n1\n")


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
        self.assertIn(("docs/monitoring/alerts.yaml", "docs/monitoring.md", "musternoleader"),
                      references)
        self.assert_resolve(references)

    def test_the_index_lists_every_page(self):
        listed = {"docs/README.md"} | {path for path, _ in links("docs/README.md")}
        self.assertEqual({page for page in self.pages if page.startswith("docs/")} - listed, set())


class ReferencePages(unittest.TestCase):
    def test_they_are_what_the_program_prints(self):
        programs = os.path.dirname(PROGRAMS["muster"])
        for page in ("config-keys", "scenario-keys", "properties", "cli"):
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
        self.assertIn(done.stdout, read("docs/testing/lua-models.md"))
