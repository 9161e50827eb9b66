# SPDX-License-Identifier: Apache-2.0
"""`musterctl once` on three daemons whose names have the greatest length.

"""
import contextlib
import json
import pathlib
import re
import signal
import subprocess
import time

import pytest

from cluster import Redis
from live_checks import TOOLS, check, wait

pytestmark = [pytest.mark.ci, pytest.mark.virtual_time]

MUSTERD, MUSTERCTL, MUSTER = TOOLS['musterd'], TOOLS['musterctl'], TOOLS['muster']
NAMES = ['ip-10-0-12-34.eu-west-1.compute.internal'.ljust(62, '-') + n for n in '123']
PATIENCE = 90
SILENT = (0, '')
BOARD = '{muster:' + 'c' * 31 + '}:work'


def end(process):
    text = process.communicate(timeout=PATIENCE)[0]
    return process.returncode, text


def expect(process, code, words, what):
    result = end(process)
    check(result[0] == code and words in result[1], f'{what}: {result}')


class Site:
    def __init__(self, folder, stack):
        self.folder, self.stack, self.daemons = pathlib.Path(folder), stack, {}
        self.redis = Redis(folder, 'redis')
        stack.callback(self.redis.kill)
        self.redis.start()

    def spawn(self, *command, output=subprocess.PIPE):
        process = self.stack.enter_context(subprocess.Popen(
            command, stdin=subprocess.PIPE, stdout=output, stderr=subprocess.STDOUT, text=True))
        self.stack.callback(process.kill)
        return process

    def config(self, name, **keys):
        path = self.folder / f'{name}.yaml'
        path.write_text(json.dumps({'node': name, 'state': name, 'work_items': 8, **keys}))
        return path

    def start(self, name, **keys):
        keys = keys or {
            'members': NAMES, 'bootstrap': 'all', 'cluster': 'c' * 31, 'lease_ttl': '4s',
            'work_items': 64, 'heartbeat_every': '1s', 'vote_ttl': '5s', 'work_timeout': '1s',
            'recording': f'{name}.jsonl',
            'store': {'host': '127.0.0.1', 'port': self.redis.port, 'password': 'secret'}}
        with open(self.folder / f'{name}.log', 'ab') as log:
            self.daemons[name] = self.spawn(MUSTERD, '--config', self.config(name, **keys),
                                            output=log)

    def ctl(self, name, *words):
        return self.spawn(MUSTERCTL, '--api', self.folder / name, *words)

    def leader(self, name=NAMES[0]):
        return end(self.ctl(name, 'leader', '--wait', '60'))[1].strip()

    def once(self, name, job, *options, period='100d', script='echo ran; exit 7'):
        return self.ctl(name, 'once', job, period, *options, '--', 'sh', '-c', script)

    def runs_once(self, names, job, what, **keys):
        results = sorted(map(end, [self.once(name, job, **keys) for name in names]))
        check(results == [SILENT] * (len(names) - 1) + [(7, 'ran\n')], f'{what}: {results}')


def long_names(site):
    successor = NAMES[NAMES.index(site.leader()) - 1]
    expect(site.ctl('.', 'ready', '--wait', '60'), 0, '', 'all members are ready')
    expect(site.ctl('.', 'switchover', successor), 0, f'{successor} leads', 'a switchover')
    log = (site.folder / f'{successor}.log').read_text()
    check('"level":"error"' not in log, 'a member without health and actions logs no error')
    end(site.ctl(successor, 'trigger', 'circuit_restart'))
    check(wait(lambda: f'"subject":"{successor}"'
               in end(site.ctl(successor, 'history', '--json'))[1]),
          'the history has the whole name')
    expect(site.spawn(MUSTERD, '--check', '--config',
                      site.config('n' * 64, coordinator={'type': 'local'})),
           65, '63', 'a longer name is refused')


def periods(site):
    site.runs_once(NAMES, 'j' * 20, 'one host runs the job and has its output and status')
    check([end(site.once(n, 'j' * 20)) for n in NAMES] == [SILENT] * 3, 'late calls run nothing')
    site.runs_once(NAMES[:1] * 3, 'same-host', 'three calls on one host')
    for number in (1, 2):
        time.sleep(1)
        site.runs_once(NAMES[:1], 'often', f'period {number}', period='1s')
    time.sleep(2 - time.time() % 2)
    for period in ('1s', '2s'):
        site.runs_once(NAMES[:1], 'together', 'periods that start together', period=period)
    check(not any(re.search('"work_started".*"(often|together|same-host):',
                            (site.folder / f'{n}.log').read_text()) for n in NAMES[1:]),
          'no claim depends on a bystander')
    site.redis.kill()
    site.redis.start()
    check([end(site.once(n, 'j' * 20)) for n in NAMES] == [SILENT] * 3,
          'late calls run nothing after Redis has lost its data')


def abandoned(site):
    leader = site.leader()
    first, second = [name for name in NAMES if name != leader]

    def claim(job, *options):
        call = site.once(first, job, *options)
        check(wait(lambda: f'{job}:' in str(site.redis.ask('HKEYS', BOARD))), f'{job} is queued')
        return call

    # Without a leader, no claim is decided however slow this test is.
    for name in (leader, second):
        site.daemons[name].send_signal(signal.SIGSTOP)
    call = claim('restart', '--wait', '5')
    site.daemons[first].terminate()
    check(end(call)[0] in (69, 75), 'a call fails when its daemon stops')
    site.daemons[first].wait(PATIENCE)
    site.start(first)
    wait((site.folder / first / 'api.sock').exists, PATIENCE)
    call = claim('killed')
    call.kill()
    end(call)
    expect(claim('timeout', '--wait', '2'), 75, 'undecided', 'a call gives up')
    expect(site.once(first, 'timeout', '--wait', '1'), 75, 'not started', 'and so does its retry')
    calls = {job: site.once(name, job)
             for job, name in (('restart', second), ('killed', second), ('timeout', first))}
    for name in (second, leader):
        site.daemons[name].send_signal(signal.SIGCONT)
    for job, call in calls.items():
        expect(call, 7, 'ran', f'{job}: an abandoned claim leaves the period free')
        check([end(site.once(n, job)) for n in NAMES] == [SILENT] * 3, 'for one run')
    log = map(json.loads, (site.folder / f'{first}.log').read_text().splitlines())
    results = {line['result'] for line in log if line['event'] == 'work_ended'
               and line['text'].startswith(('restart:', 'killed:'))}
    check(results and 'success' not in results, f'and is no success: {results}')


def retries(site):
    leader = site.leader()
    site.redis.process.send_signal(signal.SIGSTOP)
    calls = [site.once(leader, f'many{i}') for i in range(70)]
    time.sleep(1)
    expect(site.ctl(leader, 'reload'), 0, '', 'waiting calls do not lock an operator out')
    site.redis.process.send_signal(signal.SIGCONT)
    check(set(map(end, calls)) == {(7, 'ran\n')}, 'more jobs than work_items wait, and all run')
    leader = site.leader()
    site.daemons[leader].terminate()
    site.runs_once(['.'] * 3, 'listed', 'callers move on from a listed leader that stops')
    site.daemons[leader].wait(PATIENCE)
    site.start(leader)
    expect(site.ctl('.', 'ready', '--wait', '60'), 0, '', 'it is back')


def failures(site):
    leader = site.leader()
    others = [name for name in NAMES if name != leader]
    job = site.once(leader, 'long', script='echo began; cat; exit 9')
    check(job.stdout.readline() == 'began\n', 'a long job begins')
    check(end(site.once(others[0], 'long')) == SILENT, 'another host does not wait for it')
    site.daemons[leader].kill()
    site.runs_once(others, 'failover', 'the leader has just died')
    expect(job, 9, '', 'the long job outlasts work_timeout, the lease and its daemon')
    expect(site.once(leader, 'down'), 69, 'musterctl: ', 'no daemon')
    expect(site.ctl(others[0], 'once', 'typo', '1d', '--', '/no/such'), 127, '/no/such', 'a typo')
    site.redis.kill()
    expect(site.once(others[0], 'outage', '--wait', '1'), 75, 'was not started', 'no Redis')
    expect(site.spawn(MUSTER, 'replay', site.folder / f'{leader}.jsonl'), 0, '', 'a replay')


def refusals(site):
    for option in ('--version', '--help', '--json'):
        expect(site.ctl('.', 'once', 'j', '1d', 'echo', option), 64, "'--'", f'{option} of a job')
    for job, period in (('j' * 21, '1d'), ('a b', '1d'), ('j', '0s'), ('j', '5'), ('j', '1ms')):
        expect(site.once('.', job, period=period), 64, 'name' if job != 'j' else 'period', 'usage')
    store = {'host': '127.0.0.1', 'port': site.redis.port, 'password': 'secret'}
    site.redis.start()
    quick = {'store': store, 'lease_ttl': '4s', 'heartbeat_every': '1s', 'bootstrap': True}
    site.start('brief', cluster='brief', members=['brief'], hold_history=False, **quick)
    site.start('pair', cluster='pair', members=['pair', 'other'], authority='store', **quick)
    site.start('local', coordinator={'type': 'local'})
    for name, words in (('brief', 'hold_history'), ('local', 'needs Redis')):
        wait((site.folder / name / 'api.sock').exists, PATIENCE)
        expect(site.once(name, 'j', period='1d'), 78, words, 'a member that would forget the claim')
    wait((site.folder / 'pair' / 'api.sock').exists, PATIENCE)
    site.runs_once(['pair'], 'j', 'one of two voters under authority: store')
    site.redis.ask('FLUSHALL')
    check(end(site.once('pair', 'j')) == SILENT, 'which does not repeat the job after data loss')


def test_cron_jobs(folder):
    with contextlib.ExitStack() as stack:
        site = Site(folder, stack)
        for name in NAMES:
            site.start(name)
        for part in (long_names, periods, abandoned, retries, failures, refusals):
            part(site)


def test_full_ledger(folder):
    def jobs():
        return json.loads(end(site.ctl('.', 'jobs', '--json'))[1])['jobs']

    def fill_ratio(name):
        text = subprocess.check_output(['curl', '-s', '--unix-socket', 'api.sock',
                                        'localhost/metrics'], cwd=site.folder / name, text=True)
        return re.findall(r'(?m)^muster_once_ledger_fill_ratio (.*)', text)

    def change_leader():
        old = site.leader()
        expect(site.ctl('.', 'ready', '--wait', '60'), 0, '', 'all members are ready')
        expect(site.ctl('.', 'switchover'), 0, 'leads', 'a switchover')
        check(wait(lambda: end(site.ctl('.', 'jobs'))[0] == 0, PATIENCE), 'the successor has jobs')
        return old

    with contextlib.ExitStack() as stack:
        site = Site(folder, stack)
        for name in NAMES:
            site.start(name)
        leader = site.leader()
        for batch in range(4):
            calls = [site.once(leader, f'm{batch}-{i}') for i in range(25)]
            check(set(map(end, calls)) == {(7, 'ran\n')}, '25 one-off jobs run')
        check(fill_ratio(leader) == ['1'], 'the metric shows a full ledger')
        expect(site.once(leader, 'more'), 78, 'musterctl jobs', 'one more of them is refused')
        site.runs_once(NAMES, 'bill', 'a daily job runs', period='1d')
        follower = change_leader()
        check(fill_ratio(follower) == [], 'a follower has no such metric')
        expect(site.ctl(follower, 'jobs'), 1, 'does not lead', 'and lists nothing')
        table = end(site.ctl('.', 'jobs'))[1]
        for line in r'\(2 merged jobs\) +100d', r'm3-24 +100d00h +10[01]d', '100 of 100 places':
            check(re.search(line, table), f'the list has {line}: {table}')
        calls = [site.once(leader, f'm0-{i}') for i in range(25)]
        check(sorted(end(call)[0] for call in calls) == [0] * 23 + [78] * 2, 'none runs again')

        expect(site.ctl('.', 'forget', 'm1-*', 'typo'), 1, "no job 'typo'", 'an unknown name')
        check(len(jobs()) == 100, 'removes nothing')
        merged = next(job['key'] for job in jobs() if job['merged_jobs'])
        check(sum(not job['name'] for job in jobs()) == 1, 'the new leader knows all other names')
        expect(site.once('.', 'more'), 78, merged, 'a refusal names the merged entry')
        expect(site.ctl('.', 'forget', 'm1-0*'), 1, 'may also match', 'which a pattern leaves')
        expect(site.ctl('.', 'forget', 'm1-*', merged), 0, 'done', 'a pattern and a key')
        site.redis.ask('FLUSHALL')
        check(wait(lambda: end(site.ctl('.', 'ready', '--wait', '60'))[0] == 0), 'data loss')
        site.daemons[site.leader()].kill()
        check(wait(lambda: end(site.ctl('.', 'jobs'))[0] == 0, PATIENCE), 'and a crash')
        check(len(jobs()) == 74, 'do not bring the removed jobs back')
        site.runs_once(['.'], 'more', 'the refused job runs')
        site.runs_once(['.'], 'm1-0', 'and so does a removed one')
        check(end(site.once('.', 'm2-0')) == SILENT, 'but no other')
        expect(site.ctl('.', 'forget', '*'), 0, 'done', 'a star matches every entry')
        check(jobs() == [], 'even those whose names Redis has lost')
