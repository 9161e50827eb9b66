# SPDX-License-Identifier: Apache-2.0
# Bug: a restarted replica is ready, but never copies again. Its fix takes longer than `duration`.
require './Pair.pm';
$FIXED = 0;

if (load('started')) {
    idle() unless $FIXED;
    sleep 20;
}
save('started', 1);
while (1) { print "copied\n"; sleep 1 }
