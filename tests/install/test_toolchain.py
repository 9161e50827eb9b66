# SPDX-License-Identifier: Apache-2.0
"""An old toolchain gets one clear error, and the daemon's programs are hardened."""
import os
import shutil
import subprocess

import pytest

from build_directory import ROOT, built, introspect


def run(*words, **environment):
    return subprocess.run(words, env={**os.environ, **environment}, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)


@pytest.fixture
def old_compiler(tmp_path):
    """The build's compiler, which claims to be GCC 15."""
    name, *options = os.environ['CC'].split()
    program = tmp_path / 'cc'
    program.write_text(f'''#!/bin/sh
case $* in
    --version) echo 'cc (GCC) 15.2.0, Free Software Foundation' ;;
    *-dM*) printf '#define __GNUC%s\\n' '__ 15' '_MINOR__ 2' '_PATCHLEVEL__ 0' ;;
    *) exec {shutil.which(name)} {' '.join(options)} "$@" ;;
esac
''')
    program.chmod(0o755)
    return program


def test_meson_refuses_an_old_compiler(old_compiler, tmp_path):
    done = run('meson', 'setup', tmp_path / 'build', ROOT, CC=str(old_compiler))
    assert done.returncode == 1 and done.stdout.count('ERROR') == 1
    assert 'needs GCC 16 or clang 22, but the compiler is gcc 15.2.0' in done.stdout


def test_scripts_say_how_to_get_a_compiler(old_compiler, tmp_path):
    for name in 'dirname', 'flock', 'grep', 'mkdir', 'rm', 'sed', 'uname':
        (tmp_path / name).symlink_to(shutil.which(name))
    done = run(ROOT / 'tools/pytest', CC='', PATH=str(tmp_path),
               MUSTER_TOOLCHAIN=str(tmp_path / 'toolchain'))
    assert done.returncode == 69
    line, = done.stdout.splitlines()
    assert 'needs GCC 16' in line and 'install micromamba' in line


@pytest.mark.needs('musterd')
@pytest.mark.uninstrumented('b_sanitize', 'b_coverage')
@pytest.mark.parametrize('name', ['musterd', 'musterctl', 'muster-fence', 'muster-guard',
                                  'muster-lead'])
def test_the_daemon_is_hardened(name):
    if 'clang' in os.environ['CC']:
        pytest.skip('not applicable: only GCC has -fhardened')
    facts = run('readelf', '-Wld', '--dyn-syms', built(f'tools/{name}')).stdout
    assert 'NOW PIE' in facts and 'GNU_RELRO' in facts and '__stack_chk_fail' in facts
    level, = (option['value'] for option in introspect('buildoptions')
              if option['name'] == 'optimization')
    assert level == '0' or 'printf_chk@' in facts
