# SPDX-License-Identifier: Apache-2.0
# The client repeats a write that got no reply, and the server stores it again.
require './Pair.pm';
$FIXED = 0;

if (shift) {
    for (1 .. 4) {
        my $reply = ask('app', "@ARGV");
        print($reply), exit if defined $reply;
        nap(0.5);
    }
    exit 1;
}
my $notes = load('notes');
serve(sub {
    return $notes if $_[0] eq 'list';
    save('notes', $notes .= "$_[1] ") unless $FIXED && $notes =~ /$_[1]/;
    return 'ok';
});
