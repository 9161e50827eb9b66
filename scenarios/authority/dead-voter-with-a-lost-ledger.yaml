# The leader runs an action while the other voter is paused, and dies. Redis loses its ledger, and keeps its record for
# minutes, because the clock steps back. That record shows a version which nobody can read any more.
version: 2
name: dead-voter-with-a-lost-ledger
description: R16, a new leader waits for a dead voter's ledger no longer than its record should last
tags: [authority, store, clock]
seeds: 1..6
duration: 150s
assumptions: {consistent_store: false}
cluster:
  nodes: 2
  config: {authority: store, lease_ttl: 6s}
timeline:
  - {at: 20s, switchover: n2}
  - {at: 30s, for: 5s, pause: n1}
  - {at: 31s, trigger: safe_mode, on: n2}
  - {at: 33s, crash: n2}
  - {at: 33s, store: evict, key: ledger}
  - {at: 45s, clock: store, step: -370s}
  - {at: 140s, trigger: safe_mode, on: n1}
expect: [{result: success, action: safe_mode, count: 2}]
