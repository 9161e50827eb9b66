# SPDX-License-Identifier: Apache-2.0
import socket
import time
import unittest


def charge(order):
    """Retries until the server says how often it has charged the order."""
    while True:
        try:
            with socket.create_connection((b'payments', 7000), timeout=1) as server:
                server.sendall(order + b'\n')
                return int(server.makefile().readline())
        except (OSError, ValueError):
            time.sleep(0.5)


class Payments(unittest.TestCase):
    def test_a_retry_is_free(self):
        charge(b'book')
        time.sleep(4)
        self.assertEqual(charge(b'book'), 1, 'charged again')


unittest.main()
