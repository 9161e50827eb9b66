# SPDX-License-Identifier: Apache-2.0
"""License notices and source code for the libraries that a release contains."""
from __future__ import annotations

import getpass
import os
import re
import shlex
import subprocess
import sys
from pathlib import Path
from typing import Iterable, NamedTuple

from archives import File, Files, read_files
from source_tree import VERSION

# Source packages whose libraries need only a notice. Any other, known or not, gets its source
# shipped. libgcc has the GCC Runtime Library Exception; of e2fsprogs we take only libcom_err.
NOTICE_ONLY = re.compile(
    r"brotli|curl|cyrus-sasl2|e2fsprogs|gcc-\d+|hiredis|jansson|krb5|libarchive|libffi|libpsl"
    r"|libssh2|libuv1|libyaml|libzstd|lua5\.1|nghttp2|openldap|openssl|p11-kit|sqlite3|xxhash"
    r"|xz-utils|zlib|bzip2")
HEADER_ONLY = Path("/usr/include/xxhash.h")
COMMON_LICENSES = Path("/usr/share/common-licenses")
INTRODUCTION = """\
muster {version} is under the Apache License 2.0 (see LICENSE). This package also contains the
libraries below. libgcc comes from the compiler, and Debian has built the others. Their code is
unchanged; those in the wheel's musterd/lib have other names, which patchelf has written into them.
Each is covered by its own license, which follows the list. Those marked * are used under the GNU
Lesser General Public License.

The source code is distributed beside this package. Pass it on whenever you pass this on:

    muster-{version}.tar.gz: muster and its build scripts
    {sources}: the libraries marked *

You may modify these libraries, and reverse engineer the programs to debug your changes. To use a
modified shared library, replace its file in lib/muster. To rebuild the rest:

    1. On Debian, unpack the library with `dpkg-source -x NAME.dsc`, and change it.
    2. Build it with `dpkg-buildpackage -b --no-sign`, and install the resulting packages.
    3. In muster's source, run `tools/release --no-library-sources`.

"""


class Package(NamedTuple):
    source: str
    version: str  # of the source package
    name: str

    def needs_source(self) -> bool:
        return not NOTICE_ONLY.fullmatch(self.source)


def compiler_runtime() -> Path:
    """The directory of the compiler's libgcc, which is named after GCC's version."""
    command = [*shlex.split(os.environ.get("CC") or "cc"), "-print-libgcc-file-name"]
    return Path(subprocess.check_output(command, text=True).strip()).parent.resolve()


def packages_of(libraries: Iterable[Path]) -> list[Package]:
    """The result always has libgcc, which dpkg need not know."""
    runtime = compiler_runtime()
    libgcc = Package(f"gcc-{runtime.name.partition('.')[0]}", runtime.name, "libgcc")
    libraries = [path for path in libraries if path.parent.resolve() != runtime]
    # dpkg knows some files under /lib, and others under /usr/lib.
    patterns = {re.sub("^(/usr)?", "*", str(path.resolve())) for path in (*libraries, HEADER_ONLY)}
    owners = subprocess.check_output(["dpkg-query", "--search", *patterns], text=True)
    names = {name for name, path in re.findall(r"(?m)^(\S+): (?:/usr)?(/.*)", owners)
             if "*" + path in patterns}
    rows = subprocess.check_output(
        ["dpkg-query", "--show", "-f", "${source:Package} ${source:Version} ${Package}\n", *names],
        text=True)
    return sorted([libgcc, *(Package(*row.split()) for row in rows.splitlines())])


def notices(packages: list[Package], sources: str) -> File:
    """`sources` names the archive with the result of download_sources."""
    text = INTRODUCTION.format(version=VERSION, sources=sources)
    titles: dict[str, str] = {}  # by text, which the packages of one source usually share
    for package in packages:
        text += (f"  {'*' if package.needs_source() else ' '} {package.name}, "
                 f"from {package.source} {package.version}\n")
        # Every version of libgcc has the terms that come with Debian's.
        directory = "libgcc-s1" if package.name == "libgcc" else package.name
        notice = Path("/usr/share/doc", directory, "copyright").read_text("utf-8", "replace")
        titles.setdefault(notice, package.source)
    # Debian's notices refer to these. Version 3 of the LGPL incorporates the GPL.
    cited = {"GPL-3", "LGPL-3", *re.findall(r"common-licenses/([\w.-]*\w)", "".join(titles))}
    for path in sorted(COMMON_LICENSES.iterdir()):
        if path.name in cited:
            titles[path.read_text("utf-8")] = str(path.resolve())
    for notice, title in titles.items():
        text += f"\n{'=' * 80}\n{title}\n{'=' * 80}\n\n{notice}"
    return File(text.encode())


def download_sources(packages: list[Package], work: Path) -> Files:
    """Fetch the exact versions from this machine's mirror. Its own apt state stays as it is."""
    for name in ("lists/partial", "empty", "sources"):
        (work / name).mkdir(parents=True)
    mirrors = subprocess.check_output(
        ["apt-get", "indextargets", "--format", "deb-src $(REPO_URI) $(RELEASE) main",
         "Origin: Debian"], text=True)
    if not mirrors.strip():
        sys.exit("apt knows no Debian mirror for the libraries' sources; run 'apt-get update'")
    (work / "sources.list").write_text("\n".join(sorted(set(mirrors.splitlines()))) + "\n")
    (work / "apt.conf").write_text(f"""
        Dir {{ State::lists "{work}/lists"; Cache "{work}"; }};
        Dir::Etc {{ SourceList "{work}/sources.list"; SourceParts "{work}/empty"; }};
        APT::Sandbox::User "{getpass.getuser()}";\n#clear APT::Update;\n""")
    apt = ["apt-get", "-qq", "-c", str(work / "apt.conf")]
    subprocess.check_call([*apt, "update", "--error-on=any"])
    missing = [package.name for package in packages if package.needs_source() and subprocess.call(
        [*apt, "source", "--download-only", "--only-source", f"{package.source}={package.version}"],
        cwd=work / "sources", stdout=subprocess.DEVNULL)]
    if missing:
        sys.exit(f"the release is incomplete: cannot download the source of {', '.join(missing)}. "
                 "Install versions whose source your mirror has, usually the latest; or, for "
                 "private use, pass --no-library-sources")
    return read_files(work / "sources", (work / "sources").iterdir())
