# SPDX-License-Identifier: Apache-2.0
# Bug: each item's file is synced before splice fills it, so a power failure leaves it empty.
require './Pair.pm';
$FIXED = 0;

pipe OUT, IN;
while (next_operation()) {
    if ($f eq 'read') { answer('ok', list(grep /^\d+$/, map load($_), glob 'item-*')); next }
    open FILE, '>new';
    sync_file('new');
    syswrite IN, $value;
    syscall(275, fileno OUT, 0, fileno FILE, 0, 99, 0) > 0 or die "splice: $!";
    sync_file('new') if $FIXED;
    rename 'new', "item-$value";
    sync_file('.');
    answer('ok');
}
