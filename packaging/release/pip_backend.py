# SPDX-License-Identifier: Apache-2.0
"""The PEP 517 backend: compile `muster` against this machine's libraries, and pack it as a wheel.

It also has libmusterd, for the module musterd, if the machine has the libraries for that.

`pip install --config-settings setup-args=-Doptimization=1` passes options to `meson setup`.
"""
from __future__ import annotations

import os
import re
import shlex
import shutil
import subprocess
import sys
import sysconfig
import tempfile
from pathlib import Path

from archives import read_file, read_files, write_tar
from language_packages import PYTHON_METADATA, PYTHON_STEM, write_wheel
from source_tree import ROOT, source_paths

# By Debian package. Meson would stop at the first that is missing, or build without a feature.
PROGRAMS = {"gcc": shlex.split(os.environ.get("CC") or "cc")[0], "meson": "meson",
            "ninja-build": "ninja", "pkg-config": "pkg-config", "esbuild": "esbuild"}
LIBRARIES = {"libyaml-dev": ["yaml-0.1"], "libjansson-dev": ["jansson"], "zlib1g-dev": ["zlib"],
             "libxxhash-dev": ["libxxhash"], "liblua5.1-0-dev": ["lua5.1", "lua-5.1", "lua51"],
             "libuv1-dev": ["libuv"]}
if sys.platform == "linux":
    LIBRARIES.update({"libarchive-dev": ["libarchive"], "libssl-dev": ["libcrypto", "libssl"],
                      "libdw-dev": ["libdw"], "libnghttp2-dev": ["libnghttp2"]})


def check_dependencies() -> None:
    missing = {package: name for package, name in PROGRAMS.items() if not shutil.which(name)}
    for package, names in LIBRARIES.items():
        if "pkg-config" in missing or all(subprocess.call(["pkg-config", name]) for name in names):
            missing[package] = names[0]
    if missing:
        sys.exit(f"muster is compiled from C, and cannot find: {', '.join(missing.values())}\n"
                 f"On Debian or Ubuntu: apt-get install {' '.join(missing)}\n"
                 "The compiler must be GCC 16 or clang 22; name it in CC.\n"
                 "The wheel of a release needs none of these.")


def build_wheel(wheel_directory: str, config_settings: dict[str, str | list[str]] | None = None,
                metadata_directory: str | None = None) -> str:
    check_dependencies()
    given = (config_settings or {}).get("setup-args", [])
    options = shlex.split(given if isinstance(given, str) else " ".join(given))
    # pip isolates a build with these, which would hide Meson's own modules from it.
    environment = {name: value for name, value in os.environ.items()
                   if name not in ("PYTHONPATH", "PYTHONNOUSERSITE")}
    # Inside the tree, source paths are the same in every build, which suits a compiler cache.
    parent = ROOT if os.access(ROOT, os.W_OK) else None
    with tempfile.TemporaryDirectory(prefix="build-", dir=parent) as build:
        for command in (["meson", "setup", build, str(ROOT), "-Dtests=false", "-Ddebug=false",
                         *options], ["ninja", "-C", build, "wheel-parts"]):
            if subprocess.call(command, env=environment):
                sys.exit(f"could not build muster: {command[0]} failed")
        return write_wheel(Path(wheel_directory),
                           [Path(build, "tools/muster"), *Path(build).glob("tools/muster-guard")],
                           list(Path(build).glob("packaging/libmusterd.so.*[0-9]")),
                           {"LICENSE": read_file(ROOT / "LICENSE")},
                           [re.sub("[-.]", "_", sysconfig.get_platform())]).name


def build_sdist(sdist_directory: str, config_settings: object = None) -> str:
    files = {**read_files(ROOT, source_paths()), "PKG-INFO": PYTHON_METADATA}
    return write_tar(Path(sdist_directory, f"{PYTHON_STEM}.tar.gz"), PYTHON_STEM, files).name
