# SPDX-License-Identifier: Apache-2.0
"""A web service that keeps ids in the server at a URL: stored_ids.py URL

A request for /ID stores that id, and one for / lists all. It runs on Debian's Python.
"""
import contextlib
import http.server
import json
import socket
import subprocess
import sys
import urllib.parse
from typing import Any

URL = urllib.parse.urlsplit(sys.argv[1])


def in_sql(connection: Any, item: str) -> Any:
    with contextlib.closing(connection):
        cursor = connection.cursor()
        cursor.execute('create table if not exists ids (id text)')
        if item:
            cursor.execute('insert into ids values (%s)', [item])
        connection.commit()
        cursor.execute('select id from ids')
        return cursor.fetchall()


def postgresql(item: str) -> Any:
    import psycopg2
    return in_sql(psycopg2.connect(URL.geturl(), connect_timeout=2), item)


def mysql(item: str) -> Any:
    import pymysql
    return in_sql(pymysql.connect(host=URL.hostname, port=URL.port or 0, user=URL.username,
                                  password=URL.password or '', database=URL.path[1:],
                                  read_timeout=2, connect_timeout=2), item)


def redis(item: str) -> Any:
    import redis as library
    with library.Redis.from_url(URL.geturl(), socket_timeout=2) as client:
        return client.sadd('ids', item) if item else client.smembers('ids')


def mongodb(item: str) -> Any:
    import pymongo
    with pymongo.MongoClient(URL.geturl(), serverSelectionTimeoutMS=2000,
                             socketTimeoutMS=2000) as client:
        ids = client.get_default_database().ids
        return ids.insert_one({'_id': item}) if item else list(ids.find())


def amqp(item: str) -> Any:
    import pika
    with pika.BlockingConnection(pika.URLParameters(URL.geturl())) as connection:
        channel = connection.channel()
        channel.queue_declare('ids', durable=True)
        channel.confirm_delivery()
        if item:
            return channel.basic_publish('', 'ids', item, pika.BasicProperties(delivery_mode=2))
        return list(iter(lambda: channel.basic_get('ids')[2], None))  # unacknowledged, so they stay


def nats(item: str) -> Any:
    with socket.create_connection((URL.hostname, URL.port), 2) as link, link.makefile() as lines:
        def ask(subject: str, body: str) -> Any:
            link.sendall(f'PUB {subject} reply {len(body)}\r\n{body}\r\n'.encode())
            next(line for line in lines if line.startswith('MSG'))
            reply = json.loads(next(lines))
            if 'error' in reply:
                raise OSError(reply['error'])
            return reply
        link.sendall(b'CONNECT {"verbose": false, "user": "a", "pass": "b"}\r\nSUB reply 1\r\n')
        ask('$JS.API.STREAM.CREATE.ids', '{"name": "ids", "subjects": ["ids.*"]}')
        if item:
            return ask(f'ids.{item}', item)
        return ask('$JS.API.STREAM.INFO.ids', '{"subjects_filter": ">"}')['state']


def mqtt(item: str) -> Any:
    """Retains a message for each id. Mosquitto saves it only after its acknowledgement."""
    if item:
        subprocess.run(['mosquitto_pub', '-L', f'{URL.geturl()}/ids/{item}', '-r', '-q', '1',
                        '-m', item], check=True, timeout=2)
        return subprocess.run(['sleep', '0.1'])
    done = subprocess.run(['mosquitto_sub', '-L', f'{URL.geturl()}/ids/#', '-W', '1'],
                          stdout=subprocess.PIPE, text=True)
    if done.returncode != 27:  # its timeout
        raise OSError('cannot subscribe')
    return done.stdout.split()


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        try:
            status, body = 200, globals()[URL.scheme](self.path[1:])
        except Exception as error:  # each library has its own
            status, body = 503, error
            print(repr(error))
        self.send_response(status)
        self.end_headers()
        self.wfile.write(b'' if self.path[1:] else repr(body).encode())


if __name__ == '__main__':
    globals()[URL.scheme]('')
    http.server.HTTPServer(('', 8000), Handler).serve_forever()
