# SPDX-License-Identifier: Apache-2.0
"""musterctl as people and scripts use it."""
import json
import os
import pty
import re
import select
import subprocess
import termios

import pytest

from api_members import ENHANCED, PATIENCE, Trio, alone, check, tool, wait, write

pytestmark = pytest.mark.realtime


def ctl(api, *words):
    result = subprocess.run([tool('musterctl'), '--api', api, *words], capture_output=True,
                            text=True, timeout=2 * PATIENCE, check=False,
                            env={**os.environ, 'MUSTER_TOKEN_FILE': ''})
    return result.returncode, result.stdout + result.stderr


def shows(api, line, code, pattern):
    got, text = ctl(api, *line.split())
    check(got == code and re.search(pattern, text, re.M), f'{line}: exit {got}, {text!a:.200}')


def check_usage(api):
    for line, pattern in (('lst', "did you mean 'list'"), ('list --limit 3', 'not take --limit'),
                          ('list --nope', "unknown option '--nope'"), ('phase', 'phase NAME'),
                          ('dry-run maybe', r'on\|off'), ('history --limit 0', 'from 1 to 1000'),
                          ('history --kind a&b', "unknown kind 'a&b'"), ('', '^usage:'),
                          ('anomaly t --severity 2', 'from 0 to 1'), ('voter-init 7', '--member'),
                          ('log-level loud', "unknown level 'loud'"), ('list --member', 'a value')):
        shows(api, line, 64, pattern)
    shows(api, '--help', 0, '^exit: 0')
    shows(api, 'status --member n9', 69, "'n9' is not among")
    shows(api + '/redis', 'list', 69, 'found no api.sock')
    shows(api + '/none.sock', 'list', 69, 'no answer from .*No such file')


def check_questions(api, trio):
    leader, follower, _ = trio.settled()
    shows(follower.socket, 'list', 0, rf'^{leader.name} +leader +live +yes +healthy')
    shows(api, 'leader', 0, rf'\A{leader.name}\n\Z')
    shows(api, 'ready', 0, 'n1: ready\nn2: ready\nn3: ready')
    shows(api, 'status', 0, rf'^member +{leader.name}, leader(.|\n)*phase NOMINAL_OPS')
    shows(api, f'why-not --member {follower.name}', 0, r'^safe_mode +cluster +skipped_not_leader')
    shows(api, 'consensus', 0, '^decided: circuit CLOSED')
    wait(lambda: 'elected' in ctl(api, 'history')[1], PATIENCE)  # a thread writes the table
    shows(api, 'history --kind leader', 0,
          rf'\Ahistory of n1, n2, n3\n(.|\n)*Z +{leader.name} +leader +elected +\d')
    check(json.loads(ctl(api, 'list', '--json')[1])['leader'] == leader.name, '--json')
    port = f'127.0.0.1:{follower.port()}'
    shows(port, 'list', 77, '--token-file')
    shows(f'{api}/none.sock,http://{port}/', f'list --token-file {api}/token', 0, ' leads in epoch')


def check_phase(api, trio):
    leader, follower, other = trio.settled()
    shows(follower.socket, 'phase SAFE_MODE', 0, rf'\A{follower.name}: done: the phase is SAFE')
    check(wait(lambda: len(re.findall(r'^n\d .* SAFE_MODE$', ctl(other.socket, 'list')[1],
                                      re.M)) == 3, PATIENCE),
          'a follower has passed the phase on, and another member lists it for all')
    shows(api, 'phase NOMINAL_OPS', 0, rf'\A{leader.name}: done[^\n]*\n\Z')
    check(wait(lambda: other.said('phase')[-1]['text'] == 'NOMINAL_OPS', PATIENCE), 'and back')


def check_history(api, trio):
    follower = trio.settled()[1]
    shows(api, f'trigger circuit_restart --member {follower.name}', 0, 'success')

    def rows(*words):
        return json.loads(ctl(api, 'history', '--json', '--action', 'circuit_restart', '--kind',
                              'ended', *words)[1])['history']
    check(wait(lambda: len(rows()) == 2, PATIENCE), "the rows of the leader and of a follower")
    check([row['member'] for row in rows('--limit', '1')] == [follower.name], 'the newest first')
    check(len(rows('--member', follower.name)) == 1, '--member asks one')


def check_commands(api, trio):
    leader, follower, _ = trio.settled()
    shows(follower.socket, 'pause', 1, f'refused: .*ask {leader.name}')
    shows(api, 'pause for an upgrade', 0, f'{leader.name}: done: recovery is paused')
    check(leader.said('pause_asked')[-1]['text'] == 'for an upgrade', 'the reason has all words')
    shows(api, 'list', 0, 'recovery: PAUSED')
    shows(api, 'resume --json', 0, '"outcome":"done"')
    shows(api, 'trigger circuit_restart by hand', 0, 'success')
    shows(api, 'history --kind \x1b[2J\x9b', 64, r"kind '\?\[2J\?'")
    shows(api, 'trigger cache_purge', 1, 'failed')
    write(api + '/hold', '')
    shows(api, 'trigger safe_mode --wait 0', 2, 'pending')
    os.remove(api + '/hold')
    shows(api, 'work w1 circuit_restart a=1 b=2 --idempotent', 0, 'item w1')
    check(leader.said('work_accepted')[-1]['idempotent'] == 1, 'it is idempotent')
    check_phase(api, trio)
    check_history(api, trio)
    for line in ('dry-run on', 'anomaly t --severity 0.1 --metadata {"a":1}',
                 'log-level info', 'reload'):
        shows(api, line, 0, 'n1: done.*\nn2: done.*\nn3: done')
    shows(api, 'acknowledge', 1, 'no storm')
    shows(api, 'voter-init 7 --member n2', 1, r'\An2: refused')
    shows(api, 'switchover', 0, f'{leader.name}: done: n. leads')
    leader = trio.settled()[0]
    shows(api, 'step-down', 0, f'{leader.name}: done')
    follower = trio.settled()[1]
    follower.stop()
    shows(api, 'ready', 1, f'no answer from {follower.socket}')
    follower.start()
    shows(api, 'ready --wait 60', 0, f'{follower.name}: ready')
    follower.kill()
    shows(api, 'dry-run off', 69, f'no answer from {follower.socket}')
    shows(api, 'ready', 1, 'Connection refused')
    for line in ('list', 'history'):
        shows(api, line, 0, f'^could not reach {follower.socket}: Connection refused')
        shows(api, line + ' --json', 0, f'"unreachable":\\[{{"address":"{follower.socket}"')
    shows(api, 'phase SAFE_MODE', 0, 'done')
    trio.redis.kill()
    wait(lambda: ctl(api, 'leader')[0] != 0, PATIENCE)
    shows(api, 'leader', 1, 'no leader')


def check_top_at_a_terminal(api):
    ours, theirs = pty.openpty()
    with subprocess.Popen(['setsid', '--ctty', '--wait', tool('musterctl'), '--api', api, 'top'],
                          stdin=theirs, stdout=theirs, stderr=theirs) as top:
        screen = b''
        while screen.count(b'q ends') < 2 and select.select([ours], [], [], PATIENCE)[0]:
            screen += os.read(ours, 4096)
        os.write(ours, b'q')
        check(top.wait(PATIENCE) == 0 and screen.count(b'\x1b[H\x1b[J') >= 2
              and termios.tcgetattr(theirs)[3] & termios.ECHO,
              'top redraws a terminal, ends with q, and leaves the terminal as it was')


def check_long_path(folder, other_cluster):
    deep = os.path.join(folder, 'a[b]' + 'c' * 120)
    with alone(deep, 'cluster: other\n'):
        shows(deep, 'leader', 0, '^n1$')
        shows(f'{deep},{other_cluster}', 'pause', 64, 'name the members of one')


def test_ctl_commands(folder):
    api = "api: {listen: '127.0.0.1:0', token_file: token}\nwork_items: 4\n"
    with Trio(folder, ENHANCED + api) as trio:
        check_usage(folder)
        check_long_path(folder + '/long', folder)
        check_questions(folder, trio)
        check_top_at_a_terminal(folder)
        check_commands(folder, trio)


def test_on_change_is_told_the_mode_and_the_phase(folder):
    hook = ('on_change: [sh, -c, "echo $MUSTER_CHANGE $MUSTER_ROLE $MUSTER_MODE $MUSTER_PHASE '
            f'>>{folder}/told"]\n')

    def is_told(line):
        with open(folder + '/told', encoding='utf-8') as file:
            return file.read().splitlines()[-1:] == [line]
    write(folder + '/told', '')
    with alone(folder, ENHANCED + hook) as member:
        shows(folder, 'phase SAFE_MODE', 0, 'done')
        wait(lambda: is_told('phase leader PRIMARY SAFE_MODE'), PATIENCE)
        member.set_health(circuit='OPEN')
        check(wait(lambda: is_told('mode leader HEURISTIC SAFE_MODE'), PATIENCE), 'a new mode')
        shows(folder, 'phase NOMINAL_OPS', 0, 'done')
        check(wait(lambda: is_told('phase leader HEURISTIC NOMINAL_OPS'), PATIENCE), 'a new phase')
