
version: 2
name: overtaken-behind-a-partition
description: a connection delivers in order, also what a partition has held up
seeds: 20..31
duration: 30s
cluster:
  nodes: 3
  config: {lease_ttl: 10s, renew_every: 2s, renew_deadline: 6667ms, request_timeout: 666ms, poll_every: 1s, heartbeat_every: 2s,
           vote_ttl: 12s, work_items: 16, work_timeout: 4s}
network: {latency: 5ms..15ms}
targets: {things: {runs: default, takes: 300ms}}
timeline:
  - {at: 12s, switchover: n3, optional: true}
  - {at: 20.5s, work: {id: w1, action: cache_purge, idempotent: false}, on: n1}
  - {after: 20s, when: work_granted, then: 1ms, store: dump, optional: true}
  - {after: 20s, when: work_granted, then: 30000us, for: 6000us, partition: [[n1], [store]], optional: true}
  - {after: 20s, when: target_started, then: 2ms, for: 5s, pause: n1, optional: true}
  - {after: 20s, when: target_started, then: 5ms, store: restore, optional: true}
  - {after: 20s, when: target_started, then: 10ms, stop: n2, optional: true}
