# SPDX-License-Identifier: Apache-2.0
# Bug: a dequeue is saved only with the next enqueue, so a restart delivers the item again.
require './Pair.pm';
$FIXED = 0;

@items = split ' ', load('queue');
while (next_operation()) {
    if ($f eq 'drain') { answer('ok', list(@items)); next }
    if ($f eq 'enqueue') { push @items, $value } else { $value = shift @items // 'null' }
    save('queue', "@items") if $f eq 'enqueue' || $FIXED;
    answer('ok');
}
