# SPDX-License-Identifier: Apache-2.0
# Tiny programs with one planted bug each. The argument selects one, which dies if its bug occurs.
use strict;
use Socket;

$| = 1;
chdir $ENV{MUSTER_STATE};
my $is_first = $ENV{MUSTER_NODE} eq "n1";

sub nap { select undef, undef, undef, shift }

# n1 sends a heartbeat at this interval and never returns. Other nodes get a function that waits for
# one, up to a timeout.
sub heartbeats {
    my ($period) = @_;
    socket my $socket, AF_INET, SOCK_DGRAM, 0;
    bind $socket, pack_sockaddr_in(7000, INADDR_ANY);
    my $peer = pack_sockaddr_in(7000, inet_aton("n2"));
    while ($is_first) { send $socket, "x", 0, $peer; nap $period }
    return sub {
        vec(my $ready, fileno $socket, 1) = 1;
        return select($ready, undef, undef, shift) && sysread $socket, my $data, 1;
    };
}

my %programs = (
    # Among many writes to a log, one update takes two steps.
    rare => sub {
        die "half done" if -e "a" && !-e "b";
        open my $log, ">", "log";
        for (1 .. 100) { nap 0.2; syswrite $log, "x"; mkdir "a" and mkdir "b" if $_ == 40 }
    },
    # Recovery takes two steps.
    "second-crash" => sub {
        die "half recovered" if -e "a";
        mkdir "a" and rmdir "a" if -e "used";
        mkdir "used";
    },
    # The peer returns in the 150 ms after its timeout, while the failover is under way.
    timeout => sub {
        my $hears = heartbeats 0.2;
        while ($hears->(undef)) {
            1 while $hears->(0.9);
            print "failing over\n";
            die "two primaries" if $hears->(0.15);
        }
    },
    # A task misses exactly one turn.
    periodic => sub {
        my $hears = heartbeats 3;
        while ($hears->(undef)) {
            1 while $hears->(5.5);
            die "expired, but not yet removed" if $hears->(1);
        }
    },
    # An outage outlasts a timeout that no healthy run shows.
    outage => sub {
        my $hears = heartbeats 1;
        1 while $hears->(9);
        die "gave up";
    },
);
$programs{$ARGV[0]}->();
sleep;
