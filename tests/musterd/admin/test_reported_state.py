# SPDX-License-Identifier: Apache-2.0
"""Answers, gauges and the log match what a member really does."""
import pathlib
import resource
import shutil
import subprocess

import pytest

from api_members import PATIENCE, ROOT, Trio, alone, tool, wait, write

pytestmark = [pytest.mark.ci, pytest.mark.realtime]

DEMO = pathlib.Path(ROOT, 'packaging/container/etc/member-health.json').read_text('utf-8')


def test_a_file_that_says_only_healthy_is_healthy(folder):
    with alone(folder, 'heartbeat_every: 100ms\npoll_every: 100ms\n') as member:
        for healthy in (DEMO, '{"system": "ok"}', '{"status": "UP"}'):
            for text, shown in (('{"system": "DEGRADED"}', 'degraded'), ('{', 'unknown'),
                                (healthy, 'healthy')):
                write(f'{folder}/n1.json', text)
                assert wait(lambda: member.get('/status')['health']['class'] == shown, PATIENCE)


def test_work_says_which_restriction_it_bypasses(folder):
    more = 'orchestrator: enhanced\nwork_items: 8\nrecovery_actions: {safe_mode: {enabled: false}}'
    cases = (('circuit_restart', None), ('safe_mode', "despite 'enabled: false'"))
    with alone(folder, more) as member:
        for number, (action, words) in enumerate(cases):
            status, answer = member.post('/work', id=f'item-{number}', action=action)
            assert status == 200 and wait(lambda: member.said('work_ended')[number:], PATIENCE)
            logged = member.said('work_unrestricted')
            if words:
                assert words in answer and words in logged[-1]['text']
            else:
                assert 'despite' not in answer and not logged


def test_dry_run_executes_no_work_item(folder):
    def starts():
        return len(member.said('work_started'))

    with alone(folder, 'dry_run_mode: true\nwork_items: 8\n') as member:
        for number in (1, 2):  # by the config, and then by an operator
            status, answer = member.post('/work', id='refused', action='circuit_restart')
            assert status == 409 and 'dry run' in answer
            assert member.post('/dry-run', enabled=False)[0] == 200
            assert member.post('/work', id=f'item-{number}', action='circuit_restart')[0] == 200
            assert wait(lambda: len(member.said('work_ended')) == number, PATIENCE)
            assert starts() == number
            assert member.post('/dry-run', enabled=True)[0] == 200


def test_gauges_of_a_voter_with_a_failing_or_lost_disk(folder):
    with Trio(folder, 'orchestrator: enhanced\n') as trio:
        leader, voter, _ = trio.settled()
        most = resource.getrlimit(resource.RLIMIT_FSIZE)[1]
        for limit, command, live in ((0, '/pause', 2), (most, '/resume', 3)):
            resource.prlimit(voter.process.pid, resource.RLIMIT_FSIZE, (limit, most))
            leader.post(command)  # which every voter writes to its disk
            assert wait(lambda: all(m.metrics()['muster_voters_live'] == live
                                    for m in trio.members), PATIENCE)
            assert leader.metrics()[f'muster_member_live{{member="{voter.name}"}}'] == 1
        assert voter.metrics()['muster_dry_run'] == 0
        voter.kill()
        shutil.rmtree(f'{folder}/{voter.name}')
        voter.start()
        assert wait(lambda: voter.metrics()['muster_dry_run'] == 1, PATIENCE)


def test_work_without_the_channel_under_a_leader_without_work(folder):
    trio = Trio(folder)
    leader, worker, _ = trio.members
    leader.configure(trio.common + 'recording: n1.jsonl\n')
    for member in trio.members[1:]:
        member.configure(trio.common + 'witness: true\nwork_items: 8\nwork_remembered: 1h\n')
    pathlib.Path(folder, 'n3.json').unlink()
    with trio:
        trio.redis.ask('ACL', 'SETUSER', 'default', 'resetchannels')
        trio.settled()
        assert [bool(m['health']) for m in leader.get('/members')['members']] == [True, True, False]
        for number, (item, result) in enumerate((('a', 'success'), ('a', 'cancelled'),
                                                 ('b', 'success'))):
            assert wait(lambda: worker.post('/work', id=item, action='safe_mode')[0] == 200,
                        PATIENCE)
            assert wait(lambda: worker.said('work_ended')[number:], PATIENCE)[0]['result'] == result
            leader.configure(trio.common + f'recording: n1.jsonl\npoll_interval: {number + 5}s\n')
            assert leader.post('/reload')[0] == 200
        assert not leader.said('work_started')
        leader.stop()
    subprocess.run([tool('muster'), 'replay', f'{folder}/n1.jsonl'], check=True)


@pytest.mark.parametrize('margin, warns', [('10s', False), ('20s', True)])
def test_a_margin_that_the_legacy_wire_cannot_keep(folder, margin, warns):
    write(f'{folder}/s.yaml', 'version: 2\nduration: 2m\nexpect: [{event: leader_lost, count: 0}]\n'
          f'cluster: {{config: {{coordinator: {{wire: astra}}, margin: {margin}}}}}\n')
    done = subprocess.run([tool('muster'), 'run', 's.yaml'], cwd=folder, check=True, text=True,
                          capture_output=True)
    assert ("'margin' leaves no time" in done.stderr) == warns
