# n3 renews as a candidate, and the store holds that up for 4 s. n3 is elected, decides and dies; n2 is started again,
# sees the renewal arrive, and applies the decision. `decided_with_quorum` counted only what had been sent after the
# election as a renewal.
version: 2
name: renewed-as-a-candidate
description: a record that is renewed late is renewed, also when it was a bid then
seeds: 1..4
duration: 60s
cluster:
  nodes: 3
  config: {lease_ttl: 10s, renew_every: 2s, renew_deadline: 6667ms, request_timeout: 667ms, poll_every: 1s, heartbeat_every: 2s, poll_interval: 1s}
timeline:
  - {at: 20s, switchover: n1}
  - {at: 27s, for: 5700ms, partition: [[n2], [store]]}
  - {at: 31.5s, crash: n1}
  - {at: 38.8s, store: evict, key: leader}
  - {after: 35s, when: acquired, of: n3, then: 1985ms, for: 20ms, store: slow, latency: 4s}
  - {after: 35s, when: consensus, of: n3, then: 10ms, crash: n3}
  - {after: 35s, when: consensus, of: n3, then: 20ms, for: 200ms, crash: n2}
