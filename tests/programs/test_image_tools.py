# SPDX-License-Identifier: Apache-2.0
"""Images with real tools and servers: umoci, skopeo, musl, gdb and examples/compose."""

import os
import shutil
import stat
import subprocess
import tarfile
from pathlib import Path

import pytest

from image_case import (IMAGE_LOADER, ImageCase, directory, hard_link, libraries, link, programs,
                        saved, tar, tiny_layer)
from real_case import ROOT

pytestmark = [pytest.mark.release, pytest.mark.needs("muster-images")]

PROGRAM = r"""#include <stdio.h>
#include <unistd.h>
int answer = 42, zeros[9999];
int main(void) { dprintf(1, "%d %d %d\n", getuid(), answer++, zeros[0] + zeros[9998]); pause(); }"""
ACCOUNTS = {"etc/passwd": "root:x:0:0::/root:/bin/sh\npostgres:x:999:999::/:/bin/sh\n"
                          "redis:x:998:998::/:/bin/sh\n",
            "etc/group": "root:x:0:\npostgres:x:999:\nredis:x:998:\n"}
POSTGRES = """#!/bin/sh -e
[ $(id -u) != 0 ] || { chown -R postgres $PGDATA; exec setpriv --reuid postgres $0 "$@"; }
[ -e $PGDATA/PG_VERSION ] || {
    initdb --auth-local=peer; echo host all all all trust >>$PGDATA/pg_hba.conf
    pg_ctl start; psql -f /docker-entrypoint-initdb.d/schema.sql; pg_ctl stop; }
exec "$@" -h '*'"""
REDIS = '#!/bin/sh -e\nchown -R redis .; exec setpriv --reuid redis "$@"'


def example_images(base=(), postgres=POSTGRES, redis=REDIS):
    """Stand-ins for the images of examples/compose."""
    base = [tar({**programs("sh", "id", "chown", "setpriv", "find", "grep", "locale"), **ACCOUNTS,
                 "var/run": link("/run"), "run": directory()}), *base]
    home = sorted(Path("/usr/lib/postgresql").iterdir())[-1]
    python = Path("/usr/lib") / Path("/usr/bin/python3").resolve().name
    tools = [home / "bin" / name for name in ("postgres", "initdb", "pg_ctl", "psql", "pg_isready")]
    share = Path("/usr/share/postgresql") / home.name
    files = [*tools, *home.glob("lib/*.so"), *(p for p in share.iterdir() if p.name != "man")]
    yield "postgres:15", saved(
        tar({**{str(p): p for p in files}, **libraries(*tools), "start": postgres,
             "usr/share/zoneinfo/UTC": Path("/usr/share/zoneinfo/UTC"),
             "run/postgresql": directory(uid=999, gid=999, mode=0o3777),
             "var/lib/postgresql/data": directory(uid=999, gid=999, mode=0o1777)}), *base,
        Entrypoint=["/start"], Cmd=["postgres"], StopSignal="SIGINT", ExposedPorts={"5432/tcp": {}},
        Env=[f"PATH={home}/bin:/bin", "PGDATA=/var/lib/postgresql/data", f"PG_MAJOR={home.name}"])
    yield "redis:7", saved(  # the official build has no protected mode
        *base, tar({**programs("redis-server"), "start": redis,
                    "usr/local/bin/redis-server":
                    '#!/bin/sh\nexec /bin/redis-server "$@" --protected-mode no'}),
        Entrypoint=["/start"], WorkingDir="/data", ExposedPorts={"6379/tcp": {}})
    modules = [*python.glob("*.py"), *(python / name for name in (
        "__pycache__", "encodings", "collections", "re", "lib-dynload"))]
    yield "python:3.15-slim", saved(
        *base, tar({**programs("python3"), **{str(p): p for p in modules}}))


def listing(root):
    def describe(path):
        s = path.lstat()
        return s.st_mode, ((path.read_bytes(), s.st_nlink, s.st_mtime) if stat.S_ISREG(s.st_mode)
                           else path.is_symlink() and os.readlink(path))
    return {Path(top, name).relative_to(root): describe(Path(top, name))
            for top, directories, files in os.walk(root) for name in directories + files}


class Tools(ImageCase):
    def need(self, *names):
        for name in names:
            if not shutil.which(name):
                self.skipTest(name + " is not installed")

    def shell(self, script, text=""):
        subprocess.run(["sh", "-ec", script], cwd=self.folder, check=True, input=text, text=True)

    def test_the_tree_is_that_of_umoci(self):
        self.need("umoci", "skopeo")
        for i, layer in enumerate([
                tiny_layer(),
                tar({"a/b/old": "", "d/x": "", "f": "1", "to": link("/a"), "h": hard_link("f"),
                     "pipe": {"type": tarfile.FIFOTYPE}, "tmp": directory(mode=0o1777),
                     "é" * 99 + "/" + "n" * 200: {"mode": 0o4555, "mtime": 12345}}),
                tar({"a/.wh..wh..opq": "", "to/new": "", "d": "2", "f": directory()})]):
            (self.folder / f"{i}.tar").write_bytes(layer)
        self.shell("""umoci init --layout oci; umoci new --image oci:t
            for i in 0 1 2; do umoci raw add-layer --image oci:t $i.tar; done
            umoci unpack --rootless --image oci:t edit; (cd edit/rootfs; rm -r data; ln d e)
            umoci repack --image oci:t edit; umoci unpack --rootless --image oci:t expected
            skopeo copy -q oci:oci:t oci-archive:oci.tar
            skopeo copy -q oci:oci:t docker-archive:docker.tar:app:1
            skopeo copy -q --dest-compress-format zstd docker-archive:docker.tar oci:zstd:t""")
        self.mock("skopeo", '[ "$2" = docker://app:1 ] && exec skopeo copy oci:oci:t "$3"')
        for reference in "./oci", "oci.tar", "./docker.tar:app:1", "./zstd:t", "app:1":
            self.assertEqual(listing(self.unpack(reference)),
                             listing(self.folder / "expected/rootfs"))

    def test_musl_images_without_a_shell(self):
        self.need("musl-gcc")
        for flags in "-static", "-no-pie -Wl,-I/lib/only-here.so", "-Wl,-I/lib/only-here.so":
            self.shell(f"musl-gcc {flags} -o app -x c -", PROGRAM)
            (self.folder / "app.tar").write_bytes(saved(
                tar({"app": self.folder / "app",
                     "lib/only-here.so": next(Path("/lib").glob("ld-musl-*"))}),
                Cmd=["/app"], User="7"))
            self.assertEqual(self.lines(), ["7 42 0"])

    def test_gdb_finds_the_program_and_its_libraries(self):
        self.shell(f"cc -g -Wl,-I{IMAGE_LOADER} -o app -x c -", PROGRAM)
        self.image({"app": self.folder / "app"}, Cmd=["/app"])
        self.write()
        self.mock("gdb", 'exec gdb "$@" -nx -batch -ex bt -ex "print answer" -ex "info shared"')
        self.assertRegex(self.muster(0, "replay", "x.yaml", "--at", "1s", "--gdb"),
                         r"(?s)pause.* in main .*= 43.*/rootfs/lib/\S*libc.so")

    def test_the_example_gives_a_finding_that_its_fix_resolves(self):
        self.need("redis-server", "pg_ctlcluster")
        shutil.copytree(ROOT / "examples/compose", self.folder, dirs_exist_ok=True)
        for name, archive in example_images():
            (self.folder / name).write_bytes(archive)
        self.mock("docker", 'case $1 in image) echo $5;; save) cp $4 "$3";; *) exit 1;; esac')
        # The output of `docker compose config --format json --no-path-resolution`.
        self.mock("docker-compose", f"cat '{ROOT}/tests/fuzz/corpus/compose/example'")
        self.muster(0, "new", "--compose", "compose.yaml")
        muster = Path(self.program)
        self.program = muster.parents[1] / "tests/supervisor/contained"
        self.assertIn("is still unhealthy", self.muster(
            2, muster, "fuzz", "scenario.yaml", "--fail-fast", "--runs", 200, "--shrink-time", 0))
        worker = self.folder / "invoices.py"
        worker.write_text(
            worker.read_text().replace("{number})", "{number}) ON CONFLICT DO NOTHING"))
        self.muster(0, muster, "run", "findings")
