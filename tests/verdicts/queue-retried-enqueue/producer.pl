# SPDX-License-Identifier: Apache-2.0
require './Pair.pm';

while (next_operation()) {
    my $reply = ask('broker', "$f $value") // do { nap(0.5); ask('broker', "$f $value") };
    answer(defined $reply ? 'ok' : 'info', $reply);
}
