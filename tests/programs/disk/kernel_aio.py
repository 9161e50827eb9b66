# SPDX-License-Identifier: Apache-2.0
"""Kernel AIO through ctypes. As a program, it prints results that must equal those on Linux."""
import ctypes
import errno
import os
import struct

SETUP, DESTROY, GETEVENTS, SUBMIT, CANCEL = (
    (0, 1, 4, 2, 3) if os.uname().machine == "aarch64" else range(206, 211))
READ, WRITE, FSYNC, FDSYNC, WRITEV = 0, 1, 2, 3, 8
libc = ctypes.CDLL(None, use_errno=True)
buffers = []


def call(*words):
    result = libc.syscall(*map(ctypes.c_long, words))
    return result if result >= 0 else errno.errorcode[ctypes.get_errno()]


def address(data):
    buffers.append(ctypes.create_string_buffer(data))
    return ctypes.addressof(buffers[-1])


def setup():
    at = address(bytes(8))
    return call(SETUP, 8, at) or ctypes.c_long.from_address(at).value


def request(opcode, fd, at=0, size=0, offset=0, flags=0, eventfd=0):
    return address(struct.pack("QIiHhIQQqQII", opcode, 0, flags, opcode, 0, fd, at, size, offset,
                               0, bool(eventfd), eventfd))


def write(fd, data, **keys):
    return request(WRITE, fd, address(data), len(data), **keys)


def submit(context, *requests):
    pointers = struct.pack("Q" * len(requests), *requests)
    return call(SUBMIT, context, len(requests), address(pointers))


def wait(context, least=1, milliseconds=9000):
    """(opcode, result) of each completion."""
    events, (seconds, rest) = address(bytes(256)), divmod(milliseconds, 1000)
    count = call(GETEVENTS, context, least, 8, events,
                 address(struct.pack("qq", seconds, rest * 1000000)))
    return sorted(struct.iter_unpack("Q8xq8x", ctypes.string_at(events, 32 * count)))


def create(name, flags=0):
    return os.open(name, os.O_CREAT | os.O_RDWR | flags)


def main():
    c, f, eventfd, into = setup(), create("f"), os.eventfd(0), address(bytes(8))
    vector = address(struct.pack("4Q", address(b"c"), 1, address(b"de"), 2))
    print(submit(c, write(f, b"ab"), request(WRITEV, f, vector, 2, 2)), wait(c, 2))
    print(submit(c, request(READ, f, into, 8, 1)), wait(c), ctypes.string_at(into))
    print(submit(c, request(FSYNC, f, eventfd=eventfd)), os.eventfd_read(eventfd), wait(c, 0))
    print(submit(c, write(f, b"x"), write(99, b"x")), wait(c, 2, 10), wait(c, 1, 0))
    for bad in (write(99, b"x"), write(os.open("f", os.O_RDONLY), b"x"), request(FSYNC, 99), 8,
                request(77, f), write(f, b"x", offset=-1), write(f, b"x", eventfd=f)):
        print(submit(c, bad))
    print(call(SETUP, 0, address(bytes(8))), call(SETUP, 1, into), call(GETEVENTS, c, 2, 1, 0, 0))
    sync = request(FDSYNC, f)
    print(submit(c, sync), call(CANCEL, c, sync, 0), call(DESTROY, c), submit(c, sync))


if __name__ == "__main__":
    main()
