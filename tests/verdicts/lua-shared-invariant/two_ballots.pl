# SPDX-License-Identifier: Apache-2.0
# Bug: the vote is not synced, so after a power failure the node votes again in the same term.
require './Pair.pm';
$FIXED = 0;

$starts = load('starts') + 1;
save('starts', $starts);
sleep 1;
$vote = load('vote') || $starts;
$FIXED ? save('vote', $vote) : write_file('vote', $vote);
print "voted for $vote\n";
idle();
