# SPDX-License-Identifier: Apache-2.0
"""examples/three, step by step as docs/musterd/quick-start.md has it."""
import os
import re
import subprocess

import pytest

from api_members import PATIENCE, ROOT, check, tool, wait

pytestmark = [pytest.mark.ci, pytest.mark.realtime]

DEMO = os.path.join(ROOT, 'examples/three/demo')


def output(*words):
    return subprocess.run(words, stdout=subprocess.PIPE, text=True, timeout=3 * PATIENCE,
                          check=True).stdout.strip()


def read(path):
    with open(path, encoding='utf-8') as file:
        return file.read()


def last_picture(screen):
    text = read(screen)
    return text[text.rindex('cluster muster'):]


def walk_through(demo, screen):
    ctl = tool('musterctl')

    def runs_on(member):
        return wait(lambda: os.path.exists(demo + '/ticks')
                    and re.search(rf'on {member}, .*\n\Z', read(demo + '/ticks')), PATIENCE)
    check(' leads. Now try' in output(DEMO, 'up'), 'demo up ends when there is a leader')
    output(ctl, 'ready', '--wait', str(PATIENCE))
    first = output(ctl, 'leader')
    check(runs_on(first), f'the program runs on {first}')
    with open(screen, 'w', encoding='utf-8') as file:
        top = subprocess.Popen([ctl, 'top'], stdout=file)
    try:
        check(wait(lambda: re.search(rf'{first} +leader .* running', read(screen)), PATIENCE),
              'top shows that')
        output(DEMO, 'kill', first)
        moved = wait(lambda: re.search(r'program on (n\d): running', read(screen)), PATIENCE)
        check(moved and moved[1] != first and runs_on(moved[1])
              and f'leader: {moved[1]}, in epoch' in read(screen),
              'after a kill top shows the program move:\n' + last_picture(screen))
    finally:
        top.terminate()
        top.wait()
    output(DEMO, 'start', first)
    output(ctl, 'ready', '--wait', str(PATIENCE))
    said = output(ctl, 'switchover')
    check(runs_on(re.search(r'done: (n\d) leads', said)[1]), f'a switchover moves it: {said}')
    epochs = [int(line.split()[-1]) for line in read(demo + '/ticks').splitlines()]
    check(epochs == sorted(epochs) and len(set(epochs)) >= 3, 'no two runs have overlapped')


def test_three_members(folder):
    demo = os.path.join(folder, 'demo')
    os.environ.update(MUSTER_DEMO=demo, MUSTER_API=demo, MUSTER_TOOLS=tool(''))
    try:
        walk_through(demo, os.path.join(folder, 'screen'))
    finally:
        output(DEMO, 'down')
    check(not any(os.path.exists(f'{demo}/{n}/api.sock') for n in ('n1', 'n2', 'n3')),
          'demo down has stopped all members in order')
