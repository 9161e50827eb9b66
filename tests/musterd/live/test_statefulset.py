# SPDX-License-Identifier: Apache-2.0
"""Run the pods of packaging/container/statefulset.yaml as local processes.

They get the manifest's arguments, environment, volumes and probes; only paths, addresses and the
lease's length differ.
"""
import contextlib
import http.client
import os
import pathlib
import shutil
import subprocess
import time

import pytest
import yaml

from cluster import Redis, free_port
from live_checks import TOOLS, check, wait

pytestmark = [pytest.mark.ci, pytest.mark.realtime]

HERE = pathlib.Path(__file__).resolve().parent
MUSTERD = TOOLS['musterd']
MANIFEST = HERE.parents[2] / 'packaging/container/statefulset.yaml'
OBJECTS = {o['kind']: o for o in yaml.safe_load_all(MANIFEST.read_text())}
SET = OBJECTS['StatefulSet']['spec']
CONTAINER, = SET['template']['spec']['containers']


def eventually(condition, text):
    check(wait(lambda: condition() or time.sleep(0.2), 60), text)


class Pod:
    def __init__(self, folder, index, redis, stack):
        self.name = f'{OBJECTS["StatefulSet"]["metadata"]["name"]}-{index}'
        self.root, self.port, self.stack = f'{folder}/{self.name}', free_port(), stack
        self.mounts = {m['name']: pathlib.Path(self.root + m['mountPath'])
                       for m in CONTAINER['volumeMounts']}
        for path in self.mounts.values():
            path.mkdir(parents=True)
        (self.mounts['secrets'] / 'api.token').write_text('t' * 64)
        (self.mounts['secrets'] / 'api.token').chmod(0o440)
        (file, text), = OBJECTS['ConfigMap']['data'].items()
        config = yaml.safe_load(text.replace(': /', f': {self.root}/'))
        self.listens = config['api']['listen']
        config['api']['listen'] = f'127.0.0.1:{self.port}'
        config.update(store={'host': '127.0.0.1', 'port': redis.port, 'password': 'secret'},
                      lease_ttl='4s', heartbeat_every='1s')
        (self.mounts['config'] / file).write_text(yaml.safe_dump(config))
        self.start()

    def start(self):
        fields = {'metadata.name': self.name}
        env = {e['name']: fields[e['valueFrom']['fieldRef']['fieldPath']] for e in CONTAINER['env']}
        arguments = [self.root + a if a[0] == '/' else a for a in CONTAINER['args']]
        with open(f'{self.root}/log', 'ab') as log:
            self.process = self.stack.enter_context(
                subprocess.Popen([MUSTERD, *arguments], env={**os.environ, **env}, stdout=log))
        self.stack.callback(self.process.kill)

    def stop(self):
        self.process.terminate()
        return self.process.wait(SET['template']['spec']['terminationGracePeriodSeconds'])

    def get(self, path):
        with contextlib.closing(http.client.HTTPConnection('127.0.0.1', self.port, 5)) as client:
            try:
                client.request('GET', path, headers={'Host': 'pod.example:8008'})
                response = client.getresponse()
                return response.status, response.read().decode()
            except OSError:
                return 0, ''

    def probe(self, kind):
        request = CONTAINER[f'{kind}Probe']['httpGet']
        port, = (p['containerPort'] for p in CONTAINER['ports'] if p['name'] == request['port'])
        assert self.listens == f'0.0.0.0:{port}'
        return self.get(request['path'])[0]


def serves(pods):
    return (all(p.probe('readiness') == 200 for p in pods)
            and sum(p.get('/leader')[0] == 200 for p in pods) == 1)


def play(folder, redis, stack):
    budget = OBJECTS['PodDisruptionBudget']['spec']
    check(budget['selector']['matchLabels'] == OBJECTS['Service']['spec']['selector']
          == SET['template']['metadata']['labels'], 'the budget and the service select the pods')
    check(0 < budget['maxUnavailable'] < SET['replicas'] / 2, 'the budget keeps a majority')
    together = SET['replicas'] if SET.get('podManagementPolicy') == 'Parallel' else 1
    pods = [Pod(folder, i, redis, stack) for i in range(together)]
    eventually(lambda: serves(pods), 'the pods become ready, and one leads')
    for pod in reversed(pods):
        check(pod.stop() == 0, f'{pod.name} stops within the grace period')
        pod.start()
        eventually(lambda: serves(pods), 'the rolling update can continue')
    pods[0].stop()
    volume = pods[0].mounts[SET['volumeClaimTemplates'][0]['metadata']['name']]
    shutil.rmtree(volume)
    volume.mkdir()
    pods[0].start()
    eventually(lambda: 'voter-init' in pods[0].get('/readyz')[1] and serves(pods[1:]),
               'a pod that lost its volume has no vote, and the others go on')
    redis.kill()
    eventually(lambda: all((p.probe('liveness'), p.probe('readiness')) == (200, 503) for p in pods),
               'without Redis the pods are live but not ready')
    check(budget.get('unhealthyPodEvictionPolicy') == 'AlwaysAllow', 'and they can be evicted')


def test_pods_can_write_to_tmp():
    mount, = (m for m in CONTAINER['volumeMounts'] if m['mountPath'] == '/tmp')
    volume, = (v for v in SET['template']['spec']['volumes'] if v['name'] == mount['name'])
    assert 'emptyDir' in volume and not mount.get('readOnly')


def test_statefulset(folder):
    with contextlib.ExitStack() as stack:
        redis = Redis(folder, 'redis')
        stack.callback(redis.kill)
        play(folder, redis.start(), stack)
