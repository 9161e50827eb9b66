# The leader enters SAFE_MODE while the others are down. It dies, and Redis evicts the key with its phase. The next
# leader finds SAFE_MODE in the ledger, and passes it on.
version: 2
name: phase-only-in-the-ledger
description: R16, the ledger hands on a phase that no member could read
tags: [orders, phases, handover, crash, store]
seeds: 1..10
duration: 150s
cluster:
  nodes: 3
  config: {authority: store, orchestrator: enhanced, initial_phase: NOMINAL_OPS}
timeline:
  - {at: 30s, for: 20s, crash: followers}
  - {at: 35s, phase: SAFE_MODE, on: leader}
  - {at: 40s, crash: leader}
  - {at: 41s, store: evict, key: "*:phase:*"}
expect:
  - {event: orders_held, count: 0}
  - {at: 140s, state: {phase: SAFE_MODE}, of: leader}
  - {at: 140s, state: {phase: SAFE_MODE}, of: followers}
