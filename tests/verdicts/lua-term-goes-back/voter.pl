# SPDX-License-Identifier: Apache-2.0
# Bug: the term is rewritten in place, so a crash after the truncation resets it.
require './Pair.pm';
$FIXED = 0;

for $term (load('term') + 1 .. 3) {
    sleep 1;
    if ($FIXED) {
        save('term', $term);
    } else {
        write_file('term', $term);
        sync_file($_) for 'term', '.';
    }
    print "voted in term $term\n";
}
idle();
