# NOMINAL_OPS is on n1's disk when n1 is told of PAYLOAD_OPS and, a moment later, of NOMINAL_OPS again. Its power fails
# when the first of the two words is written and the second is not: it goes on in PAYLOAD_OPS, and has never said
# otherwise.
version: 2
name: phase-there-and-back
description: what is on a disk is the word that was said to be there, not one of the same phase
seeds: 1..5
duration: 40s
cluster:
  nodes: 3
  config:
    orchestrator: enhanced
    recovery_policies: {power_fault: {escalation_chain: [{action: reduce_power_load}]}}
    recovery_actions: {cache_purge: {phase_restrictions: {NOMINAL_OPS: false}}}
timeline:
  - {at: 10s, phase: DEPLOYMENT, on: n1}
  - {at: 12s, phase: NOMINAL_OPS, on: n1}
  - {at: 20s, phase: PAYLOAD_OPS, on: n1}
  - {at: 20.005s, phase: NOMINAL_OPS, on: n1}
  - {at: 20.0055s, for: 2s, crash: n1}
  - {at: 30s, trigger: cache_purge, on: n1}
