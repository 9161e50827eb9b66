# SPDX-License-Identifier: Apache-2.0
# Bug: a scan that times out does not return its permit. Without permits, nothing can be enqueued.
require './Pair.pm';
$FIXED = 0;

if ($ARGV[0] eq 'client') {
    while (next_operation()) {
        # The broker repeats its reply to a drain with the same number, so a retry loses nothing.
        my $reply = $f eq 'drain' ? ask('broker', 'drain ' . ($drains + 0)) // 'fail'
                                  : ask('broker', "$f $value") // 'info';
        $drains++ if $f eq 'drain' && $reply ne 'fail';
        answer(split ' ', $reply);
    }
    exit;
}
serve(sub { 'clean' }) if $ARGV[0] eq 'scanner';

$permits = 2;
@items = split ' ', load('items');
serve(sub {
    my ($f, $value) = @_;
    my $reply = 'ok';
    if ($f eq 'enqueue') {
        return 'fail' unless $permits;
        $permits--;
        my $is_clean = ask('scanner', $value);
        $permits++ if $is_clean || $FIXED;
        return 'fail' unless $is_clean;
        push @items, $value;
    } else {
        $reply .= ' ' . ($f eq 'drain' ? $drained[$value] //= list(splice @items)
                                       : shift(@items) // 'null');
    }
    save('items', "@items");
    return $reply;
});
