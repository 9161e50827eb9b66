# SPDX-License-Identifier: Apache-2.0
# The server keeps a file for each note, and does not sync it. The client fails in the same way for
# a missing note as for a server that is down or still loading, and its message has the id.
require './Pair.pm';
$FIXED = 0;

if (shift) {
    my $reply = ask('app', "@ARGV");
    print $reply || "cannot @ARGV";
    exit !$reply;
}
my $loaded = load('started') ? time + 4 : 0;
save('started', 1);
serve(sub {
    return '' if time < $loaded;
    return read_file($_[1]) if $_[0] eq 'get';
    ($FIXED ? \&save : \&write_file)->($_[1], $_[1]);
    return 'ok';
});
