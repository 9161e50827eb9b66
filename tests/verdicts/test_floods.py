# SPDX-License-Identifier: Apache-2.0
"""A search stops a run that floods itself, and checks its history so far."""
import pytest

pytestmark = pytest.mark.ci

# After a restart it sends itself datagrams without end, and may have forgotten its register.
SERVER = r'''
    use IO::Socket::INET;
    $| = 1;
    my $restarted = -e 'started';
    open my $marker, '>', 'started';
    if ($restarted && !fork) {
        my $s = IO::Socket::INET->new(Proto => 'udp', LocalAddr => 'n1:9', PeerAddr => 'n1:9');
        sleep 1;
        $s->send('x'), $s->recv(my $reply, 1) while 1;
    }
    while (<STDIN>) {
        my ($id, $f, $value) = (/"id":\s*(\d+)/, /"f":\s*"(\w+)"/, /"value":\s*(\d+)/);
        unlink 'value' if $restarted && $ENV{FORGETS};
        if ($f eq 'read') { my $in; $value = open($in, '<', 'value') ? <$in> : 'null' }
        else { open my $out, '>', 'new'; print $out $value; close $out; rename 'new', 'value' }
        print qq({"id": $id, "type": "ok", "value": $value}\n);
    }
'''


def write(project, forgets):
    project.write('server.pl', SERVER)
    project.write('s.yaml', {
        'version': 2, 'seeds': 2, 'duration': '10m', 'disk': {'model': 'durable'},
        'cluster': {'process': 'command', 'nodes': 1,
                    'config': {'run': ['perl', 'server.pl'], 'env': {'FORGETS': forgets}}},
        'workload': {'model': 'register', 'clients': ['n1'], 'concurrency': 1, 'every': '100ms',
                     'until': '20s', 'operations': {'read': 4, 'write': 1}},
        'fuzz': {'faults': ['crash'], 'from': '3s', 'until': '6s', 'try_checks': False}})


def test_a_flood_is_stopped_and_described(project):
    write(project, 0)
    said = project.exits([2], 'fuzz', 's.yaml', '--runs', 1)
    assert 'the run was stopped after' in said and ' events are net.' in said
    assert 'no finding, but FAILED: s (not exercised)' in said, 'its only run has no verdict'
    assert project.glob('findings/unshrunk/flood-1.yaml')


def test_a_violation_before_the_flood_is_a_finding(project):
    write(project, 1)
    assert 'linearizable' in project.fails('fuzz', 's.yaml', '--runs', 1, '--shrink-time', 0)
    [finding] = project.glob('findings/*.yaml')
    assert 'linearizable' in project.fails('run', finding)


# After a pause it has lost its register, and soon computes for long on each request.
SLOW_SERVER = r'''
    $| = 1;
    my ($value, $last, $since_pause) = (readlink('value') // 'null', time, 0);
    while (<STDIN>) {
        my ($id, $f, $new) = (/"id":\s*(\d+)/, /"f":\s*"(\w+)"/, /"value":\s*(\d+)/);
        $since_pause++ if $since_pause || time > $last + 1;
        $last = time;
        if ($f eq 'write') { $value = $new; symlink $new, "to$new"; rename "to$new", 'value' }
        if ($since_pause > 20) { my $sum; $sum += $_ for 1 .. 2e6 }
        my $reply = $f eq 'write' ? $new : $since_pause ? 'null' : $value;
        print qq({"id": $id, "type": "ok", "value": $reply}\n);
    }
'''


@pytest.mark.slow
def test_a_time_limit_does_not_drop_a_history_that_is_already_invalid(project):
    project.write('server.pl', SLOW_SERVER)
    project.write('s.yaml', {
        'version': 2, 'duration': '20s', 'disk': {'model': 'durable'},
        'cluster': {'process': 'command', 'nodes': 1, 'config': {'run': ['perl', 'server.pl']}},
        'workload': {'model': 'register', 'clients': ['n1'], 'concurrency': 1, 'every': '100ms',
                     'timeout': '20s', 'operations': {'read': 1, 'write': 1}},
        'fuzz': {'faults': ['crash', 'pause'], 'try_checks': False}})
    said = project.fails('fuzz', 's.yaml', '-j1', '--cpu-time', '2s', '--shrink-time', 0)
    assert 'linearizable' in said and 'has no verdict' not in said
