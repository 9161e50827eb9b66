# SPDX-License-Identifier: Apache-2.0
"""A release refuses a static program that would load the host's NSS modules."""
import runpy
import subprocess

import pytest

from build_directory import ROOT

pytestmark = [pytest.mark.ci, pytest.mark.needs('muster-images')]  # for its libraries


def link(directory, call):
    (directory / 'main.c').write_text(
        f'#include <pwd.h>\n#include <stdio.h>\nint main(void) {{ return !{call}; }}\n')
    subprocess.run(['cc', '-fPIE', '-c', 'main.c'], cwd=directory, check=True)
    (directory / 'build.ninja').write_text(
        'rule link\n  command = cc -o $out $in\nbuild tools/main: link main.o\n')
    module = runpy.run_path(str(ROOT / 'packaging/release/portable_programs.py'))
    return {path.name for path in module['link_static'](directory, 'main', directory)}


def test_only_a_call_of_nss_is_refused(tmp_path):
    assert 'libc.a' in link(tmp_path, 'fgetpwent(stdin)')
    with pytest.raises(SystemExit, match='getpwuid'):
        link(tmp_path, 'getpwuid(0)')
