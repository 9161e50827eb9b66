# n2 wins an epoch in instance 1, which then follows instance 2, which has never heard of that, and is promoted again.
# There n1's record of before stands, and n3, which was cut off, applies n1's decision. `decided_with_quorum` still held
# against it what had once been won in instance 1.
version: 2
name: won-where-it-was-forgotten
description: of a store that goes back to its past only what was won there since then counts, also after a failover
seeds: 1..4
duration: 45s
cluster:
  nodes: 3
  config: {lease_ttl: 10s, renew_every: 2s, renew_deadline: 6667ms, request_timeout: 667ms, poll_every: 1s, heartbeat_every: 2s, poll_interval: 1s}
store: {replicas: 2, lag: 500ms}
timeline:
  - {at: 10s, for: 1s, store: failover, replica: 1}
  - {at: 20s, switchover: n1}
  - {at: 30s, for: 4300ms, partition: [[n3], [store]]}
  - {at: 30s, health: {n1: {circuit_breaker: OPEN}}}
  - {at: 30s, health: {n2: {circuit_breaker: OPEN}}}
  - {at: 34s, switchover: n2}
  - {when: leader_elected, of: n2, after: 34s, crash: n1}
  - {when: leader_elected, of: n2, after: 34s, then: 10ms, for: 20ms, store: failover, replica: 2}
  - {when: leader_elected, of: n2, after: 34s, then: 50ms, for: 20ms, store: failover, replica: 1}
