# SPDX-License-Identifier: Apache-2.0
# Bug: half a record at the end of the journal is fatal, at every start.
require './Pair.pm';
$FIXED = 0;

open $journal, '>>', 'journal';
$size = -s $journal;
if ($size % 20) {
    die "half a record\n" unless $FIXED;
    truncate $journal, $size - $size % 20;
}
sleep 1;
syswrite $journal, 'head';
syswrite $journal, 'b' x 16;
sync_file('journal');
idle();
