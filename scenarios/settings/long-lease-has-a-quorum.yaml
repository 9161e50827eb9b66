# With a lease of three minutes the leader still polls often enough for the votes of the others to be fresh.
version: 2
name: long-lease-has-a-quorum
description: R8, a long lease_ttl does not cost the quorum
tags: [settings]
seeds: 1..10
duration: 10m
cluster: {process: muster, nodes: 3, config: {lease_ttl: 3m}}
always: [votes_heard]
