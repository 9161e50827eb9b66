# SPDX-License-Identifier: Apache-2.0
# Bug: a failed permission lookup is cached without an expiry, so that key cannot be written again.
require './Pair.pm';
$FIXED = 0;
$USES_PER_LOOKUP = 2;

if ($ARGV[0] eq 'client') {
    answer(split ' ', ask('app', "$f $key $value") // 'info') while next_operation();
    exit;
}
serve(sub { 'allowed' }) if $ARGV[0] eq 'auth';

sub may_write {
    my ($key) = @_;
    $cache{$key} //= ask('auth', $key) // 'error';
    my $is_allowed = $cache{$key} eq 'allowed';
    delete $cache{$key} if $is_allowed ? ++$uses{$key} % $USES_PER_LOOKUP == 0 : $FIXED;
    return $is_allowed;
}

%values = split ' ', load('values');
serve(sub {
    my ($f, $key, $value) = @_;
    return 'ok ' . ($values{$key} // 'null') if $f eq 'read';
    return 'fail' unless may_write($key);
    $values{$key} = $value;
    save('values', join ' ', %values);
    return 'ok';
});
