# n3 is cut off in SAFE_MODE, and misses its end. An operator tells it to enter SAFE_MODE. That is its phase already, but
# the command is still newer than the order that n3 has missed.
version: 2
name: present-phase-is-ordered-too
description: R16, a command for the phase that a member is in counts for the whole cluster
tags: [orders, phases, partition]
seeds: 1..10
duration: 150s
cluster:
  nodes: 3
  config: {orchestrator: enhanced, initial_phase: NOMINAL_OPS}
timeline:
  - {at: 20s, phase: SAFE_MODE, on: n1}
  - {at: 25s, for: 30s, partition: [[n3], [store]]}
  - {at: 30s, phase: NOMINAL_OPS, on: n1}
  - {at: 40s, phase: SAFE_MODE, on: n3}
expect:
  - {event: phase_refused, count: 1}
  - {at: 140s, state: {phase: SAFE_MODE}, of: all}
always: [phase_reaches_all]
