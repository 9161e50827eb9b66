# SPDX-License-Identifier: Apache-2.0
# Bug: the daemon waits forever for the pid file that its crashed predecessor has left.
require './Pair.pm';
$FIXED = 0;

$SIG{TERM} = sub { unlink 'pid'; exit };
sleep 5 while -e 'pid' && !$FIXED;
save('pid', $$);
print "ready\n";
idle();
