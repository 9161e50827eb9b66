# SPDX-License-Identifier: Apache-2.0
"""The recipes of docs/how-to/ci.md on a real program. tools/test-dependents uses a release."""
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
        (self.bin / 'muster').rename(self.bin / 'packed')
        checksum = self.sh('mkdir -p top/bin && ln -s packed top/bin/muster && '
                           'tar -czf archive top/bin/muster && sha256sum archive').split()[0]
        for old, new in (('apt-get .*', 'cd .'), ('/tmp/', './'), ('/usr/local', '..'),
                         ('MUSTER_URL', (self.work / 'archive').as_uri())):
            recipe = re.sub(old, new, recipe)
        shutil.copy(HERE / '../install/run-ci-recipe', self.bin)
        (self.work / name).write_text(recipe.replace('MUSTER_SHA256', '0' * 64))
        self.assertIn('did NOT match', self.sh(f'run-ci-recipe {name} kept', 1))
        self.assertFalse((self.bin / 'muster').exists())
        (self.work / name).write_text(recipe.replace('MUSTER_SHA256', checksum))
        (self.work / 'scenarios').mkdir()
        self.scenario(*PROGRAM, '99', name='scenarios/good.yaml')
        self.assertIn('1 passed', self.sh(f'run-ci-recipe {name} kept'))
        self.scenario(*PROGRAM, '1', name='scenarios/bad.yaml')
        self.sh(f'run-ci-recipe {name} kept', 1)
        self.sh('grep "<failure" kept/junit.xml && test -s kept/report.html')
        self.sh('grep "<coverage " kept/coverage.xml')
        self.assertIn('identical', self.sh('muster replay kept/bad-1.jsonl'))

    def test_github(self):
        self.follow_recipe('.github/workflows/scenarios.yml')

    def test_gitlab(self):
        self.follow_recipe('.gitlab-ci.yml')

    def test_jenkins(self):
        self.follow_recipe('Jenkinsfile')


if __name__ == '__main__':
    unittest.main()
