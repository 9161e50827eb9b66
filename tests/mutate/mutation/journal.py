# SPDX-License-Identifier: Apache-2.0
"""The verdicts so far, on disk, so that the tool can be stopped and continued."""
import hashlib
import json
import os
import threading
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from .catalogue import digest_files
from .harmless import HARMLESS

DROPPED = ('invalid', 'same code')
NOTICED = ('unit test', 'scenario', 'fuzzer')
SURVIVED = ('survived', 'not reached')


class Verdict(NamedTuple):
    outcome: str  # one of the above
    detail: str = ''  # the test that noticed the change


def deciding_files(root: Path) -> Iterator[Path]:
    """The files that a verdict may depend on: all but pages, builds and the harmless lists."""
    for folder, folders, names in os.walk(root):
        folders[:] = sorted(name for name in folders if not name.startswith(('.', 'build'))
                            and name not in ('__pycache__', 'node_modules')
                            and not Path(folder, name, 'meson-private').exists()
                            and not Path(folder, name, 'verdicts').exists())
        for path in (Path(folder, name) for name in sorted(names)):
            if path.is_file() and path.suffix != '.md' and path.parent != root / HARMLESS:
                yield path


class Journal:
    """One file for each state of the tree and each set of options. A line is a verdict."""

    def __init__(self, work: Path, root: Path, options: str) -> None:
        (work / 'verdicts').mkdir(exist_ok=True)
        key = hashlib.sha256((digest_files(deciding_files(root)) + options).encode()).hexdigest()
        self.path = work / 'verdicts' / f'{key[:16]}.jsonl'
        self.lock = threading.Lock()
        self.verdicts: dict[str, Verdict] = {}  # by the id of the change
        self.path.touch()
        content = self.path.read_bytes()
        whole_lines = content[:content.rfind(b'\n') + 1]  # a kill may have cut the last one
        os.truncate(self.path, len(whole_lines))
        for line in whole_lines.splitlines():
            change_id, *verdict = json.loads(line)
            self.verdicts[change_id] = Verdict(*verdict)

    def add(self, change_id: str, verdict: Verdict) -> None:
        with self.lock, self.path.open('a', encoding='utf-8') as file:
            file.write(json.dumps([change_id, *verdict]) + '\n')
            self.verdicts[change_id] = verdict
