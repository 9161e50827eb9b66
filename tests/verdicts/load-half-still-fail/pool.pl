# SPDX-License-Identifier: Apache-2.0
# The lock file of one of two workers outlives a crash, so every second request fails forever.
require './Pair.pm';
$FIXED = 0;

exit(ask('pool', 'work') ne '200') if $ARGV[0] eq 'ask';
my $is_locked = !$FIXED && -e 'worker1.lock';
write_file('worker1.lock', '');
sync_file('.');
serve(sub { $requests++ % 2 && $is_locked ? 500 : 200 });
