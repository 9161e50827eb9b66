# SPDX-License-Identifier: Apache-2.0
# An HTTP server on port 3000 that keeps items in memory: /put/ID, /get/ID and /list.
# Its arguments are KEY=VALUE, and each gives it a trait of some real server.
use Socket;
my %o = (host => '0.0.0.0', map { split /=/ } @ARGV);
$SIG{PIPE} = 'IGNORE';

sub connect_to {
    my ($host, $port) = split /:/, shift;
    socket my $peer, AF_INET, SOCK_STREAM, 0;
    for (1 .. 3) {
        my $address = inet_aton($host) or next;
        return if connect $peer, pack_sockaddr_in($port, $address);
    }
    die "no database\n";
}

sub answer {
    my (undef, $verb, $id) = split '/', shift;
    my @visible = grep { $stored{$_} + $o{delay} <= time } sort keys %stored;
    connect_to($o{lazily}) if $o{lazily};
    return 507, 'full' if $verb eq 'put' && ($o{quota} // 999) <= keys %stored;
    return 200, $stored{$id} = time if $verb eq 'put';
    return $stored{$id} ? 200 : 404, $id if $verb eq 'get';
    return 200, join '', splice @visible, 0, $o{page} // 999 if $verb eq 'list';
    return $o{status} // 200, '';
}

sleep $o{start} if $o{start};
connect_to($o{needs}) if $o{needs};
for my $port ($o{admin} // (), 3000) {
    socket $listeners{$port}, AF_INET, SOCK_STREAM, 0;
    setsockopt $listeners{$port}, SOL_SOCKET, SO_REUSEADDR, 1;
    bind $listeners{$port}, pack_sockaddr_in($port, inet_aton($o{host})) or die "$!\n";
    listen $listeners{$port}, 9;
}
while (my $from = accept my $peer, $listeners{3000}) {
    my (undef, $path) = split ' ', <$peer> // next;
    die "a request\n" if $o{dies};
    1 while <$peer> =~ /\S/;
    next if $o{silent} || ($o{protected} && (unpack_sockaddr_in $from)[1] ne INADDR_LOOPBACK);
    syswrite $peer, sprintf "HTTP/1.0 %d -\r\n\r\n%s", answer($path);
}
