# SPDX-License-Identifier: Apache-2.0
"""The build works for 32-bit x86. Debian has only libc for `-m32`, so little can be linked."""
import json
import platform
import shlex
import subprocess
from pathlib import Path

import pytest

from build_directory import ROOT

pytestmark = [pytest.mark.release, pytest.mark.skipif(
    platform.machine() != 'x86_64', reason='not applicable: -m32 needs x86-64')]

# The kernel's headers serve both sizes, but only gcc-multilib links them into /usr/include.
FLAGS = ['-m32', '-idirafter', '/usr/include/x86_64-linux-gnu']
CROSS_FILE = """
[binaries]
c = %s
ar = 'ar'
pkgconfig = 'pkg-config'
[host_machine]
system = 'linux'
cpu_family = 'x86'
cpu = 'i686'
endian = 'little'
"""
# Only Debian's gcc has a 32-bit libgcc, and clang can link with it.
CLANG = ['clang-22', '--no-default-config']
UNIT_TESTS = ['flat', 'layout', 'lease', 'ledger', 'node', 'random', 'text']


def configure(build, *compiler):
    """The names of the default targets."""
    (build / 'cross.ini').write_text(CROSS_FILE % [*compiler, *FLAGS])
    subprocess.run(['meson', 'setup', build, ROOT, '--cross-file', build / 'cross.ini',
                    '-Dtests=false', '-Dlive=enabled', '-Dwerror=true'], check=True)
    targets = json.loads((build / 'meson-info/intro-targets.json').read_text())
    return {target['name'] for target in targets if target['build_by_default']}


def check_syntax(build, *directories):
    """Of the sources below these directories that the build has, with its flags."""
    prefixes = tuple(f'{ROOT / directory}/' for directory in directories)
    commands = [shlex.split(one['command'])
                for one in json.loads((build / 'compile_commands.json').read_text())
                if str((build / one['file']).resolve()).startswith(prefixes)]
    assert len(commands) > 200
    assert [words[-1] for words in commands
            if subprocess.run([*words[:words.index('-MD')], '-fsyntax-only', words[-1]],
                              cwd=build).returncode != 0] == []


def test_the_daemon_compiles_with_gcc(tmp_path):
    assert {'musterd', 'musterctl'} <= configure(tmp_path, 'gcc')
    check_syntax(tmp_path, 'core', 'config', 'trace', 'live', 'sim', 'reports', 'tools')


def test_the_simulator_compiles_with_clang(tmp_path):
    assert 'muster' in configure(tmp_path, *CLANG)
    check_syntax(tmp_path, 'sim', 'reports', 'tools')


def test_unit_tests_of_the_core_pass(tmp_path):
    configure(tmp_path, *CLANG)  # for its generated header
    subprocess.run([*CLANG, *FLAGS, '-std=c2x', '-D_GNU_SOURCE', f'-I{ROOT}', f'-I{tmp_path}',
                    *ROOT.glob('core/**/*.c'), Path(__file__).with_name('small_cmocka.c'),
                    ROOT / 'tests/lib/unit_test.c', *ROOT.glob('tests/lib/scripted_node*.c'),
                    *(ROOT / f'tests/unit/core/test_{name}.c' for name in UNIT_TESTS),
                    '-o', tmp_path / 'unit_core'], check=True)
    for name in UNIT_TESTS:
        assert 'passed ' in subprocess.check_output([tmp_path / 'unit_core', name], text=True)
