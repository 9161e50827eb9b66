# Redis is the authority, and loses everything while n1 restarts and the others are paused. Only its disk
# can then tell it that the cluster is not new, and that fails, perhaps even before the first start.
version: 2
name: stock-emptied-store
description: what muster fuzz starts from holds without faults
duration: 60s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  start: 1s..3s
  config:
    authority: store
    lease_ttl: 6s
    renew_every: 1200ms
    renew_deadline: 4s
    request_timeout: 400ms
    poll_every: 600ms
    heartbeat_every: 1200ms
    vote_ttl: 8s
    health_ttl: 16s
    poll_interval: 2s
timeline:
  - {at: 0s..18s, disk: error, of: n1}
  - {at: 18s, for: 600ms, crash: n1}
  - {at: 18s, for: 10s, pause: all}
  - {at: 18s, store: flushall}
  - {at: 18s..32s, disk: good, of: n1}
fuzz:
  surroundings: true
  often: [pause, store_flushall]
  from: 0s
  length: 500ms..10s
  count: 1..8
eventually: [leader_returns, members_listed]
