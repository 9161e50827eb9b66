# A candidate waits for its majority at a store that takes no writes, and looks often. Each look brings four commands:
# the reading, its own record and ledger, which are refused, and the fetch of a newer ledger that others have, which is
# gone from the store. `store_spared` had forgotten the last one.
version: 2
name: ledger-fetched-in-vain
description: what is asked with each reading keeps the pace of the readings
seeds: 1..3
duration: 34s
cluster:
  nodes: 3
  config: {lease_ttl: 6s, renew_every: 1200ms, renew_deadline: 4s, request_timeout: 400ms, poll_every: 300ms, heartbeat_every: 2400ms, vote_ttl: 14400ms, health_ttl: 28800ms, cooldowns: {safe_mode: 1s}}
network: {latency: 100us..500us}
timeline:
  - {at: 8s, trigger: safe_mode, on: leader}
  - {at: 11s, for: 6s, pause: n3}
  - {at: 12s, trigger: safe_mode, on: leader}
  - {at: 14s, crash: n2}
  - {at: 14s, pause: n1}
  - {at: 16.8s, disk: slow, latency: 600ms, on: n3, for: 12s}
  - {after: 16s, when: acquired, then: 1200ms, resume: n1}
  - {at: 16.9s, store: evict, key: ledger}
  - {after: 16s, when: acquired, for: 3s, store: answer, error: READONLY}
