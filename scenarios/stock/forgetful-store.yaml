# Redis says who leads, and restarts without its data while a new leader stands still. The others may have read its
# epoch or not.
version: 2
name: stock-forgetful-store
description: what muster fuzz starts from holds without faults
duration: 60s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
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
store: {persistence: none}
timeline:
  - {at: 20s, step_down: leader}
  - {after: 20s, when: leader_elected, pause: leader, for: 10s}
  - {after: 20s, when: leader_elected, then: 2ms, store: crash, for: 1s}
fuzz:
  surroundings: true
  often: [pause, slow, partition, link, reset, store_slow, health]
  without: [others]
  count: 1..8
eventually: [leader_returns, members_listed]
