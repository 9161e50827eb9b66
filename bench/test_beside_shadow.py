# SPDX-License-Identifier: Apache-2.0
"""The comparison with Shadow gives a figure only if both sides did all the work."""
import subprocess
import sys

import pytest

from build_directory import ROOT

# Stands in for both programs. Shadow's flag, its use of standard error and the names of its files
# are those of version 3.3.0 (src/main/shadow.rs and src/main/host/process.rs).
STAND_IN = '''#!{python} -S
import json, os, sys
def output(node):
    return "" if node in ("db", {late!r}) else "finished\\n"
if sys.argv[1] == "--show-build-info":
    print("Shadow 3.3.0\\nShadow was built with PROFILE={profile}, OPT_LEVEL=3", file=sys.stderr)
elif sys.argv[1] == "logs":
    for group in json.load(open("m.yaml"))["cluster"]["groups"].values():
        node = group["nodes"][0]
        print(f"   27.104 s  {{node:4}} | {{output(node).strip()}}")
elif sys.argv[1] == "s.yaml":
    for host in json.load(open("s.yaml"))["hosts"]:
        os.makedirs(f"shadow.data/hosts/{{host}}")
        with open(f"shadow.data/hosts/{{host}}/python3.1000.stdout", "w") as file:
            file.write(output(host))
while sum(os.times()[:2]) < 0.03:  # a ratio needs a time above 0
    pass
'''


def compare(directory, late_side=None, profile='release'):
    for side in 'muster', 'Shadow':
        (directory / side).write_text(STAND_IN.format(
            python=sys.executable, late='w1x' if side == late_side else None, profile=profile))
        (directory / side).chmod(0o755)
    return subprocess.run([ROOT / 'bench/beside-shadow', './muster', './Shadow', '--only',
                           '20 Python', '--repeat', '1'], cwd=directory, text=True,
                          capture_output=True)


@pytest.mark.parametrize('profile', ['release', 'debug'])
def test_the_build_of_shadow_is_printed(tmp_path, profile):
    done = compare(tmp_path, profile=profile)
    assert done.returncode == 0 and f'PROFILE={profile}' in done.stdout
    assert '| 20 Python clients' in done.stdout
    assert ('warning' in done.stderr) == (profile == 'debug')


@pytest.mark.parametrize('side', ['muster', 'Shadow'])
def test_one_unfinished_client_gives_no_figure(tmp_path, side):
    done = compare(tmp_path, side)
    assert done.returncode == 1 and '|' not in done.stdout
    assert f"under {side}, 1 of 20 nodes did not print 'finished': w1x" in done.stderr
