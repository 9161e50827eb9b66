# SPDX-License-Identifier: Apache-2.0
# Bug: only a successful refresh schedules the next one, so the credential expires after the fault.
require './Pair.pm';
$FIXED = 0;
$LIFETIME = 6;

exit(ask('api', 'get') ne 'ok') if $ARGV[0] eq 'request';
serve(sub { $LIFETIME }) if $ARGV[0] eq 'issuer';

# Time is counted in requests, one a second, so that a clock jump has no effect.
$refresh_at = 0;
serve(sub {
    $ticks++;
    if (defined $refresh_at && $ticks >= $refresh_at) {
        my $lifetime = ask('issuer', 'refresh');
        $expires_at = $ticks + $lifetime if $lifetime;
        $refresh_at = $lifetime || $FIXED ? $ticks + 2 : undef;
    }
    return $ticks < $expires_at ? 'ok' : 'credential expired';
});
