# SPDX-License-Identifier: Apache-2.0
# Bug: the counter is renamed into place before its data is synced, so it can come back empty.
require './Pair.pm';
$FIXED = 0;

for $number (load('counter') + 1 .. 2) {
    sleep 1;
    write_file('counter.new', $number);
    sync_file('counter.new') if $FIXED;
    rename 'counter.new', 'counter';
    sync_file('.');
    print "invoice $number\n";
}
idle();
