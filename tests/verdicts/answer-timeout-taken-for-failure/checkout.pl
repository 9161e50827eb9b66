# SPDX-License-Identifier: Apache-2.0
# Bug: the client takes every HTTP error for a request that was not executed, and repeats it.
require './Pair.pm';
$FIXED = 0;

serve(sub { die "charged twice\n" if $seen{$_[1]}++; "HTTP/1.1 200 OK\r\n\r" }) if @ARGV;
for ($order = int rand 1e9; ; nap(0.3)) {
    my ($status) = ask('payments', "POST /$order HTTP/1.1\r\n\r") =~ / (\d+) /;
    $order++ unless $status >= 400 && !($FIXED && $status == 504);
}
