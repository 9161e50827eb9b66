# SPDX-License-Identifier: Apache-2.0
# Bug: a proxy that cannot reach the database answers reads from its cache.
require './Pair.pm';
$FIXED = 0;

while (next_operation()) {
    my $reply = ask('db', "$f $key $value");
    $cache{$key} = $reply if defined $reply;
    $reply //= $cache{$key} if $f eq 'read' && !$FIXED;
    answer(defined $reply ? 'ok' : 'info', $reply);
}
