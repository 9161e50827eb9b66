# Common part of scenarios about the lease: three nodes on a quiet network, default timing, and the
# three properties that make a lease a lease. Never run by itself.
version: 2
seeds: 1..20
cluster: {process: muster, nodes: 3}
network: {latency: 1ms..5ms}
always: [one_leader_per_epoch, one_valid_lease, lease_has_majority]
