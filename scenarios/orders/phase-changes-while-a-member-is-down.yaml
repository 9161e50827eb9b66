# n2 misses three orders. No transition leads from its LAUNCH to PAYLOAD_OPS, but it follows the cluster there, and
# it learns that phase before it starts the action that only LAUNCH would allow.
version: 2
name: phase-changes-while-a-member-is-down
description: R16, a member that was down takes the cluster's phase before it acts
tags: [orders, phases, crash]
seeds: 1..10
duration: 150s
cluster:
  nodes: 3
  config:
    orchestrator: enhanced
    thresholds: {circuit_open_duration: 10s}
    recovery_actions: {circuit_restart: {phase_restrictions: {PAYLOAD_OPS: false}}}
health: {n2: [{at: 25s, circuit_breaker: OPEN}]}
timeline:
  - {at: 20s, for: 40s, crash: n2}
  - {at: 30s, phase: DEPLOYMENT, on: n1}
  - {at: 35s, phase: NOMINAL_OPS, on: n3}
  - {at: 40s, phase: PAYLOAD_OPS, on: n1}
expect:
  - {at: 62s, state: {phase: PAYLOAD_OPS}, of: all}
  - {event: phase_refused, count: 0}
  - {event: action_started, action: circuit_restart, count: 0}
  - {result: skipped_phase_restriction, action: circuit_restart, of: n2}
always: [phase_reaches_all]
