# The store's clock is set back, so it keeps n1's record for 1000 s longer. n1 reads the store once more, and is killed
# before it renews. n3 is back when everybody has been silent for a lease_ttl, and finds record and decision.
# `decided_with_quorum` had forgotten the step with that reading.
version: 2
name: record-kept-past-a-poll
description: a record is gone when its time is over by the store's own clock, whatever else its leader has sent
seeds: 1..3
duration: 50s
cluster:
  nodes: 3
  config: {lease_ttl: 10s, renew_every: 2s, renew_deadline: 6667ms, request_timeout: 667ms, poll_every: 1s, heartbeat_every: 2s, poll_interval: 1s}
timeline:
  - {at: 20s, switchover: n1}
  - {at: 28s, for: 17s, partition: [[n3], [store]]}
  - {at: 28s, health: {n1: {circuit_breaker: OPEN}}}
  - {at: 28s, health: {n2: {circuit_breaker: OPEN}}}
  - {at: 33s, clock: store, step: -1000s}
  - {at: 33s, pause: n2}
  - {at: 33.5s, crash: n1}
