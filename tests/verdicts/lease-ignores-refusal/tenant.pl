# SPDX-License-Identifier: Apache-2.0
# Bug: a holder takes a refused renewal for a granted one. The fixed one still overlaps briefly.
require './Pair.pm';
$FIXED = 0;

serve(sub {
    $misses = $_[0] eq $owner ? 0 : $misses + 1;
    ($owner, $misses) = ($_[0], 0) if !$owner || $misses > 2;
    $owner;
}) if $ARGV[0] eq 'server';
do {
    my $owner = ask('server', $ENV{MUSTER_NODE});
    my $holds = $owner eq $ENV{MUSTER_NODE} || (!$FIXED && $held && defined $owner);
    print $holds ? "acquired\n" : "lost\n" if $holds xor $held;
    $held = $holds;
    nap(1);
} while 1;
