# SPDX-License-Identifier: Apache-2.0
"""The pages of tools/api-reference, apart from its source listings, show the whole API."""

import html
import pathlib
import re
import subprocess
import tempfile
import unittest

import pytest

pytestmark = [pytest.mark.ci, pytest.mark.xdist_group('api-reference')]

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent
HEADERS = (ROOT / 'packaging/public-headers.txt').read_text().split()
# The license, short headings, where an opaque struct is defined, and a helper for C++ only.
NOT_ABOUT_THE_API = re.compile(r' SPDX.*| -+ \w+( \w+)? -+ | \S+_inside\.h | C\+\+ has no .*')


def letters(text):
    return re.sub(r'[^\w<>@#%&$]', '', text)


def visible(page):
    return letters(html.unescape(re.sub(r'<[^>]*>', '', page)))


class Reference(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        with tempfile.TemporaryDirectory(suffix=' é') as output:
            subprocess.run([ROOT / 'tools/api-reference', output], check=True)
            cls.pages = ''.join(page.read_text(encoding='utf-8')
                                for page in pathlib.Path(output).glob('*.html')
                                if not page.name.endswith('_8h_source.html'))
        cls.entries = re.findall(r'"memtitle">.*?</span>(\w+)(.*?)(?=<h2|</body>)', cls.pages, re.S)

    def test_every_comment_is_shown(self):
        text = visible(self.pages)
        missing = [(header, comment) for header in HEADERS
                   for comment in re.findall(r'/\*(.*?)\*/', (ROOT / header).read_text('utf-8'),
                                             re.S)
                   if not NOT_ABOUT_THE_API.fullmatch(comment)
                   and letters(comment) not in text]
        self.assertEqual(missing, [])

    def test_comments_belong_to_their_declarations(self):
        for name, comment in (('muster_wrap_now', "The member's monotonic clock"),
                              ('usual', 'the default'), ('muster_main', 'Run the command line')):
            self.assertIn(letters(comment),
                          visible(''.join(text for entry, text in self.entries if entry == name)))

    def test_the_manual_names_only_installed_headers(self):
        page = (ROOT / 'docs/reference/installation.md').read_text('utf-8')
        named = re.findall(r'`([\w/]+\.h)`', page)
        self.assertIn('sim/process.h', named)
        self.assertEqual(set(named) - set(HEADERS), set())
