# Redis loses its data while the member that got the order is down, and so is another that has missed it. The third
# member writes the phase again.
version: 2
name: phase-outlives-the-store
description: R16, any member that knows the phase restores it in an empty store
tags: [orders, phases, crash, store]
seeds: 1..10
duration: 150s
cluster:
  nodes: 3
  config: {orchestrator: enhanced, initial_phase: NOMINAL_OPS}
timeline:
  - {at: 20s, for: 40s, crash: n2}
  - {at: 30s, phase: SAFE_MODE, on: n1}
  - {at: 35s, for: 50s, crash: n1}
  - {at: 40s, store: flushall}
expect:
  - {at: 62s, state: {phase: SAFE_MODE}, of: n2}
always: [phase_reaches_all]
