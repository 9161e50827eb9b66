# SPDX-License-Identifier: Apache-2.0
"""Small random scenarios that pass, for each kind of process, and changes to apply to them."""
import os
import random
from typing import Any

from build_directory import built
from program_pairs import build_image
from user_project import Project

Keys = dict[str, Any]

PROGRAMS = ('program', 'image')
SCRIPTED = ('lua', *PROGRAMS)  # these take Lua properties, and have the event `work`
KINDS = ('core', 'c', *SCRIPTED)
SEED = os.environ.get('MUSTER_TEST_SEED', '1')

FINE = 'always("fine", function() return true end)\n'
MODEL = 'local work = event "work" while sleep(700) do redis("PING") work(1) end\n'
# $AGAIN runs after a restart, before the program is ready.
PROGRAM = '''[ -e /ran ] && eval "$AGAIN"
echo up; [ -e /ran ] || : >/ran; echo work 1; exec sleep 9999
'''


def chance(*subject: object) -> random.Random:
    return random.Random(repr((SEED, subject)))


def merged(old: Any, new: Any, key: str = '') -> Any:
    """Mappings merge, lists grow, and Lua declarations go before the script."""
    if isinstance(old, dict) and isinstance(new, dict):
        return old | {name: merged(old.get(name), value, name) for name, value in new.items()}
    if isinstance(old, list) and isinstance(new, list):
        return old + new
    return f'{new}\n{old}' if key == 'script' and old else new


def lua(declaration: str, **keys: Any) -> Keys:
    return {'cluster': {'script': declaration}, **keys}


def config(**keys: Any) -> Keys:
    return {'cluster': {'config': keys}}


def generate(project: Project, kind: str, rng: random.Random) -> Keys:
    """Writes the files that the scenario needs. Its own faults are over after 1 s."""
    first = rng.randint(2, 18)
    keys: Keys = {'version': 2, 'seeds': first if kind in PROGRAMS else f'{first}..{first + 2}',
                  'duration': f'{rng.randint(3, 5)}s', 'fuzz': {'faults': ['pause']},
                  'timeline': [{'at': f'{rng.randint(200, 600)}ms', 'pause': 'n1',
                                'for': f'{rng.randint(10, 300)}ms'}][:rng.randint(0, 1)]}
    if kind == 'core':
        return keys | {'duration': '200s', 'cluster': {'nodes': 3}}
    if kind == 'c':
        project.program = built('tests/cli/trouble')
        return keys | {'always': ['silence'],
                       'cluster': {'process': 'trouble', 'nodes': rng.randint(1, 3)}}
    if kind == 'lua':
        return keys | {'always': ['fine'], 'cluster': {
            'process': 'lua', 'nodes': rng.randint(1, 3), 'script': FINE + MODEL}}
    project.write('entrypoint.sh', PROGRAM)
    start: Keys = {'run': ['sh', 'entrypoint.sh']}
    if kind == 'image':
        build_image(project)
        start = {'image': './app.tar'}
    return keys | {'always': ['fine'], 'cluster': {
        'process': 'command', 'nodes': 1, 'script': FINE,
        'config': start | {'ready': {'output': 'up'}, 'events': {'work': r'work (\d+)'}}}}


def after_restart(script: str) -> Keys:
    """A program is restarted, and then runs `script` first."""
    return config(env={'AGAIN': script}) | {
        'timeline': [{'at': '1s', 'stop': 'n1', 'for': '200ms'}]}


def searches(kind: str) -> list[tuple[str, ...]]:
    """Command lines with small budgets, without the scenario."""
    bound = () if kind in PROGRAMS else ('--late', '0', '--from', '2s', '--until', '3s',
                                         '--memory', '16')
    return [('fuzz', '--runs', '2', '--shrink-time', '0'), ('explore', *bound)]
