# SPDX-License-Identifier: Apache-2.0
"""Bug: the shop takes any response of the payment provider for a payment, even an error."""
import os
import socket
import ssl
import sys
import time

FIXED = 0


def serve() -> None:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain('/tmp/psp.crt', '/tmp/psp.key')
    server = socket.create_server(('', 443))
    latest: dict[bytes, int] = {}
    print('ready', flush=True)
    while True:
        peer = server.accept()[0]
        peer.settimeout(1)
        try:
            with context.wrap_socket(peer, server_side=True) as secure:
                if not (request := secure.recv(999)):
                    continue
                _, _, shop, order = request.split()[1].split(b'/')
                if int(order) > latest.get(shop, int(order)) + 1:
                    sys.exit('an order was never charged')
                latest[shop] = max(int(order), latest.get(shop, 0))
                secure.sendall(b'HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n')
        except OSError:
            pass


def sell() -> None:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    shop, order = int.from_bytes(os.urandom(6), 'big'), 1
    while True:
        time.sleep(.3)
        try:
            with context.wrap_socket(socket.create_connection(('psp', 443), 1)) as psp:
                psp.sendall(b'POST /charges/%d/%d HTTP/1.1\r\n\r\n' % (shop, order))
                response = psp.recv(999)
        except OSError:
            continue
        if response.startswith(b'HTTP/1.1 200' if FIXED else b'HTTP/1.1'):
            order += 1


if sys.argv[1:]:
    serve()
sell()
