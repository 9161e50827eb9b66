# SPDX-License-Identifier: Apache-2.0
"""The commit at which each step of the long check last passed: tests/last-passed.txt."""
from collections.abc import Iterable

from changed_files import ROOT, git, uncommitted

FILE = 'tests/last-passed.txt'
HEADER = ('# Written by tools/test: the date and the commit at which each step of the long check '
          'last passed.\n')


def tested_commit() -> str:
    """The date and the name of HEAD. Empty if the tree differs from it, except in the record."""
    if set(uncommitted()) - {FILE}:
        return ''
    return git('log', '-1', '--abbrev=12', '--format=%cs %h').strip()


def read() -> dict[str, str]:
    path = ROOT / FILE
    lines = path.read_text().splitlines() if path.exists() else []
    return {step: commit for commit, _, step in (line.rpartition(' ') for line in lines
                                                 if line and not line.startswith('#'))}


def add(commits: dict[str, str]) -> None:
    record = read() | commits
    (ROOT / FILE).write_text(HEADER + ''.join(f'{record[step]} {step}\n'
                                              for step in sorted(record)))


def listing(steps: Iterable[str]) -> list[str]:
    """A line for each step: first those without a record, and then the oldest."""
    record = read()
    return [f'{commit or "no recorded pass":23}  {step}'
            for commit, step in sorted((record.get(step, ''), step) for step in steps)]
