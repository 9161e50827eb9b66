# SPDX-License-Identifier: Apache-2.0
"""Write files and archives that depend on no clock, user, umask or directory order."""
from __future__ import annotations

import gzip
import io
import os
import tarfile
import time
import zipfile
from pathlib import Path
from typing import Dict, Iterable, NamedTuple

from source_tree import release_time


class File(NamedTuple):
    data: bytes
    mode: int = 0o644


Files = Dict[str, File]  # by relative path


def read_file(path: Path) -> File:
    return File(path.read_bytes(), 0o755 if path.stat().st_mode & 0o100 else 0o644)


def read_files(top: Path, paths: Iterable[Path]) -> Files:
    return {str(path.relative_to(top)): read_file(path) for path in paths if path.is_file()}


def write_directory(top: Path, files: Files) -> None:
    modified = release_time()
    for name, file in sorted(files.items()):
        path = top / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(file.data)
        path.chmod(file.mode)
        os.utime(path, (modified, modified))


def write_tar(path: Path, top: str, files: Files) -> Path:
    """Compressed with gzip, unless the name ends in .tar. All files go into the directory `top`."""
    modified, buffer = release_time(), io.BytesIO()
    # No entries for directories: unpacking into ~/.local must not change the modes of those there.
    with tarfile.open(fileobj=buffer, mode="w") as tar:
        for name, file in sorted(files.items()):
            entry = tarfile.TarInfo(f"{top}/{name}")
            entry.size, entry.mode, entry.mtime = len(file.data), file.mode, modified
            tar.addfile(entry, io.BytesIO(file.data))
    data = buffer.getvalue()
    path.write_bytes(data if path.suffix == ".tar" else gzip.compress(data, 6, mtime=0))
    return path


def write_zip(path: Path, files: Files) -> Path:
    """Keeps the order of `files`, since a wheel should end with its metadata."""
    modified = max(time.gmtime(release_time())[:6], (1980, 1, 1, 0, 0, 0))
    with zipfile.ZipFile(path, "w") as archive:
        for name, file in files.items():
            entry = zipfile.ZipInfo(name, modified)
            entry.external_attr = (0o100000 | file.mode) << 16
            archive.writestr(entry, file.data, zipfile.ZIP_DEFLATED)
    return path
