# SPDX-License-Identifier: Apache-2.0
"""Install the build into a temporary directory, for tests that use muster from outside."""

import fcntl
import os
import re
import subprocess
from pathlib import Path

from build_directory import BUILD, introspect


def option(name: str) -> str:
    return next(str(row['value']) for row in introspect('buildoptions') if row['name'] == name)


def has_system_guard() -> bool:
    """Whether a daemon of this build would find a muster-guard that is installed on the machine."""
    return any(Path(directory, 'muster-guard').exists()
               for directory in [*os.get_exec_path(), f'{option("prefix")}/{option("bindir")}'])


def install(work: Path) -> Path:
    """Install and move the files to work/prefix, and return that. Until the test module ends, the
    environment leads the shell, the loader, pkg-config and CMake there."""
    log = BUILD / 'meson-logs/install-log.txt'  # `ninja uninstall` needs that of the user
    with open(BUILD / 'build.ninja', 'rb') as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        before = log.read_bytes() if log.exists() else None
        subprocess.run(['meson', 'install', '-C', str(BUILD), '--no-rebuild', '--quiet',
                        '--destdir', str(work / 'staged')], check=True)
        log.unlink()
        if before is not None:
            log.write_bytes(before)
    prefix = (work / 'staged' / option('prefix').lstrip('/')).rename(work / 'prefix')
    libraries = prefix / option('libdir')
    for package in libraries.glob('pkgconfig/*.pc'):
        package.write_text(re.sub('^prefix=.*', f'prefix={prefix}', package.read_text()))
    os.environ.update(PKG_CONFIG_PATH=str(libraries / 'pkgconfig'), LD_LIBRARY_PATH=str(libraries),
                      CMAKE_PREFIX_PATH=str(prefix), XDG_CACHE_HOME=str(work / 'cache'),
                      PATH=f'{prefix}/bin:{os.environ["PATH"]}')
    return prefix
