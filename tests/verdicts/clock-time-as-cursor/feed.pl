# SPDX-License-Identifier: Apache-2.0
# Bug: rows are numbered by the time of day, which can step back.
require './Pair.pm';
$FIXED = 0;

for ($cursor = 0; ; nap(0.5)) {
    my $row = $FIXED ? $cursor + 1 : time;
    die "a row is older than the cursor\n" if $row < $cursor;
    $cursor = $row;
}
