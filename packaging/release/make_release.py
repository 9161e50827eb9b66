# SPDX-License-Identifier: Apache-2.0
"""Build the archive, the Debian packages, the wheel and the npm package from one compilation."""
from __future__ import annotations

import argparse
import hashlib
import os
import platform
import shlex
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from archives import Files, read_file, read_files, write_directory, write_tar
from language_packages import write_npm_package, write_wheel
from portable_programs import link_member_library, link_programs
from source_tree import ROOT, VERSION, release_time, source_paths
from third_party import Package, download_sources, notices, packages_of

MACHINE = platform.machine()
STEM = f"muster-{VERSION}"
LIBRARY_SOURCES = f"{STEM}-library-sources-{MACHINE}.tar"
SERVICE_FILES = ("musterd.service", "one-machine.yaml", "muster.sysusers", "muster.tmpfiles",
                 "muster.logrotate")


def say(text: str) -> None:
    print(text, file=sys.stderr, flush=True)


def compile_sources(tree: Path, options: list[str]) -> None:
    """Build the Debian packages beside `tree`, leaving objects and installed files inside it."""
    shutil.copytree(tree / "packaging/debian", tree / "debian")
    # Debian's hardening flags with the ordinary build's -O3. Without debug information no object
    # has the name of its directory, so no flag needs to hide it, and a compiler cache can work.
    environment = {
        **os.environ, "DEB_CFLAGS_STRIP": "-g -O2",
        "DEB_BUILD_OPTIONS": "noautodbgsym terse reproducible=-fixfilepath,-fixdebugpath "
                             + os.environ.get("DEB_BUILD_OPTIONS", ""),
        # debhelper's own build type, plain, would override the optimization level.
        "MUSTER_MESON_OPTIONS": "--buildtype=custom " + shlex.join(
            f"-D{option}" for option in ("optimization=3", "debug=false", *options))}
    subprocess.check_call(["dpkg-buildpackage", "--build=binary", "--no-sign", "--no-pre-clean"],
                          cwd=tree, env=environment, stdout=sys.stderr)
    if " -O" not in next(tree.glob("obj-*/compile_commands.json")).read_text("utf-8"):
        sys.exit("Meson ignored the optimization level, so the release would be slow")


def licenses(packages: list[Package]) -> Files:
    return {"LICENSE": read_file(ROOT / "LICENSE"),
            "THIRD-PARTY-NOTICES": notices(packages, LIBRARY_SOURCES)}


def pack_programs(tree: Path, out: Path) -> list[Package]:
    """Write the archive, the wheel and the npm package. Returns what they contain of Debian's."""
    prefix, installed = tree / "portable", tree / "debian/tmp/usr"
    build = next(tree.glob("obj-*"))
    libraries = link_programs(build, prefix)
    libraries["member"] = link_member_library(build, tree / "member")
    packages = packages_of(path for paths in libraries.values() for path in paths)
    name = f"{STEM}-linux-{MACHINE}"
    write_tar(out / f"{name}.tar.gz", name, {
        **read_files(prefix, prefix.rglob("*")),
        **read_files(installed, installed.glob("share/**/*")),
        **{f"share/muster/service/{file}": read_file(tree / "packaging" / file)
           for file in SERVICE_FILES},
        **{f"share/doc/muster/{file}": text for file, text in licenses(packages).items()}})
    # The static programs suit any C library. Only the module musterd needs a recent glibc.
    write_wheel(out, [prefix / "bin/muster", prefix / "bin/muster-guard"],
                list(tree.glob("member/*")),
                licenses(packages_of(libraries["muster"] | libraries["member"])),
                [f"manylinux2014_{MACHINE}", f"musllinux_1_1_{MACHINE}"])
    write_npm_package(out, prefix / "bin/muster", licenses(packages_of(libraries["muster"])))
    return packages


def build_release(work: Path, options: list[str], with_library_sources: bool) -> None:
    tree, out = work / STEM, work / "out"
    out.mkdir()
    sources = read_files(ROOT, source_paths())
    write_tar(out / f"{STEM}.tar.gz", STEM, sources)
    write_directory(tree, sources)
    compile_sources(tree, options)
    for path in work.glob("*.deb"):
        path.rename(out / path.name)
    say("linking the portable programs")
    packages = pack_programs(tree, out)
    if with_library_sources:
        say("downloading the sources of the LGPL libraries")
        write_tar(out / LIBRARY_SOURCES, Path(LIBRARY_SOURCES).stem,
                  download_sources(packages, work / "apt"))
    sums = "".join(f"{hashlib.sha256(path.read_bytes()).hexdigest()}  {path.name}\n"
                   for path in sorted(out.iterdir()))
    (out / f"SHA256SUMS-{MACHINE}").write_text(sums)


def main() -> None:
    parser = argparse.ArgumentParser(prog="tools/release", description=__doc__)
    parser.add_argument("directory", nargs="?", type=Path, default=ROOT / "build-release",
                        help="write the files here [build-release]")
    parser.add_argument("--no-library-sources", action="store_true",
                        help="skip the download of the LGPL libraries' sources, for private use")
    parser.add_argument("-D", action="append", default=[], dest="options", metavar="OPTION=VALUE",
                        help="set a Meson option")
    request = parser.parse_args()
    if not shutil.which("dpkg-buildpackage"):
        sys.exit("a release is built on Debian; use a debian:12 container")
    os.umask(0o022)
    os.environ.update(LC_ALL="C.UTF-8", TZ="UTC", SOURCE_DATE_EPOCH=str(release_time()))
    try:
        subprocess.check_call([sys.executable, ROOT / "tools/sync-version", "--check"])
        request.directory.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(prefix="muster-release-") as work:
            try:
                build_release(Path(work), request.options, not request.no_library_sources)
            finally:  # a failed download need not waste the build; the checksums come last
                for path in sorted(Path(work).glob("out/*")):
                    print(shutil.copy(path, request.directory))
    except (OSError, subprocess.CalledProcessError) as error:
        sys.exit(f"could not build the release: {error}")


if __name__ == "__main__":
    main()
