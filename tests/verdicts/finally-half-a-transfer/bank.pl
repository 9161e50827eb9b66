# SPDX-License-Identifier: Apache-2.0
# Bug: a transfer is saved in two steps, and money vanishes with a crash between them.
require './Pair.pm';
$FIXED = 0;

($from, $to) = split ' ', load('accounts') || '100 0';
while ($from > 0) {
    sleep 1;
    $from -= 50;
    save('accounts', "$from $to") unless $FIXED;
    $to += 50;
    save('accounts', "$from $to");
}
idle();
