# SPDX-License-Identifier: Apache-2.0
# Bug: requests that queue up for a hung backend keep their slots, until none is left.
require './Pair.pm';
$FIXED = 0;
$LONG_QUEUE = 8;

exit(ask('pool', 'work') ne 'ok') if $ARGV[0] eq 'request';
serve(sub { 'ok' }) if $ARGV[0] eq 'backend';
serve(sub {
    if (time <= $retry_at && time >= $retry_at - 1) {
        die "no slot is left\n" if !$FIXED && ++$queued >= $LONG_QUEUE;
        return 'timeout';
    }
    $queued = 0;
    ask('backend', 'work') // do { $retry_at = time + 1; 'timeout' };
});
