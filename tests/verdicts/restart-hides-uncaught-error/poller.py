# SPDX-License-Identifier: Apache-2.0
"""Bug: the poller expects a slow server, but not one that is gone. Its restart hides that."""
import socket
import time

FIXED = 0

print('ready', flush=True)
while True:
    time.sleep(0.5)
    try:
        with socket.create_connection(('db', 7000), timeout=1) as connection:
            connection.sendall(b'ping\n')
            connection.recv(64)
    except OSError if FIXED else TimeoutError as error:
        print('no answer:', error, flush=True)
