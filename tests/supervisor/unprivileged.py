# SPDX-License-Identifier: Apache-2.0
"""Runs $MUSTER as in a default container, and as a user other than root."""
import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

import pytest

from supervised import HERE, INSTRUMENTATION, NOBODY


def page(name):
    return (HERE / '../../docs/how-to' / name).read_text()


def files_in(text):
    """The code blocks whose first line is a comment with a file name."""
    return {name: code for code, name in
            re.findall(r'^```\w+\n((?://|#) (\S+)\n.*?)^```', text, re.M | re.S)}


@pytest.mark.needs('muster-native')
class Unprivileged(unittest.TestCase):
    def setUp(self):
        os.umask(0o022)
        top = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.work, self.bin = top / 'work', top / 'bin'
        for directory in (top, self.work, self.bin):
            directory.mkdir(exist_ok=True)
            directory.chmod(0o777)
        for name in ('MUSTER', 'CONTAINED'):  # the build may be in root's home directory
            shutil.copy(os.environ[name], self.bin)

    def sh(self, command, code=0):
        done = subprocess.run(
            [self.bin / 'contained', 'sh', '-c', command], cwd=self.work, text=True, timeout=900,
            env={'PATH': f'{self.bin}:/usr/bin:/bin', 'HOME': str(self.work.parent),
                 **INSTRUMENTATION},
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
            start_new_session=True, **NOBODY)
        if code is not None:
            self.assertEqual(done.returncode, code, done.stdout)
        return done.stdout

    def scenario(self, *run, name='app.yaml', nodes=1, **keys):
        (self.work / name).write_text(json.dumps({
            'version': 2, 'seeds': 1, 'duration': '8s', **keys,
            'cluster': {'process': 'command', 'nodes': nodes, 'config': {
                'time': 'virtual', 'run': run, 'events': {'began': 'began'}}},
            'expect': [{'event': 'began', 'at_least': 1}]}, default=str))

    def follow(self, heading):
        """Run a section of debuggers.md. Each line that it shows must be in the output."""
        text = page('debuggers.md').split(f'# {heading}\n')[1].split('\n## ')[0]
        steps = re.findall(r'^\$ (.*)\n((?:(?!\$ |```).*\n)*)', text, re.M)
        self.assertTrue(steps)
        for command, shown in steps:
            output = self.sh(command, None if shown else 0)
            for line in shown.splitlines():
                self.assertRegex(output, '(?m)^' + '.*'.join(map(re.escape, line.split('…'))) + '$')
