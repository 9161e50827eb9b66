# SPDX-License-Identifier: Apache-2.0
"""What has changed since the last release, and which planted bugs lie in those files.

No branch or remote is consulted, so a commit has the same changes in every full clone.
"""
import re
import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# The Meson tests that plant changed bugs: the directory of their patches, and how many they take.
BUG_STEPS = {'changed-known-bugs': ('tests/known-bugs', 15),
             'changed-framework-bugs': ('tests/known-bugs/framework', 1)}


def git(*arguments: str) -> str:
    """Empty without Git, outside a clone, or after an error."""
    try:
        done = subprocess.run(['git', *arguments], cwd=ROOT, text=True, capture_output=True)
    except FileNotFoundError:
        return ''
    return done.stdout if done.returncode == 0 else ''


def uncommitted() -> list[str]:
    return sorted((git('ls-files', '--others', '--exclude-standard') +
                   git('diff', '--no-renames', '--name-only', 'HEAD')).splitlines())


def changes() -> list[list[str]]:
    """The files of each change: the uncommitted edits, and then the commits from the latest back.
    A shallow clone that lacks the last release gives all the commits that it has."""
    release = (ROOT / 'tests/released/releases.txt').read_text().split()[-1]
    commits = f'{release}..' if git('rev-parse', f'{release}^{{commit}}') else 'HEAD'
    log = git('log', '--topo-order', '--no-renames', '--name-only', '--format=%x00', commits)
    return [files for files in (uncommitted(), *map(str.split, log.split('\0'))) if files]


def changed_bugs(directory: str, history: list[list[str]]) -> dict[str, int]:
    """The bugs whose patches or patched files have changed, the latest first, each with the index
    of its change in `history`."""
    ages = {path: age for age, files in reversed(list(enumerate(history))) for path in files}
    found = []
    for patch in (ROOT / directory).glob('*.patch'):
        files = {f'{directory}/{patch.name}',
                 *re.findall(r'^\+\+\+ b/(\S+)', patch.read_text(), re.M)}
        if changed := files & ages.keys():
            found.append((min(ages[path] for path in changed), patch.stem))
    return {name: age for age, name in sorted(found)}


def bugs_to_plant(step: str) -> list[str]:
    directory, most = BUG_STEPS[step]
    return list(changed_bugs(directory, changes()))[:most]
