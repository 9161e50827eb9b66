# SPDX-License-Identifier: Apache-2.0
"""Builds a simulator or a daemon with one policy, against a build directory."""
import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
MAIN = """
#include "sim/process.h"
int main(int argc, char **argv)
{
    return muster_policy_register(&NAME_policy) ? muster_main(argc, argv, REGISTRY) : 1;
}
"""


def build_simulator(build: Path, program: Path, name: str, text: str,
                    registry: str = 'NULL') -> Path:
    """`text` is C that defines NAME_policy. It is saved beside the program, which is returned.
    `registry` is the last argument of muster_main, in C."""
    source = program.with_suffix('.c')
    main = MAIN.replace('NAME', name).replace('REGISTRY', registry)
    source.write_text(text.replace('#include "core/banned.h"', '') + main)
    libraries = subprocess.check_output(
        ['pkg-config', '--libs', 'yaml-0.1', 'lua5.1', 'jansson', 'zlib'], text=True).split()
    subprocess.run(['cc', '-O2', '-g', '-I', ROOT, '-o', program, source,
                    build / 'tools/libmuster.a', *libraries, '-lm'], check=True)
    return program


def build_daemon(build: Path, program: Path, *sources: Path) -> Path:
    """The sources have a `main` that starts the daemon if DAEMON is defined."""
    libraries = subprocess.check_output(
        ['pkg-config', '--libs', 'yaml-0.1', 'libuv', 'hiredis', 'sqlite3', 'jansson', 'openssl',
         'libmicrohttpd', 'libcurl'], text=True).split()
    subprocess.run(['cc', '-DDAEMON', '-I', ROOT, '-o', program, *sources,
                    build / 'tools/libmusterd.a', *libraries, '-lm', '-pthread'], check=True)
    return program
