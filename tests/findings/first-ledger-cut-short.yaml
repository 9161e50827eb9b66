# n2 loses its power while it writes the first ledger that the cluster ever had. That version was never stored, so
# nothing has run, and no limit is full when n2 leads.
version: 2
name: first-ledger-cut-short
description: limit_is_real, a first write that is cut short is no damage
seeds: 20..39
duration: 20s
cluster:
  nodes: 2
  config: {authority: store, lease_ttl: 4000ms, heartbeat_every: 800ms, work_items: 16, recovery_policies: {}}
  configs: {voters: {authority: voters}}
timeline:
  - {at: 3s, stop: n1}
  - {at: 4s, restart: n1, config: voters}
  - {at: 4s, phase: SAFE_MODE}
  - {at: 4s, for: 1s, crash: n1}
  - {at: 4.001s, for: 1s, crash: n2, disk: torn}
  - {at: 7s, stop: n2}
  - {at: 7.8s, restart: n2, config: voters}
  - {at: 11.9s, switchover: n2}
  - {at: 12s, trigger: cache_purge}
