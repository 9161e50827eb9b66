# SPDX-License-Identifier: Apache-2.0
"""Answers its peer, and calls it every second."""
import os
import socket
import threading
import time


def serve(listener: socket.socket) -> None:
    while True:
        try:
            listener.accept()[0].sendall(b"pong")
        except OSError as error:
            print(error)


threading.Thread(target=serve, args=[socket.create_server(("", 8000))]).start()
peer = "n2" if os.environ["MUSTER_NODE"] == "n1" else "n1"
while True:
    time.sleep(1)
    try:
        with socket.create_connection((peer, 8000), 0.9) as connection:
            print("got", connection.makefile().read(4))
    except OSError as error:
        print(error)
