# SPDX-License-Identifier: Apache-2.0
# An HTTP server on port 3000 with durable keys: PUT and GET /KEY. It prints each request.
# Its arguments are KEY=VALUE, and each gives it a trait of some real server.
use Socket;
use IO::Handle;
my %o = map { split /=/, $_, 2 } @ARGV;
$SIG{PIPE} = 'IGNORE';
$| = 1;
if (!$o{forgets} && open my $in, '<', 'log') { /^(\S+) (\S+)\n/ and $value{$1} = $2 while <$in> }
die "the log is damaged\n" if $o{rejects_zeros} && `cat log 2>/dev/null` =~ /\0/;
if ($o{creates}) { # a file that names another; it lists the order in which they are synced
    die "the manifest is empty\n" if -s 'current' && !-s 'manifest';
    for my $name (split /,/, $o{creates}) {
        open my $file, '>>', $name;
        syswrite $file, 'manifest';
        $file->sync;
    }
}
open my $log, '>>', 'log';
print $log "\n";

sub greet {
    my ($host, $port) = split /:/, shift;
    socket my $other, AF_INET, SOCK_STREAM, 0;
    connect $other, pack_sockaddr_in($port, inet_aton($host) // return) or return;
    syswrite $other, "PING\r\n\r\n";
}

# The last line of the reply, or undef. With `reuses`, the connection survives a timeout.
sub redis {
    if (!$redis) {
        my $address = inet_aton($o{redis}) // return undef;
        socket $redis, AF_INET, SOCK_STREAM, 0;
        connect $redis, pack_sockaddr_in(6379, $address);
    }
    syswrite $redis, "@_\r\n";
    my $reply = '';
    until ($reply =~ /\A(?:\$\d+\r\n|(?!\$\d))(.*)\r\n/) {
        my $ready = '';
        vec($ready, fileno $redis, 1) = 1;
        my $is_late = !select $ready, undef, undef, 1;
        next if !$is_late && sysread $redis, $reply, 1, length $reply;
        undef $redis unless $is_late && $o{reuses};
        return undef;
    }
    return $reply =~ /\A-/ ? undef : (split /\r\n/, $reply)[-1];
}

sub answer {
    my ($method, $key, $body) = @_;
    if ($o{redis}) {
        my $reply = redis($method eq 'GET' ? "GET $key" : "SET $key $body");
        return defined $reply ? (200, $reply) : (503, 'no reply');
    }
    greet($o{greets}) if $o{greets} && $o{greets} !~ /^$ENV{MUSTER_NODE}:/;
    return 307, '' if $o{leader} && $o{leader} ne $ENV{MUSTER_NODE};
    return 503, 'not formed' if $o{formed} && !-e 'formed';
    if ($method ne 'GET') {
        ($previous{$key}, $value{$key}) = ($value{$key}, $body);
        print $log "$key $body\n";
        $log->flush && $log->sync;
        return 200, 'stored';
    }
    return 200, '' if $o{hides} && ++$reads % $o{hides} == 0;
    return 200, $previous{$key} // '' if $o{stale} && ++$reads % $o{stale} == 0;
    return 200, join ' ', sort values %value if $key eq '' || $o{lists};
    return 404, 'no such key' if !$value{$key};
    return 200, $o{encodes} ? unpack 'H*', $value{$key} : $value{$key};
}

socket my $listener, AF_INET, SOCK_STREAM, 0;
setsockopt $listener, SOL_SOCKET, SO_REUSEADDR, 1;
bind $listener, pack_sockaddr_in(3000, inet_aton($o{host} // '0.0.0.0')) or die "$!\n";
listen $listener, 99;
while (accept my $peer, $listener) {
    my $head = do { local $/ = "\r\n\r\n"; <$peer> } // next;
    my ($method, $key) = $head =~ m{^(\w+) /(\S*)} or next;
    read $peer, my $body, $head =~ /^Content-Length: (\d+)/mi ? $1 : 0;
    print $head =~ s/\r\n/|/gr, "$body\n";
    print "reversed login ", scalar reverse($1), "\n" if $head =~ /: Basic (\S+)/; # not masked
    my ($status, $text) = answer($method, $key, $body);
    my $length = length $text;
    print $peer "HTTP/1.1 $status X\r\nConnection: close\r\n",
        "Location: http://$o{leader}:3000/$key\r\n",
        $o{chunks} ? ("Transfer-Encoding: chunked\r\n\r\n", map("1\r\n$_\r\n", split //, $text),
                      "0\r\n\r\n")
        : $o{cuts} ? ("Content-Length: 99\r\n\r\n", $text)
        : ("Content-Length: $length\r\n\r\n", $text);
    close $peer;
}
