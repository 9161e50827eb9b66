# SPDX-License-Identifier: Apache-2.0
"""If the reply to the creation of its lock is lost, no consumer gets a LockingQueue's entry."""
import contextlib

from kazoo.exceptions import ConnectionLoss

from faulty_proxy import Proxy
from kazoo_servers import connect, start_zookeeper
from reproduction import reproduce, until


def steps(fault):
    port = start_zookeeper()
    other = connect(f'127.0.0.1:{port}').LockingQueue('/queue')
    other.put(b'a')
    proxy = Proxy(port, lambda data, is_reply: not (fault and is_reply and b'/taken/entry' in data))
    client = connect(proxy.address)
    queue = client.LockingQueue('/queue')
    with contextlib.suppress(ConnectionLoss):
        queue.get()
    proxy.forwards = lambda data, is_reply: True
    until(lambda: client.connected)
    if queue.get(1) or other.get(1):
        return 'delivered'
    return f'not delivered; locks: {len(client.get_children("/queue/taken"))}'


reproduce(steps, bug='not delivered; locks: 1', correct='delivered')
