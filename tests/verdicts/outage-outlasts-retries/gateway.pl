# SPDX-License-Identifier: Apache-2.0
# Bug: the gateway stops trying once its backend has been away for too long.
require './Pair.pm';
$FIXED = 0;
$PATIENCE = 300;

serve(sub { 'ok' }) if $ARGV[0] eq 'backend';
$waited = 0;
while ($FIXED || $waited <= $PATIENCE) {
    my $pause = 1 + $waited / 8;
    nap($pause);
    $waited = ask('backend', 'get') ? 0 : $waited + $pause;
}
write_file('closed', '');
idle();
