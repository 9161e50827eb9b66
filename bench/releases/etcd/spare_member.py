# SPDX-License-Identifier: Apache-2.0
"""Runs a fourth member, which joins as a learner, is promoted, leads and is removed, over and over.

Its data directory is named after its member ID, so it survives a crash but is never reused."""
import json
import os
import random
import subprocess
import sys
import time
from http.client import HTTPConnection, HTTPException
from typing import Any

SERVERS = ['etcd1', 'etcd2', 'etcd3']
PEER_URL = 'http://spare:2380'


def call(path: str, **request: object) -> Any:
    """Returns the reply of the first server that succeeds, or None."""
    for server in random.sample(SERVERS, len(SERVERS)):
        connection = HTTPConnection(server, 2379, timeout=2)
        try:
            connection.request('POST', f'/v3/{path}', json.dumps(request))
            reply = connection.getresponse()
            if reply.status == 200:
                print(f'done: {path}')
                return json.load(reply)
        except (OSError, HTTPException) as error:
            print(f'{path}: {error}')
        finally:
            connection.close()
    return None


def own_entry() -> Any:
    while not (reply := call('cluster/member/list', linearizable=True)):
        time.sleep(1)
    return next((each for each in reply['members'] if each['peerURLs'] == [PEER_URL]), None)


def serve(member: str) -> None:
    etcd = subprocess.Popen([
        'etcd', '--name=spare', f'--data-dir={os.environ["MUSTER_STATE"]}/{member}',
        '--initial-cluster=' + ','.join(f'{n}=http://{n}:2380' for n in [*SERVERS, 'spare']),
        '--initial-cluster-state=existing', f'--initial-advertise-peer-urls={PEER_URL}',
        '--listen-peer-urls=http://0.0.0.0:2380'])
    while etcd.poll() is None:
        for path, field in (('cluster/member/promote', 'ID'),
                            ('maintenance/transfer-leadership', 'targetID'),
                            ('cluster/member/remove', 'ID')):
            time.sleep(2)
            call(path, **{field: member})
        if (own_entry() or {}).get('ID') != member:
            etcd.kill()
            etcd.wait()
    print('member stopped')
    if etcd.returncode == 2:  # a panic; joining without a reachable peer exits with 1
        sys.exit(2)


while True:
    time.sleep(1)
    if entry := own_entry():
        serve(entry['ID'])
        if status := call('maintenance/status'):
            call('kv/compaction', revision=status['header']['revision'])
            call('maintenance/defragment')
    else:
        call('cluster/member/add', peerURLs=[PEER_URL], isLearner=True)
