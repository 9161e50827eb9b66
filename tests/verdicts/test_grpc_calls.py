# SPDX-License-Identifier: Apache-2.0
"""A gRPC method is a call, and its response is the reply."""
import pytest

pytestmark = pytest.mark.ci

# Like a real server, this one pings when a request arrives, and drops a call whose caller is gone.
PROGRAM = r"""
    use Socket;
    $SIG{PIPE} = 'IGNORE';
    my ($role, $has_key) = @ARGV;
    sub nap { select undef, undef, undef, shift }
    sub frame { substr(pack('NCCN', length $_[3], @_[0 .. 2]), 1) . $_[3] }
    sub fields { join '', map { pack 'x C/a C/a', split / / } @_ }
    sub take { my $all = ''; sysread PEER, $all, $_[0] - length $all, length $all or die
               while length $all < $_[0]; $all }
    sub next_frame { my ($size, @head) = unpack 'NCCN', "\0" . take(9); @head, take($size) }
    sub serve {
        take(24);
        while (my ($type, undef, $stream, $body) = next_frame()) {
            $is_charge = $body =~ /Charge/ if $type == 1;
            next if $type != 0;
            syswrite PEER, frame(6, 0, 0, '12345678');
            nap(0.02);
            die if unpack 'i', getsockopt PEER, SOL_SOCKET, SO_ERROR;
            exit 3 if $is_charge && $charged{$body}++ && !$has_key;
            syswrite PEER, frame(1, 5, $stream, fields(':status 200'));
        }
    }
    sub call {
        unless ($stream) {
            socket PEER, AF_INET, SOCK_STREAM, 0;
            connect PEER, pack_sockaddr_in(80, inet_aton('pay')) or die;
            syswrite PEER, "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
            $stream = -1;
        }
        syswrite PEER, frame(1, 4, $stream += 2, fields(':method POST', ":path /shop.Pay/$_[0]",
                                                        'content-type application/grpc'));
        syswrite PEER, frame(0, 1, $stream, $_[1]);
        1 until (next_frame())[0] == 1;
    }
    if ($role eq 'pay') {
        socket LISTENER, AF_INET, SOCK_STREAM, 0;
        bind LISTENER, pack_sockaddr_in(80, INADDR_ANY);
        listen LISTENER, 9;
        eval { serve() } while accept PEER, LISTENER;
    }
    for (my $order = 1; ; $order++, nap(0.5)) {
        for my $method (('GetPrice') x 5, 'Charge') {
            $stream = 0 until eval { call($method, $order); 1 };
        }
    }
"""


def write(project, has_key):
    project.write('p.pl', PROGRAM)
    groups = {'pay': {'run': ['perl', 'p.pl', 'pay', str(has_key)], 'ready': {'port': 80}},
              'app': {'run': ['perl', 'p.pl', 'app'], 'after': ['pay']}}
    project.write('s.yaml', {'version': 2, 'duration': '5s', 'fuzz': {'faults': ['reset']},
                             'cluster': {'process': 'command', 'groups': groups}})


def test_the_first_input_finds_a_charge_that_is_repeated(project):
    write(project, 0)
    assert 'status 3' in project.fails('fuzz', 's.yaml', '--runs', 1)
    [finding] = project.glob('findings/*.yaml')
    assert 'POST /shop.Pay/Charge' in finding.read_text()
    write(project, 1)
    project.passes('run', finding, '--seed', 1, '--strict')
    project.passes('fuzz', 's.yaml', '--runs', 3)
