# SPDX-License-Identifier: Apache-2.0
# Bug: a failed probe leaves the circuit breaker half open, so it admits no write again.
require './Pair.pm';
$FIXED = 0;
$SKIPPED_WHILE_OPEN = 2;

exit(ask('gateway', "add $ARGV[1]") ne 'ok') if $ARGV[0] eq 'write';
if ($ARGV[0] eq 'read') {
    my $reply = ask('gateway', 'list');
    print "$reply\n";
    exit($reply !~ /^ok/);
}
if ($ARGV[0] eq 'db') {
    $items = load('items');
    serve(sub {
        return "ok $items" if $_[0] eq 'list';
        save('items', $items .= " $_[1]");
        return 'ok';
    });
}

$breaker = 'closed';
serve(sub {
    return ask('db', 'list') // 'timeout' if $_[0] eq 'list';
    return 'a probe is in flight' if $breaker eq 'half open';
    if ($breaker eq 'open') {
        return 'circuit open' if $skipped++ < $SKIPPED_WHILE_OPEN;
        $breaker = 'half open';
    }
    my $reply = ask('db', "@_");
    if (defined $reply) {
        $breaker = 'closed';
    } elsif ($breaker eq 'closed' || $FIXED) {
        ($breaker, $skipped) = ('open', 0);
    }
    return $reply // 'timeout';
});
