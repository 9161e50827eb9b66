# SPDX-License-Identifier: Apache-2.0
"""Reads files while something else changes them: host_file_probes.py PROBE [SECONDS]

The working directory has the files of `prepare`. A probe must print the same natively and in a
private root, where the first change makes a copy. SECONDS pass before each change, so that a
snapshot can fall between opening and changing.
"""
import ctypes
import errno
import fcntl
import mmap
import os
import signal
import socket
import sys
import threading
import time

libc = ctypes.CDLL(None, use_errno=True)
libc.mmap.restype = ctypes.c_void_p
libc.mmap.argtypes = [ctypes.c_void_p, ctypes.c_size_t, *[ctypes.c_int] * 3, ctypes.c_long]
PAGE = mmap.PAGESIZE
OLD = b'old-0123456789'.ljust(3 * PAGE, b'.')
NUMBERED = [str(number) for number in range(100)]
PAUSE = float(sys.argv[2]) if __name__ == '__main__' and sys.argv[2:] else 0


def prepare(directory):
    (directory / 'tree').mkdir(parents=True)
    for name in ('f', 'g', 'tree/f', *READS, *NUMBERED):
        (directory / name).write_bytes(OLD)


def say(*values):
    os.write(1, ' '.join(map(str, values)).encode() + b'\n')


def fork(body):
    pid = os.fork()
    if pid == 0:
        body()
        os._exit(0)
    return pid


def wait(pid):
    assert os.waitpid(pid, 0)[1] == 0


def overwrite(*names):
    """Changes the start of each page, and adds to the end."""
    time.sleep(PAUSE)
    for name in names:
        fd = os.open(name, os.O_WRONLY)
        for offset in range(0, len(OLD) + 1, PAGE):
            os.pwrite(fd, b'new', offset)
        os.close(fd)


def change(*names):
    wait(fork(lambda: overwrite(*names)))


def reader(name='f'):
    return os.open(name, os.O_RDONLY)


def mapped(fd, flags, access=mmap.PROT_READ, offset=0):
    """Returns the address. Unlike Python's mmap, this keeps no descriptor."""
    return libc.mmap(None, len(OLD) - offset, access, flags, fd, offset)


def page_starts(address, count=3):
    return [ctypes.string_at(address + i * PAGE, 3) for i in range(count)]


# ---- Each way to read, as the first call after the reader wakes ----


def into_buffer(call):
    buffer = ctypes.create_string_buffer(5)
    vector = (ctypes.c_size_t * 2)(ctypes.addressof(buffer), 5)
    if call(vector) < 0:
        raise OSError(ctypes.get_errno(), 'read')
    return buffer.raw


def through_pipe(send):
    out, into = os.pipe()
    return os.read(out, send(into))


def copy_range(fd):
    """muster lacks this call, so programs fall back as on an older kernel."""
    target = os.open('copy', os.O_RDWR | os.O_CREAT)
    try:
        os.copy_file_range(fd, target, 5)
    except OSError as error:
        assert error.errno == errno.ENOSYS
        os.sendfile(target, fd, None, 5)
    return os.pread(target, 5, 0)


def size_by_statx(fd):
    status = (ctypes.c_uint64 * 32)()
    assert libc.statx(fd, b'', 0x1000, 0x200, status) == 0  # AT_EMPTY_PATH, STATX_SIZE
    return status[5]


ZERO = ctypes.c_long(0)
READS = {
    'read': lambda fd: os.read(fd, 5),
    'readv': lambda fd: into_buffer(lambda vector: libc.readv(fd, vector, 1)),
    'pread': lambda fd: os.pread(fd, 5, 0),
    'preadv': lambda fd: into_buffer(lambda vector: libc.preadv(fd, vector, 1, ZERO)),
    # muster lacks the call, and glibc falls back to preadv.
    'preadv2': lambda fd: into_buffer(lambda vector: libc.preadv2(fd, vector, 1, ZERO, 0)),
    'sendfile': lambda fd: through_pipe(lambda pipe: os.sendfile(pipe, fd, 0, 5)),
    'splice': lambda fd: through_pipe(lambda pipe: os.splice(fd, pipe, 5)),
    'copy_file_range': copy_range,
    'fstat': lambda fd: os.fstat(fd).st_size,
    'statx': size_by_statx,
    'seek_end': lambda fd: os.lseek(fd, 0, os.SEEK_END),
    'seek_hole': lambda fd: os.lseek(fd, 0, os.SEEK_HOLE),
    'fionread': lambda fd: fcntl.ioctl(fd, 0x541B, b'1234'),
    'map_shared': lambda fd: page_starts(mapped(fd, mmap.MAP_SHARED)),
    'map_private': lambda fd: page_starts(mapped(fd, mmap.MAP_PRIVATE)),
    'reopen': lambda fd: os.pread(reader(f'/proc/self/fd/{fd}'), 5, 0),
}


def probe_calls():
    for name, read in READS.items():
        fd = reader(name)
        os.pread(fd, 5, 0), os.fstat(fd)
        change(name)
        say(name, read(fd))


# ---- Descriptors ----


def probe_duplicates():
    """They share an offset, status flags and a lock, but not close-on-exec."""
    a, other = reader(), reader()
    b, high = os.dup2(a, 20), fcntl.fcntl(a, fcntl.F_DUPFD_CLOEXEC, 99)
    os.read(a, 2)
    change('f')
    say([os.read(fd, 2) for fd in (a, b, high, other)])
    say([os.get_inheritable(fd) for fd in (a, b, high)])
    os.set_blocking(a, False)
    say([os.get_blocking(fd) for fd in (b, other)])
    fcntl.flock(a, fcntl.LOCK_EX)
    say([libc.flock(fd, fcntl.LOCK_EX | fcntl.LOCK_NB) for fd in (b, other)], reader('g'))


def probe_inherited():
    fd = reader()
    out, into = os.pipe()
    child = fork(lambda: (os.read(out, 1), say(os.pread(fd, 3, 0), os.read(fd, 5))))
    change('f')
    say(os.read(fd, 2))
    os.write(into, b'x')
    wait(child)
    say(os.read(fd, 2))


def probe_passed():
    """One descriptor has arrived before the change, and two are still in flight."""
    a, b = socket.socketpair()
    kept, closed = reader(), reader()
    socket.send_fds(a, [b'x'], [kept])
    early, = socket.recv_fds(b, 1, 1)[1]
    socket.send_fds(a, [b'x'], [kept, closed])
    os.close(closed)
    change('f')
    late, alone = socket.recv_fds(b, 1, 2)[1]
    say(os.pread(alone, 3, 0), [os.read(fd, 2) for fd in (late, early, kept, alone)])


def probe_spawned():
    """The child makes the first change while its parent waits inside vfork."""
    fd = reader()
    address = mapped(fd, mmap.MAP_SHARED)
    time.sleep(PAUSE)
    wait(os.posix_spawn('/bin/sh', ['sh', '-c', 'printf "new\\n" >&4; read line <&5'], {},
                        file_actions=[(os.POSIX_SPAWN_DUP2, fd, 5),
                                      (os.POSIX_SPAWN_OPEN, 4, 'f', os.O_WRONLY, 0)]))
    say(os.pread(fd, 3, 0), os.read(fd, 3), page_starts(address))


def probe_truncated():
    first, second = reader(), reader('g')
    time.sleep(PAUSE)
    wait(fork(lambda: (os.truncate('f', 2), open('g', 'w').close())))
    say([(os.pread(fd, 5, 0), os.lseek(fd, 0, os.SEEK_END)) for fd in (first, second)])


def probe_renamed():
    """A descriptor follows its file, not its name."""
    moved, below, replaced = reader(), reader('tree/f'), reader('g')
    directory = reader('tree')
    wait(fork(lambda: (os.rename('f', 'g'), os.rename('tree', 'other'), overwrite('g', 'other/f'))))
    say([os.pread(fd, 3, 0) for fd in (moved, below, replaced)], os.listdir(directory))


def probe_changed_twice():
    """The copy precedes the pause, and the second change follows it."""
    fd = reader()
    addresses = [mapped(fd, flags) for flags in (mmap.MAP_SHARED, mmap.MAP_PRIVATE)]
    written = mapped(fd, mmap.MAP_PRIVATE, mmap.PROT_READ | mmap.PROT_WRITE)
    ctypes.memmove(written, b'own', 3)
    wait(fork(lambda: os.chmod('f', 0o600)))
    change('f')
    say(os.pread(fd, 3, 0), [page_starts(address) for address in (*addresses, written)])


# ---- Mappings ----


def probe_mappings():
    """A private mapping shows the change, except in the pages that the process has written."""
    fd = reader()
    shared, private = mapped(fd, mmap.MAP_SHARED), mapped(fd, mmap.MAP_PRIVATE)
    tail = mapped(fd, mmap.MAP_SHARED, offset=2 * PAGE)
    written = mapped(fd, mmap.MAP_PRIVATE, mmap.PROT_READ | mmap.PROT_WRITE)
    os.close(fd)
    page_starts(shared), page_starts(private)
    ctypes.memmove(written, b'old', 3)
    ctypes.memmove(written + 2 * PAGE, b'own', 3)
    libc.mprotect(ctypes.c_void_p(written + 2 * PAGE), PAGE, mmap.PROT_READ)
    change('f')
    say(page_starts(shared), page_starts(private), page_starts(tail, 1), page_starts(written))


def probe_written_through_a_mapping():
    fd = reader()
    address = mapped(fd, mmap.MAP_SHARED)
    time.sleep(PAUSE)
    wait(fork(lambda: mmap.mmap(os.open('f', os.O_RDWR), 0).write(b'new')))
    say(page_starts(address), os.pread(fd, 3, 0))


# ---- What the reader does meanwhile ----


def probe_threads():
    fd, changed = reader(), threading.Event()
    thread = threading.Thread(target=lambda: (changed.wait(), say(os.pread(fd, 3, 0))))
    thread.start()
    overwrite('f')
    changed.set()
    thread.join()
    say(os.pread(fd, 3, 0))


def probe_spinning():
    """The reader waits for the change without a system call."""
    address = mapped(reader(), mmap.MAP_SHARED)
    child = fork(lambda: (time.sleep(0.01), os.pwrite(os.open('f', os.O_WRONLY), b'n', 0)))
    deadline = time.monotonic() + 10
    while ctypes.string_at(address, 1) == b'o' and time.monotonic() < deadline:
        pass
    say(page_starts(address))
    wait(child)


def probe_stopped():
    fd = reader()
    child = fork(lambda: (os.kill(os.getpid(), signal.SIGSTOP), say(os.pread(fd, 3, 0))))
    os.waitpid(child, os.WUNTRACED)
    change('f')
    os.kill(child, signal.SIGCONT)
    wait(child)


def probe_signalled():
    """A few of these changes come when the reader is between sigsuspend and its handler."""
    handled = []
    signal.signal(signal.SIGUSR1, lambda *_: handled.append(1))
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1])
    for name in NUMBERED:
        fd, parent = reader(name), os.getpid()
        child = fork(lambda: (time.sleep(0.001), os.kill(parent, signal.SIGUSR1), os.sched_yield(),
                              os.truncate(name, 2)))
        libc.sigsuspend(ctypes.create_string_buffer(128))
        wait(child)
        say(len(handled), os.pread(fd, 3, 0), signal.pthread_sigmask(signal.SIG_BLOCK, []))
        os.close(fd)


PROBES = {name[6:]: probe for name, probe in globals().items() if name.startswith('probe_')}

if __name__ == '__main__':
    PROBES[sys.argv[1]]()
    say('done')
