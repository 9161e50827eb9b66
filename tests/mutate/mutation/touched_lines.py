# SPDX-License-Identifier: Apache-2.0
"""Asks git which lines of core/ are new."""
import re
import shutil
import sys
from pathlib import Path

from .commands import Failure, run, run_checked

# The user's configuration of git must not change the answer.
DIFF = ['git', 'diff', '--no-ext-diff', '--no-textconv', '--no-color', '--no-prefix', '--unified=0',
        '--inter-hunk-context=0', '--find-renames', '--diff-algorithm=myers', '--indent-heuristic']


class NoHistory(Exception):
    """There is no earlier version to compare with. The text says why."""


def is_commit(root: Path, revision: str) -> bool:
    return run(['git', 'rev-parse', '-q', '--verify', f'{revision}^{{commit}}'], root).status == 0


def untracked_sources(root: Path) -> list[str]:
    return run_checked(['git', 'ls-files', '--others', '--exclude-standard', '--', 'core/*.[ch]'],
                       root).splitlines()


def find_base(root: Path, revision: str) -> str:
    """The commit to compare with: the given one; else HEAD if core/ has uncommitted edits; else the
    first parent of HEAD."""
    if not shutil.which('git'):
        raise NoHistory('git is not installed')
    if not (root / '.git').exists() or not is_commit(root, 'HEAD'):
        raise NoHistory('the tree has no git history')
    if revision:
        if not is_commit(root, revision):
            raise Failure(f"git knows no commit '{revision}'")
        return revision
    if untracked_sources(root) or run_checked([*DIFF, 'HEAD', '--', 'core'], root):
        return 'HEAD'
    if not is_commit(root, 'HEAD^'):
        raise NoHistory('HEAD has no parent here; a shallow clone needs a depth of 2')
    return 'HEAD^'


def touched_lines(root: Path, base: str) -> dict[str, list[range]]:
    """By file, the lines of the working tree that were added or edited since the commit."""
    touched = {path: [range(1, sys.maxsize)] for path in untracked_sources(root)}
    path = ''
    for line in run_checked([*DIFF, base, '--', 'core'], root).splitlines():
        if line.startswith('+++ core/'):
            path = line[4:]
        elif hunk := re.match(r'@@ \S+ \+(\d+)(?:,(\d+))? @@', line):
            first, count = int(hunk[1]), int(hunk[2] or 1)
            if count > 0:
                touched.setdefault(path, []).append(range(first, first + count))
    return touched
