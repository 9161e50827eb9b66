# SPDX-License-Identifier: Apache-2.0
"""muster leaves no temporary file behind, even if it is killed just as it creates one."""
import os
import subprocess

import pytest

KILLER = """#define _GNU_SOURCE
#include <dlfcn.h>
#include <signal.h>
#include <unistd.h>
static int group;
__attribute__((constructor)) static void start(void) { group = getpgrp(); }
#define KILL_AFTER(type, name) type name(char *pattern) { \\
    type made = ((type (*)(char *))dlsym(RTLD_NEXT, #name))(pattern); \\
    kill(-group, SIGKILL); \\
    return made; }
KILL_AFTER(char *, mkdtemp)
KILL_AFTER(int, mkstemp64)
"""


@pytest.mark.uninstrumented('b_sanitize')
@pytest.mark.parametrize('command', ['run', 'logs', 'explore'])
def test_a_kill_at_the_worst_moment_leaves_nothing(tmp_path, command):
    (tmp_path / 'tmp').mkdir()
    (tmp_path / 'killer.c').write_text(KILLER)
    (tmp_path / 'x.yaml').write_text('{version: 2, duration: 2s, cluster: '
                                     '{process: command, nodes: 1, config: {run: [sleep, "9"]}}}')
    subprocess.run('cc -shared -fPIC killer.c -o killer.so'.split(), cwd=tmp_path, check=True)
    env = os.environ | {'LD_PRELOAD': './killer.so', 'TMPDIR': 'tmp'}
    done = subprocess.run([os.environ['MUSTER'], command, 'x.yaml'], cwd=tmp_path, env=env,
                          start_new_session=True, capture_output=True)  # waits for the guard, too
    assert done.returncode == -9, done.stderr
    assert os.listdir(tmp_path / 'tmp') == []
