# SPDX-License-Identifier: Apache-2.0
# Bug: the lease is not checked again after the journal is synced, which a hung disk delays.
require './Pair.pm';
$FIXED = 0;

while (sleep 1) {
    $granted = time;
    save('journal', $granted);
    $now = time;
    next if $FIXED && $now - $granted > 9;
    print 'acted on a lease of age ', $now - $granted, "\n";
}
