# SPDX-License-Identifier: Apache-2.0
"""The failover example's script, with real PostgreSQL: a member keeps what it acknowledges.

There are no daemons. Each test runs the actions itself, and holds them at the critical moment.
"""
import contextlib
import itertools
import json
import os
import shutil
import signal
import subprocess
import threading
from pathlib import Path

import pytest

from build_directory import ROOT
from cluster import free_port
from live_checks import wait

pytestmark = [pytest.mark.slow, pytest.mark.realtime]

PATIENCE = 60
# PostgreSQL refuses to run as root.
AS_USER = {'user': 'nobody', 'group': 'nogroup', 'extra_groups': []} if os.getuid() == 0 else {}
# Holds the command whose words match the pattern in `hold`, until that file is removed.
SHIM = """#!/bin/sh
name=${0##*/}
if [ -e hold ] && echo "$NODE $name $*" | grep -qf hold; then
    touch held
    while [ -e hold ]; do /bin/sleep 0.05; done
fi
case "$name $1" in
sync*) ;; # no power fails here
'sleep 1') if [ -e hurry ] && [ "${MUSTER_ACTION:-}" ]; then exit; fi; exec /bin/sleep 0.5 ;;
*) exec "/bin/$name" "$@" ;;
esac
"""
BEFORE_THE_COPY = 'n2 rm -rf db-n2/partial'
AFTER_THE_COPY = 'n2 sync -f'
IN_THE_SWAP = 'n2 mv db-n2/complete db-n2/data'


class Servers:
    """n1 is the primary. With n2 as its only standby, every acknowledgement comes from n2."""

    def __init__(self, folder):
        self.path = Path(folder)
        shutil.copy(ROOT / 'examples/failover/postgres.sh', folder)
        (self.path / 'bin').mkdir()
        for name in 'mv', 'rm', 'sleep', 'sync':
            (self.path / 'bin' / name).write_text(SHIM)
            (self.path / 'bin' / name).chmod(0o755)
        if AS_USER:
            shutil.chown(folder, 'nobody')
        self.processes = []
        self.servers = {}
        self.lock = threading.Lock()  # for `servers`
        self.ids = itertools.count()
        self.acknowledged = set()
        self.is_over = threading.Event()
        self.manager = threading.Thread(target=self.restart_servers)
        self.manager.start()

    def script(self, node, *words, action='', primary=''):
        environment = {'PATH': f'{self.path}/bin:/usr/bin:/bin', 'NODE': node, 'PGPASSWORD': 'test',
                       'MUSTER_ACTION': action, 'MUSTER_PARAMS': primary}
        is_read = words[:1] in (('sql',), ('health',))
        process = subprocess.Popen(['sh', 'postgres.sh', *words], cwd=self.path, env=environment,
                                   stdout=subprocess.PIPE if is_read else None, text=True,
                                   start_new_session=True, **AS_USER)
        self.processes.append(process)
        return process

    def run(self, node, *words, **keys):
        return self.script(node, *words, **keys).wait(PATIENCE)

    def sql(self, node, statement):
        return self.script(node, 'sql', statement).communicate(timeout=PATIENCE)[0].strip()

    def until(self, node, condition):
        assert wait(lambda: self.sql(node, f'SELECT {condition}') == 't', PATIENCE), condition

    def add(self, node):
        (self.path / f'{node}.port').write_text(f'{free_port()}\n')
        assert self.run(node, 'init', 'n1') == 0
        self.start(node)
        self.until(node, 'true')

    def start(self, node):
        with self.lock:
            self.servers[node] = self.script(node, 'run')

    def stop(self, node):
        with self.lock:
            server = self.servers.pop(node)
        server.send_signal(signal.SIGQUIT)
        server.wait(PATIENCE)

    def restart_servers(self):
        while not self.is_over.wait(0.1):
            with self.lock:
                for node, server in self.servers.items():
                    if server.poll() is not None:
                        self.servers[node] = self.script(node, 'run')

    def write(self, node='n1', within=PATIENCE):
        """Returns whether the commit was acknowledged in time."""
        row = next(self.ids)
        client = self.script(node, 'sql', 'BEGIN READ WRITE; '
                             f'INSERT INTO items VALUES ({row}); COMMIT')
        with contextlib.suppress(subprocess.TimeoutExpired):
            client.communicate(timeout=within)
            assert client.returncode == 0
            self.acknowledged.add(row)
        return row in self.acknowledged

    def hold(self, pattern):
        (self.path / 'hold').write_text(pattern + '\n')

    def await_hold(self):
        assert wait((self.path / 'held').exists, PATIENCE)
        (self.path / 'hurry').unlink(missing_ok=True)

    def release(self):
        (self.path / 'hold').unlink()

    def fence(self, node):
        assert wait(lambda: self.run(node, action='fence') == 0, PATIENCE)

    def numbers(self, node):
        return json.loads(self.script(node, 'health').communicate(timeout=PATIENCE)[0])['numbers']

    def lost_rows(self, node='n2'):
        """Promotes it as the policy does."""
        self.fence(node)
        assert wait(lambda: self.numbers(node)['position'], PATIENCE)
        assert self.run(node, action='promote') == 0
        return self.acknowledged - set(map(int, self.sql(node, 'TABLE items').split()))

    def close(self):
        self.is_over.set()
        self.manager.join()
        for process in self.processes:
            if process.poll() is None:
                os.killpg(process.pid, signal.SIGQUIT)
                process.communicate(timeout=PATIENCE)


@pytest.fixture
def servers(folder):
    if not any(Path('/usr/lib/postgresql').glob('*/bin/postgres')):
        pytest.skip('needs postgresql')
    with contextlib.closing(Servers(folder)) as servers:
        servers.add('n1')
        servers.add('n2')
        servers.sql('n1', 'BEGIN READ WRITE; CREATE TABLE items (id int); COMMIT')
        assert servers.write()
        yield servers


def kill(process):
    if process.poll() is None:
        os.killpg(process.pid, signal.SIGKILL)
    process.wait()


def begin_copy(servers, action):
    if action == 'rebuild':
        return servers.script('n2', 'rebuild', 'n1')
    # A standby reconnects only when it has replayed its backlog, so `follow` gives up on it.
    servers.sql('n2', 'SELECT pg_wal_replay_pause()')
    servers.until('n2', "pg_get_wal_replay_pause_state() = 'paused'")
    assert servers.write()
    os.kill(int(servers.sql('n2', 'SELECT pid FROM pg_stat_wal_receiver')), signal.SIGTERM)
    servers.until('n2', 'NOT EXISTS (SELECT FROM pg_stat_wal_receiver)')
    (servers.path / 'hurry').touch()
    return servers.script('n2', action='follow', primary='n1')


@pytest.mark.parametrize('action, server', [('follow', 'running'), ('follow', 'restarted'),
                                            ('rebuild', 'running'), ('rebuild', 'down')])
def test_nothing_is_acknowledged_that_the_copy_lacks(servers, action, server):
    if server == 'down':
        servers.stop('n2')
    servers.hold(AFTER_THE_COPY)
    copy = begin_copy(servers, action)
    servers.await_hold()
    if server == 'restarted':
        servers.stop('n2')
    if server == 'running':
        servers.sql('n2', 'SELECT pg_wal_replay_resume()')
    else:
        servers.start('n2')
    servers.write(within=2)
    servers.stop('n1')
    servers.release()
    assert wait((servers.path / 'db-n2/previous').exists, PATIENCE)
    servers.until('n2', 'true')
    kill(copy)  # `follow` would wait for n1
    assert not servers.lost_rows()


def test_a_server_without_a_pid_file_yet_is_stopped_too(servers):
    servers.stop('n2')
    servers.hold('n2 mv db-n2/read-only')
    servers.start('n2')
    servers.await_hold()
    copy = servers.script('n2', 'rebuild', 'n1')
    with contextlib.suppress(subprocess.TimeoutExpired):
        copy.wait(2)
    assert not list(servers.path.glob('db-n2/partial*')) and copy.poll() is None
    servers.release()
    assert copy.wait(PATIENCE) == 0 and servers.write()
    servers.stop('n1')
    assert not servers.lost_rows()


def test_a_copy_that_is_killed_in_the_swap_is_finished(servers):
    servers.hold(IN_THE_SWAP)
    copy = servers.script('n2', 'rebuild', 'n1')
    servers.await_hold()
    servers.stop('n1')
    kill(copy)
    servers.release()
    assert not servers.lost_rows()


def test_the_copy_of_an_interrupted_action_is_not_used_later(servers):
    servers.hold('n2 mv db-n2/data db-n2/previous')
    copy = servers.script('n2', 'rebuild', 'n1')
    servers.await_hold()
    kill(copy)
    servers.release()
    assert servers.write()  # the old data follows n1 again
    servers.stop('n2')
    shutil.rmtree(servers.path / 'db-n2/data')
    assert servers.run('n2', 'run') != 0


def test_a_copy_of_a_primary_that_was_fenced_meanwhile_is_dropped(servers):
    servers.hold(BEFORE_THE_COPY)
    copy = servers.script('n2', 'rebuild', 'n1')
    servers.await_hold()
    servers.fence('n1')
    servers.release()
    assert copy.wait(PATIENCE) == 1
    assert not servers.lost_rows()


def test_rebuild_refuses_a_primary_that_was_replaced(servers, capfd):
    servers.add('n3')
    servers.fence('n3')
    assert not servers.lost_rows('n2')
    assert servers.run('n3', action='follow', primary='n2') == 0 and servers.write('n2')
    for node, source in ('n3', 'n1'), ('n2', 'n1'), ('n2', 'n2'):
        assert servers.run(node, 'rebuild', source) == 1
    assert "run 'rebuild n1 confirmed'" in capfd.readouterr().err
    assert servers.run('n1', 'rebuild', 'n2') == 0  # which has a standby
    servers.stop('n2')
    assert not servers.lost_rows('n3')


@pytest.mark.parametrize('action', ['fence', 'promote'])
def test_rebuild_does_not_attach_a_member_that_the_policy_counts_out(servers, action):
    assert servers.run('n2', action=action) == 0  # a forced promotion has no fence before it
    assert servers.run('n2', 'rebuild', 'n1', 'confirmed') == 0
    servers.until('n2', 'pg_is_in_recovery()')
    assert not servers.write(within=1)
    assert servers.run('n2', action='follow', primary='n1') == 0 and servers.write()


def test_a_standby_that_is_ahead_of_a_forced_primary_acknowledges_nothing(servers):
    servers.add('n3')
    assert servers.write()
    servers.until('n3', 'count(*) = 2 FROM items')
    servers.fence('n3')
    servers.sql('n1', 'BEGIN READ WRITE; CREATE TABLE more AS SELECT generate_series(1, 3000); '
                      'COMMIT')
    servers.stop('n1')
    assert servers.run('n3', action='promote') == 0
    servers.hold(BEFORE_THE_COPY)
    client = servers.script('n3', 'sql', 'BEGIN READ WRITE; INSERT INTO items VALUES (-1); COMMIT')
    servers.until('n3', "'SyncRep' IN (SELECT wait_event FROM pg_stat_activity)")
    follow = servers.script('n2', action='follow', primary='n3')
    servers.await_hold()
    assert client.poll() is None
    servers.release()
    assert follow.wait(PATIENCE) == 0 and client.wait(PATIENCE) == 0


def test_an_interrupted_follow_shows_in_the_probe(servers):
    servers.fence('n2')
    servers.hold('n2 sync db-n2$')
    follow = servers.script('n2', action='follow', primary='n1')
    servers.await_hold()
    kill(follow)
    servers.release()
    servers.stop('n2')
    servers.start('n2')
    servers.until('n2', 'true')
    assert servers.numbers('n2')['streaming'] == servers.write(within=1)
    assert servers.run('n2', action='follow', primary='n1') == 0
    assert servers.numbers('n2')['streaming'] and servers.write()


def fill(servers, node):
    servers.sql(node, 'BEGIN READ WRITE; CREATE TABLE more AS SELECT generate_series(1, 3000); '
                      'COMMIT')


def check_that_it_acknowledges_only_after_a_copy(servers, node):
    """It has rows that the primary, n1, lacks."""
    servers.until(node, 'true')
    servers.until('n1', 'NOT pg_is_in_recovery()')
    assert not servers.write(within=2)
    assert servers.run(node, action='follow', primary='n1') == 0 and servers.write()
    servers.stop('n1')
    assert not servers.lost_rows(node)


def test_a_forced_primary_that_reuses_a_timeline_is_told_apart(servers):
    servers.add('n3')
    servers.stop('n1')
    servers.fence('n3')
    assert not servers.lost_rows('n2')
    assert servers.run('n3', action='follow', primary='n2') == 0
    assert not (servers.path / 'db-n3/previous').exists()  # a prefix needs no copy
    fill(servers, 'n2')
    servers.stop('n2')
    servers.start('n1')
    assert not servers.lost_rows('n1')
    check_that_it_acknowledges_only_after_a_copy(servers, 'n3')


@pytest.mark.parametrize('then', ['started', 'promoted'])
def test_a_restored_primary_does_not_count_its_old_standby(servers, then):
    data, backup = servers.path / 'db-n1/data', servers.path / 'backup'
    subprocess.run(['cp', '-a', data, backup], check=True)  # it is idle
    fill(servers, 'n1')
    servers.stop('n2')
    servers.stop('n1')
    shutil.rmtree(data)
    backup.rename(data)
    servers.start('n1')
    if then == 'promoted':
        assert not servers.lost_rows('n1')
    servers.start('n2')
    check_that_it_acknowledges_only_after_a_copy(servers, 'n2')


def test_a_restarted_primary_is_followed_without_a_copy(servers):
    servers.sql('n1', 'SELECT pg_switch_wal()')
    assert servers.write()
    servers.stop('n1')
    servers.start('n1')
    servers.until('n1', 'true')
    assert servers.run('n2', action='follow', primary='n1') == 0 and servers.write()
    assert not (servers.path / 'db-n2/previous').exists()


@pytest.mark.parametrize('action', ['rebuild', 'follow'])
def test_the_orphan_of_a_killed_copy_holds_no_lock_and_spoils_no_later_copy(servers, action):
    # The script puts PostgreSQL's directory first on the PATH, so this replaces the command.
    script = servers.path / 'postgres.sh'
    original = script.read_text()
    script.write_text(original.replace('pg_basebackup -h', 'sh hang -h'))
    (servers.path / 'hang').write_text(
        'mkdir -p "$6"; touch held; while :; do mkdir -p "$6/stray"; sleep 0.02; done')
    copy = begin_copy(servers, action)
    try:
        servers.await_hold()
        copy.kill()  # only the script
        copy.wait()
        assert wait(lambda: servers.sql('n2', 'SELECT 1'), 15)
        script.write_text(original)
        assert servers.run('n2', 'rebuild', 'n1', 'confirmed') == 0
        assert not (servers.path / 'db-n2/data/stray').exists()
    finally:
        os.killpg(copy.pid, signal.SIGKILL)
    assert not servers.lost_rows()


def test_a_standby_that_would_resume_beyond_the_fork_is_copied(servers):
    """With part of a record at the end of a segment, PostgreSQL asks for the next segment."""
    long_record = "SELECT pg_logical_emit_message(true, '', repeat('x', 1500000))"
    servers.add('n3')
    servers.sql('n1', long_record)
    end, last = servers.sql('n1', 'SELECT at, pg_walfile_name(at) '
                                  'FROM pg_current_wal_flush_lsn() AS at').split('|')
    for node in 'n2', 'n3':
        servers.until(node, f"pg_last_wal_receive_lsn() >= '{end}'")
        servers.fence(node)
        servers.stop(node)
        (servers.path / f'db-{node}/data/pg_wal' / last).unlink()
        servers.start(node)
    assert not servers.lost_rows('n2')
    servers.sql('n2', f'SET synchronous_commit = local; {long_record}')
    assert servers.run('n3', action='follow', primary='n2') == 0 and servers.write('n2')
    assert (servers.path / 'db-n3/previous').exists()


def test_trial_commits_that_hang_do_not_pile_up(servers):
    def commits():
        return [servers.numbers(node)['commits'] for node in ('n1', 'n2')]

    assert wait(lambda: commits() == [1, 1], PATIENCE)
    receiver = int(servers.sql('n2', 'SELECT pid FROM pg_stat_wal_receiver'))
    os.kill(receiver, signal.SIGSTOP)
    try:
        assert commits() + commits() == [0] * 4
        assert servers.sql('n1', "SELECT count(*) FROM pg_stat_activity "
                                 "WHERE wait_event = 'SyncRep'") == '2'  # one for each member
    finally:
        os.kill(receiver, signal.SIGCONT)
    assert wait(lambda: commits() == [1, 1], PATIENCE)


def test_a_lone_primary_that_cannot_become_read_only_is_stopped(servers):
    servers.until('n1', "current_setting('transaction_read_only') = 'off'")
    server = servers.servers['n1']
    servers.hold('n1 mv db-n1/read-only')
    servers.stop('n2')
    servers.await_hold()
    server.wait(PATIENCE)
    servers.release()
    servers.until('n1', "current_setting('transaction_read_only') = 'on'")


def test_fence_resumes_a_paused_replay(servers):
    servers.sql('n2', 'SELECT pg_wal_replay_pause()')
    servers.until('n2', "pg_get_wal_replay_pause_state() = 'paused'")
    assert servers.write() and servers.numbers('n2')['paused']
    servers.stop('n1')
    assert not servers.lost_rows()


def test_a_login_needs_the_password(servers):
    port = (servers.path / 'n1.port').read_text().strip()
    for replication in 'false', 'true':
        for password, code in ('test', 0), ('wrong', 2), ('', 2):
            server = f'host=127.0.0.1 port={port} user=postgres replication={replication}'
            login = subprocess.run(['psql', '-Xw', '-d', server, '-c', 'SHOW port'], check=False,
                                   env={**os.environ, 'PGPASSWORD': password})
            assert login.returncode == code
