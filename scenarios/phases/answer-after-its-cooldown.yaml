# The phase answers a fault with an action that still cools down from its last run. The answer waits for the
# end of the cooldown, not for another report.
include: phases.inc.yaml
name: answer-after-its-cooldown
description: recovery, the answer of a phase that a cooldown has stopped is given as soon as that is over
tags: [recovery, cooldown, phases]
seeds: 1..20
cluster: {config: {initial_phase: DEPLOYMENT, cooldowns: {log_detailed_state: 60}}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.5, confidence: 0.9}}
  - {at: 45s, anomaly: {type: power_fault, severity: 0.5, confidence: 0.9}}
expect:
  - {at: 89s, target: log, accepted: 1}
  - {by: 92s, target: log, accepted: 2}
  - {target: log, accepted: 2}
