# SPDX-License-Identifier: Apache-2.0
# Bug: after a crash the store refuses every request, although its data is intact.
require './Pair.pm';
$FIXED = 0;

$is_dirty = -e 'dirty';
$SIG{TERM} = sub { unlink 'dirty'; exit };
save('dirty', '');
@items = split ' ', load('items');
while (next_operation()) {
    if ($is_dirty && !$FIXED) { answer('fail'); next }
    if ($f eq 'read') { answer('ok', list(@items)); next }
    push @items, $value;
    save('items', "@items");
    answer('ok');
}
