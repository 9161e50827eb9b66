# SPDX-License-Identifier: Apache-2.0
# Takes a clean close for an idle connection that the server has dropped, and repeats its POST.
use strict;
use IO::Socket::INET;

$SIG{PIPE} = 'IGNORE';

sub ask {
    my ($method, $body) = @_;
    my $server = IO::Socket::INET->new('app:80') or return 'refused';
    print $server "$method /items HTTP/1.0\r\nContent-Length: " . length($body) . "\r\n\r\n$body"
        or return 'reset';
    my $reply;
    return defined sysread($server, $reply, 999) ? $reply : 'reset';
}

sleep 1;
ask('POST', 'order') or ask('POST', 'order');
ask('GET', '') =~ /order\norder/ and die "the order is stored twice\n" for 1, 2;
sleep 999;
