# SPDX-License-Identifier: Apache-2.0
# A node for the consensus suite that is correct, except that only n1 ever leads.
use Socket; use IO::Handle;
$| = 1;
my ($leads, @log, %value, $input) = $ENV{MUSTER_NODE} eq 'n1';
sub apply { push @log, "@_"; $value{$_[0]} = $_[1]; print 'applied ' . @log . " $_[1]\n" }
open my $file, '+>>', "$ENV{MUSTER_STATE}/log"; seek $file, 0, 0;
apply(split) while <$file>;
socket my $udp, AF_INET, SOCK_DGRAM, 0; bind $udp, sockaddr_in(7000, INADDR_ANY);
my $n1 = sockaddr_in(7000, inet_aton('n1'));
print "ready\n"; print "leader 1\n" if $leads;
while (1) {
    my $ready = ''; vec($ready, $_, 1) = 1 for 0, fileno $udp;
    select $ready, undef, undef, 1;
    if (vec $ready, fileno $udp, 1) {
        my $from = recv $udp, my $text, 99, 0;
        my ($count, @entry) = split ' ', $text;
        if ($leads) { send $udp, "$count $log[$count]", 0, $from if $from && $count < @log }
        elsif (@entry && $count == @log) { apply(@entry) }
        else { next }
    }
    sysread STDIN, $input, 9999, length $input if vec $ready, 0, 1;
    while ($input =~ s/(.*)\n//) {
        my %r = "$1" =~ /"(\w+)": ?"?(\w+)/g;
        if ($leads && $r{f} eq 'write') {
            syswrite $file, "$r{key} $r{value}\n"; $file->sync; apply($r{key}, $r{value});
        }
        printf qq({"id":%d,"type":"%s","value":%s}\n),
            $r{id}, $leads ? 'ok' : 'fail', $value{$r{key}} // 'null';
    }
    send $udp, 0 + @log, 0, $n1 unless $leads;
}
