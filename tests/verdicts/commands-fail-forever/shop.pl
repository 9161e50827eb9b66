# SPDX-License-Identifier: Apache-2.0
# A lock file outlives a crash, and the restarted server answers 500 forever. `order` is the load.
require './Pair.pm';
$FIXED = 0;

exit(ask('shop', 'order') ne '200') if $ARGV[0] eq 'order';
my $is_locked = !$FIXED && -e 'lock';
write_file('lock', '');
sync_file('.');
serve(sub { $is_locked ? 500 : 200 });
