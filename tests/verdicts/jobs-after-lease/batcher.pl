# SPDX-License-Identifier: Apache-2.0
# Bug: a holder that has lost its lease still finishes its batch of jobs.
require './Pair.pm';
$FIXED = 0;

serve(sub { 'granted' }) if $ARGV[0] eq 'server';
do {
    my $began = 0;
    for my $job (1 .. 20) {
        my $holds = ask('server', 'renew') eq 'granted';
        print $holds ? "acquired\n" : "lost\n" if $holds xor $held;
        $held = $holds;
        $began ||= $held;
        print "did a job\n" if $FIXED ? $held : $began;
        nap(0.25);
    }
} while 1;
