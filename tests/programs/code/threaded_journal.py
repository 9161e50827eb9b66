# SPDX-License-Identifier: Apache-2.0
"""Behaves like journal.c, in a second thread."""
import os
import sys
import threading
import time


def cut():
    print("cut")  # cuts


def repair():
    print("repair")  # repairs


def compact():
    print("compact")  # compacts


def serve():
    while True:
        time.sleep(3)
        cut()


if os.path.exists("journal"):
    repair()
if len(sys.argv) > 1:
    compact()
open("journal", "w").close()
threading.Thread(target=serve).start()
