# SPDX-License-Identifier: Apache-2.0
"""The released versions and their files."""
import gzip
import shutil
import subprocess
from pathlib import Path

import pytest

from build_directory import ROOT

RELEASED = ROOT / 'tests/released'
# The commit of each version, oldest first.
RELEASES = dict(line.split() for line in (RELEASED / 'releases.txt').read_text().splitlines())
LAST_RELEASE = list(RELEASES)[-1]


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


def unpack(release: str, target: Path) -> Path:
    """Copies a release's stored files into the target, decompresses them, and returns it."""
    shutil.copytree(RELEASED / release, target, dirs_exist_ok=True)
    for packed in list(target.rglob('*.gz')):
        packed.with_suffix('').write_bytes(gzip.decompress(packed.read_bytes()))
        packed.unlink()
    return target


def assert_replays_or_names_release(program: str | Path, trace: str | Path, release: str) -> None:
    """`program replay` finds a trace identical, or fails and names the release that recorded it."""
    done = subprocess.run([program, 'replay', trace], text=True, capture_output=True)
    expected = 'identical' if done.returncode == 0 else f'with muster {release}, which recorded it'
    assert done.returncode in (0, 3, 65) and expected in done.stdout, done
