# SPDX-License-Identifier: Apache-2.0
"""The list of changes that no test needs to notice, each with its reason."""
import re
from pathlib import Path
from typing import NamedTuple

from .change import Change
from .commands import Failure

HARMLESS = 'tests/mutate/harmless.txt'
ENTRY = re.compile(r'([0-9a-f]{10}) (core/\S+) (\w+): +(\S.*)')


class Entry(NamedTuple):
    line: int
    path: str


def read_harmless(root: Path) -> dict[str, Entry]:
    """By the id of the change. Raises Failure for a line without a reason."""
    path = root / HARMLESS
    entries = {}
    for number, line in enumerate(path.read_text('utf-8').splitlines() if path.exists() else [], 1):
        if not line or line.startswith('#'):
            continue
        match = ENTRY.fullmatch(line)
        if not match:
            raise Failure(f'{HARMLESS}:{number}: write `ID FILE FUNCTION: why it harms nobody`')
        entries[match[1]] = Entry(number, match[2])
    return entries


def outdated_entries(entries: dict[str, Entry], changes: list[Change], root: Path) -> list[int]:
    """The lines whose change is gone. `changes` has all changes of some files."""
    ids, paths = {change.id for change in changes}, {change.path for change in changes}
    return [entry.line for change_id, entry in entries.items()
            if change_id not in ids and (entry.path in paths or not (root / entry.path).exists())]
