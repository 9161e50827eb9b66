# SPDX-License-Identifier: Apache-2.0
# Bug: the gateway stops trying once its backend has been away for too long.
require './Pair.pm';
$FIXED = 0;
$PATIENCE = 300;

exit(ask('gateway', 'get') ne 'ok') if $ARGV[0] eq 'request';
serve(sub { 'ok' }) if $ARGV[0] eq 'backend';
serve(sub {
    return 'closed' if $has_given_up;
    my $reply = ask('backend', 'get');
    $failing_since = $reply ? 0 : $failing_since || time;
    $has_given_up = !$FIXED && $failing_since && time - $failing_since > $PATIENCE;
    $reply // 'error';
});
