# Members of version 0.1.0 are upgraded, get a longer lease_ttl with that or later, and go back.
version: 1
name: stock-upgrade
defends: what muster fuzz starts from holds without faults
duration: 44s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    release: 0.1.0
    lease_ttl: 4s
    renew_every: 800ms
    renew_deadline: 2600ms
    request_timeout: 250ms
    poll_every: 400ms
    heartbeat_every: 800ms
    vote_ttl: 4800ms
    health_ttl: 9600ms
  configs:
    newer: {release: this, old_lease_ttl: 4s}
    longer: {release: this, lease_ttl: 8s, renew_deadline: 5s, old_lease_ttl: 4s}
fuzz:
  surroundings: true
  until: 24s
  faults: [crash, stop, partition, store_flushall]
  often: [restart, switchover, pause, store_evict, clock_store]
  length: 1ms..10s
  count: 1..3
eventually: [leader_returns, members_listed, leadership_stable]
