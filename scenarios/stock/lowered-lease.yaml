# A member of version 0.1.0 leads two that are upgraded with a shorter lease_ttl. They measure its lease by the clock of Redis,
# which jumps at first.
version: 1
name: stock-lowered-lease
defends: what muster fuzz starts from holds without faults
duration: 58s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    release: 0.1.0
    lease_ttl: 8s
    renew_every: 1200ms
    renew_deadline: 3500ms
    request_timeout: 400ms
    poll_every: 600ms
    heartbeat_every: 1200ms
    vote_ttl: 8s
    health_ttl: 16s
  configs:
    shorter: {release: this, lease_ttl: 4s}
timeline:
  - {at: 10s, switchover: n1, optional: true}
  - {at: 11s, crash: [n2, n3]}
  - {at: 11s, restart: [n2, n3], config: shorter}
  - {at: 11s..12s, every: 700ms, count: 6, clock: store, step: +3s}
fuzz:
  surroundings: true
  until: 34s
  faults: [crash, partition, store_slow]
  often: [pause, store_evict]
  length: 500ms..12s
  count: 1..8
eventually: [leader_returns, members_listed, leadership_stable]
