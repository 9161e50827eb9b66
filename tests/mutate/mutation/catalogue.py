# SPDX-License-Identifier: Apache-2.0
"""Every change of the files of core/, each with an id. Parsed files are cached."""
import collections
import dataclasses
import hashlib
import itertools
import pickle
import signal
from collections.abc import Iterable
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path

from .build_folder import BuildFolder
from .c_changes import c_changes
from .change import Change, Edit, apply_edits, read_source
from .lua_changes import lua_changes
from .syntax_tree import SourceFile

ID_DIGITS = 10
GENERATORS = ('c_changes.py', 'catalogue.py', 'change.py', 'lua_changes.py', 'syntax_tree.py')


def digest_files(paths: Iterable[Path]) -> str:
    digest = hashlib.sha256()
    for path in paths:
        digest.update(path.name.encode() + hashlib.sha256(path.read_bytes()).digest())
    return digest.hexdigest()


def name_changes(changes: Iterable[Change], text: str) -> list[Change]:
    """Set lines and id. The id is a hash of the changed lines before and after, without blanks. It
    stays when other lines move or change."""
    named = []
    equal_ones: collections.Counter[str] = collections.Counter()
    for change in {change.edits: change for change in changes}.values():
        first, end = change.edits[0].start, change.edits[-1].end
        removed = text[first:end]
        first += len(removed) - len(removed.lstrip()) if '\n' in removed else 0
        start, end = text.rfind('\n', 0, first) + 1, text.index('\n', end)
        before = text[start:end]
        after = apply_edits(before, [Edit(max(edit.start - start, 0), edit.end - start, edit.text)
                                     for edit in change.edits])
        key = ''.join(f'{change.path}|{change.scope}|{before}|{after}|'.split())
        equal_ones[key] += 1
        line = text.count('\n', 0, start) + 1
        named.append(dataclasses.replace(
            change, lines=range(line, line + before.count('\n') + 1),
            id=hashlib.sha256(f'{key}{equal_ones[key]}'.encode()).hexdigest()[:ID_DIGITS]))
    return sorted(named, key=lambda change: change.lines.start)


def changes_of_file(root: Path, path: str, flags: list[str], cache: Path, key: str) -> list[Change]:
    entry = cache / path.replace('/', '_')
    key += digest_files([root / path])
    if entry.exists():
        cached_key, changes = pickle.loads(entry.read_bytes())
        if cached_key == key:
            return changes
    file = SourceFile(root, path, flags)
    changes = name_changes(itertools.chain(c_changes(file), lua_changes(file)), file.text)
    unfinished = entry.with_suffix('.new' + entry.suffix)
    unfinished.write_bytes(pickle.dumps((key, changes)))
    unfinished.replace(entry)
    return changes


def core_files(build: BuildFolder) -> list[str]:
    """The compiled sources of core/, and its headers with inline functions."""
    return sorted(build.core_sources + [header for header in build.core_headers
                                        if 'static inline' in read_source(build.root / header)])


def list_changes(build: BuildFolder, paths: list[str], cache: Path, jobs: int) -> list[Change]:
    """The changes of these files, in the order of the files and their lines."""
    cache.mkdir(exist_ok=True)
    flags = build.parser_flags()
    key = ' '.join(flags) + digest_files([*(Path(__file__).with_name(name) for name in GENERATORS),
                                          *(build.root / path for path in build.core_headers)])
    # Ctrl-C reaches the workers, too, but only this process reacts.
    pool = ProcessPoolExecutor(jobs, initializer=signal.signal,
                               initargs=(signal.SIGINT, signal.SIG_IGN))
    try:
        files = [pool.submit(changes_of_file, build.root, path, flags, cache, key)
                 for path in paths]
        return [change for file in files for change in file.result()]
    finally:
        pool.shutdown(cancel_futures=True)
