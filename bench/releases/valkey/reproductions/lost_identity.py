# SPDX-License-Identifier: Apache-2.0
"""After a restart, Valkey renames an unsynced file over nodes.conf. If that is lost, so is the id.

strace shows whether the file was synced. The power failure is imitated: the script kills the
server, and empties nodes.conf unless it was. The control first sends CLUSTER SAVECONFIG."""
import os
import re
import subprocess
import sys
from pathlib import Path

from reproduction import Process, reproduce, reserve_port, until

PORT, BUS_PORT = reserve_port(), reserve_port()
CALLS = Path('calls.txt')


def ask(*words):
    return subprocess.run(['valkey-cli', '-p', str(PORT), *words], capture_output=True, text=True,
                          check=False).stdout.strip()


def start():
    server = Process('valkey', 'strace', '-Dfy', '-o', CALLS, '-e', 'trace=/^rename,/sync$',
                     'valkey-server', '--bind', '127.0.0.1', '--port', PORT, '--cluster-port',
                     BUS_PORT, '--cluster-enabled', 'yes', '--appendonly', 'yes', '--appendfsync',
                     'always')
    until(lambda: ask('ping') == 'PONG')
    return server


def kill(server):
    server.kill()
    until(lambda: server.ended)


def is_config_synced():
    calls = CALLS.read_text()
    sys.stderr.write(calls)
    name = re.findall(r'rename\w*\(.*"(nodes\.conf\.tmp[^"]*)"', calls)[-1]
    return re.search(rf'sync\(\d+<.*/{re.escape(name)}>', calls)


def steps(fault):
    server = start()
    ask('cluster', 'addslotsrange', '0', '16383')
    ask('cluster', 'saveconfig')
    first_id = ask('cluster', 'myid')
    kill(server)
    server = start()
    until(lambda: ask('set', 'k', 'v') == 'OK')
    if not fault:
        ask('cluster', 'saveconfig')
    kill(server)
    if not is_config_synced():
        os.truncate('nodes.conf', 0)
    start()
    slots = re.search(r'cluster_slots_assigned:(\d+)', ask('cluster', 'info'))[1]
    return f'{"same" if ask("cluster", "myid") == first_id else "new"} id, {slots} slots'


reproduce(steps, bug=r'new id, \d slots', correct='same id, 16384 slots')
