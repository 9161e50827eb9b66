# SPDX-License-Identifier: Apache-2.0
"""Prints the files it finds, then performs and prints random operations. See crash_model.py."""

import binascii
import ctypes
import mmap
import os
import time
import zlib

libc = ctypes.CDLL(None)
NAMES = ["a", "a", "b", "b", "c", "d", "e", "d/a", "d/b", "e/a", "d/e"]


def below(n):
    return int.from_bytes(os.urandom(4), "little") % n


def choice(values):
    return values[below(len(values))]


def tree(path):
    if os.path.islink(path):
        return os.readlink(path)
    if os.path.isdir(path):
        return {name: tree(f"{path}/{name}") for name in os.listdir(path)}
    with open(path, "rb") as file:
        return os.stat(path).st_ino, file.read()


def require(condition):
    if not condition:
        raise OSError


def on_file(verb, fd, data):
    size = os.fstat(fd).st_size
    at = choice([size, size, 0, below(size + 1), below(size + 5000)]) % 24000
    if verb == "truncate":
        os.ftruncate(fd, at)
    elif verb in ("allocate", "punch"):
        require(libc.fallocate(fd, 3 * (verb == "punch"), at, len(data)) == 0)
    elif verb in ("store", "msync"):
        require(size >= len(data))
        at = below(size - len(data) + 1)
        with mmap.mmap(fd, size) as view:
            view[at:at + len(data)] = data
            if verb == "msync":
                view.flush(at - at % 4096, at % 4096 + len(data))
    elif verb == "append":
        at = size
        os.writev(fd, [data[:3], data[3:]])
    elif below(2):
        os.pwrite(fd, data, at)
    else:
        os.lseek(fd, at, 0)
        os.write(fd, data)
    return at, len(data), data[0]


def perform(verb, path):
    other = choice(NAMES)
    if verb == "exchange":
        require(libc.renameat2(-100, path.encode(), -100, other.encode(), 2) == 0)
    elif verb in ("rename", "link"):
        require(verb == "rename" or not os.path.islink(path))  # tree() would not show it
        getattr(os, verb)(path, other)
    elif verb == "symlink":
        os.symlink("/nowhere/at-all", path)
    elif verb in ("mkdir", "rmdir", "unlink"):
        getattr(os, verb)(path)
    else:
        flags = {"create": os.O_CREAT | os.O_EXCL, "empty": os.O_TRUNC, "append": os.O_APPEND,
                 "dsync": choice([os.O_DSYNC, os.O_SYNC])}.get(verb, 0)
        fd = os.open(path, os.O_RDONLY if verb == "fsync" else os.O_RDWR | flags)
        try:
            if verb == "fsync":
                (sync := choice([os.fsync, os.fdatasync]))(fd)
                return other, 0, 0, sync is os.fdatasync
            if verb not in ("create", "empty"):
                data = bytes([1 + below(255)]) * (1 + below(choice([300, 6000])))
                return *on_file(verb, fd, data), flags != os.O_SYNC
        finally:
            os.close(fd)
    return (other,)


VERBS = ["write"] * 5 + ["append"] * 5 + ["create", "rename", "fsync"] * 3 + [
    "truncate", "empty", "allocate", "punch", "store", "msync", "dsync", "exchange", "link",
    "symlink", "mkdir", "rmdir", "unlink"]
os.chdir(os.environ["MUSTER_STATE"])
print("found", binascii.hexlify(zlib.compress(repr(tree(".")).encode())).decode())
for _ in range(20 + below(80)):
    verb = choice(VERBS)
    path = choice({"fsync": NAMES + ["."], "mkdir": ["d", "e"], "symlink": ["c"]}.get(verb, NAMES))
    try:
        print((verb, path, *perform(verb, path)))
    except OSError:
        pass
print("done")
time.sleep(99)
