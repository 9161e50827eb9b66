# SPDX-License-Identifier: Apache-2.0
"""The released versions, their files, and the results that have been corrected since."""
import shutil
import subprocess
import tomllib
from pathlib import Path

import pytest

from build_directory import ROOT

RELEASED = ROOT / 'tests/released'
# The commit of each version, oldest first.
RELEASES = dict(line.split() for line in (RELEASED / 'releases.txt').read_text().splitlines())
CORRECTIONS = tomllib.loads((RELEASED / 'corrections.toml').read_text())


def git_lines(*arguments: str) -> list[str]:
    """Empty without Git, or in a checkout without the history that they name."""
    if not shutil.which('git'):
        return []
    return subprocess.run(['git', '-C', ROOT, *arguments], text=True,
                          capture_output=True).stdout.splitlines()


def files_of(release: str, directory: str) -> list[str]:
    return git_lines('ls-tree', '-r', '--name-only', RELEASES[release], directory)


def extract(release: str, target: Path, *paths: str) -> Path:
    """Returns the target. Skips the test in a checkout without that history."""
    if not files_of(release, 'README.md'):
        pytest.skip(f'not applicable: this checkout lacks the history of {release}')
    archive = subprocess.check_output(['git', '-C', ROOT, 'archive', RELEASES[release], *paths])
    subprocess.run(['tar', '-xC', target], input=archive, check=True)
    return target
