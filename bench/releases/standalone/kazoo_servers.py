# SPDX-License-Identifier: Apache-2.0
"""A ZooKeeper server on loopback, and kazoo clients for it."""
from pathlib import Path

from kazoo.client import KazooClient

from reproduction import PATIENCE_SECONDS, Process, reserve_port


def start_zookeeper():
    """Returns the port."""
    port = reserve_port()
    Path('zoo.cfg').write_text(f'clientPortAddress=127.0.0.1\nclientPort={port}\ndataDir=./data\n'
                               'admin.enableServer=false\npreAllocSize=64\n')
    Process('zookeeper', 'java', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData',
            '-Dzookeeper.jmx.log4j.disable=true', '-cp', '/usr/share/java/zookeeper.jar',
            'org.apache.zookeeper.server.ZooKeeperServerMain', './zoo.cfg')
    return port


def connect(address):
    client = KazooClient(address, connection_retry={'max_tries': -1, 'max_delay': 0.5})
    client.start(PATIENCE_SECONDS)
    return client
