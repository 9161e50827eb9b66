# SPDX-License-Identifier: Apache-2.0
# Bug: a connection that has timed out goes back into the pool, and fails each request that gets it.
require './Pair.pm';
$FIXED = 0;
$POOL_SIZE = 8;

exit(ask('api', 'get') ne 'ok') if $ARGV[0] eq 'request';
serve(sub { 'ok' }) if $ARGV[0] eq 'db';
serve(sub {
    my $connection = $requests++ % $POOL_SIZE;
    return 'broken pipe' if $is_dead[$connection];
    my $reply = ask('db', 'select');
    $is_dead[$connection] = !$FIXED && !defined $reply;
    return $reply // 'timeout';
});
