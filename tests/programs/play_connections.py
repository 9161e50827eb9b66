# SPDX-License-Identifier: Apache-2.0
"""Plays one side of recorded connections: client|server PIECE FILE...

PIECE is the most that the client writes at once, after its greeting. tests/fuzz/format_target.h has
the format."""
import socket
import sys
import time


def play(peer: socket.socket, recording: bytes, own: bytes, piece: int) -> None:
    reader, most = peer.makefile('rb'), len(recording)
    while recording:
        size = int.from_bytes(recording[1:3], 'big')
        side, data, recording = recording[:1], recording[3:3 + size], recording[3 + size:]
        if side != own:
            assert reader.read(size) == data
            continue
        time.sleep(.03)
        for at in range(0, size, most):
            peer.sendall(data[at:at + most])
        most = piece


def main(role: str, piece: str, *files: str) -> None:
    server = socket.create_server(('', 9000)) if role == 'server' else None
    print('started', flush=True)
    for name in files:
        peer = server.accept()[0] if server else socket.create_connection(('broker', 9000))
        try:
            with open(name, 'rb') as file:
                play(peer, file.read(), b'<' if server else b'>', 65535 if server else int(piece))
        except (OSError, AssertionError):
            print('broken', flush=True)
    time.sleep(999)


if __name__ == '__main__':
    main(*sys.argv[1:])
