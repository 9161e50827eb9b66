# SPDX-License-Identifier: Apache-2.0
"""A change of one source file, and how it is applied and shown.

Sources are read as Latin-1, so that an index into the text is an offset in bytes, as clang counts.
"""
import difflib
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

KINDS = {
    'comparison': '== for !=, the minimum for the maximum',
    'bound': '< for <=, a forgotten + 1',
    'reset': 'a forgotten assignment',
    'call': 'a forgotten call',
    'return': 'a forgotten return, break or continue',
    'check': 'a forgotten condition, or a part of one',
    'field': 'a similar field of the same type; in Lua the key or argument next to it',
    'stale': 'the value from before an assignment; a time that is set only once',
    'order': 'two dependent steps in the wrong order',
}
NUMBER = '@number@'  # in a probe: the number that the change has in its build


class Edit(NamedTuple):
    """Replace text[start:end]."""
    start: int
    end: int
    text: str


class Function(NamedTuple):
    """The definition of a C function. All numbers are offsets in its file."""
    name: str
    start: int
    name_at: int
    body_at: int
    end: int
    parameters: tuple[str, ...]
    is_void: bool


@dataclass(frozen=True)
class Change:
    path: str  # from the root of the tree
    scope: str  # the name of the function or the Lua script
    kind: str
    edits: tuple[Edit, ...]
    # Insertions into the unchanged code. They report when the change would make a difference.
    probe: tuple[Edit, ...]
    function: Function | None = None  # None: a change of a Lua script
    texts: tuple[tuple[str, str], ...] = ()  # Lua: scripts and their SHA-1, before and after
    # The catalogue sets these two.
    id: str = ''
    lines: range = range(0)

    def __str__(self) -> str:
        return f'{self.path}:{self.lines.start}: {self.kind} in {self.scope} [{self.id}]'


def read_source(path: Path) -> str:
    return path.read_bytes().decode('latin-1')


def write_source(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(text.encode('latin-1'))


def apply_edits(text: str, edits: Iterable[Edit]) -> str:
    """Edits must not overlap. Insertions at one offset keep their order."""
    parts, done = [], 0
    for edit in sorted(edits, key=lambda edit: (edit.start, edit.end)):
        assert edit.start >= done, edit
        parts += [text[done:edit.start], edit.text]
        done = edit.end
    return ''.join(parts) + text[done:]


def diff(change: Change, text: str) -> str:
    """A unified diff that `patch -p1` applies."""
    before, after = (version.encode('latin-1').decode(errors='replace').splitlines(keepends=True)
                     for version in (text, apply_edits(text, change.edits)))
    return ''.join(difflib.unified_diff(before, after, f'a/{change.path}', f'b/{change.path}', n=2))
