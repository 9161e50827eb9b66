# SPDX-License-Identifier: Apache-2.0
# Bug: the index is rewritten in place. The program logs the damage, and carries on.
require './Pair.pm';
$FIXED = 0;

print "error: the index is corrupt\n" if -e 'index' && load('index') ne 'complete';
print "ready\n";
while (1) {
    if (!$FIXED) { write_file('index', 'comp'); sync_file($_) for 'index', '.' }
    nap(0.8);
    save('index', 'complete');
    nap(0.8);
}
