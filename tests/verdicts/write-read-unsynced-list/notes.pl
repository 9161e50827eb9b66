# SPDX-License-Identifier: Apache-2.0
# The server acknowledges a note before it is durable. Its list has each id twice.
require './Pair.pm';
$FIXED = 0;

if (shift) {
    print ask('app', "@ARGV") // exit 1;
    exit;
}
my $notes = load('notes');
serve(sub {
    return $notes if $_[0] eq 'list';
    ($FIXED ? \&save : \&write_file)->('notes', $notes .= "<a href=/$_[1]>$_[1]</a>");
    return 'ok';
});
