# SPDX-License-Identifier: Apache-2.0
import threading
import unittest


class Wallet:
    balance = 100
    lock = threading.Lock()

    def withdraw(self, amount: int) -> None:
        if self.balance >= amount:
            with self.lock:
                self.balance -= amount


class WalletTest(unittest.TestCase):
    def test_two_customers(self) -> None:
        wallet = Wallet()
        threads = [threading.Thread(target=wallet.withdraw, args=[80]) for _ in range(2)]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        self.assertEqual(wallet.balance, 20)
