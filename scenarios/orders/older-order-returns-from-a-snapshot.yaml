# n3 misses two orders. After a power failure, Redis restarts from a snapshot that lacks them, and n3 is back first. Its
# SAFE_MODE applies at once, but is confirmed only when a majority has stored it, and the older orders do not end it.
version: 2
name: older-order-returns-from-a-snapshot
description: R16, an older order does not replace SAFE_MODE, whatever Redis restores
tags: [orders, phases, crash, store]
seeds: 1..10
duration: 150s
cluster:
  nodes: 3
  config: {orchestrator: enhanced, initial_phase: NOMINAL_OPS}
timeline:
  - {at: 25s, store: dump}
  - {at: 25s, for: 16s, crash: n3}
  - {at: 30s, phase: PAYLOAD_OPS, on: n1}
  - {at: 35s, phase: NOMINAL_OPS, on: n1}
  - {at: 40s, for: 30s, crash: [n1, n2]}
  - {at: 40500ms, store: restore}
  - {at: 60s, phase: SAFE_MODE, on: n3}
expect:
  - {at: 61s, state: {phase: SAFE_MODE}, of: n3}
  - {event: orders_held, of: n3, count: 1}
  - {after: 70s, event: orders_held, of: n3, count: 1}
  - {at: 140s, state: {phase: SAFE_MODE, besides: NOMINAL_OPS}, of: all}
always: [phase_reaches_all]
