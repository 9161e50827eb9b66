# n1 leads, is told of PAYLOAD_OPS and cut off. Its successor, in NOMINAL_OPS, dies while it enters safe mode, which
# fails. So "SAFE_MODE, or else still NOMINAL_OPS" is what it leaves. That is no word that could end PAYLOAD_OPS: what
# only that forbids, n1 does not do when it leads again.
version: 2
name: safe-mode-that-failed-ends-no-phase
description: R16, what may not have come to pass ends no phase
seeds: 1..10
duration: 100s
cluster:
  nodes: 3
  config:
    orchestrator: enhanced
    initial_phase: NOMINAL_OPS
    recovery_policies: {power_fault: {severity_threshold: 0.6, escalation_chain: [{action: enter_safe_mode}]}}
    recovery_actions: {cache_purge: {phase_restrictions: {PAYLOAD_OPS: false}}}
targets:
  modes: {runs: enter_safe_mode, result: fail, takes: 10s}
timeline:
  - {at: 18s, switchover: n1}
  - {at: 25s, for: 25s, partition: [[n1], [store]]}
  - {at: 26s, phase: PAYLOAD_OPS, on: n1}
  - {when: leader_elected, after: 26s, then: 1s, anomaly: {type: power_fault, severity: 0.9}}
  - {when: leader_elected, after: 26s, then: 3s, crash: leader, for: 40s}
  - {when: leader_elected, after: 60s, optional: true, then: 1s, switchover: n1}
  - {at: 80s, switchover: n1}
  - {at: 92s, trigger: cache_purge, on: n1}
expect:
  - {event: action_started, action: cache_purge, count: 0}
