# SPDX-License-Identifier: Apache-2.0
"""Link a finished build's objects again, into programs that need no installed packages."""
from __future__ import annotations

import os
import re
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

STATIC = "muster", "muster-fence", "muster-guard"
# These resolve host names. Only the host's own glibc can load the NSS modules of nsswitch.conf,
# so they use that, and bring every other library along.
BUNDLED = "musterd", "musterctl", "muster-lead"
GLIBC = re.compile(r"lib(c|m|dl|rt|pthread|resolv)\.so|ld-")
# The system's libraries have such calls too, which we never reach. Their paths are absolute.
OWN_NSS_CALL = re.compile(r"ld: [^/].*: in function .*\n.*in statically linked applications")
INDIRECT = "-lzstd", "-llzma", "-lbz2", "-lacl", "-lm"  # for libarchive, elfutils and Lua


def output(build: Path, *command: str | Path) -> str:
    return subprocess.check_output(command, cwd=build, text=True)


def link_command(build: Path, target: str, path: Path) -> list[str]:
    words = shlex.split(output(build, "ninja", "-t", "commands", "-s", target))
    path.parent.mkdir(parents=True, exist_ok=True)
    words[words.index("-o") + 1] = str(path)
    return [*words, "-s", "-Wl,--gc-sections"]


def static_library(word: str) -> str:
    renamed = word[:-3] + "_a.a"  # libuv before 1.45
    return word if not word.endswith(".so") else (
        renamed if Path(renamed).exists() else word[:-3] + ".a")


def link_static(build: Path, name: str, prefix: Path) -> set[Path]:
    """Write prefix/bin/name. Returns the system's files that the linker read."""
    words = map(static_library, link_command(build, f"tools/{name}", prefix / "bin" / name))
    done = subprocess.run([*words, *INDIRECT, "-static-pie", "-Wl,--trace"], cwd=build, text=True,
                          capture_output=True, check=False)
    if done.returncode != 0 or OWN_NSS_CALL.search(done.stderr):
        sys.exit(f"{done.stderr}cannot link {name} statically")
    return {Path(line) for line in done.stdout.splitlines() if re.fullmatch(r"/.*\.a", line)}


def link_bundled(build: Path, target: str, path: Path, directory: Path) -> set[Path]:
    """Write `path`, and copy its libraries to `directory`. Returns the originals."""
    # Unlike RUNPATH, RPATH also applies to the libraries' libraries, so they can stay unmodified.
    output(build, *link_command(build, target, path), "-O2", "-fPIC",
           Path(__file__).with_name("bundled_tls.c").resolve(), "-lcurl", "-lssl", "-lcrypto",
           f"-Wl,--disable-new-dtags,-rpath,$ORIGIN/{os.path.relpath(directory, path.parent)}",
           "-Wl,--wrap=SSL_CTX_set_default_verify_paths,--wrap=curl_easy_init")
    found = re.findall(r"=> (/\S+)", output(build, "ldd", target))
    libraries = {library for library in map(Path, found) if not GLIBC.match(library.name)}
    directory.mkdir(parents=True, exist_ok=True)
    for library in libraries:
        shutil.copyfile(library, directory / library.name)
    return libraries


def link_member_library(build: Path, directory: Path) -> set[Path]:
    """Write libmusterd and its libraries to `directory`. Returns the originals of those.

    They get names of their own, because a process loads only one library of each name: Python's
    modules would otherwise get our OpenSSL and SQLite, or we theirs."""
    built, = build.glob("packaging/libmusterd.so.*[0-9]")
    libraries = link_bundled(build, str(built.relative_to(build)), directory / built.name,
                             directory)
    names = {library.name: library.name.replace("lib", "libmuster-", 1) for library in libraries}
    changes = [word for old, new in names.items() for word in ("--replace-needed", old, new)]
    for old, new in {**names, built.name: built.name}.items():
        output(directory, "patchelf", *changes, old)
        output(directory, "patchelf", "--set-soname", new, old)
        (directory / old).rename(directory / new)
    return libraries


def link_programs(build: Path, prefix: Path) -> dict[str, set[Path]]:
    """Returns each program's third-party libraries."""
    return {**{name: link_static(build, name, prefix) for name in STATIC},
            **{name: link_bundled(build, f"tools/{name}", prefix / "bin" / name,
                                  prefix / "lib/muster") for name in BUNDLED}}
