# SPDX-License-Identifier: Apache-2.0
# Prints this node's part of "NODE LINE; all LINE; …", a line every 10 ms. A line gets the prefix
# `raft`, unless it begins with `!`.
$| = 1;
print "ready\n";
for (split /;/, $ARGV[0]) {
    select undef, undef, undef, 0.01;
    my ($who, $line) = /^\s*(\S+) (.*?)\s*$/s or next;
    print $line =~ s/^!// ? "$line\n" : "raft $line\n" if $who eq "all" || $who eq $ENV{MUSTER_NODE};
}
sleep;
