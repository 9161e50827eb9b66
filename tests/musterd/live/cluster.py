# SPDX-License-Identifier: Apache-2.0
"""Three daemons, the servers of Redis behind them, and what can be done to all of these."""
import json
import os
import re
import shutil
import signal
import socket
import subprocess
import threading
import time

LEASE_TTL = 1.5
RENEW_EVERY = 0.3
POLL_EVERY = 0.15
BOUND = LEASE_TTL + 2 * RENEW_EVERY

CONFIG = """
node: {node}
members: [n1, n2, n3]
bootstrap: true
state: {folder}/{node}
store: {store}
health: {{file: {folder}/{node}.json, max_age: 100h}}
actions:
  default: [{fence}, --state, {folder}/target.state, --, {target}, {folder}/target.log, '20']
recording: {folder}/{node}.jsonl
cluster: live
stop_time: 50ms
poll_interval: 300ms
cooldowns: {{safe_mode: 700ms, circuit_restart: 2s}}
thresholds: {{failed_components: 2, circuit_open_duration: 1s}}
recovery_actions: {{safe_mode: {{timeout: 5s, runs_on: leader}}}}
"""
SHORT_TIMES = """
lease_ttl: 1500ms
renew_every: 300ms
renew_deadline: 1100ms
request_timeout: 200ms
poll_every: 150ms
heartbeat_every: 300ms
vote_ttl: 2s
health_ttl: 4s
"""


def boottime():
    return time.clock_gettime_ns(time.CLOCK_BOOTTIME)


reserved_ports = []


def free_port():
    """A port that no concurrent test gets, even while our server is down. The socket that holds it
    does not listen, so a server with SO_REUSEADDR can."""
    holder = socket.socket()
    holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    holder.bind(('127.0.0.1', 0))
    reserved_ports.append(holder)
    return holder.getsockname()[1]


def documented_acl(cluster, *features):
    """The words of the ACL rule in the manual, with its additions for these features."""
    path = os.path.join(os.path.dirname(__file__), '../../../docs/musterd/configuration.md')
    with open(path, encoding='utf-8') as file:
        text = file.read().partition('## ACL')[2]
    patterns = ['ACL SETUSER muster (.*)', *(rf'\| `?{name}.* \| `(.*)`' for name in features)]
    rule = ' '.join(re.findall(pattern, text)[0] for pattern in patterns)
    return rule.replace('CLUSTER', cluster).replace('\\', '').split()


class Redis:
    """A server of our own on a loopback port; redis-check-rdb, called by that name, is one.
    The variable REDIS_SERVER names another executable."""

    def __init__(self, folder, name, *options, host='127.0.0.1', port=0):
        self.host = host
        self.folder = os.path.join(folder, name)
        os.makedirs(self.folder, exist_ok=True)
        self.binary = os.path.join(folder, 'redis-server')
        if not os.path.exists(self.binary):
            os.symlink(os.getenv('REDIS_SERVER') or shutil.which('redis-check-rdb'), self.binary)
        self.port = port or free_port()
        self.options = options
        self.process = None

    def start(self):
        log = open(os.path.join(self.folder, 'log'), 'a', encoding='utf-8')
        self.process = subprocess.Popen(
            [self.binary, '--port', str(self.port), '--bind', self.host, '--save', '',
             '--appendonly', 'no', '--dir', self.folder, '--requirepass', 'secret',
             '--masterauth', 'secret', *self.options], stdout=log, stderr=log)
        for _ in range(200):
            if self.ask('PING') == 'PONG':
                return self
            time.sleep(0.02)
        raise RuntimeError(f'redis on port {self.port} does not answer')

    def ask(self, *words):
        result = subprocess.run(
            ['redis-cli', '-h', self.host, '-p', str(self.port), '-a', 'secret',
             '--no-auth-warning', *words],
            capture_output=True, text=True, timeout=10, check=False)
        return result.stdout.strip()

    def signal(self, number):
        self.process.send_signal(number)

    def kill(self):
        if self.process:
            self.process.send_signal(signal.SIGCONT)
            self.process.kill()
            self.process.wait()
            self.process = None


class Relay:
    """The address that the daemons know: leads to whichever server is the master."""

    def __init__(self, port, delay=0.0):
        self.to, self.delay = port, delay  # seconds in each direction
        self.server = socket.create_server(('127.0.0.1', 0))
        self.port = self.server.getsockname()[1]
        self.pairs = set()
        self.subscriptions, self.dead = set(), set()  # sockets
        self.lock = threading.Lock()
        self.open = threading.Event()
        self.open.set()
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        while True:
            client, _ = self.server.accept()
            try:
                store = socket.create_connection(('127.0.0.1', self.to), timeout=1)
            except OSError:
                client.close()
                continue
            store.settimeout(None)
            with self.lock:
                self.pairs.add((client, store))
            for a, b in ((client, store), (store, client)):
                threading.Thread(target=self.pump, args=(a, b), daemon=True).start()

    def pump(self, a, b):
        try:
            while data := a.recv(65536):
                self.open.wait()
                time.sleep(self.delay)
                if b'SUBSCRIBE' in data:
                    self.subscriptions |= {a, b}
                if a not in self.dead:
                    b.sendall(data)
        except OSError:
            pass
        for s in (a, b):
            try:
                s.shutdown(socket.SHUT_RDWR)
            except OSError:
                pass

    def hold(self):
        """Nothing gets through any more; what is sent now arrives after `let_through`."""
        self.open.clear()

    def let_through(self):
        self.open.set()

    def silence_subscriptions(self):
        """Nothing comes through them any more, and they stay open."""
        self.dead |= self.subscriptions

    def lead_to(self, port):
        """From now on to another server; connections to the old one break."""
        self.to = port
        with self.lock:
            pairs, self.pairs = self.pairs, set()
        for pair in pairs:
            for s in pair:
                try:
                    s.shutdown(socket.SHUT_RDWR)
                except OSError:
                    pass


class Daemon:
    def __init__(self, cluster, name):
        self.cluster, self.name = cluster, name
        self.lives = 0
        self.process = None
        self.recordings = []
        self.config = os.path.join(cluster.folder, name + '.yaml')
        self.musterd = cluster.tools['musterd']

    def set(self, **keys):
        """From the next start on these top-level keys of its config have these values."""
        with open(self.config, encoding='utf-8') as file:
            text = file.read()
        for key, value in keys.items():
            text = re.sub(f'^{key}:.*$', lambda _, line=f'{key}: {value}': line, text, flags=re.M)
        with open(self.config, 'w', encoding='utf-8') as file:
            file.write(text)

    def start(self):
        self.lives += 1
        self.process = subprocess.Popen(
            [self.musterd, '--config', self.config],
            stdout=subprocess.PIPE, stderr=self.cluster.errors,
            env={**os.environ, **self.cluster.environment})
        threading.Thread(target=self.read, args=(self.process,), daemon=True).start()
        return self

    def read(self, process):
        for line in process.stdout:
            event = json.loads(line)
            event['seen'] = time.monotonic()
            event['node'] = self.name
            self.cluster.events.append(event)
            self.cluster.log.write(line)
            if event['event'] == 'leader_elected':
                with self.cluster.elected:
                    self.cluster.elected.notify_all()

    def keep_recording(self):
        path = os.path.join(self.cluster.folder, f'{self.name}.jsonl')
        kept = os.path.join(self.cluster.folder, f'{self.name}-{self.lives}.jsonl')
        os.rename(path, kept)
        self.recordings.append(kept)

    def tell(self, what):
        self.cluster.happened.write(f'{boottime()} {self.name} {what}\n')

    def order(self, line):
        """An operator's word, by the FIFO in the daemon's folder."""
        fifo = os.open(os.path.join(self.cluster.folder, self.name, 'tell'),
                       os.O_WRONLY | os.O_NONBLOCK)
        os.write(fifo, line.encode() + b'\n')
        os.close(fifo)

    def kill(self):
        self.tell('kill')
        self.process.kill()
        self.process.wait()
        self.process = None
        self.keep_recording()

    def pause(self):
        self.process.send_signal(signal.SIGSTOP)
        self.tell('pause')

    def resume(self):
        self.tell('resume')
        self.process.send_signal(signal.SIGCONT)

    def stop(self):
        """An orderly stop; the exit code."""
        self.process.terminate()
        code = self.process.wait(timeout=10)
        self.process = None
        self.keep_recording()
        return code


class Cluster:
    """The daemons, and a Redis with a replica behind a relay; or, with `store`, another's Redis."""

    def __init__(self, folder, tools, more='', store=None, times=SHORT_TIMES, environment=None):
        self.folder, self.tools = folder, tools
        self.environment = environment or {}
        self.events = []
        self.elected = threading.Condition()
        self.log = open(os.path.join(folder, 'log.jsonl'), 'wb', buffering=0)
        self.errors = open(os.path.join(folder, 'stderr'), 'wb')
        self.happened = open(os.path.join(folder, 'events'), 'w', encoding='utf-8', buffering=1)
        self.master = self.replica = self.relay = None
        if not store:
            self.master = Redis(folder, 'master').start()
            self.replica = Redis(folder, 'replica', '--replicaof', '127.0.0.1',
                                 str(self.master.port)).start()
            self.relay = Relay(self.master.port)
            store = f'{{host: 127.0.0.1, port: {self.relay.port}, password: secret}}'
        self.daemons = {n: Daemon(self, n) for n in ('n1', 'n2', 'n3')}
        for name, daemon in self.daemons.items():
            with open(daemon.config, 'w', encoding='utf-8') as file:
                file.write(CONFIG.format(node=name, folder=folder, store=store,
                                         fence=tools['muster-fence'], target=tools['target'])
                           + times + more)
            self.set_health(name, failed=3 if name == 'n2' else 0)

    def set_health(self, name, failed=0, circuit='CLOSED', open_seconds=0, anomalies=()):
        path = os.path.join(self.folder, name + '.json')
        with open(path + '.new', 'w', encoding='utf-8') as file:
            json.dump({'system': {'status': 'FAILED' if failed else 'HEALTHY',
                                  'failed_components': failed, 'degraded_components': 0,
                                  'total_components': 5},
                       'circuit_breaker': {'state': circuit,
                                           'open_duration_seconds': open_seconds},
                       'retry': {'state': 'STABLE', 'failures_1h': 0},
                       'fallback': {'mode': 'PRIMARY'}, 'components': {},
                       'anomalies': list(anomalies)}, file)
        os.rename(path + '.new', path)

    def leader(self):
        """The node whose last word on the matter was that it leads, with the highest epoch."""
        leads = {}
        for e in list(self.events):
            if e['event'] == 'leader_elected':
                leads[e['node']] = e['epoch']
            elif e['event'] in ('leader_lost', 'starting'):
                leads.pop(e['node'], None)
        alive = {n: e for n, e in leads.items() if self.daemons[n].process}
        return max(alive, key=alive.get) if alive else None

    def elected_since(self, mark, within, other_than=None):
        """Seconds from `mark` until somebody else was elected; None when nobody was in time."""
        def took():
            return next((e['seen'] - mark for e in list(self.events)
                         if e['event'] == 'leader_elected' and mark < e['seen'] < mark + within
                         and e['node'] != other_than), None)
        with self.elected:
            return self.elected.wait_for(took, mark + within - time.monotonic())

    def accepted(self):
        """(epoch, intent, attempt) of everything the target has begun, in its order."""
        try:
            with open(os.path.join(self.folder, 'target.log'), encoding='utf-8') as file:
                rows = [line.split() for line in file.read().split('\n')[:-1]]
        except FileNotFoundError:
            return []
        return [(int(r[4]), int(r[2]), int(r[3])) for r in rows]

    def close(self):
        for daemon in self.daemons.values():
            if daemon.process:
                daemon.process.send_signal(signal.SIGCONT)
                daemon.process.kill()
                daemon.process.wait()
        for server in (self.master, self.replica):
            if server:
                server.kill()
