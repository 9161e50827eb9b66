# SPDX-License-Identifier: Apache-2.0
# Bug: the primary does not send a value again that the mirror has missed. The next write hides that.
require './Pair.pm';
$FIXED = 0;

$role = shift;
exit(!ask('primary', 'add')) if $role eq 'write';
if ($role eq 'compare') {
    my ($own, $copy) = map { ask($_, 0) // die "no reply\n" } qw(primary mirror);
    $own == $copy or die "the mirror differs\n";
    exit;
}
$value = load('value') || 0;
if ($role eq 'primary' && $FIXED && !fork) {
    ask('mirror', ask('primary', 0) // 0) while sleep 3;
}
serve(sub {
    my $new = $_[0] eq 'add' ? $value + 1 : $_[0];
    save('value', $value = $new) if $new > $value;
    ask('mirror', $value) if $_[0] eq 'add';
    $value;
});
