version: 2
name: escalation-when-unverified
description: failures that show later escalate automatically
seeds: 1..5
include: policies.inc.yaml
cluster: {config: {advanced: {escalation_failure_threshold: 1, max_verification_attempts: 1}}}
targets: {ground: {runs: alert_ground}}
health:
  n1: [{at: 20s, system: FAILED}]
  n2: [{at: 20s, system: FAILED}]
  n3: [{at: 20s, system: FAILED}]
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75}}
expect:
  - {at: 60s, target: ground, accepted: 0}     # its condition did not hold
  - {at: 70s, target: ground, accepted: 1}     # the fault has outlasted the first step
