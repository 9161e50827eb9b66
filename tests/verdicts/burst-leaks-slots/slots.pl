# SPDX-License-Identifier: Apache-2.0
# Bug: a request that has waited in a long queue for a hung backend never returns its slot.
require './Pair.pm';
$FIXED = 0;
$LONG_QUEUE = 8;

exit(ask('pool', 'work') ne 'ok') if $ARGV[0] eq 'request';
serve(sub { 'ok' }) if $ARGV[0] eq 'backend';
serve(sub {
    return 'full' if $has_leaked;
    if (time <= $retry_at && time >= $retry_at - 1) {
        $has_leaked = !$FIXED && ++$queued >= $LONG_QUEUE;
        return 'timeout';
    }
    $queued = 0;
    ask('backend', 'work') // do { $retry_at = time + 1; 'timeout' };
});
