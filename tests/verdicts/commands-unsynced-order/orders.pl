# SPDX-License-Identifier: Apache-2.0
# The server acknowledges an order before it is durable. `order` is the load, and `audit` the check.
require './Pair.pm';
$FIXED = 0;

if ($ARGV[0] eq 'order') {
    my $order = int rand 1e9;
    defined ask('shop', $order) or exit 1;
    write_file("order-$order", '');
} elsif ($ARGV[0] eq 'audit') {
    my $stored = ask('shop', 'list') // die "error: no answer\n";
    opendir my $notes, '.';
    $stored =~ /\b$_\b/ or die "error: order $_ was lost\n" for map /^order-(\d+)/, readdir $notes;
} else {
    my $orders = load('orders');
    serve(sub {
        return $orders if $_[0] eq 'list';
        ($FIXED ? \&save : \&write_file)->('orders', $orders .= " $_[0]");
        return 'ok';
    });
}
