# SPDX-License-Identifier: Apache-2.0
"""A simulation fails an application that goes on with a cancelled task."""
import subprocess

import pytest

from build_directory import BUILD, ROOT, built
from test_embedded_example import libraries

pytestmark = [pytest.mark.ci, pytest.mark.needs('musterd'), pytest.mark.needs('muster-native'),
              pytest.mark.uninstrumented('b_sanitize', 'b_coverage')]
APP = """
#include "live/instance.h"
#include <pthread.h>
#include <unistd.h>
static bool ignores;
static const char *health(void *cookie)
{
    return access("broken", F_OK) ? "{\\"status\\": \\"UP\\"}" : "{\\"status\\": \\"DOWN\\"}";
}
static void *repair(void *task)
{
    for (int step = 0; step < 12 && (ignores || !muster_task_is_cancelled(task)); step++)
        usleep(900000);
    unlink("broken");
    muster_task_finish(task, MUSTER_RESULT_FAILED, 0);
    return NULL;
}
static void act(void *cookie, struct muster_task *task)
{
    pthread_t thread;
    pthread_create(&thread, NULL, repair, task);
    pthread_detach(thread);
}
int main(int count, char **words)
{
    struct muster_instance_options options = {
        .config = "app.yaml", .own_thread = true, .health = health, .act = act,
        .actions = (const char *const[]){"safe_mode", NULL}};
    struct muster_instance *member;
    ignores = count > 1;
    while (muster_instance_start(&options, &member, NULL))
        pause();
    return 1;
}
"""


def write(project, *words, faults=(), **keys):
    return project.write('s.yaml', {
        'version': 2, 'seeds': 1, 'duration': '40s', **keys,
        'cluster': {'process': 'command', 'groups': {'app': {
            'nodes': ['n1'], 'run': ['./app', *words], 'daemon': {'include': 'app.yaml'},
            'embedded': True}}},
        'timeline': [{'at': '12s', 'exec': 'n1', 'run': ['touch', 'broken']}, *faults],
        'expect': [{'event': 'action_ended', 'action': 'safe_mode', 'at_least': 1}]})


def test_only_a_task_that_goes_on_fails(project):
    project.write('app.c', APP)
    subprocess.run(['cc', f'-I{ROOT}', f'-I{BUILD}', '-o', 'app', 'app.c',
                    built('tools/libmusterd.a'), *libraries()], cwd=project.path, check=True)
    project.write('app.yaml', {
        'node': 'n1', 'members': ['n1'], 'bootstrap': 'all', 'state': 'state', 'lease_ttl': '6s',
        'store': {'host': 'redis'}, 'heartbeat_every': '1s', 'poll_interval': '1s',
        'thresholds': {'system_failed': True},
        'recovery_actions': {'safe_mode': {'runs_on': 'subject', 'timeout': '2s'}}})
    project.passes('run', write(project))
    said = ' '.join(project.exits([1], 'run', write(project, 'ignores')).split())
    assert "n1 went on with the action 'safe_mode'" in said and 'reason: ignored_cancel' in said
    project.passes('run', write(project, 'ignores', allow=[{'reason': 'ignored_cancel'}]))
    pause = {'when': 'action_started', 'then': '2100ms', 'pause': 'n1', 'for': '2s'}
    project.passes('run', write(project, faults=[pause]))
