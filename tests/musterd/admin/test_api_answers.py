# SPDX-License-Identifier: Apache-2.0
"""What the admin API shows, and what becomes of each command."""
import concurrent.futures
import os
import shutil
import signal

import pytest

from api_members import (ENHANCED, LOCAL, ON_A_PORT, PATIENCE, Member, Trio, alone, check, expect,
                         wait, write)

pytestmark = [pytest.mark.ci, pytest.mark.realtime]


def states(member):
    return {m['name']: m['state'] for m in member.get('/members')['members']}


def action(member, name):
    return next(a for a in member.get('/why-not')['actions'] if a['name'] == name)


def check_questions(trio):
    leader, *followers = trio.settled()
    epoch = leader.said('leader_elected')[-1]['epoch']
    check([m.code('/leader') for m in (leader, *followers)] == [200, 503, 503]
          and all(m.code(path) == 200 for m in trio.members for path in ('/livez', '/readyz')),
          '/leader is 200 on the leader alone; all are live and ready')
    check([m.ask(method, '/leader', tcp=True)[0] for m in (leader, followers[0])
           for method in ('HEAD', 'OPTIONS')] == [200, 200, 503, 503], 'so with HEAD and OPTIONS')
    status = leader.get('/status')
    check(status['epoch'] == epoch and 0 < status['lease_seconds'] < 5
          and followers[0].get('/status')['lease_seconds'] is None, f'/status: {status}')
    check([m['name'] for m in followers[0].get('/members')['members'] if m['role'] == 'leader']
          == [leader.name], 'a follower names the leader')
    check(followers[0].get('/why-not')['not_leading'] == 'another member leads'
          and action(followers[0], 'safe_mode')['blocked_by'] == 'skipped_not_leader',
          '/why-not of a follower')
    followers[0].set_health(circuit='HALF_OPEN')
    votes = wait(lambda: [v['name'] for v in leader.get('/consensus')['votes']
                          if v['circuit'] == 'HALF_OPEN'], PATIENCE)
    check(votes == [followers[0].name] and leader.get('/consensus')['circuit'] == 'CLOSED'
          and wait(lambda: followers[1].get('/consensus')['applied'], PATIENCE)['epoch'] == epoch,
          '/consensus shows the vote that differs, and the decision of the others')
    followers[0].set_health()


def check_actions(trio):
    leader, follower, _ = trio.settled()
    wait(lambda: not action(leader, 'circuit_restart')['blocked_by'], PATIENCE)
    status, answer = leader.ask('POST', '/trigger', {'action': 'circuit_restart', 'reason': 'a b'})
    row = wait(lambda: leader.get('/history?kind=ended&action=circuit_restart')['history'])[0]
    check(status == 200 and (row['intent'], row['result'], row['reason'])
          == (answer['intent'], 'success', 'manual: a b'), f'an action, and its row: {row}')
    expect(leader.post('/trigger', action='circuit_restart'), 409, 'skipped_cooldown.*cleared by',
           'the same again')
    check(action(leader, 'circuit_restart')['clears_in_seconds'] > 1, '/why-not has the cooldown')
    expect(leader.post('/trigger', action='cache_purge'), 502, 'failed', 'an action that fails')
    expect(leader.post('/trigger', action='safe_mod'), 409, "mean 'safe_mode'", 'a misspelt one')
    expect(follower.post('/trigger', action='safe_mode'), 409, 'not_leader', 'on a follower')
    expect(leader.post('/work', id='w1', action='circuit_restart'), 200, 'journal', 'a work item')
    check(wait(lambda: leader.said('work_ended'), PATIENCE), 'it is run')
    expect(leader.post('/anomaly', type='comm_fault', severity=0.1, confidence=0.25,
                       metadata={'bus': 2}), 200, r'NO_ACTION: comm_fault.*"bus":2', 'an anomaly')
    check(leader.said('anomaly')[-1]['confidence'] == 250000, 'the core has got its numbers')
    rows = wait(lambda: len(r := leader.get('/history')['history']) > 3 and r)
    check(leader.get(f'/history?limit=2&before={rows[0]["id"]}')['history'] == rows[1:3],
          '/history has pages')


def check_orders(trio):
    leader, follower, _ = trio.settled()
    expect(follower.post('/pause'), 409, f'ask {leader.name}', 'a pause on a follower')
    expect(leader.post('/pause', reason='why'), 200, 'paused', 'on the leader')
    check(leader.said('pause_durable') and leader.get('/status')['recovery']['paused'],
          'it is durable when the answer comes')
    expect(leader.post('/resume'), 200, 'resumed', 'resume')
    expect(leader.post('/phase', name='ECLIPSE'), 200, 'is ECLIPSE', 'a phase')
    check(leader.said('orders_kept') and leader.said('orders_held'), 'disk and voters have it')
    expect(leader.post('/phase', name='ECLIPSE'), 200, 'is ECLIPSE', 'the same again')
    expect(leader.post('/phase', name='LAUNCH'), 409, 'may not follow ECLIPSE', 'a forbidden one')
    expect(leader.post('/phase', name='ECLIPS'), 409, "mean 'ECLIPSE'", 'a misspelt one')
    expect(follower.post('/dry-run', enabled=True), 200, 'is on', 'a dry run')
    expect(follower.post('/trigger', action='circuit_restart'), 409, 'dry_run', 'it stops actions')
    expect(follower.post('/dry-run', enabled=False), 200, 'is off', 'its end')
    expect(leader.post('/acknowledge'), 409, 'no storm', 'nothing to acknowledge')
    expect(follower.post('/log-level', level='warning'), 200, 'warning', 'the log level')
    check(follower.get('/status')['log_level'] == 'warning', '/status has it')
    follower.configure(trio.common + 'lease_tll: 1s\n')
    expect(follower.post('/reload'), 409, r'yaml:\d+:1: unknown key', 'a reload of a bad file')
    follower.configure(trio.common + 'log: {level: info}\n')
    expect(follower.post('/reload'), 200, 'changed: log', 'of a good one')


def check_handover(trio, folder):
    leader, follower, other = trio.settled()
    expect(leader.post('/switchover', to='n9'), 409, "'n9': no member", 'a switchover to nobody')
    expect(follower.post('/switchover', to=other.name), 409, 'does not lead', 'on a follower')
    write(folder + '/hold', '')
    expect(leader.post('/trigger?wait=1', action='safe_mode'), 202, 'the action', 'a long action')
    wait(lambda: any(e['action'] == 'safe_mode' for e in leader.said('action_started')), PATIENCE)
    with concurrent.futures.ThreadPoolExecutor(33) as pool:
        switchover = pool.submit(leader.post, '/switchover?wait=60', to=other.name)
        check(wait(lambda: leader.get('/leader')['reason'] == 'this member is handing over')
              and not switchover.done(), 'a switchover waits for it, and /leader is 503 already')
        expect(leader.post('/switchover', to='n9'), 409, 'no member', 'another command meanwhile')
        more = [pool.submit(leader.post, '/switchover', to=other.name) for _ in range(32)]
        first = next(concurrent.futures.as_completed(more))
        expect(first.result(), 429, '32 commands wait', 'the 33rd command that would wait')
        os.remove(folder + '/hold')
        expect(switchover.result(), 200, f'{other.name} leads', 'the switchover')
    expect(trio.settled()[0].post('/step-down'), 200, 'stepped down', 'a step down')
    check(trio.settled()[0] is not other, 'another member leads')


def check_storm(trio):
    leader, *followers = trio.settled()
    for member in followers:
        member.set_health(failed=1)
    check(wait(lambda: leader.get('/status')['recovery']['storm'] == 'on', PATIENCE)
          and leader.metrics()['muster_storm'] == 1, 'two failed members are a storm')
    expect(leader.post('/acknowledge'), 200, 'no longer', 'it is acknowledged')
    for member in followers:
        member.set_health()


def check_losses(trio, folder):
    old, *others = trio.settled()
    before = others[0].metrics()
    old.kill()
    check(wait(lambda: states(others[0])[old.name] == 'gone', PATIENCE), 'a killed leader is gone')
    leader = trio.settled()[0]
    grown = {k: v - before.get(k, 0) for k, v in others[0].metrics().items()}
    seconds = grown['astraguard_leader_failover_time_seconds_sum']
    check(grown['muster_leader_changes_total'] == 1 and 3 < seconds < PATIENCE,
          f'the metrics have one failover, of {seconds:.1f} s')
    shutil.rmtree(os.path.join(folder, old.name))
    old.start()
    check(wait(lambda: 'voter-init' in old.get('/readyz')['reason'], PATIENCE)
          and wait(lambda: states(leader)[old.name] == 'unfit', PATIENCE),
          'without its disk it is not ready, and unfit')
    expect(old.post('/voter-init', floor=0), 409, 'above the floor', 'too low a floor')
    expect(old.post('/voter-init?wait=60', floor=1000), 200, 'above epoch 1000', 'voter-init')
    check(wait(lambda: 'musterctl switchover' in old.get('/readyz')['reason'], PATIENCE),
          'it cannot back a leader below its floor, and asks for a switchover')
    wait(lambda: states(leader)[old.name] == 'live', PATIENCE)
    successor = next(m for m in others if m is not leader)
    expect(leader.post('/switchover?wait=60', to=successor.name), 200, r'in epoch 1\d{3}',
           'the next epoch is above the floor')
    leader = trio.settled()[0]
    trio.redis.signal(signal.SIGSTOP)
    check(wait(lambda: all(m.get('/readyz')['reason'] == 'Redis does not answer'
                           and m.get('/status')['leader'] is None for m in trio.members), PATIENCE)
          and leader.code('/leader') == 503 and leader.code('/livez') == 200,
          'without Redis all are live, none is ready, and none names a leader')
    trio.redis.signal(signal.SIGCONT)


def test_addresses(folder):
    with alone(folder + '/one', ON_A_PORT) as first:
        check(os.stat(first.socket).st_mode & 0o777 == 0o600, "the default socket is its owner's")
        expect(first.post('/phase', name='X'), 409, 'enhanced', 'the basic orchestrator')
        expect(first.post('/switchover'), 409, 'its own cluster', 'a member alone')
        expect(first.post('/work', id='a', action='b'), 409, 'work_items is 0', 'no work')
        for api, code, words in (
                (f"listen: '127.0.0.1:{first.port()}'", 74, 'Address already in use'),
                (f'socket: {first.socket}', 74, 'Address already in use'),
                ('socket: n1.yaml', 74, 'Address already in use'),
                ("listen: '0.0.0.0:0'", 65, "needs a 'token_file'"),
                ('listen: 8008', 65, 'no address with a port'),
                ("listen: '127.0.0.1:0', token_file: none", 74, 'cannot read the token'),
                ("listen: '127.0.0.1:0', token_file: n1.json", 74, 'has no token')):
            second = Member(folder + '/two', 'n1', LOCAL + f'api: {{{api}}}\n')
            ended = wait(second.start(may_fail=True).process.poll)
            second.kill()
            check(ended == code and words in second.errors() + str(second.said('api_unusable')),
                  f'{api}: exit {ended}, {words}')
        check(first.code('/leader') == 200, 'the first daemon has kept its socket')
        first.kill()
        check(first.start().code('/livez') == 200, 'a socket that a crash has left is replaced')
    with alone(folder + '/off', 'api: {enabled: false}\n') as off:
        check(off.said('leader_elected') and not os.path.exists(off.socket), 'the API can be off')


def test_legacy_wire(folder):
    with Trio(folder, 'coordinator: {wire: astra}\n', times='') as trio:
        leader = wait(lambda: [m for m in trio.members if m.code('/leader') == 200], PATIENCE)[0]
        check(wait(lambda: set(states(leader).values()) == {'live'}
                   and leader.get('/consensus')['outcome'] == 'decided', PATIENCE),
              'on the legacy wire it shows the leader, the members and their votes')
        expect(leader.post('/pause'), 409, 'legacy wire', 'and refuses what that wire lacks')


def test_api_answers(folder):
    with Trio(folder, ENHANCED + ON_A_PORT + 'work_items: 4\n') as trio:
        check_questions(trio)
        check_actions(trio)
        check_orders(trio)
        check_handover(trio, folder)
        check_storm(trio)
        check_losses(trio, folder)
        for member in trio.members:
            member.stop()
