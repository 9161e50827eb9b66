# SPDX-License-Identifier: Apache-2.0
"""After its session expires, a LockingQueue keeps returning an entry that is already consumed."""
import contextlib

from kazoo.exceptions import NoNodeError

from faulty_proxy import Proxy
from kazoo_servers import connect, start_zookeeper
from reproduction import PATIENCE_SECONDS, reproduce, until


def steps(fault):
    port = start_zookeeper()
    other = connect(f'127.0.0.1:{port}').LockingQueue('/queue')
    other.put_all([b'a', b'b', b'c', b'd'])
    proxy = Proxy(port)
    client = connect(proxy.address)
    queue = client.LockingQueue('/queue')
    entries = queue.get()
    if fault:
        proxy.partition()
        until(lambda: not client.connected and not other.client.get_children('/queue/taken'))
        assert other.get() == b'a' and other.consume()
        proxy.heal()
        until(lambda: client.connected)
    for _ in range(3):
        for finish in queue.consume, queue.release:
            with contextlib.suppress(NoNodeError):
                finish()
        entries += queue.get(PATIENCE_SECONDS)
    return f'got {entries.decode()}'


reproduce(steps, bug='got aaaa', correct='got abcd')
