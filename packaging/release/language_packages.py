# SPDX-License-Identifier: Apache-2.0
"""Pack the program `muster` for pip and npm. In both, the command is the binary itself."""
from __future__ import annotations

import base64
import hashlib
import json
import platform
from pathlib import Path

from archives import File, Files, read_file, read_files, write_tar, write_zip
from source_tree import ROOT, VERSION

NAME = "muster-sim"
SUMMARY = "Deterministic simulation testing for distributed systems"
README = f"{SUMMARY}.\n\nStart with `muster docs tutorial`; `muster docs ci` covers test runners.\n"
PYTHON_STEM = f"{NAME.replace('-', '_')}-{VERSION}"
# The plugin runs in the Python of the project under test, so the wheel accepts older ones too.
PYTHON_METADATA = File(f"""Metadata-Version: 2.4
Name: {NAME}
Version: {VERSION}
Summary: {SUMMARY}
License-Expression: Apache-2.0
Classifier: Framework :: Pytest
Classifier: Programming Language :: Python :: 3.15
Requires-Python: >=3.8

{README}""".encode())
NODE_CPUS = {"x86_64": "x64", "aarch64": "arm64", "ppc64le": "ppc64"}


def record_line(name: str, file: File) -> str:
    digest = base64.urlsafe_b64encode(hashlib.sha256(file.data).digest()).decode().rstrip("=")
    return f"{name},sha256={digest},{len(file.data)}\n"


def write_wheel(directory: Path, programs: list[Path], libraries: list[Path], licenses: Files,
                platforms: list[str]) -> Path:
    """`libraries`: libmusterd and those that it brings along, for the module musterd."""
    module = ROOT / "packaging/python"
    info = f"{PYTHON_STEM}.dist-info"
    tags = "".join(f"Tag: py3-none-{name}\n" for name in platforms)
    files = {
        "pytest_muster.py": read_file(ROOT / "packaging/pytest_muster.py"),
        **read_files(module, sorted([*module.glob("*/*.py"), *module.glob("*/py.typed")])),
        **{f"musterd/lib/{path.name}": read_file(path) for path in sorted(libraries)},
        **{f"{PYTHON_STEM}.data/scripts/{path.name}": read_file(path) for path in programs},
        **{f"{info}/licenses/{name}": file for name, file in licenses.items()},
        f"{info}/METADATA": PYTHON_METADATA,
        f"{info}/WHEEL": File(
            f"Wheel-Version: 1.0\nGenerator: muster\nRoot-Is-Purelib: false\n{tags}".encode()),
        f"{info}/entry_points.txt": File(b"[pytest11]\nmuster = pytest_muster\n"),
    }
    record = "".join(record_line(name, file) for name, file in files.items())
    files[f"{info}/RECORD"] = File(f"{record}{info}/RECORD,,\n".encode())
    return write_zip(directory / f"{PYTHON_STEM}-py3-none-{'.'.join(platforms)}.whl", files)


def write_npm_package(directory: Path, program: Path, licenses: Files) -> Path:
    machine = platform.machine()
    manifest = {"name": NAME, "version": VERSION, "description": SUMMARY, "license": "Apache-2.0",
                "bin": {"muster": "bin/muster"}, "preferUnplugged": True,
                "os": ["linux"], "cpu": [NODE_CPUS.get(machine, machine)]}
    return write_tar(directory / f"{NAME}-{VERSION}-linux-{machine}.tgz", "package", {
        "package.json": File(json.dumps(manifest, indent=2).encode() + b"\n"),
        "README.md": File(README.encode()), "bin/muster": read_file(program), **licenses})
