version: 2
name: circuit-open
description: an action that keeps failing is not handed out until a probe ends well
seeds: 1..5
include: policies.inc.yaml
cluster: {config: {action_breaker: {failure_threshold: 2, success_threshold: 1, recovery_timeout: 40},
                   cooldowns: {activate_cooling: 1}}}
targets: {cooling: {runs: activate_cooling, result: fail}}
timeline:
  - {at: 30s, anomaly: {type: thermal_fault, severity: 0.75}}
  - {at: 40s, anomaly: {type: thermal_fault, severity: 0.75}}
  - {at: 50s, anomaly: {type: thermal_fault, severity: 0.75}}
  - {at: 55s, target: cooling, result: success}
  - {at: 90s, anomaly: {type: thermal_fault, severity: 0.75}}
expect:
  - {result: skipped_circuit_open, action: activate_cooling, count: 1}
  - {at: 80s, target: cooling, accepted: 2}
  - {result: success, action: activate_cooling, count: 1}
