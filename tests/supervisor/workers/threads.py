# SPDX-License-Identifier: Apache-2.0
import random
import socket
import threading
import time
import uuid


def work():
    store = socket.create_connection(('store', 6379))
    while True:
        store.sendall(b'INCR jobs\r\n')
        line = f'job {int(store.recv(99)[1:])} done {time.time()} {uuid.uuid1()} {set("abc")}\n'
        print(line, end='')
        time.sleep(random.random() / 2)


for _ in range(3):
    threading.Thread(target=work).start()
