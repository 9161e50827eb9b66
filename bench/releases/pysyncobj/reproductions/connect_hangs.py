# SPDX-License-Identifier: Apache-2.0
"""A peer's new address is not tried while the old one is silent. In the control, it refuses."""
import socket
import time

from pysyncobj_list import Node, run
from reproduction import reproduce, reserve_port

WAIT_SECONDS = 20  # connectionTimeout is 3.5 s


def steps(fault):
    port = reserve_port()
    old_address, filler = socket.socket(), socket.socket()
    old_address.bind(('127.0.0.2', port))
    if fault:  # a full accept queue drops further attempts
        old_address.listen(0)
        filler.connect(old_address.getsockname())

    hosts, lookups = {'a.test': '127.0.0.2', 'b.test': '127.0.0.1'}, []

    def resolve(name, _):
        lookups.append(name)
        return [(socket.AF_INET, socket.SOCK_STREAM, 0, '', (hosts[name], 0))]

    socket.getaddrinfo = resolve
    addresses = [f'a.test:{port}', f'b.test:{reserve_port()}']
    caller = Node(addresses[1], addresses, dnsCacheTime=0)  # the greater address connects
    run([caller], lambda: 'a.test' in lookups)

    hosts['a.test'] = '127.0.0.1'
    moved = Node(addresses[0], addresses, dnsCacheTime=0)
    lookups.clear()
    end = time.monotonic() + WAIT_SECONDS
    run([moved, caller], lambda: moved.isNodeConnected(caller.selfNode) or time.monotonic() > end)
    if moved.isNodeConnected(caller.selfNode):
        return 'connected'
    return f'no connection and {len(lookups)} lookups in {WAIT_SECONDS} s'


reproduce(steps, bug='no connection and 0 lookups .*', correct='connected')
