# n1 was told of NOMINAL_OPS while it was cut off, and the leader of SAFE_MODE: as n1 leads, it goes by both. It starts
# again, still goes by both, and may go on to PAYLOAD_OPS from the one, though not from the other.
version: 2
name: phase-besides-another
description: a phase that is named ends all that held besides
seeds: 1..3
duration: 60s
cluster:
  nodes: 3
  config:
    orchestrator: enhanced
    recovery_policies: {power_fault: {escalation_chain: [{action: reduce_power_load}]}}
    recovery_actions: {cache_purge: {phase_restrictions: {SAFE_MODE: false}}}
timeline:
  - {at: 16s, switchover: n2, optional: true}
  - {at: 20s, phase: DEPLOYMENT}
  - {at: 21s, for: 4s, partition: [[n1], [store]]}
  - {at: 22s, phase: NOMINAL_OPS, on: n1}
  - {at: 24s, phase: SAFE_MODE, on: n2}
  - {at: 30s, switchover: n1}
  - {at: 38s, for: 1s, crash: n1}
  - {at: 45s, phase: PAYLOAD_OPS, on: n1}
  - {at: 50s, trigger: cache_purge, on: n1}
expect: [{after: 45s, event: phase_refused, count: 0}, {after: 50s, event: action_started, action: cache_purge}]
