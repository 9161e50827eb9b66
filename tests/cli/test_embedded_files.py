# SPDX-License-Identifier: Apache-2.0
"""The manual and the examples inside the program, and the messages that cite them."""

import os
import pathlib
import re

from common import Case

ROOT = pathlib.Path(__file__).resolve().parents[2]


class Embedded(Case):
    def muster(self, *words, code=0):
        done = self.run_(*words, code=code, program="muster")
        return done.stderr if code else done.stdout

    def test_tutorial_is_written_as_in_the_checkout(self):
        self.muster("new", "--example", "tutorial")
        self.assertEqual(os.listdir(self.path("examples")), ["tutorial"])
        for name in ("payments.py", "shop.py", "shop.yaml"):
            path = f"examples/tutorial/{name}"
            self.assertEqual(self.read(path), (ROOT / path).read_text())

    def test_example_comes_with_what_it_includes(self):
        self.muster("new", "--example", "examples/transactions/", "a/é b")
        self.assertEqual(os.listdir(self.path("a/é b/servers")), ["postgres.inc.yaml"])
        self.assertTrue(os.access(self.path("a/é b/transactions/galera.sh"), os.X_OK))
        self.assertFalse(os.access(self.path("a/é b/transactions/postgres.yaml"), os.X_OK))
        self.assertIn("unchanged a/é b/servers/postgres.inc.yaml",
                      self.muster("new", "--example", "servers", "a/é b"))

    def test_edited_file_prevents_all_writing(self):
        text = (ROOT / "examples/tutorial/shop.py").read_text() + "# mine\n"
        self.write("tutorial/shop.py", text)
        self.assertIn("differs", self.muster("new", "--example", "tutorial", ".", code=74))
        self.assertEqual(os.listdir(self.path("tutorial")), ["shop.py"])
        self.assertEqual(self.read("tutorial/shop.py"), text)

    def test_bad_requests_are_refused(self):
        for name in ("tutor", "", "/", "../docs"):
            self.assertIn("\n  tutorial\n", self.muster("new", "--example", name, code=64))
        for more in (["-"], [""], ["--", "sh"], ["--compose", "x"], ["--example", "lock"]):
            self.assertIn("--example", self.muster("new", "--example", "lock", *more, code=64))
        self.assertIn("Not a dir", self.muster("new", "--example", "lock", "calm.yaml", code=74))
        self.assertIn("only the program", self.run_("new", "--example", "lock", code=64).stderr)
        self.assertIn("did you mean 'tutorial'", self.muster("docs", "tutoral", code=64))
        self.assertIn("--example examples/lock", self.muster("docs", "../examples/lock", code=64))
        self.assertFalse(os.path.exists(self.path("examples")))

    def test_every_page_has_its_own_name(self):
        names = [line.split()[0] for line in self.muster("docs").splitlines()]
        self.assertIn("CHANGELOG", names)
        self.assertCountEqual(names, set(names))
        pages = {page.stem for page in ROOT.glob("docs/**/*.md")}
        for_contributors = {"architecture"} | {page.stem for page in ROOT.glob("docs/internals/*")}
        self.assertEqual(pages - set(names), for_contributors)

    def test_page_is_found_by_name_path_or_link(self):
        for name in ("tutorial", "docs/guide/tutorial.md", "../tutorial.md#next-steps"):
            self.assertEqual(self.muster("docs", name),
                             (ROOT / "docs/guide/tutorial.md").read_text())

    def found(self, *words):
        return re.findall(r"(?m)^([\w-]+)  ", self.muster("docs", *words))

    def test_search_puts_the_page_about_a_word_first(self):
        self.assertEqual(self.found("fsync")[:2], ["crash-recovery", "run-your-service"])
        self.assertEqual(self.found("PARTITION")[0], "inject-faults")
        self.assertIn("health", self.found("--search", "health")[:2])

    def test_search_needs_every_word(self):
        self.assertLess(set(self.found("fsync", "rename")), set(self.found("fsync")))
        self.assertIn("try fewer", self.muster("docs", "fsync", "xyzzy", code=64))
        self.assertIn("no page mentions", self.muster("docs", "artition", code=64))
        self.assertIn("empty", self.muster("docs", "", code=64))
        self.assertIn("expected a word", self.muster("docs", "--search", code=64))

    def test_quoted_words_find_the_same_pages_and_their_phrase_first(self):
        self.assertCountEqual(self.found("fsync directory"), self.found("fsync", "directory"))
        self.assertEqual(self.found("erased all disks")[0], "final-checks")
        self.assertIn("empty", self.muster("docs", " ", code=64))

    def test_excerpts_are_short_and_valid_text(self):
        for word in "─", "…", "the":
            for excerpt in re.findall(r"(?m)^    .*", self.muster("docs", word)):
                self.assertIn(word, excerpt.lower())
                self.assertLessEqual(len(excerpt), 80)

    def test_messages_cite_only_what_the_program_has(self):
        text = ""
        for top in ("config", "core", "live", "reports", "sim", "tools", "trace"):
            for path in (ROOT / top).rglob("*.[ch]"):
                source = re.sub(r'"[\s\\]*\n\s*"|#include.*', "", path.read_text())
                text += "\n".join(re.findall(r'/\*.*?\*/|("(?:[^"\\\n]|\\.)*")', source, re.S))
        text = re.sub(r"'[^']*' in muster's source tree", "", text)  # this says where it is
        self.assertEqual(re.findall(r"(?<![\w/])(?:docs|examples|tools|tests)/\w\S+", text), [])
        pages = set(re.findall(r"muster docs ([a-z][\w-]+)", text))
        self.assertIn("lua-models", pages)
        for page in pages:
            self.assertNotIn("prints one of these pages", self.muster("docs", page))
        for example in re.findall(r"muster new --example ([a-z][\w./-]+)", text):
            self.muster("new", "--example", example)
