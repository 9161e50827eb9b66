# SPDX-License-Identifier: Apache-2.0
# Bug: a holder asks for its lease once for a whole batch of jobs, instead of before each.
require './Pair.pm';
$FIXED = 0;

serve(sub {
    $misses = $_[0] eq $owner ? 0 : $misses + 1;
    ($owner, $misses, $term) = ($_[0], 0, $term + 1) if !$owner || $misses > 8;
    "$owner $term";
}) if $ARGV[0] eq 'server';

sub holds {
    my ($owner, $term) = split ' ', ask('server', $ENV{MUSTER_NODE});
    $term = 0 if $owner ne $ENV{MUSTER_NODE};
    print $term ? "acquired $term\n" : "lost\n" if $term != $held;
    $held = $term;
}

do {
    for my $job (1 .. 4) {
        holds() if $FIXED || $job == 1;
        print "did $held.", ++$jobs, "\n" if $held;
        nap(0.25);
    }
} while 1;
