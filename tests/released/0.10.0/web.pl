# SPDX-License-Identifier: Apache-2.0
# POST /items appends a line, POST /KEY replaces a value, and GET returns either. Nothing is synced.
use strict;
use IO::Socket::INET;

my $is_durable = 0;
$SIG{PIPE} = 'IGNORE';
my $server = IO::Socket::INET->new(LocalPort => 80, Listen => 64, ReuseAddr => 1) or die $!;
open my $log, '+>>', '/log' or die $!;
$log->autoflush;
system 'sync';
my %values;

sub apply {
    my ($key, $value) = @_;
    $values{$key} = ($key eq 'items' ? $values{$key} : '') . "$value\n";
}

seek $log, 0, 0;
/^(\w+) (\w+)\n/ and apply($1, $2) while <$log>;
while (my $client = $server->accept) {
    my $head = do { local $/ = "\r\n\r\n"; <$client> };
    my ($method, $key) = $head =~ m{^(\w+) /(\w+)} or next;
    if ($method eq 'POST') {
        my ($length) = $head =~ /content-length: (\d+)/i;
        read($client, my $value, $length) == $length or next;
        print $log "\n$key $value\n";
        $log->sync if $is_durable;
        apply($key, $value);
    }
    print $client "HTTP/1.0 200 OK\r\n\r\n$values{$key}";
}
