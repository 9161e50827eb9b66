# SPDX-License-Identifier: Apache-2.0
"""Failures and mistakes reach the operator.

"""
import signal
import subprocess

import pytest

from api_members import PATIENCE, Trio, check, expect, tool, wait, write

pytestmark = [pytest.mark.ci, pytest.mark.realtime]


def failed_work(member):
    failed = 'muster_work_results_total{result="failed"}'
    check(member.metrics()[failed] == 0, 'the counter of failed items exists from the start')
    member.post('/work', id='night-1', action='cache_purge')
    rows = wait(lambda: member.get('/history?kind=work')['history'], PATIENCE)
    check([(r['subject'], r['result']) for r in rows] == [('night-1', 'failed')]
          and member.metrics()[failed] == 1 and member.said('work_ended')[0]['level'] == 'warning',
          'a failed item is in the history, the metrics and the warnings')


def texts(leader):
    reason = 'Störung "東京" \\ \U0001f525 \u2028'
    expect(leader.post('/pause', reason=reason), 200, 'paused$', 'a short reason')
    check(leader.said('pause_asked')[-1]['text'] == reason, 'the log has it as it was typed')
    leader.post('/resume')
    expect(leader.post('/pause', reason='ö' * 100), 200, 'only 95 bytes', 'a long reason')
    check(leader.said('reason_truncated')[-1]['text'].endswith('ö' * 100), 'the log has all of it')
    leader.post('/resume')
    expect(leader.post('/trigger', action='circuit_restart', reason='x' * 32), 200, 'only 31',
           'a long reason for an action')
    with open(f'{leader.folder}/{leader.name}/tell', 'wb') as fifo:
        fifo.write(b'a\xff\xed\xa0\x80\x1b\npause a\0b\ndry_run on\n')
    wait(lambda: len(leader.said('not_understood')) == 3, PATIENCE)
    first, second, third = (e['text'] for e in leader.said('not_understood'))
    check(first.startswith("'a" + '\ufffd' * 4 + "\x1b'"), 'invalid UTF-8 is replaced')
    check('NUL' in second, 'a NUL byte does not cut a command short')
    check('orchestrator: enhanced' in third, 'a command that would be ignored is refused')
    for addresses in (','.join([leader.socket] * 257), leader.socket + '/' * 5000):
        done = subprocess.run([tool('musterctl'), '--api', addresses, 'leader'], check=False,
                              capture_output=True, text=True)
        check(done.returncode == 64 and 'at most' in done.stderr, 'musterctl drops no address')


def reload_with(trio, member, login):
    member.configure(trio.common.replace('password: secret', login))
    return member.post('/reload')


def wrong_logins(trio, member):
    trio.redis.ask('ACL', 'SETUSER', 'limited', 'on', '>word', '+@all', '~other:*')
    write(f'{member.folder}/password', 'typo\n')
    for login, words in (('password: typo', 'WRONGPASS'), ('password: ""', 'NOAUTH'),
                         ('password_file: password', 'WRONGPASS'),
                         ('user: limited, password: word', 'NOPERM'),
                         ('password: secret, tls: true', 'cannot connect with the new login')):
        expect(reload_with(trio, member, login), 409, words, f'a reload with {login}')
    expect(member.post('/reload?wait=0'), 202, 'testing', 'a reload that waits for Redis')
    expect(reload_with(trio, member, 'password: secret'), 200, 'no key has changed',
           'the next one replaces it, and none of them was applied')


def unreadable_store(trio):
    trio.redis.ask('ACL', 'SETUSER', 'default', 'resetkeys')
    for member in trio.members:
        check(wait(lambda m=member: not m.metrics()['muster_has_leader']
                   and not m.metrics()['muster_store_up'], PATIENCE)
              and member.get('/status')['leader'] is None,
              f'{member.name} names no leader while Redis answers with errors')


def test_operator_feedback(folder):
    with Trio(folder, 'work_items: 8\n') as trio:
        leader, follower, _ = trio.settled()
        failed_work(follower)
        texts(leader)
        wrong_logins(trio, follower)
        trio.redis.kill()
        expect(reload_with(trio, follower, 'password: next'), 200, 'config_warning',
               'a reload in the first moment of an outage')
        reload_with(trio, follower, 'password: secret')
        trio.redis.start()
        trio.settled()
        unreadable_store(trio)
        trio.redis.process.send_signal(signal.SIGSTOP)
        expect(reload_with(trio, follower, 'password: next'), 200, 'config_warning',
               'an outage does not prevent a reload')
        follower.configure(trio.common)
        expect(follower.post('/reload?wait=0'), 202, 'testing', 'a reload just before a shutdown')
        follower.stop()
