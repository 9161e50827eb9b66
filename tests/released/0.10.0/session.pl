# SPDX-License-Identifier: Apache-2.0
# The client gives up if its server is unreachable for five minutes.
use Socket;
$| = 1;
my $address = pack_sockaddr_in(7000, inet_aton("10.0.0.1"));
if ($ARGV[0] eq "server") {
    socket my $listener, AF_INET, SOCK_STREAM, 0;
    setsockopt $listener, SOL_SOCKET, SO_REUSEADDR, 1;
    bind $listener, $address or die $!;
    listen $listener, 9;
    print "up\n";
    while (accept my $client, $listener) { syswrite $client, "ok\n" }
}
for (my $last = time; time - $last < 300; sleep 2) {
    socket my $server, AF_INET, SOCK_STREAM, 0;
    $last = time if connect($server, $address) && <$server>;
}
die "the session has expired\n";
