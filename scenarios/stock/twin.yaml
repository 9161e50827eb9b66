# A member stands still, and somebody starts it a second time. Each reads as often as it writes, so that one of the
# two may read nothing but its own record.
version: 2
name: stock-twin
description: what muster fuzz starts from holds without faults
duration: 18s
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
    heartbeat_every: 600ms
    vote_ttl: 8s
    health_ttl: 16s
timeline:
  - {at: 8s, for: 3s, pause: follower, as: away}
  - {at: 8s..9300ms, twin: away}
fuzz: {surroundings: true, from: 7s, until: 12s, length: 1ms..4s, count: 1..3}
eventually: [twins_part]
assumptions: {unique_ids: false}
