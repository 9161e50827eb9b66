# SPDX-License-Identifier: Apache-2.0
# Bug: a lost request leaves a gap in its stream's sequence numbers, and the producer ignores the
# number that the log expects. The other three streams still work.
require './Pair.pm';
$FIXED = 0;
$STREAMS = 4;

if ($ARGV[0] eq 'log') {
    @items = split ' ', load('items');
    serve(sub {
        my ($f, $item, $number) = @_;
        return 'ok ' . list(@items) if $f eq 'read';
        my $expected = grep { $_ % $STREAMS == $item % $STREAMS } @items;
        return "fail $expected" if $number ne $expected;
        push @items, $item;
        save('items', "@items");
        return 'ok';
    });
}

while (next_operation()) {
    if ($f eq 'read') {
        answer(split ' ', ask('log', 'read') // 'fail');
        next;
    }
    my $stream = $value % $STREAMS;
    my ($type, $expected) = split ' ', ask('log', "add $value " . $next[$stream]++) // 'info';
    # After its own start, the producer has to learn each stream's position.
    $next[$stream] = $expected if $type eq 'fail' && ($FIXED || !$is_known[$stream]);
    $is_known[$stream] ||= $type ne 'info';
    answer($type);
}
