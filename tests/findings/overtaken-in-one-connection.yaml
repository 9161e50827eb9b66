
version: 2
name: overtaken-in-one-connection
description: a store executes the commands of one connection in their order
seeds: 1..15
duration: 50s
cluster:
  nodes: 3
  config: {lease_ttl: 10s, renew_every: 2s, renew_deadline: 6667ms, request_timeout: 666ms, poll_every: 1s, heartbeat_every: 2s,
           vote_ttl: 12s, work_items: 16, work_timeout: 4s}
network: {latency: 5ms..15ms}
targets: {things: {runs: default, takes: 300ms}}
timeline:
  - {at: 12s, switchover: n3, optional: true}
  - {at: 20.5s, work: {id: w1, action: cache_purge, idempotent: false}, on: n1}
  - {after: 20s, when: work_granted, then: 24000us, for: 6000us, store: slow, latency: 300ms, optional: true}
  - {after: 20s, when: work_granted, then: 100ms, store: dump, optional: true}
  - {after: 20s, when: target_started, then: 2ms, for: 5s, pause: n1, optional: true}
  - {after: 20s, when: target_started, then: 5ms, store: restore, optional: true}
  - {after: 20s, when: target_started, then: 10ms, stop: n2, optional: true}
