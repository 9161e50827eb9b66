# Two crashes overlap, and the store starts once, when the longer one ends. The simulated store was
# started at both ends, and lost the successor's name. Found by muster fuzz.
version: 2
name: store-that-is-back-stays
description: a store that is back is not restarted by the end of another crash
seeds: 1..5
duration: 20s
cluster:
  nodes: 3
  config:
    lease_ttl: 6000ms
    renew_every: 1200ms
    renew_deadline: 4000ms
    poll_every: 600ms
    heartbeat_every: 2s
store: {persistence: everysec}
timeline:
  - {at: 11.3s, for: 100ms, store: crash}
  - {at: 11.3s, for: 1ms, store: crash}
  - {at: 11.3s, switchover: n1}
