# SPDX-License-Identifier: Apache-2.0
"""Prints what sockets on the loopback interface do. The output must equal that on Linux."""

import errno
import fcntl
import os
import select
import signal
import socket as so
import struct
import termios
import threading
import time

IP_PKTINFO, IP_RECVTTL, SO_TIMESTAMP = 8, 12, 29
HOME = "127.0.0.1"


def attempt(call, *arguments):
    try:
        return call(*arguments)
    except OSError as error:
        return errno.errorcode.get(error.errno, "timeout")


def udp(host=HOME, port=0, shared=False):
    s = so.socket(so.AF_INET, so.SOCK_DGRAM)
    s.setsockopt(so.SOL_SOCKET, so.SO_REUSEADDR, shared)
    s.bind((host, port))
    return s


def listener(backlog=5):
    s = so.socket()
    s.bind((HOME, 0))
    s.listen(backlog)
    return s


def connection():
    with listener() as s:
        return so.create_connection(s.getsockname()), s.accept()[0]


def probe_control_messages():
    server, client = udp(), udp()
    for option in (IP_PKTINFO, IP_RECVTTL, so.IP_RECVTOS):
        server.setsockopt(so.SOL_IP, option, 1)
    client.setsockopt(so.SOL_IP, so.IP_TTL, 7)
    source = struct.pack("i4s4x", 0, so.inet_aton("127.0.0.9"))
    for room in (200, 40, 20, 0):
        client.sendmsg([b"x"], [(so.SOL_IP, IP_PKTINFO, source), (so.SOL_IP, so.IP_TOS, b"\x10")],
                       0, server.getsockname())
        *message, sender = server.recvmsg(9, room)
        yield message, sender[0]
    client.setsockopt(so.SOL_SOCKET, SO_TIMESTAMP, 1)
    server.sendto(b"x", client.getsockname())
    yield abs(struct.unpack("qq", client.recvmsg(9, 99)[1][0][2])[0] - time.time()) < 60
    a, b = so.socketpair()
    b.setsockopt(so.SOL_SOCKET, so.SO_PASSCRED, 1)
    a.send(b"x")
    yield b.recvmsg(9, 99)[1][0][2] == struct.pack("3i", os.getpid(), os.getuid(), os.getgid())


def probe_udp_binding():
    first = udp(shared=True)
    port = first.getsockname()[1]
    sockets = [first, udp(HOME, port, True), udp("", port, True)]
    for host in (HOME, HOME, HOME, "127.0.0.2"):
        udp().sendto(b"x", (host, port))
        ready, = select.select(sockets, [], [])[0]
        yield sockets.index(ready), ready.recv(9)
    yield attempt(udp, HOME, port), attempt(first.sendto, b"x", (HOME, 0))


def probe_udp_queue():
    for size, kept in ((100000, range(100, 400)), (4096, range(4, 20))):
        s = udp()
        s.setsockopt(so.SOL_SOCKET, so.SO_RCVBUF, size)
        for _ in range(500):
            s.sendto(bytes(50), s.getsockname())
        count = len(list(iter(lambda: attempt(s.recv, 99, so.MSG_DONTWAIT), "EAGAIN")))
        yield s.getsockopt(so.SOL_SOCKET, so.SO_RCVBUF), count in kept


def probe_shutdown():
    s = udp()
    threading.Timer(0.05, attempt, (s.shutdown, so.SHUT_RDWR)).start()
    yield s.recv(9), attempt(s.shutdown, so.SHUT_RD), attempt(s.recv, 9, so.MSG_DONTWAIT)
    server = listener(0)
    queued, connecting = so.create_connection(server.getsockname()), so.socket()
    select.select([server], [], [])
    connecting.setblocking(False)
    yield attempt(connecting.connect, server.getsockname())
    connecting.shutdown(so.SHUT_RDWR)
    select.select([], [connecting], [])
    yield connecting.getsockopt(so.SOL_SOCKET, so.SO_ERROR)
    server.shutdown(so.SHUT_RD)
    yield attempt(queued.recv, 9)


def probe_time_wait():
    for server_closes_first in (True, False):
        client, server = connection()
        address = server.getsockname()
        first, second = (server, client) if server_closes_first else (client, server)
        first.close()
        second.recv(1)
        second.close()
        time.sleep(0.1)
        yield attempt(so.socket().bind, address)


def probe_stream_flags_and_capacity():
    a, b = connection()
    a.send(b"ab")
    threading.Timer(0.05, a.send, (b"cd",)).start()
    buffer = bytearray(2)
    yield b.recv(4, so.MSG_PEEK | so.MSG_WAITALL), b.recv_into(buffer, 2, so.MSG_TRUNC), buffer
    yield b.recv(9)
    for s, _ in (connection(), so.socketpair()):
        s.setsockopt(so.SOL_SOCKET, so.SO_SNDBUF, 4096)
        yield s.send(bytes(200000), so.MSG_DONTWAIT) < 200000


def probe_signal_driven_io():
    a, b = so.socketpair()
    fcntl.ioctl(a, termios.FIOASYNC, struct.pack("i", 1))
    fcntl.fcntl(a, fcntl.F_SETOWN, os.getpid())
    b.send(b"x")
    yield signal.sigwait([signal.SIGIO]), fcntl.fcntl(a, fcntl.F_GETOWN) == os.getpid()


def probe_proc_net():
    for name, s in (("tcp", listener()), ("udp", udp())):
        with open("/proc/net/" + name) as table:
            row, = (r for r in map(str.split, table) if r[9] == str(os.fstat(s.fileno()).st_ino))
        yield row[1] == f"0100007F:{s.getsockname()[1]:04X}", row[2:5]


signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGIO])
for probe in [name for name in globals() if name.startswith("probe_")]:
    for result in globals()[probe]():
        print(probe, result)
