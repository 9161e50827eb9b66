# SPDX-License-Identifier: Apache-2.0
"""TLS and passwords to a real Redis and its Sentinel.

A member leads over TLS with a client certificate; certificates and passwords change under it. What
is wrong with a certificate, a name, a port or a file is said in words, and no password is sent to
a server that is not trusted.
"""
import os
import shutil
import socket
import ssl
import subprocess
import threading
import time

import pytest

from cluster import Redis, documented_acl, free_port
from one_daemon import HEALTHY, Daemon, check_config, config, write_health
from live_checks import TOOLS, check, wait

pytestmark = [pytest.mark.ci, pytest.mark.realtime]

MUSTERD = TOOLS['musterd']
CLIENT = 'ca_file: ca.pem, cert_file: member.pem, key_file: member.key'
RULE = ' '.join(documented_acl('muster')[2:])  # without the login


def certificate(folder, name, ca=None, names='', days=2):
    """Write NAME.key and NAME.pem, signed by CA.pem, else by itself."""
    def openssl(line):
        subprocess.run(['openssl', *line.split()], cwd=folder, check=True, capture_output=True)
    new = f'req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout {name}.key ' \
          f'-subj /CN={name}'
    if not ca:
        openssl(f'{new} -x509 -days {days} -out {name}.pem')
        return
    write(folder, 'extensions', f'subjectAltName={names or "DNS:" + name}\n')
    openssl(f'{new} -out request')
    openssl(f'x509 -req -in request -CA {ca}.pem -CAkey {ca}.key -CAcreateserial -days {days} '
            f'-extfile extensions -out {name}.pem')


def write(folder, name, text):
    with open(f'{folder}/{name}.new', 'w', encoding='utf-8') as file:
        file.write(text)
    os.rename(f'{folder}/{name}.new', f'{folder}/{name}')


def tls_options(folder, port):
    return {'tls-port': port, 'tls-cert-file': f'{folder}/redis.pem',
            'tls-key-file': f'{folder}/redis.key', 'tls-ca-cert-file': f'{folder}/ca.pem'}


def start_redis(folder):
    """The test talks to its plain port, members to .tls_port."""
    port = free_port()
    options = [word for key, value in tls_options(folder, port).items()
               for word in (f'--{key}', str(value))]
    redis = Redis(folder, 'redis', *options).start()
    redis.tls_port = port
    return redis


def store(port, tls=CLIENT, login='password: secret', host='127.0.0.1'):
    tls = tls if tls in ('true', 'false', '') else '{' + tls + '}'
    return f'{{host: {host}, port: {port}, {login}, tls: {tls}}}'


def expect(folder, what, where, code, words):
    got, said = check_config(MUSTERD, folder, where)
    line = next((line for line in said.splitlines() if words in line), said)
    check(got == code and words in said, f'{what}: exit {got}: {line[-150:]}')


def verified(folder, redis):
    port, good = redis.tls_port, 'accepts every command'
    expect(folder, 'by its address', store(port), 0, good)
    url = f"url: 'rediss://:secret@127.0.0.1:{port}'"
    expect(folder, 'by a URL', f'{{{url}, tls: {{{CLIENT}}}}}', 0, good)
    expect(folder, 'a URL alone verifies the server', f'{{{url}}}', 74, "set 'ca_file'")
    expect(folder, 'by another name', store(port, CLIENT + ', server_name: redis.test'), 0, good)
    expect(folder, 'its own certificate as the CA',
           store(port, CLIENT.replace('ca.pem', 'redis.pem')), 0, good)
    expect(folder, 'a name that it lacks', store(port, CLIENT + ', server_name: other.test'), 74,
           "is not for 'other.test'")
    expect(folder, 'a host that it lacks', store(port, host='localhost'), 74,
           "is not for 'localhost'")
    expect(folder, 'another CA', store(port, CLIENT.replace('ca.pem', 'stranger.pem')), 74,
           "set 'ca_file'")
    expect(folder, 'the CAs of the system', store(port, 'true'), 74, "set 'ca_file'")
    expect(folder, 'no client certificate', store(port, 'ca_file: ca.pem'), 74, "set 'cert_file'")
    expect(folder, 'a client certificate of another CA',
           store(port, CLIENT.replace('member', 'stranger')), 74, "does not accept the 'cert_file'")
    expect(folder, 'without TLS to its port', store(port, 'false'), 74, "set 'tls'")
    redis.ask('CONFIG', 'SET', 'tls-protocols', 'TLSv1.2')
    expect(folder, 'TLS 1.2', store(port), 0, good)
    write(folder, 'policy', 'openssl_conf=a\n[a]\nssl_conf=b\n[b]\nsystem_default=c\n'
                            '[c]\nMinProtocol=TLSv1.3\n')
    os.environ['OPENSSL_CONF'] = f'{folder}/policy'
    expect(folder, 'TLS 1.2 where openssl.cnf demands 1.3', store(port), 74, 'protocol version')
    del os.environ['OPENSSL_CONF']
    redis.ask('CONFIG', 'SET', 'tls-protocols', '', 'tls-cert-file', f'{folder}/old.pem',
              'tls-key-file', f'{folder}/old.key')
    expect(folder, 'an expired certificate', store(port), 74, 'has expired; renew it')
    redis.ask('CONFIG', 'SET', 'tls-cert-file', f'{folder}/redis.pem', 'tls-key-file',
              f'{folder}/redis.key')
    daemon = Daemon(MUSTERD, folder, config(folder, '', store(redis.port)))
    check(daemon.wait_for('store_refused', 'speak TLS on this port'), 'TLS to its plain port')
    check(daemon.stop() == 0, 'the member stops in order')


def wrong_files(folder, redis):
    port = redis.tls_port
    subprocess.run(['openssl', 'pkey', '-in', 'member.key', '-aes128', '-passout', 'pass:word',
                    '-out', 'locked.key'], cwd=folder, check=True)
    os.mkfifo(f'{folder}/fifo')
    for old, new, code, words in (('ca.pem', 'none.pem', 74, 'No such file'),
                                  ('ca.pem', 'health.json', 74, 'cannot use the ca_file'),
                                  ('ca.pem', 'fifo', 74, 'not a regular file'),
                                  ('member.key', 'stranger.key', 74, 'not the key of the cert'),
                                  ('member.key', 'locked.key', 74, 'has a passphrase'),
                                  (', key_file: member.key', '', 65, 'needs both'),
                                  ('ca_file', 'ca_fiel', 65, "did you mean 'ca_file'")):
        expect(folder, f'{old} is {new or "left out"}', store(port, CLIENT.replace(old, new)), code,
               words)
    expect(folder, 'tls without a value', store(port, ''), 65, 'true or false')
    for text, words in (('', 'it is empty'), ('a\nb\n', 'one line'), ('x' * 8193, 'longer than')):
        write(folder, 'password', text)
        expect(folder, 'a password file', store(port, login='password_file: password'), 74, words)
    expect(folder, 'two passwords', store(port, login='password: a, password_file: b'), 65,
           'keep one')
    daemon = Daemon(MUSTERD, folder, config(folder, '', store(port, login='password_file: none')))
    check(daemon.process.wait(timeout=30) == 74 and daemon.said('store_secret_unusable', 'none'),
          'without its password file the daemon ends with 74')


def untrusted_server(folder):
    """A server with a certificate of its own making, which keeps what it is told."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(f'{folder}/stranger.pem', f'{folder}/stranger.key')
    heard, names = [], []
    context.sni_callback = lambda _, name, __: names.append(name)
    with socket.create_server(('127.0.0.1', 0)) as server:
        def serve():
            try:
                with context.wrap_socket(server.accept()[0], server_side=True) as client:
                    heard.append(client.recv(1000))
            except OSError:
                heard.append(b'')
        threading.Thread(target=serve, daemon=True).start()
        check_config(MUSTERD, folder,
                     store(server.getsockname()[1], CLIENT + ', server_name: redis.test'))
    check(wait(lambda: heard) == [b''] and names == ['redis.test'],
          f'a server that is not trusted hears its name {names}, and no password: {heard}')


def reconnects(daemon, redis):
    """Close the member's connections; whether it has both of them again."""
    redis.ask('CLIENT', 'KILL', 'USER', 'muster')
    return wait(lambda: redis.ask('CLIENT', 'LIST').count('user=muster') == 2, 30)


def rotation(folder, redis):
    redis.ask('ACL', 'SETUSER', 'muster', 'on', '>first-word', *RULE.split())
    write(folder, 'password', 'first-word\n')
    text = config(folder, 'log: {level: debug}\nrecording: n1.jsonl',
                  store(redis.tls_port, login='user: muster, password_file: password'))
    daemon = Daemon(MUSTERD, folder, text)
    check(daemon.wait_for('leader_elected', within=30), 'an ACL user leads over TLS')
    write(folder, 'password', 'second-word\r\n')
    redis.ask('ACL', 'SETUSER', 'muster', '>second-word', '<first-word')
    check(reconnects(daemon, redis), 'it logs in with a new password, without a reload')
    os.unlink(f'{folder}/password')
    check(reconnects(daemon, redis) and daemon.said('store_secret_unusable', 'read before'),
          'without the file it warns, and uses the last password')
    check('password_file' in daemon.reload()['text'], 'a reload is refused meanwhile')
    redis.ask('ACL', 'SETUSER', 'muster', '>third-word', '<second-word')
    said = daemon.reload(text.replace('password_file: password', 'password: third-word'))
    check(said['event'] == 'reloaded' and reconnects(daemon, redis), 'a reload brings a password')
    shutil.copy(f'{folder}/stranger.key', f'{folder}/member.key')
    check(reconnects(daemon, redis) and daemon.said('store_secret_unusable', 'key_file'),
          'with a new key and the old certificate it warns, and uses the old pair')
    certificate(folder, 'second-ca')
    certificate(folder, 'member', 'second-ca')
    redis.ask('CONFIG', 'SET', 'tls-ca-cert-file', f'{folder}/second-ca.pem')
    check(reconnects(daemon, redis), 'it shows a new certificate, without a reload')
    check(not daemon.said('store_error', 'NOPERM'), 'the documented ACL rule allows everything')
    check(daemon.stop() == 0, 'it stops in order')
    for name in (os.path.basename(daemon.log.name), 'n1.jsonl'):
        with open(f'{folder}/{name}', encoding='utf-8') as file:
            check('-word' not in file.read(), f'no password stands in {name}')


def sentinel(folder, redis):
    port, plain = free_port(), free_port()
    options = {'port': plain, 'bind': '127.0.0.1', 'dir': folder, 'user default': 'off',
               'user watcher': 'on >watcher +sentinel|get-master-addr-by-name',
               'tls-replication': 'yes', **tls_options(folder, port),
               'sentinel monitor': f'main 127.0.0.1 {redis.tls_port} 1',
               'sentinel auth-pass': 'main secret'}
    write(folder, 'sentinel.conf', ''.join(f'{key} {value}\n' for key, value in options.items()))
    write(folder, 'watcher', 'watcher\n')

    def where(at, more=''):
        return (f'{{sentinel: {{master: main, addresses: ["127.0.0.1:{at}"], '
                f'user: watcher, password_file: watcher{more}}}, '
                f'password: secret, tls: {{{CLIENT}}}}}')
    with subprocess.Popen([redis.binary, f'{folder}/sentinel.conf', '--sentinel'],
                          stdout=subprocess.DEVNULL) as process:
        try:
            check(wait(lambda: check_config(MUSTERD, folder, where(port))[0] == 0),
                  'a Sentinel with the same TLS leads to the primary')
            expect(folder, 'a Sentinel without TLS', where(plain, ', tls: false'), 0,
                   f'127.0.0.1:{redis.tls_port}')
            expect(folder, 'a Sentinel of another CA',
                   where(port, ', tls: {ca_file: stranger.pem}'), 74, 'Sentinel 127.0.0.1')
        finally:
            process.kill()


def test_tls(folder):
    write_health(folder, HEALTHY)
    certificate(folder, 'ca')
    certificate(folder, 'stranger')
    certificate(folder, 'member', 'ca')
    certificate(folder, 'redis', 'ca', 'IP:127.0.0.1,DNS:redis.test')
    certificate(folder, 'old', 'ca', 'IP:127.0.0.1', days=0)
    time.sleep(1.1)  # now it has expired
    redis = start_redis(folder)
    try:
        verified(folder, redis)
        wrong_files(folder, redis)
        untrusted_server(folder)
        sentinel(folder, redis)
        rotation(folder, redis)
    finally:
        redis.kill()
