# SPDX-License-Identifier: Apache-2.0
import time
import urllib.request


def is_up() -> bool:
    try:
        with urllib.request.urlopen('http://server:8000/', timeout=1):
            return True
    except OSError:
        return False


def inject(fault: str) -> None:
    print('FAULT', fault, flush=True)
    time.sleep(0.01)


assert is_up()
inject('crash')
assert not is_up(), 'the server is still up'
inject('restart')
time.sleep(5)
assert is_up(), 'the server has not come back'
