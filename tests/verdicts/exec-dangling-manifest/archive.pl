# SPDX-License-Identifier: Apache-2.0
# Bug: the manifest names a segment before that exists.
require './Pair.pm';
$FIXED = 0;

for $segment (load('manifest') + 1 .. 2) {
    sleep 1;
    save("segment-$segment", 'data') if $FIXED;
    save('manifest', $segment);
    save("segment-$segment", 'data') unless $FIXED;
}
idle();
