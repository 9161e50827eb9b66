# SPDX-License-Identifier: Apache-2.0
# Bug: the replay of the log never advances. The fixed store is slow but correct: its replay takes
# twice the scenario's duration.
require './Pair.pm';
$FIXED = 0;

@items = split ' ', load('items');
for ($percent = 0; @items && $percent < 100; $percent += $FIXED ? 25 : 0) {
    print "replaying: $percent%\n";
    sleep 5;
}
print "ready\n";
while (next_operation()) {
    if ($f eq 'read') { answer('ok', list(@items)); next }
    push @items, $value;
    save('items', "@items");
    answer('ok');
}
