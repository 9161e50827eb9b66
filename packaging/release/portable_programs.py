# SPDX-License-Identifier: Apache-2.0
"""Link a finished build's objects again, into programs that need no installed packages."""
from __future__ import annotations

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


def link_command(build: Path, name: str, prefix: Path) -> list[str]:
    words = shlex.split(output(build, "ninja", "-t", "commands", "-s", f"tools/{name}"))
    (prefix / "bin").mkdir(parents=True, exist_ok=True)
    words[words.index("-o") + 1] = str(prefix / "bin" / name)
    return [*words, "-s", "-Wl,--gc-sections"]


def static_library(word: str) -> str:
    renamed = word[:-3] + "_a.a"  # libuv before 1.45
    return word if not word.endswith(".so") else (
        renamed if Path(renamed).exists() else word[:-3] + ".a")


def link_static(build: Path, name: str, prefix: Path) -> set[Path]:
    """Write prefix/bin/name. Returns the system's files that the linker read."""
    words = list(map(static_library, link_command(build, name, prefix)))
    done = subprocess.run([*words, *INDIRECT, "-static-pie", "-Wl,--trace"], cwd=build, text=True,
                          capture_output=True, check=False)
    if done.returncode != 0 or OWN_NSS_CALL.search(done.stderr):
        sys.exit(f"{done.stderr}cannot link {name} statically")
    return {Path(line) for line in done.stdout.splitlines() if re.fullmatch(r"/.*\.a", line)}


def link_bundled(build: Path, name: str, prefix: Path) -> set[Path]:
    """Write prefix/bin/name, and copy its libraries to prefix/lib/muster. Returns the originals."""
    # Unlike RUNPATH, RPATH also applies to the libraries' libraries, so they can stay unmodified.
    output(build, *link_command(build, name, prefix), "-O2", "../packaging/release/bundled_tls.c",
           "-lcurl", "-lssl", "-lcrypto", "-Wl,--disable-new-dtags,-rpath,$ORIGIN/../lib/muster",
           "-Wl,--wrap=SSL_CTX_set_default_verify_paths,--wrap=curl_easy_init")
    found = re.findall(r"=> (/\S+)", output(build, "ldd", f"tools/{name}"))
    libraries = {path for path in map(Path, found) if not GLIBC.match(path.name)}
    (prefix / "lib/muster").mkdir(parents=True, exist_ok=True)
    for path in libraries:
        shutil.copyfile(path, prefix / "lib/muster" / path.name)
    return libraries


def link_programs(build: Path, prefix: Path) -> dict[str, set[Path]]:
    """Returns each program's third-party libraries."""
    return {**{name: link_static(build, name, prefix) for name in STATIC},
            **{name: link_bundled(build, name, prefix) for name in BUNDLED}}
