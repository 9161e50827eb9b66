# n2 is slow and hears that it is elected when the store has crashed and is back as it was a second ago, with the record
# of n1, which is dead. n3 was cut off, sees that n1 has renewed, and applies n1's decision. `decided_with_quorum` took
# n2's epoch for one that was won in the store as it is now.
version: 2
name: won-before-the-store-went-back
description: of a store that goes back to its past only what was won there since then counts, by when its winner read that
seeds: 1..3
duration: 45s
cluster:
  nodes: 3
  config: {lease_ttl: 10s, renew_every: 2s, renew_deadline: 6667ms, request_timeout: 667ms, poll_every: 1s, heartbeat_every: 2s, poll_interval: 1s}
store: {persistence: everysec}
timeline:
  - {at: 20s, switchover: n1}
  - {at: 30s, for: 5s, partition: [[n3], [store]]}
  - {at: 30s, health: {n1: {circuit_breaker: OPEN}}}
  - {at: 30s, health: {n2: {circuit_breaker: OPEN}}}
  - {at: 34s, for: 4s, slow: n2, by: 100ms}
  - {at: 34.02s, switchover: n2}
  - {after: 34s, when: promised, of: n1, then: 120ms, crash: n1}
  - {after: 34s, when: promised, of: n1, then: 120ms, for: 20ms, store: crash}
