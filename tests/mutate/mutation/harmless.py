# SPDX-License-Identifier: Apache-2.0
"""The lists of changes that no test needs to notice, each with its reason."""
import re
from pathlib import Path
from typing import NamedTuple

from .change import Change
from .commands import Failure

HARMLESS = 'tests/mutate/harmless'  # a folder with lists, NAME.txt
ENTRY = re.compile(r'([0-9a-f]{10}) (core/\S+) (\w+): +(\S.*)')


class Entry(NamedTuple):
    place: str  # file and line of the entry
    path: str  # the file of the change


def read_harmless(root: Path) -> dict[str, Entry]:
    """By the id of the change. Raises Failure for a line without a reason."""
    entries = {}
    for path in sorted((root / HARMLESS).glob('*.txt')):
        for number, line in enumerate(path.read_text('utf-8').splitlines(), 1):
            if not line or line.startswith('#'):
                continue
            place, match = f'{HARMLESS}/{path.name}:{number}', ENTRY.fullmatch(line)
            if not match:
                raise Failure(f'{place}: write `ID FILE FUNCTION: why it harms nobody`')
            entries[match[1]] = Entry(place, match[2])
    return entries


def outdated_entries(entries: dict[str, Entry], changes: list[Change], root: Path) -> list[str]:
    """The places of the entries whose change is gone. `changes` has all changes of some files."""
    ids, paths = {change.id for change in changes}, {change.path for change in changes}
    return [entry.place for change_id, entry in entries.items()
            if change_id not in ids and (entry.path in paths or not (root / entry.path).exists())]
