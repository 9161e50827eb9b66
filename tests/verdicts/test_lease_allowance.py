# SPDX-License-Identifier: Apache-2.0
"""`leads.overlap` excuses two holders only if a fault explains why the old one has not noticed."""
import shutil

import pytest

from program_pairs import PAIRS

# app1 leads from 3 s, and app2 from 5 s. Both call `lock`, which calls `disk`.
HOLDER = r'''require './Pair.pm';
my $starts = load('starts') + 1;
save('starts', $starts);
nap(0.5);
ask('lock', 'renew');
my $redis = Socket::pack_sockaddr_in($ENV{REDIS_PORT}, Socket::inet_aton($ENV{REDIS_HOST}));
connect new_socket(), $redis;
if ($ENV{MUSTER_NODE} eq 'app1') { nap(2.5); print "got\n"; nap(2 + shift); print "lost\n" }
else { nap($starts > 1 ? 0.4 : 4.5); print "got\n" }
idle();
'''


def write(project, overlap, timeline=(), leads=None, **keys):
    shutil.copy(PAIRS / 'Pair.pm', project.path)
    project.write('holder.pl', HOLDER)

    def server(reply):
        return {'run': ['perl', '-e', f'require "./Pair.pm"; serve(sub {{ {reply} }})']}

    leads = {'output': 'got', 'until': 'lost', 'overlap': '2s'} | (leads or {})
    groups = {'app': {'nodes': 2, 'run': ['perl', 'holder.pl', str(overlap)], 'leads': leads},
              'lock': server('ask("disk", "x")'), 'disk': server('1'), 'other': server('1'),
              'rival': {'run': ['perl', '-e',
                                'require "./Pair.pm"; nap(1); ask("disk", 1); idle()']}}
    return project.write('s.yaml', {'version': 2, 'seeds': 1, 'duration': '8s',
                                    'timeline': list(timeline),
                                    'cluster': {'process': 'command', 'groups': groups}} | keys)


def brief(at='4s', **keys):
    return {'at': at, 'for': '100ms'} | keys


@pytest.mark.parametrize('timeline', [
    [],
    [brief(pause='other')],
    [brief(partition=[['other'], ['app1', 'app2', 'lock']])],
    [brief(crash='app2')],
    [brief(crash='rival', disk='cached')],
    [brief(at='700ms', pause='lock')],
    [brief(store='crash', master=1)]],
    ids=['none', 'bystander', 'bystander cut off', 'successor', 'killed rival', 'before the term',
         'one master'])
def test_a_lock_that_is_granted_twice_fails(project, timeline):
    said = project.fails('run', write(project, 1, timeline, store={'masters': 3}))
    assert 'no fault explains' in said and 'grace: 2000ms' in said


@pytest.mark.parametrize('timeline', [
    [brief(pause='app1')],
    [brief(pause='app2')],
    [brief(crash='lock')],
    [brief(pause='disk')],
    [brief(pause='rival')],
    [brief(partition=[['app1'], ['lock']])],
    [brief(store='crash', master=1), brief(store='crash', master=3)]],
    ids=['holder', 'late successor', 'server', 'its server', 'rival', 'link', 'two masters'])
def test_a_fault_explains_the_overlap(project, timeline):
    project.passes('run', write(project, 1, timeline, store={'masters': 3}))


def test_a_fault_of_a_redis_that_nobody_uses_explains_nothing(project):
    file = write(project, 1, [brief(store='crash')])
    project.passes('run', file)
    project.write('holder.pl', HOLDER.replace('connect new_socket', '# '))
    project.fails('run', file)


def test_only_a_wrong_clock_explains_the_overlap(project):
    project.passes('run', write(project, 1, clocks={'app1': {'drift': '300ppm'}}))
    project.fails('run', write(project, 1, clocks={'date': '2030-01-01T00:00:00Z'}))


def test_a_handover_may_show_late(project):
    project.passes('run', write(project, 0.2))
    project.passes('run', write(project, 1, leads={'grace': '1500ms'}), '--strict')
    project.fails('run', write(project, 1.8, leads={'grace': '1500ms'}))
