# SPDX-License-Identifier: Apache-2.0
"""A TCP proxy on loopback that loses traffic on demand."""
import contextlib
import select
import socket
import threading


class Proxy:
    """Closes a connection in place of data for which forwards(data, is_reply) is false."""

    def __init__(self, target_port, forwards=lambda data, is_reply: True):
        self.target_port, self.forwards = target_port, forwards
        self.partitioned = False
        self.clients = []
        self.listener = socket.create_server(('127.0.0.1', 0))
        self.address = f'127.0.0.1:{self.listener.getsockname()[1]}'
        threading.Thread(target=self._accept, daemon=True).start()

    def partition(self):
        """Discards all traffic."""
        self.partitioned = True

    def heal(self):
        """Closes the connections of the partition, whose streams have gaps."""
        if self.partitioned:
            broken, self.clients, self.partitioned = self.clients, [], False
            for client in broken:
                with contextlib.suppress(OSError):
                    client.shutdown(socket.SHUT_RDWR)

    def _accept(self):
        while True:
            client, _ = self.listener.accept()
            self.clients.append(client)
            threading.Thread(target=self._relay, args=[client], daemon=True).start()

    def _relay(self, client):
        with (contextlib.suppress(OSError), client,
              socket.create_connection(('127.0.0.1', self.target_port)) as server):
            while True:
                for source in select.select([client, server], [], [])[0]:
                    data = source.recv(65536)
                    if not data or not self.forwards(data, source is server):
                        return
                    if not self.partitioned and client in self.clients:
                        (client if source is server else server).sendall(data)
