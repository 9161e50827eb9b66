# SPDX-License-Identifier: Apache-2.0
"""Builds container images from the host's files. muster gets a PATH without any real engine."""

import functools
import hashlib
import io
import json
import os
import re
import shutil
import subprocess
import tarfile
from pathlib import Path

from architecture import IMAGE_ARCH, LOADER
from real_case import RealCase

IMAGE_LOADER = LOADER.replace("ld-linux", "ld-image")
PYTEST = ["pytest", "_pytest", "pluggy", "iniconfig", "packaging", "attr", "py.py", "py"]
USERS = {"etc/passwd": "root:x:0:0::/root:/bin/sh\napp:x:999:998::/home/app:/bin/sh\n",
         "etc/group": "root:x:0:\napp:x:998:\nstaff:x:50:other,app\n"}


def digest(data):
    return "sha256:" + hashlib.sha256(data).hexdigest()


def link(target):
    return {"type": tarfile.SYMTYPE, "linkname": str(target)}


def hard_link(target):
    return {"type": tarfile.LNKTYPE, "linkname": str(target)}


def directory(**attributes):
    return {"type": tarfile.DIRTYPE, **attributes}


def tar(entries):
    """A value is content, a file or tree of the host, or attributes of a TarInfo."""
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w", dereference=True) as archive:
        for name, value in entries.items():
            if isinstance(value, Path):
                archive.add(value, name)
                continue
            keys = {"mode": 0o755, **(value if isinstance(value, dict) else {"data": value})}
            data = keys.pop("data", b"")
            data = data.encode() if isinstance(data, str) else data
            info = tarfile.TarInfo(name)
            for key, attribute in {"size": len(data), **keys}.items():
                setattr(info, key, attribute)
            archive.addfile(info, io.BytesIO(data))
    return buffer.getvalue()


def libraries(*files):
    listing = subprocess.run(["ldd", *files], text=True, capture_output=True).stdout
    # An image has no cache of the loader, which would lead to a library under /opt.
    return {re.sub("^opt/.*/", "usr/lib/", path[1:]): Path(path)
            for path in re.findall(r"(/\S+) \(0x", listing)}


def programs(*names):
    paths = {"bin/" + name: Path(shutil.which(name, path="/usr/bin:/usr/sbin")) for name in names}
    return {**paths, **libraries(*paths.values())}


@functools.cache
def tiny_layer():
    """Its dynamic loader has a name that the host lacks."""
    files = programs("sh", "sleep", "id", "stat", "chown", "setpriv", "rm", "sync", "readlink")
    return tar({**USERS, "data": directory(uid=999, gid=50, mode=0o2770),
                "data/seed": {"uid": 7, "data": "seed\n"},
                **{name.replace("ld-linux", "ld-image"):
                   path.read_bytes().replace(LOADER.encode(), IMAGE_LOADER.encode())
                   for name, path in files.items()}})


def config_of(layers, architecture=IMAGE_ARCH, **config):
    return json.dumps({"os": "linux", "architecture": architecture, "config": config, "rootfs":
                       {"type": "layers", "diff_ids": list(map(digest, layers))}}).encode()


def saved(*layers, **keys):
    """An archive as from `docker save`."""
    config = config_of(layers, **keys)
    files = {f"{i}/layer.tar": layer for i, layer in enumerate(layers)}
    name = digest(config)[7:] + ".json"
    manifest = [{"Config": name, "RepoTags": ["app:1"], "Layers": list(files)}]
    return tar({**files, name: config, "manifest.json": json.dumps(manifest)})


def python_image():
    """Has sh, curl, Python and pytest."""
    python = Path("/usr/lib") / Path("/usr/bin/python3").resolve().name
    files = [p for p in python.iterdir() if not p.name.startswith(("config-", "test"))]
    files += [Path("/usr/lib/python3/dist-packages") / name for name in PYTEST]
    return saved(tar({**programs("sh", "python3", "curl"), "tmp": directory(mode=0o1777),
                      **libraries(*python.glob("lib-dynload/*.so")),
                      **{str(p): p for p in files if p.exists()}}))


class ImageCase(RealCase):
    def setUp(self):
        super().setUp()
        (self.folder / "bin").mkdir()
        self.environment = {"PATH": str(self.folder / "bin"), **{
            k: v for k, v in self.environment.items()
            if re.search("TMPDIR|XDG_CACHE|SAN_|GCOV_", k)}}
        self.cache = self.folder / "cache/muster/images"

    def mock(self, name, script):
        path = self.folder / "bin" / name
        path.write_text(f'#!/bin/sh\nPATH=/usr/bin:/bin\necho "{name} $*" >>calls\n{script}\n')
        path.chmod(0o755)

    def calls(self):
        lines = (self.folder / "calls").read_text().splitlines()
        os.remove(self.folder / "calls")
        return [" ".join(line.split()[:2]) for line in lines]

    def image(self, *layers, name="app.tar", **keys):
        (self.folder / name).write_bytes(saved(tiny_layer(), *map(tar, layers), **keys))

    def write(self, script=None, config=None, cluster=None, **keys):
        run = {"run": ["sh", "-c", script + "\nexec sleep 999"]} if script else {}
        cluster = {"process": "command", "nodes": 1, **(cluster or {}),
                   "config": {"image": "./app.tar", **run, **(config or {})}}
        (self.folder / "x.yaml").write_text(json.dumps(
            {"version": 2, "seeds": 1, "duration": "9s", "cluster": cluster, **keys}))

    def lines(self, *parts, **keys):
        self.write(*parts, **keys)
        self.play(0, "--strict")
        return self.printed()

    def unpack(self, reference="./app.tar"):
        """The tree of an image without a command."""
        self.muster(0, "cache", "--clear")
        self.write(config={"image": reference})
        self.assertIn("no entrypoint or command", self.play(65))
        return next(self.cache.glob("sha256/*/rootfs"))
