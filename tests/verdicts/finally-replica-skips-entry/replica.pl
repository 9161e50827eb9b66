# SPDX-License-Identifier: Apache-2.0
# Bug: the replica skips an entry that it could not fetch. The fixed one backs off for a long time,
# so the final check passes only on a retry.
require './Pair.pm';
$FIXED = 0;

@log = split ' ', load('log');
for $index (@log + 1 .. 3) {
    sleep 1;
    my $entry = ask('primary', $index);
    if (!defined $entry && $FIXED) { sleep 12; redo }
    push @log, $entry // '-';
    save('log', "@log");
}
idle();
