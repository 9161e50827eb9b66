# SPDX-License-Identifier: Apache-2.0
"""The command for the README's figures measures what the results page says, or fails."""
import re
import subprocess

from build_directory import ROOT


def headline(build, run_status, *parts):
    muster = build / 'tools/muster'
    muster.parent.mkdir()
    muster.write_text(f'#!/bin/sh\n[ "$1" = --version ] || exit {run_status}\n')
    muster.chmod(0o755)
    return subprocess.run([ROOT / 'bench/headline', build, *parts], text=True,
                          capture_output=True)


def test_the_results_have_each_timed_command(tmp_path):
    commands = re.findall(r'`.*`', headline(tmp_path, 0, 'speed').stdout)
    results = (ROOT / 'docs/results.md').read_text()
    assert commands and all(command in results for command in commands)


def test_a_failed_run_gives_no_figure(tmp_path):
    done = headline(tmp_path, 1, 'speed')
    assert done.returncode == 2 and '`' not in done.stdout


def test_an_unknown_part_is_refused_before_any_work(tmp_path):
    done = headline(tmp_path, 0, 'speed', 'sped')
    assert done.returncode == 64 and not done.stdout and "'sped'" in done.stderr
