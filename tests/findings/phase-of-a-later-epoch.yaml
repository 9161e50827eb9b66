# Two lead for a while, as two clocks have jumped. n2, of the later epoch, is told of PAYLOAD_OPS; then n1, of the
# earlier one, which stays in NOMINAL_OPS till then, of SAFE_MODE. As n1 leads again it goes by the later epoch, as
# orders.h says.
version: 2
name: phase-of-a-later-epoch
description: of two words the one of the later epoch holds, whenever it was said
seeds: 1..3
duration: 90s
assumptions: {drift: false}
cluster:
  nodes: 3
  config:
    orchestrator: enhanced
    recovery_policies: {power_fault: {escalation_chain: [{action: reduce_power_load}]}}
    recovery_actions: {cache_purge: {phase_restrictions: {SAFE_MODE: false}}}
timeline:
  - {at: 16s, switchover: n1}
  - {at: 20s, phase: DEPLOYMENT}
  - {at: 21s, phase: NOMINAL_OPS}
  - {at: 30s, for: 20s, partition: [[n1], [store]]}
  - {at: 30.5s, clock: n2, step: +1h}
  - {at: 30.5s, clock: n3, step: +1h}
  - {when: leader_elected, after: 30.5s, then: 100ms, phase: PAYLOAD_OPS, on: leader}
  - {when: leader_elected, after: 30.5s, then: 500ms, phase: SAFE_MODE, on: n1}
  - {at: 60s, switchover: n1}
  - {at: 80s, trigger: cache_purge, on: n1}
