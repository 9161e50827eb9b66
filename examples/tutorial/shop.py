# SPDX-License-Identifier: Apache-2.0
"""Takes an order every second, and has it paid. `muster docs tutorial` finds its bug."""
import os
import time
from http.client import HTTPConnection, HTTPException


def new_id() -> str:
    return os.urandom(4).hex()


def pay(order: str) -> None:
    while True:
        http = HTTPConnection("payments", 8000, timeout=1)
        try:
            http.request("POST", f"/charge?order={order}&key={new_id()}")
            if http.getresponse().status == 200:
                return
        except (OSError, HTTPException) as error:
            print(f"retrying order {order}: {error}")
        finally:
            http.close()
        time.sleep(0.5)


while True:
    time.sleep(1)
    pay(new_id())
