# The store's clock is set back by half an hour, so it keeps the leader's record for as much longer, and n2 finds it, and its decision, after a
# long pause. `decided_with_quorum` counted a lease from the moment of the step. Found by muster fuzz.
version: 2
name: record-kept-by-a-clock-set-back
description: a record is gone when its time is over by the store's own clock
seeds: 1..20
duration: 40s
cluster:
  nodes: 3
  config: {lease_ttl: 9s, renew_every: 1800ms, renew_deadline: 6s, poll_every: 900ms, heartbeat_every: 3s}
timeline:
  - {at: 10s, for: 17s, pause: any}
  - {at: 15s, pause: n1, optional: true}
  - {at: 19s, clock: store, step: -1946s}
  - {at: 22s, for: 6s, store: crash}
