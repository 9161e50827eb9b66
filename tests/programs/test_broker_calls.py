# SPDX-License-Identifier: Apache-2.0
"""The calls of brokers and MongoDB, in recordings of real clients with real servers. Kafka's server
was the mock of librdkafka."""
import re
from pathlib import Path

import pytest

pytestmark = pytest.mark.ci

PLAYER = Path(__file__).with_name('play_connections.py')
CORPUS = PLAYER.parents[1] / 'fuzz/corpus'
PAHO = ('CONNECT, SUBSCRIBE orders/+/paid, PUBLISH orders/N/paid, PUBACK, PUBLISH orders/N/paid, '
        'PUBREL, PUBREC, PUBCOMP, PUBLISH status, UNSUBSCRIBE orders/+/paid, DISCONNECT')
PULL = 'PUB $JS.API.CONSUMER.MSG.NEXT.ORDERS.billing'
CALLS = {
    'amqp/pika':
        'AMQP header, connection.start-ok, connection.tune-ok, channel.open, '
        'exchange.declare shop, queue.declare jobs, queue.bind jobs, confirm.select, '
        'basic.publish shop, basic.publish jobs, basic.get jobs, basic.nack, basic.qos, '
        'basic.consume jobs, basic.ack, basic.cancel, channel.close, connection.close',
    'mqtt/paho-3.1.1': PAHO,
    'mqtt/paho-5': PAHO,
    'nats/jetstream':
        'CONNECT, PUB $JS.API.STREAM.CREATE.ORDERS, PUB orders.N.created, PUB orders.N.created, '
        'PUB $JS.API.CONSUMER.INFO.ORDERS.billing, PUB $JS.API.CONSUMER.CREATE.ORDERS.billing, '
        f'SUB _INBOX, {PULL}, TERM ORDERS.billing, WPI ORDERS.billing, NAK ORDERS.billing, {PULL}, '
        'ACK ORDERS.billing',
    'mongodb/pymongo':
        'ismaster, insert orders, insert orders, update orders, findAndModify orders, '
        'find orders, getMore, aggregate orders, delete orders, endSessions',
    'kafka/kafka-python': 'ApiVersions',
    'kafka/librdkafka-*':
        'ApiVersions, ApiVersions, Metadata, ApiVersions, ApiVersions, GetTelemetrySubscriptions, '
        'Produce orders, ApiVersions, ApiVersions, Metadata, FindCoordinator, ApiVersions, '
        'ApiVersions, Fetch, Fetch, FindCoordinator, ApiVersions, ApiVersions, OffsetCommit',
}


def write(project, recordings, piece=65535, **keys):
    files = [str(path) for path in sorted(CORPUS.glob(recordings))]
    play = ['python3', '-S', str(PLAYER)]
    project.write('s.yaml', {
        'version': 2, 'seeds': 1, 'duration': '5s', **keys,
        'cluster': {'process': 'command', 'groups': {
            'broker': {'run': [*play, 'server', '0', *files], 'ready': {'output': 'started'}},
            'app': {'run': [*play, 'client', str(piece), *files], 'after': ['broker']},
            'judge': {'idle': True}}}})


def calls(log):
    return re.findall(r'\[calls: (.*)\]', log)


@pytest.mark.parametrize('recordings', CALLS)
def test_names(project, recordings):
    write(project, recordings)
    assert ', '.join(calls(project.passes('logs', 's.yaml', '--network'))) == CALLS[recordings]


@pytest.mark.parametrize('recordings', CALLS)
def test_names_in_writes_of_three_bytes(project, recordings):
    """Calls that shared a write now have their own."""
    write(project, recordings, 3)
    found = iter(calls(project.passes('logs', 's.yaml', '--network')))
    assert all(name in found for name in CALLS[recordings].split(', '))


@pytest.mark.parametrize('recordings, steps', [
    ('amqp/pika', 'basic.publish shop, delivers, basic.nack, delivers, basic.ack'),
    ('mqtt/paho-5', 'PUBLISH orders/N/paid, delivers, PUBACK'),
    ('nats/jetstream',
     'PUB orders.N.created, delivers, NAK ORDERS.billing, delivers, ACK ORDERS.billing'),
    ('kafka/librdkafka-*', 'Produce orders, delivers, OffsetCommit')])
def test_the_way_of_an_item(project, recordings, steps):
    """All but Kafka's have another item, whose acknowledgments are not on this one's way."""
    write(project, recordings,
          **{'finally': [{'on': 'judge', 'run': ['sh', '-c', 'echo lost ord-4711x; exit 1']}]})
    way = project.fails('run', 's.yaml').split('the way of ord-4711x:')[1].split('\n\n')[0]
    assert ', '.join(re.findall(r'→ \w+: (.*?)(?: …|, after)', way)) == steps


def last_call_before_the_crash(project, recordings, pattern, **keys):
    write(project, recordings, timeline=[{'when': 'net.sent', 'of': 'app', 'calls': pattern,
                                          'crash': 'app', 'disk': 'cached', **keys}])
    return calls(project.passes('logs', 's.yaml', '--network'))[-1]


@pytest.mark.parametrize('recordings, pattern, nth, name', [
    ('amqp/pika', 'basic.publish *', 2, 'basic.publish jobs'),
    ('nats/jetstream', PULL, 1, PULL),
    # These are the names of 0.10.0, and it has crashed the client at the same writes.
    ('mqtt/paho-5', '32-63 bytes', 1, 'PUBLISH orders/N/paid'),
    ('mongodb/pymongo', '512-1023 bytes', 1, 'insert orders'),
    ('nats/jetstream', 'HPUB', 1, 'PUB orders.N.created')])
def test_a_fault_hits_its_call(project, recordings, pattern, nth, name):
    assert last_call_before_the_crash(project, recordings, pattern, nth=nth) == name
