# SPDX-License-Identifier: Apache-2.0
"""What real daemons do, and refuse to do, when their config leaves a setting out."""
import concurrent.futures
import contextlib
import json
import os
import signal
import stat
import shlex
import shutil
import subprocess
import time
from pathlib import Path

import pytest

from cluster import Redis
from live_checks import TOOLS, wait
from one_daemon import FAST, OPEN, Daemon
from rolling import RollingCluster

pytestmark = pytest.mark.realtime

ROOT = Path(__file__).resolve().parents[3]
PATIENCE = 30
ALONE = 'node: n1\nstate: state\ncoordinator: {type: local}\n'
TRIO = 'node: n1\nmembers: [n1, n2, n3]\nstate: state\nstore: {path: none.sock}\n'
HEALTH = 'health: {file: health.json}\n'
DEFAULT = "actions: {default: ['true']}\n"
ON_LEADER = 'recovery_actions: {safe_mode: {runs_on: leader}}\n'


@pytest.fixture
def home(folder):
    (Path(folder) / 'health.json').write_text('{"status": "UP"}')
    return Path(folder)


@pytest.fixture
def redis(folder):
    server = Redis(folder, 'redis').start()
    yield server
    server.kill()


@contextlib.contextmanager
def running(home, config):
    daemon = Daemon(TOOLS['musterd'], str(home), config)
    try:
        yield daemon
    finally:
        daemon.process.kill()
        daemon.process.wait()


def sole_voter(redis):
    return ('node: n1\nmembers: [n1]\nbootstrap: true\nstate: state\n'
            f'store: {{host: 127.0.0.1, port: {redis.port}, password: secret}}\n'
            'lease_ttl: 3s\nheartbeat_every: 300ms\n')


def checked(home, config):
    (home / 'check.yaml').write_text(config)
    done = subprocess.run([TOOLS['musterd'], '--config', home / 'check.yaml', '--check'],
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          timeout=PATIENCE, check=False)
    return done.returncode, done.stdout


def notes(output):
    return [line.split()[2] for line in output.splitlines() if line.startswith('note ')]


@pytest.mark.parametrize('more, refused', [
    (DEFAULT + 'thresholds: {system_failed: true}\n', ['safe_mode']),
    ("actions: {safe_mode: ['true']}\n", ['safe_mode']),
    (DEFAULT + ON_LEADER + 'forward_anomalies: true\nrecovery_policies: '
     '{power_fault: {escalation_chain: [{action: restart_radio}]}}\n', ['restart_radio']),
    (DEFAULT + 'thresholds: {system_failed: true}\n' + ON_LEADER, []),
    ("actions: {safe_mode: ['true']}\nrecovery_actions: {safe_mode: {scope: local}}\n", []),
    ("actions: {safe_mode: ['true']}\nenabled: false\n", []),
    (DEFAULT, [])])
def test_action_for_another_member_needs_runs_on(home, more, refused):
    code, output = checked(home, TRIO + HEALTH + more)
    assert (code == 65) == bool(refused), output
    assert all(f"'{action}' can run for another member" in output for action in refused)


@pytest.mark.needs('muster-native')
def test_scenario_runs_a_daemon_without_runs_on_or_authority(home):
    (home / 'pair.yaml').write_text(
        "members: [n1, n2]\nbootstrap: all\nlease_ttl: 3s\nheartbeat_every: 1s\npoll_interval: 1s\n"
        "health: {command: ['false']}\nthresholds: {system_failed: true}\n" + DEFAULT)
    (home / 'scenario.yaml').write_text(json.dumps({
        'version': 2, 'duration': '15s', 'cluster': {'process': 'command', 'groups': {'daemon': {
            'nodes': ['n1', 'n2'], 'run': [TOOLS['musterd']], 'daemon': {'include': 'pair.yaml'}}}},
        'expect': [{'event': 'action_started', 'action': 'safe_mode', 'at_least': 1}]}))
    subprocess.run([TOOLS['muster'], 'run', 'scenario.yaml', '--seed', '1'], cwd=home, check=True)


def test_check_names_every_missing_key_at_once(home):
    pair = TRIO.replace(', n3', '') + "api: {listen: '127.0.0.1:0'}\n"
    code, output = checked(home, pair + HEALTH + "actions: {safe_mode: ['true']}\n")
    errors = [line for line in output.splitlines() if ' error: ' in line]
    assert code == 65 and len(errors) == 2, output
    assert any('authority' in e for e in errors) and any('runs_on' in e for e in errors)
    service = "while_leading: ['true']\nhealth: {file: health.json, max_age: none}\n" + DEFAULT
    assert notes(checked(home, TRIO + service)[1]) == ['runs_on:']
    assert notes(checked(home, TRIO + service + ON_LEADER)[1]) == []
    for limit in 'blast_radius: {share: 50%}', 'advanced: {max_actions_per_hour: 1}':
        output = checked(home, TRIO + service + ON_LEADER + limit)[1]
        assert 'no effect' not in output


@pytest.mark.parametrize('more, is_named', [('work_items: 8\nhold_history: false\n', True),
                                            ('work_items: 8\nauthority: store\n', False),
                                            ('hold_history: false\n', False)])
def test_check_says_when_cron_jobs_stop(home, more, is_named):
    code, output = checked(home, TRIO + "while_leading: ['true']\n" + more)
    assert code != 65 and notes(output) == ['hold_history:'] * is_named, output
    assert ("'musterctl once' starts no job" in output) == is_named


@pytest.mark.parametrize('members, more, named', [
    ('[n1]', '', ['bootstrap:']), ('[n1, n2]', 'voters: 1', ['bootstrap:']),
    ('[n2, n1]', 'voters: 1', []), ('[n1]', 'bootstrap: false', []), ('[n1, n2, n3]', '', [])])
def test_check_says_that_a_sole_voter_can_start_over(home, members, more, named):
    config = TRIO.replace('[n1, n2, n3]', members) + "while_leading: ['true']\n" + more
    code, output = checked(home, config)
    assert code != 65 and notes(output) == named, output


def ctl(home, *words):
    return subprocess.run([TOOLS['musterctl'], '--api', home / 'state', *words], text=True,
                          capture_output=True, timeout=2 * PATIENCE, check=False)


@pytest.mark.ci
@pytest.mark.parametrize('authority', ['voters', 'store'])
def test_sole_voter_says_when_it_starts_from_nothing(home, redis, authority):
    def warns():
        with running(home, sole_voter(redis) + f'authority: {authority}\n' + HEALTH) as daemon:
            assert daemon.wait_for('leader_elected', within=PATIENCE)
            levels = [e['level'] for e in daemon.lines() if e['event'] == 'started_from_nothing']
            assert levels == ['warning'] * ('can repeat' in ctl(home, 'status').stdout)
            daemon.process.terminate()
            daemon.process.wait(PATIENCE)
            return bool(levels)
    assert warns()
    shutil.rmtree(home / 'state')
    assert not warns()
    redis.ask('FLUSHALL')
    assert not warns()
    shutil.rmtree(home / 'state')
    redis.ask('FLUSHALL')
    assert warns()


@pytest.mark.ci
def test_packaged_config_waits_for_voter_init(home, redis):
    config = (ROOT / 'packaging/one-machine.yaml').read_text().replace('/var/lib/muster/', '')
    config = config.replace('127.0.0.1', f'127.0.0.1, port: {redis.port}, password: secret')
    for floor in '0', '1000':  # the first start, and the loss of everything
        with running(home, config + 'lease_ttl: 3s\nheartbeat_every: 300ms\n') as daemon:
            assert daemon.wait_for('voter_unfit', 'musterctl voter-init 0', PATIENCE)
            assert wait(lambda: 'voter-init 0' in ctl(home, 'status').stdout, PATIENCE)
            refused = ctl(home, 'once', 'bill', '1d', '--wait', '5', '--', 'true')
            assert refused.returncode == 75 and 'voter-init' in refused.stderr
            assert ctl(home, 'voter-init', floor).returncode == 0
            assert ctl(home, 'once', 'report', '1d', '--', 'echo', 'ran').stdout == 'ran\n'
            status = json.loads(ctl(home, 'status', '--json').stdout)
            assert status['epoch'] == int(floor) + 1 and status['warning'] is None
        shutil.rmtree(home / 'state')
        redis.ask('FLUSHALL')


@pytest.mark.ci
def test_voter_init_waits_for_a_daemon_that_is_starting(home, redis):
    config = sole_voter(redis).replace('bootstrap: true', 'bootstrap: false') + HEALTH + DEFAULT
    with concurrent.futures.ThreadPoolExecutor() as pool:
        early = pool.submit(ctl, home, 'voter-init', '0', '--wait', '25')
        time.sleep(1)
        with running(home, config):
            assert early.result().returncode == 0, early.result()


def test_old_recording_of_a_sole_voter_keeps_its_authority(home, redis):
    config = sole_voter(redis) + 'work_items: 8\nauthority: store\nrecording: now.jsonl\n'
    with running(home, config) as daemon:
        assert daemon.wait_for('leader_elected', within=PATIENCE)
        daemon.process.terminate()
        daemon.process.wait(PATIENCE)
    head, *records, _digest = (home / 'now.jsonl').read_text().splitlines(keepends=True)
    assert ', authority: store' in head
    for version, line, is_store in (('0.9.0', '', True), ('0.9.0', ', authority: store', True),
                                    ('0.9.0', ', authority: voters', False), ('0.10.0', '', False)):
        header = {**json.loads(head.replace(', authority: store', line)), 'version': version}
        (home / 'old.jsonl').write_text(
            json.dumps(header, separators=(',', ':')) + '\n' + ''.join(records))
        scenario = subprocess.check_output(
            [TOOLS['muster'], 'new', '--recording', 'old.jsonl', '-'], cwd=home, text=True)
        assert ('authority: store' in scenario) == is_store, (version, line, scenario)


@pytest.mark.parametrize('arguments, is_checked', [(['configure', '0.9.0'], True),
                                                   (['configure', ''], False)])
def test_package_upgrade_runs_the_check_and_succeeds(home, arguments, is_checked):
    script = (ROOT / 'packaging/debian/musterd.postinst').read_text()
    for path, own in (('/usr/bin/musterd', TOOLS['musterd']), ('/etc/muster', home),
                      ('/run/systemd', home), ('runuser -u muster --', 'env')):
        script = script.replace(path, shlex.quote(str(own)))
    (home / 'musterd.yaml').write_text(TRIO + HEALTH + "actions: {safe_mode: ['true']}\n")
    done = subprocess.run(['sh', '-c', script, 'postinst', *arguments], capture_output=True,
                          text=True, timeout=PATIENCE, check=True)
    assert ('runs_on' in done.stderr and 'before musterd restarts' in done.stderr) == is_checked


def test_reload_accepts_the_stated_defaults(home, redis):
    config = sole_voter(redis).replace('[n1]', '[n1, n2]\nvoters: 1') + DEFAULT
    with running(home, config + HEALTH) as daemon:
        assert daemon.wait_for('leader_elected', within=PATIENCE)
        stated = config + ON_LEADER + 'health: {file: health.json, max_age: none}\n'
        assert daemon.reload(stated)['event'] == 'reloaded'
        time.sleep(0.5)
        assert not daemon.said('leader_lost')


@pytest.mark.ci
def test_why_not_names_the_missing_service(folder):
    def why_not():
        time.sleep(0.2)
        return subprocess.run([TOOLS['musterctl'], '--api', f'{folder}/n2', 'why-not'], text=True,
                              capture_output=True, timeout=PATIENCE, check=False).stdout
    with contextlib.closing(RollingCluster(folder, TOOLS, 2)) as cluster:
        cluster.daemons['n1'].set(renew_deadline='1275ms')
        with open(cluster.daemons['n1'].config, 'a', encoding='utf-8') as config:
            config.write("\nwhile_leading: [sleep, '60']\n")
        for name in cluster.daemons:
            cluster.restart(name)
        assert wait(lambda: cluster.leader() == 'n1', PATIENCE)
        cluster.daemons['n1'].kill()
        assert wait(lambda: 'does not lead: this member lacks the singleton' in why_not(), PATIENCE)


def test_stale_health_file_starts_no_action(home):
    file = home / 'health.json'
    file.write_text(json.dumps(OPEN))
    os.utime(file, (0, time.time() - 360))
    with running(home, ALONE + HEALTH + DEFAULT + FAST) as daemon:
        assert daemon.wait_for('health_unknown', 'max_age', PATIENCE)
        assert not daemon.wait_for('action_started', within=1)
        os.utime(file, (0, time.time() - 240))
        assert daemon.wait_for('action_started', within=PATIENCE)


@pytest.mark.parametrize('fault', [signal.SIGSTOP, signal.SIGKILL])
def test_cluster_action_lasts_as_long_as_the_lease(home, fault):
    def last_tick():
        return os.path.getmtime(home / 'tick') if (home / 'tick').exists() else 0
    loop = f"trap '' TERM; while touch {home}/tick; do sleep 0.05; done"
    config = f'actions: {{default: [sh, -c, "{loop}"]}}\nstop_time: 100ms\nlease_ttl: 2s\n'
    with running(home, ALONE + HEALTH + config) as daemon:
        assert daemon.wait_for('leader_elected', within=PATIENCE)
        assert wait(lambda: daemon.tell('trigger safe_mode') or time.sleep(0.2) or last_tick())
        began = last_tick()
        assert wait(lambda: last_tick() > began + 3, PATIENCE), 'renewals extend it'
        daemon.process.send_signal(fault)
        failed = time.time()
        time.sleep(4)
        assert last_tick() < failed + 3
        if fault == signal.SIGSTOP:
            daemon.process.send_signal(signal.SIGCONT)
            assert daemon.wait_for('action_ended', within=PATIENCE)
            assert [e['result'] for e in daemon.lines() if e['event'] == 'action_ended'] == [
                'cancelled']


@pytest.mark.parametrize('more, starts, code', [('', 1, 75), ('on_exit: stop\n', 1, 75),
                                                ('on_exit: restart\n', 2, 0)])
def test_lead_starts_its_command_once(home, redis, more, starts, code):
    def count():
        return len((home / 'starts').read_text())
    (home / 'starts').touch()
    (home / 'lead.yaml').write_text(sole_voter(redis) + more)
    command = 'trap "touch stopped; exit 0" TERM; echo >>starts; sleep 600 & wait'
    lead = subprocess.Popen([TOOLS['muster-lead'], '--config', 'lead.yaml', 'sh', '-c', command],
                            cwd=home)
    try:
        assert wait(count, PATIENCE)
        redis.signal(signal.SIGSTOP)
        assert wait((home / 'stopped').exists, PATIENCE)
        redis.signal(signal.SIGCONT)
        assert wait(lambda: lead.poll() is not None or count() > 1, PATIENCE)
        lead.terminate()
        assert (lead.wait(PATIENCE), count()) == (code, starts)
    finally:
        lead.kill()
        lead.wait()


def test_state_and_recordings_are_private(home):
    def modes():
        files = [*home.glob('state/*'), *home.glob('record*')]
        return {path: stat.S_IMODE(path.stat().st_mode) for path in files}
    (home / 'state').mkdir()
    (home / 'state/program.lock').touch(0o600)
    config = ALONE + HEALTH + DEFAULT + FAST + 'recording: record\n'
    umask = os.umask(0)
    try:
        for _ in 'new files', 'files that a crashed daemon left readable':
            with running(home, config) as daemon:
                assert daemon.wait_for('leader_elected', within=PATIENCE)
                assert {home / 'state/history.db-wal', home / 'record'} <= modes().keys()
                assert set(modes().values()) == {0o600}, modes()
            for path in modes():
                path.chmod(0o666)
    finally:
        os.umask(umask)
    assert (home / 'record.1').exists()


@pytest.mark.parametrize('form', ['password', 'password_file', 'url'])
def test_redis_password_may_have_8_kib(home, redis, form):
    def check_with(password):
        (home / 'token').write_text(password + '\n')
        store = {'host': '127.0.0.1', 'port': redis.port, 'user': 'cloud',
                 form: 'token' if form == 'password_file' else password}
        if form == 'url':
            store = {'url': f'redis://cloud:{password}@127.0.0.1:{redis.port}'}
        return checked(home, 'node: n1\nmembers: [n1]\nstate: state\nwork_items: 1\n'
                       f'store: {json.dumps(store)}\n')
    token = 'eyJ' + 'a' * 8189
    assert redis.ask('ACL', 'SETUSER', 'cloud', 'on', '>' + token, '~*', '&*', '+@all') == 'OK'
    code, output = check_with(token)
    assert code == 0, output
    for wrong, reason in (token[:-1] + 'b', 'WRONGPASS'), (token + 'a', '8192'):
        code, output = check_with(wrong)
        assert code != 0 and reason in output and 'aaaaaaaa' not in output, output[:2000]


@pytest.mark.ci
@pytest.mark.needs('muster-native')
@pytest.mark.parametrize('places', ['', ON_LEADER])
def test_new_scenario_reports_a_missing_runs_on(home, places):
    (home / 'member.yaml').write_text(TRIO + "health: {command: ['true']}\nbootstrap: all\n" +
                                      DEFAULT + 'thresholds: {system_failed: true}\n' + places)
    path = f"{Path(TOOLS['musterd']).parent}:{os.environ['PATH']}"
    done = subprocess.run([TOOLS['muster'], 'new', '--daemon', 'member.yaml'], cwd=home, text=True,
                          env={**os.environ, 'PATH': path}, capture_output=True, check=False)
    assert ("needs 'runs_on'" if not places else 'created') in done.stdout + done.stderr
    assert not places or 'warning' not in done.stderr
