# A voter does not reach the store for long. Meanwhile the others elect somebody else.
version: 2
name: stock-absent-voter
description: what muster fuzz starts from holds without faults
duration: 60s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    lease_ttl: 6s
    renew_every: 1200ms
    renew_deadline: 4s
    request_timeout: 400ms
    poll_every: 600ms
    heartbeat_every: 1200ms
    vote_ttl: 8s
    health_ttl: 16s
timeline:
  - {at: 10s, for: 20s, partition: [[n3], [store]]}
  - {at: 18s, for: 1s, crash: [n1, n2]}
fuzz: {surroundings: true}
eventually: [leader_returns, members_listed]
