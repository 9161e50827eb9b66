# SPDX-License-Identifier: Apache-2.0
# Bug: a write is acknowledged before it is synced. The window opens 400 ms after the last file
# operation, and lasts as long as the sync.
require './Pair.pm';
$FIXED = 0;

save('value', sprintf '%8s', 'null') unless -e 'value';
$current = load('value');
open $file, '+<', 'value';
while (next_operation()) {
    if ($f eq 'read') { answer('ok', $current); next }
    $current = sprintf '%8s', $value;
    sysseek $file, 0, 0;
    syswrite $file, $current;
    nap(0.4);
    answer('ok') unless $FIXED;
    sync_file('value');
    answer('ok') if $FIXED;
}
