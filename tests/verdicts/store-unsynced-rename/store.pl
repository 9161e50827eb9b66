# SPDX-License-Identifier: Apache-2.0
# Bug: the directory is not synced after the rename, so a power failure brings back the old file.
require './Pair.pm';
$FIXED = 0;

@items = split ' ', load('items');
while (next_operation()) {
    if ($f eq 'read') { answer('ok', list(@items)); next }
    push @items, $value;
    write_file('items.new', "@items");
    sync_file('items.new');
    rename 'items.new', 'items';
    sync_file('.') if $FIXED;
    answer('ok');
}
