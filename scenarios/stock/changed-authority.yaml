# An operator changes who says who leads, from the voters to the store, by a rolling restart. As soon as members notice
# that they differ, the leader stands still and Redis forgets it. In the end all have the same authority.
version: 1
name: stock-changed-authority
defends: what muster fuzz starts from holds without faults
duration: 60s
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
  - {at: 12s, crash: n3}
  - {at: 12s, restart: n3, config: store}
  - {after: 12s, when: setting_differs, for: 5s, pause: leader}
  - {after: 12s, when: setting_differs, then: 600ms, store: evict, key: leader}
  - {at: 30s, crash: [n1, n2]}
  - {at: 30s, restart: [n1, n2], config: store}
fuzz: {surroundings: true, from: 11s, often: [crash, pause], length: 500ms..10s, count: 1..8}
eventually: [leader_returns, members_listed]
