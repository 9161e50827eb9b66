# SPDX-License-Identifier: Apache-2.0
"""The version, date and files of this source tree, which need not be a Git checkout."""
from __future__ import annotations

import os
import re
import subprocess
from email.utils import parsedate_to_datetime
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
VERSION: str = re.findall(r"(?m)^  version: '(.*)'", (ROOT / "meson.build").read_text("utf-8"))[0]


def release_time() -> int:
    """The time of every packaged file, in seconds since 1970."""
    date = re.findall(r"(?m)^ -- .*>  (.*)", (ROOT / "packaging/debian/changelog").read_text())[0]
    return int(os.environ.get("SOURCE_DATE_EPOCH") or parsedate_to_datetime(date).timestamp())


def source_paths() -> list[Path]:
    """The files that Git tracks or, without Git, all but build outputs."""
    if (ROOT / ".git").exists():
        names = subprocess.check_output(["git", "ls-files", "-z"], cwd=ROOT).split(b"\0")
        paths = [ROOT / os.fsdecode(name) for name in names]
    else:
        tops = [top for top in ROOT.iterdir() if not re.match(r"build|\.cache|PKG-INFO", top.name)]
        paths = [path for top in tops for path in (top, *top.rglob("*"))
                 if not {"__pycache__", "node_modules"} & set(path.relative_to(ROOT).parts)]
    return [path for path in paths if path.is_file()]
