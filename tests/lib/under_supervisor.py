# SPDX-License-Identifier: Apache-2.0
"""Runs a test of real programs in virtual time, where the load of the machine cannot affect it."""
import os
import subprocess
import sys

from build_directory import BUILD, has_option, has_target

NODE_DIRECTORY = '/proc/thread-self/fd/1023'


def can_supervise() -> bool:
    return has_target('supervise') and not has_option('b_sanitize')


def run_python(source: str, folder: str, seed: int = 1) -> None:
    """Runs one line of Python with our modules, and asserts that it exits with 0. Its temporary
    files are below `folder`."""
    output = subprocess.check_output(
        [os.environ['SUPERVISE'], folder, str(seed)], text=True,
        env={'PATH': os.environ['PATH'], 'PYTHONPATH': os.pathsep.join(filter(None, sys.path)),
             'TMPDIR': NODE_DIRECTORY, 'MUSTER_TEST_BUILD': str(BUILD),
             'MUSTER': os.environ['MUSTER']},
        input=f'node\ttest\nstart\ttest\t{sys.executable}\t-BSc\t{source}\nwait\n')
    print(output)
    events = [line.split(' ', 3)[2:] for line in output.splitlines()]
    statuses = [text for kind, text in events if kind == 'ended']
    assert statuses == ['0'], f'{NODE_DIRECTORY} was {folder}/test'
