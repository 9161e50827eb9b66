version: 2
name: verification-fails
description: an action whose fault persists is no success
seeds: 1..5
include: policies.inc.yaml
cluster: {config: {advanced: {max_verification_attempts: 2, verification_delay_seconds: 20}}}
health:
  n1: [{at: 20s, system: FAILED}]
  n2: [{at: 20s, system: FAILED}]
  n3: [{at: 20s, system: FAILED}]
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75}}
expect:
  - {result: unverified, action: reduce_power_load, count: 1}
  - {result: success, action: reduce_power_load, at_most: 0}
  - {at: 65s, result: unverified, action: reduce_power_load, at_most: 0}   # two looks first
eventually: [intents_end]
