# SPDX-License-Identifier: Apache-2.0
# Each append is durable by itself, so a crash can leave half of a transaction.
require './Pair.pm';
$FIXED = 0;

my $log = load('log');
while (my $line = <STDIN>) {
    my @steps;
    ($id) = $line =~ /"id":(\d+)/;
    for my $step ($line =~ /\["\w+",\d+,\w+\]/g) {
        my ($key, $item) = $step =~ /\d+/g;
        $log .= " $key=$item" if $item;
        save('log', $log) if $item && !$FIXED;
        push @steps, $item ? $step : list('"r"', $key, list($log =~ / $key=(\d+)/g));
    }
    save('log', $log) if $FIXED && $line =~ /append/;
    answer('ok', list(@steps));
}
