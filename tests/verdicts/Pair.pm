# SPDX-License-Identifier: Apache-2.0
# Correct building blocks for the programs. Files are in the node's state directory.

# Only the compiled parts of IO and Socket are loaded: the rest would dominate the cost of a run.
require XSLoader;
XSLoader::load('IO');

$| = 1;
$SIG{PIPE} = 'IGNORE';
chdir $ENV{MUSTER_STATE} or die "state directory: $!\n";

sub nap { select undef, undef, undef, shift }
sub idle { sleep while 1 }

# ---- files ----

sub read_file { open my $file, '<', shift or return ''; local $/; return <$file> // '' }
sub write_file { open my $file, '>', shift or die "$!\n"; syswrite $file, shift }
sub sync_file { open my $file, '<', shift or return; IO::Handle::sync($file) or die "$!\n" }

# Atomic and durable.
sub save {
    my ($name, $text) = @_;
    write_file("$name.new", $text);
    sync_file("$name.new");
    rename "$name.new", $name;
    sync_file('.');
}

# A killed predecessor may have left data that is not durable yet.
sub load {
    my ($name) = @_;
    if (-e $name) { sync_file($_) for $name, '.' }
    return read_file($name);
}

# ---- workloads ----

# Sets $f, $key and $value, which stays JSON.
sub next_operation {
    my $line = <STDIN> // return 0;
    ($id, $f, $key, $value) = map { $line =~ /"$_":\s*("[^"]*"|\w+)/ ? $1 : '' } qw(id f key value);
    tr/"//d for $f, $key;
    return 1;
}

sub answer { printf qq({"id":$id,"type":"%s","value":%s}\n), $_[0], $_[1] // $value }
sub list { '[' . join(',', @_) . ']' }

# ---- TCP: one request and one reply per connection, a line each ----

sub new_socket {
    XSLoader::load('Socket') unless $has_sockets++;
    socket my $socket, Socket::AF_INET(), Socket::SOCK_STREAM(), 0 or die "$!\n";
    setsockopt $socket, Socket::SOL_SOCKET(), Socket::SO_REUSEADDR(), 1;
    return $socket;
}

# The line that a function returns within a second, or undef.
sub line_in_time {
    local $SIG{ALRM} = sub { die "timeout\n" };
    my $line = eval { alarm 1; my $result = $_[0]->(); alarm 0; $result };
    return chomp $line ? $line : undef;
}

# The handler gets the words of a request.
sub serve {
    my ($handler) = @_;
    my $listener = new_socket();
    bind $listener, Socket::pack_sockaddr_in(7000, Socket::INADDR_ANY()) or die "$!\n";
    listen $listener, 64;
    print "ready\n";
    while (1) {
        accept my $peer, $listener or next;
        my $request = line_in_time(sub { <$peer> }) // next;
        syswrite $peer, $handler->(split ' ', $request) . "\n";
    }
}

# The reply, or undef if the outcome is unknown.
sub ask {
    my ($host, $request) = @_;
    my $peer = new_socket();
    my $address = $addresses{$host} ||= Socket::inet_aton($host) // return undef;
    my $reply = line_in_time(sub {
        connect $peer, Socket::pack_sockaddr_in(7000, $address) or return;
        syswrite $peer, "$request\n";
        <$peer>;
    });
    delete $addresses{$host} unless defined $reply;
    return $reply;
}

1;
