# More faults at a time than a member keeps in mind, and each of them calls for safe mode. While the
# first answer runs the others wait; of one that has to give its place up that is recorded.
include: phases.inc.yaml
name: crowd-of-answers
description: an answer that waits is not forgotten in silence
tags: [phases, anomalies]
seeds: 1..5
duration: 90s
cluster: {config: {initial_phase: LAUNCH}}
targets: {safety: {runs: enter_safe_mode, takes: 2s}}
timeline:
  - {at: 20s, anomaly: {type: power_fault, severity: 0.95, confidence: 0.9}, every: 10ms, count: 29}
expect:
  - {by: 21s, result: condition_not_met, action: enter_safe_mode, at_least: 10}
  - {target: safety, accepted: 1}
eventually: [anomalies_answered]
