# SPDX-License-Identifier: Apache-2.0
"""Answers its peer, and calls it every second."""
import os
import socket
import ssl
import threading
import time


def serve(listener: socket.socket) -> None:
    while True:
        try:
            server.wrap_socket(listener.accept()[0], server_side=True).sendall(b"pong")
        except OSError as error:
            print(error)


server = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
server.load_cert_chain("/certs/cert.pem", "/certs/key.pem")
client = ssl.create_default_context(cafile="/certs/cert.pem")
threading.Thread(target=serve, args=[socket.create_server(("", 8000))]).start()
peer = "n2" if os.environ["MUSTER_NODE"] == "n1" else "n1"
while True:
    time.sleep(1)
    try:
        with socket.create_connection((peer, 8000), 0.9) as connection:
            print("got", client.wrap_socket(connection, server_hostname=peer).makefile().read(4))
    except OSError as error:
        print(error)
