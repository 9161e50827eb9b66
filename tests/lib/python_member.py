# SPDX-License-Identifier: Apache-2.0
"""Install the module musterd as a user gets it: from a wheel, with pip, outside the checkout."""
import subprocess
import sys
from pathlib import Path

from build_directory import BUILD, ROOT, built

PACK = '''
import sys
from language_packages import *
from portable_programs import link_member_library
build, out, guard, bundles = map(Path, sys.argv[1:])
libraries = build.glob("packaging/libmusterd.so.*[0-9]")
if bundles.name == "True":
    link_member_library(build, out / "lib")
    libraries = out.glob("lib/*")
print(write_wheel(out, [guard], list(libraries), {}, ["any"]))'''


def install_module(top: Path, python: str = sys.executable, bundles: bool = False) -> Path:
    """Make the virtual environment top/venv, and return its Python. bundles: the wheel brings all
    libraries along, like that of a release."""
    built('tools/muster-guard')
    wheel = subprocess.check_output(
        [sys.executable, '-B', '-c', PACK, BUILD, top, BUILD / 'tools/muster-guard', str(bundles)],
        cwd=ROOT / 'packaging/release', text=True).strip()
    subprocess.run([python, '-m', 'venv', '--without-pip', top / 'venv'], check=True)
    subprocess.run([sys.executable, '-m', 'pip', '--python', top / 'venv/bin/python', 'install',
                    '--quiet', '--no-index', wheel], check=True)
    return top / 'venv/bin/python'
