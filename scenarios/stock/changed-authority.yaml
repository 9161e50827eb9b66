# An operator changes the authority from the voters to the store, and restarts the followers first. About then the leader
# stands still, and as soon as members notice that they differ, Redis forgets it. In the end all have the same authority.
version: 2
name: stock-changed-authority
description: what muster fuzz starts from holds without faults
duration: 44s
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
  - {at: 7s, name: leader, as: last}
  - {at: 7s, crash: followers}
  - {at: 7s..8s, restart: all, config: store}
  - {at: 7s..9s, for: 5s, pause: leader}
  - {after: 7s, when: setting_differs, then: 600ms, store: evict, key: leader}
  - {at: 20s, crash: last}
  - {at: 20s, restart: last, config: store}
fuzz: {surroundings: true, often: [crash, pause], length: 500ms..10s, count: 1..8}
eventually: [leader_returns, members_listed]
