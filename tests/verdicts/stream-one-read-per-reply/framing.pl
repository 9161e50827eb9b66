# SPDX-License-Identifier: Apache-2.0
# Bug: the client takes the result of one read for the whole reply.
require './Pair.pm';
$FIXED = 0;

serve(sub { 'x' x 100 }) if @ARGV;
for (; ; nap(0.3)) {
    my $peer = new_socket();
    my $address = Socket::inet_aton('api') // next;
    my $reply = line_in_time(sub {
        connect $peer, Socket::pack_sockaddr_in(7000, $address) or return;
        syswrite $peer, "get\n";
        return <$peer> if $FIXED;
        sysread $peer, my $data, 4096 or return;
        $data =~ s/\n?\z/\n/r;
    }) // next;
    die "cannot parse the reply\n" if length $reply != 100;
}
