# A voter loses its disk. Its operator has left the bootstrap flag in, names a floor from memory, and then the right one.
version: 2
name: stock-lost-disk
description: what muster fuzz starts from holds without faults
duration: 42s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    authority: voters
    lease_ttl: 6s
    renew_every: 1200ms
    renew_deadline: 4s
    request_timeout: 400ms
    poll_every: 600ms
    heartbeat_every: 1200ms
    vote_ttl: 8s
    health_ttl: 16s
timeline:
  - {at: 8s, crash: n3, disk: lost}
  - {at: 8500ms, restart: n3, bootstrap: true}
  - {at: 9s, voter_init: n3, floor: 0}
  - {at: 19s, voter_init: n3, floor: 1000}
fuzz: {surroundings: true, until: 32s, often: [crash, pause]}
eventually: [leader_returns, members_listed]
assumptions: {durable_voters: false}
