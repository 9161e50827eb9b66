# Leaders restore their records, while the fuzzer restarts one member at a time with another authority, lease or role.
version: 2
name: stock-restored-record
description: what muster fuzz starts from holds without faults
duration: 44s
tags: [stock]
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    authority: voters
    lease_ttl: 4s
    heartbeat_every: 800ms
    vote_ttl: 4800ms
  configs:
    store: {authority: store}
    witness: {witness: true}
    longer: {lease_ttl: 5s}
fuzz: {surroundings: true, often: [restart, store_evict, partition], length: 500ms..10s, count: 1..8}
eventually: [leader_returns, members_listed]
