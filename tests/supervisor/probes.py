# SPDX-License-Identifier: Apache-2.0
"""One probe for each family of system calls: probes.py FAMILY

A probe prints what it observes, and must print the same natively and under the supervisor.
"""
import ctypes
import errno
import fcntl
import mmap
import os
import select
import signal
import socket
import struct
import sys
import termios
import threading
import time
from socket import AF_INET, AF_INET6, AF_UNIX, SOCK_DGRAM, SOCK_SEQPACKET, SOL_SOCKET

libc = ctypes.CDLL(None, use_errno=True)
LARGE = bytes(range(251)) * 12000


def show(call, *arguments):
    try:
        result = call(*arguments)
    except OSError as error:
        result = errno.errorcode[error.errno]
    print(f'line {sys._getframe(1).f_lineno}: {result}')


def events(file, awaited=0):
    poller = select.poll()
    if awaited:
        poller.register(file, awaited)
        poller.poll()
    poller.register(file, select.POLLIN | select.POLLOUT | select.POLLRDHUP)
    return [found for _, found in poller.poll(0)]


def child(body):
    pid = os.fork()
    if pid == 0:
        os._exit(body() or 0)
    return pid


def status(pid, options=0):
    return os.waitpid(pid, options)[1]


def connection():
    with socket.create_server(('127.0.0.1', 0)) as server:
        return socket.create_connection(server.getsockname()), server.accept()[0]


def probe_tcp():
    a, b = connection()
    print(a.getsockname() == b.getpeername(), events(a), events(socket.socket()))
    show(a.connect, b.getsockname())
    show(socket.socket().connect, b.getsockname())
    show(socket.socket().bind, b.getsockname())
    show(socket.socket().recv, 1)
    show(socket.socket().send, b'x')
    show(b.recv, 1, socket.MSG_DONTWAIT)
    refused = socket.socket()
    refused.setblocking(False)
    show(refused.connect, b.getsockname())
    print(events(refused, select.POLLOUT), refused.getsockopt(SOL_SOCKET, socket.SO_ERROR))
    a.sendmsg([b'ab', b'cd'])
    print(b.recv(3, socket.MSG_PEEK), fcntl.ioctl(b, termios.FIONREAD, bytes(4)), b.recv(9))
    writer = child(lambda: a.send(LARGE) != len(LARGE))
    print(b.recv(len(LARGE), socket.MSG_WAITALL) == LARGE, status(writer))
    a.shutdown(socket.SHUT_WR)
    print(b.recv(1), events(b), b.send(b'late'), a.recv(9))
    show(a.send, b'x')
    b.close()
    print(a.recv(1), events(a))
    for ending in ('idle', 'unread', 'linger'):
        a, b = connection()
        if ending == 'unread':
            a.send(b'x')
            events(b, select.POLLIN)
        b.setsockopt(SOL_SOCKET, socket.SO_LINGER, struct.pack('ii', ending == 'linger', 0))
        b.close()
        print(ending, events(a, select.POLLIN))
        show(a.recv, 1)
        show(a.send, b'x')
        show(events, a, select.POLLHUP)
        show(a.recv, 1)
        show(a.send, b'x')
        show(a.getpeername)
    with socket.create_server(('127.0.0.1', 0)) as server:
        never_accepted = socket.create_connection(server.getsockname())
        events(server, select.POLLIN)
    show(never_accepted.recv, 1)


def probe_tcp_info():
    a, b = connection()
    show(a.getsockopt, socket.SOL_TCP, socket.TCP_INFO, 1)
    a.shutdown(socket.SHUT_WR)
    b.recv(1)
    b.send(b'acknowledges the FIN')
    a.recv(99)
    for each in (a, b, socket.socket(), socket.create_server(('127.0.0.1', 0))):
        show(each.getsockopt, socket.SOL_TCP, socket.TCP_INFO, 1)


def probe_socket_options():
    a, _ = connection()
    for option in (socket.SO_TYPE, socket.SO_DOMAIN, socket.SO_PROTOCOL, socket.SO_KEEPALIVE):
        show(a.getsockopt, SOL_SOCKET, option)
    for option in (socket.TCP_NODELAY, socket.TCP_KEEPIDLE, socket.TCP_KEEPCNT):
        show(a.setsockopt, socket.SOL_TCP, option, 0)
        show(a.setsockopt, socket.SOL_TCP, option, 1)
        show(a.getsockopt, socket.SOL_TCP, option)
    a.setsockopt(SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack('ll', 0, 20000))
    show(a.recv, 1)
    first = socket.create_server(('127.0.0.1', 0), reuse_port=True)
    for reuses in (True, False):
        show(lambda: socket.create_server(first.getsockname(), reuse_port=reuses).close())


def probe_udp():
    a, b = socket.socket(AF_INET, SOCK_DGRAM), socket.socket(AF_INET, SOCK_DGRAM)
    b.bind(('127.0.0.1', 0))
    show(a.send, b'x')
    for data in (b'long', b'', b'x'):
        a.sendto(data, b.getsockname())
        data, _, flags, (host, port) = b.recvmsg(2)
        print(data, flags, host, port == a.getsockname()[1])
    a.connect(b.getsockname())
    show(a.send, bytes(65520))
    b.close()
    a.send(b'x')
    show(a.recv, 1)


def probe_ipv6():
    for host, family in (('::1', AF_INET6), ('::ffff:127.0.0.1', AF_INET)):
        server, client = socket.socket(AF_INET6), socket.socket(family)
        server.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 0)
        server.bind((host, 0))
        server.listen()
        client.connect((host.removeprefix('::ffff:'), server.getsockname()[1]))
        accepted, address = server.accept()
        print(address[0], client.getpeername()[0], client.send(b'hi'), accepted.recv(9))


def probe_unix_sockets():
    for name in ('socket', '\0' + os.urandom(8).hex()):
        server, a = socket.socket(AF_UNIX), socket.socket(AF_UNIX)
        show(a.connect, name)
        server.bind(name)
        show(a.connect, name)
        show(socket.socket(AF_UNIX).bind, name)
        server.listen()
        a.connect(name)
        b, address = server.accept()
        print(repr(address), os.fsdecode(a.getpeername()) == name, a.send(b'hi'), b.recv(1))
        print(b.getsockopt(SOL_SOCKET, socket.SO_PEERCRED) == os.getpid())
        b.close()
        show(events, a)
        show(a.send, b'x')
        show(a.recv, 1)
        show(a.recv, 1)
    print(os.stat('socket').st_mode >> 12)
    for kind in (SOCK_DGRAM, SOCK_SEQPACKET):
        a, b = socket.socketpair(AF_UNIX, kind)
        print(a.send(b'one'), a.send(b'two'), b.recv(2), b.recv(9))
    log = socket.socket(AF_UNIX, SOCK_DGRAM)
    log.bind('log')
    print(socket.socket(AF_UNIX, SOCK_DGRAM).sendto(b'x', 'log'), log.recvfrom(9))


def probe_descriptor_passing():
    a, b = socket.socketpair()
    receiver = child(lambda: sum(os.write(fd, b'hi') for fd in socket.recv_fds(b, 1, 2)[1]))
    reader, writer = os.pipe()
    file = os.open('file', os.O_CREAT | os.O_RDWR)
    socket.send_fds(a, [b'x'], [writer, file])
    os.close(writer)
    print(status(receiver), os.read(reader, 9), os.read(reader, 9), os.lseek(file, 0, os.SEEK_CUR))
    show(socket.send_fds, a, [b'x'], [99])
    socket.send_fds(a, [b'x'], [file])
    show(b.recvmsg, 1)


def probe_interfaces():
    print(socket.if_nameindex()[0], socket.if_nametoindex('lo'), socket.if_indextoname(1))
    print(fcntl.ioctl(socket.socket(), 0x8915, b'lo'.ljust(40, b'\0'))[20:24])  # SIOCGIFADDR


def probe_transfer():
    reader, writer = os.pipe()
    print(events(reader), events(writer), os.writev(writer, [b'a', b'bc']), events(reader))
    show(os.read, writer, 1)
    show(os.write, reader, b'x')
    print(libc.write(writer, 8, 1), ctypes.get_errno())
    os.close(writer)
    print(events(reader), os.read(reader, 9), events(reader), os.read(reader, 9))
    reader, writer = os.pipe()
    os.close(reader)
    show(events, writer)
    show(os.write, writer, b'x')
    a, b = connection()
    file = os.open('file', os.O_CREAT | os.O_RDWR)
    os.pwrite(file, LARGE, 0)
    print(os.sendfile(a.fileno(), file, 5, 3), b.recv(9))
    sender = child(lambda: os.sendfile(a.fileno(), file, None, 1 << 30) != len(LARGE))
    print(b.recv(len(LARGE), socket.MSG_WAITALL) == LARGE, status(sender), os.read(file, 1))


def probe_pipes():
    os.mkfifo('fifo')
    show(os.open, 'fifo', os.O_WRONLY | os.O_NONBLOCK)
    reader = os.open('fifo', os.O_RDONLY | os.O_NONBLOCK)
    print(events(reader), os.read(reader, 1), os.system('echo a >fifo'), events(reader))
    print(fcntl.ioctl(reader, termios.FIONREAD, bytes(4)), os.close(reader))
    for delay in (0, 0.02):
        writer = child(lambda: time.sleep(delay) or os.system('echo b >fifo'))
        print(time.sleep(0.01), open('fifo', 'rb').read(), status(writer))
    both = os.open('fifo', os.O_RDWR)
    print(os.write(both, b'c'), events(both), os.read(both, 9), os.path.samefile(both, 'fifo'))
    victim = child(signal.pause)
    reader, writer = os.pipe()
    show(os.read, os.open(f'/dev/fd/{reader}', os.O_RDONLY | os.O_NONBLOCK), 1)
    fcntl.fcntl(reader, fcntl.F_SETOWN, victim)
    fcntl.fcntl(reader, fcntl.F_SETSIG, signal.SIGKILL)
    fcntl.fcntl(reader, fcntl.F_SETFL, os.O_ASYNC)
    print(os.close(writer), status(victim))


def probe_descriptors():
    counter = os.eventfd(2, os.EFD_SEMAPHORE | os.EFD_NONBLOCK)
    for fd in (os.dup(counter), os.dup2(counter, 50), counter):
        show(os.eventfd_read, fd)
    os.closerange(3, 5000)
    show(os.fsync, 50)
    print(os.system('echo reopened >/dev/stdout'))
    reader, writer = os.pipe()
    thread = threading.Thread(target=os.write, args=(writer, LARGE))
    thread.start()
    while events(writer):
        time.sleep(0.001)
    os.close(writer)  # the blocked write keeps the pipe open
    print(len(open(reader, 'rb').read()), thread.join())
    for lock in (fcntl.flock, fcntl.lockf):
        with open('lock', 'w') as file:
            lock(file, fcntl.LOCK_EX)
            status(child(lambda: show(lock, open('lock', 'w'), fcntl.LOCK_EX | fcntl.LOCK_NB)))
            waiter = child(lambda: lock(open('lock', 'w'), fcntl.LOCK_EX))
            time.sleep(0.02)
            print(os.waitpid(waiter, os.WNOHANG), lock(file, fcntl.LOCK_UN), status(waiter))


def probe_poll():
    for mode in (0, select.EPOLLET, select.EPOLLONESHOT):
        (reader, writer), epoll = os.pipe(), select.epoll()
        epoll.register(reader, select.EPOLLIN | mode)
        show(epoll.register, reader)
        show(epoll.unregister, writer)
        show(epoll.register, open(__file__))
        for _ in range(2):
            print(epoll.poll(0.001), os.write(writer, b'x'), events(epoll))
            print(epoll.poll(0), epoll.poll(0), os.read(reader, 1))
        os.write(writer, b'x')
        show(select.select, [reader], [writer], [reader], 0)
        epoll.modify(reader, select.EPOLLIN | mode)
        print(events(epoll), os.close(reader), epoll.poll(0), events(reader))
        show(select.select, [reader], [], [], 0)


def probe_signals():
    usr1, queued = signal.SIGUSR1, signal.SIGRTMIN
    signal.signal(usr1, lambda *_: print('handled'))
    os.kill(os.getpid(), usr1)
    signal.pthread_sigmask(signal.SIG_BLOCK, {usr1, queued, signal.SIGCHLD})
    for number in (usr1, usr1, queued, queued):
        os.kill(os.getpid(), number)
    print(sorted(signal.sigpending()))
    while info := signal.sigtimedwait({usr1, queued}, 0.01):
        print(info.si_signo, info.si_code, info.si_pid == os.getpid())
    fd = libc.signalfd(-1, struct.pack('Q120x', 1 << signal.SIGCHLD - 1), 0)
    show(events, fd)
    pid = child(lambda: 7)
    show(events, fd, select.POLLIN)
    number, code, sender, result = struct.unpack_from('I4xiI24xi', os.read(fd, 128))
    print(number, code, sender == pid, result, status(pid))
    signal.raise_signal(usr1)
    print(libc.ppoll(None, 0, None, bytes(128)), ctypes.get_errno())
    signal.raise_signal(usr1)
    print(sorted(signal.pthread_sigmask(signal.SIG_SETMASK, ())))
    print(status(child(os.abort)) & 127, status(child(lambda: ctypes.string_at(8))) & 127)


def probe_process_files():
    before = time.clock_gettime(time.CLOCK_BOOTTIME)
    pid = child(signal.pause)
    started = int(open(f'/proc/{pid}/stat').read().split()[21]) / os.sysconf('SC_CLK_TCK')
    print(before - 0.02 <= started <= time.clock_gettime(time.CLOCK_BOOTTIME))
    print(open(f'/proc/{pid}/cmdline').read() == open('/proc/self/cmdline').read())
    os.kill(pid, signal.SIGKILL)
    os.waitid(os.P_PID, pid, os.WEXITED | os.WNOWAIT)
    show(open(f'/proc/{pid}/cmdline').read)
    status(pid)
    show(os.stat, f'/proc/{pid}')


def probe_processes():
    show(os.wait)
    first, second = child(signal.pause), child(signal.pause)
    os.setpgid(first, first)
    os.setpgid(second, first)
    print(str(second) in os.listdir('/proc'),
          open(f'/proc/{second}/stat').read().split()[3:5] == [str(os.getpid()), str(first)])
    print(os.getpgid(second) == first, os.getsid(second) == os.getsid(0))
    for number, option in ((signal.SIGSTOP, os.WUNTRACED), (signal.SIGCONT, os.WCONTINUED)):
        os.kill(first, number)
        show(status, first, option)
    os.killpg(first, signal.SIGTERM)
    print(os.waitid(os.P_PID, first, os.WEXITED | os.WNOWAIT)[2:], status(-first), status(-first))
    status(child(lambda: os.setsid() or show(os.setsid)))
    show(os.posix_spawn, './missing', ['missing'], {})
    show(status, os.posix_spawn('/bin/sh', ['sh', '-c', 'echo a | tr a b; kill -9 $$'], {}))
    thread = threading.Thread(target=os.execv, args=('/bin/sh', ['sh', '-c', 'exit 3']))
    show(status, child(lambda: thread.start() or signal.pause()))
    libc.prctl(36, 1, 0, 0, 0)  # PR_SET_CHILD_SUBREAPER
    reader, writer = os.pipe()

    def orphan():
        libc.prctl(1, signal.SIGKILL, 0, 0, 0)  # PR_SET_PDEATHSIG
        os.write(writer, b'x')
        signal.pause()
    print(status(child(lambda: child(orphan) and len(os.read(reader, 1)))), status(-1))
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    show(status, child(lambda: 0))


def probe_timers():
    print(signal.alarm(1000), signal.alarm(0) > 900)
    signal.signal(signal.SIGALRM, lambda *_: None)
    signal.setitimer(signal.ITIMER_REAL, 0.01, 0.01)
    print(900 < libc.sleep(1000) < 1000, signal.setitimer(signal.ITIMER_REAL, 0)[1])
    fd, began = libc.timerfd_create(time.CLOCK_MONOTONIC, 0), time.monotonic()
    libc.timerfd_settime(fd, 0, struct.pack('4l', 0, 0, 0, 20_000_000), None)
    print(os.read(fd, 8), time.monotonic() - began >= 0.02, events(fd))
    print(libc.nanosleep(struct.pack('2l', 0, 10**9), None), ctypes.get_errno())


def probe_shared_memory_and_futexes():
    libc.shmat.restype = ctypes.c_void_p
    segment = libc.shmget(0, 4096, 0o600)
    here, there = (ctypes.c_void_p(libc.shmat(segment, None, 0)) for _ in range(2))
    print(libc.shmctl(segment, 0, None), libc.sem_init(here, 1, 0))  # IPC_RMID
    poster = child(lambda: time.sleep(0.01) or libc.sem_post(there))
    print(libc.sem_wait(here), status(poster), libc.shmdt(here), libc.shmdt(here))
    event = threading.Event()
    print(event.wait(0.01), threading.Timer(0.01, event.set).start(), event.wait())


def probe_auxiliary_vector():
    room = ctypes.create_string_buffer(1024)
    if libc.prctl(0x41555856, room, len(room), 0, 0) < 0:  # PR_GET_AUXV
        room = open('/proc/self/auxv', 'rb').read()
    libc.getauxval.restype = ctypes.c_ulong
    print(dict(struct.iter_unpack('QQ', room))[33] == libc.getauxval(33))  # the vDSO


def probe_fast_path():
    """It takes over from the second call on, and only for low descriptors."""
    for _ in range(3):
        parent = os.getpid()
        print(status(child(lambda: os.getpid() == parent)))
        one, other = connection()
        one.setblocking(False)
        show(one.recv, 1)
        show(os.read, one.fileno(), 1)
        other.send(b'x')
        print(events(one, select.POLLIN), one.recv(1), events(one), os.get_blocking(one.fileno()))
        with one.dup() as copy:
            copy.setblocking(True)
        threading.Timer(0.01, other.close).start()
        print(one.recv(1), events(one))
        name = f'\0muster-probe-{parent}'
        with socket.socket(AF_UNIX) as unused:
            unused.bind(name)
        with open(__file__) as file:
            print(file.read(9), os.fstat(file.fileno()) == os.stat(__file__))
        sockets = [socket.socket(AF_UNIX, 1 | socket.SOCK_NONBLOCK) for _ in range(40)]
        sockets[0].bind(name)
        sockets[0].listen()
        show(sockets[0].accept)
        print([(s.fileno(), events(s), s.close()) for s in sockets])


def probe_paths():
    os.mkdir('a')
    with open('a/file', 'w') as file:
        file.write('text')
    before = os.stat('a/file')
    print(before.st_size, before.st_uid == os.getuid(), abs(before.st_mtime - time.time()) < 100)
    os.rename('a', 'b')
    os.link('b/file', 'hard')
    os.symlink(os.path.abspath('hard'), 'soft')
    os.unlink('b/file')
    print(os.stat('soft').st_ino == before.st_ino, os.path.samefile('b', '.'), sorted(os.listdir()))
    print(os.path.realpath('soft') == os.getcwd() + '/hard', os.path.islink('soft'))
    os.utime('hard', (5, 7))
    print(os.stat('hard').st_mtime, os.truncate('hard', 1), os.stat('hard').st_mtime > 7)
    for path in ('', 'a', 'hard/x', 'x' * 5000, 99):
        show(os.stat, path)
    show(os.readlink, 'hard')
    print(os.readlink(f'/proc/{os.getpid()}/exe'), os.readlink('/proc/self') == str(os.getpid()))
    libc.realpath.restype = ctypes.c_char_p
    print(libc.realpath(b'/proc/self/exe', None), libc.realpath(os.getcwdb(), None) == os.getcwdb())


def checked(name, *arguments):
    result = getattr(libc, name)(*arguments)
    return errno.errorcode[ctypes.get_errno()] if result == -1 else result


def probe_inherited_options():
    for family, address in (AF_UNIX, 'socket'), (AF_INET, ('127.0.0.1', 0)):
        server, client = socket.create_server(address, family=family), socket.socket(family)
        server.setsockopt(SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack('ll', 7, 0))
        client.connect(server.getsockname())
        print(server.accept()[0].getsockopt(SOL_SOCKET, socket.SO_RCVTIMEO, 16))


def probe_partial_read_at_a_reset():
    a, b = socket.socketpair()
    print(a.send(b'unread'), b.send(b'x'), b.close(), a.recv(9, socket.MSG_WAITALL))
    show(a.recv, 9)


def probe_splice():
    (a, b), (r, w) = connection(), os.pipe()
    file = os.open('f', os.O_RDWR | os.O_CREAT | os.O_DSYNC)
    show(os.splice, r, file, 9, None, None, os.SPLICE_F_NONBLOCK)
    threading.Timer(0.01, a.send, [b'abcdef']).start()
    for arguments in ((b.fileno(), w, 99), (r, file, 2), (r, file, 9, None, 3), (file, w, 9, 5),
                      (file, w, 2), (r, b.fileno(), 99), (file, w, 9, 99), (file, a.fileno(), 1),
                      (r, file, 1, 0), (r, w, 1), (w, file, 1), (r, os.open('f', os.O_RDONLY), 1),
                      (r, os.open('f', os.O_WRONLY | os.O_APPEND), 1)):
        show(os.splice, *arguments)
    print(os.pread(file, 9, 0), os.lseek(file, 0, os.SEEK_CUR), a.recv(4, socket.MSG_WAITALL))
    source, target = ctypes.create_string_buffer(b'xyz'), ctypes.create_string_buffer(9)
    for fd, data in (w, source), (r, target), (r, target), (file, source):
        piece = struct.pack('PN', ctypes.addressof(data), len(data))
        print(checked('vmsplice', fd, piece, 1, os.SPLICE_F_NONBLOCK), target.value)
    a.close()
    show(os.splice, b.fileno(), w, 9)


def probe_semaphores():
    nowait, undo, remove, value, waiting, at_zero, assign = 0o4000, 0x1000, 0, 12, 14, 15, 16
    pair = libc.semget(0, 2, 0o600)

    def operate(*operations, timeout=None):
        data = b''.join(struct.pack('Hhh', *operation) for operation in operations)
        return checked('semtimedop', pair, data, len(operations), timeout)

    def waiter(counter, operation):
        pid = child(lambda: print(operate(operation)))
        while libc.semctl(pair, 0, counter) == 0:
            time.sleep(0.001)
        return pid

    for operations in ([(0, 1, 0), (1, -1, nowait)], [(0, 2, 0), (0, -1, 0)], [(2, 1, 0)],
                       [(0, 32767, 0)], []):
        print(operate(*operations), libc.semctl(pair, 0, value))
    print(operate((0, 0, 0), timeout=struct.pack('ll', 0, 1000)), checked('semctl', pair, 2, value))
    pid = waiter(at_zero, (0, 0, 0))
    print(operate((0, -1, 0)), operate((0, 1, 0)), status(pid))
    pid = waiter(waiting, (0, -5, undo))
    print(libc.semctl(pair, 0, assign, 7), status(pid), libc.semctl(pair, 0, value))
    pid = waiter(waiting, (0, -9, 0))
    print(libc.semctl(pair, 0, remove), status(pid), operate((0, 1, 0)))


def probe_message_queues():
    nowait, truncate, exclude = 0o4000, 0o10000, 0o20000
    queue, got = libc.msgget(0, 0o600), ctypes.create_string_buffer(9000)

    def send(kind, data, flags=nowait):
        return checked('msgsnd', queue, struct.pack('l', kind) + data, len(data), flags)

    def receive(kind, size, flags=nowait):
        return checked('msgrcv', queue, got, size, ctypes.c_long(kind), flags), got.raw[:11]

    print([send(kind, b'abc') for kind in (3, 2, 1, 4, 0)], receive(9, 3), receive(0, 2))
    print(receive(-2, 3), receive(3, 3, exclude), receive(4, 2, truncate), receive(0, 9))
    print([send(1, bytes(size)) for size in (8193, 8192, 8192, 1)])
    pid = child(lambda: send(7, b'end', 0))
    print(receive(1, 8192), receive(7, 9, 0), status(pid), libc.msgctl(queue, 0, None))


def probe_scheduling():
    setattr_call = 274 if os.uname().machine == 'aarch64' else 314  # sched_getattr is the next
    print(os.nice(40), status(child(lambda: os.nice(0))), os.sched_rr_get_interval(0) < 1)
    for policy, priority in (os.SCHED_BATCH, 0), (os.SCHED_OTHER, 1), (os.SCHED_FIFO, 0), (99, 0):
        show(os.sched_setscheduler, 0, policy, os.sched_param(priority))
    attributes = ctypes.create_string_buffer(48)
    print(checked('syscall', setattr_call + 1, 0, attributes, 48, 0), attributes.raw[:24])
    attributes[4] = os.SCHED_IDLE
    print(checked('syscall', setattr_call, 0, attributes, 0), os.sched_getscheduler(0))
    show(os.sched_getscheduler, -1)
    show(os.sched_setaffinity, 0, [])
    show(os.getpriority, os.PRIO_PROCESS, 4999999)


def probe_cpu_time():
    def work():
        while os.times().user < 0.02:
            os.sched_yield()

    before = time.process_time(), time.thread_time()
    time.sleep(0.1)
    print(0 < time.process_time() - before[0] < 0.09, 0 < time.thread_time() - before[1] < 0.09)
    print(os.wait4(child(work), 0)[2].ru_utime > 0.01, os.times().children_user > 0)


def probe_robust_mutexes():
    mutex = (ctypes.c_char * 64).from_buffer(mmap.mmap(-1, 64))
    attributes, (r, w) = ctypes.create_string_buffer(8), os.pipe()
    libc.pthread_mutexattr_setpshared(attributes, 1)
    libc.pthread_mutexattr_setrobust(attributes, 1)
    libc.pthread_mutex_init(mutex, attributes)

    def hold():
        libc.pthread_mutex_lock(mutex)
        os.write(w, b'x')
        time.sleep(0.01)

    for start in (threading.Thread(target=hold).start,
                  lambda: child(lambda: hold() or os.kill(os.getpid(), signal.SIGKILL))):
        start()
        os.read(r, 1)
        print(libc.pthread_mutex_lock(mutex), libc.pthread_mutex_consistent(mutex),
              libc.pthread_mutex_unlock(mutex))


if __name__ == '__main__':
    globals()['probe_' + sys.argv[1]]()
