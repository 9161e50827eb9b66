# SPDX-License-Identifier: Apache-2.0
"""Edits that change a driver's schedule, random numbers or timing, but fix nothing."""
import contextlib
import re
import shutil
import tempfile
from collections.abc import Iterator
from pathlib import Path

from packages import BenchError

# Each is inserted at the top of the driver.
EDITS = {
    'log line': {
        '.py': 'import sys; print("starting up", file=sys.stderr)',
        '.js': 'console.error("starting up");'},
    'imports': {
        '.py': 'import csv, decimal, statistics',
        '.js': 'require("zlib"); require("readline");'},
    'random id': {
        '.py': 'import os, random; run_id = os.urandom(16), random.random()',
        '.js': 'require("crypto").randomUUID(); Math.random();'},
    'slower start': {
        '.py': 'import time; time.sleep(0.13)',
        '.js': 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 130);'},
    'background timer': {
        '.py': 'import threading, time; threading.Thread(daemon=True, '
               'target=lambda: [time.sleep(0.7) for _ in range(9999)]).start()',
        '.js': 'setInterval(() => {}, 700).unref();'},
}


@contextlib.contextmanager
def edited(finding: Path, drivers: Path, edit: str) -> Iterator[Path]:
    """Yields a copy of the finding that runs an edited copy of the directory `drivers`."""
    with tempfile.TemporaryDirectory() as directory:
        copy = Path(directory) / drivers.name
        shutil.copytree(drivers, copy)
        sources = [path for path in copy.iterdir() if path.suffix in EDITS[edit]]
        for path in sources:
            path.write_text(f'{EDITS[edit][path.suffix]}\n{path.read_text()}')

        def move(match: re.Match[str]) -> str:
            old = (finding.parent / match[1]).resolve()
            return f"directory: '{copy if old == drivers else old}'"

        text = re.sub(r"directory: '([^']*)'", move, finding.read_text())
        if not sources or str(copy) not in text:
            raise BenchError(f'{finding} runs no Python or JavaScript driver in {drivers}')
        (copy / finding.name).write_text(text)
        yield copy / finding.name
