# SPDX-License-Identifier: Apache-2.0
# Bug: a job that may run at most once is recorded only after it has run.
require './Pair.pm';
$FIXED = 0;

for $job (load('last') + 1 .. 2) {
    sleep 1;
    save('last', $job) if $FIXED;
    print "sent mail $job\n";
    save('last', $job) unless $FIXED;
}
idle();
