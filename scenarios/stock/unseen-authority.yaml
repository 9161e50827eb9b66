# One follower gets `authority: store` while the others are paused and Redis forgets the leader. It then crashes,
# and Redis loses everything. In the end all have the same authority.
version: 2
name: stock-unseen-authority
description: what muster fuzz starts from holds without faults
duration: 50s
tags: [stock]
lenient: true
cluster:
  process: muster
  nodes: ${NODES:3}
  config:
    authority: voters
    lease_ttl: 4s
    renew_every: 800ms
    renew_deadline: 2600ms
    request_timeout: 250ms
    poll_every: 400ms
    heartbeat_every: 800ms
    vote_ttl: 4800ms
    health_ttl: 9600ms
  configs:
    store: {authority: store}
timeline:
  - {at: 7s, stop: follower, as: first}
  - {at: 8s, for: 9s, pause: all}
  - {at: 8s..10s, restart: first, config: store}
  - {at: 8s..12s, store: evict, key: leader}
  - {at: 14s..17s, crash: first}
  - {at: 16s..17s, store: flushall}
  - {at: 26s, crash: all}
  - {at: 26s, restart: all, config: store}
fuzz: {surroundings: true, often: [crash, pause], length: 500ms..10s, count: 1..8}
eventually: [leader_returns, members_listed]
