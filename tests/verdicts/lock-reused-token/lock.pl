# SPDX-License-Identifier: Apache-2.0
# Bug: the fencing token is not synced, so it is handed out again after a power failure.
require './Pair.pm';
$FIXED = 0;

$token = load('token');
while (next_operation()) {
    if ($f eq 'acquire' && !$owner) {
        $owner = $value;
        $FIXED ? save('token', ++$token) : write_file('token', ++$token);
        answer('ok', $token);
    } elsif ($f eq 'release' && $owner eq $value) {
        undef $owner;
        answer('ok');
    } else {
        answer('fail');
    }
}
