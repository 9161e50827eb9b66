# SPDX-License-Identifier: Apache-2.0
"""Chooses among the changes. The choice depends on the ids and the seed alone."""
import hashlib
import os
from pathlib import Path

from .change import Change
from .commands import Failure


def files_below(files: list[str], paths: list[str], root: Path) -> list[str]:
    """The files that the paths name or contain. A path is from here, or from the root."""
    chosen: set[str] = set()
    for path in paths:
        names = (os.path.relpath(Path(path).resolve(), root), os.path.normpath(path))
        found = [file for file in files if any(Path(file).is_relative_to(name) for name in names)]
        if not found and not any((root / name).exists() for name in names):
            raise Failure(f"'{path}': no such file or folder")
        if not found:
            raise Failure(f"'{path}' has no code of the core; name a file or a folder of core/")
        chosen.update(found)
    return sorted(chosen) if paths else files


def with_ids(changes: list[Change], ids: list[str]) -> list[Change]:
    by_id = {change.id: change for change in changes}
    for change_id in ids:
        if change_id not in by_id:
            raise Failure(f"no change has the id '{change_id}' in the files that are looked at; "
                          '--list prints the ids')
    return [by_id[change_id] for change_id in dict.fromkeys(ids)]


def on_lines(changes: list[Change], touched: dict[str, list[range]]) -> list[Change]:
    return [change for change in changes
            if any(line in lines for lines in touched[change.path] for line in change.lines)]


def shuffled(changes: list[Change], seed: int) -> list[Change]:
    """A larger sample of a seed begins with the smaller one, and an edit of the core moves only the
    changes of its own lines."""
    return sorted(changes,
                  key=lambda change: hashlib.sha256(f'{seed} {change.id}'.encode()).digest())
