# SPDX-License-Identifier: Apache-2.0
# Bug: the broker does not recognize an enqueue that is retried because its reply was lost.
require './Pair.pm';
$FIXED = 0;

@items = split ' ', load('queue');
serve(sub {
    my ($verb, $item) = @_;
    return list(@items) if $verb eq 'drain';
    return $item if $FIXED && grep { $_ == $item } @items;
    push @items, $item;
    save('queue', "@items");
    return $item;
});
