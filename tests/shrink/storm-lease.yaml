# Noise for `muster shrink`: seven nodes and everything that can happen to a lease, so that the one
# or two things that a bug needs have to be found among them. Passes without a bug.
version: 2
name: storm-lease
description: nothing; what fails here is to be shrunk
tags: [shrink]
seeds: 1..20
duration: 420s
cluster: {nodes: 7, config: {lease_ttl: 15s, max_clock_drift_ppm: 2000, poll_interval: 7s, heartbeat_every: 4s}}
network:
  latency: 1ms..20ms
  tail: {share: 2%, max: 250ms}
  datagram: {loss: 1%, duplicate: 1%, reorder: 3%}
  links: {n1-store: {latency: 40ms}, n6-store: {latency: 5ms..60ms}}
clocks: {n1: {drift: +2000ppm, offset: 3h}, n2: {drift: -2000ppm}, n3: {drift: +1300ppm}, n5: {drift: -1700ppm, wall_offset: +2h}}
store: {replicas: 1, lag: 3s, persistence: everysec}
disk: {sync: 2ms..40ms}
health:
  n4: [{at: 50s, failures_1h: 12}, {at: 90s, circuit_breaker: OPEN}, {at: 150s, healthy: true}]
  n6: [{at: 120s, failed_components: 2}, {at: 200s, healthy: true}]
targets: {safety: {runs: safe_mode, takes: 3s}, breaker: {runs: circuit_restart, takes: 800ms}}
timeline:
  - {at: 31300ms, clock: n4, which: wall, step: +1h}
  - {at: 37s, for: 23s, crash: leader}
  - {at: 44s, for: 6s, partition: [[n6], [n7, store]]}
  - {at: 71s, for: 25s, pause: leader}
  - {at: 83s, store: flushall}
  - {at: 101s, for: 4s, slow: n3, by: 300ms}
  - {at: 118s, store: evict, key: 'muster:{muster}:leader'}
  - {at: 120500ms, for: 22s, pause: leader, optional: true}
  - {at: 131s, disk: slow, of: n5, latency: 400ms}
  - {at: 150s, disk: good, of: n5}
  - {at: 152s, for: 12s, partition: [[leader], [followers, store]]}
  - {at: 171s, for: 5s, crash: all, disk: torn}
  - {at: 172s, store: flushall}
  - {at: 205s, stop: leader, as: stopped}
  - {at: 221s, restart: stopped}
  - {at: 230s, for: 4s, store: answer, error: READONLY}
  - {at: 240s, for: 20s, partition: [[n1, n2, n3], [n4, n5, n6, n7, store]]}
  - {at: 264s, for: 3s, crash: n7, disk: torn}
  - {when: leader_elected, after: 270s, then: 2s, for: 18s, pause: leader, optional: true}
  - {at: 275s, store: failover}
  - {at: 290s, store: rejoin}
  - {at: 300s, store: lose_reply, of: leader, optional: true}
  - {at: 310s, for: 2500ms, partition: [[store], [leader]], one_way: true, optional: true}
  - {at: 313s, for: 25s, pause: leader, optional: true}
  - {at: 345s, reset: all}
  - {at: 350s, for: 9s, crash: [n2, n3, n4]}
eventually: [leader_returns]
