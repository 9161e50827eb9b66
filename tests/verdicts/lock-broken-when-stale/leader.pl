# SPDX-License-Identifier: Apache-2.0
# Bug: a node breaks the lock when its holder seems dead, although it may only be paused.
require './Pair.pm';
$FIXED = 0;

while (1) {
    open $lock, '>>', '/shared/lock' or die "$!\n";
    last if flock $lock, 2 | 4;    # LOCK_EX | LOCK_NB
    my $heartbeats = -s $lock;
    sleep 2;
    unlink '/shared/lock' if -s $lock == $heartbeats && !$FIXED;
}
print "leading\n";
while (1) { syswrite $lock, '.'; nap(0.5) }
