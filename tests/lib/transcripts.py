# SPDX-License-Identifier: Apache-2.0
"""Run the `console` blocks of a page, and compare what they print. See CONTRIBUTING.md."""

import contextlib
import os
import re
import signal
import socket
import subprocess
import tempfile
from pathlib import Path
from typing import NamedTuple

PAGE_PORT = '6390'  # where the pages start a Redis
SEARCH = re.compile(r'(muster|-sim|raft) (fuzz|test|shrink) ')
PROGRESS = re.compile(r'[\d.hm ]+[mu]?s: ((shrinking|measuring the rate of|searching).*: run '
                      r'|running |trying whether|.* with faults and )|.*\d+ of \d+ runs, ')
FAILURE = re.compile(r'^(FAILED|FLAKY) |\b[1-9]\d* fail(ed)?\b| run findings/', re.M)
VARIABLE = [(r'\b[0-9a-f]{8,}\b', 'HASH'), (r'\b\d+x\b', 'SPEED'),
            (r'\b(\d+[hm]\d+[ms]|\d+(\.\d+)? ?[mu]?s)\b', 'TIME'), (r'record \d+', 'RECORD'),
            (r'[\d.]+% \([1-9]\d* out of \d+\)', 'COVERAGE'),
            (r'\d+ records', 'RECORDS'), (r'[─┄░█▒~]+', '─'), (r' +', ' ')]
# A zero stays, since it may be the verdict.
VARIABLE_AFTER_SEARCH = [(r'[1-9]\d*', '1'), (r'\b(run|time|stall|failure|seed)s\b', r'\1')]


class Step(NamedTuple):
    command: str
    shown: str


def steps_of(page: str) -> list[Step]:
    blocks = ''.join(re.findall(r'^```console\n(.*?)^```', page, re.M | re.S))
    return [Step(*step.split('\n', 1)) for step in re.split(r'^\$ ', blocks, flags=re.M)[1:]]


def normalize(text: str, rules: list[tuple[str, str]]) -> list[str]:
    text = '\n'.join(line.rstrip() for line in text.splitlines() if not PROGRESS.match(line))
    for pattern, replacement in rules:
        text = re.sub(pattern, replacement, text)
    return text.splitlines()


def matches(shown: list[str], printed: list[str]) -> bool:
    """`…` matches any text within a line or, on a line of its own, any number of lines."""
    ends = {0}  # how many printed lines the shown ones can account for
    for line in shown:
        if line == '…' and ends:
            ends = set(range(min(ends), len(printed) + 1))
        else:
            pattern = '.*'.join(map(re.escape, line.split('…')))
            ends = {i + 1 for i in ends if i < len(printed) and re.fullmatch(pattern, printed[i])}
    return len(printed) in ends


def execute(script: str, directory: Path, path: str) -> str:
    """Returns the script's output, and stops what it has left in the background."""
    with tempfile.TemporaryFile('w+', encoding='utf-8') as output:
        with subprocess.Popen(['sh', '-c', script], cwd=directory, start_new_session=True,
                              env={**os.environ, 'PATH': path, 'LC_ALL': 'C.UTF-8'},
                              stdin=subprocess.DEVNULL, stdout=output, stderr=output) as shell:
            try:
                shell.wait(timeout=1800)
            finally:
                with contextlib.suppress(ProcessLookupError):
                    os.killpg(shell.pid, signal.SIGTERM)
        output.seek(0)
        return output.read()


def free_port() -> str:
    with socket.create_server(('127.0.0.1', 0)) as server:
        return str(server.getsockname()[1])


def differences(page: str, directory: Path, path: str, exact: bool = False) -> list[str]:
    """Runs a page's commands in one shell, and describes each that does not do what is shown.

    Without `exact`, times and hashes may differ, and from the first search on all numbers but 0.
    A command must exit with 1 or 2 if the page shows a failure, and otherwise with 0."""
    steps = steps_of(re.sub(rf'\b{PAGE_PORT}\b', free_port(), page))
    assert steps, 'the page has no console block'
    # The subshell preserves the exit status for `echo $?`.
    script = ''.join(f"{step.command}\n(s=$?; printf '\\0%s\\0' $s; exit $s)\n" for step in steps)
    fields = execute(script, directory, path).split('\0')
    assert len(fields) == 2 * len(steps) + 1, fields
    found, rules = [], [] if exact else VARIABLE
    for (command, shown), printed, status in zip(steps, fields[::2], fields[1::2]):
        print(f'$ {command}\n{printed}', end='')
        if rules and SEARCH.search(command):
            rules = VARIABLE + VARIABLE_AFTER_SEARCH
        applied = [] if command == 'echo $?' else rules
        fails = FAILURE.search(shown) or command.startswith('diff ')
        if (status not in (('1', '2') if fails else ('0',))
                or not matches(normalize(shown, applied), normalize(printed, applied))):
            found.append(f'$ {command}\nthe page shows:\n{shown}'
                         f'it exits with {status}, and prints:\n{printed}')
    return found
