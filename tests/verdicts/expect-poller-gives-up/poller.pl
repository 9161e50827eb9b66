# SPDX-License-Identifier: Apache-2.0
# Bug: the poller never tries again after an error.
require './Pair.pm';
$FIXED = 0;

while (1) {
    sleep 1;
    if (defined ask('api', 'ping')) { print "polled\n" } elsif (!$FIXED) { idle() }
}
