# SPDX-License-Identifier: Apache-2.0
# Bug: a replica waits for an answer from each of its peers, although one of them is a majority.
require './Pair.pm';
$FIXED = 0;

serve(sub { 'stored' }) if fork;
@peers = grep { $_ ne $ENV{MUSTER_NODE} } qw(n1 n2 n3);
while (next_operation()) {
    my $copies = grep { ask($_, $f) } @peers;
    answer($copies >= ($FIXED ? 1 : 2) ? 'ok' : 'info', 'null');
}
