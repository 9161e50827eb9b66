# SPDX-License-Identifier: Apache-2.0
"""A user's directory, in which a test writes files and runs muster: the fixture `project`."""
import json
import subprocess
import textwrap
from collections.abc import Container
from pathlib import Path
from typing import Any, NamedTuple

from build_directory import built

FAILED = (1, 2)  # the exit codes of a verdict; those from 64 on mean that there is none
TAKE_JOBS = ('run', 'fuzz', 'explore', 'shrink', 'test')


class Result(NamedTuple):
    code: int
    output: str  # stdout and stderr


class Project:
    """Prints what it writes and runs, so that pytest shows how to repeat a failed test."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.program = built('tools/muster')  # or one that links a C state machine
        path.mkdir(parents=True, exist_ok=True)

    def write(self, name: str, content: str | dict[str, Any]) -> Path:
        """Text is dedented. A dict becomes YAML, with a line for each key."""
        if isinstance(content, dict):
            content = ''.join(f'{key}: {json.dumps(value)}\n' for key, value in content.items())
        file = self.path / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(textwrap.dedent(content).lstrip('\n'))
        print(f'$ cat {name}\n{file.read_text()}')
        return file

    def read(self, name: str | Path) -> str:
        return (self.path / name).read_text()

    def glob(self, pattern: str) -> list[Path]:
        return sorted(self.path.glob(pattern))

    def compile(self, source: str, program: str, *flags: str) -> None:
        subprocess.run(['cc', '-g', source, '-o', program, *flags], cwd=self.path, check=True)

    def muster(self, command: str, *words: object) -> Result:
        """Uses one job, unless the words have `--jobs`."""
        jobs = ['--jobs', '1'] if command in TAKE_JOBS and '--jobs' not in words else []
        done = subprocess.run([self.program, command, *jobs, *map(str, words)],
                              cwd=self.path, text=True, timeout=900, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        print('$ muster', command, *words, f'\n{done.stdout}[exit code {done.returncode}]')
        return Result(done.returncode, done.stdout)

    def exits(self, codes: Container[int], command: str, *words: object) -> str:
        """Asserts the exit code, and returns the output."""
        code, output = self.muster(command, *words)
        assert code in codes, f'exit code {code} from {command} {words}'
        return output

    def passes(self, command: str, *words: object) -> str:
        return self.exits((0,), command, *words)

    def fails(self, command: str, *words: object) -> str:
        return self.exits(FAILED, command, *words)
