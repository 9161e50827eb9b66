# SPDX-License-Identifier: Apache-2.0
"""Prints the results of seeded, random file operations in the trees t0, t1, ... of the working
directory. usage: file_operations.py TREES"""

import errno
import os
import random
import stat
import sys

STEPS = 40


def populate(top, r, depth=0):
    os.mkdir(top)
    for name in "abc":
        path, kind = f"{top}/{name}", r.random() * (1 if depth else 0.6)
        if kind < 0.45 and depth < 2:
            populate(path, r, depth + 1)
        elif kind < 0.75:
            with open(path, "w") as file:
                file.write(str(kind))
        elif kind < 0.9:
            os.symlink(r.choice(["a", "b/c", "d", "c/../b"]), path)


def opened(path, flags, use):
    fd = os.open(path, flags, 0o644)
    try:
        return use(fd)
    finally:
        os.close(fd)


def read(path):
    return opened(path, os.O_RDONLY, lambda fd: os.read(fd, 99))


def write(path, flags):
    return opened(path, os.O_WRONLY | flags, lambda fd: os.write(fd, b"x"))


def dump(path):
    mode = os.lstat(path).st_mode
    if stat.S_ISDIR(mode):
        return mode, [(name, dump(f"{path}/{name}")) for name in sorted(os.listdir(path))]
    return mode, os.readlink(path) if stat.S_ISLNK(mode) else read(path)


def entries(path):
    return sorted((e.name, e.is_symlink(), e.is_dir(follow_symlinks=False))
                  for e in os.scandir(path))


OPERATIONS = {
    "mkdir": lambda p, q: os.mkdir(p),
    "rmdir": lambda p, q: os.rmdir(p),
    "unlink": lambda p, q: os.unlink(p),
    "rename": os.rename,
    "link": os.link,
    "symlink": lambda p, q: os.symlink("b", p),
    "readlink": lambda p, q: os.readlink(p),
    "stat": lambda p, q: os.stat(p).st_mode,
    "lstat": lambda p, q: os.lstat(p).st_mode,
    "samefile": os.path.samefile,
    "chmod": lambda p, q: os.chmod(p, 0o750),
    "truncate": lambda p, q: os.truncate(p, 2),
    "utime": lambda p, q: (os.utime(p, (1, 2)), os.stat(p)[7:9]),
    "xattr": lambda p, q: (os.setxattr(p, "user.a", b"1"), os.getxattr(q, "user.a")),
    "access": lambda p, q: os.access(p, os.W_OK),
    "read": lambda p, q: read(p),
    "append": lambda p, q: write(p, os.O_CREAT | os.O_APPEND),
    "create": lambda p, q: write(p, os.O_CREAT | os.O_EXCL),
    "rewrite": lambda p, q: write(p, os.O_TRUNC),
    "list": lambda p, q: entries(p),
    "fchmod": lambda p, q: opened(p, 0, lambda fd: os.fchmod(fd, 0o711)),
    "futimes": lambda p, q: opened(p, 0, os.utime),
    "unlinkat": lambda p, q: opened(p, os.O_NOFOLLOW, lambda fd: os.unlink("a", dir_fd=fd)),
    "mkdirat": lambda p, q: opened(p, 0, lambda fd: (os.mkdir("d", dir_fd=fd), entries(fd))),
    "reopen": lambda p, q: opened(
        p, 0, lambda fd: (write(f"/proc/self/fd/{fd}", 0), os.read(fd, 9))),
    "rename open": lambda p, q: opened(p, 0, lambda fd: (os.rename(p, q), entries(fd))),
}


def choose_path(top, r):
    """Mostly through directories that exist, so that many operations succeed."""
    path = f"{top}/{r.choice('abcd')}"
    while r.random() < (0.7 if os.path.isdir(path) else 0.05):
        path += "/" + r.choice("aabbccd")
    return path + r.choice([""] * 14 + ["/", "/../a"])


def main():
    os.umask(0o22)
    for seed in range(int(sys.argv[1])):
        r = random.Random(seed)
        for _ in range(STEPS):
            paths = [choose_path(f"t{seed}", r) for _ in range(2)]
            name = r.choice(list(OPERATIONS))
            try:
                result = OPERATIONS[name](*(r.choice(["", os.getcwd() + "/"]) + p for p in paths))
            except OSError as error:
                result = "error " + errno.errorcode[error.errno]
            print(name, *paths, result)
        print(dump(f"t{seed}"))


if __name__ == "__main__":
    main()
