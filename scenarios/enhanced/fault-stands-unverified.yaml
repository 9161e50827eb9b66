# Power was shed, and the detector says that the fault stands all the same: that is no success. Then it
# gets worse: that is answered, though it has not come anew.
include: policies.inc.yaml
name: fault-stands-unverified
description: an action whose fault persists is not a success
tags: [enhanced, anomalies, verification]
seeds: 1..5
duration: 4m
cluster: {config: {advanced: {max_verification_attempts: 1}}}
timeline:
  - {at: 30s, anomaly: {type: power_fault, severity: 0.75}}
  - {at: 40s, anomaly: {type: power_fault, severity: 0.75, stands: true}}
  - {at: 55s, anomaly: {type: power_fault, severity: 0.75, stands: true}}
  - {at: 65s, anomaly: {type: thermal_fault, severity: 0.5}}
  - {at: 70s, anomaly: {type: thermal_fault, severity: 0.55, stands: true}}
  - {at: 100s, anomaly: {type: thermal_fault, severity: 0.65, stands: true}}
targets: {power: {runs: reduce_power_load}, cooling: {runs: activate_cooling}}
expect:
  - {by: 90s, result: unverified, action: reduce_power_load, count: 1}
  - {target: power, accepted: 1}
  - {at: 100s, target: cooling, accepted: 0}
  - {by: 110s, target: cooling, accepted: 1}
