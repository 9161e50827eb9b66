# SPDX-License-Identifier: Apache-2.0
"""The recipes of docs/testing/ci.md on a real program. tools/test-dependents also installs."""
import pathlib
import re
import shutil
import unittest

import pytest

from supervised import HERE
from unprivileged import Unprivileged, files_in, page

pytestmark = pytest.mark.ci

PROGRAM = 'perl', '-e', '$| = 1; print "began ", [], "\\n"; sleep shift'  # prints an address


class Recipes(Unprivileged):
    def follow_recipe(self, path):
        name, recipe = pathlib.Path(path).name, files_in(page('ci.md'))[path]
        (self.work / name).write_text(re.sub(r'(apt-get |git |/tmp/muster/).*', 'cd .', recipe))
        shutil.copy(HERE / '../install/run-ci-recipe', self.bin)
        (self.work / 'scenarios').mkdir()
        self.scenario(*PROGRAM, '99', name='scenarios/good.yaml')
        self.assertIn('1 passed', self.sh(f'run-ci-recipe {name} kept'))
        self.scenario(*PROGRAM, '1', name='scenarios/bad.yaml')
        self.sh(f'run-ci-recipe {name} kept', 1)
        self.sh('grep "<failure" kept/junit.xml && test -s kept/report.html')
        self.assertIn('identical', self.sh('muster replay kept/bad-1.jsonl'))

    def test_github(self):
        self.follow_recipe('.github/workflows/scenarios.yml')

    def test_gitlab(self):
        self.follow_recipe('.gitlab-ci.yml')

    def test_jenkins(self):
        self.follow_recipe('Jenkinsfile')


if __name__ == '__main__':
    unittest.main()
