# SPDX-License-Identifier: Apache-2.0
"""Finds the scenarios of this directory, and puts the programs that they run on a PATH."""
import os
import shutil
from pathlib import Path

SUITE = Path(__file__).resolve().parent
ROOT = SUITE.parents[2]
DAEMON = ('musterd', 'muster-guard', 'muster-fence', 'musterctl')


def scenarios(directory: Path, has_release: bool) -> list[Path]:
    return [path for path in sorted(directory.glob('*.yaml'))
            if not path.name.endswith('.inc.yaml')
            if has_release or path.stem != 'from-release']


def is_vanished_caller(finding: dict[str, str]) -> bool:
    """Whether this is the documented limit of cases/once-caller-vanishes.yaml."""
    return finding['text'].endswith('was granted to a caller without power')


def install(directory: Path, build: Path, release: Path | None = None) -> None:
    """Copies the programs of two build directories, so that rebuilding them changes no run."""
    directory.mkdir(parents=True)
    for name in DAEMON:
        shutil.copy(build / 'tools' / name, directory)
    if release:
        (directory / 'release').mkdir()
        for name in ('musterd', 'muster-guard'):
            shutil.copy(release / 'tools' / name, directory / 'release')
        (directory / 'musterd-released').symlink_to('release/musterd')
    # Debian's redis-tools contains the server under this name.
    server = shutil.which('redis-server') or shutil.which('redis-check-rdb')
    if server:
        (directory / 'redis-server').symlink_to(server)


def environment(directory: Path) -> dict[str, str]:
    return {**os.environ, 'PATH': f'{directory.resolve()}:/usr/local/bin:/usr/bin:/bin'}
