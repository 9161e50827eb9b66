version: 2
name: escalation-step-by-step
description: a chain goes from the least invasive step to the last
seeds: 1..5
include: policies.inc.yaml
targets: {power: {runs: reduce_power_load}, ground: {runs: alert_ground}, safety: {runs: enter_safe_mode}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.95, confidence: 0.9}}
expect:
  - {at: 31s, target: power, accepted: 1}
  - {at: 31s, target: ground, accepted: 0}     # the next step comes two seconds later
  - {at: 33500ms, target: ground, accepted: 1}
  - {at: 33500ms, target: safety, accepted: 0}
  - {at: 36s, target: safety, accepted: 1}
  - {at: 36s, state: {phase: SAFE_MODE}, of: leader}   # at the deed, not when it is verified
  - {by: 80s, result: success, action: enter_safe_mode, count: 1}
eventually: [anomalies_answered]
