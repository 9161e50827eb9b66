# SPDX-License-Identifier: Apache-2.0
"""Builds the programs in code/, for the tests of failpoints, stacks and coverage."""

import pathlib
import shutil
import subprocess

from test_program_keys import KeysCase

SOURCES = pathlib.Path(__file__).parent / "code"
APP = {"run": ["./app"]}
C = "cc -g journal.c -o app"
LIBRARY = ("cc -g -shared -fPIC -Dmain=serve journal.c -o libjournal.so && "
           "echo 'int serve(int); int main() { return serve(1); }' | "
           "cc -s -xc - -L. -ljournal -Wl,-rpath,. -o app")


def line_of(source, comment):
    """The number of the line that has a comment."""
    lines = (SOURCES / source).read_text().splitlines()
    return next(n for n, text in enumerate(lines, 1) if comment in text.split()[-2:])


class CodeCase(KeysCase):
    def build(self, command):
        if not shutil.which(command.split()[0]):
            self.skipTest(f"needs {command.split()[0]}")
        shutil.copytree(SOURCES, self.folder, dirs_exist_ok=True)
        subprocess.run(command, shell=True, cwd=self.folder, check=True)

    def said(self, code, *words):
        """The output of `muster run`, without its line breaks."""
        return " ".join(self.play(code, *words).split())
