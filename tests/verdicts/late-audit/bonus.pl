# SPDX-License-Identifier: Apache-2.0
# Bug: each start pays the bonus again. The node looks healthy until an audit at the end of the run.
require './Pair.pm';
$FIXED = 0;

($due, $paid) = split ' ', load('account');
$due ||= time + 57;
save('account', "$due " . ++$paid) unless $FIXED && $paid;
while (1) {
    print "serving\n";
    sleep 2;
    die "the audit finds an extra bonus\n" if time >= $due && $paid > 1;
}
